package org.tarndb.txn.stream;

import java.util.HashMap;
import java.util.Map;

/**
 * A Bloom filter of the unique keys that updates give up. It takes at most 8 MB, and little while it is nearly empty. A
 * false positive only turns an update into a deletion and an insertion. Not thread-safe.
 */
final class FreedKeys {
    private static final int HASHES = 4;
    private static final int INDEX_BITS = 26;
    private static final int PAGE_WORDS = 64;

    private final Map<Integer, long[]> pages = new HashMap<>();

    /** Returns a hash value that includes one more part. */
    static long mix(long hash, long part) {
        long mixed = (hash + part) * 0x9E3779B97F4A7C15L + 1;
        return (mixed ^ mixed >>> 31) * 0xBF58476D1CE4E5B9L;
    }

    void add(long hash) {
        for (int i = 0; i < HASHES; i++) {
            int bit = bit(hash, i);
            int word = bit / Long.SIZE;
            pages.computeIfAbsent(word / PAGE_WORDS, page -> new long[PAGE_WORDS])[word % PAGE_WORDS] |= 1L << bit;
        }
    }

    boolean mayContain(long hash) {
        for (int i = 0; i < HASHES; i++) {
            int bit = bit(hash, i);
            int word = bit / Long.SIZE;
            long[] page = pages.get(word / PAGE_WORDS);
            if (page == null || (page[word % PAGE_WORDS] & 1L << bit) == 0) {
                return false;
            }
        }
        return true;
    }

    private static int bit(long hash, int number) {
        return (int) (mix(hash, number) >>> (Long.SIZE - INDEX_BITS));
    }
}
