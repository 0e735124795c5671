package org.tarndb.storage.lsm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.store.Compaction;
import org.tarndb.storage.store.DeadData;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.store.StoreTransitions;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;

/**
 * The dumps, compactions, checkpoints and file deletions of a database that has a run directory. Only one thread at a
 * time may run them. That thread needs no pin, because it alone deletes runs.
 *
 * <p>Methods throw DISK_FULL, IO_ERROR or FILE_CORRUPTED. A failure changes no content, and the call can be repeated.
 */
public final class StoreMaintenance implements AutoCloseable {
    /** Smaller memtables are stored in the manifest, which saves a file and an fsync for each. */
    private static final long MAX_INLINE_BYTES = 16 << 10;

    /** Together, such memtables use at most this fraction of the dump threshold. */
    private static final int INLINE_SHARE_DIVISOR = 4;

    /** Less disk space than this is not worth an additional manifest. */
    private static final long MIN_RECLAIMED_BYTES = 256 << 10;

    /** A store is rewritten when this fraction of its runs is dead. */
    private static final double MIN_DEAD_FRACTION = 0.2;

    /** A checkpoint must free at least one part in this many of the data that it keeps or copies. */
    private static final int KEPT_PER_RECLAIMED = 8;

    /** A checkpoint copies a changed memory table, but adds only a layer to an LSM table. */
    private static final int LSM_COST_DIVISOR = 4;

    /** The disk space that compactions leave for commits. */
    private static final long MIN_FREE_BYTES = 2 << 20;

    private final StoreManager stores;
    private final @Nullable CheckpointStore checkpoints;
    private final Compactor compactor;
    private final LongAdder dumps = new LongAdder();
    private final LongAdder compactions = new LongAdder();
    private Supplier<List<DatabaseVersion>> openVersions = List::of;

    /** The copies of memory tables in the latest checkpoint, which the next one can reuse. */
    private Map<SortedStore, SortedStore> savedCopies = new WeakHashMap<>();

    /** The size of the LSM tables in the latest checkpoint. */
    private volatile long checkpointedBytes;

    /** The size of the runs that only restore points have in the latest checkpoint. */
    private volatile long retainedBytes;

    /** The size of the runs of memory tables in the latest checkpoint. */
    private volatile long copiedBytes;

    /** The heap size of the memory tables at the latest checkpoint. */
    private volatile long copiedHeapBytes;

    /** The stores in which {@link #findDeadData} has found little. */
    private final Set<SortedStore> examined = Collections.newSetFromMap(new WeakHashMap<>());

    /** The IDs of the stores that the next dump includes however small their memtables are. */
    private final Set<NamedStore.Id> wasteful = new HashSet<>();

    private volatile IdleTables idle = IdleTables.NONE;

    private boolean hasExpiringRuns;
    private boolean closed;

    /** Creates the maintenance of a database, which has no checkpoints if it is in memory. */
    public StoreMaintenance(StoreManager stores, @Nullable CheckpointStore checkpoints) {
        this.stores = stores;
        this.checkpoints = checkpoints;
        this.compactor = new Compactor(stores, this::trimmerOf);
        HeapBudget.OPEN_DATABASES.incrementAndGet();
    }

    public StoreManager stores() {
        return stores;
    }

    /** Sets the source of the versions to maintain: the confirmed version, followed by the prepared ones. */
    public void follow(Supplier<List<DatabaseVersion>> versions) {
        openVersions = versions;
    }

    private DatabaseVersion confirmed() {
        return openVersions.get().get(0);
    }

