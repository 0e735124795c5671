package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.Function.NullPolicy;
import org.tarndb.planner.function.FunctionDefinition.Kind;
import org.tarndb.storage.catalog.Volatility;

/**
 * The collector of a library's functions. Each has a signature, a description and an implementation. Signatures use
 * lower-case names, and PostgreSQL's one-word type names and pseudo-types:
 *
 * <pre>{@code
 * lpad(text, length integer [, fill text]) -> text     parameter names, an optional parameter
 * round(numeric, scale integer = 0) -> numeric         a default value
 * concat(any...) -> text                               one or more arguments
 * ceil ceiling(T) -> T for numeric, float8             an alias, one overload per type
 * md5(text) -> text; md5(bytea) -> text                several signatures
 * ||(text, text) -> text                               an operator
 * $is_json(text) -> boolean                            an internal function, which only the binder calls
 * unnest(anyarray) -> setof anyelement                 rows of one column
 * json_each(json) -> table(key text, value json)       rows of several columns
 * }</pre>
 */
public final class Declarations {
    private final List<Declaration> declarations = new ArrayList<>();

    private Declarations() {}

    static List<Declaration> of(FunctionLibrary library) {
        Declarations collector = new Declarations();
        library.declare(collector);
        return collector.declarations;
    }

    /** Declares a scalar function or operator. By default it is immutable, and is not called if an argument is NULL. */
    public Declaration scalar(String signature, String description, ScalarFunction implementation) {
        return add(Kind.SCALAR, signature, description, implementation);
    }

    /** Declares a function that returns rows. By default it returns no rows if an argument is NULL. */
    public Declaration setReturning(String signature, String description, SetReturningFunction implementation) {
        return add(Kind.SET_RETURNING, signature, description, implementation).mayReturnNull();
    }

    /** Declares a built-in aggregate function. */
    public Declaration aggregate(String signature, String description, Object implementation) {
        return add(Kind.AGGREGATE, signature, description, implementation).acceptsNulls();
    }

    /** Declares a built-in ordered-set aggregate. Its parameters are the direct arguments, then the sort keys. */
    public Declaration orderedSetAggregate(String signature, String description, Object implementation) {
        return add(Kind.ORDERED_SET_AGGREGATE, signature, description, implementation)
                .acceptsNulls();
    }

    /** Declares a built-in window function. */
    public Declaration window(String signature, String description, Object implementation) {
        return add(Kind.WINDOW, signature, description, implementation).acceptsNulls();
    }

    public void intrinsic(String signature, String description, Intrinsic intrinsic) {
        add(Kind.SCALAR, signature, description, intrinsic);
    }

    private Declaration add(Kind kind, String signature, String description, Object implementation) {
        Declaration declaration = new Declaration(kind, signature, description, implementation);
        declarations.add(declaration);
        return declaration;
    }

    /** A declared function, whose properties can be set until {@link FunctionLibrary#declare} returns. */
    public static final class Declaration {
        final Kind kind;
        final String signature;
        final String description;
        final Object implementation;
        NullPolicy nullPolicy = NullPolicy.STRICT;
        Volatility volatility = Volatility.IMMUTABLE;
        Input input = Input.TIME_ZONE;
        boolean random;
        boolean ordersArguments;
        boolean isProvided;

        @Nullable
        String extension;

        Declaration(Kind kind, String signature, String description, Object implementation) {
            this.kind = kind;
            this.signature = signature;
            this.description = description;
            this.implementation = implementation;
        }

        /** States that the function can return NULL although no argument is NULL. */
        public Declaration mayReturnNull() {
            nullPolicy = nullPolicy.isStrict() ? NullPolicy.STRICT_NULLABLE : NullPolicy.NULLABLE;
            return this;
        }

        /** States that the function is called for NULL arguments, and can return NULL. */
        public Declaration acceptsNulls() {
            nullPolicy = NullPolicy.NULLABLE;
            return this;
        }

        /** States that the function is called for NULL arguments, and never returns NULL. */
        public Declaration neverNull() {
            nullPolicy = NullPolicy.NEVER_NULL;
            return this;
        }

        /** States that the result depends on the order of the arguments' type. */
        public Declaration ordersArguments() {
            ordersArguments = true;
            return this;
        }

        /** States that the result can change between statements, for example with the session time zone. */
        public Declaration stable() {
            return stable(Input.SESSION);
        }

        /** States that the function is stable, and reads no more than the given state. */
        public Declaration stable(Input read) {
            volatility = Volatility.STABLE;
            input = read;
            return this;
        }

        /** States that the result can change with every call, or that the function has side effects. */
        public Declaration volatileResult() {
            return volatileResult(Input.SESSION);
        }

        /** States that the function only draws random values or reads the actual time, so that jobs can call it. */
        public Declaration random() {
            random = true;
            return volatileResult(Input.LEADER);
        }

        /** States that the function is volatile, and reads no more than the given state. */
        public Declaration volatileResult(Input read) {
            volatility = Volatility.VOLATILE;
            input = read;
            return this;
        }
    }
}
