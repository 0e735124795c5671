package org.tarndb.txn;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.RowExpressionCompiler;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.SqlType;

/**
 * A minimal compiler for index expressions, which replaces the planner's compiler in this module's tests. It supports
 * integer columns and literals, {@code + - * / %}, comparisons, {@code IS [NOT] NULL}, {@code AND}, {@code OR},
 * {@code NOT} and parentheses.
 */
public final class TestExpressions implements RowExpressionCompiler {
    @Override
    public RowExpression compile(TableDef table, String sql) {
        return new Parser(table, sql).parse();
    }

    /** Compiles an integer, or {@code nextval} for the next value of the environment's sequence. */
    @Override
    public VolatileDefault compileDefault(TableDef table, int ordinal, String sql, JobDef.Environment environment) {
        return (env, nextValue) -> sql.equals("nextval")
                ? nextValue.applyAsLong((SequenceDef) environment.objects().stream()
                        .filter(SequenceDef.class::isInstance)
                        .findFirst()
                        .orElseThrow())
                : Long.parseLong(sql);
    }

    /** Returns a class whose keys are the positions of the bits that are set in an integer. */
    @Override
    public OperatorClass operatorClass(IndexShape shape, int part, SqlType columnType) {
        return new OperatorClass() {
            @Override
            public String name() {
                return "bit_ops";
            }

            @Override
            public boolean accepts(SqlType type) {
                return true;
            }

            @Override
            public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
                BitSet.valueOf(new long[] {(Long) value}).stream().forEach(bit -> keys.accept(new byte[] {(byte) bit}));
            }

            @Override
            public boolean supports(OperatorClass.Operator operator) {
                return false;
            }

            @Override
            public KeyQuery query(
                    OperatorClass.Operator operator, List<Object> arguments, UnaryOperator<String> settings) {
                return KeyQuery.ALL;
            }
        };
    }

    /** An expression that evaluates to a Long, a Boolean or null. */
    private interface Node {
        @Nullable
        Object evaluate(RowLayout layout, byte[] row);
    }

    private interface Operator {
        @Nullable
        Object apply(@Nullable Object left, @Nullable Object right);
    }

    private interface LongOperator {
        Object apply(long left, long right);
    }

    private record Compiled(SqlType type, List<Integer> columns, Node node) implements RowExpression {
        @Override
        public @Nullable Object evaluate(RowLayout layout, byte[] row) {
            return node.evaluate(layout, row);
        }
    }

    private static final class Parser {
        private static final Pattern TOKEN = Pattern.compile("\\s*(\"[^\"]+\"|\\w+|<>|<=|>=|[-+*/%()=<>])\\s*");

        private final TableDef table;
        private final String sql;
        private final List<String> tokens = new ArrayList<>();
        private final TreeSet<Integer> columns = new TreeSet<>();
        private int next;
        /** The type of the most recently parsed expression. */
        private SqlType type = SqlType.INTEGER;

        Parser(TableDef table, String sql) {
            this.table = table;
            this.sql = sql;
            Matcher matcher = TOKEN.matcher(sql);
            int end = 0;
            while (matcher.find() && matcher.start() == end) {
                tokens.add(matcher.group(1));
                end = matcher.end();
            }
            if (end != sql.length()) {
                throw syntaxError();
            }
        }

        RowExpression parse() {
            Node node = or();
            if (next < tokens.size()) {
                throw syntaxError();
            }
            return new Compiled(type, List.copyOf(columns), node);
        }

        private TarnException syntaxError() {
            return new TarnException(ErrorCode.SYNTAX_ERROR, "unsupported test expression: " + sql);
        }

        private boolean accept(String token) {
            boolean found = next < tokens.size() && tokens.get(next).equalsIgnoreCase(token);
            next += found ? 1 : 0;
            return found;
        }

        private Node binary(SqlType result, Node left, Node right, Operator operator) {
            type = result;
            return (layout, row) -> operator.apply(left.evaluate(layout, row), right.evaluate(layout, row));
        }

        private Node or() {
            Node node = and();
            while (accept("OR")) {
                node = binary(SqlType.BOOLEAN, node, and(), (l, r) -> logical(l, r, true));
            }
            return node;
        }

        private Node and() {
            Node node = not();
            while (accept("AND")) {
                node = binary(SqlType.BOOLEAN, node, not(), (l, r) -> logical(l, r, false));
            }
            return node;
        }

        /** Evaluates three-valued OR if {@code dominant} is true, and AND if it is false. */
        private static @Nullable Object logical(@Nullable Object left, @Nullable Object right, boolean dominant) {
            if (left != null && (Boolean) left == dominant || right != null && (Boolean) right == dominant) {
                return dominant;
            }
            return left == null || right == null ? null : !dominant;
        }

        private Node not() {
            if (accept("NOT")) {
                Node negated = not();
                return (layout, row) -> {
                    Object value = negated.evaluate(layout, row);
                    return value == null ? null : !(Boolean) value;
                };
            }
            return comparison();
        }

        private Node comparison() {
            Node left = sum();
            if (accept("IS")) {
                boolean not = accept("NOT");
                if (!accept("NULL")) {
                    throw syntaxError();
                }
                type = SqlType.BOOLEAN;
                return (layout, row) -> (left.evaluate(layout, row) == null) != not;
            }
            for (String operator : List.of("=", "<>", "<=", ">=", "<", ">")) {
                if (accept(operator)) {
                    return integerOperator(
                            SqlType.BOOLEAN, left, sum(), (l, r) -> compare(operator, Long.compare(l, r)));
                }
            }
            return left;
        }

        private static boolean compare(String operator, int order) {
            return switch (operator) {
                case "=" -> order == 0;
                case "<>" -> order != 0;
                case "<=" -> order <= 0;
                case ">=" -> order >= 0;
                case "<" -> order < 0;
                default -> order > 0;
            };
        }

        private Node integerOperator(SqlType result, Node left, Node right, LongOperator operator) {
            return binary(
                    result, left, right, (l, r) -> l == null || r == null ? null : operator.apply((Long) l, (Long) r));
        }

        private Node sum() {
            Node node = product();
            while (true) {
                if (accept("+")) {
                    node = integerOperator(SqlType.INTEGER, node, product(), (l, r) -> inRange(l + r));
                } else if (accept("-")) {
                    node = integerOperator(SqlType.INTEGER, node, product(), (l, r) -> inRange(l - r));
                } else {
                    return node;
                }
            }
        }

        private Node product() {
            Node node = factor();
            while (true) {
                if (accept("*")) {
                    node = integerOperator(SqlType.INTEGER, node, factor(), (l, r) -> inRange(l * r));
                } else if (accept("/")) {
                    node = integerOperator(SqlType.INTEGER, node, factor(), (l, r) -> inRange(l / divisor(r)));
                } else if (accept("%")) {
                    node = integerOperator(SqlType.INTEGER, node, factor(), (l, r) -> l % divisor(r));
                } else {
                    return node;
                }
            }
        }

        private static long inRange(long value) {
            if (value != (int) value) {
                throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, value + " is out of range of INTEGER");
            }
            return value;
        }

        private static long divisor(long value) {
            if (value == 0) {
                throw new TarnException(ErrorCode.DIVISION_BY_ZERO, "division by zero");
            }
            return value;
        }

        private Node factor() {
            if (accept("(")) {
                Node node = or();
                if (!accept(")")) {
                    throw syntaxError();
                }
                return node;
            }
            if (next == tokens.size()) {
                throw syntaxError();
            }
            String token = tokens.get(next++);
            if (Character.isDigit(token.charAt(0))) {
                Long value = Long.valueOf(token);
                type = SqlType.INTEGER;
                return (layout, row) -> value;
            }
            int ordinal = table.ordinalOf(token.startsWith("\"") ? token.substring(1, token.length() - 1) : token);
            if (ordinal < 0) {
                throw syntaxError();
            }
            columns.add(ordinal);
            type = table.columns().get(ordinal).type();
            return (layout, row) -> layout.get(row, ordinal);
        }
    }
}
