package org.tarndb.planner.function;

import org.tarndb.storage.catalog.Volatility;

/** The operators that have vectorized evaluators and that the optimizer reasons about. Arithmetic is on numbers only. */
public enum Intrinsic implements Function {
    ADD("+"),
    SUBTRACT("-"),
    MULTIPLY("*"),
    DIVIDE("/"),
    MODULO("%"),
    EQUAL("="),
    NOT_EQUAL("<>"),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">="),
    IS_DISTINCT_FROM,
    IS_NOT_DISTINCT_FROM,
    NOT("NOT"),
    IS_NULL,
    IS_NOT_NULL,
    IS_TRUE,
    IS_NOT_TRUE,
    IS_FALSE,
    IS_NOT_FALSE;

    private final String sqlName;
    private final NullPolicy nullPolicy;

    Intrinsic(String symbol) {
        this.sqlName = symbol;
        this.nullPolicy = NullPolicy.STRICT;
    }

    Intrinsic() {
        this.sqlName = name().replace('_', ' ');
        this.nullPolicy = NullPolicy.NEVER_NULL;
    }

    @Override
    public String sqlName() {
        return sqlName;
    }

    @Override
    public NullPolicy nullPolicy() {
        return nullPolicy;
    }

    @Override
    public Volatility volatility() {
        return Volatility.IMMUTABLE;
    }

    /** Returns whether the operator is not arithmetic. */
    public boolean isTest() {
        return compareTo(EQUAL) >= 0;
    }

    public boolean isComparison() {
        return compareTo(EQUAL) >= 0 && compareTo(IS_NOT_DISTINCT_FROM) <= 0;
    }
}
