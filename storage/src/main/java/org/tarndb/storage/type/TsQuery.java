package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A {@code tsquery} or a part of one: a lexeme, or an operator with its operands. Immutable.
 *
 * <p>The nesting is limited, so code may recurse into operands. The exception is a chain such as {@code a | b | c}
 * outside a phrase, which can have any length and must be read with {@link #operands} or a loop.
 */
public final class TsQuery {
    /** The kinds of nodes. The ordinal of an operator is its code in PostgreSQL's binary format. */
    public enum Kind {
        LEXEME(5),
        NOT(4),
        AND(2),
        OR(1),
        PHRASE(3),
        EMPTY(5);

        final int precedence;

        Kind(int precedence) {
            this.precedence = precedence;
        }
    }

    /** The query without lexemes, which matches nothing. It is never an operand. */
    public static final TsQuery EMPTY = new TsQuery(Kind.EMPTY, new byte[0], 0, false, null, null);

    public static final int MAX_DISTANCE = TsVector.MAX_POSITION + 1;

    static final int NODE_BYTES = 64;

    private static final int MAX_NESTING = 1000;

    private final Kind kind;
    private final byte[] lexeme;

    /** The weights of a lexeme, or the distance of a phrase. */
    private final int argument;

    private final boolean prefix;
    private final @Nullable TsQuery left;
    private final @Nullable TsQuery right;
    private final int size;
    private final int lexemeBytes;
    private final int height;
    private final int nesting;

    private TsQuery(
            Kind kind, byte[] lexeme, int argument, boolean prefix, @Nullable TsQuery left, @Nullable TsQuery right) {
        this.kind = kind;
        this.lexeme = lexeme;
        this.argument = argument;
        this.prefix = prefix;
        this.left = left;
        this.right = right;
        if (right == null) {
            size = kind == Kind.EMPTY ? 0 : 1;
            lexemeBytes = lexeme.length + size;
            height = 0;
            nesting = 0;
            return;
        }
        TsQuery first = left == null ? EMPTY : left;
        size = 1 + first.size + right.size;
        lexemeBytes = first.lexemeBytes + right.lexemeBytes;
        height = 1 + Math.max(first.height, right.height);
        nesting = kind == Kind.PHRASE
                ? height
                : Math.max(first.nesting + (first.kind == kind ? 0 : 1), right.nesting + 1);
        if (nesting > MAX_NESTING) {
            throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "tsquery is nested too deeply");
        }
        if (lexemeBytes > TsVector.MAX_DATA_BYTES) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "value is too big in tsquery");
        }
        ResultSize.checkHeapBytes((long) size * NODE_BYTES);
    }

    /**
     * Creates a query for one lexeme.
     *
     * @param lexeme UTF-8 bytes, which must not change
     * @param weights a bit for each weight that matches, or 0 for all
     */
    public static TsQuery lexeme(byte[] lexeme, int weights, boolean prefix) {
        TsVector.Builder.checkLength(lexeme);
        return new TsQuery(Kind.LEXEME, lexeme, weights, prefix, null, null);
    }

    public static TsQuery not(TsQuery operand) {
        return operand.isEmpty() ? operand : new TsQuery(Kind.NOT, EMPTY.lexeme, 0, false, null, operand);
    }

    /** Combines two queries with AND, OR or PHRASE. If one is empty, the result is the other. */
    public static TsQuery of(Kind operator, TsQuery left, TsQuery right, int distance) {
        if (left.isEmpty() || right.isEmpty()) {
            return left.isEmpty() ? right : left;
        }
        return new TsQuery(operator, EMPTY.lexeme, operator == Kind.PHRASE ? distance : 0, false, left, right);
    }

    /** Returns a valid phrase distance. Throws INVALID_PARAMETER_VALUE for any other. */
    public static int checkDistance(long distance) {
        if (distance < 0 || distance > MAX_DISTANCE) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "distance in phrase operator must be between 0 and " + MAX_DISTANCE);
        }
        return (int) distance;
    }

    public Kind kind() {
        return kind;
    }

    public boolean isEmpty() {
        return kind == Kind.EMPTY;
    }

    /** Returns the number of lexemes and operators. */
    public int size() {
        return size;
    }

    int lexemeBytes() {
        return lexemeBytes;
    }

    /** Returns the UTF-8 bytes of a lexeme, which the caller must not modify. */
    public byte[] lexeme() {
        return lexeme;
    }

    /** Returns a bit for each weight that a lexeme matches, or 0 if it matches all. */
    public int weights() {
        return argument;
    }

    public boolean acceptsWeight(int weight) {
        return argument == 0 || (argument >> weight & 1) != 0;
    }

    public boolean isPrefix() {
        return prefix;
    }

    /** Returns whether this lexeme matches the word between two offsets, ignoring weights. */
    public boolean matches(byte[] word, int from, int to) {
        return (prefix ? to - from >= lexeme.length : to - from == lexeme.length)
                && Arrays.equals(word, from, from + lexeme.length, lexeme, 0, lexeme.length);
    }

    public int distance() {
        return argument;
    }

    public TsQuery left() {
        return Objects.requireNonNull(left);
    }

    /** Returns the right operand, which is the only one of NOT. */
    public TsQuery right() {
        return Objects.requireNonNull(right);
    }

    /** Returns the operands of a chain of the same binary operator, from left to right. */
    public List<TsQuery> operands() {
        List<TsQuery> operands = new ArrayList<>();
        TsQuery node = this;
        for (; node.kind == kind; node = node.left()) {
            operands.add(node.right());
        }
        operands.add(node);
        Collections.reverse(operands);
        return operands;
    }

    /** Returns all nodes in PostgreSQL's order: an operator, its right operand, and then its left one. */
    public List<TsQuery> nodes() {
        List<TsQuery> nodes = new ArrayList<>(size);
        Deque<TsQuery> pending = new ArrayDeque<>(isEmpty() ? List.of() : List.of(this));
        while (!pending.isEmpty()) {
            TsQuery node = pending.pop();
            nodes.add(node);
            if (node.left != null) {
                pending.push(node.left);
            }
            if (node.right != null) {
                pending.push(node.right);
            }
        }
        return nodes;
    }

    /** Returns the lexeme nodes from right to left. */
    public List<TsQuery> lexemes() {
        List<TsQuery> nodes = nodes();
        nodes.removeIf(node -> node.kind != Kind.LEXEME);
        return nodes;
    }

    /** Returns PostgreSQL's binary format, which is also the row encoding. */
    byte[] encoding() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TsScanner.write(out, size, Integer.BYTES);
        for (TsQuery node : nodes()) {
            if (node.kind == Kind.LEXEME) {
                out.writeBytes(new byte[] {1, (byte) node.argument, (byte) (node.prefix ? 1 : 0)});
                out.writeBytes(node.lexeme);
                out.write(0);
            } else {
                out.writeBytes(new byte[] {2, (byte) node.kind.ordinal()});
                TsScanner.write(out, node.argument, node.kind == Kind.PHRASE ? Short.BYTES : 0);
            }
        }
        return out.toByteArray();
    }

    /** Compares all details, unlike SQL equality, which ignores weights and prefixes. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof TsQuery that && size == that.size && Arrays.equals(encoding(), that.encoding()));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoding());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        print(text, 0);
        return text.toString();
    }

    private void print(StringBuilder text, int minPrecedence) {
        boolean parenthesized = kind.precedence < minPrecedence;
        text.append(parenthesized ? "( " : "");
        switch (kind) {
            case EMPTY -> {}
            case LEXEME -> {
                TsScanner.appendQuoted(text, Utf8.decode(lexeme, 0, lexeme.length));
                text.append(prefix ? ":*" : argument != 0 ? ":" : "");
                for (int weight = 3; weight >= 0 && argument != 0; weight--) {
                    text.append(acceptsWeight(weight) ? TsVector.WEIGHTS.charAt(weight) : "");
                }
            }
            case NOT -> right().print(text.append('!'), kind.precedence);
            case PHRASE -> {
                left().print(text, kind.precedence);
                right().print(text.append(argument == 1 ? " <-> " : " <" + argument + "> "), kind.precedence + 1);
            }
            case AND, OR -> {
                String separator = "";
                for (TsQuery operand : operands()) {
                    operand.print(text.append(separator), kind.precedence);
                    separator = kind == Kind.AND ? " & " : " | ";
                }
            }
        }
        text.append(parenthesized ? " )" : "");
    }

    /**
     * Parses the syntax of {@code tsquery}.
     *
     * @param normalizer returns the replacement for each lexeme, which is {@link #EMPTY} for a stop word
     */
    public static TsQuery parse(String text, Function<Operand, TsQuery> normalizer) {
        TsScanner in = new TsScanner(text, TypeKind.TSQUERY);
        if (!in.skipSpaces()) {
            return EMPTY;
        }
        Builder builder = new Builder();
        int open = 0;
        while (true) {
            if (!in.skipSpaces() || in.peek() == ':') {
                throw in.syntaxError();
            } else if (in.accept('!')) {
                builder.not();
                continue;
            } else if (in.accept('(')) {
                builder.open();
                open++;
                continue;
            }
            builder.operand(normalizer.apply(readOperand(in)));
            for (; in.skipSpaces() && open > 0 && in.accept(')'); open--) {
                builder.close();
            }
            if (!in.skipSpaces() && open == 0) {
                return builder.build();
            }
            readOperator(in, builder);
        }
    }

    /** A lexeme before normalization. */
    public record Operand(String text, int weights, boolean prefix) {}

    private static Operand readOperand(TsScanner in) {
        String word = in.word();
        int weights = 0;
        boolean prefix = false;
        for (boolean labeled = in.accept(':'); labeled; ) {
            int weight = in.weight();
            labeled = weight >= 0 || in.accept('*');
            weights |= weight >= 0 ? 1 << weight : 0;
            prefix |= labeled && weight < 0;
        }
        return new Operand(word, weights, prefix);
    }

    private static void readOperator(TsScanner in, Builder builder) {
        if (in.accept('&')) {
            builder.operator(Kind.AND, 0);
        } else if (in.accept('|')) {
            builder.operator(Kind.OR, 0);
        } else {
            in.expect('<');
            builder.operator(Kind.PHRASE, in.accept('-') ? 1 : checkDistance(in.number()));
            in.expect('>');
        }
    }

    /**
     * A collector of operands and operators in infix order. An empty operand stands for a stop word: it disappears,
     * but the words around it in a phrase keep their distance. Not thread-safe.
     */
    public static final class Builder {
        /** An operand, with the distances to the stop words at its ends. Both are its width if it is empty. */
        private record Padded(TsQuery query, int before, int after) {}

        /** An operator that awaits its right operand. EMPTY stands for an opening parenthesis. */
        private record Pending(Kind kind, int distance) {}

        private final Deque<Padded> operands = new ArrayDeque<>();
        private final Deque<Pending> operators = new ArrayDeque<>();

        public void operand(TsQuery query) {
            operands.push(new Padded(query, 0, 0));
        }

        public void not() {
            push(Kind.NOT, 0);
        }

        public void operator(Kind kind, int distance) {
            reduce(kind.precedence);
            push(kind, distance);
        }

        void open() {
            push(Kind.EMPTY, 0);
        }

        void close() {
            reduce(0);
            operators.pop();
        }

        private void push(Kind kind, int distance) {
            if (operators.size() > 2 * MAX_NESTING) {
                throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "tsquery is nested too deeply");
            }
            operators.push(new Pending(kind, distance));
        }

        public TsQuery build() {
            reduce(0);
            return operands.isEmpty() ? EMPTY : operands.pop().query;
        }

        private void reduce(int minPrecedence) {
            while (!operators.isEmpty()
                    && operators.element().kind != Kind.EMPTY
                    && operators.element().kind.precedence >= minPrecedence) {
                Pending operator = operators.pop();
                Padded right = operands.pop();
                operands.push(
                        operator.kind == Kind.NOT
                                ? new Padded(TsQuery.not(right.query), right.before, right.after)
                                : combine(operator, operands.pop(), right));
            }
        }

        private static Padded combine(Pending operator, Padded left, Padded right) {
            boolean noLeft = left.query.isEmpty();
            boolean noRight = right.query.isEmpty();
            int gap = Math.min(left.after + operator.distance + right.before, Short.MAX_VALUE);
            TsQuery query = of(operator.kind, left.query, right.query, gap);
            if (operator.kind == Kind.PHRASE) {
                return new Padded(query, noLeft ? gap : left.before, noRight ? gap : right.after);
            }
            if (noLeft && noRight) {
                return left.before > right.before ? left : right;
            }
            return noLeft ? right : noRight ? left : new Padded(query, 0, 0);
        }
    }
}
