package org.tarndb.planner.undo;

import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.undo.KeyCheck.Scope;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ReferencedColumns;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

/**
 * The kinds of changes that a migration has made to the rows of a table, which determine the statements of the undo.
 * Values of different types are equal if their text is.
 */
final class RowChanges {
    /** A column that both versions have. */
    record Pair(int beforeOrdinal, ColumnDef before, int afterOrdinal, ColumnDef after) {
        boolean isRetyped() {
            return !before.type().equals(after.type());
        }
    }

    private final UndoneMigration migration;
    final TableDef before;
    final TableDef after;
    /** The common columns that were not generated before the migration. */
    final List<Pair> pairs = new ArrayList<>();
    /** The columns with values that the migration has dropped. */
    final List<ColumnDef> dropped = new ArrayList<>();
    /** The columns that differ in a row that both versions have. */
    final Set<Pair> changed = new HashSet<>();

    boolean hasDeleted;
    boolean hasInserted;
    /** Whether the rows differ and have no common key. All of them then count as deleted and inserted. */
    boolean isReplaced;

    RowChanges(TableDef before, TableDef after, UndoneMigration migration, Cancellation cancellation) {
        this.migration = migration;
        this.before = before;
        this.after = after;
        for (int i = 0; i < before.columns().size(); i++) {
            ColumnDef column = before.columns().get(i);
            Pair pair = pair(i);
            if (!column.isGenerated() && pair == null) {
                dropped.add(column);
            } else if (!column.isGenerated() && pair != null) {
                pairs.add(pair);
            }
        }
        StoredRows old = migration.rows(before.id(), false);
        StoredRows migrated = migration.rows(before.id(), true);
        if (old == null || migrated == null || before.isPartitioned()) {
            return;
        }
        if (hasSameKey()) {
            List<Integer> updated = migration.point().tables().stream()
                    .filter(table -> table.id() == before.id())
                    .flatMap(table -> table.updatedColumns().stream())
                    .toList();
            compare(old, migrated, updated, cancellation);
            assert updated.isEmpty() || isComplete(old, migrated, cancellation) : updated;
        } else if (!dropped.isEmpty() || sum(old, cancellation) != sum(migrated, cancellation)) {
            isReplaced = true;
            hasDeleted = !old.data().rows().isEmpty();
            hasInserted = !migrated.data().rows().isEmpty();
        }
    }

    /** Returns whether both versions have the same key columns with the same encoding. */
    boolean hasSameKey() {
        return Lists.map(before.primaryKey(), before::columnNumber)
                        .equals(Lists.map(after.primaryKey(), after::columnNumber))
                && Lists.allMatch(Lists.range(before.primaryKey().size()), part -> {
                    SqlType from = before.layout().type(before.primaryKey().get(part));
                    SqlType to = after.layout().type(after.primaryKey().get(part));
                    return ReferencedColumns.areAlike(from, to);
                });
    }

    private boolean isComplete(StoredRows old, StoredRows migrated, Cancellation cancellation) {
        int found = changed.size();
        compare(old, migrated, List.of(), cancellation);
        return !hasDeleted && !hasInserted && changed.size() == found;
    }

    /** @param updated if not empty, the numbers of all columns that can differ, which lets the comparison end early */
    private void compare(StoredRows old, StoredRows migrated, List<Integer> updated, Cancellation cancellation) {
        // Equal keys can differ too, as in their case or scale.
        List<Pair> values = Lists.filter(
                pairs, pair -> !before.primaryKey().contains(pair.beforeOrdinal) || !Values.isExact(pair.after.type()));
        boolean hasSameLayout = before.layout().schemaId() == after.layout().schemaId();
        List<Pair> unchanged = new ArrayList<>(values);
        unchanged.removeIf(pair ->
                !updated.isEmpty() && !pair.isRetyped() && !updated.contains(before.columnNumber(pair.beforeOrdinal)));
        DiffCursor<byte[]> change = migrated.changesSince(old, cancellation);
        while ((updated.isEmpty() || !unchanged.isEmpty()) && change.next()) {
            cancellation.throwIfCancelled();
            byte[] from = change.before();
            byte[] to = change.after();
            hasDeleted |= to == null;
            hasInserted |= from == null;
            for (int i = unchanged.size() - 1; from != null && to != null && i >= 0; i--) {
                Pair pair = unchanged.get(i);
                if (!(hasSameLayout && before.layout().sameValue(from, to, pair.beforeOrdinal))
                        && !isSame(pair, old.value(from, pair.beforeOrdinal), migrated.value(to, pair.afterOrdinal))) {
                    changed.add(unchanged.remove(i));
                }
            }
        }
    }

