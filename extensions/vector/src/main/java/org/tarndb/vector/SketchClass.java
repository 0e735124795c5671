package org.tarndb.vector;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.SqlType;

/**
 * An operator class of pgvector. Both index methods store a {@link Sketch}; only their tuning settings differ.
 *
 * @param typeName {@code vector}, {@code halfvec} or {@code bit}
 */
record SketchClass(IndexMethod method, String typeName, int maxDimensions, Metric metric, Centroids centroids)
        implements DistanceClass {
    static final String EF_SEARCH = "hnsw.ef_search";
    static final String PROBES = "ivfflat.probes";
    static final int DEFAULT_EF_SEARCH = 40;

    /** The margin of a bound, in standard deviations, with which it holds at least 95% of the time. */
    static final double DEFAULT_DEVIATIONS = 1.9;

    private static final double DEVIATIONS_PER_DOUBLING = 0.4;

    static List<OperatorClass> all() {
        List<OperatorClass> classes = new ArrayList<>();
        for (IndexMethod method : List.of(IndexMethod.HNSW, IndexMethod.IVFFLAT)) {
            for (Metric metric : Metric.values()) {
                if (method == IndexMethod.IVFFLAT && (metric == Metric.L1 || metric == Metric.JACCARD)) {
                    continue;
                } else if (metric == Metric.HAMMING || metric == Metric.JACCARD) {
                    classes.add(new SketchClass(method, "bit", 64_000, metric, Centroids.NONE));
                } else {
                    classes.add(new SketchClass(method, "vector", 2_000, metric, Centroids.NONE));
                    classes.add(new SketchClass(method, "halfvec", 4_000, metric, Centroids.NONE));
                }
            }
        }
        return classes;
    }

    @Override
    public String name() {
        return typeName + "_" + metric.shortName + "_ops";
    }

    @Override
    public Set<IndexMethod> methods() {
        return Set.of(method);
    }

    @Override
    public boolean isDefault() {
        return method == IndexMethod.IVFFLAT && name().equals("vector_l2_ops");
    }

    @Override
    public boolean accepts(SqlType type) {
        return type.shortName().equals(typeName);
    }

    @Override
    public void check(SqlType type) {
        if (type.precision() == SqlType.UNSPECIFIED) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "column does not have dimensions");
        } else if (type.precision() > maxDimensions) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "column cannot have more than " + maxDimensions + " dimensions for " + method.sqlName() + " index");
        }
    }

    static float[] elementsOf(Object value) {
        if (!(value instanceof String bits)) {
            return FloatVector.elementsOf(value);
        }
        float[] elements = new float[bits.length()];
        for (int i = 0; i < elements.length; i++) {
            elements[i] = bits.charAt(i) - '0';
        }
        return elements;
    }

    @Override
    public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
        float[] elements = elementsOf(value);
        double norm = Distances.norm(elements);
        if (norm > 0 || metric != Metric.COSINE) {
            keys.accept(centroids.keyOf(Sketch.of(elements, norm)));
        }
    }

    @Override
    public int sampleSize(long rows) {
        return metric == Metric.L1 ? 0 : Centroids.sampleSize(rows);
    }

    @Override
    public String train(List<byte[]> sample, Runnable cancellationCheck) {
        return Centroids.train(sample, metric == Metric.COSINE, cancellationCheck)
                .encode();
    }

    @Override
    public SketchClass withCentroids(String text) {
        return new SketchClass(method, typeName, maxDimensions, metric, Centroids.decode(text));
    }

    @Override
    public boolean ordersBy(String operator) {
        return operator.equals(metric.operator);
    }

    @Override
    public @Nullable Search search(SqlType type, Object value, UnaryOperator<String> settings) {
        float[] target = elementsOf(value);
        if (target.length != type.precision() || (metric == Metric.COSINE && Distances.norm(target) == 0)) {
            return null;
        }
        double effort = method == IndexMethod.HNSW
                ? Double.parseDouble(settings.apply(EF_SEARCH)) / DEFAULT_EF_SEARCH
                : Double.parseDouble(settings.apply(PROBES));
        double deviations = DEFAULT_DEVIATIONS + DEVIATIONS_PER_DOUBLING * Math.log(effort) / Math.log(2);
        return new Sketch(metric, target, Math.max(0, deviations), centroids, effort);
    }
}