    /** Registers the metrics of the LSM engine. Thread-safe. */
    public void registerMetrics(Metrics metrics, Supplier<DatabaseVersion> confirmed) {
        RunDirectory directory = stores.directory();
        Supplier<StorageUsage> usage = () -> usageOf(confirmed.get());
        metrics.gauge(
                "lsm.runs", "runs", "Runs of LSM tables", () -> usage.get().runs());
        metrics.gauge(
                "lsm.disk.size",
                Metrics.BYTES,
                "Size of the runs of LSM tables",
                () -> usage.get().diskBytes());
        metrics.gauge(
                "lsm.memtable.size",
                Metrics.BYTES,
                "Heap size of undumped changes",
                () -> usage.get().memtableBytes());
        metrics.gauge(
                "lsm.compaction.debt",
                Metrics.BYTES,
                "Size of the runs that are due for compaction",
                () -> usage.get().compactionDebtBytes());
        metrics.gauge("lsm.cache.size", Metrics.BYTES, "Size of the cached blocks", directory.cache()::sizeBytes);
        metrics.gauge(
                "lsm.cache.capacity", Metrics.BYTES, "Capacity of the block cache", directory.cache()::capacityBytes);
        metrics.counter("lsm.cache.hits", "blocks", "Data blocks found in the cache", directory::cacheHits);
        metrics.counter("lsm.reads", "blocks", "Data blocks read from files", directory::blockReads);
        metrics.counter("lsm.cache.misses", "blocks", "Data blocks not found in the cache", directory::cacheMisses);
        metrics.counter("lsm.written", Metrics.BYTES, "Data written to runs", directory::writtenBytes);
        metrics.counter("lsm.dumps", "dumps", "Memtables written to runs", dumps::sum);
        metrics.counter("lsm.compactions", "compactions", "Completed compactions", compactions::sum);
    }

    /** Measures a version without visiting the small tables that the latest checkpoint shares. Thread-safe. */
    public StorageUsage usageOf(DatabaseVersion version) {
        IdleTables skipped = idle;
        return StorageUsage.of(stores, skipped.activeStores(version), skipped.totalsIn(stores, version));
    }

    /** Returns the latest checkpoint. Thread-safe. */
    public Optional<Checkpoint> latestCheckpoint() {
        return checkpoints == null ? Optional.empty() : checkpoints.latest();
    }

    /**
     * Returns the version in a checkpoint, and reads the runs of its memory tables. A shadow table stays in its runs
     * until it is adopted, because loading it would duplicate the rows that it shared with its source table.
     */
    public DatabaseVersion load(Checkpoint checkpoint) {
        measureCheckpoint();
        DatabaseVersion version = NamedStore.replaceAll(checkpoint.version(), named -> {
            if (isLsm(named) || named.isShadow()) {
                return StoreTransitions.fork(named.store());
            }
            SortedStore loaded = named.store().detach();
            savedCopies.put(loaded, named.store());
            return loaded;
        });
        measureCopies(checkpoint, version);
        return version;
    }

    private boolean isWasteful(NamedStore named) {
        return !wasteful.isEmpty() && wasteful.contains(named.id());
    }

    private boolean isLsm(NamedStore named) {
        return stores.engineOf(named.table()) == TableEngine.LSM;
    }

    /**
     * Writes the confirmed memtables of LSM tables to runs. Writes no manifest.
     *
     * @param all whether to include small memtables
     * @param pacer called frequently; may sleep
     */
    public void dump(boolean all, Runnable pacer) {
        DatabaseVersion version = confirmed();
        dump(version, all ? 0 : inlineBytes(version), pacer);
    }

    private long inlineBytes(DatabaseVersion version) {
        int count = idle.activeStores(version).size()
                + idle.totalsIn(stores, version).stores();
        return Math.min(MAX_INLINE_BYTES, stores.memtableBytes() / INLINE_SHARE_DIVISOR / Math.max(1, count));
    }

    private void dump(DatabaseVersion version, long inlineBytes, Runnable pacer) {
        if (inlineBytes < idle.maxStoreBytes()) {
            idle = IdleTables.NONE;
        }
        List<NamedStore> confirmed = new ArrayList<>();
        for (NamedStore named : idle.activeStores(version)) {
            SortedStore store = named.store();
            StoreTransitions.advance(store);
            if (isLsm(named)
                    ? store.heapBytes() > inlineBytes || isWasteful(named) || store.isFrozen()
                    : store.hasRuns()) {
                confirmed.add(named);
            }
        }
        if (confirmed.isEmpty()) {
            return;
        }
        long bytesBefore = memtableBytes(confirmed);
        dumpFrozen(confirmed, pacer); // Finish a failed dump first, so that frozen memtables cannot pile up.
        Map<NamedStore.Origin, Dumped> dumped = new HashMap<>();
        for (NamedStore named : confirmed) {
            if ((named.store().heapBytes() > inlineBytes || isWasteful(named)) && isLsm(named) && !named.isRetained()) {
                if (named.index() == null && !named.isShadow()) {
                    dumped.put(named.origin(), new Dumped(StoreTransitions.fork(named.store()), named.store()));
                }
                StoreTransitions.freeze(named.store());
            }
        }
        advanceOpenVersions();
        dumpFrozen(confirmed, pacer);
        for (int i = confirmed.size() - 1; i >= 0; i--) { // Newest first
            NamedStore named = confirmed.get(i);
            if (named.isRetained() && named.store().heapBytes() > inlineBytes) {
                Dumped newer = isOfBatch(version, named) ? dumped.get(named.origin()) : null;
                dumped.put(named.origin(), dumpRetained(named, newer, inlineBytes, pacer));
            }
        }
        confirmed.stream()
                .filter(named -> named.store().hasRuns() && !isLsm(named) && !named.isShadow())
                .forEach(named -> {
                    stores.directory().markReferenced(named.store().runs());
                    StoreTransitions.load(named.store());
                });
        advanceOpenVersions();
        stores.directory().onDump(bytesBefore - memtableBytes(confirmed));
    }

