package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.SqlType;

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
    private final AtomicReference<@Nullable FunctionDefinition> spread = new AtomicReference<>();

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
        ScalarFunction call = a -> a.context().statements().call(routine, a.toArray(), null);
        Declaration declaration = new Declaration(stored.returnsSet() ? Kind.SET_RETURNING : Kind.SCALAR, "", "", call);
        declaration.nullPolicy = stored.attributes().strict() ? NullPolicy.STRICT_NULLABLE : NullPolicy.NULLABLE;
        declaration.volatility = stored.volatility();
        declaration.input = Input.SESSION;
        return new FunctionDefinition(
                new Signature(
                        Identifiers.quote(stored.name().schema()) + "."
                                + Identifiers.quote(stored.name().name()),
                        List.of(),
                        0,
                        false,
                        List.of()),
                declaration,
                routine);
    }

    /** Returns the variant of a variadic function whose last argument is an array of its remaining ones, or null. */
    @Nullable
    FunctionDefinition withSpreadArray() {
        if (!signature.variadic() || kind() != Kind.SCALAR) {
            return null;
        }
        if (spread.get() == null) {
            Declaration variant = new Declaration(Kind.SCALAR, "", "", (ScalarFunction) this::applySpread);
            variant.nullPolicy = NullPolicy.NULLABLE;
            variant.volatility = declaration.volatility;
            variant.input = declaration.input;
            variant.isProvided = isUserDefined();
            spread.compareAndSet(null, new FunctionDefinition(signature, variant));
        }
        return spread.get();
    }

    private @Nullable Object applySpread(Arguments packed) {
        int last = packed.count() - 1;
        if (packed.isNull(last) && !sqlName().equals("format")) {
            return null;
        }
        List<@Nullable Object> values =
                new ArrayList<>(Arrays.asList(packed.toArray()).subList(0, last));
        values.addAll(packed.isNull(last) ? List.of() : SqlType.elements(packed.value(last)));
        List<SqlType> types = IntStream.range(0, values.size())
                .mapToObj(i -> i < last ? packed.type(i) : packed.type(last).element())
                .toList();
        Arguments arguments = new Arguments(types, packed.resultType(), packed.context());
        for (int i = 0; i < values.size(); i++) {
            arguments.set(i, values.get(i));
        }
        return nullPolicy().isStrict() && values.contains(null)
                ? null
                : implementation(ScalarFunction.class).apply(arguments);
    }

    /** Returns the stored function, or null for a built-in one. */
    public @Nullable Routine routine() {
        return routine;
    }

    /** Returns whether this is a stored function, or a Java function of the application that is in no extension. */
    public boolean isUserDefined() {
        return routine != null || (declaration.isProvided && declaration.extension == null);
    }

    /** Returns the name of the extension that declares the function, or null. */
    public @Nullable String extension() {
        return declaration.extension;
    }

    /** Returns the declared pseudotype of an argument, or null if it has another type. */
    public @Nullable PseudoType pseudoTypeOf(int argument) {
        return signature.typeOf(argument) instanceof DeclaredType.Pseudo pseudo
                ? PseudoType.find(pseudo.name().toLowerCase(Locale.ROOT))
                : null;
    }

    public boolean ordersArguments() {
        return declaration.ordersArguments
                || declaration.implementation == AggregateFunction.MIN
                || declaration.implementation == AggregateFunction.MAX;
    }

    @Override
    public boolean isRandom() {
        return declaration.random || Function.super.isRandom();
    }

    /** Returns false for a stored function, whose statements report their own side effects. */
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

    /** Returns the name of a parameter's type, in upper case for a pseudo-type. */
    public String parameterType(int position) {
        return signature().typeOf(position).toString();
    }

    /** Returns the position of a parameter, or -1 if none has the name. */
    public int positionOf(String parameter) {
        return signature().parameters().stream()
                .map(Signature.Parameter::name)
                .toList()
                .indexOf(parameter);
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
