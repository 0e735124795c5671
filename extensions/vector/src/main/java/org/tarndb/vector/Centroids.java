package org.tarndb.vector;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/**
 * The centroids of the lists of an index. Each has the first {@link #WORDS} words of a sketch, which every sketch has
 * whatever its type. A vector belongs to the first centroid with the fewest different signs.
 *
 * <p>Signs describe only the direction, but a vector of unusual length can be the nearest one in any direction. Such
 * vectors belong to an extra list with the number {@link #size}, which every search scans. Immutable.
 */
final class Centroids {
    static final int WORDS = Rotation.MIN_DIMENSIONS / Long.SIZE;
    static final Centroids NONE = new Centroids(new long[0], 0, 0);

    /** Seeking to a list takes about as long as scanning this many entries. */
    private static final int ROWS_PER_LIST = 400;

    private static final int MIN_LISTS = 50;

    /** Every write compares its sketch with all centroids. */
    private static final int MAX_LISTS = 1024;

    private static final int SAMPLES_PER_LIST = 64;
    private static final int ITERATIONS = 8;

    private final long[] signs;

    /** The range of the usual lengths. */
    private final float shortest;

    private final float longest;

    private Centroids(long[] signs, float shortest, float longest) {
        this.shortest = shortest;
        this.longest = longest;
        this.signs = signs;
    }

    static int sampleSize(long rows) {
        long lists = Math.min(rows / ROWS_PER_LIST, MAX_LISTS);
        return lists < MIN_LISTS ? 0 : (int) lists * SAMPLES_PER_LIST;
    }

    /** Clusters sketches by k-majority (C. Grana et al., SPIE 8667, 2013), which is k-means for bit strings. */
    static Centroids train(List<byte[]> sample, boolean ignoresLength, Runnable cancellationCheck) {
        int lists = sample.size() / SAMPLES_PER_LIST;
        if (lists < MIN_LISTS) {
            return NONE;
        }
        double[] norms = sample.stream().mapToDouble(Sketch::normOf).sorted().toArray();
        int unusual = norms.length / 100;
        Centroids centroids = new Centroids(
                new long[lists * WORDS],
                ignoresLength ? 0 : (float) (norms[unusual] * 0.95),
                ignoresLength ? Float.MAX_VALUE : (float) (norms[norms.length - 1 - unusual] * 1.05));
        Random random = new Random(0);
        for (int list = 0; list < lists; list++) {
            byte[] start = sample.get(list * SAMPLES_PER_LIST + random.nextInt(SAMPLES_PER_LIST));
            for (int word = 0; word < WORDS; word++) {
                centroids.signs[list * WORDS + word] = Sketch.word(start, 0, word);
            }
        }
        for (int i = 0; i < ITERATIONS; i++) {
            int[] votes = new int[centroids.signs.length * Long.SIZE];
            for (byte[] sketch : sample) {
                cancellationCheck.run();
                int first = centroids.nearest(sketch) * Rotation.MIN_DIMENSIONS;
                for (int bit = 0; bit < Rotation.MIN_DIMENSIONS; bit++) {
                    votes[first + bit] += (sketch[bit >> 3] >> (bit & 7) & 1) * 2 - 1;
                }
            }
            for (int bit = 0; bit < votes.length; bit++) {
                if (votes[bit] > 0) {
                    centroids.signs[bit / Long.SIZE] |= 1L << bit;
                } else if (votes[bit] < 0) {
                    centroids.signs[bit / Long.SIZE] &= ~(1L << bit);
                }
            }
        }
        return centroids;
    }

    static Centroids decode(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
        Centroids centroids =
                new Centroids(new long[bytes.capacity() / Long.BYTES - 1], bytes.getFloat(), bytes.getFloat());
        bytes.asLongBuffer().get(centroids.signs);
        return centroids;
    }

    String encode() {
        ByteBuffer bytes = ByteBuffer.allocate((1 + signs.length) * Long.BYTES);
        bytes.putFloat(shortest).putFloat(longest).asLongBuffer().put(signs);
        return size() == 0 ? "" : Base64.getEncoder().encodeToString(bytes.array());
    }

    int size() {
        return signs.length / WORDS;
    }

    boolean hasUnequalLengths() {
        return longest > 2 * shortest;
    }

    long word(int list, int word) {
        return signs[list * WORDS + word];
    }

    /** Returns the number of bytes that precede the sketch in a key. */
    int prefixLength() {
        return size() == 0 ? 0 : 2;
    }

    /** Returns the start of the keys of a list. As in a sketch, no byte is zero. */
    static byte[] prefix(int list) {
        return new byte[] {(byte) (1 + (list >> 7)), (byte) (1 + (list & 0x7F))};
    }

    /** Returns the key for a sketch. Recovery and replicas derive it again, so the procedure must not change. */
    byte[] keyOf(byte[] sketch) {
        if (size() == 0) {
            return sketch;
        }
        double norm = Sketch.normOf(sketch);
        int list = norm < shortest || norm > longest ? size() : nearest(sketch);
        return ByteBuffer.allocate(prefixLength() + sketch.length)
                .put(prefix(list))
                .put(sketch)
                .array();
    }

    private int nearest(byte[] sketch) {
        int best = Integer.MAX_VALUE;
        for (int list = 0; list < size(); list++) {
            int different = 0;
            for (int word = 0; word < WORDS; word++) {
                different += Long.bitCount(word(list, word) ^ Sketch.word(sketch, 0, word));
            }
            best = Math.min(best, different * MAX_LISTS + list);
        }
        return best % MAX_LISTS;
    }
}
