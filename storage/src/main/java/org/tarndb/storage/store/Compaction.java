package org.tarndb.storage.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunWriter;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/**
 * A merge of consecutive layers into one, performed in small steps. Not thread-safe.
 *
 * <p>A run that no other input overlaps is reused instead of rewritten. The output replaces the oldest input piece by
 * piece while the newer inputs stay above it, which preserves the content and needs little extra disk space.
 */
public final class Compaction implements AutoCloseable {
    private static final Comparator<Run> KEY_ORDER = Comparator.comparing(Run::lastKey, Arrays::compareUnsigned);

    /** A store with more layers slows the writers once it is installed. */
    private static final int MAX_DEFERRED_LAYERS = 12;

    private final StoreSpace space;
    private final long inputBytes;
    private final long storeBytes;

    /** Tombstones are dropped only if no older layer can hold their keys. */
    private final boolean atBottom;

    /** The input runs that end after the position, in order of their last keys. */
    private final Deque<Run> pending = new ArrayDeque<>();

    private final List<Run> output = new ArrayList<>();
    private List<RunLayer> inputs;
    private @Nullable UnaryOperator<byte[]> trim;
    private @Nullable RunWriter writer;

    /** The key up to which the inputs have been processed, excluding the current slice. */
    private byte @Nullable [] position;

    /** The merged inputs up to the end of the first pending run, or up to its start if it is reused. */
    private @Nullable Cursor<byte[]> slice;

    private boolean reusesRun;
    private boolean finished;

    private Compaction(SortedStore store, StoreSpace space, List<RunLayer> inputs) {
        this.space = space;
        this.inputs = List.copyOf(inputs);
        this.inputBytes = CompactionPolicy.sizeOf(inputs);
        this.storeBytes = StoreStatus.of(store).diskBytes();
        this.atBottom = store.representation.stack().indexOf(inputs, true) >= 0;
        SortedStore.runsOf(inputs).stream().sorted(KEY_ORDER).forEach(pending::add);
    }

    /**
     * Returns the compaction that is due for a store, or null. Accesses no file.
     *
     * @param running the compactions whose inputs must be left alone
     * @param all whether to merge as many layers as possible
     */
    public static @Nullable Compaction plan(
            SortedStore store, StoreSpace space, Collection<Compaction> running, boolean all) {
        List<Layer> layers = store.representation.stack().layers();
        List<RunLayer> busy = new ArrayList<>();
        for (Compaction other : running) {
            if (layers.contains(other.oldest())) {
                busy.addAll(other.inputs);
            }
        }
        CompactionPolicy policy = new CompactionPolicy(store, busy::contains);
        boolean converts =
                all && SortedStore.runsOf(policy.candidates()).stream().anyMatch(space::converts);
        List<RunLayer> inputs = converts ? policy.candidates() : policy.choose(all);
        return inputs.isEmpty() ? null : new Compaction(store, space, inputs);
    }

    /** Returns the compaction that is due, or null. It leaves the layers of a base alone unless there are too many. */
    static @Nullable Compaction planAbove(SortedStore store, StoreSpace space, SortedStore base) {
        List<Layer> kept = base.representation.stack().layers();
        List<RunLayer> inputs = new CompactionPolicy(store, kept::contains).choose(false);
        if (inputs.isEmpty() && store.representation.stack().layers().size() > MAX_DEFERRED_LAYERS) {
            return plan(store, space, List.of(), false);
        }
        return inputs.isEmpty() ? null : new Compaction(store, space, inputs);
    }

    /**
     * Returns a compaction that rewrites all runs of a store, or null if there are none. It changes the values of every
     * store in which it is installed, so their readers must not need the parts that {@code trim} removes.
     */
    public static @Nullable Compaction trimming(SortedStore store, StoreSpace space, UnaryOperator<byte[]> trim) {
        List<RunLayer> inputs = new CompactionPolicy(store, layer -> false).candidates();
        if (inputs.isEmpty()) {
            return null;
        }
        Compaction compaction = new Compaction(store, space, inputs);
        compaction.trim = trim;
        return compaction;
    }

