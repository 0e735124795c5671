package org.tarndb.planner.undo;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferenceCodec;
import org.tarndb.storage.catalog.ReferencedColumns;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;

/**
 * The check that an undo restores no reference to a key which its row has left, and which is in use again. The foreign
 * key itself finds those that are not in use. A call reads the referencing rows only if there is a new such key. Not
 * thread-safe.
 */
final class ParentCheck implements BiConsumer<DatabaseVersion, Cancellation> {
    private final UndoneMigration migration;
    private final Catalog before;
    private final TableDef root;
    private final Function<TableDef, KeyHistory> histories;

    /** The logged keys that the table or its partitions reference. */
    private final List<ReferencedColumns> parents;

    /** The migrations whose undos have returned all values of a key to their rows. */
    private final Map<ReferencedColumns, Set<Long>> cancelled = new HashMap<>();

    /** The keys to which the undo restores no reference. {@code UNLISTED} stands for all. */
    private final Map<ReferencedColumns, Set<String>> unreferenced = new HashMap<>();

    /** The rows of each referenced table that the previous call has seen. */
    private final Map<ReferencedColumns, Map<Long, StoredRows>> checked = new HashMap<>();

    /** The results of {@link #findUnreturnedKeys}. */
    private final Map<ReferencedColumns, Set<String>> unreturned = new HashMap<>();

    /** @param root a table before the migration */
    ParentCheck(
            UndoneMigration migration,
            TableDef root,
            Function<TableDef, KeyHistory> histories,
            Cancellation cancellation) {
        this.migration = migration;
        this.before = migration.before();
        this.root = root;
        this.histories = histories;
        this.parents = before.withPartitions(root).stream()
                .flatMap(table -> table.foreignKeys().stream())
                .map(ReferencedColumns::of)
                .distinct()
                .filter(migration.point().parents()::contains)
                .toList();
        for (ReferencedColumns parent : parents) {
            Set<Long> ids = new HashSet<>(Set.of(migration.entry().id()));
            List<KeyLog.Change> changes =
                    migration.point().keyLog(parent.logId()).changes();
            migration.forEachLaterUndo((later, undo) -> {
                if (Lists.anyMatch(
                                changes,
                                change -> change.migrationId() == later.entry().id())
                        && Lists.allMatch(
                                before.leavesOf(before.requireTable(parent.tableId())),
                                leaf -> hasReturnedKeys(parent, leaf.id(), later, undo, cancellation))) {
                    ids.add(later.entry().id());
                }
            });
            cancelled.put(parent, ids);
        }
    }

