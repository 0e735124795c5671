package org.tarndb.vector;

/** The distance functions of the operator classes. Bit strings are treated as vectors of zeros and ones. */
enum Metric {
    L2("l2", "<->"),
    INNER_PRODUCT("ip", "<#>"),
    COSINE("cosine", "<=>"),
    /** This distance cannot be estimated from an angle, so searches are exact. */
    L1("l1", ""),
    HAMMING("hamming", "<~>"),
    JACCARD("jaccard", "<%>");

    /** The part of an operator class's name, such as "l2" in {@code vector_l2_ops}. */
    final String shortName;

    final String operator;

    Metric(String shortName, String operator) {
        this.shortName = shortName;
        this.operator = operator;
    }

    double distance(float[] a, float[] b) {
        return switch (this) {
            case L2 -> Distances.l2(a, b);
            case INNER_PRODUCT -> -Distances.innerProduct(a, b);
            case COSINE -> Distances.cosine(a, b);
            case L1 -> Distances.l1(a, b);
            case HAMMING -> Distances.l2Squared(a, b);
            case JACCARD -> {
                double both = Distances.innerProduct(a, b);
                yield both == 0 ? 1 : 1 - both / (both + Distances.l2Squared(a, b));
            }
        };
    }

    /** Returns the distance between vectors of lengths {@code a} and {@code b}. It decreases as the cosine grows. */
    double distance(double a, double b, double cosine) {
        double product = a * b * cosine;
        double squared = (a - b) * (a - b) + 2 * a * b * (1 - cosine);
        return switch (this) {
            case L2, L1 -> Math.sqrt(squared);
            case INNER_PRODUCT -> -product;
            case COSINE -> 1 - cosine;
            case HAMMING -> squared;
            case JACCARD -> product <= 0 ? 1 : 1 - product / (product + squared);
        };
    }
}
