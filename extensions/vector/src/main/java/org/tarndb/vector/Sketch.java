package org.tarndb.vector;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.tree.KeyRange;

/**
 * The sketch of a vector, and the estimates that a search derives from it. A sketch holds the signs of the {@linkplain
 * Rotation rotated} elements, followed by the length. The rotation makes the error of an estimate independent of the
 * data, so no training is needed (J. Gao and C. Long, "RaBitQ", SIGMOD 2024). See docs/internals/vector-index.md.
 */
final class Sketch implements DistanceClass.Search {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int NORM_BYTES = 4;
    private static final int WEIGHT_BITS = 4;

    /** The extra standard deviations of the first estimate, which should rarely be the reason for a miss. */
    private static final double FILTER_MARGIN = 0.6;

    private static final double THOROUGH_DEVIATIONS = 4.5;

    /** With default settings, a search scans this share of the lists beyond those that its candidates call for. */
    private static final double SPARE_SHARE = 0.09;

    private static final int MIN_SPARE_LISTS = 24;

    private final Metric metric;
    private final float[] target;
    private final double norm;
    private final double deviations;
    private final long[] signs;

    /** The quantized magnitudes of the target, as {@link #WEIGHT_BITS} bit planes for each word of signs. */
    private final long[] weights;

    private final double totalWeight;

    /** The upper bound of the cosine for each number of different signs. */
    private final double[] cosines;

    private final Centroids centroids;
    private final int prefixLength;
    private final double effort;

    /** The numbers of the lists from the nearest on, each in the low half of its element. */
    private final long[] lists;

    private double limit = Double.NEGATIVE_INFINITY;

    /** The number of different signs above which no vector, whatever its length, is within the limit. */
    private int maxDifferent = -1;

    /** Returns the sketch of a vector. No byte is zero, which costs one wrong sign in 2,048. */
    static byte[] of(float[] vector, double norm) {
        return encode(Rotation.apply(vector, norm), norm);
    }

