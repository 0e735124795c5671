package org.tarndb.planner.function.builtin;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionServices;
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
                    SystemFunctions.services(a).locks().releaseSessionLocks();
                    return "";
                })
                .volatileResult();
        d.scalar("hashtext(text) -> integer", "PostgreSQL's hash of a string, for use as a key.", a ->
                (long) hash(a.text(0).getBytes(StandardCharsets.UTF_8)));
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
        return SystemFunctions.services(a)
                .locks()
                .lock(scope, key(a), mode, wait, a.context().cancellation());
    }

    private static boolean unlock(Arguments a, LockMode mode) {
        SessionServices session = SystemFunctions.services(a);
        boolean held = session.locks().unlock(key(a), mode);
        if (!held) {
            session.warn("you don't own a lock of type " + (mode == LockMode.SHARE ? "ShareLock" : "ExclusiveLock"));
        }
        return held;
    }

    /** Computes Bob Jenkins's lookup3 hash with the seed and padding of PostgreSQL on a little-endian machine. */
    private static int hash(byte[] bytes) {
        int blocks = bytes.length / 12;
        ByteBuffer input =
                ByteBuffer.wrap(Arrays.copyOf(bytes, (blocks + 1) * 12)).order(ByteOrder.LITTLE_ENDIAN);
        int seed = 0x9e3779b9 + bytes.length + 3923095;
        int[] state = {seed, seed, seed};
        int[] mixRotations = {4, 6, 8, 16, 19, 4};
        for (int block = 0; block <= blocks; block++) {
            state[0] += input.getInt();
            state[1] += input.getInt();
            state[2] += input.getInt() << (block == blocks ? 8 : 0);
            for (int i = 0; block < blocks && i < mixRotations.length; i++) {
                int previous = state[(i + 2) % 3];
                state[i % 3] = (state[i % 3] - previous) ^ Integer.rotateLeft(previous, mixRotations[i]);
                state[(i + 2) % 3] += state[(i + 1) % 3];
            }
        }
        int[] finalRotations = {14, 11, 25, 16, 4, 14, 24};
        for (int i = 0; i < finalRotations.length; i++) {
            int previous = state[(i + 1) % 3];
            state[(i + 2) % 3] = (state[(i + 2) % 3] ^ previous) - Integer.rotateLeft(previous, finalRotations[i]);
        }
        return state[2];
    }
}