    private static boolean isSame(Pair pair, @Nullable Object old, @Nullable Object migrated) {
        if (old == null || migrated == null) {
            return old == null && migrated == null;
        }
        if (!pair.isRetyped() && Values.isExact(pair.before.type()) && Objects.deepEquals(old, migrated)) {
            return true;
        }
        // The script's session may have another time zone.
        return pair.before.type().dependsOnZone() == pair.after.type().dependsOnZone()
                && pair.before
                        .type()
                        .format(old, ZoneOffset.UTC)
                        .equals(pair.after.type().format(migrated, ZoneOffset.UTC));
    }

    /** Returns a hash of all rows that does not depend on their order. */
    private long sum(StoredRows version, Cancellation cancellation) {
        List<Integer> ordinals = Lists.map(pairs, Pair::beforeOrdinal);
        long sum = 0;
        Cursor<byte[]> row = version.data().rows().uncachedCursor(KeyRange.all());
        while (row.next()) {
            cancellation.throwIfCancelled();
            sum += version.hash(row.value(), before, ordinals);
        }
        return sum;
    }

    /** Returns whether a key that both versions have may denote different rows. */
    private boolean isReassigned() {
        return before.hasPrimaryKey()
                && hasSameKey()
                && migration.point().reassignedTableIds().contains(before.id());
    }

    /** Returns whether the keys of a table, or of any of its partitions, do not pair the rows of the two versions. */
    static boolean areUnpaired(List<RowChanges> leaves) {
        return Lists.anyMatch(leaves, leaf -> leaf.isReplaced || leaf.isReassigned());
    }

    /**
     * Returns the checks for the rows of a table, or for those of all partitions, between which a row can move.
     *
     * @param hasRemovedRows whether the migration has removed rows anywhere, from which the inserted ones may stem
     */
    static List<Scope> keyChecks(List<RowChanges> leaves, boolean hasRemovedRows) {
        if (Lists.anyMatch(leaves, leaf -> leaf.isReplaced)) {
            return List.of(Scope.ALL, Scope.REUSED);
        }
        boolean hasInserted = Lists.anyMatch(leaves, leaf -> leaf.hasInserted);
        List<Scope> scopes = new ArrayList<>();
        if (areUnpaired(leaves)) {
            scopes.add(Scope.ALL);
        } else if (hasInserted && hasRemovedRows) {
            scopes.add(Scope.INSERTED);
        }
        boolean hasDamaged = Lists.anyMatch(leaves, leaf -> !(leaf.changed.isEmpty() && leaf.dropped.isEmpty()));
        if (hasDamaged) {
            scopes.add(Scope.DAMAGED);
        }
        if ((hasDamaged || hasInserted) && Lists.anyMatch(leaves, leaf -> leaf.after.hasPrimaryKey())) {
            scopes.add(Scope.REUSED);
        }
        return scopes;
    }

    /**
     * Returns the condition that row {@code a} or {@code b} is a version of the current row {@code t}. No statement
     * writes current rows by any other pairing. The subquery reads the key log once for each run, outside parallel workers.
     *
     * @param current the definition of {@code t} at that point of the script
     */
    String isVersion(String alias, TableDef current) {
        return Conflicts.sameKey("t", current, alias, alias.equals("a") ? after : before)
                + (after.hasPrimaryKey()
                        ? "\n        AND NOT tarn_has_key((SELECT tarn_undo_reused_keys("
                                + migration.entry().id() + ", "
                                + quoteLiteral(DdlGenerator.name(after)) + ")), "
                                + String.join(", ", Values.key("t", current)) + ")"
                        : "");
    }

    /** Returns the condition that the current row {@code t} has no values from before the migration. */
    String isNewer(TableDef current) {
        return isReplaced
                ? "true"
                : Conflicts.notExists(
                        migration.beforeItem(before.id())
                                + (hasDeleted // Another row may have taken the key of a deleted one.
                                        ? " JOIN " + migration.afterItem(after.id()) + " ON "
                                                + Conflicts.sameKey("a", after, "b", before)
                                        : ""),
                        isVersion("b", current));
    }

    /** Returns the earlier and the later form of an earlier column, even a generated one, or null if it was dropped. */
    @Nullable
    Pair pair(int ordinal) {
        return pair(before, after, ordinal);
    }

    static @Nullable Pair pair(TableDef before, TableDef after, int ordinal) {
        int later = after.ordinalOfNumber(before.columnNumber(ordinal));
        return later < 0
                ? null
                : new Pair(
                        ordinal,
                        before.columns().get(ordinal),
                        later,
                        after.columns().get(later));
    }

    /** Returns whether the undo may restore values of an earlier column in rows that the migration has kept. */
    boolean restores(int ordinal) {
        return !before.columns().get(ordinal).isGenerated()
                ? dropped.contains(before.columns().get(ordinal))
                        || changed.stream().anyMatch(pair -> pair.beforeOrdinal == ordinal)
                : needsWrites();
    }

    /** Returns whether the undo writes rows of the table. */
    boolean needsWrites() {
        return hasDeleted || hasInserted || !changed.isEmpty() || !dropped.isEmpty();
    }
}