    /**
     * Only a batch may share a later dump. That has later rows, so purging a later restore point must release it.
     *
     * @param version the version being dumped, because a running loop releases its restore points during the dump
     */
    private static boolean isOfBatch(DatabaseVersion version, NamedStore retained) {
        long id = retained.table().id();
        return version.catalog().restorePoints().stream()
                .filter(point -> point.loss() == RestorePoint.Loss.FEW_ROWS)
                .flatMap(point -> point.tables().stream())
                .anyMatch(table -> table.beforeId() == id || table.afterId() == id);
    }

    /** Two forms of the same content: from before a dump, and with the runs of that dump. */
    private record Dumped(SortedStore original, SortedStore current) {}

    /** Dumps a store of a restore point, if possible only as its difference from the next newer version of the table. */
    private Dumped dumpRetained(NamedStore named, @Nullable Dumped newer, long inlineBytes, Runnable pacer) {
        SortedStore store = named.store();
        SortedStore original = StoreTransitions.fork(store);
        boolean shares = newer != null && StoreTransitions.shareDump(store, newer.original, newer.current);
        // The next older store extends this difference, so that the layers do not pile up.
        Dumped result = new Dumped(original, shares ? StoreTransitions.fork(store) : store);
        if (store.heapBytes() > inlineBytes) {
            StoreTransitions.freeze(store);
            dumpFrozen(List.of(named), pacer);
        }
        return result;
    }

    private long memtableBytes(List<NamedStore> confirmed) {
        return StorageUsage.heapBytesOf(confirmed.stream().filter(this::isLsm).toList());
    }

    private void dumpFrozen(List<NamedStore> confirmed, Runnable pacer) {
        for (NamedStore named : confirmed) {
            if (named.store().hasRuns() && named.store().heapBytes() > 0) {
                dumps.add(stores.diskSpaceOf(named).dumpFrozen(named.store(), this::retainedStores, pacer));
            }
        }
    }

    /** Returns the stores of all restore points. Those that were created during a dump have its frozen memtables. */
    private List<SortedStore> retainedStores() {
        return openVersions.get().stream()
                .flatMap(version ->
                        version.catalog().shadows().stream().flatMap(table -> NamedStore.of(version, table).stream()))
                .filter(NamedStore::isRetained)
                .map(NamedStore::store)
                .toList();
    }

    /** Dumps the memtables that only old read snapshots retain, once they exceed the dump threshold together. */
    public void dumpSnapshots(Collection<DatabaseVersion> snapshots, Runnable pacer) {
        if (snapshots.isEmpty()) {
            return;
        }
        Map<NamedStore.Id, SortedStore> current = new HashMap<>();
        NamedStore.allOf(confirmed()).forEach(named -> current.put(named.id(), named.store()));
        List<NamedStore> stale = new ArrayList<>();
        Map<NamedStore.Id, SortedStore> counted = new HashMap<>();
        long staleBytes = 0;
        for (DatabaseVersion snapshot : snapshots.stream()
                .sorted(Comparator.comparingLong(DatabaseVersion::csn))
                .toList()) {
            for (NamedStore named : NamedStore.allOf(snapshot)) {
                SortedStore store = named.store();
                if (isLsm(named) && !store.isNear(current.getOrDefault(named.id(), store))) {
                    stale.add(named);
                    SortedStore previous = counted.put(named.id(), store);
                    // Versions between the same dumps share most of their memtables.
                    staleBytes +=
                            store.heapBytes() - (previous != null && store.isNear(previous) ? previous.heapBytes() : 0);
                }
            }
        }
        for (NamedStore named : stale) {
            if (staleBytes > stores.memtableBytes() && named.store().heapBytes() > MAX_INLINE_BYTES) {
                stores.diskSpaceOf(named).dumpAlone(named.store(), pacer);
            }
        }
    }

