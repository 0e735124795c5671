package org.tarndb.storage.type;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.Regex;

/** An immutable SQL/JSON path. Paths are equal if their canonical text, which {@code toString} returns, is equal. */
public final class JsonPath {
    /** The level that {@code last} stands for in {@code .**{m to n}}. */
    public static final int LAST_LEVEL = -1;

    /** An expression, which yields a sequence of items, or a predicate, which is true, false or unknown. */
    public sealed interface Node {
        default boolean isPredicate() {
            return false;
        }
    }

    /** The values of {@code $}, {@code @} and {@code last}. */
    public enum Context implements Node {
        ROOT,
        CURRENT,
        LAST
    }

    public record Constant(Json value) implements Node {}

    public record Variable(String name) implements Node {}

    /** The steps that are applied to each item of {@code start}, which is not itself a chain. */
    public record Chain(Node start, List<Step> steps) implements Node {}

    public record Unary(Operator operator, Node operand) implements Node {
        @Override
        public boolean isPredicate() {
            return operator != Operator.PLUS && operator != Operator.MINUS;
        }
    }

    public record Binary(Operator operator, Node left, Node right) implements Node {
        @Override
        public boolean isPredicate() {
            return operator.precedence <= Operator.EQUAL.precedence;
        }

        public boolean isLogical() {
            return operator == Operator.AND || operator == Operator.OR;
        }

        /** Returns the operands. A chain such as {@code a || b || c} can be too long for recursion, so it is flattened. */
        public List<Node> operands() {
            Deque<Node> operands = new ArrayDeque<>(2);
            Binary link = this;
            while (isLogical() && link.left instanceof Binary next && next.operator == operator) {
                operands.push(link.right);
                link = next;
            }
            operands.push(link.right);
            operands.push(link.left);
            return List.copyOf(operands);
        }
    }

    public record LikeRegex(Node operand, String pattern, String flags, Regex regex) implements Node {
        @Override
        public boolean isPredicate() {
            return true;
        }
    }

    /** The operators. Each binary one precedes those whose symbols are prefixes of its own. */
    public enum Operator {
        OR("||", 0),
        AND("&&", 1),
        EQUAL("==", 2),
        NOT_EQUAL("!=", 2),
        LESS_OR_EQUAL("<=", 2),
        GREATER_OR_EQUAL(">=", 2),
        LESS("<", 2),
        GREATER(">", 2),
        STARTS_WITH("starts with", 2),
        ADD("+", 3),
        SUBTRACT("-", 3),
        MULTIPLY("*", 4),
        DIVIDE("/", 4),
        REMAINDER("%", 4),
        PLUS("+", 5),
        MINUS("-", 5),
        NOT("!", 6),
        EXISTS("exists ", 6),
        IS_UNKNOWN(" is unknown", 6);

        final String symbol;
        final int precedence;

        Operator(String symbol, int precedence) {
            this.symbol = symbol;
            this.precedence = precedence;
        }

        @Override
        public String toString() {
            return symbol;
        }
    }

    /** An accessor, a filter or a method call. */
    public sealed interface Step {}

    /** The accessors {@code .*} and {@code [*]}. */
    public enum Wildcard implements Step {
        MEMBERS,
        ELEMENTS
    }

    public record Member(String name) implements Step {}

    public record Elements(List<Subscript> subscripts) implements Step {}

    public record Subscript(Node from, @Nullable Node to) {}

    /** The accessor {@code .**}. The item itself has level 0. */
    public record Descendants(int firstLevel, int lastLevel) implements Step {}

    public record Filter(Node predicate) implements Step {}

    public record MethodCall(Method method, List<Json> arguments) implements Step {}

    /** The item methods. Those from DATETIME on return dates and times. */
    public enum Method {
        TYPE,
        SIZE,
        KEYVALUE,
        BOOLEAN,
        STRING,
        ABS,
        FLOOR,
        CEILING,
        DOUBLE,
        INTEGER,
        BIGINT,
        NUMBER,
        DECIMAL,
        DATETIME,
        DATE,
        TIME,
        TIME_TZ,
        TIMESTAMP,
        TIMESTAMP_TZ;

