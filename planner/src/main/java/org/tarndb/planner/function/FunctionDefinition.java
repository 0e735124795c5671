package org.tarndb.planner.function;

import java.util.stream.Collectors;
import org.tarndb.planner.function.Declarations.Declaration;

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
    private final Declaration declaration;

    FunctionDefinition(Signature signature, Declaration declaration) {
        this.signature = signature;
        this.declaration = declaration;
    }

    Signature signature() {
        return signature;
    }

    FunctionDefinition withSignature(Signature other) {
        return new FunctionDefinition(other, declaration);
    }

    public Kind kind() {
        return declaration.kind;
    }

    /** Returns the implementation, whose type depends on the {@link #kind}. */
    public <T> T implementation(Class<T> type) {
        return type.cast(declaration.implementation);
    }

    /** Returns whether the name is a symbol that is written before or between the operands. */
    public boolean isOperator() {
        return Signature.isOperator(sqlName());
    }

    boolean isComparison() {
        return declaration.implementation instanceof Intrinsic intrinsic && intrinsic.isComparison();
    }

    @Override
    public String sqlName() {
        return signature.name();
    }

    @Override
    public NullPolicy nullPolicy() {
        return declaration.nullPolicy;
    }

    @Override
    public Input input() {
        return declaration.input;
    }

    @Override
    public Volatility volatility() {
        return declaration.volatility;
    }

    /** Returns the name and the parameter types, which identify the overload. */
    @Override
    public String toString() {
        return signature.parameters().stream()
                .map(parameter -> parameter.type().toString())
                .collect(Collectors.joining(", ", sqlName() + "(", ")"));
    }
}
