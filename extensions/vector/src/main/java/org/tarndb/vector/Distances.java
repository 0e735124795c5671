package org.tarndb.vector;

/** The distance kernels. Both arrays must have the same length. As in pgvector, the sums have single precision. */
final class Distances {
    private Distances() {}

    static double l1(float[] a, float[] b) {
        float sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += Math.abs(a[i] - b[i]);
        }
        return sum;
    }

    static double l2(float[] a, float[] b) {
        return Math.sqrt(l2Squared(a, b));
    }

    static double l2Squared(float[] a, float[] b) {
        float sum = 0;
        for (int i = 0; i < a.length; i++) {
            float difference = a[i] - b[i];
            sum += difference * difference;
        }
        return sum;
    }

    static double innerProduct(float[] a, float[] b) {
        float sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }

    /** Returns a number from 0 to 2, or NaN if either vector is zero. */
    static double cosine(float[] a, float[] b) {
        float product = 0;
        float squaresOfA = 0;
        float squaresOfB = 0;
        for (int i = 0; i < a.length; i++) {
            product += a[i] * b[i];
            squaresOfA += a[i] * a[i];
            squaresOfB += b[i] * b[i];
        }
        return 1 - Math.max(-1, Math.min(1, product / Math.sqrt((double) squaresOfA * squaresOfB)));
    }

    /** Returns the Euclidean length, which is computed with double precision. */
    static double norm(float[] a) {
        double sum = 0;
        for (double element : a) {
            sum += element * element;
        }
        return Math.sqrt(sum);
    }
}
