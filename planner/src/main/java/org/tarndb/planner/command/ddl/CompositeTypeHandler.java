package org.tarndb.planner.command.ddl;

import static java.util.Objects.requireNonNull;
import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Comparator;
import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterCompositeType;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.CreateCompositeType;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The handler of composite types, with CREATE TYPE and the forms of ALTER TYPE that change attributes. */
public final class CompositeTypeHandler extends ObjectHandler<CompositeTypeDef> {
    /** The maximum number of attributes, including dropped ones, as in PostgreSQL. */
    private static final int MAX_ATTRIBUTES = 1600;

    CompositeTypeHandler() {
        super(ObjectKind.TYPE, CompositeTypeDef.class);
    }

    public static void create(DdlContext ddl, CreateCompositeType node) {
        ObjectName name = TypeHandler.reserveName(ddl, node.name());
        CompositeTypeDef type = new CompositeTypeDef(ddl.schema().nextId(), name, List.of(), List.of());
        for (ColumnDefinition attribute : node.attributes()) {
            type = add(ddl, type, attribute);
        }
        ddl.schema().replaceObject(type);
        ddl.own(type);
    }

    public static void alter(DdlContext ddl, AlterCompositeType node) {
        if (ddl.names().find(node.name()) == null) {
            throw ddl.names().undefined(node.name(), ObjectKind.TABLE);
        }
        if (!(requireNonNull(ddl.lock(node.name(), ObjectType.TYPE, false)) instanceof CompositeTypeDef locked)) {
            throw errorAt(node.name(), ErrorCode.WRONG_OBJECT_TYPE, "\"" + node.name() + "\" is not a composite type");
        }
        node.actions().stream()
                .sorted(Comparator.comparingInt(AlterTableExecutor::pass))
                .forEach(action -> run(ddl, ddl.current(locked), action));
    }

    private static void run(DdlContext ddl, CompositeTypeDef type, AlterTableAction action) {
        if (action instanceof AlterTableAction.AddColumn add) {
            ddl.schema().replaceObject(add(ddl, type, add.column()));
        } else if (action instanceof AlterTableAction.DropColumn drop) {
            if (!drop.ifExists() || type.ordinalOf(drop.column().text()) >= 0) {
                ddl.drop(
                        List.of(ObjectAddress.column(type, NameResolver.requireColumn(type, drop.column()))),
                        drop.behavior() == DropBehavior.CASCADE);
            } else {
                ddl.skipMissing("column", drop.column(), type);
            }
        } else if (action instanceof AlterTableAction.RenameColumn rename) {
            int ordinal = NameResolver.requireColumn(type, rename.column());
            String name = requireFree(type, rename.newName());
            ddl.schema()
                    .replaceObject(
                            type.withColumn(ordinal, type.columns().get(ordinal).withName(name)));
        } else if (action instanceof AlterTableAction.SetDataType set) {
            int ordinal = NameResolver.requireColumn(type, set.column());
            ColumnDef column = new ColumnDefinitions(ddl, type.name())
                    .withType(type.columns().get(ordinal), set.type());
            ddl.schema().replaceObject(type.withColumn(ordinal, column));
        }
    }

    private static CompositeTypeDef add(DdlContext ddl, CompositeTypeDef type, ColumnDefinition attribute) {
        int ordinal = type.columns().size();
        if (type.columnNumber(ordinal) > MAX_ATTRIBUTES) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED, "a composite type can have at most " + MAX_ATTRIBUTES + " attributes");
        }
        ColumnDef untyped = new ColumnDef(requireFree(type, attribute.name()), SqlType.UNKNOWN, true, null);
        return type.withColumn(ordinal, new ColumnDefinitions(ddl, type.name()).withType(untyped, attribute.type()));
    }

    private static String requireFree(CompositeTypeDef type, Identifier name) {
        if (type.ordinalOf(name.text()) >= 0) {
            throw errorAt(
                    name,
                    ErrorCode.DUPLICATE_COLUMN,
                    "column \"" + name + "\" of " + type.describe() + " already exists");
        }
        return name.text();
    }

    @Override
    void dump(CompositeTypeDef type, DdlScript script) {
        script.create(
                type,
                "CREATE TYPE " + DdlGenerator.name(type) + " AS "
                        + DdlGenerator.list(type.columns().stream()
                                .map(column -> quote(column.name()) + " " + DdlGenerator.declaredType(column))));
    }
}
