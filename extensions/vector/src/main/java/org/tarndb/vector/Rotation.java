package org.tarndb.vector;

import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A fixed pseudorandom rotation, which spreads any vector evenly over all dimensions and preserves angles. Each round
 * shuffles the elements, flips signs, and applies the Walsh-Hadamard transform to blocks. Stored indexes depend on
 * every bit of the result, so the procedure must not change. Immutable.
 */
final class Rotation {
    /** Shorter vectors are padded to this size, because more signs give more accurate estimates. */
    static final int MIN_DIMENSIONS = 384;

    private static final int BLOCK = 128;
    private static final int ROUNDS = 3;
    private static final Map<Integer, Rotation> BY_DIMENSIONS = new ConcurrentHashMap<>();

    private final int[][] sources = new int[ROUNDS][];
    private final float[][] signs = new float[ROUNDS][];

    private Rotation(int dimensions) {
        Random random = new Random(dimensions); // The JDK specifies this generator's sequence.
        for (int round = 0; round < ROUNDS; round++) {
            sources[round] = new int[dimensions];
            signs[round] = new float[dimensions];
            for (int i = 0; i < dimensions; i++) {
                int other = random.nextInt(i + 1);
                sources[round][i] = sources[round][other];
                sources[round][other] = i;
                signs[round][i] = random.nextBoolean() ? 1 : -1;
            }
        }
    }

    /** Returns the direction of a vector after padding it with zeros and rotating it. Its length is arbitrary. */
    static float[] apply(float[] vector, double norm) {
        int dimensions = Math.max(MIN_DIMENSIONS, (vector.length + BLOCK - 1) / BLOCK * BLOCK);
        Rotation rotation = BY_DIMENSIONS.computeIfAbsent(dimensions, Rotation::new);
        float[] input = Arrays.copyOf(vector, dimensions);
        double scale = norm == 0 ? 0 : 1 / norm; // Prevents overflow.
        for (int i = 0; i < vector.length; i++) {
            input[i] = (float) (input[i] * scale);
        }
        float[] output = new float[dimensions];
        for (int round = 0; round < ROUNDS; round++) {
            int[] sources = rotation.sources[round];
            float[] signs = rotation.signs[round];
            for (int i = 0; i < dimensions; i++) {
                output[i] = input[sources[i]] * signs[i];
            }
            for (int width = 1; width < BLOCK; width *= 2) {
                butterflies(output, input);
                float[] result = input;
                input = output;
                output = result;
            }
            float[] result = output;
            output = input;
            input = result;
        }
        return input;
    }

    /** Performs one stage of the transform in Pease's form, in which all stages are alike. */
    private static void butterflies(float[] from, float[] to) {
        int half = from.length / 2;
        for (int i = 0; i < half; i++) {
            to[i] = from[2 * i] + from[2 * i + 1];
            to[half + i] = from[2 * i] - from[2 * i + 1];
        }
    }
}
