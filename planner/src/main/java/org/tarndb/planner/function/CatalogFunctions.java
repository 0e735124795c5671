package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.SequencePosition;

/** Functions that use sequences and look up catalog objects. Where PostgreSQL passes an OID, they pass a name. */
final class CatalogFunctions implements FunctionLibrary {
    @Override
    public String title() {
        return "Sequences and catalog";
    }

    @Override
    public void declare(Declarations d) {
        d.scalar(
                        "nextval(sequence text) -> bigint",
                        "Advances a sequence and returns the new value.",
                        a -> session(a).nextValue(a.text(0), a.context().cancellation()))
                .volatileResult();
        d.scalar(
                        "currval(sequence text) -> bigint",
                        "The session's latest value of a sequence.",
                        a -> session(a).currentValue(a.text(0)))
                .volatileResult();
        d.scalar(
                        "lastval() -> bigint",
                        "The session's latest result of `nextval`.",
                        a -> session(a).currentValue(null))
                .volatileResult();
        d.scalar(
                        "setval(sequence text, value bigint, is_called boolean = true) -> bigint",
                        "Sets the last value, or the next one if not `is_called`.",
                        CatalogFunctions::setValue)
                .volatileResult();
        d.setReturning(
                        "pg_get_sequence_data(sequence text) -> table(last_value bigint, is_called boolean)",
                        "Position of a sequence.",
                        CatalogFunctions::position)
                .volatileResult();
        d.scalar(
                        "pg_get_serial_sequence(table_name text, column_name text) -> text",
                        "Name of the sequence that a column owns.",
                        CatalogFunctions::serialSequence)
                .mayReturnNull()
                .stable();
        d.scalar(
                        "regclass(text) -> text",
                        "Name of a relation that must exist; also written `::regclass`.",
                        a -> session(a).print(require(a), false))
                .stable();
        d.scalar(
                        "to_regclass(text) -> text",
                        "Name of a relation, or null if it does not exist.",
                        a -> session(a).find(a.text(0)) == null
                                ? null
                                : session(a).print(require(a), false))
                .mayReturnNull()
                .stable();
        d.scalar(
                        "obj_description(relation text [, catalog text]) -> text",
                        "Comment on a relation.",
                        CatalogFunctions::comment)
                .mayReturnNull()
                .stable();
        d.scalar(
                        "col_description(relation text, position integer) -> text",
                        "Comment on a column.",
                        CatalogFunctions::columnComment)
                .mayReturnNull()
                .stable();
        d.scalar(
                        "pg_get_viewdef(view text [, pretty boolean]) -> text",
                        "Query of a view.",
                        a -> object(a) instanceof ViewDef view ? view.sql() : null)
                .mayReturnNull()
                .stable();
        d.scalar(
                        "current_schema() -> text",
                        "First existing schema in the search path.",
                        a -> a.context()
                                .session()
                                .searchPath()
                                .currentSchema(session(a).catalog()))
                .mayReturnNull()
                .stable();
        d.scalar(
                        "current_schemas(implicit boolean) -> text[]",
                        "Existing schemas in the search path.",
                        CatalogFunctions::currentSchemas)
                .stable();
    }

    private static SessionCatalog session(Arguments a) {
        return SystemFunctions.services(a).catalog();
    }

    private static TableName require(Arguments a) {
        TableName name = session(a).find(a.text(0));
        if (name == null) {
            throw new TarnException(ErrorCode.UNDEFINED_TABLE, "relation \"" + a.text(0) + "\" does not exist");
        }
        return name;
    }

    private static @Nullable SchemaObject object(Arguments a) {
        return session(a).catalog().object(require(a));
    }

    private static long setValue(Arguments a) {
        session(a)
                .setPosition(
                        a.text(0),
                        new SequencePosition(a.integer(1), a.bool(2)),
                        a.context().cancellation());
        return a.integer(1);
    }

    private static Iterator<@Nullable Object[]> position(Arguments a) {
        SequencePosition position = session(a).position(a.text(0));
        List<@Nullable Object[]> rows = new ArrayList<>();
        rows.add(new @Nullable Object[] {position.value(), position.called()});
        return rows.iterator();
    }

    private static @Nullable String serialSequence(Arguments a) {
        SchemaObject table = object(a);
        if (table == null || table.ordinalOf(a.text(1)) < 0) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_COLUMN,
                    "column \"" + a.text(1) + "\" of relation \"" + a.text(0) + "\" does not exist");
        }
        SequenceDef sequence = session(a).catalog().sequenceOf(table, a.text(1));
        return sequence == null ? null : session(a).print(sequence.name(), true);
    }

    private static @Nullable String comment(Arguments a) {
        Catalog catalog = session(a).catalog();
        SchemaObject object = object(a);
        if (object != null) {
            return catalog.comment(ObjectAddress.of(object));
        }
        IndexDef index = catalog.index(require(a));
        return index == null ? null : catalog.comment(ObjectAddress.index(index));
    }

    private static @Nullable String columnComment(Arguments a) {
        SchemaObject object = object(a);
        int ordinal = (int) a.integer(1) - 1;
        return object == null || ordinal < 0 || ordinal >= object.columns().size()
                ? null
                : session(a)
                        .catalog()
                        .comment(ObjectAddress.column(
                                object, object.columns().get(ordinal).name()));
    }

    private static List<String> currentSchemas(Arguments a) {
        List<String> schemas =
                new ArrayList<>(a.context().session().searchPath().schemas());
        if (a.bool(0) && !schemas.contains(Catalog.PG_CATALOG)) {
            schemas.add(0, Catalog.PG_CATALOG);
        }
        return schemas.stream()
                .filter(schema -> Catalog.isSystemSchema(schema)
                        || session(a).catalog().schemas().contains(schema))
                .distinct()
                .toList();
    }
}
