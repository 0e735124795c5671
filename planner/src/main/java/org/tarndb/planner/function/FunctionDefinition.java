package org.tarndb.planner.function;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.storage.catalog.RoutineDef;

/** One overload of a function or operator in the {@link FunctionRegistry}, or a stored function. Immutable. */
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
    private final @Nullable Routine routine;

    FunctionDefinition(Signature signature, Declaration declaration) {
        this(signature, declaration, null);
    }

    private FunctionDefinition(Signature signature, Declaration declaration, @Nullable Routine routine) {
        this.routine = routine;
        this.signature = signature;
        this.declaration = declaration;
    }

    /** Creates the definition of a stored function. Its name is qualified, so it is never taken for a built-in one. */
    static FunctionDefinition of(Routine routine) {
        RoutineDef stored = routine.definition();
        ScalarFunction call = a -> a.context().statements().call(routine, a.toArray(), null, null);
        Declaration declaration = new Declaration(stored.returnsSet() ? Kind.SET_RETURNING : Kind.SCALAR, "", "", call);
        declaration.nullPolicy = stored.attributes().strict() ? NullPolicy.STRICT_NULLABLE : NullPolicy.NULLABLE;
        declaration.volatility = Volatility.valueOf(stored.volatility().name());
        declaration.input = Input.SESSION;
        return new FunctionDefinition(
                new Signature(PgNames.qualified(stored.name()), List.of(), 0, false, List.of()), declaration, routine);
    }

    /** Returns the stored function, or null for a built-in one. */
    public @Nullable Routine routine() {
        return routine;
    }

    /** The statements of a stored function report their own side effects. */
    @Override
    public boolean hasSideEffects() {
        return routine == null && Function.super.hasSideEffects();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (routine != null && other instanceof FunctionDefinition that && routine.equals(that.routine));
    }

    @Override
    public int hashCode() {
        return routine == null
                ? System.identityHashCode(this)
                : Long.hashCode(routine.definition().id());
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
