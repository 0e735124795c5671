package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function.Volatility;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;

/**
 * A copy of a row, an array or a {@code jsonb} value in which one part is replaced.
 *
 * @param children the old value, the new part, and the subscripts of all steps
 * @param label the name of the column for error messages
 */
public record PartAssignment(List<Expr> children, List<Step> steps, String label) implements CompositeExpr {
    private static final int FIRST_SUBSCRIPT = 2;
    private static final Pattern INTEGER = Pattern.compile("\\s*[-+]?\\d{1,10}");

    /** The ways of selecting a part. */
    public enum Kind {
        FIELD,
        ELEMENT,
        SLICE,
        JSON_ITEM
    }

    /**
     * One level of the path to the part.
     *
     * @param first the position of a field, or the index of a subscript or lower bound among the subscripts; -1 if omitted
     * @param second the number of fields in the row, or the index of an upper bound; -1 if omitted
     * @param type the type of the part
     * @param check an expression that checks the new part, as column 0, against its domain
     */
    public record Step(Kind kind, int first, int second, SqlType type, Expr check) {}

    @Override
    public SqlType type() {
        return children.get(0).type();
    }

    @Override
    public Expr withChildren(List<Expr> changed) {
        return new PartAssignment(changed, steps, label);
    }

    @Override
    public Volatility volatility() {
        return usesZone() || steps.stream().anyMatch(step -> Exprs.dependsOnSession(step.check))
                ? Volatility.STABLE
                : Volatility.IMMUTABLE;
    }

    private boolean usesZone() {
        return Casts.dependsOnZone(children.get(1).type(), steps.get(steps.size() - 1).type);
    }

    @Override
    public CompiledExpr compile() {
        List<CompiledExpr> checks =
                ExprCompiler.compileAll(steps.stream().map(Step::check).toList());
        return new RowWiseEvaluator(this, (values, context) -> {
            Object result = Objects.requireNonNull(new Evaluation(values, checks, context).assign(values[0], 0));
            ResultSize.checkHeapBytes(type().heapBytes(result));
            return result;
        });
    }

    @Override
    public String toString() {
        return "ASSIGN" + children;
    }

    /** The assignment for one input row. */
    private final class Evaluation {
        private final @Nullable Object[] values;
        private final List<CompiledExpr> checks;
        private final EvaluationContext context;

        Evaluation(@Nullable Object[] values, List<CompiledExpr> checks, EvaluationContext context) {
            this.values = values;
            this.checks = checks;
            this.context = context;
        }

        /** Returns the new value of the container in which a step selects a part. */
        @Nullable
        Object assign(@Nullable Object old, int level) {
            if (level == steps.size()) {
                ZoneId zone = usesZone() ? context.session().zone() : ZoneOffset.UTC;
                return Casts.assign(values[1], children.get(1).type(), steps.get(level - 1).type, label, zone);
            }
            Step step = steps.get(level);
            if (step.kind == Kind.JSON_ITEM) {
                // A new outermost container follows the type of the subscript, and any other follows its text.
                boolean array = subscript(step.first) instanceof Long;
                return item(old != null ? (Json) old : emptyContainer(array), level);
            }
            List<@Nullable Object> parts = old == null ? new ArrayList<>() : new ArrayList<>(SqlType.elements(old));
            if (step.kind == Kind.SLICE) {
                return slice(parts, step, level);
            }
            long position = step.kind == Kind.FIELD ? step.first : (Long) subscript(step.first) - 1;
            if (step.kind == Kind.ELEMENT) {
                requireLowerBound(parts, position + 1);
            }
            extend(parts, step.kind == Kind.FIELD ? step.second : position + 1, null);
            parts.set((int) position, part(parts.get((int) position), level));
            return parts;
        }

        private @Nullable Object part(@Nullable Object old, int level) {
            ColumnVector part =
                    ColumnVector.constant(steps.get(level).type.representation(), assign(old, level + 1), 1);
            return checks.get(level)
                    .evaluate(Batch.of(new ColumnVector[] {part}, 1), context)
                    .get(0);
        }

        private Object subscript(int index) {
            Object value = values[FIRST_SUBSCRIPT + index];
            if (value == null) {
                throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "subscript in assignment must not be null");
            }
            return value;
        }

        private List<@Nullable Object> slice(List<@Nullable Object> array, Step step, int level) {
            long lower = step.first < 0 ? 1 : (Long) subscript(step.first);
            long upper = step.second < 0 ? array.size() : (Long) subscript(step.second);
            Object source = part(null, level);
            if (source == null) {
                return array;
            } else if (array.isEmpty() && (step.first < 0 || step.second < 0)) {
                throw subscriptError("array slice subscript must provide both boundaries");
            } else if (array.isEmpty() && lower == upper + 1) {
                return array;
            } else if (lower > upper) {
                throw subscriptError("upper bound cannot be less than lower bound");
            } else if (upper - lower >= SqlType.elements(source).size()) {
                throw subscriptError("source array too small");
            }
            requireLowerBound(array, lower);
            extend(array, upper, null);
            for (long i = lower; i <= upper; i++) {
                array.set((int) i - 1, SqlType.elements(source).get((int) (i - lower)));
            }
            return array;
        }

        /** Returns the new value of a JSON item, creating the containers on the path that are missing. */
        private Json item(@Nullable Json old, int level) {
            if (level == steps.size()) {
                return assign(null, level) instanceof Json value ? value : Json.NULL;
            }
            String key = subscript(steps.get(level).first).toString();
            Long index = INTEGER.matcher(key).matches() ? Long.valueOf(key.strip()) : null;
            boolean isIndex = index != null && index == index.intValue();
            Json container = old != null ? old : emptyContainer(isIndex);
            if (container instanceof Json.JsonObject object) {
                Map<String, Json> members = new HashMap<>(object.members());
                members.put(key, item(members.get(key), level + 1));
                return Json.JsonObject.of(members);
            }
            if (!(container instanceof Json.JsonArray array)) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "cannot assign to a part of a JSON scalar");
            }
            if (index == null || !isIndex) {
                throw new TarnException(
                        ErrorCode.INVALID_TEXT_REPRESENTATION, "path element is not an integer: \"" + key + "\"");
            }
            List<Json> elements = new ArrayList<>(array.elements());
            long position = index >= 0 ? index : old == null ? 0 : elements.size() + index;
            if (position < 0) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "path element is out of range: " + key);
            }
            Json element = item(position < elements.size() ? elements.get((int) position) : null, level + 1);
            extend(elements, position + 1, Json.NULL);
            elements.set((int) position, element);
            return new Json.JsonArray(elements);
        }
    }

    private static Json emptyContainer(boolean array) {
        return array ? new Json.JsonArray(List.of()) : Json.JsonObject.of(Map.of());
    }

    private static <T> void extend(List<@Nullable T> list, long size, @Nullable T filler) {
        ResultSize.checkHeapBytes(size * Long.BYTES);
        list.addAll(Collections.nCopies((int) Math.max(0, size - list.size()), filler));
    }

    /** Rejects an assignment after which PostgreSQL's array would not start at subscript 1. */
    private static void requireLowerBound(List<?> array, long subscript) {
        if (subscript < 1 || (array.isEmpty() && subscript > 1)) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "an array with a lower bound other than 1 is not supported")
                    .withDetail("The assignment would make " + subscript + " the first subscript.");
        }
    }

    private static TarnException subscriptError(String message) {
        return new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, message);
    }
}