        public boolean returnsDateTime() {
            return compareTo(DATETIME) >= 0;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final boolean strict;
    private final Node root;
    private final boolean usesDateTimes;
    private final String text;

    JsonPath(boolean strict, Node root, boolean usesDateTimes) {
        this.strict = strict;
        this.root = root;
        this.usesDateTimes = usesDateTimes;
        StringBuilder out = new StringBuilder(strict ? "strict " : "");
        print(out, root, true);
        this.text = out.toString();
    }

    /**
     * Parses a path.
     *
     * @throws TarnException SYNTAX_ERROR if it is malformed, or STATEMENT_TOO_COMPLEX if it is nested too deeply
     */
    public static JsonPath parse(String text) {
        return JsonPathParser.parse(text);
    }

    public boolean isStrict() {
        return strict;
    }

    public Node root() {
        return root;
    }

    /** Returns whether the path calls a method that returns a date or a time. */
    public boolean usesDateTimes() {
        return usesDateTimes;
    }

    /** Prints a node, in parentheses if it is an operation and {@code enclose} is true. */
    private static void print(StringBuilder out, Node node, boolean enclose) {
        if (node instanceof Context context) {
            out.append(context == Context.ROOT ? "$" : context == Context.CURRENT ? "@" : "last");
        } else if (node instanceof Constant constant) {
            out.append(constant.value);
        } else if (node instanceof Variable variable) {
            out.append('$').append(JsonText.quote(variable.name));
        } else if (node instanceof Chain chain) {
            printChain(out, chain);
        } else if (node instanceof Unary test && test.isPredicate()) {
            boolean postfix = test.operator == Operator.IS_UNKNOWN;
            print(out.append(postfix ? "" : test.operator).append('('), test.operand, false);
            out.append(')').append(postfix ? test.operator : "");
        } else {
            printOperation(out.append(enclose ? "(" : ""), node);
            out.append(enclose ? ")" : "");
        }
    }

    private static void printOperation(StringBuilder out, Node node) {
        if (node instanceof Unary sign) {
            printOperand(out.append(sign.operator), sign.operand, sign.operator);
        } else if (node instanceof Binary binary) {
            List<Node> operands = binary.operands();
            printOperand(out.append("(".repeat(operands.size() - 2)), operands.get(0), binary.operator);
            for (int i = 1; i < operands.size(); i++) {
                out.append(i > 1 ? ") " : " ").append(binary.operator).append(' ');
                printOperand(out, operands.get(i), binary.operator);
            }
        } else if (node instanceof LikeRegex like) {
            print(out, like.operand, true);
            out.append(" like_regex ").append(JsonText.quote(like.pattern));
            out.append(like.flags.isEmpty() ? "" : " flag " + JsonText.quote(like.flags));
        }
    }

    private static void printOperand(StringBuilder out, Node operand, Operator parent) {
        Operator own = operand instanceof Binary binary
                ? binary.operator
                : operand instanceof Unary unary ? unary.operator : Operator.NOT;
        print(out, operand, own.precedence <= parent.precedence);
    }

    /** Always encloses an operation before a step. PostgreSQL sometimes does not, which changes the meaning. */
    private static void printChain(StringBuilder out, Chain chain) {
        boolean enclose = chain.start instanceof Constant constant
                ? constant.value instanceof Json.JsonNumber
                : !(chain.start instanceof Context || chain.start instanceof Variable);
        print(out.append(enclose ? "(" : ""), chain.start, false);
        out.append(enclose ? ")" : "");
        chain.steps.forEach(step -> printStep(out, step));
    }

    private static void printStep(StringBuilder out, Step step) {
        if (step instanceof Member member) {
            out.append('.').append(JsonText.quote(member.name));
        } else if (step instanceof Wildcard) {
            out.append(step == Wildcard.MEMBERS ? ".*" : "[*]");
        } else if (step instanceof Filter filter) {
            print(out.append("?("), filter.predicate, false);
            out.append(')');
        } else if (step instanceof MethodCall call) {
            out.append('.').append(call.method);
            out.append(call.arguments.stream().map(Json::toString).collect(Collectors.joining(",", "(", ")")));
        } else if (step instanceof Descendants any) {
            String levels =
                    level(any.firstLevel) + (any.firstLevel == any.lastLevel ? "" : " to " + level(any.lastLevel));
            out.append(".**").append(levels.equals("0 to last") ? "" : "{" + levels + "}");
        } else if (step instanceof Elements elements) {
            char separator = '[';
            for (Subscript subscript : elements.subscripts) {
                print(out.append(separator), subscript.from, false);
                if (subscript.to != null) {
                    print(out.append(" to "), subscript.to, false);
                }
                separator = ',';
            }
            out.append(']');
        }
    }

    private static String level(int level) {
        return level == LAST_LEVEL ? "last" : Integer.toString(level);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonPath that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
