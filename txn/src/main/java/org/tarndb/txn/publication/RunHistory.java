package org.tarndb.txn.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** The active and recently finished publication runs. Thread-safe. */
final class RunHistory {
    static final int MAX_FINISHED_RUNS = 100;

    private final Clock clock;

    /** Ordered by start time. */
    @GuardedBy("this")
    private final List<RunProgress> runs = new ArrayList<>();

    @GuardedBy("this")
    private long lastId;

    RunHistory(Clock clock) {
        this.clock = clock;
    }

    /** Registers a run. {@code publication} is null for a PUBLISH statement. */
    synchronized RunProgress begin(@Nullable String publication, SnapshotLocation to, List<TableDef> tables) {
        RunProgress run = new RunProgress(++lastId, publication, to, tables, clock);
        runs.add(run);
        return run;
    }

    /** Removes the oldest finished runs beyond the history limit. */
    synchronized void trim() {
        long surplus = runs.stream().filter(RunProgress::isEnded).count() - MAX_FINISHED_RUNS;
        for (Iterator<RunProgress> iterator = runs.iterator(); surplus > 0; ) {
            if (iterator.next().isEnded()) {
                iterator.remove();
                surplus--;
            }
        }
    }

    synchronized List<RunStatus> statuses() {
        return runs.stream().flatMap(run -> run.statuses().stream()).toList();
    }
}
