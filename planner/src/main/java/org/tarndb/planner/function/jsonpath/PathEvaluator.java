package org.tarndb.planner.function.jsonpath;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Decimals;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayBuilder;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonBoolean;
import org.tarndb.storage.type.Json.JsonNull;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;
import org.tarndb.storage.type.JsonPath;
import org.tarndb.storage.type.JsonPath.Binary;
import org.tarndb.storage.type.JsonPath.Chain;
import org.tarndb.storage.type.JsonPath.Constant;
import org.tarndb.storage.type.JsonPath.Context;
import org.tarndb.storage.type.JsonPath.Descendants;
import org.tarndb.storage.type.JsonPath.Elements;
import org.tarndb.storage.type.JsonPath.Filter;
import org.tarndb.storage.type.JsonPath.LikeRegex;
import org.tarndb.storage.type.JsonPath.Member;
import org.tarndb.storage.type.JsonPath.Method;
import org.tarndb.storage.type.JsonPath.MethodCall;
import org.tarndb.storage.type.JsonPath.Node;
import org.tarndb.storage.type.JsonPath.Operator;
import org.tarndb.storage.type.JsonPath.Step;
import org.tarndb.storage.type.JsonPath.Subscript;
import org.tarndb.storage.type.JsonPath.Unary;
import org.tarndb.storage.type.JsonPath.Variable;
import org.tarndb.storage.type.JsonPath.Wildcard;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * One evaluation of a path on a document. An item is a {@link Json} value, or a date or time that only this package
 * understands. Items pass depth first through the steps of a chain, so only operands and results are collected. The
 * methods throw {@link PathError} for the errors that a caller may suppress. Not thread-safe.
 */
public final class PathEvaluator {
    /** The size of a list entry and a small item. */
    private static final int ITEM_BYTES = 32;

    /** The value whose size is reserved in the memory pool whenever the collected items outgrow their reservation. */
    private static final byte[] BLOCK = new byte[32 * 1024];

    /** A consumer of items. */
    private interface Sink {
        /** Returns true to end the evaluation. */
        boolean accept(Object item);
    }

    private static final Sink FIRST_ITEM = item -> true;

    /** The values of a path's variables. */
    public static final class Variables {
        public static final Variables NONE = new Variables(null, Map.of(), Map.of());

        private final @Nullable JsonObject object;
        private final Map<String, ?> values;
        /** The position of each SQL value, from 1. */
        private final Map<String, Integer> positions;

        private Variables(@Nullable JsonObject object, Map<String, ?> values, Map<String, Integer> positions) {
            this.object = object;
            this.values = values;
            this.positions = positions;
        }

