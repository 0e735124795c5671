package org.tarndb.txn.shared;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.txn.commit.CommitPipeline;

/**
 * The recent commits of transactions that excluded the writers of a table. A statement chooses its read version before
 * it locks its tables, and uses this class to find out whether that version is too old (rule S3). Thread-safe.
 */
public final class ExclusiveCommits {
    private static final int MAX_ROUTINES = 10_000;

    private final CommitPipeline pipeline;
    private volatile long highestCsn;

    /** The newest such commit by table ID. Confirmed commits may be missing. */
    @GuardedBy("this")
    private final Map<Long, Long> csns = new HashMap<>();

    /** For each routine that migrations have recently replaced or dropped, the tables that they locked. */
    @GuardedBy("this")
    private final Map<Long, Set<Long>> replacedRoutines = new LinkedHashMap<>(16, 0.75f, true);

    ExclusiveCommits(CommitPipeline pipeline) {
        this.pipeline = pipeline;
    }

    /** Records a prepared commit. The caller must still hold the locks on the tables. */
    public synchronized void add(Set<Long> tableIds, long csn) {
        long confirmedCsn = pipeline.confirmed().csn();
        csns.values().removeIf(earlier -> earlier <= confirmedCsn);
        for (long id : tableIds) {
            csns.put(id, csn);
        }
        highestCsn = Math.max(highestCsn, csn);
    }

    public synchronized void addReplaced(long routineId, Set<Long> tableIds) {
        replacedRoutines.merge(
                routineId,
                tableIds,
                (earlier, later) -> Stream.concat(earlier.stream(), later.stream())
                        .filter(id -> pipeline.tip().catalog().object(id) != null)
                        .collect(Collectors.toSet()));
        if (replacedRoutines.size() > MAX_ROUTINES) {
            replacedRoutines.remove(replacedRoutines.keySet().iterator().next());
        }
    }

    /** Returns the tables of the migrations that have replaced a routine. */
    public synchronized Set<Long> tablesReplacedWith(long routineId) {
        return replacedRoutines.getOrDefault(routineId, Set.of());
    }

    /** Records that any confirmed commit may have been made under a lock that the caller is about to release. */
    public void addConfirmed() {
        add(Set.of(), pipeline.confirmed().csn());
    }

    /** Returns whether such a commit to one of some tables is not confirmed yet. */
    public boolean isPending(LongPredicate tableIds) {
        long confirmedCsn = pipeline.confirmed().csn();
        if (highestCsn <= confirmedCsn) {
            return false;
        }
        Map<Long, Long> recent;
        synchronized (this) {
            recent = Map.copyOf(csns);
        }
        return recent.entrySet().stream()
                .anyMatch(commit -> commit.getValue() > confirmedCsn && tableIds.test(commit.getKey()));
    }

    /** Returns the CSN that a read version must have reached if its statement has just locked a table. */
    public long requiredCsn(long tableId, long readCsn) {
        if (highestCsn <= readCsn) {
            return readCsn;
        }
        synchronized (this) {
            // The tip is older than a commit that has been rolled back.
            long prepared =
                    Math.min(csns.getOrDefault(tableId, 0L), pipeline.tip().csn());
            return Math.max(prepared, pipeline.confirmed().csn());
        }
    }
}
