package org.tarndb.storage.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.run.RunWriter;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/**
 * The place where the stores of one table or index keep large contents: a run directory or the heap. Methods that write
 * throw DISK_FULL or IO_ERROR, and leave the store's content intact. Thread-safe.
 */
public final class StoreSpace {
    /** Keeps everything on the heap. */
    public static final StoreSpace HEAP = new StoreSpace(null, () -> null, Long.MAX_VALUE);

    /** The first and last key of every run stay on the heap, and are repeated in every manifest. */
    public static final int MAX_KEY_BYTES = 16 << 10;

    static final int ENTRIES_BETWEEN_CHECKS = 256;

    /** A typical ratio, used to choose run sizes before the data is compressed. */
    static final int HEAP_BYTES_PER_DISK_BYTE = 4;

    private static final long SMALL_RUN_BYTES = 256 << 10;
    private static final long MIN_TARGET_BYTES = 16 << 10;
    private static final long MAX_TARGET_BYTES = 64 << 20;

    /** Compaction replaces a store about one run at a time, so this bounds the extra disk space that it needs. */
    private static final int RUNS_PER_STORE = 8;

    private final @Nullable RunDirectory directory;
    private final Supplier<@Nullable KeyCodec> indexKey;
    private final long memtableBytes;
    private final long maxRunBytes;
    private final @Nullable RowLayout layout;

    /** The value that runs store as a tombstone. */
    final byte[] deletion;

    /**
     * Creates a space.
     *
     * @param directory the directory for new runs, or null for the heap
     * @param indexKey returns the codec of the key prefix for Bloom filters, or null for whole keys
     * @param memtableBytes the database's dump threshold, from which the other sizes are derived
     */
    public StoreSpace(@Nullable RunDirectory directory, Supplier<@Nullable KeyCodec> indexKey, long memtableBytes) {
        this(directory, indexKey, memtableBytes, MAX_TARGET_BYTES, null, Run.TOMBSTONE);
    }

    private StoreSpace(
            @Nullable RunDirectory directory,
            Supplier<@Nullable KeyCodec> indexKey,
            long memtableBytes,
            long maxRunBytes,
            @Nullable RowLayout layout,
            byte[] deletion) {
        this.layout = layout;
        this.deletion = deletion;
        this.directory = directory;
        this.indexKey = indexKey;
        this.memtableBytes = memtableBytes;
        this.maxRunBytes = maxRunBytes;
    }

    /**
     * Returns this space for stores of changes, in which {@link SortedStore#NO_VALUE} marks a deleted key and from which
     * no key is removed. Their runs have a tombstone for each such value, so {@link SortedStore#asLayer} can share them.
     */
    public StoreSpace forChanges() {
        return new StoreSpace(directory, indexKey, memtableBytes, maxRunBytes, layout, SortedStore.NO_VALUE);
    }

    /** Returns this space for rows of a layout, which its runs store by column. They also preserve any other values. */
    public StoreSpace forRows(RowLayout rows) {
        return new StoreSpace(directory, indexKey, memtableBytes, maxRunBytes, rows, deletion);
    }

    /** Returns this space with a limit on the approximate size of new runs. */
    public StoreSpace withMaxRunBytes(long bytes) {
        return new StoreSpace(directory, indexKey, memtableBytes, bytes, layout, deletion);
    }

    /** Returns whether rewriting a run in this space would give it columnar blocks that it lacks. */
    boolean converts(Run run) {
        return layout != null && !run.isColumnar();
    }

    public boolean isOnDisk() {
        return directory != null;
    }

    /** Returns a store that shares runs without tombstones, whose key ranges are ascending and disjoint. */
    public SortedStore storeOf(List<Run> runs) {
        return SortedStore.empty()
                .with(
                        RunLayer.of(runs, deletion),
                        runs.stream().mapToLong(Run::entries).sum());
    }

    public StoreLoader loader() {
        return loader(privateHeapBytes());
    }

    /** Returns a loader that, in a space on disk, switches to runs above the specified heap size. */
    public StoreLoader loader(long maxHeapBytes) {
        return new StoreLoader(this, isOnDisk() ? maxHeapBytes : Long.MAX_VALUE);
    }

    /** Returns the heap size above which a store that is not installed in a version moves to runs. */
    public long privateHeapBytes() {
        return isOnDisk() ? memtableBytes / 4 : Long.MAX_VALUE;
    }

    /**
     * Dumps and compacts a store that is not installed in a version, in the calling thread. Other versions of the store
     * and existing editors are unaffected. Does nothing in a space on the heap.
     */
    public void spill(SortedStore store, Runnable cancellationCheck) {
        spill(store, SortedStore.empty(), cancellationCheck);
    }

    /**
     * Behaves like {@link #spill(SortedStore, Runnable)}, but avoids rewriting the runs of an earlier version, so that
     * the time depends only on the changes since then.
     */
    public void spill(SortedStore store, SortedStore base, Runnable cancellationCheck) {
        if (isOnDisk() && store.heapBytes() > 0) {
            spill(store, spilled -> Compaction.planAbove(spilled, this, base), cancellationCheck);
        }
    }

    /** Spills a store into one layer, whose {@link SortedStore#runs} are in key order. Only overlaps are rewritten. */
    public void flatten(SortedStore store, Runnable cancellationCheck) {
        spill(store, spilled -> Compaction.planInForeground(spilled, this, true), cancellationCheck);
        if (store.representation.layers().size() > 1) {
            // Compactions skip a damaged run, whereas a copy reports the damage.
            store.representation = copy(store, cancellationCheck).representation;
        }
    }

