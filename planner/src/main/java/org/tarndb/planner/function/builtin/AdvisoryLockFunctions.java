package org.tarndb.planner.function.builtin;

import java.nio.charset.StandardCharsets;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.PartitionHash;
import org.tarndb.storage.env.Waits;
import org.tarndb.txn.SessionLocks.Scope;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;

/** PostgreSQL's advisory lock functions. Where those return {@code void}, these return an empty string. */
final class AdvisoryLockFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        declareMode(d, LockMode.EXCLUSIVE, "", "an exclusive");
        declareMode(d, LockMode.SHARE, "_shared", "a shared");
        d.scalar("pg_advisory_unlock_all() -> void", "Releases all session-level locks.", a -> {
                    SystemFunctions.services(a).beforeAdvisoryLock(Scope.SESSION);
                    SystemFunctions.services(a).locks().releaseSessionLocks();
                    return "";
                })
                .volatileResult();
        d.scalar("hashtext(text) -> integer", "PostgreSQL's hash of a string, for use as a key.", a ->
                (long) (int) PartitionHash.ofBytes(a.text(0).getBytes(StandardCharsets.UTF_8), 0));
        d.scalar(
                "hashtextextended(text, seed bigint) -> bigint",
                "The 64-bit form of `hashtext`.",
                a -> PartitionHash.ofBytes(a.text(0).getBytes(StandardCharsets.UTF_8), a.integer(1)));
    }

    private static void declareMode(Declarations d, LockMode mode, String suffix, String adjective) {
        for (Scope scope : Scope.values()) {
            String name = (scope == Scope.SESSION ? "advisory_lock" : "advisory_xact_lock") + suffix;
            String lock = adjective + (scope == Scope.SESSION ? " session-level lock" : " transaction-level lock");
            d.scalar(signatures("pg_" + name, "void"), "Waits for " + lock + ".", a -> await(a, scope, mode))
                    .volatileResult();
            d.scalar(
                            signatures("pg_try_" + name, "boolean"),
                            "Acquires " + lock + " if it is available.",
                            a -> lock(a, scope, mode, LockWait.SKIP_LOCKED))
                    .volatileResult();
        }
        d.scalar(
                        signatures("pg_advisory_unlock" + suffix, "boolean"),
                        "Releases " + adjective + " session-level lock.",
                        a -> unlock(a, mode))
                .volatileResult();
    }

    private static String signatures(String name, String result) {
        return name + "(bigint) -> " + result + "; " + name + "(integer, integer) -> " + result;
    }

    private static LockKey key(Arguments a) {
        return LockKey.advisory(
                a.count() == 1 ? Long.toString(a.integer(0)) : "(" + a.integer(0) + ", " + a.integer(1) + ")");
    }

    /** Ignores the database's lock timeout, because applications hold these locks for long tasks such as migrations. */
    private static String await(Arguments a, Scope scope, LockMode mode) {
        long nanos = SystemFunctions.services(a).lockTimeoutNanos();
        lock(a, scope, mode, LockWait.atMost(nanos == 0 ? Waits.NO_DEADLINE : nanos));
        return "";
    }

    private static boolean lock(Arguments a, Scope scope, LockMode mode, LockWait wait) {
        SystemFunctions.services(a).beforeAdvisoryLock(scope);
        SessionServices session = SystemFunctions.services(a);
        session.confirmLeader(a.context().cancellation());
        return session.locks().lock(scope, key(a), mode, wait, a.context().cancellation());
    }

    private static boolean unlock(Arguments a, LockMode mode) {
        SessionServices session = SystemFunctions.services(a);
        session.beforeAdvisoryLock(Scope.SESSION);
        boolean held = session.locks().unlock(key(a), mode);
        if (!held) {
            session.warn("you don't own a lock of type " + (mode == LockMode.SHARE ? "ShareLock" : "ExclusiveLock"));
        }
        return held;
    }
}
