package org.tarndb.snapshots.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Arrays;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A check for stores that accept a conditional put but ignore the condition, as some S3-compatible servers do. It
 * cannot detect a store that evaluates the condition non-atomically.
 */
public final class PutIfAbsentProbe {
    private static final String KEY_PREFIX = "tarn-probe-";

    private PutIfAbsentProbe() {}

    /**
     * Probes the store with a temporary object.
     *
     * @param prefix a writable key prefix; empty or ending with a slash
     * @throws TarnException OBJECT_STORE_UNSAFE if the store overwrites or loses the object
     */
    public static void check(ObjectStore store, String prefix, Entropy entropy) throws IOException {
        String key = prefix + KEY_PREFIX + entropy.nextUuid();
        byte[] first = ("first " + entropy.nextUuid()).getBytes(UTF_8);
        byte[] second = ("second " + entropy.nextUuid()).getBytes(UTF_8);
        try {
            // Ignore the first result: a client retry after a lost response reports the key as existing.
            store.putIfAbsent(key, first);
            boolean replaced = store.putIfAbsent(key, second).isPresent();
            if (replaced || !Arrays.equals(store.get(key), first)) {
                throw unsafe(store, "ignores put-if-absent (If-None-Match: *)");
            }
        } catch (ObjectNotFoundException e) {
            TarnException unsafe = unsafe(store, "lacks read-after-write consistency");
            deleteAfter(store, key, unsafe);
            throw unsafe;
        } catch (TarnException | IOException e) {
            deleteAfter(store, key, e);
            throw e;
        }
        store.delete(key);
    }

    private static void deleteAfter(ObjectStore store, String key, Exception failure) {
        try {
            store.delete(key);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private static TarnException unsafe(ObjectStore store, String problem) {
        return new TarnException(ErrorCode.OBJECT_STORE_UNSAFE, "object store \"" + store.location() + "\" " + problem)
                .withHint("Use a store with conditional puts and strong consistency.");
    }
}