    public long inputBytes() {
        return inputBytes;
    }

    /** Returns the runs that must not be deleted while the compaction continues. */
    public List<Run> inputRuns() {
        return SortedStore.runsOf(inputs);
    }

    /** Returns the compactions whose inputs none of the stores has any longer. */
    public static List<Compaction> inapplicable(Collection<Compaction> compactions, Collection<SortedStore> stores) {
        Set<LayerStack> stacks = StoreTransitions.stacksOf(stores);
        return compactions.stream()
                .filter(compaction ->
                        stacks.stream().allMatch(stack -> stack.indexOf(compaction.inputs, compaction.atBottom) < 0))
                .toList();
    }

    public boolean isFinished() {
        return finished;
    }

    /**
     * Does a bounded amount of work. After an error, the compaction must be closed; its inputs are intact.
     *
     * @return whether {@link #install} must be called before the next step
     * @throws TarnException DISK_FULL, IO_ERROR or FILE_CORRUPTED
     */
    public boolean step() {
        if (slice == null) {
            slice = nextSlice();
        }
        Cursor<byte[]> entries = slice;
        for (int i = 0; i < StoreSpace.ENTRIES_BETWEEN_CHECKS; i++) {
            if (!entries.next()) {
                return endSlice();
            }
            byte[] value = entries.value();
            if (!atBottom || value != Run.TOMBSTONE) {
                byte[] written = trim == null || value == Run.TOMBSTONE ? value : trim.apply(value);
                writer().add(entries.keyBytes(), entries.keyStart(), entries.keyEnd(), written);
            }
        }
        return false;
    }

    private RunWriter writer() {
        if (writer == null) {
            writer = space.writer(() -> storeBytes);
        }
        return writer;
    }

    private Cursor<byte[]> nextSlice() {
        Run run = pending.element();
        reusesRun = isReusable(run);
        KeyRange range = new KeyRange(position, false, reusesRun ? run.firstKey() : run.lastKey(), !reusesRun);
        return new MergeCursor(
                inputs.stream().map(layer -> layer.uncachedCursor(range, false)).toList(), false, null);
    }

    private boolean isReusable(Run run) {
        KeyRange range = new KeyRange(run.firstKey(), true, run.lastKey(), true);
        return trim == null
                && !space.converts(run)
                && run.contentBytes() >= space.smallRunBytes()
                && !(atBottom && oldest().hidesKeys(run))
                && Arrays.compareUnsigned(position, run.firstKey()) < 0
                && inputs.stream()
                        .allMatch(layer -> layer.runs.contains(run)
                                || !layer.uncachedCursor(range, false).next());
    }

    private boolean endSlice() {
        Run run = pending.remove();
        slice = null;
        position = run.lastKey();
        if (reusesRun) {
            writer().endRun();
            output.add(run);
        }
        return pending.isEmpty()
                || (oldest().runs.contains(run) && writer().currentBytes() >= space.targetRunBytes(storeBytes) / 4);
    }

    private RunLayer oldest() {
        return inputs.get(inputs.size() - 1);
    }

    /** Puts the output so far in place of the inputs, in every store that has them. */
    public void install(Collection<SortedStore> stores) {
        output.addAll(writer().finish());
        output.sort(KEY_ORDER);
        finished = pending.isEmpty();
        List<Run> runs = new ArrayList<>(output);
        oldest().runs.stream()
                .filter(run -> Arrays.compareUnsigned(run.firstKey(), position) > 0)
                .forEach(runs::add);
        List<RunLayer> replacement = new ArrayList<>(inputs.subList(0, finished ? 0 : inputs.size() - 1));
        replacement.addAll(RunLayer.of(runs, space.deletion));
        for (LayerStack stack : StoreTransitions.stacksOf(stores)) {
            stack.replace(inputs, replacement, atBottom);
        }
        inputs = replacement;
    }

    /** Deletes the output that has not been installed. */
    @Override
    public void close() {
        if (writer != null) {
            writer.close();
        }
    }
}