    /** Returns whether each row that lost its key in a later migration has it after the undo, which keeps later writes. */
    private boolean hasReturnedKeys(
            ReferencedColumns parent,
            long tableId,
            UndoneMigration later,
            UndoneMigration undo,
            Cancellation cancellation) {
        StoredRows earlier = later.rows(tableId, false);
        StoredRows migrated = later.rows(tableId, true);
        StoredRows written = undo.rows(tableId, false);
        StoredRows restored = undo.rows(tableId, true);
        List<Integer> ordinals = earlier == null ? null : parent.ordinalsIn(earlier.table(), before);
        if (earlier == null || migrated == null || written == null || restored == null || ordinals == null) {
            return false;
        }
        for (DiffCursor<byte[]> change = migrated.changesSince(earlier, cancellation); change.next(); ) {
            cancellation.throwIfCancelled();
            byte[] row = change.before();
            byte[] changed = change.after();
            if (row != null && (changed == null || earlier.differs(row, migrated, changed, ordinals))) {
                byte[] returned = restored.get(change.key());
                byte[] kept = written.get(change.key()); // A row that had the key before the undo may be a newer one.
                if (returned == null
                        || earlier.differs(row, restored, returned, ordinals)
                        || (kept != null && (changed == null || !earlier.differs(row, written, kept, ordinals)))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns whether the undo may restore references in a table, given its changes, or null if it was dropped. */
    static boolean isNeeded(UndoneMigration migration, TableDef table, @Nullable RowChanges rows) {
        return !table.isPartitioned()
                && migration.rows(table.id(), false) != null
                && Lists.anyMatch(
                        table.foreignKeys(),
                        key -> migration.point().parents().contains(ReferencedColumns.of(key))
                                && (rows == null || rows.hasDeleted || Lists.anyMatch(key.columns(), rows::restores)));
    }

    @Override
    public void accept(DatabaseVersion version, Cancellation cancellation) {
        RestorePoint point = migration.pointIn(version);
        for (ReferencedColumns parent : parents) {
            Set<String> done = unreferenced.computeIfAbsent(parent, any -> new HashSet<>());
            Set<String> keys = new HashSet<>();
            boolean isIncomplete = !keepsPartitions(parent, version.catalog());
            for (KeyLog.Change change : point.keyLog(parent.logId()).changes()) {
                if (cancelled.getOrDefault(parent, Set.of()).contains(change.migrationId())
                        || done.contains(change.key())
                        || change.kind() == KeyLog.Kind.CEILING) {
                    continue;
                } else if (change.kind() != KeyLog.Kind.LEFT) {
                    isIncomplete = true;
                } else if (mayExist(parent, KeyLog.decode(change.key()), version)) {
                    keys.add(change.key());
                }
            }
            for (String key : findUnreturnedKeys(parent, version, cancellation)) {
                if (!done.contains(key) && mayExist(parent, KeyLog.decode(key), version)) {
                    keys.add(key);
                }
            }
            if (done.contains(KeyLog.Kind.UNLISTED.name()) || (keys.isEmpty() && !isIncomplete)) {
                continue;
            }
            Set<String> found =
                    findReferences(parent, isIncomplete ? key -> true : keys::contains, version, cancellation);
            if (!found.isEmpty()) {
                String name = before.requireTable(parent.tableId()).describe();
                throw Conflicts.error(
                                migration.refusal(
                                        isIncomplete
                                                ? "too many keys of " + name
                                                        + " may have changed to tell whether restored rows of "
                                                        + root.describe() + " would have their earlier parents"
                                                : "restored rows of " + root.describe()
                                                        + " would reference other rows of " + name + " than before"),
                                found.stream()
                                        .limit(isIncomplete ? Conflicts.LISTED_ROWS : found.size())
                                        .toList())
                        .withHint(KeyCheck.hint(KeyCheck.Scope.PARENTS));
            }
            done.addAll(isIncomplete ? Set.of(KeyLog.Kind.UNLISTED.name()) : keys);
        }
    }

    /**
     * Returns the keys that the migration itself has overwritten, and that the undo does not return because of a later
     * write. The log has only their later values.
     */
    private Set<String> findUnreturnedKeys(
            ReferencedColumns parent, DatabaseVersion version, Cancellation cancellation) {
        Set<String> keys = unreturned.computeIfAbsent(parent, any -> new HashSet<>());
        Map<Long, StoredRows> seen = checked.computeIfAbsent(parent, any -> new HashMap<>());
        for (TableDef leaf : before.leavesOf(before.requireTable(parent.tableId()))) {
            StoredRows earlier = migration.rows(leaf.id(), false);
            StoredRows migrated = migration.rows(leaf.id(), true);
            TableDef table = version.catalog().table(leaf.id());
            TableVersion data = version.table(leaf.id());
            if (earlier == null || migrated == null || table == null || data == null) {
                continue;
            }
            List<Integer> ordinals = Objects.requireNonNull(parent.ordinalsIn(leaf, before));
            StoredRows now = new StoredRows(table, data);
            List<Integer> later = parent.ordinalsIn(migrated.table(), before);
            BiConsumer<byte[], byte @Nullable []> onWritten = (key, row) -> {
                cancellation.throwIfCancelled();
                byte[] old = earlier.get(key);
                byte[] overwritten = migrated.get(key);
                if (old == null || overwritten == null || !earlier.differs(old, migrated, overwritten, ordinals)) {
                    return;
                }
                if (row == null
                        || (earlier.differs(old, now, row, ordinals)
                                && (later == null || migrated.differs(overwritten, now, row, later)))) {
                    @Nullable Object[] values = new @Nullable Object[ordinals.size()];
                    Arrays.setAll(values, part -> earlier.value(old, ordinals.get(part)));
                    if (!Arrays.asList(values).contains(null)) {
                        keys.add(KeyLog.encode(parent.codec(before).encode(values)));
                    }
                }
            };
            DiffCursor<byte[]> change = now.changesSince(seen.getOrDefault(leaf.id(), migrated), cancellation);
            while (change.next()) {
                if (!Arrays.equals(change.before(), change.after())) { // Copies of a row need not share their array.
                    onWritten.accept(change.key(), change.after());
                }
            }
            histories.apply(migrated.table()).reusedKeys(version, leaf).forEach(key -> onWritten.accept(key, null));
            seen.put(leaf.id(), now);
        }
        return keys;
    }

    /** Returns whether a referenced table still has the partitions that the migration has left it. */
    private boolean keepsPartitions(ReferencedColumns parent, Catalog current) {
        TableDef table = current.table(parent.tableId());
        Catalog after = migration.after();
        return table != null
                && Lists.map(current.withPartitions(table), TableDef::id)
                        .containsAll(Lists.map(after.withPartitions(after.requireTable(table.id())), TableDef::id));
    }

    /** Returns false if a version certainly has no row with a referenced key. */
    private boolean mayExist(ReferencedColumns parent, byte[] key, DatabaseVersion version) {
        TableDef table = version.catalog().table(parent.tableId());
        List<Integer> ordinals = table == null ? null : parent.ordinalsIn(table, before);
        if (table == null
                || ordinals == null
                || (parent.indexId() == ForeignKeyDef.PRIMARY_KEY
                        ? !table.primaryKey().equals(ordinals)
                        : table.index(parent.indexId()) == null)) {
            return true;
        }
        Partitions.UniqueKey found =
                Partitions.UniqueKey.of(table, parent.indexId(), key).inPartition(id -> version.catalog());
        TableVersion data = version.table(found.table().id());
        IndexEntries index = found.index();
        if (data == null || index == null) {
            return data != null && data.rows().get(found.key()) != null;
        }
        IndexVersion entries = data.index(index.index().id());
        return entries == null
                || entries.entries().cursor(KeyRange.prefix(found.key())).next();
    }

    /** Describes the selected keys to which the migration has removed a reference, unless its row has been deleted since. */
    private Set<String> findReferences(
            ReferencedColumns parent, Predicate<String> selected, DatabaseVersion version, Cancellation cancellation) {
        Set<String> found = new LinkedHashSet<>();
        for (TableDef table : before.withPartitions(root)) {
            StoredRows old = table.isPartitioned() ? null : migration.rows(table.id(), false);
            StoredRows migrated = migration.rows(table.id(), true);
            TableVersion now = version.table(table.id());
            for (ForeignKeyDef key : table.foreignKeys()) {
                if (old == null || !ReferencedColumns.of(key).equals(parent)) {
                    continue;
                }
                ReferenceCodec codec = new ReferenceCodec(table, key, parent.codec(before));
                StoredRows base = migrated != null && RestorePoint.keepsColumns(key, table, migration.after())
                        ? migrated
                        : new StoredRows(table, TableVersion.empty());
                DiffCursor<byte[]> change = base.changesSince(old, cancellation);
                while (found.size() < KeyLog.MAX_WEIGHT && change.next()) {
                    cancellation.throwIfCancelled();
                    byte[] row = change.before();
                    byte[] reference = row == null ? null : referenceOf(old, row, codec);
                    if (row == null || reference == null || !selected.test(KeyLog.encode(reference))) {
                        continue;
                    }
                    byte[] later = migrated == null ? null : migrated.get(change.key());
                    if (migrated == null
                            || later == null
                            || (old.differs(row, migrated, later, key.columns())
                                    && (now == null || now.rows().get(change.key()) != null))) {
                        found.add(codec.describe(reference));
                    }
                }
            }
        }
        return found;
    }

    private static byte @Nullable [] referenceOf(StoredRows rows, byte[] row, ReferenceCodec codec) {
        byte[] keyed = rows.data()
                .largeValues()
                .attach(rows.table(), row, ordinal -> rows.table().isKeyColumn(ordinal));
        return codec.hasNull(keyed) ? null : codec.keyOf(keyed);
    }
}
