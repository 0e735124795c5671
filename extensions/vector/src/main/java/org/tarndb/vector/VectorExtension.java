package org.tarndb.vector;

import static org.tarndb.vector.FloatVector.elementsOf;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Extension;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.DataType;

/** The extension {@code vector}: the types, operators and functions of pgvector. */
public final class VectorExtension implements Extension {
    static final String NAME = "vector";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String version() {
        return "0.8.1";
    }

    @Override
    public String description() {
        return "Vector types, distance operators and indexes";
    }

    @Override
    public List<DataType> types() {
        return List.of(VectorType.VECTOR, VectorType.HALFVEC);
    }

    @Override
    public List<String> unsupported() {
        return List.of("type sparsevec");
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return SketchClass.all();
    }

    /** Only the first two have an effect, because a search always continues until it has enough rows. */
    @Override
    public List<Setting> settings() {
        return List.of(
                number(SketchClass.EF_SEARCH, SketchClass.DEFAULT_EF_SEARCH, 1000),
                number(SketchClass.PROBES, 1, 32_768),
                number("hnsw.max_scan_tuples", 20_000, Integer.MAX_VALUE),
                number("ivfflat.max_probes", 32_768, 32_768),
                word("hnsw.scan_mem_multiplier", "1", "[1-9]\\d{0,2}(\\.\\d*)?|1000"),
                word("hnsw.iterative_scan", "off", "off|relaxed_order|strict_order"),
                word("ivfflat.iterative_scan", "off", "off|relaxed_order"));
    }

    private static Setting number(String name, int defaultValue, int max) {
        return new Setting(name, String.valueOf(defaultValue), text -> {
            double value = Math.rint(new BigDecimal(text.strip()).doubleValue());
            if (value < 1 || value > max) {
                throw new IllegalArgumentException("The value must be between 1 and " + max + ".");
            }
            return String.valueOf((int) value);
        });
    }

    private static Setting word(String name, String defaultValue, String pattern) {
        return new Setting(name, defaultValue, text -> {
            if (!text.matches("(?i)" + pattern)) {
                throw new IllegalArgumentException("The value must match " + pattern + ".");
            }
            return text.toLowerCase(Locale.ROOT);
        });
    }

    @Override
    public void declare(Declarations d) {
        for (VectorType type : List.of(VectorType.VECTOR, VectorType.HALFVEC)) {
            declareDistances(d, type);
            declareArithmetic(d, type);
            declareFunctions(d, type);
        }
        d.scalar(
                "vector_norm(vector) -> float8; l2_norm(halfvec) -> float8",
                "Euclidean length.",
                a -> Distances.norm(elementsOf(a.value(0))));
        d.scalar("<~> hamming_distance(bit, bit) -> float8", "Number of different bits.", a -> countBits(a, 1));
        d.scalar(
                "<%> jaccard_distance(bit, bit) -> float8",
                "Jaccard distance.", a -> {
                    double both = countBits(a, 2);
                    return both == 0 ? 1 : 1 - both / (both + countBits(a, 1));
                });
    }

    /** Returns a signature in which each {@code V} is replaced with the name of a type. */
    private static String signature(String template, VectorType type) {
        return template.replace("V", type.name());
    }

    private static void declareDistances(Declarations d, VectorType type) {
        declareDistance(d, type, "<-> l2_distance", "Euclidean distance.", Distances::l2);
        declareDistance(d, type, "V_l2_squared_distance", "Squared Euclidean distance.", Distances::l2Squared);
        declareDistance(d, type, "<=> cosine_distance", "Cosine distance.", Distances::cosine);
        declareDistance(d, type, "<+> l1_distance", "Taxicab distance.", Distances::l1);
        declareDistance(d, type, "inner_product", "Inner product.", Distances::innerProduct);
        declareDistance(
                d,
                type,
                "<#> V_negative_inner_product",
                "Negative inner product.",
                (a, b) -> -Distances.innerProduct(a, b));
    }

