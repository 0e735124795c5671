package org.tarndb.planner.expr;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.PersistentList;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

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
     * @param operands for a field, its position and the number of fields in the row; otherwise indexes into the
     *     subscripts. A slice has two for each dimension, and -1 stands for an omitted bound.
     * @param type the type of the part
     * @param check an expression that checks the new part, as column 0, against its domain
     */
    public record Step(Kind kind, List<Integer> operands, SqlType type, Expr check) {}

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
                SqlType from = children.get(1).type();
                SqlType to = steps.get(level - 1).type;
                return Casts.assign(
                        values[1],
                        from,
                        to,
                        label,
                        zone,
                        Casts.dependsOnStyle(from, to) ? context.session().style() : TextStyle.DEFAULT);
            }
            Step step = steps.get(level);
            if (step.kind == Kind.JSON_ITEM) {
                // A new outermost container follows the type of the subscript, and any other follows its text.
                boolean array = subscript(step, 0) instanceof Long;
                return item(old != null ? (Json) old : emptyContainer(array), level);
            }
            if (step.kind == Kind.FIELD) {
                int position = step.operands.get(0);
                @Nullable
                Object[] fields = old == null
                        ? new @Nullable Object[step.operands.get(1)]
                        : SqlType.elements(old).toArray();
                fields[position] = part(fields[position], level);
                return Arrays.asList(fields);
            }
            List<@Nullable Object> array = old == null ? List.of() : SqlType.elements(old);
            return step.kind == Kind.SLICE ? slice(array, step, level) : element(array, step, level);
        }

        private @Nullable Object part(@Nullable Object old, int level) {
            ColumnVector part =
                    ColumnVector.constant(steps.get(level).type.representation(), assign(old, level + 1), 1);
            return checks.get(level)
                    .evaluate(Batch.of(new ColumnVector[] {part}, 1), context)
                    .get(0);
        }

        private Object subscript(Step step, int operand) {
            Object value = values[FIRST_SUBSCRIPT + step.operands.get(operand)];
            if (value == null) {
                throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "subscript in assignment must not be null");
            }
            return value;
        }

        private List<@Nullable Object> element(List<@Nullable Object> array, Step step, int level) {
            long[] subscripts = new long[step.operands.size()];
            Arrays.setAll(subscripts, i -> (Long) subscript(step, i));
            int position = ArrayShape.of(array).position(subscripts);
            Object element = part(position < 0 ? null : array.get(position), level);
            return replace(array, subscripts, subscripts, Collections.singletonList(element), step.type);
        }

        private List<@Nullable Object> slice(List<@Nullable Object> array, Step step, int level) {
            ArrayShape shape = ArrayShape.of(array);
            long[] lower = new long[Math.max(step.operands.size() / 2, shape.dimensions())];
            long[] upper = new long[lower.length];
            for (int i = 0; i < lower.length; i++) {
                lower[i] = bound(step, 2 * i, i < shape.dimensions() ? shape.lower(i) : 0);
                upper[i] = bound(step, 2 * i + 1, i < shape.dimensions() ? shape.upper(i) : 0);
            }
            Object source = part(null, level);
            if (source == null) {
                return array;
            } else if (array.isEmpty() && step.operands.contains(-1)) {
                throw subscriptError("array slice subscript must provide both boundaries");
            }
            return replace(array, lower, upper, SqlType.elements(source), step.type.element());
        }

        private long bound(Step step, int operand, long omitted) {
            return operand < step.operands.size() && step.operands.get(operand) >= 0
                    ? (Long) subscript(step, operand)
                    : omitted;
        }

        /** Returns the new value of a JSON item, creating the containers on the path that are missing. */
        private Json item(@Nullable Json old, int level) {
            if (level == steps.size()) {
                return assign(null, level) instanceof Json value ? value : Json.NULL;
            }
            String key = subscript(steps.get(level), 0).toString();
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
            ResultSize.checkHeapBytes((position + 1) * Long.BYTES);
            elements.addAll(Collections.nCopies((int) Math.max(0, position + 1 - elements.size()), Json.NULL));
            elements.set((int) position, element);
            return new Json.JsonArray(elements);
        }
    }

    private static Json emptyContainer(boolean array) {
        return array ? new Json.JsonArray(List.of()) : Json.JsonObject.of(Map.of());
    }

    /** Replaces the elements between inclusive bounds. Only an array of at most one dimension can grow. */
    private static List<@Nullable Object> replace(
            List<@Nullable Object> array, long[] lower, long[] upper, List<?> source, SqlType elementType) {
        ArrayShape shape = ArrayShape.of(array);
        if (!array.isEmpty() && lower.length != shape.dimensions()) {
            throw subscriptError("wrong number of array subscripts");
        }
        long[] lengths = new long[lower.length];
        for (int i = 0; i < lower.length; i++) {
            lengths[i] = upper[i] - lower[i] + 1;
            if (lengths[i] <= 0 && !array.isEmpty()) {
                throw subscriptError("upper bound cannot be less than lower bound");
            } else if (shape.dimensions() > 1 && (lower[i] < shape.lower(i) || upper[i] > shape.upper(i))) {
                throw subscriptError("array subscript out of range");
            }
        }
        ArrayShape slice = ArrayShape.of(lengths, lower);
        if (source.size() < slice.size()) {
            throw subscriptError("source array too small");
        } else if (array.isEmpty()) {
            return slice.apply(new ArrayList<>(source.subList(0, slice.size())));
        }
        List<@Nullable Object> kept = array;
        if (shape.dimensions() == 1) {
            long first = Math.min(lower[0], shape.lower(0));
            int added = (int) (shape.lower(0) - first);
            shape = ArrayShape.startingAt(first, Math.max(upper[0], shape.upper(0)) - first + 1);
            ResultSize.checkHeapBytes((long) shape.size() * Long.BYTES);
            if (added > 0) {
                kept = new ArrayList<>(Collections.nCopies(added, null));
                kept.addAll(array);
            }
        }
        PersistentList elements = PersistentList.of(kept, elementType);
        int next = 0;
        for (int position : shape.positions(slice).toArray()) {
            while (elements.size() < position) {
                elements = elements.with(elements.size(), null);
            }
            elements = elements.with(position, source.get(next++));
        }
        return shape.apply(elements);
    }

    private static TarnException subscriptError(String message) {
        return new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, message);
    }
}