    private void spill(
            SortedStore store, Function<SortedStore, @Nullable Compaction> compactions, Runnable cancellationCheck) {
        SortedStore spilled =
                dumpedCopy(store.representation.advanced(KeyRange.all()), store.size(), cancellationCheck);
        for (Compaction next; (next = compactions.apply(spilled)) != null; ) {
            try (Compaction compaction = next) {
                while (!compaction.isFinished()) {
                    cancellationCheck.run();
                    if (compaction.step()) {
                        compaction.install(List.of(spilled));
                    }
                }
            }
        }
        store.representation = spilled.representation;
    }

    /** Dumps a superseded version of a store without affecting any other version. */
    public void dumpAlone(SortedStore store, Runnable cancellationCheck) {
        store.representation = dumpedCopy(store.representation, store.size(), cancellationCheck).representation;
    }

    private SortedStore dumpedCopy(Representation representation, long size, Runnable cancellationCheck) {
        SortedStore copy = new SortedStore(representation.frozen(), size);
        dumpFrozen(copy, cancellationCheck);
        return copy;
    }

    /** Replaces the store's frozen memtables with runs, and returns their number. */
    public int dumpFrozen(SortedStore store, Runnable cancellationCheck) {
        return dumpFrozen(store, List::of, cancellationCheck);
    }

    /** Behaves like {@link #dumpFrozen(SortedStore, Runnable)}, and also replaces those memtables in some forks. */
    public int dumpFrozen(SortedStore store, Supplier<List<SortedStore>> forks, Runnable cancellationCheck) {
        LayerStack stack = store.representation.stack();
        int dumped = 0;
        for (Layer layer : stack.layers()) {
            if (layer instanceof Memtable frozen) {
                long storeBytes = StoreStatus.of(store).diskBytes() + frozen.heapBytes();
                try (RunWriter writer = writer(() -> storeBytes)) {
                    write(frozen.cursor(KeyRange.all(), false), writer, cancellationCheck);
                    List<RunLayer> runs = RunLayer.of(writer.finish(), deletion);
                    stack.replace(List.of(frozen), runs, false);
                    forks.get().forEach(fork -> fork.representation.stack().replace(List.of(frozen), runs, false));
                    dumped++;
                }
            }
        }
        return dumped;
    }

    /**
     * Returns a copy of a store that lies entirely in this space. Verifies the checksums of the blocks that it reads.
     */
    public SortedStore copy(SortedStore store, Runnable cancellationCheck) {
        return copy(store, UnaryOperator.identity(), cancellationCheck);
    }

    /** Behaves like {@link #copy(SortedStore, Runnable)}, and applies a function to each value. */
    public SortedStore copy(SortedStore store, UnaryOperator<byte[]> mapper, Runnable cancellationCheck) {
        try (StoreLoader loader = new StoreLoader(this, isOnDisk() ? 0 : Long.MAX_VALUE)) {
            for (Cursor<byte[]> cursor = store.uncachedCursor(KeyRange.all()); cursor.next(); ) {
                loader.add(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), mapper.apply(cursor.value()));
                if (loader.size() % ENTRIES_BETWEEN_CHECKS == 0) {
                    cancellationCheck.run();
                }
            }
            return loader.build();
        }
    }

    /**
     * Returns a store that a manifest can describe. It shares the runs of the original, and has its memtables as new
     * runs in this space unless they are small.
     */
    public SortedStore export(SortedStore store, long maxInlineBytes, Runnable cancellationCheck) {
        Representation current = store.representation;
        boolean frozen = current.stack().layers().stream().anyMatch(Memtable.class::isInstance);
        return frozen || store.heapBytes() > maxInlineBytes
                ? dumpedCopy(current, store.size(), cancellationCheck)
                : store;
    }

    /**
     * Behaves like {@link #copy}, but skips unreadable blocks and reports their key ranges. Within such a range, the
     * copy may lack entries or have those that the block replaced or deleted.
     */
    public SortedStore salvage(SortedStore store, Consumer<KeyRange> lost) {
        List<Layer> readable = new ArrayList<>();
        for (Layer layer : store.representation.layers()) {
            if (layer instanceof RunLayer stored) {
                try (RunWriter writer = writer(() -> stored.sizeBytes)) {
                    stored.runs.forEach(
                            run -> run.salvage((key, value) -> writer.add(key, 0, key.length, value), lost));
                    readable.addAll(RunLayer.of(writer.finish()));
                }
            } else {
                readable.add(layer);
            }
        }
        // The size is unknown until the layers have been merged.
        return copy(new SortedStore(new Representation(Memtable.EMPTY, new LayerStack(readable)), 0), () -> {});
    }

    static void write(Cursor<byte[]> cursor, RunWriter writer, Runnable cancellationCheck) {
        for (long count = 1; cursor.next(); count++) {
            writer.add(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), cursor.value());
            if (count % ENTRIES_BETWEEN_CHECKS == 0) {
                cancellationCheck.run();
            }
        }
    }

    RunWriter writer(LongSupplier storeBytes) {
        return new RunWriter(
                Objects.requireNonNull(directory),
                indexKey.get(),
                layout,
                deletion,
                () -> targetRunBytes(storeBytes.getAsLong()));
    }

    long targetRunBytes(long storeBytes) {
        long minimum = Math.max(MIN_TARGET_BYTES, 4 * smallRunBytes());
        return Math.min(maxRunBytes, Math.max(minimum, storeBytes / RUNS_PER_STORE));
    }

    /** Returns the uncompressed size below which compaction combines a run with its neighbors. */
    long smallRunBytes() {
        return Math.min(SMALL_RUN_BYTES, Math.max(MIN_TARGET_BYTES / 4, memtableBytes / 16));
    }
}
