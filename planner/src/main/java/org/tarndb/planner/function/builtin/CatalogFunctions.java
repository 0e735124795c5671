package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.planner.function.SessionSequences;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.storage.version.SequencePosition;

/** Functions that use sequences and the search path. */
final class CatalogFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        d.scalar(
                        "nextval(sequence T) -> bigint for text, regclass",
                        "Advances a sequence and returns the new value.",
                        a -> SystemFunctions.services(a)
                                .nextValue(a.print(0), a.context().cancellation()))
                .volatileResult(Input.LEADER);
        d.scalar("$sequence_name(text) -> text", "Checks `USAGE` on the schema in a computed name.", a -> {
                    if (a.text(0).contains(".")) {
                        a.context()
                                .session()
                                .searchPath()
                                .requireUsage(
                                        PgNames.split(a.text(0), 3), session(a).catalog());
                    }
                    return a.text(0);
                })
                .stable();
        d.scalar(
                        "$next_identity(sequence text) -> bigint",
                        "Implements the default of an identity column.",
                        a -> sequences(a).nextIdentity(a.print(0), a.context().cancellation()))
                .volatileResult(Input.LEADER);
        d.scalar(
                        "currval(sequence T) -> bigint for text, regclass",
                        "The session's latest value of a sequence.",
                        a -> sequences(a).currentValue(a.print(0)))
                .volatileResult();
        d.scalar(
                        "lastval() -> bigint",
                        "The session's latest result of `nextval`.",
                        a -> sequences(a).currentValue(null))
                .volatileResult();
        d.scalar(
                        "setval(sequence T, value bigint, is_called boolean = true) -> bigint for text, regclass",
                        "Sets the last value, or the next one if not `is_called`.",
                        CatalogFunctions::setValue)
                .volatileResult();
        d.setReturning(
                        "pg_get_sequence_data(regclass) -> table(last_value bigint, is_called boolean)",
                        "Position of a sequence, or nulls if the user cannot read it.",
                        a -> rowOf(sequences(a)
                                .readablePosition(
                                        TypeOids.objectIdOf(((NamedOid) a.value(0)).oid()), Privilege.SELECT)))
                .volatileResult();
        d.setReturning(
                        "_pg_read_sequence(text) -> table(last_value bigint, is_called boolean)",
                        "Implements a query on a sequence.",
                        a -> rowOf(sequences(a).position(a.text(0))))
                .volatileResult();
        d.scalar(
                        "current_schema() -> name",
                        "First existing schema in the search path.",
                        a -> a.context()
                                .session()
                                .searchPath()
                                .currentSchema(session(a).catalog()))
                .mayReturnNull()
                .stable();
        d.scalar(
                        "current_schemas(implicit boolean) -> name[]",
                        "Existing schemas in the search path.",
                        CatalogFunctions::currentSchemas)
                .stable();
    }

    private static SessionSequences sequences(Arguments a) {
        return SystemFunctions.services(a).sequences();
    }

    private static SessionCatalog session(Arguments a) {
        return SystemFunctions.services(a).catalog();
    }

    private static long setValue(Arguments a) {
        sequences(a)
                .setPosition(
                        a.print(0),
                        new SequencePosition(a.integer(1), a.bool(2)),
                        a.context().cancellation());
        return a.integer(1);
    }

    private static Iterator<@Nullable Object[]> rowOf(@Nullable SequencePosition position) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        rows.add(position == null ? new Object[2] : new Object[] {position.value(), position.called()});
        return rows.iterator();
    }

    private static List<String> currentSchemas(Arguments a) {
        SearchPath path = a.context().session().searchPath();
        List<String> listed = path.schemas().stream().map(path::expand).toList();
        return PgNames.lookupOrder(path, session(a).catalog()).stream()
                .filter(schema -> a.bool(0) || listed.contains(schema))
                .distinct()
                .toList();
    }
}
