package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.journal.JournalSalvage;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.recovery.FormatUpgrade;
import org.tarndb.txn.recovery.Recovery;

/** The copying of everything readable in a damaged database to a new one. Does not modify the source. */
public final class Salvage {
    /**
     * A range of row keys in which rows may be missing, outdated, or present although they were deleted.
     *
     * @param description the table and the bounds as SQL values
     */
    public record LostRange(long tableId, KeyRange keys, String description) {}

    /**
     * The result of a salvage. Outside the lost ranges, the copy has exactly the source's rows as of a commit.
     *
     * @param rows the number of rows in the copy, by table
     * @param losses the other losses: later commits, whole tables and removed constraints
     */
    public record Report(CommitPoint point, Map<ObjectName, Long> rows, List<LostRange> ranges, List<String> losses) {}

    private final Env env;
    private final DatabaseFiles source;
    private final List<LostRange> ranges = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private final Set<Long> unreadableTableIds = new HashSet<>();
    private DatabaseVersion version = DatabaseVersion.empty();

    private Salvage(Env env, DatabaseFiles source) {
        this.env = env;
        this.source = source;
    }

    /**
     * Salvages a closed database. An incomplete copy cannot be opened.
     *
     * @param target a directory outside the source that is empty or does not exist
     * @throws TarnException FILE_CORRUPTED if the catalog is lost; CANNOT_CONNECT, DATABASE_IN_USE,
     *     BACKUP_TARGET_NOT_EMPTY, FILE_FORMAT_UNKNOWN, DISK_FULL or IO_ERROR
     */
    public static Report run(Env env, Path directory, Path target) {
        Path realSource = UserPath.resolveLinks(directory);
        Path realTarget = UserPath.resolveLinks(target);
        if (realSource != null && realTarget != null && realTarget.startsWith(realSource)) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "salvage target must be outside the source");
        }
        try (DatabaseFiles source = DatabaseFiles.openDamaged(env.files(), directory)) {
            Salvage salvage = new Salvage(env, source);
            Encryption encryption = env.files().encryption();
            Env targetEnv = KeyFile.forCopy(env, target, encryption == null ? null : encryption.key());
            DatabaseFiles.createCopy(targetEnv, target, copy -> salvage.copyTo(copy, targetEnv.files()));
            return salvage.report();
        }
    }

    private long copyTo(DatabaseFiles target, FileSystem targetFiles) {
        FileSystem files = env.files();
        SortFiles sorts = SortFiles.in(targetFiles, target.temporaryDirectory());
        StoreManager stores =
                StoreManager.inDirectory(targetFiles, StorageOptions.defaults(), target.checkpointDirectory(), null);
        CheckpointStore checkpoints = CheckpointStore.open(targetFiles, stores.directory(), target.databaseId());
        // With a place for temporary runs, a run directory deletes nothing.
        RunDirectory damaged = StoreManager.inDirectory(
                        files, StorageOptions.defaults(), source.checkpointDirectory(), sorts)
                .directory();
        try (StoreMaintenance maintenance = new StoreMaintenance(stores, checkpoints)) {
            Optional<Checkpoint> checkpoint = CheckpointStore.salvage(files, damaged, FormatUpgrade::decodeCatalog);
            checkpoint.ifPresent(found -> checkpoints.write(copyRows(found.version(), stores), found.properties()));
            Recovery recovery = new Recovery(maintenance, sorts, true);
            recovery.ignoreSlots();
            maintenance.sweep();
            boolean former = checkpoint.isPresent() ? Recovery.isFormer(checkpoint.get()) : hasFormerJournal();
            boolean complete = JournalSalvage.read(
                    files,
                    source.journalFiles(),
                    recovery.version().csn(),
                    (csn, record) -> replay(recovery, csn, former ? CommitRecord.asFormer(record) : record));
            version = MigrationLog.without(recovery.version());
            if (checkpoint.isEmpty() && !complete && version.csn() == 0) {
                throw FileErrors.corrupted("database \"" + source.directory()
                        + "\" cannot be salvaged: neither a manifest nor the start of the journal is readable");
            }
            if (checkpoint.map(Recovery::logPosition).isPresent()
                    || files.exists(source.directory().resolve("raft"))) {
                losses.add("commits after " + CommitPoint.of(version) + ", if any: the Raft log was not read");
            } else if (!complete) {
                losses.add("commits after " + CommitPoint.of(version) + ", if any: the journal is damaged");
            }
            DatabaseFiles.missingDatabases(files, source.directory(), version.catalog())
                    .forEach((name, path) -> losses.add("database \"" + name + "\": \"" + path + "\" is missing"));
            SortSpace space = new SortSpace(sorts, new MemoryAccount(Long.MAX_VALUE), stores);
            version.catalog().tablesWithJobs().forEach(this::removeJobs);
            version.catalog().storedTables().forEach(table -> matchLargeValues(table, space));
            version.catalog().tables().forEach(table -> buildIndexes(table, space));
            version.catalog().tables().forEach(this::checkForeignKeys);
            recovery.checkpointCopy(version.withCsnsOf(recovery.version()));
            return version.csn();
        } finally {
            damaged.close(List.of());
        }
    }

    private boolean hasFormerJournal() {
        return FormatUpgrade.isFormer(action ->
                JournalSalvage.read(env.files(), source.journalFiles(), 0, (csn, record) -> {
                    try {
                        action.accept(csn, record);
                        return true;
                    } catch (TarnException e) {
                        FileErrors.requireDamage(e);
                        return false;
                    }
                }));
    }

    /** Returns a version with the readable rows, in which no index has been built. */
    private DatabaseVersion copyRows(DatabaseVersion damaged, StoreManager stores) {
        DatabaseVersion copy = damaged;
        for (TableDef table : damaged.catalog().storedTables()) {
            if (damaged.catalog().streams().ownsTable(table.id())
                    || damaged.catalog().isOfMigrations(table)) {
                copy = copy.withTable(table.id(), TableVersion.empty());
                continue;
            }
            SortedStore stored =
                    Objects.requireNonNull(damaged.table(table.id())).rows();
            List<KeyRange> lost = new ArrayList<>();
            TableVersion data =
                    TableVersion.empty().withRows(stores.diskSpace(null).salvage(stored, lost::add));
            LargeValues values =
                    Objects.requireNonNull(damaged.table(table.id())).largeValues();
            for (int columnId : values.columnIds()) {
                // The rows that refer to lost values are found after the replay.
                values = values.with(columnId, stores.diskSpace(null).salvage(values.store(columnId), keys -> {}));
            }
            data = data.withLargeValues(values);
            for (IndexDef index : table.storedIndexes()) {
                data = data.withIndex(IndexVersion.startBuild(index.id()));
            }
            merge(lost).forEach(keys -> ranges.add(new LostRange(table.id(), keys, describe(table, keys))));
            if (data.rows().isEmpty() && !stored.isEmpty()) {
                unreadableTableIds.add(table.id());
            }
            copy = copy.withTable(table.id(), data);
        }
        return copy.withCsnsOf(damaged);
    }

    /** Merges the ranges that overlap or touch. All have two bounds, and include the upper one. */
    private static List<KeyRange> merge(List<KeyRange> lost) {
        lost.sort(Comparator.comparing(KeyRange::from, Arrays::compareUnsigned)
                .thenComparing(range -> !range.fromInclusive()));
        List<KeyRange> merged = new ArrayList<>();
        for (KeyRange range : lost) {
            KeyRange last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last == null || Arrays.compareUnsigned(range.from(), last.to()) > 0) {
                merged.add(range);
            } else if (Arrays.compareUnsigned(range.to(), last.to()) > 0) {
                merged.set(merged.size() - 1, new KeyRange(last.from(), last.fromInclusive(), range.to(), true));
            }
        }
        return merged;
    }

    private static String describe(TableDef table, KeyRange keys) {
        return "rows of table \"" + table.name() + "\" " + (keys.fromInclusive() ? "from " : "after ")
                + RowText.key(table, Objects.requireNonNull(keys.from())) + " through "
                + RowText.key(table, Objects.requireNonNull(keys.to()));
    }

    private boolean replay(Recovery recovery, long csn, JournalRecord record) {
        try {
            for (CatalogChange change : recovery.apply(csn, record).catalogChanges()) {
                if (change instanceof CatalogChange.AdoptRows adopt) {
                    widenRanges(recovery.version(), adopt.tableId(), adopt.shadowId());
                } else if (change instanceof CatalogChange.AlterTable alter && alter.isRewrite()) {
                    widenRanges(recovery.version(), alter.tableId(), alter.tableId());
                }
            }
            return true;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return false;
        }
    }

    /** Reports a whole table if its new rows come from damaged ones, because their keys may have changed. */
    private void widenRanges(DatabaseVersion replayed, long tableId, long sourceId) {
        TableDef table = replayed.catalog().table(tableId);
        if (table != null && ranges.removeIf(range -> range.tableId() == tableId || range.tableId() == sourceId)) {
            ranges.add(new LostRange(tableId, KeyRange.all(), "all rows of table \"" + table.name() + "\""));
        }
    }

    /** Removes the rows whose large values are lost, and the values whose rows are. */
    private void matchLargeValues(TableDef table, SortSpace sorts) {
        TableVersion data = Objects.requireNonNull(version.table(table.id()));
        StoreSpace space = sorts.stores().space(table);
        StoreEditor rows = data.rows().edit();
        Map<Integer, StoreEditor> usedKeys = new HashMap<>();
        for (Cursor<byte[]> row = data.rows().uncachedCursor(KeyRange.all()); row.next(); ) {
            List<LargeValue> values = table.layout().largeValues(row.value());
            if (!values.stream().allMatch(value -> data.largeValues().find(value) != null)) {
                rows.delete(row.key());
                rows = sorts.spillIfLarge(rows, space, () -> {});
                KeyRange keys = new KeyRange(row.key(), true, row.key(), true);
                ranges.add(new LostRange(table.id(), keys, describe(table, keys)));
                continue;
            }
            for (LargeValue value : values) {
                StoreEditor keys = usedKeys.computeIfAbsent(
                        value.columnId(), id -> SortedStore.empty().edit());
                keys.insert(value.key(), value.key());
                usedKeys.put(value.columnId(), sorts.spillIfLarge(keys, space, () -> {}));
            }
        }
        LargeValues kept = LargeValues.NONE;
        for (Map.Entry<Integer, StoreEditor> keys : usedKeys.entrySet()) {
            SortedStore all = data.largeValues().store(keys.getKey());
            SortedStore used = keys.getValue().build().mapped(key -> Objects.requireNonNull(all.get(key)));
            kept = kept.with(keys.getKey(), space.copy(used, () -> {}));
        }
        version = version.withTable(table.id(), data.withRows(rows.build()).withLargeValues(kept));
    }

    /** Builds the active indexes. Unfinished online builds start over when the copy is opened. */
    private void buildIndexes(TableDef table, SortSpace space) {
        for (IndexDef index : table.indexes()) {
            TableVersion data = Objects.requireNonNull(version.table(table.id()));
            if (index.isActive() && current(table).index(index.id()) != null) {
                IndexEntries codec = table.entries(index);
                try {
                    SortedStore entries = IndexLoader.entries(
                            codec,
                            data.rows(codec),
                            SortedStore.empty(),
                            false,
                            space,
                            SortSpace.defaultBytes(),
                            () -> {});
                    if (index.unique() && IndexLoader.findDuplicate(codec, entries, () -> {}) != null) {
                        removeIndex(index, "it has duplicate keys");
                        continue;
                    }
                    space.stores().space(codec).spill(entries, () -> {});
                    version = version.withTable(
                            table.id(), data.withIndex(new IndexVersion(index.id(), entries, BuildCursor.END)));
                } catch (TarnException e) {
                    // An outdated row can make an index expression fail.
                    if (ErrorCategory.of(e) != ErrorCategory.DATA) {
                        throw e;
                    }
                    removeIndex(index, e.primaryMessage());
                }
            }
        }
    }

    private void removeJobs(TableDef table) {
        if (table.jobs().hasResumable()) {
            losses.add("the unfinished online change of " + table.describe());
        }
        table.jobs().forEach(job -> drop(new CatalogChange.DropJob(table.id(), job.id())));
        if (table.jobs().statement() != null) {
            drop(new CatalogChange.SetStatementJob(table.id(), null));
        }
    }

    /** Removes an index from the whole partition tree, in which it could no longer be enforced or searched. */
    private void removeIndex(IndexDef failed, String reason) {
        for (ObjectAddress copy : copiesOf(ObjectAddress.index(failed))) {
            TableDef table = version.catalog().requireTable(copy.id());
            IndexDef index = Objects.requireNonNull(table.index(copy.part()));
            losses.add("index \"" + index.name() + "\" of table \"" + table.name() + "\": " + reason);
            for (TableDef child : version.catalog().tables()) {
                child.foreignKeys().stream()
                        .filter(key -> key.referencedIndexId() == index.id() || key.supportingIndexId() == index.id())
                        .forEach(key -> removeForeignKey(child, key, "its index was removed"));
            }
            if (current(table).index(index.id()) != null) {
                drop(new CatalogChange.DropIndex(index));
            }
        }
    }

    private void checkForeignKeys(TableDef table) {
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.isActive() && !ranges.isEmpty() && current(table).foreignKey(key.id()) != null) {
                CheckResult result = TableCheck.checkForeignKey(version, table, key);
                if (!result.isOk()) {
                    removeForeignKey(table, key, result.status());
                }
            }
        }
    }

    private void removeForeignKey(TableDef owner, ForeignKeyDef failed, String reason) {
        for (ObjectAddress copy : copiesOf(ObjectAddress.of(ObjectKind.CONSTRAINT, owner.id(), failed.id()))) {
            TableDef table = version.catalog().requireTable(copy.id());
            ForeignKeyDef key = Objects.requireNonNull(table.foreignKey(copy.part()));
            losses.add("foreign key \"" + key.name() + "\" of table \"" + table.name() + "\": " + reason);
            drop(new CatalogChange.DropForeignKey(table.id(), key.id()));
            TableDef changed = current(table);
            IndexDef supporting = changed.index(key.supportingIndexId());
            if (supporting != null
                    && supporting.isOwnedByForeignKey()
                    && changed.foreignKeys().stream()
                            .noneMatch(other -> other.supportingIndexId() == supporting.id())) {
                drop(new CatalogChange.DropIndex(supporting));
            }
        }
    }

    /** Returns all copies of an index or a foreign key in its partition tree, or none if it has been removed. */
    private List<ObjectAddress> copiesOf(ObjectAddress part) {
        Catalog catalog = version.catalog();
        if (catalog.requireTable(part.id()).addressOfPart(part.part()) == null) {
            return List.of();
        }
        ObjectAddress parent = catalog.inheritedFrom(part);
        return parent == null ? catalog.withCopies(part) : copiesOf(parent);
    }

    private TableDef current(TableDef table) {
        return Objects.requireNonNull(version.catalog().table(table.id()));
    }

    private void drop(CatalogChange change) {
        version = ChangeApplier.apply(version, Changes.ofCatalog(change));
    }

    private Report report() {
        Map<ObjectName, Long> rows = new LinkedHashMap<>();
        for (TableDef table : version.catalog().tables()) {
            if (!table.name().isTemporary()) {
                rows.put(
                        table.name(),
                        Objects.requireNonNull(version.table(table.id())).rows().size());
            }
            if (unreadableTableIds.contains(table.id())) {
                losses.add("table \"" + table.name() + "\": none of its checkpointed rows is readable");
            }
        }
        ranges.removeIf(range -> version.table(range.tableId()) == null);
        return new Report(CommitPoint.of(version), rows, List.copyOf(ranges), List.copyOf(losses));
    }
}