    /** Removes already dumped entries from the memtables of versions that were derived during a dump. */
    public void advanceOpenVersions() {
        NamedStore.storesOf(openVersions.get(), idle.version()).forEach(StoreTransitions::advance);
    }

    /**
     * Dumps a confirmed version, copies its changed memory tables to runs, and writes a manifest. The checkpoint is
     * durable on return.
     */
    public Checkpoint checkpoint(DatabaseVersion version, byte[] properties, Runnable pacer) {
        long inlineBytes = inlineBytes(version);
        dump(version, inlineBytes, pacer);
        Map<SortedStore, SortedStore> copies = new WeakHashMap<>();
        Function<NamedStore, SortedStore> save = named -> {
            if (named.table().name().isTemporary()) {
                return SortedStore.empty();
            }
            if (!isLsm(named)
                    && named.store().heapBytes() <= inlineBytes
                    && hasDroppedColumns(named)
                    && !named.store().hasRuns()) {
                return StoreSpace.HEAP.copy(named.store(), named.table().layout()::trim, pacer);
            }
            if (isLsm(named) || named.store().heapBytes() <= inlineBytes) {
                return StoreTransitions.fork(named.store());
            }
            SortedStore unchanged = isWasteful(named) ? null : savedCopies.get(named.store());
            UnaryOperator<byte[]> trim =
                    hasDroppedColumns(named) ? named.table().layout()::trim : UnaryOperator.identity();
            SortedStore copy =
                    unchanged != null ? unchanged : stores.diskSpaceOf(named).copy(named.store(), trim, pacer);
            copies.put(named.store(), copy);
            return copy;
        };
        DatabaseVersion saved = NamedStore.replaceAll(
                version,
                save,
                idle.version(),
                latestCheckpoint().map(Checkpoint::version).orElseGet(DatabaseVersion::empty));
        IdleTables next = idle.afterCheckpoint(stores, version, inlineBytes);
        Checkpoint checkpoint;
        try {
            checkpoint = Objects.requireNonNull(checkpoints).write(saved, properties);
        } catch (RuntimeException | Error e) {
            idle = IdleTables.NONE; // Either checkpoint may now be the latest.
            throw e;
        }
        idle = next;
        savedCopies = copies;
        if (checkpoint.sizeBytes() > MIN_RECLAIMED_BYTES) {
            stores.directory().reserve().fillIfSpaceIsLow();
        }
        measureCheckpoint();
        measureCopies(checkpoint, version);
        return checkpoint;
    }

    private void measureCopies(Checkpoint checkpoint, DatabaseVersion original) {
        // A run that a shadow table shares counts twice in checkpointedBytes.
        copiedBytes = Math.max(0, checkpoint.sizeBytes() - checkpointedBytes - retainedBytes);
        copiedHeapBytes = usageOf(original).memoryTableBytes();
    }

    private static long retainedBytesOf(Checkpoint checkpoint) {
        if (checkpoint.version().catalog().restorePoints().isEmpty()) {
            return 0;
        }
        Set<Run> runs = new HashSet<>();
        List<NamedStore> all = checkpoint.ownStores();
        all.stream()
                .filter(NamedStore::isRetained)
                .forEach(named -> runs.addAll(named.store().runs()));
        all.stream()
                .filter(named -> !named.isRetained())
                .forEach(named -> named.store().runs().forEach(runs::remove));
        return runs.stream().mapToLong(Run::sizeBytes).sum();
    }

    private void measureCheckpoint() {
        retainedBytes =
                latestCheckpoint().map(StoreMaintenance::retainedBytesOf).orElse(0L);
        latestCheckpoint()
                .ifPresent(latest ->
                        checkpointedBytes = StorageUsage.of(stores, latest.ownStores(), IdleTables.Totals.ZERO)
                                .diskBytes());
    }

    /** Estimates the cost of the next checkpoint in bytes, which determines how large the journal may grow. */
    public long checkpointCostBytes() {
        long totalBytes = latestCheckpoint().map(Checkpoint::sizeBytes).orElse(0L);
        return Math.max(0, totalBytes - retainedBytes - checkpointedBytes) + checkpointedBytes / LSM_COST_DIVISOR;
    }

