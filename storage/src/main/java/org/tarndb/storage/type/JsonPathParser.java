package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.Regex;
import org.tarndb.storage.type.Json.JsonBoolean;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonString;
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

/** A single-use parser for the SQL/JSON path language, by precedence climbing. */
final class JsonPathParser {
    /** The limit for nested operations and consecutive steps, which keeps evaluation within a thread's stack. */
    private static final int MAX_DEPTH = 300;

    /** The canonical text adds parentheses, and must be accepted again. */
    private static final int MAX_RECURSION = 2 * MAX_DEPTH + 2;

    private static final int NODE_BYTES = 64;
    /** An upper bound for the size of a compiled regular expression, whose repetitions are expanded. */
    private static final int REPETITION_BYTES = 1 << 20;

    private static final String SPACE = " \t\n\r\f";
    private static final String DELIMITERS = SPACE + "?%$.[]{}()|&!=<>@#,*:-+/\\\"";
    private static final String REGEX_FLAGS = "ismxq";
    private static final Operator[] OPERATORS = Operator.values();
    private static final Pattern NUMBER =
            Pattern.compile(("0[xX]\\p{XDigit}(?:_?\\p{XDigit})*+|0[oO][0-7](?:_?[0-7])*+|0[bB][01](?:_?[01])*+"
                            + "|(?:(?:0|[1-9](?:_?\\d)*+)(?<point>\\.(?:#)?)?|(?<fraction>\\.#))(?<exponent>[eE][-+]?#)?")
                    .replace("#", "\\d(?:_?\\d)*+"));
    private static final Pattern CODE_POINT =
            Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|u\\{(\\p{XDigit}{1,6})})");

    private final String text;
    private final boolean limitsSize;
    private int position;
    private int recursion;
    private long heapBytes;
    private boolean usesDateTimes;

    private JsonPathParser(String text, boolean limitsSize) {
        this.text = text;
        this.limitsSize = limitsSize;
    }

    static JsonPath parse(String text) {
        return new JsonPathParser(text, true).path();
    }

    /** Parses a stored path, which must stay readable even if it exceeds the limit for new input. */
    static JsonPath parseStored(String text) {
        return new JsonPathParser(text, false).path();
    }

    private JsonPath path() {
        if (peek() == 0 && position == text.length()) {
            throw SqlType.JSONPATH.invalidInput(text);
        }
        boolean strict = !keyword("lax") && keyword("strict");
        Node root = operation(0);
        require(peek() == 0 && position == text.length());
        check(root, 0, false, false);
        return new JsonPath(strict, root, usesDateTimes);
    }

    /** Checks the depth of a tree, and that {@code @} and {@code last} have a meaning where they occur. */
    private static void check(@Nullable Node node, int depth, boolean inFilter, boolean inSubscript) {
        if (depth > MAX_DEPTH) {
            throw tooDeep();
        }
        if (node == Context.CURRENT && !inFilter) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "@ is not allowed in root expressions");
        } else if (node == Context.LAST && !inSubscript) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "LAST is allowed only in array subscripts");
        } else if (node instanceof Unary unary) {
            check(unary.operand(), depth + 1, inFilter, inSubscript);
        } else if (node instanceof LikeRegex like) {
            check(like.operand(), depth + 1, inFilter, inSubscript);
        } else if (node instanceof Binary binary) {
            for (Node operand : binary.operands()) {
                check(operand, depth + 1, inFilter, inSubscript);
            }
        } else if (node instanceof Chain chain) {
            int end = depth + chain.steps().size();
            check(chain.start(), end, inFilter, inSubscript);
            for (Step step : chain.steps()) {
                if (step instanceof Filter filter) {
                    check(filter.predicate(), end + 1, true, inSubscript);
                } else if (step instanceof Elements elements) {
                    for (Subscript subscript : elements.subscripts()) {
                        check(subscript.from(), end + 1, inFilter, true);
                        check(subscript.to(), end + 1, inFilter, true);
                    }
                }
            }
        }
    }

    /** Parses an operand and the following operators that have at least a precedence. */
    private Node operation(int precedence) {
        if (++recursion > MAX_RECURSION) {
            throw tooDeep();
        }
        reserve(NODE_BYTES);
        Node node = operators(operand(), precedence);
        recursion--;
        return node;
    }

    private Node operators(Node first, int precedence) {
        Node left = first;
        while (true) {
            Operator operator = binaryOperator(precedence);
            if (operator == Operator.STARTS_WITH) {
                Node prefix = peek() == '$' ? primary() : new Constant(new JsonString(string()));
                require(prefix != Context.ROOT);
                left = new Binary(operator, expression(left), prefix);
            } else if (operator != null) {
                Node right = operation(operator.precedence + 1);
                boolean logical = operator.precedence <= Operator.AND.precedence;
                require(left.isPredicate() == logical && right.isPredicate() == logical);
                left = new Binary(operator, left, right);
            } else if (precedence <= Operator.EQUAL.precedence && keyword("like_regex")) {
                left = likeRegex(expression(left), string(), keyword("flag") ? string() : "");
            } else {
                return left;
            }
        }
    }

    private @Nullable Operator binaryOperator(int precedence) {
        if (precedence <= Operator.EQUAL.precedence) {
            if (accept("<>")) {
                return Operator.NOT_EQUAL;
            }
            if (keyword("starts")) {
                require(keyword("with"));
                return Operator.STARTS_WITH;
            }
        }
        for (int i = 0; i < Operator.PLUS.ordinal(); i++) {
            Operator operator = OPERATORS[i];
            if (operator.precedence >= precedence && operator != Operator.STARTS_WITH && accept(operator.symbol)) {
                return operator;
            }
        }
        return null;
    }

    private Node operand() {
        if (peek() == '+' || peek() == '-') {
            Operator sign = text.charAt(position++) == '+' ? Operator.PLUS : Operator.MINUS;
            Node operand = expression(operation(sign.precedence));
            if (operand instanceof Constant constant && constant.value() instanceof JsonNumber number) {
                return sign == Operator.PLUS
                        ? operand
                        : new Constant(new JsonNumber(number.value().negate()));
            }
            return new Unary(sign, operand);
        }
        boolean negated = accept("!");
        if (keyword("exists")) {
            Node test = new Unary(Operator.EXISTS, expression(enclosed()));
            return negated ? new Unary(Operator.NOT, test) : test;
        }
        if (negated) {
            return new Unary(Operator.NOT, predicate(enclosed()));
        }
        return suffixes(peek() == '(' ? enclosed() : primary());
    }

    private Node suffixes(Node start) {
        if (start.isPredicate() && keyword("is")) {
            require(keyword("unknown"));
            return new Unary(Operator.IS_UNKNOWN, start);
        }
        List<Step> steps = new ArrayList<>(start instanceof Chain chain ? chain.steps() : List.of());
        for (Step step = step(); step != null; step = step()) {
            if (steps.size() > MAX_DEPTH) {
                throw tooDeep();
            }
            reserve(NODE_BYTES);
            steps.add(step);
        }
        return steps.isEmpty()
                ? start
                : new Chain(start instanceof Chain chain ? chain.start() : start, List.copyOf(steps));
    }

    /** Reads consecutive opening parentheses in a loop, because the canonical text has one for each operand of a chain. */
    private Node enclosed() {
        int open = 0;
        while (accept("(")) {
            open++;
        }
        require(open > 0);
        Node node = operation(0);
        require(accept(")"));
        while (--open > 0) {
            node = operators(suffixes(node), 0);
            require(accept(")"));
        }
        return node;
    }

    private Node expression(Node node) {
        require(!node.isPredicate());
        return node;
    }

    private Node predicate(Node node) {
        require(node.isPredicate());
        return node;
    }

    private Node primary() {
        if (accept("$")) {
            int start = position;
            while (isWordCharacter(position)) {
                position++;
            }
            if (position > start) {
                return new Variable(text.substring(start, position));
            }
            return text.startsWith("\"", position) ? new Variable(string()) : Context.ROOT;
        }
        if (accept("@")) {
            return Context.CURRENT;
        }
        if (keyword("last")) {
            return Context.LAST;
        }
        if (peek() == '"') {
            return new Constant(new JsonString(string()));
        }
        if (peek() == '.' || isDigit(position)) {
            return new Constant(new JsonNumber(number(false)));
        }
        String word = word();
        require(word.equals("null") || word.equals("true") || word.equals("false"));
        return new Constant(word.equals("null") ? Json.NULL : new JsonBoolean(word.equals("true")));
    }

    private @Nullable Step step() {
        if (accept("?")) {
            return new Filter(predicate(enclosed()));
        }
        if (accept("[")) {
            Step step = accept("*") ? Wildcard.ELEMENTS : subscripts();
            require(accept("]"));
            return step;
        }
        if (!accept(".")) {
            return null;
        }
        if (accept("**")) {
            return descendants();
        }
        if (accept("*")) {
            return Wildcard.MEMBERS;
        }
        if (peek() == '"') {
            return new Member(string());
        }
        require(!isDigit(position));
        String name = word();
        return accept("(") ? methodCall(name) : new Member(name);
    }

    private Step subscripts() {
        List<Subscript> subscripts = new ArrayList<>();
        do {
            subscripts.add(new Subscript(expression(operation(0)), keyword("to") ? expression(operation(0)) : null));
        } while (accept(","));
        return new Elements(List.copyOf(subscripts));
    }

    private Step descendants() {
        if (!accept("{")) {
            return new Descendants(0, JsonPath.LAST_LEVEL);
        }
        int first = level();
        int last = keyword("to") ? level() : first;
        require(accept("}"));
        return new Descendants(first, last);
    }

    private int level() {
        return keyword("last")
                ? JsonPath.LAST_LEVEL
                : ((Long) SqlType.INTEGER.convert(number(true), SqlType.NUMERIC, ZoneOffset.UTC)).intValue();
    }

    private Step methodCall(String name) {
        for (Method method : Method.values()) {
            if (method.name().equalsIgnoreCase(name)) {
                usesDateTimes |= method.returnsDateTime();
                List<Json> arguments = peek() == ')' ? List.of() : arguments(method);
                require(accept(")"));
                return new MethodCall(method, arguments);
            }
        }
        throw syntaxError();
    }

    private List<Json> arguments(Method method) {
        return switch (method) {
            case DATETIME -> List.of(new JsonString(string()));
            case TIME, TIME_TZ, TIMESTAMP, TIMESTAMP_TZ -> List.of(new JsonNumber(number(true)));
            case DECIMAL -> {
                Json precision = signedInteger();
                yield accept(",") ? List.of(precision, signedInteger()) : List.of(precision);
            }
            default -> throw syntaxError();
        };
    }

    private Json signedInteger() {
        return new JsonNumber(!accept("+") && accept("-") ? number(true).negate() : number(true));
    }

    private Node likeRegex(Node operand, String pattern, String flags) {
        if (!flags.chars().allMatch(flag -> REGEX_FLAGS.indexOf(flag) >= 0)) {
            throw syntaxError().withDetail("The flags of like_regex are i, s, m, x and q.");
        }
        if (flags.contains("x") && !flags.contains("q")) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "the flag x of like_regex is not supported");
        }
        reserve(pattern.contains("{") ? REPETITION_BYTES : 4L * NODE_BYTES * pattern.length());
        String lines = flags.contains("s") ? (flags.contains("m") ? "w" : "s") : (flags.contains("m") ? "n" : "p");
        Regex regex = Regex.compile(
                pattern, (flags.contains("i") ? "i" : "") + (flags.contains("q") ? "q" : lines), Regex.Classes.UNICODE);
        StringBuilder ordered = new StringBuilder();
        REGEX_FLAGS.chars().filter(flag -> flags.indexOf(flag) >= 0).forEach(ordered::appendCodePoint);
        return new LikeRegex(operand, pattern, ordered.toString(), regex);
    }

    // Tokens

    private BigDecimal number(boolean integer) {
        peek();
        Matcher token = NUMBER.matcher(text).region(position, text.length());
        require(token.lookingAt() && !isWordCharacter(token.end()));
        require(!integer
                || (token.group("point") == null
                        && token.group("fraction") == null
                        && token.group("exponent") == null));
        position = token.end();
        BigDecimal value = Numbers.round(Numbers.parse(token.group(), SqlType.NUMERIC), SqlType.NUMERIC);
        reserve(4L * (value.precision() + value.scale()));
        return value;
    }

    private String string() {
        require(accept("\""));
        StringBuilder value = new StringBuilder();
        while (!text.startsWith("\"", position)) {
            readCharacter(value);
        }
        position++;
        return checked(value);
    }

    private String word() {
        StringBuilder value = new StringBuilder();
        while (isWordCharacter(position) || text.startsWith("\\", position)) {
            readCharacter(value);
        }
        require(!value.isEmpty());
        return checked(value);
    }

    private void readCharacter(StringBuilder value) {
        require(position < text.length());
        char c = text.charAt(position++);
        if (c != '\\') {
            value.append(c);
            return;
        }
        require(position < text.length() && text.charAt(position) != '\n');
        c = text.charAt(position++);
        if (c != 'x' && c != 'u') {
            int control = "bfnrtv".indexOf(c);
            value.append(control < 0 ? c : "\b\f\n\r\t\013".charAt(control));
            return;
        }
        Matcher escape = CODE_POINT.matcher(text).region(position - 2, text.length());
        require(escape.lookingAt());
        int codePoint =
                Integer.parseInt(escape.group(escape.group(1) != null ? 1 : escape.group(2) != null ? 2 : 3), 16);
        require(Character.isValidCodePoint(codePoint));
        position = escape.end();
        value.appendCodePoint(codePoint);
    }

    private String checked(StringBuilder value) {
        reserve(4L * value.length());
        return JsonText.checkString(value.toString(), SqlType.JSONPATH);
    }

    private boolean keyword(String word) {
        peek();
        int end = position + word.length();
        boolean found = text.regionMatches(true, position, word, 0, word.length()) && !isWordCharacter(end);
        position = found ? end : position;
        return found;
    }

    private boolean accept(String symbol) {
        boolean found = peek() == symbol.charAt(0) && text.startsWith(symbol, position);
        position += found ? symbol.length() : 0;
        return found;
    }

    /** Skips white space and comments, and returns the next character, or 0 at the end. */
    private char peek() {
        while (position < text.length()) {
            if (SPACE.indexOf(text.charAt(position)) >= 0) {
                position++;
            } else if (text.startsWith("/*", position)) {
                int end = text.indexOf("*/", position + 2);
                require(end >= 0);
                position = end + 2;
            } else {
                return text.charAt(position);
            }
        }
        return 0;
    }

    private boolean isWordCharacter(int index) {
        return index < text.length() && DELIMITERS.indexOf(text.charAt(index)) < 0;
    }

    private boolean isDigit(int index) {
        return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
    }

    private void reserve(long bytes) {
        heapBytes += bytes;
        if (limitsSize) {
            ResultSize.checkHeapBytes(heapBytes);
        }
    }

    private void require(boolean condition) {
        if (!condition) {
            throw syntaxError();
        }
    }

    private TarnException syntaxError() {
        String place = position < text.length() ? "or near " + Casts.quote(text.substring(position)) : "end";
        return new TarnException(ErrorCode.SYNTAX_ERROR, "syntax error at " + place + " of jsonpath input");
    }

    private static TarnException tooDeep() {
        return new TarnException(
                ErrorCode.STATEMENT_TOO_COMPLEX, "jsonpath is nested more than " + MAX_DEPTH + " levels deep");
    }
}
