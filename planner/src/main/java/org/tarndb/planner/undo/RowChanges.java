package org.tarndb.planner.undo;

import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.TableVersion;

/**
 * The kinds of changes that a migration has made to the rows of a table, which determine the statements of the undo.
 * Values of different types are equal if their text is.
 */
final class RowChanges {
    /** The number of rows on each side that are searched for a changed key. */
    private static final int SAMPLE_ROWS = 10_000;

    /** A column that both versions have, and that was not generated before the migration. */
    record Pair(int beforeOrdinal, ColumnDef before, int afterOrdinal, ColumnDef after) {
        boolean isRetyped() {
            return !before.type().equals(after.type());
        }
    }

    final TableDef before;
    final TableDef after;
    final List<Pair> pairs = new ArrayList<>();
    /** The columns with values that the migration has dropped. */
    final List<ColumnDef> dropped = new ArrayList<>();
    /** The columns that differ in a row that both versions have. */
    final Set<Pair> changed = new HashSet<>();

    boolean hasDeleted;
    boolean hasInserted;
    /** Whether a row seems to have got another key, so that a later write to it cannot be merged. */
    boolean hasMovedRows;
    /** Whether the rows differ and have no common key. All of them then count as deleted and inserted. */
    boolean isReplaced;

    RowChanges(TableDef before, TableDef after, UndoneMigration migration, Cancellation cancellation) {
        this.before = before;
        this.after = after;
        for (int i = 0; i < before.columns().size(); i++) {
            ColumnDef column = before.columns().get(i);
            int ordinal = after.ordinalOfNumber(before.columnNumber(i));
            if (!column.isGenerated() && ordinal < 0) {
                dropped.add(column);
            } else if (!column.isGenerated()) {
                pairs.add(new Pair(i, column, ordinal, after.columns().get(ordinal)));
            }
        }
        TableVersion old = migration.rows(before.id(), false);
        TableVersion migrated = migration.rows(before.id(), true);
        if (old == null || migrated == null || before.isPartitioned()) {
            return;
        }
        if (hasSameKey()) {
            compare(old, migrated, cancellation);
        } else if (!dropped.isEmpty() || sum(old, false, cancellation) != sum(migrated, true, cancellation)) {
            isReplaced = true;
            hasDeleted = !old.rows().isEmpty();
            hasInserted = !migrated.rows().isEmpty();
        }
    }

    /** Returns whether equal stored keys denote the same row in both versions. */
    private boolean hasSameKey() {
        return Lists.map(before.primaryKey(), before::columnNumber)
                        .equals(Lists.map(after.primaryKey(), after::columnNumber))
                && Lists.allMatch(Lists.range(before.primaryKey().size()), part -> {
                    SqlType from = before.layout().type(before.primaryKey().get(part));
                    SqlType to = after.layout().type(after.primaryKey().get(part));
                    return (Casts.isIdentity(from, to) || Casts.isIdentity(to, from))
                            && KeyCodec.haveSameEncoding(from, to);
                });
    }

    private void compare(TableVersion old, TableVersion migrated, Cancellation cancellation) {
        List<Pair> values = Lists.filter(pairs, pair -> !before.primaryKey().contains(pair.beforeOrdinal));
        List<Pair> unchanged = new ArrayList<>(values);
        Set<Long> removed = new HashSet<>();
        Set<Long> written = new HashSet<>();
        DiffCursor<byte[]> change =
                migrated.rows().changesSince(old.rows(), KeyRange.all(), cancellation::throwIfCancelled);
        while (change.next()) {
            cancellation.throwIfCancelled();
            byte[] from = attach(before, old, change.before());
            byte[] to = attach(after, migrated, change.after());
            hasDeleted |= to == null;
            hasInserted |= from == null;
            if (from != null && to == null && removed.size() < SAMPLE_ROWS) {
                removed.add(hash(from, false, values));
            } else if (to != null && written.size() < SAMPLE_ROWS) {
                written.add(hash(to, true, values));
            }
            for (int i = unchanged.size() - 1; from != null && to != null && i >= 0; i--) {
                if (!isSame(unchanged.get(i), from, to)) {
                    changed.add(unchanged.remove(i));
                }
            }
        }
        hasMovedRows =
                hasInserted && before.hasPrimaryKey() && !values.isEmpty() && !Collections.disjoint(removed, written);
    }

    private static byte @Nullable [] attach(TableDef table, TableVersion data, byte @Nullable [] row) {
        return row == null ? null : data.largeValues().attach(table, row, ordinal -> true);
    }

    private boolean isSame(Pair pair, byte[] from, byte[] to) {
        Object old = before.layout().get(from, pair.beforeOrdinal);
        Object migrated = after.layout().get(to, pair.afterOrdinal);
        if (old == null || migrated == null) {
            return old == null && migrated == null;
        }
        if (!pair.isRetyped() && Objects.deepEquals(old, migrated)) {
            return true;
        }
        // The script's session may have another time zone.
        return pair.before.type().dependsOnZone() == pair.after.type().dependsOnZone()
                && text(pair.before, old).equals(text(pair.after, migrated));
    }

    private static String text(ColumnDef column, @Nullable Object value) {
        return value == null ? "\0" : column.type().format(value, ZoneOffset.UTC);
    }

    private long hash(byte[] row, boolean isAfter, List<Pair> columns) {
        StringBuilder all = new StringBuilder();
        for (Pair pair : columns) {
            String value = isAfter
                    ? text(pair.after, after.layout().get(row, pair.afterOrdinal))
                    : text(pair.before, before.layout().get(row, pair.beforeOrdinal));
            all.append(value.length()).append(':').append(value);
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
    }

    /** Returns a hash of all rows that does not depend on their order. */
    private long sum(TableVersion data, boolean isAfter, Cancellation cancellation) {
        long sum = 0;
        Cursor<byte[]> row =
                data.rows(isAfter ? after : before, ordinal -> true).uncachedCursor(KeyRange.all());
        while (row.next()) {
            cancellation.throwIfCancelled();
            sum += hash(row.value(), isAfter, pairs);
        }
        return sum;
    }

    /** Returns whether the undo writes rows of the table. */
    boolean needsWrites() {
        return hasDeleted || hasInserted || !changed.isEmpty() || !dropped.isEmpty();
    }
}