    /** Returns whether a checkpoint would free much disk space, as after DROP TABLE. Thread-safe. */
    public boolean checkpointFreesSpace(StorageUsage usage) {
        double keptCopyBytes =
                copiedBytes * Math.min(1, (double) usage.memoryTableBytes() / Math.max(1, copiedHeapBytes));
        return isWorthReclaiming(checkpointedBytes - usage.durableBytes(), usage.durableBytes())
                || isWorthReclaiming(copiedBytes - keptCopyBytes, keptCopyBytes);
    }

    /** Returns whether the latest checkpoint has a table of a restore point that has been released since. */
    public boolean hasReleasedTables() {
        DatabaseVersion current = confirmed();
        return latestCheckpoint().stream()
                .flatMap(latest -> latest.version().catalog().shadows().stream())
                .anyMatch(shadow -> RestorePoint.owns(shadow) && current.table(shadow.id()) == null);
    }

    private static boolean isWorthReclaiming(double freedBytes, double keptBytes) {
        return freedBytes > MIN_RECLAIMED_BYTES + keptBytes / KEPT_PER_RECLAIMED;
    }

    /**
     * Searches the stores that have changed since the last call for deleted or replaced entries and dropped columns. If
     * it returns true, the caller must dump or checkpoint, and then call {@link #compactDeadData}.
     */
    public boolean findDeadData() {
        wasteful.clear();
        double deadBytes = 0;
        for (NamedStore named : NamedStore.allOf(confirmed())) {
            SortedStore onDisk = isLsm(named) ? named.store() : savedCopies.get(named.store());
            if (onDisk == null && hasDroppedColumns(named)) {
                onDisk = checkpointedRows(named.table());
            }
            if (onDisk == null
                    || !onDisk.hasRuns()
                    || examined.contains(named.store())
                    || isBeingBuilt(named)
                    || named.isRetained()) {
                continue;
            }
            double fraction = Math.max(DeadData.obsoleteFraction(onDisk), droppedFraction(named, onDisk));
            if (fraction >= MIN_DEAD_FRACTION) {
                // The uncompressed size also reflects the time that scans spend on small entries.
                deadBytes += fraction * StoreStatus.of(onDisk).loadedBytes();
                wasteful.add(named.id());
            } else {
                examined.add(named.store());
            }
        }
        if (!isWorthReclaiming(deadBytes, copiedBytes)) {
            wasteful.clear();
        }
        return !wasteful.isEmpty();
    }

    private @Nullable SortedStore checkpointedRows(TableDef table) {
        return latestCheckpoint()
                .map(checkpoint -> checkpoint.version().table(table.id()))
                .map(TableVersion::rows)
                .orElse(null);
    }

    /** A build that catches up would have to compare all rewritten runs. */
    private boolean isBeingBuilt(NamedStore named) {
        return !named.table().storedIndexes().stream().allMatch(IndexDef::isActive);
    }

    private static boolean hasDroppedColumns(NamedStore named) {
        return named.index() == null
                && named.columnId() == null
                && named.table().layout().hasDroppedColumns();
    }

    private static double droppedFraction(NamedStore named, SortedStore onDisk) {
        return hasDroppedColumns(named)
                ? DeadData.trimmedFraction(onDisk, named.table().layout()::trim)
                : 0;
    }

    /** Recovery may not reach the commit that dropped a column, so its values stay until a checkpoint includes it. */
    private @Nullable UnaryOperator<byte[]> trimmerOf(NamedStore named) {
        RowLayout layout = named.table().layout();
        TableDef saved = checkpoints == null
                ? named.table()
                : latestCheckpoint()
                        .map(latest ->
                                latest.version().catalog().table(named.table().id()))
                        .orElse(null);
        boolean isDurable = saved != null && saved.layout().schemaId() == layout.schemaId();
        return isDurable && droppedFraction(named, named.store()) > 0 ? layout::trim : null;
    }

    /** Schedules the compaction of the stores that {@link #findDeadData} has selected. */
    public void compactDeadData() {
        compactor.requestFull(
                NamedStore.allOf(confirmed()).stream().filter(this::isWasteful).toList());
        wasteful.clear();
    }

