package org.tarndb.txn.job;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.index.KeyHints;
import org.tarndb.txn.index.SortSpace;

/** The hints of a job's unique indexes, which share half of the job's memory. Not thread-safe. */
final class JobHints implements AutoCloseable {
    private final CommitPipeline pipeline;
    private final SortSpace space;
    private final JobPacer pacer;
    private final JobOptions options;
    private final Map<Long, KeyHints> hints = new HashMap<>();

    JobHints(CommitPipeline pipeline, SortSpace space, JobPacer pacer, JobOptions options) {
        this.pipeline = pipeline;
        this.space = space;
        this.pacer = pacer;
        this.options = options;
    }

    /**
     * Lets writers find the unique keys beyond the build cursors. Returns early if the job is paused.
     *
     * @param scanned the indexes of the step that follows. Without a rate limit, its scan is as fast as a separate pass,
     *     so new hints of these indexes are left to it.
     */
    void collect(List<IndexDef> indexes, List<IndexDef> scanned) {
        // The index that a REINDEX replaces rejects all duplicates. A hash cannot find an overlap.
        List<IndexDef> unique = indexes.stream()
                .filter(index -> index.unique()
                        && !index.isReplacement()
                        && !index.shape().hasUnequalConflicts())
                .toList();
        for (IndexDef index : unique) {
            try (Pin pin = space.stores().pin()) {
                BuildState state = BuildState.find(pipeline.tip(), index);
                if (state == null || state.index().isComplete() || state.isActive() || !pipeline.isLeader()) {
                    continue;
                }
                if (state.entries().usesFills()
                        && (state.entries().isTask()
                                ? state.table().jobs().stream().anyMatch(JobDef::filling)
                                : !state.entries().followsFills())) {
                    continue; // Its keys do not exist yet.
                }
                boolean leftToScan = !hints.containsKey(index.id())
                        && scanned.contains(index)
                        && pacer.settings().maxRowsPerSecond() == 0;
                KeyHints table = hints.computeIfAbsent(
                        index.id(),
                        id -> new KeyHints(state.rows().size(), memoryBytes() / 2 / unique.size(), space.memory()));
                pipeline.keyHints().put(index.id(), table);
                if (!leftToScan || !table.acceptsScan()) {
                    complete(table, state, pacer);
                }
            }
        }
    }

    /** Adds the rows that a table of hints still lacks. */
    static void complete(KeyHints table, BuildState state, JobPacer pacer) {
        table.collect(state.entries(), state.rows(), state.index().cursor(), () -> {
            pacer.check();
            return !pacer.isPaused();
        });
    }

    private long memoryBytes() {
        long configured = pacer.settings().memoryBytes();
        return configured == 0 ? options.sortMemoryBytes() : configured;
    }

    /** Returns the part of the job's memory that is left for sorting. */
    long sortBytes() {
        long hintBytes = hints.values().stream().mapToLong(KeyHints::bytes).sum();
        return Math.max(memoryBytes() / 2, memoryBytes() - hintBytes);
    }

    /** Discards the hints. The next {@link #collect} starts over. */
    @Override
    public void close() {
        hints.forEach((indexId, table) -> {
            pipeline.keyHints().remove(indexId, table);
            table.close();
        });
        hints.clear();
    }
}
