package org.tarndb.planner.function;

import java.util.stream.Collectors;

/** One overload of a function or operator in the {@link FunctionRegistry}. Immutable. */
public final class FunctionDefinition implements Function {
    /** The ways in which a function consumes and produces rows. */
    public enum Kind {
        SCALAR,
        AGGREGATE,
        ORDERED_SET_AGGREGATE,
        WINDOW,
        SET_RETURNING
    }

    private final Signature signature;
    private final Kind kind;
    private final NullPolicy nullPolicy;
    private final Volatility volatility;
    private final Object implementation;

    FunctionDefinition(
            Signature signature, Kind kind, NullPolicy nullPolicy, Volatility volatility, Object implementation) {
        this.signature = signature;
        this.kind = kind;
        this.nullPolicy = nullPolicy;
        this.volatility = volatility;
        this.implementation = implementation;
    }

    Signature signature() {
        return signature;
    }

    FunctionDefinition withSignature(Signature other) {
        return new FunctionDefinition(other, kind, nullPolicy, volatility, implementation);
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the implementation, whose type depends on the {@link #kind}. */
    public <T> T implementation(Class<T> type) {
        return type.cast(implementation);
    }

    /** Returns whether the name is a symbol that is written before or between the operands. */
    public boolean isOperator() {
        return Signature.isOperator(sqlName());
    }

    boolean isComparison() {
        return implementation instanceof Intrinsic intrinsic && intrinsic.isComparison();
    }

    @Override
    public String sqlName() {
        return signature.name();
    }

    @Override
    public NullPolicy nullPolicy() {
        return nullPolicy;
    }

    @Override
    public Volatility volatility() {
        return volatility;
    }

    /** Returns the name and the parameter types, which identify the overload. */
    @Override
    public String toString() {
        return signature.parameters().stream()
                .map(parameter -> parameter.type().toString())
                .collect(Collectors.joining(", ", sqlName() + "(", ")"));
    }
}
