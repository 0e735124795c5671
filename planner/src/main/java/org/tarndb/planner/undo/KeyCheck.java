package org.tarndb.planner.undo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;

/**
 * The check that an undo may pair the versions of a table's rows by their keys, or may drop a new table. It looks for rows that are gone, which
 * no stage can do. Each call reads only the rows that have been written since the previous one. Not thread-safe.
 */
public final class KeyCheck implements BiConsumer<DatabaseVersion, Cancellation> {
    /** The rows of the migration's result that are checked. */
    enum Scope {
        /** Rejects a later change to the key of a row whose values the undo restores. */
        DAMAGED,
        /** Rejects a newer row with the key of a row that the undo updates or deletes. */
        REUSED,
        /** Rejects any later write to a row that the migration has inserted. */
        INSERTED,
        /** Rejects any later write to a row that the migration has inserted or changed. */
        WRITTEN,
        /** Rejects any later write to a row of the migration's result. */
        ALL,
        /** Rejects any later write to a table that the migration has created. */
        NEW
    }

    /** A table with rows. */
    private record Leaf(@Nullable StoredRows before, StoredRows after) {
        Change changeOf(byte[] key, byte[] migrated) {
            byte[] old = before == null ? null : before.get(key);
            if (before == null || old == null) {
                return Change.INSERTED;
            }
            return differ(before, old, after, migrated) ? Change.CHANGED : Change.NONE;
        }
    }

    /** What the migration has done to a row. */
    private enum Change {
        NONE,
        INSERTED,
        CHANGED
    }

    private final UndoneMigration migration;
    private final TableDef root;
    private final Scope scope;
    private final List<Leaf> leaves = new ArrayList<>();

    /** The rows that the previous call has seen. */
    private Map<Long, StoredRows> checked = new HashMap<>();

    /**
     * Creates the check for a table with its partitions.
     *
     * @param name the qualified name after the migration
     * @param scope the name of a {@link Scope}
     */
    public KeyCheck(UndoneMigration migration, String name, String scope, Authorizer user) {
        Catalog after = migration.after();
        this.migration = migration;
        this.root = after.tables().stream()
                .filter(table -> DdlGenerator.name(table).equals(name))
                .findFirst()
                .orElseThrow(() -> new TarnException(
                        ErrorCode.UNDEFINED_TABLE, "table " + name + " did not exist after the migration"));
        this.scope = Arrays.stream(Scope.values())
                .filter(value -> value.name().equalsIgnoreCase(scope))
                .findFirst()
                .orElseThrow(() -> new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized set of rows \"" + scope + "\""));
        for (TableDef table : after.withPartitions(root)) {
            migration.requireReader(table.id(), user);
            StoredRows migrated = migration.rows(table.id(), true);
            if (migrated != null && !table.isPartitioned()) {
                leaves.add(new Leaf(migration.rows(table.id(), false), migrated));
                checked.put(table.id(), migrated);
            }
        }
    }

    private static List<Integer> storedColumns(TableDef table) {
        return Lists.filter(
                Lists.range(table.columns().size()),
                ordinal -> !table.columns().get(ordinal).isGenerated());
    }

    /** Throws OBJECT_NOT_IN_STATE if the writes up to a version make the undo ambiguous. */
    @Override
    public void accept(DatabaseVersion version, Cancellation cancellation) {
        List<String> rows = scope == Scope.DAMAGED || scope == Scope.REUSED
                ? findChangedKeys(version)
                : findWrites(version, cancellation);
        if (!rows.isEmpty()) {
            throw Conflicts.error(migration.refusal(problem(root, scope)), rows);
        }
    }

    static String problem(TableDef table, Scope scope) {
        return switch (scope) {
            case DAMAGED ->
                "rows of " + table.describe() + " have got another key since, so their values would not return";
            case REUSED -> "newer rows of " + table.describe() + " have the keys of earlier ones";
            case NEW -> table.describe() + " would be dropped, but has been written since";
            default ->
                "the keys of " + table.describe() + " may have been changed, and such rows have been written since";
        };
    }

    private List<String> findChangedKeys(DatabaseVersion version) {
        return version.catalog().restorePoints().stream()
                .filter(point -> point.migrationId() == migration.entry().id())
                .findFirst()
                .orElseThrow(
                        () -> UndoneMigration.noRestorePoint(migration.entry().id()))
                .tables()
                .stream()
                .filter(table -> checked.containsKey(table.id()))
                .flatMap(table -> table.keys(scope == Scope.REUSED).stream())
                .distinct()
                .limit(Conflicts.LISTED_ROWS)
                .toList();
    }

    private List<String> findWrites(DatabaseVersion version, Cancellation cancellation) {
        List<String> rows = new ArrayList<>();
        Map<Long, StoredRows> current = new HashMap<>(checked);
        for (Leaf leaf : leaves) {
            long id = leaf.after.table().id();
            TableDef table = version.catalog().table(id);
            TableVersion data = version.table(id);
            if (table == null || data == null) {
                continue;
            }
            StoredRows now = new StoredRows(table, data);
            DiffCursor<byte[]> change = now.changesSince(Objects.requireNonNull(current.put(id, now)), cancellation);
            while (rows.size() < Conflicts.LISTED_ROWS && change.next()) {
                cancellation.throwIfCancelled();
                byte[] migrated = leaf.after.get(change.key());
                byte[] row = change.after();
                if (migrated == null) {
                    if (scope == Scope.NEW && row != null) {
                        rows.add(now.describe(row));
                    }
                } else if ((row == null || differ(leaf.after, migrated, now, row))
                        && isChecked(leaf.changeOf(change.key(), migrated))) {
                    rows.add(row == null ? leaf.after.describe(migrated) : now.describe(row));
                }
            }
        }
        checked = rows.isEmpty() ? current : checked;
        return rows;
    }

    private boolean isChecked(Change change) {
        return switch (scope) {
            case INSERTED -> change == Change.INSERTED;
            case WRITTEN -> change != Change.NONE;
            default -> true;
        };
    }

    /** Returns whether a later version of a row has changed or dropped a value. */
    private static boolean differ(StoredRows earlier, byte[] first, StoredRows later, byte[] second) {
        TableDef table = earlier.table();
        return Lists.anyMatch(
                storedColumns(table),
                ordinal -> !Objects.equals(
                        earlier.text(first, ordinal),
                        later.text(second, later.table().ordinalOfNumber(table.columnNumber(ordinal)))));
    }
}
