package org.tarndb.planner.undo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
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
        /** Rejects any later write to a row that the migration has inserted. */
        INSERTED,
        /** Rejects any later write to a row that the migration has inserted or changed. */
        WRITTEN,
        /** Rejects any later write to a row of the migration's result. */
        ALL,
        /** Rejects any later write to a table that the migration has created. */
        NEW
    }

    /** The limit for the hashes of deleted rows on the heap. */
    private static final int BATCH_HASHES = 1 << 18;

    /**
     * A table with rows.
     *
     * @param traits the sets of columns by which a row is recognized under another key: all others if they {@linkplain
     *     #areOthersDistinct tell the rows apart}, and each unique key
     */
    private record Leaf(@Nullable StoredRows before, StoredRows after, List<List<Integer>> traits) {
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

    /** Whether no sampled rows are equal apart from their keys. Otherwise, a new row like a deleted one is ordinary. */
    private final boolean areOthersDistinct;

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
        Set<String> keys = new HashSet<>();
        for (TableDef table : after.withPartitions(root)) {
            migration.requireReader(table.id(), user);
            PartitionKey partitionKey = table.partitionKey();
            Lists.concat(table.primaryKey(), partitionKey == null ? List.of() : partitionKey.inputs(table))
                    .forEach(ordinal -> keys.add(table.columns().get(ordinal).name()));
        }
        List<List<Integer>> traits = new ArrayList<>();
        traits.add(Lists.filter(
                storedColumns(root),
                ordinal -> !keys.contains(root.columns().get(ordinal).name())));
        for (IndexDef index : root.indexes()) {
            if (index.unique() && !index.shape().isComputed()) {
                traits.add(Lists.map(index.columns(), root::orderedColumn));
            }
        }
        for (TableDef table : after.withPartitions(root)) {
            StoredRows old = migration.rows(table.id(), false);
            StoredRows migrated = migration.rows(table.id(), true);
            if (migrated != null && !table.isPartitioned()) {
                leaves.add(new Leaf(
                        old,
                        migrated,
                        Lists.map(traits, trait -> Lists.map(trait, ordinal -> table.ordinalOf(root, ordinal)))));
                checked.put(table.id(), migrated);
            }
        }
        this.areOthersDistinct = this.scope == Scope.DAMAGED && areOthersDistinct(leaves);
    }

    private static boolean areOthersDistinct(List<Leaf> leaves) {
        Set<Long> seen = new HashSet<>();
        for (Leaf leaf : leaves) {
            Cursor<byte[]> row = leaf.after.data().rows().uncachedCursor(KeyRange.all());
            while (seen.size() < RowChanges.SAMPLE_ROWS && row.next()) {
                if (!seen.add(leaf.after.hash(row.value(), leaf.after.table(), leaf.traits.get(0)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static List<Integer> storedColumns(TableDef table) {
        return Lists.filter(
                Lists.range(table.columns().size()),
                ordinal -> !table.columns().get(ordinal).isGenerated());
    }

    /** Throws OBJECT_NOT_IN_STATE if the writes up to a version make the undo ambiguous. */
    @Override
    public void accept(DatabaseVersion version, Cancellation cancellation) {
        Map<Long, StoredRows> current = new HashMap<>(checked);
        current.replaceAll((id, last) -> {
            TableDef table = version.catalog().table(id);
            TableVersion data = version.table(id);
            return table == null || data == null ? last : new StoredRows(table, data);
        });
        Interval interval = new Interval(checked, current, cancellation);
        List<String> rows = scope == Scope.DAMAGED ? findChangedKeys(interval) : findWrites(interval);
        if (!rows.isEmpty()) {
            throw Conflicts.error(migration.refusal(problem(root, scope)), rows);
        }
        checked = current;
    }

    static String problem(TableDef table, Scope scope) {
        return switch (scope) {
            case DAMAGED ->
                "rows of " + table.describe() + " seem to have got another key since, so their values would not return";
            case NEW -> table.describe() + " would be dropped, but has been written since";
            default ->
                "the keys of " + table.describe() + " may have been changed, and such rows have been written since";
        };
    }

    /** A row that differs between two calls. {@code last} and {@code now} have its two versions. */
    private record Write(Leaf leaf, StoredRows last, StoredRows now, DiffCursor<byte[]> change) {}

    /** The time between two calls. */
    private record Interval(Map<Long, StoredRows> first, Map<Long, StoredRows> last, Cancellation cancellation) {}

    /** Passes each write to an action, which can add rows to the result, until that has enough for a message. */
    private List<String> collect(Interval interval, BiConsumer<Write, List<String>> action) {
        List<String> rows = new ArrayList<>();
        for (Leaf leaf : leaves) {
            StoredRows last =
                    Objects.requireNonNull(interval.first.get(leaf.after.table().id()));
            StoredRows now =
                    Objects.requireNonNull(interval.last.get(leaf.after.table().id()));
            Write write = new Write(leaf, last, now, now.changesSince(last, interval.cancellation));
            while (rows.size() < Conflicts.LISTED_ROWS && write.change.next()) {
                interval.cancellation.throwIfCancelled();
                action.accept(write, rows);
            }
        }
        return List.copyOf(rows.subList(0, Math.min(rows.size(), Conflicts.LISTED_ROWS)));
    }

    private List<String> findWrites(Interval interval) {
        return collect(interval, (write, rows) -> {
            StoredRows after = write.leaf.after;
            byte[] migrated = after.get(write.change.key());
            byte[] row = write.change.after();
            if (migrated == null) {
                if (scope == Scope.NEW && row != null) {
                    rows.add(write.now.describe(row));
                }
            } else if ((row == null || differ(after, migrated, write.now, row))
                    && isChecked(write.leaf.changeOf(write.change.key(), migrated))) {
                rows.add(row == null ? after.describe(migrated) : write.now.describe(row));
            }
        });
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

    /** A change of a key removes one row and writes another in the same commit, and thus in the same interval. */
    private List<String> findChangedKeys(Interval interval) {
        List<Long> deleted = new ArrayList<>();
        List<String> found = collect(interval, (write, rows) -> {
            Leaf leaf = write.leaf;
            byte[] migrated = write.change.after() == null ? leaf.after.get(write.change.key()) : null;
            if (migrated != null && leaf.changeOf(write.change.key(), migrated) == Change.CHANGED) {
                deleted.addAll(hashes(leaf, leaf.after, migrated));
            }
            if (deleted.size() >= BATCH_HASHES) {
                rows.addAll(findRows(interval, deleted));
                deleted.clear();
            }
        });
        return found.isEmpty() && !deleted.isEmpty() ? findRows(interval, deleted) : found;
    }

    /** Returns the rows that have gained one of some hashes. */
    private List<String> findRows(Interval interval, List<Long> hashes) {
        long[] sorted = hashes.stream().mapToLong(Long::longValue).sorted().toArray();
        return collect(interval, (write, rows) -> {
            byte[] from = write.change.before();
            byte[] to = write.change.after();
            if (to != null) {
                List<Long> had = from == null ? List.of() : hashes(write.leaf, write.last, from);
                if (Lists.anyMatch(
                        hashes(write.leaf, write.now, to),
                        hash -> !had.contains(hash) && Arrays.binarySearch(sorted, hash) >= 0)) {
                    rows.add(write.now.describe(to));
                }
            }
        });
    }

    /** Returns a hash for each trait of a row, except for the unique keys that have a null. */
    private List<Long> hashes(Leaf leaf, StoredRows version, byte[] row) {
        TableDef table = leaf.after.table();
        List<Long> hashes = new ArrayList<>();
        for (int i = areOthersDistinct ? 0 : 1; i < leaf.traits.size(); i++) {
            List<Integer> trait = leaf.traits.get(i);
            if (i == 0
                    || Lists.noneMatch(
                            trait,
                            ordinal -> version.text(row, version.table().ordinalOfNumber(table.columnNumber(ordinal)))
                                    == null)) {
                hashes.add(version.hash(row, table, trait) + i);
            }
        }
        return hashes;
    }
}
