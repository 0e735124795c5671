package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.StoredText;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.deparse.Deparser;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TypeDef;

/**
 * The printer of stored SQL for a dump, in which IDs have no meaning. SQL that calls an overloaded routine is printed
 * as {@code pg_dump} would, with the casts and the {@code VARIADIC} that select the overload.
 *
 * @param hidden the names of the built-in functions that users have overloaded
 */
record DumpDefinitions(Catalog catalog, SessionCatalog session, List<String> hidden) implements Definitions {
    DumpDefinitions(Catalog catalog, SessionCatalog session) {
        this(
                catalog,
                session,
                catalog.objects(RoutineDef.class).stream()
                        .map(routine -> routine.name().name())
                        .filter(BuiltinFunctions.REGISTRY::contains)
                        .toList());
    }

    @Override
    public String expression(String sql, @Nullable SchemaObject owner, @Nullable ColumnDef target, boolean pretty) {
        return print(sql, () -> deparser().expression(sql, owner, target, false));
    }

    @Override
    public String policy(String sql, SchemaObject table, boolean pretty) {
        return deparser().policy(sql, table, false);
    }

    @Override
    public String query(SchemaObject view, boolean pretty, int wrap) {
        return print(
                catalog.queryOf(view), () -> deparser().query(view, false, wrap).replaceAll("^ |;\\z", ""));
    }

    @Override
    public String body(RoutineDef routine) {
        return print(STORED.body(routine), () -> deparser().body(routine));
    }

    @Override
    public String operatorClass(String name) {
        return quote(name);
    }

    private String print(String stored, Supplier<String> deparsed) {
        return StoredText.calledIds(stored).stream()
                                .anyMatch(id ->
                                        catalog.object(id) instanceof RoutineDef called && isOverloaded(called.name()))
                        || hidden.stream()
                                .anyMatch(name -> stored.contains(name + "(") || stored.contains(name + "\"("))
                ? deparsed.get()
                : StoredSql.withoutIds(stored);
    }

    private boolean isOverloaded(ObjectName name) {
        return catalog.routines(name).size() > 1
                || catalog.object(name) instanceof DomainDef
                || catalog.object(name) instanceof TypeDef // The call could be a cast.
                || catalog.extensions().stream()
                        .anyMatch(extension -> AvailableExtension.of(extension).declares(name.name()));
    }

    private Definitions deparser() {
        return ((Deparser) session.definitions(new PgNames(session.describe(catalog), SearchPath.of()))).forDump();
    }
}
