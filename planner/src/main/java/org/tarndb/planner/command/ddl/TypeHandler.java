package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.stream.IntStream;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.EnumDef;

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

    public static void renameValue(DdlContext ddl, RenameEnumValue node) {
        TypeDef type = lock(ddl, node.name());
        TypeDef renamed = new TypeDef(type.definition().withRenamedLabel(node.label(), node.newLabel()));
        ddl.schema().lockEmbedders(type.id());
        ddl.schema().replaceObject(renamed);
        // A function can convert the label to text.
        RoutineHandler.rebuildIndexes(
                ddl,
                false,
                index -> index.index().unique()
                        && IntStream.range(0, index.table().columns().size())
                                .anyMatch(i -> index.usesInExpression(i)
                                        && index.table().columns().get(i).containsType(type.id())));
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
}
