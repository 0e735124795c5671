package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.List;
import java.util.function.BiFunction;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/** The handler of enums, with CREATE TYPE and the forms of ALTER TYPE that change the labels of an enum. */
public final class TypeHandler extends ObjectHandler<TypeDef> {
    TypeHandler() {
        super(ObjectKind.TYPE, TypeDef.class);
    }

    public static void create(DdlContext ddl, CreateEnum node) {
        ObjectName name = reserveName(ddl, node.name());
        ddl.own(ddl.schema()
                .createObject(id -> new TypeDef(EnumDef.of(id, name.schema(), name.name(), node.labels()))));
    }

    /** Locks the name of a new type. Throws DUPLICATE_OBJECT. */
    static ObjectName reserveName(DdlContext ddl, QualifiedName written) {
        ObjectName name = ddl.nameForCreate(written, false);
        if (!ddl.schema().tryReserveName(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "type \"" + name + "\" already exists");
        }
        return name;
    }

    public static void addValue(DdlContext ddl, AddEnumValue node) {
        EnumDef type = lock(ddl, node.name()).definition();
        if (node.ifNotExists() && type.labels().contains(node.label())) {
            ddl.skipExisting(ErrorCode.DUPLICATE_OBJECT, "enum label \"" + node.label() + "\"");
            return;
        }
        String neighbor = node.neighbor();
        int position = neighbor == null ? type.labels().size() : type.positionOf(neighbor) + (node.before() ? 0 : 1);
        ddl.schema().replaceObject(new TypeDef(type.withLabel(position, node.label())));
    }

    /** Plans RENAME VALUE. {@code planners} creates query planners for the catalog at execution time. */
    public static CommandPlan planRename(
            RenameEnumValue node, BiFunction<ReadView, StatementContext, QueryPlanner> planners) {
        return DdlCommand.of(ddl -> renameValue(ddl, node, planners));
    }

    /** Renames a label in the type and in all stored SQL. The SQL is bound to find out which literals are labels. */
    private static void renameValue(
            DdlContext ddl, RenameEnumValue node, BiFunction<ReadView, StatementContext, QueryPlanner> planners) {
        TypeDef type = lock(ddl, node.name());
        TypeDef renamed = new TypeDef(type.definition().withRenamedLabel(node.label(), node.newLabel()));
        List<SchemaObject> users = ddl.renames().lockUsersOf(type);
        for (SchemaObject user : users) {
            if (user instanceof RoutineDef routine) {
                RoutineHandler.requireNoIndex(ddl, routine, "rename a label in");
            }
        }
        List<QueryPlanner> before = users.stream()
                .map(user -> planners.apply(ddl.scope().view(), ddl.session().context()))
                .toList();
        ddl.schema().replaceObject(renamed);
        for (int i = 0; i < users.size(); i++) {
            ObjectHandler.of(users.get(i))
                    .rewriteBound(
                            ddl,
                            users.get(i),
                            before.get(i),
                            coercer -> new LabelRewriter(coercer, type, ddl.catalog()));
        }
    }

    @Override
    void dump(TypeDef type, DdlScript script) {
        script.create(
                type,
                "CREATE TYPE " + DdlGenerator.name(type) + " AS ENUM "
                        + DdlGenerator.list(type.definition().labels().stream().map(SqlPrinter::quoteLiteral)));
    }

    private static TypeDef lock(DdlContext ddl, QualifiedName name) {
        if (ddl.lock(name, ObjectType.TYPE, false) instanceof TypeDef type) {
            return type;
        }
        throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + name + "\" is not an enum");
    }

    /** A rewriter that prints the literals of an enum, and of the types that contain it, with the new labels. */
    private record LabelRewriter(Coercer coercer, TypeDef before, Catalog after) implements SqlRewriter {
        @Override
        public String string(String text) {
            SqlType type = coercer.typeOf(text);
            return type == null || type.withNestedTypes().noneMatch(before.type()::equals)
                    ? text
                    : TypeDef.refresh(type, after).format(type.parse(text, ZoneOffset.UTC), ZoneOffset.UTC);
        }
    }
}