    private static byte[] encode(float[] rotated, double norm) {
        int length = rotated.length / Byte.SIZE;
        byte[] sketch = new byte[length + NORM_BYTES];
        for (int i = 0; i < length; i++) {
            int signs = 0;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                signs |= Float.floatToRawIntBits(rotated[i * Byte.SIZE + bit]) >>> 31 << bit;
            }
            sketch[i] = (byte) Math.max(signs, 1);
        }
        int bits = Float.floatToRawIntBits((float) Math.min(norm, Float.MAX_VALUE));
        for (int i = 0; i < NORM_BYTES; i++) {
            sketch[length + i] = (byte) (bits >>> (24 - 7 * i) | 0x80);
        }
        return sketch;
    }

    static double normOf(byte[] sketch) {
        return normAt(sketch, sketch.length - NORM_BYTES);
    }

    private static double normAt(byte[] bytes, int offset) {
        return Float.intBitsToFloat((bytes[offset] & 0x7F) << 24
                | (bytes[offset + 1] & 0x7F) << 17
                | (bytes[offset + 2] & 0x7F) << 10
                | (bytes[offset + 3] & 0x7F) << 3);
    }

    static long word(byte[] bytes, int offset, int word) {
        return (long) LONGS.get(bytes, offset + word * Long.BYTES);
    }

    /**
     * Prepares a target.
     *
     * @param deviations the distance of the bounds from the estimates, in standard deviations
     * @param effort the session's setting, relative to its default
     */
    Sketch(Metric metric, float[] target, double deviations, Centroids centroids, double effort) {
        this.centroids = centroids;
        this.prefixLength = centroids.prefixLength();
        // A longer vector in a more distant list can have the greater inner product.
        this.effort = metric == Metric.INNER_PRODUCT && centroids.hasUnequalLengths() ? 2 * effort : effort;
        this.metric = metric;
        this.target = target;
        this.norm = Distances.norm(target);
        this.deviations = deviations;
        float[] rotated = Rotation.apply(target, norm);
        byte[] sketch = encode(rotated, norm);
        int dimensions = rotated.length;
        signs = new long[dimensions / Long.SIZE];
        for (int word = 0; word < signs.length; word++) {
            signs[word] = word(sketch, 0, word);
        }
        float largest = Float.MIN_NORMAL;
        for (float element : rotated) {
            largest = Math.max(largest, Math.abs(element));
        }
        weights = new long[signs.length * WEIGHT_BITS];
        long total = 0;
        for (int i = 0; i < dimensions; i++) {
            long weight = Math.round(Math.abs(rotated[i]) / largest * ((1 << WEIGHT_BITS) - 1));
            total += weight;
            for (int plane = 0; plane < WEIGHT_BITS; plane++) {
                weights[i / Long.SIZE * WEIGHT_BITS + plane] |= (weight >> plane & 1) << (i % Long.SIZE);
            }
        }
        totalWeight = Math.max(total, 1);
        cosines = new double[dimensions + 1];
        for (int different = 0; different <= dimensions; different++) {
            double share = (double) different / dimensions;
            double cosine = Math.cos(Math.PI * share);
            double sineSquared = 1 - cosine * cosine;
            double variance = sineSquared * (Math.PI * Math.PI * share * (1 - share) - sineSquared) / dimensions;
            cosines[different] = Math.min(1, cosine + (deviations + FILTER_MARGIN) * Math.sqrt(variance));
        }
        lists = new long[centroids.size() + 1];
        lists[centroids.size()] = centroids.size(); // The list of unusual lengths comes first.
        for (int list = 0; list < centroids.size(); list++) {
            long weight = 1;
            for (int word = 0; word < Centroids.WORDS; word++) {
                weight += weightOf(centroids.word(list, word) ^ signs[word], word);
            }
            lists[list] = weight << Integer.SIZE | list;
        }
        Arrays.sort(lists);
    }

    @Override
    public KeyRange list(int rank) {
        if (centroids.size() == 0) {
            return KeyRange.all();
        }
        int list = (int) lists[rank];
        return new KeyRange(Centroids.prefix(list), true, Centroids.prefix(list + 1), false);
    }

    /** If the lists do not fit the data, good candidates turn up at all ranks, and the search scans every list. */
    @Override
    public int listsToScan(int rank) {
        double spare = effort * Math.max(MIN_SPARE_LISTS, SPARE_SHARE * lists.length);
        return (int) Math.min(lists.length, 1 + rank * (1 + 0.5 * Math.sqrt(effort)) + spare);
    }

    /** The constants were fitted to text embeddings. */
    @Override
    public double readsPerResult() {
        return 1.1 * Math.exp(1.1 * deviations);
    }

    @Override
    public Sketch thorough() {
        return new Sketch(metric, target, Math.max(deviations, THOROUGH_DEVIATIONS), centroids, Integer.MAX_VALUE);
    }

    @Override
    public double distance(Object value) {
        return metric.distance(SketchClass.elementsOf(value), target);
    }

    private double distance(byte[] bytes, int offset, double cosine) {
        if (metric == Metric.COSINE) {
            return 1 - cosine;
        }
        // A sketch rounds the length down to 21 bits, which must not give an equal vector a positive bound.
        double stored = normAt(bytes, offset + prefixLength + signs.length * Long.BYTES);
        return metric.distance(norm, Math.abs(norm - stored) <= norm * 0x1p-19 ? norm : stored, cosine);
    }

    @Override
    public void restrict(double newLimit) {
        maxDifferent = newLimit > limit ? cosines.length - 1 : maxDifferent;
        limit = newLimit;
        while (metric == Metric.COSINE && maxDifferent >= 0 && 1 - cosines[maxDifferent] >= limit) {
            maxDifferent--;
        }
    }

    @Override
    public boolean mayBeWithin(byte[] bytes, int offset) {
        int different = countDifferentSigns(bytes, offset);
        return different <= maxDifferent
                && distance(bytes, offset, cosines[different]) < limit
                && distance(bytes, offset, weightedCosine(bytes, offset)) < limit;
    }

    @Override
    public double lowerBound(byte[] bytes, int offset) {
        return distance(
                bytes, offset, Math.min(cosines[countDifferentSigns(bytes, offset)], weightedCosine(bytes, offset)));
    }

    private long differentSigns(byte[] bytes, int offset, int word) {
        return word(bytes, offset + prefixLength, word) ^ signs[word];
    }

    private int countPair(byte[] bytes, int offset, int word) {
        return Long.bitCount(differentSigns(bytes, offset, word))
                + Long.bitCount(differentSigns(bytes, offset, word + 1));
    }

    private int countDifferentSigns(byte[] bytes, int offset) {
        // Starting a loop costs as much as the words that every sketch has.
        int different = countPair(bytes, offset, 0) + countPair(bytes, offset, 2) + countPair(bytes, offset, 4);
        for (int word = Rotation.MIN_DIMENSIONS / Long.SIZE; word < signs.length; word += 2) {
            different += countPair(bytes, offset, word);
        }
        return different;
    }

    private int weightOf(long different, int word) {
        int planes = word * WEIGHT_BITS;
        return Long.bitCount(different & weights[planes])
                + 2 * Long.bitCount(different & weights[planes + 1])
                + 4 * Long.bitCount(different & weights[planes + 2])
                + 8 * Long.bitCount(different & weights[planes + 3]);
    }

    /** Returns a better upper bound of the cosine, for which each different sign counts with the target's magnitude. */
    private double weightedCosine(byte[] bytes, int offset) {
        int weight = 0;
        for (int word = 0; word < signs.length; word++) {
            weight += weightOf(differentSigns(bytes, offset, word), word);
        }
        double cosine = 1 - 2 * weight / totalWeight;
        double sine = Math.sqrt(1 - cosine * cosine);
        double deviation = (1.15 - 0.4 * sine) * sine * Math.sqrt(sine / (signs.length * Long.SIZE));
        return Math.min(1, cosine + deviations * deviation);
    }
}