    /** Schedules the merge of all layers of the selected tables and their indexes. */
    public void requestFullCompaction(Predicate<TableDef> tables) {
        compactor.requestFull(NamedStore.allOf(confirmed()).stream()
                .filter(named -> !named.isRetained() && tables.test(named.table()))
                .toList());
    }

    public boolean isCompactingFully() {
        return compactor.isCompactingFully();
    }

    /** Selects the next compaction. Call after each dump. */
    public void planCompactions() {
        compactor.plan(idle.activeStores(confirmed()).stream()
                .filter(named -> !named.isRetained())
                .toList());
    }

    public boolean isCompacting() {
        return compactor.current() != null;
    }

    /** Continues the current compaction for a short time, and returns whether to refresh the manifest and sweep. */
    public boolean compactStep() {
        Compaction compaction = compactor.current();
        try {
            if (compaction == null || !stepWithinFreeSpace(compaction)) {
                return false;
            }
            stores.directory().markReferenced(compaction.inputRuns());
            compaction.install(compactor.targetsOf(compaction, currentVersions()));
        } catch (RuntimeException | Error e) {
            compactor.abort();
            throw e;
        }
        if (compaction.isFinished()) {
            compactor.end(compaction);
            compactions.increment();
            if (compactor.continuesBatch()) {
                return false;
            }
        }
        measureCheckpoint();
        planCompactions();
        return true;
    }

    /** Rewrites the manifest, with the same CSN, if that frees the inputs of compactions. Returns whether it did. */
    public boolean refreshManifest() {
        Checkpoint latest = latestCheckpoint().orElse(null);
        if (latest == null || checkpoints == null) {
            return false;
        }
        Set<Run> current = StoreTransitions.reachableRuns(NamedStore.storesOf(List.of(latest.version())));
        long replacedBytes = latest.runs().stream()
                .filter(run -> !current.contains(run))
                .mapToLong(Run::sizeBytes)
                .sum();
        boolean isDue = replacedBytes > (isCompacting() ? MIN_RECLAIMED_BYTES : 0);
        if (isDue) {
            checkpoints.write(latest.version(), latest.properties());
        }
        return isDue;
    }

    /** Runs all due compactions to completion, and deletes obsolete runs. Writes no manifest. */
    public void compact() {
        planCompactions();
        while (isCompacting()) {
            if (compactStep()) {
                sweep();
            }
        }
        sweep();
    }

    /** Runs a step, and checks the free space only if it wrote data. A compaction with little output can free space. */
    private boolean stepWithinFreeSpace(Compaction compaction) {
        RunDirectory directory = stores.directory();
        long writtenBytes = directory.writtenBytes();
        boolean installDue = compaction.step();
        if (directory.writtenBytes() != writtenBytes) {
            directory.requireFreeSpace(MIN_FREE_BYTES);
        }
        return installDue;
    }

    private List<DatabaseVersion> currentVersions() {
        List<DatabaseVersion> versions = new ArrayList<>(openVersions.get());
        latestCheckpoint().ifPresent(checkpoint -> versions.add(checkpoint.version()));
        return versions;
    }

    /** Deletes the runs that neither readers nor recovery can need. */
    public void sweep() {
        stores.directory().sweep(() -> {
            Set<Run> runs = new HashSet<>(checkpointRuns());
            if (stores.directory().hasOnly(runs)) {
                hasExpiringRuns = false;
                return runs;
            }
            runs.addAll(StoreTransitions.reachableRuns(NamedStore.storesOf(currentVersions())));
            compactor.started().forEach(compaction -> runs.addAll(compaction.inputRuns()));
            int currentCount = runs.size();
            stores.roots().forEach(holder -> runs.addAll(StoreTransitions.reachableRuns(holder.get())));
            hasExpiringRuns = runs.size() > currentCount;
            return runs;
        });
    }

    /** Returns whether the last sweep kept runs only for old versions, which may expire without notice. */
    public boolean hasExpiringRuns() {
        return hasExpiringRuns;
    }

    private Set<Run> checkpointRuns() {
        return checkpoints == null ? Set.of() : checkpoints.neededRuns();
    }

    /** Closes all runs, and deletes those that the checkpoint does not need. Idempotent. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            HeapBudget.OPEN_DATABASES.decrementAndGet();
            try {
                compactor.abort();
            } finally {
                stores.directory().close(checkpointRuns());
            }
        }
    }
}
