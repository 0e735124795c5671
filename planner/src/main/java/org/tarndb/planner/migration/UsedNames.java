package org.tarndb.planner.migration;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.txn.Database;
import org.tarndb.txn.job.StatementJob;

/**
 * The names that the binder has looked up for stages and their routines, and those of the sequences that they have
 * drawn from. No lock protects the meaning of a name, so the migration checks after each round that all rows have used
 * the same one. Not thread-safe.
 */
final class UsedNames {
    private final Database database;
    private final Set<String> names = new HashSet<>();
    private final Set<SearchPath> paths = new HashSet<>();
    private boolean usesAll;
    /** The committed catalog at the last check, or null until a name is used. */
    private @Nullable Catalog checked;

    UsedNames(Database database) {
        this.database = database;
    }

    /** Reports the parts of names. Null stands for a function that may read any part of the catalog. */
    void add(@Nullable List<String> parts, SearchPath path) {
        checked = checked == null ? database.confirmedVersion().catalog() : checked;
        usesAll |= parts == null;
        if (parts != null) {
            names.addAll(parts);
        }
        paths.add(path);
    }

    void clear() {
        if (checked != null) {
            checked = null;
            usesAll = false;
            names.clear();
            paths.clear();
        }
    }

    /** Returns a name whose meaning another transaction has changed, or null. */
    @Nullable
    String findChanged() {
        Catalog before = checked;
        Catalog committed = database.confirmedVersion().catalog();
        if (before == null || before == committed) {
            return null;
        }
        if (usesAll && !committed.hasSameCommentsAndPrivileges(before)) {
            return "pg_catalog";
        }
        Stream<String> candidates = usesAll
                ? Stream.concat(before.objects().stream(), committed.objects().stream())
                        .map(object -> object.name().name())
                        .distinct()
                : names.stream();
        String changed = candidates
                .filter(name -> !meaning(name, before).equals(meaning(name, committed)))
                .findFirst()
                .orElse(null);
        checked = changed == null ? committed : checked;
        return changed;
    }

    private Set<String> meaning(String name, Catalog catalog) {
        return catalog.objectsWithName(name).stream()
                .filter(object -> !object.name().isTemporary())
                .filter(object -> usesAll
                        || names.contains(object.name().schema())
                        || paths.stream()
                                .anyMatch(path -> path.includes(object.name().schema())))
                .map(StatementJob::definitionOf)
                .collect(Collectors.toSet());
    }
}
