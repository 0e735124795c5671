package org.tarndb.txn.lock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The errors for failed lock requests. Calls back into owners, so no latch may be held. */
final class LockErrors {
    private static final int MAX_LISTED_BLOCKERS = 4;

    private final Function<LockKey, String> describer;

    LockErrors(Function<LockKey, String> describer) {
        this.describer = describer;
    }

    /**
     * Creates a deadlock error. It is a MIGRATION_CONFLICT if the victim yields to a migration (invariant M3).
     *
     * @param cycle the requests in the cycle, starting with the victim's; each waits for the owner of the next
     */
    TarnException deadlock(List<LockRequest> cycle) {
        StringBuilder detail = new StringBuilder("Wait cycle: ");
        for (int i = 0; i < cycle.size(); i++) {
            LockRequest request = cycle.get(i);
            LockOwner blocker = cycle.get((i + 1) % cycle.size()).owner();
            detail.append(i == 0 ? "" : "; ")
                    .append(request.owner().describe())
                    .append(" waits for ")
                    .append(describer.apply(request.entry().key()))
                    .append(", blocked by ")
                    .append(blocker.describe());
        }
        detail.append('.');
        LockRequest lost = cycle.get(0);
        int rank = lost.owner().deadlockRank();
        boolean yields = cycle.stream().anyMatch(request -> request.owner().deadlockRank() > rank);
        if (yields || lost.owner().isRestartable()) {
            lost.owner().setLostRequest(new LockInfo(lost.entry().key(), lost.owner(), lost.mode(), false, List.of()));
        }
        return (yields
                        ? TarnException.migrationConflict(null)
                        : new TarnException(ErrorCode.DEADLOCK_DETECTED, "deadlock detected"))
                .withDetail(detail.toString())
                .withHint("Retry the transaction.");
    }

    TarnException timeout(LockKey key, LockMode mode, long timeoutNanos, List<LockOwner> blockers) {
        return new TarnException(ErrorCode.LOCK_TIMEOUT, "canceling statement due to lock timeout")
                .withDetail("Waited " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms for a lock in mode " + mode
                        + " on " + describer.apply(key) + ", blocked by " + describe(blockers) + ".")
                .withHint("Retry the transaction or increase lock_timeout.");
    }

    TarnException notAvailable(LockKey key, List<LockOwner> blockers) {
        return new TarnException(ErrorCode.LOCK_NOT_AVAILABLE, "could not obtain lock on " + describer.apply(key))
                .withDetail("Blocked by " + describe(blockers) + ".")
                .withHint("Retry the statement later, or omit NOWAIT.");
    }

    TarnException interrupted(LockKey key, List<LockOwner> blockers, InterruptedException cause) {
        return new TarnException(
                        ErrorCode.INTERRUPTED, "interrupted while waiting for lock on " + describer.apply(key), cause)
                .withDetail("Blocked by " + describe(blockers) + ".")
                .withHint("Clear the thread's interrupt status and retry the statement.");
    }

    /** Names each group once, by the member with the most detailed description. */
    private static String describe(List<LockOwner> blockers) {
        Map<LockOwner, String> groups = new LinkedHashMap<>();
        blockers.forEach(
                owner -> groups.merge(owner.group(), owner.describe(), (a, b) -> a.length() < b.length() ? b : a));
        String named = groups.values().stream().limit(MAX_LISTED_BLOCKERS).collect(Collectors.joining(", "));
        int unnamed = groups.size() - MAX_LISTED_BLOCKERS;
        return unnamed > 0 ? named + " and " + unnamed + " more" : named;
    }
}
