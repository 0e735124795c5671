package org.tarndb.planner.command.plpgsql;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The type of a variable whose declaration names a schema object, such as {@code orders%ROWTYPE}.
 *
 * @param name the parts of the name in the declaration
 * @param lookup resolves the declaration
 */
record NamedType(SqlType type, List<String> name, SearchPath path, Function<NameResolver, ColumnDef> lookup) {
    /** Throws MIGRATION_CONFLICT if the declaration is outdated. A new row gets the current version of its type. */
    void requireCurrent(ConcurrentDdl ddl, @Nullable TarnException failure) {
        ddl.requireCurrent(type, this::resolve, failure);
    }

    private @Nullable SqlType resolve(Catalog catalog) {
        try {
            SqlType found = lookup.apply(new NameResolver(catalog, path)).type();
            return found.isVersionOf(type) ? type : found;
        } catch (TarnException e) {
            return null; // The statements that use the missing object fail.
        }
    }
}
