package org.tarndb.parser.ast.expression;

/** PostgreSQL's operator precedence levels. Higher values bind more tightly. */
public final class Precedence {
    public static final int OR = 1;
    public static final int AND = 2;
    public static final int NOT = 3;
    public static final int TRUTH_TEST = 4;
    public static final int COMPARISON = 5;
    public static final int RANGE = 6;
    public static final int OTHER = 7;
    public static final int SUM = 8;
    public static final int PRODUCT = 9;
    public static final int POWER = 10;
    public static final int TIME_ZONE = 11;
    public static final int COLLATE = 12;
    public static final int SIGN = 13;
    public static final int PRIMARY = 14;

    private Precedence() {}

    /** Returns the level of an infix operator symbol. */
    public static int ofInfix(String operator) {
        return switch (operator) {
            case "=", "<>", "<", "<=", ">", ">=" -> COMPARISON;
            case "+", "-" -> SUM;
            case "*", "/", "%" -> PRODUCT;
            case "^" -> POWER;
            default -> OTHER;
        };
    }

    public static boolean isComparison(String operator) {
        return ofInfix(operator) == COMPARISON;
    }

    /** Returns the level of a prefix operator symbol. */
    public static int ofPrefix(String operator) {
        return ofInfix(operator) == SUM ? SIGN : OTHER;
    }

    /** Returns the level of an expression's outermost operator. */
    public static int of(Expression expression) {
        if (expression instanceof LogicalExpression logical) {
            return logical.operator() == LogicalExpression.LogicalOperator.OR ? OR : AND;
        }
        if (expression instanceof UnaryExpression unary) {
            return ofPrefix(unary.operator());
        }
        if (expression instanceof BinaryExpression binary) {
            return ofInfix(binary.operator());
        }
        if (expression instanceof IsNull
                || expression instanceof IsTruth
                || expression instanceof IsDistinctFrom
                || expression instanceof JsonExpression.IsJson) {
            return TRUTH_TEST;
        }
        if (expression instanceof Comparison
                || expression instanceof QuantifiedComparison
                || expression instanceof ArrayComparison) {
            return COMPARISON;
        }
        if (expression instanceof Between
                || expression instanceof InList
                || expression instanceof InQuery
                || expression instanceof Like) {
            return RANGE;
        }
        if (expression instanceof Collate) {
            return COLLATE;
        }
        return expression instanceof Not ? NOT : PRIMARY;
    }
}