        /** Returns the members of an object as variables. */
        public static Variables of(Json members) {
            if (!(members instanceof JsonObject object)) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "\"vars\" argument is not an object");
            }
            return new Variables(object, object.members(), Map.of());
        }

        /** Returns the fields of a row as variables. Each is a {@code jsonb} value, a date or a time. */
        public static Variables of(SqlType row, Object fields) {
            Map<String, Object> values = new HashMap<>();
            Map<String, Integer> positions = new HashMap<>();
            for (int i = 0; i < row.fields().size(); i++) {
                SqlType.Field field = row.fields().get(i);
                Object value = SqlType.elements(fields).get(i);
                positions.putIfAbsent(field.name(), i + 1);
                values.putIfAbsent(
                        field.name(),
                        value instanceof Long time
                                ? new DateTimeItem(field.type().unconstrained(), time, ZoneOffset.UTC)
                                : value == null ? Json.NULL : value);
            }
            return new Variables(null, values, positions);
        }
    }

    private final JsonPath path;
    private final Json root;
    private final Variables variables;
    private final Arguments call;
    private final DateTimeItem.Zone zone;
    private final boolean lax;
    private final ObjectIds rootIds;
    private final Map<Integer, ObjectIds> variableIds = new HashMap<>();

    /** Whether a step ignores an item that it does not apply to. This holds in lax mode and after {@code .**}. */
    private boolean lenient;

    /** Whether a {@link PathError} will be suppressed, by the caller or by a predicate. */
    private boolean silent;

    private Object current;
    private int lastIndex;
    /** The identifiers of the document from which the items of the innermost chain come. */
    private ObjectIds ids;

    private long nextDocumentNumber;
    private long collectedBytes;
    private long reservedBytes = BLOCK.length;

    /**
     * Prepares an evaluation.
     *
     * @param convertsZones whether a value without a time zone may be converted to one with a time zone, or vice versa
     * @param silent whether the caller suppresses a {@link PathError}
     * @param call the source of the session time zone, memory and cancellation
     */
    public PathEvaluator(
            JsonPath path, Json root, Variables variables, boolean convertsZones, boolean silent, Arguments call) {
        this.path = path;
        this.root = root;
        this.variables = variables;
        this.call = call;
        this.zone = new DateTimeItem.Zone(convertsZones, call::zone);
        this.lax = !path.isStrict();
        this.lenient = lax;
        this.silent = silent;
        this.current = root;
        this.rootIds = new ObjectIds(root, 0);
        this.ids = rootIds;
        this.nextDocumentNumber = 1L + (variables.object == null ? variables.positions.size() : 1);
    }

    /** Adds the items of the path to a list. After an error, the list has those that were found before it. */
    public void query(List<Object> items) {
        collect(path.root(), false, items);
    }

    public boolean exists() {
        return exists(path.root());
    }

    /** Converts an item to JSON, in which dates and times are strings. */
    public static Json toJson(Object item) {
        return item instanceof Json json ? json : new JsonString(item.toString());
    }

    /** Converts items to a JSON array of limited size. */
    public static Json toArray(List<Object> items) {
        ArrayBuilder limit = new ArrayBuilder(SqlType.JSONB);
        items.forEach(item -> limit.add(toJson(item)));
        return new JsonArray(limit.elements().stream().map(Json.class::cast).toList());
    }

    /** Returns the text form of the SQL value that corresponds to a scalar item. */
    public static String toText(Object item, Arguments call) {
        if (item instanceof DateTimeItem time) {
            boolean zoned = time.type().kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
            return time.type().format(time.value(), zoned ? call.zone() : ZoneOffset.UTC);
        }
        return item instanceof JsonBoolean bool
                ? SqlType.BOOLEAN.format(bool.value(), ZoneOffset.UTC)
                : item instanceof JsonString string ? string.value() : item.toString();
    }

    // Expressions

    /** Passes the items of a node to a sink, and returns whether the sink has ended the evaluation. */
    private boolean evaluate(Node node, Sink sink) {
        call.checkCancelled();
        if (node instanceof Chain chain) {
            ObjectIds outer = ids;
            try {
                ids = chain.start() == Context.ROOT ? rootIds : chain.start() instanceof Variable v ? idsOf(v) : ids;
                return evaluate(chain.start(), item -> next(chain.steps(), 0, item, sink));
            } finally {
                ids = outer;
            }
        }
        if (node.isPredicate()) {
            Boolean result = test(node);
            return sink.accept(result == null ? Json.NULL : new JsonBoolean(result));
        }
        if (node instanceof Unary sign) {
            return applySign(sign, sink);
        }
        return sink.accept(single(node));
    }

    private Object single(Node node) {
        if (node instanceof Constant constant) {
            return constant.value();
        }
        if (node instanceof Binary binary) {
            return arithmetic(binary);
        }
        if (node instanceof Variable variable) {
            Object value = variables.values.get(variable.name());
            if (value == null) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_OBJECT, "could not find jsonpath variable " + Casts.quote(variable.name()));
            }
            return value;
        }
        return node == Context.ROOT ? root : node == Context.CURRENT ? current : number(lastIndex);
    }

    private ObjectIds idsOf(Variable variable) {
        return single(variable) instanceof Json value
                ? variableIds.computeIfAbsent(
                        variables.positions.getOrDefault(variable.name(), 1),
                        number -> new ObjectIds(variables.object == null ? value : variables.object, number))
                : ids;
    }

    private static Json number(long value) {
        return new JsonNumber(BigDecimal.valueOf(value));
    }

    /** Adds the items of a node to a list. With {@code unwrap}, lax mode replaces arrays with their elements. */
    private List<Object> collect(Node node, boolean unwrap, List<Object> items) {
        // A part of a document takes only a reference, but a computed item may be large.
        boolean computed = !(node instanceof Chain chain)
                || !(chain.start() instanceof Context)
                || chain.steps().stream().anyMatch(MethodCall.class::isInstance);
        evaluate(node, item -> {
            if (unwrap && lax && item instanceof JsonArray array) {
                reserve((long) ITEM_BYTES * array.elements().size());
                items.addAll(array.elements());
            } else {
                reserve(computed ? computedBytes(item) : ITEM_BYTES);
                items.add(item);
            }
            return false;
        });
        return items;
    }

    private static long computedBytes(Object item) {
        if (item instanceof JsonNumber number) {
            return 4 * ITEM_BYTES + number.value().unscaledValue().bitLength() / Byte.SIZE;
        }
        return item instanceof JsonString string
                ? 4L * ITEM_BYTES + string.value().length()
                : 16 * ITEM_BYTES;
    }

    private void reserve(long bytes) {
        collectedBytes += bytes;
        ResultSize.checkHeapBytes(collectedBytes);
        for (; reservedBytes < collectedBytes; reservedBytes += BLOCK.length) {
            call.context().onComputed(SqlType.BYTEA, BLOCK);
        }
    }

    /** Returns the items of an operand. They no longer count as collected, so the caller must drop them at once. */
    private List<Object> briefly(Node node, boolean unwrap) {
        long before = collectedBytes;
        try {
            return collect(node, unwrap, new ArrayList<>());
        } finally {
            collectedBytes = before;
        }
    }

    private static @Nullable BigDecimal singleNumber(List<Object> items) {
        return items.size() == 1 && items.get(0) instanceof JsonNumber number ? number.value() : null;
    }

    private Json arithmetic(Binary node) {
        BigDecimal a = singleNumber(briefly(node.left(), true));
        BigDecimal b = singleNumber(briefly(node.right(), true));
        if (a == null || b == null) {
            throw new PathError(
                    ErrorCode.SINGLETON_JSON_ITEM_REQUIRED,
                    (a == null ? "left" : "right") + " operand of jsonpath operator " + node.operator()
                            + " is not a single numeric value");
        }
        return PathError.suppressible(() -> new JsonNumber(Numbers.round(
                switch (node.operator()) {
                    case ADD -> a.add(b);
                    case SUBTRACT -> a.subtract(b);
                    case MULTIPLY -> Decimals.multiply(a, b);
                    case DIVIDE -> Decimals.divide(a, b);
                    default -> Decimals.remainder(a, b);
                },
                SqlType.NUMERIC)));
    }

    private boolean applySign(Unary node, Sink sink) {
        for (Object item : collect(node.operand(), true, new ArrayList<>())) {
            if (item instanceof JsonNumber number) {
                if (sink.accept(
                        node.operator() == Operator.MINUS
                                ? new JsonNumber(number.value().negate())
                                : item)) {
                    return true;
                }
            } else if (sink != FIRST_ITEM) {
                throw new PathError(
                        ErrorCode.JSON_NUMBER_NOT_FOUND,
                        "operand of unary jsonpath operator " + node.operator() + " is not a numeric value");
            }
        }
        return false;
    }

    // Steps

    /** Applies the steps from an index on. */
    private boolean next(List<Step> steps, int index, Object item, Sink sink) {
        call.checkCancelled();
        if (index == steps.size()) {
            return sink.accept(item);
        }
        Step step = steps.get(index);
        Sink rest = result -> next(steps, index + 1, result, sink);
        if (lax && item instanceof JsonArray array && unwraps(step)) {
            return any(array.elements(), element -> apply(step, element, rest));
        }
        return apply(step, item, rest);
    }

    /** Returns whether lax mode applies a step to the elements of an array. */
    private static boolean unwraps(Step step) {
        return step instanceof MethodCall call
                ? call.method() != Method.TYPE && call.method() != Method.SIZE
                : step instanceof Member || step instanceof Filter || step == Wildcard.MEMBERS;
    }

    private boolean any(Collection<Json> items, Sink sink) {
        for (Json item : items) {
            call.checkCancelled();
            if (sink.accept(item)) {
                return true;
            }
        }
        return false;
    }

    private boolean apply(Step step, Object item, Sink sink) {
        if (step instanceof Member member) {
            Json value = item instanceof JsonObject object ? object.get(member.name()) : null;
            if (value == null && !lenient) {
                throw new PathError(
                        ErrorCode.JSON_MEMBER_NOT_FOUND,
                        "JSON " + ItemMethods.typeName(item) + " does not contain key " + Casts.quote(member.name()));
            }
            return value != null && sink.accept(value);
        }
        if (step instanceof Filter filter) {
            return matches(filter, item) && sink.accept(item);
        }
        if (step instanceof MethodCall method) {
            return applyMethod(method, item, sink);
        }
        if (step instanceof Descendants levels) {
            return descendants(levels, item, sink);
        }
        if (step == Wildcard.MEMBERS) {
            return item instanceof JsonObject object
                    ? any(object.members().values(), sink)
                    : mismatch(ErrorCode.JSON_OBJECT_NOT_FOUND, "wildcard member accessor", "object");
        }
        List<?> elements = asArray(item);
        if (elements == null) {
            return mismatch(ErrorCode.JSON_ARRAY_NOT_FOUND, "array accessor", "array");
        }
        if (step instanceof Elements selected) {
            return subscripts(selected, elements, sink);
        }
        return item instanceof JsonArray array ? any(array.elements(), sink) : sink.accept(item);
    }

    /** Returns the elements of an array. Lax mode treats any other item as an array of one element. */
    private @Nullable List<?> asArray(Object item) {
        return item instanceof JsonArray array ? array.elements() : lax ? List.of(item) : null;
    }

    private boolean mismatch(ErrorCode code, String step, String type) {
        if (!lenient) {
            throw new PathError(code, "jsonpath " + step + " can only be applied to an " + type);
        }
        return false;
    }

    private boolean matches(Filter filter, Object item) {
        Object outer = current;
        current = item;
        try {
            return Boolean.TRUE.equals(test(filter.predicate()));
        } finally {
            current = outer;
        }
    }

    private boolean subscripts(Elements step, List<?> elements, Sink sink) {
        int outer = lastIndex;
        lastIndex = elements.size() - 1;
        try {
            for (Subscript subscript : step.subscripts()) {
                int from = index(subscript.from());
                int to = subscript.to() == null ? from : index(subscript.to());
                if (!lenient && (from < 0 || from > to || to >= elements.size())) {
                    throw new PathError(ErrorCode.INVALID_JSON_SUBSCRIPT, "jsonpath array subscript is out of bounds");
                }
                for (int i = Math.max(from, 0); i <= to && i < elements.size(); i++) {
                    call.checkCancelled();
                    if (sink.accept(elements.get(i))) {
                        return true;
                    }
                }
            }
            return false;
        } finally {
            lastIndex = outer;
        }
    }

    private int index(Node subscript) {
        BigDecimal value = singleNumber(briefly(subscript, false));
        if (value == null || value.toBigInteger().bitLength() >= Integer.SIZE) {
            throw new PathError(
                    ErrorCode.INVALID_JSON_SUBSCRIPT,
                    "jsonpath array subscript is "
                            + (value == null ? "not a single numeric value" : "out of integer range"));
        }
        return value.intValue();
    }

    /** Visits a tree in preorder. This needs no recursion, so the stack depends only on the depth of the path. */
    private boolean descendants(Descendants step, Object item, Sink sink) {
        int first = step.firstLevel() == JsonPath.LAST_LEVEL ? Integer.MAX_VALUE : step.firstLevel();
        int last = step.lastLevel() == JsonPath.LAST_LEVEL ? Integer.MAX_VALUE : step.lastLevel();
        boolean leaves = step.firstLevel() == JsonPath.LAST_LEVEL && step.lastLevel() == JsonPath.LAST_LEVEL;
        Deque<Iterator<?>> open = new ArrayDeque<>();
        open.push(List.of(item).iterator());
        boolean outer = lenient;
        lenient = true;
        try {
            while (!open.isEmpty()) {
                call.checkCancelled();
                if (!open.getFirst().hasNext()) {
                    open.pop();
                    continue;
                }
                Object value = open.getFirst().next();
                int level = open.size() - 1;
                Collection<Json> children = value instanceof JsonObject object
                        ? object.members().values()
                        : value instanceof JsonArray array ? array.elements() : null;
                try {
                    if ((level >= first || (leaves && level > 0 && children == null)) && sink.accept(value)) {
                        return true;
                    }
                } catch (PathError e) {
                    // PostgreSQL replaces a suppressed error at level 0 with the outcome of the lower levels.
                    if (!silent || level > 0 || children == null) {
                        throw e;
                    }
                }
                if (children != null && level < last) {
                    open.push(children.iterator());
                }
            }
            return false;
        } finally {
            lenient = outer;
        }
    }

    private boolean applyMethod(MethodCall step, Object item, Sink sink) {
        return switch (step.method()) {
            case TYPE -> sink.accept(new JsonString(ItemMethods.typeName(item)));
            case SIZE -> {
                List<?> elements = asArray(item);
                yield elements == null
                        ? mismatch(ErrorCode.JSON_ARRAY_NOT_FOUND, "item method .size()", "array")
                        : sink.accept(number(elements.size()));
            }
            case KEYVALUE -> keyValues(item, sink);
            default -> sink.accept(ItemMethods.apply(step, item, zone));
        };
    }

    private boolean keyValues(Object item, Sink sink) {
        if (!(item instanceof JsonObject object)) {
            throw new PathError(ErrorCode.JSON_OBJECT_NOT_FOUND, ItemMethods.notApplicable(Method.KEYVALUE, item));
        }
        ObjectIds outer = ids;
        Json id = number(outer.of(object));
        try {
            for (Map.Entry<String, Json> member : object.members().entrySet()) {
                Json pair = JsonObject.of(
                        Map.of("id", id, "key", new JsonString(member.getKey()), "value", member.getValue()));
                ids = new ObjectIds(pair, nextDocumentNumber++);
                if (sink.accept(pair)) {
                    return true;
                }
            }
            return false;
        } finally {
            ids = outer;
        }
    }

    // Predicates

    /** Strict mode looks at all items, because a later one may cause an error. */
    private boolean exists(Node node) {
        if (lax) {
            return evaluate(node, FIRST_ITEM);
        }
        boolean[] found = {false};
        evaluate(node, item -> {
            found[0] = true;
            return false;
        });
        return found[0];
    }

    /** Evaluates a predicate. Returns null for unknown. */
    private @Nullable Boolean test(Node node) {
        if (node instanceof Binary logical && logical.isLogical()) {
            Boolean decisive = logical.operator() == Operator.OR;
            Boolean result = !decisive;
            for (Node operand : logical.operands()) {
                Boolean value = test(operand);
                if (decisive.equals(value)) {
                    return decisive;
                }
                result = value == null ? null : result;
            }
            return result;
        }
        if (node instanceof Unary unary && unary.operator() != Operator.EXISTS) {
            Boolean operand = test(unary.operand());
            if (unary.operator() == Operator.IS_UNKNOWN) {
                return operand == null;
            }
            return operand == null ? null : !operand;
        }
        long before = collectedBytes;
        boolean outer = silent;
        silent = true;
        try {
            return testItems(node);
        } catch (PathError e) {
            return null;
        } finally {
            silent = outer;
            collectedBytes = before;
        }
    }

    private @Nullable Boolean testItems(Node node) {
        if (node instanceof Unary exists) {
            return exists(exists.operand());
        }
        if (node instanceof LikeRegex like) {
            return anyPair(
                    collect(like.operand(), true, new ArrayList<>()),
                    List.of(like.pattern()),
                    (item, pattern) -> item instanceof JsonString string
                            ? like.regex().occursIn(string.value(), call::checkCancelled)
                            : null);
        }
        Binary binary = (Binary) node;
        Operator operator = binary.operator();
        return anyPair(
                collect(binary.left(), true, new ArrayList<>()),
                collect(binary.right(), operator != Operator.STARTS_WITH, new ArrayList<>()),
                (a, b) -> compare(operator, a, b));
    }

    /** Tests whether any pair matches. An unknown result prevails in strict mode, and a match in lax mode. */
    private @Nullable Boolean anyPair(
            List<Object> left, List<Object> right, BiFunction<Object, Object, @Nullable Boolean> test) {
        Boolean result = false;
        for (Object a : left) {
            for (Object b : right) {
                call.checkCancelled();
                Boolean match = test.apply(a, b);
                if (match == null ? !lax : match && lax) {
                    return match;
                }
                result = Boolean.FALSE.equals(match) ? result : match;
            }
        }
        return result;
    }

    private @Nullable Boolean compare(Operator operator, Object a, Object b) {
        if (operator == Operator.STARTS_WITH) {
            return a instanceof JsonString whole && b instanceof JsonString prefix
                    ? whole.value().startsWith(prefix.value())
                    : null;
        }
        if (a instanceof JsonNull != b instanceof JsonNull) {
            return operator == Operator.NOT_EQUAL;
        }
        Integer order = order(a, b);
        if (order == null) {
            return null;
        }
        return switch (operator) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case LESS_OR_EQUAL -> order <= 0;
            case GREATER -> order > 0;
            default -> order >= 0;
        };
    }

    private @Nullable Integer order(Object a, Object b) {
        if (a instanceof JsonNumber x && b instanceof JsonNumber y) {
            return x.value().compareTo(y.value());
        }
        if (a instanceof JsonString x && b instanceof JsonString y) {
            return SqlType.TEXT.compare(x.value(), y.value());
        }
        if (a instanceof JsonBoolean x && b instanceof JsonBoolean y) {
            return Boolean.compare(x.value(), y.value());
        }
        if (a instanceof DateTimeItem x && b instanceof DateTimeItem y) {
            return x.compare(y, zone);
        }
        return a instanceof JsonNull ? 0 : null;
    }
}