    private static void declareDistance(
            Declarations d,
            VectorType type,
            String names,
            String description,
            ToDoubleBiFunction<float[], float[]> kernel) {
        d.scalar(signature(names + "(V, V) -> float8", type), description, a -> {
            float[] left = elementsOf(a.value(0));
            float[] right = elementsOf(a.value(1));
            type.commonDimensions(left.length, right.length);
            return kernel.applyAsDouble(left, right);
        });
    }

    private static void declareArithmetic(Declarations d, VectorType type) {
        d.scalar(signature("+ V_add(V, V) -> V", type), "Adds elements.", elementwise(type, Double::sum));
        d.scalar(signature("- V_sub(V, V) -> V", type), "Subtracts elements.", elementwise(type, (x, y) -> x - y));
        d.scalar(signature("* V_mul(V, V) -> V", type), "Multiplies elements.", elementwise(type, (x, y) -> {
            if (x != 0 && y != 0 && type.round(x * y) == 0) {
                throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "value out of range: underflow");
            }
            return x * y;
        }));
        d.aggregate(signature("sum(V) -> V", type), "Sum of each element.", AggregateFunction.SUM);
        d.aggregate(signature("avg(V) -> V", type), "Average of each element.", AggregateFunction.AVG);
    }

    private static ScalarFunction elementwise(VectorType type, DoubleBinaryOperator operator) {
        return a -> {
            float[] left = elementsOf(a.value(0));
            float[] right = elementsOf(a.value(1));
            return type.convert(
                    type.commonDimensions(left.length, right.length),
                    i -> type.checkOverflow(operator.applyAsDouble(left[i], right[i])));
        };
    }

    private static void declareFunctions(Declarations d, VectorType type) {
        d.scalar(
                signature("vector_dims(V) -> integer", type),
                "Number of dimensions.",
                a -> elementsOf(a.value(0)).length);
        d.scalar(
                signature("V_cmp(V, V) -> integer", type),
                "Compares in sort order.",
                a -> type.compare(a.value(0), a.value(1)));
        d.scalar(signature("|| V_concat(V, V) -> V", type), "Concatenates.", a -> {
            float[] left = elementsOf(a.value(0));
            float[] right = elementsOf(a.value(1));
            return type.convert(left.length + right.length, i -> i < left.length ? left[i] : right[i - left.length]);
        });
        d.scalar(signature("l2_normalize(V) -> V", type), "Scales to a length of 1.", a -> {
            float[] elements = elementsOf(a.value(0));
            double norm = Distances.norm(elements);
            return type.convert(elements.length, i -> norm == 0 ? 0 : elements[i] / norm);
        });
        d.scalar(signature("subvector(V, integer, integer) -> V", type), "Elements by start and count.", a -> {
            float[] elements = elementsOf(a.value(0));
            int from = (int) Math.max(0, a.integer(1) - 1);
            long to = Math.min(elements.length, a.integer(1) - 1 + a.integer(2));
            return type.convert((int) Math.max(0, to - from), i -> elements[from + i]);
        });
        d.scalar(signature("binary_quantize(V) -> bit", type), "A 1 for each positive element.", a -> {
            StringBuilder bits = new StringBuilder();
            for (float element : elementsOf(a.value(0))) {
                bits.append(element > 0 ? '1' : '0');
            }
            return bits.toString();
        });
    }

    /** Counts the positions at which a number of the two bit strings have a 1. */
    private static double countBits(Arguments a, int ones) {
        String left = a.text(0);
        String right = a.text(1);
        if (left.length() != right.length()) {
            throw VectorType.invalid("different bit lengths " + left.length() + " and " + right.length());
        }
        return (double) IntStream.range(0, left.length())
                .filter(i -> left.charAt(i) - '0' + right.charAt(i) - '0' == ones)
                .count();
    }
}
