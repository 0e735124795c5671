package org.tarndb.planner.function;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;

/** A language for functions and procedures. Implementations are stateless. */
public interface RoutineLanguage {

    /** Checks the body of a new routine. Throws SYNTAX_ERROR or another error of the language. */
    void validate(RoutineDef definition, EvaluationContext context);

    /**
     * Compiles a routine for one session, which keeps the result until the catalog changes.
     *
     * @param literals maps the position of a statement in the body to its kept literals, which survive recompilation
     */
    Body compile(Routine routine, IntFunction<KeptLiterals> literals, EvaluationContext context);

    /** A compiled routine. It belongs to one session, and must be re-entrant. */
    @FunctionalInterface
    interface Body {

        /**
         * Runs the routine, and returns a value of its {@linkplain Routine#result result type}. A trigger function
         * returns a row or null. The result of a set-returning or {@code void} routine is ignored. The body must check
         * the domains of the values and rows that it returns, because the caller does not.
         */
        @Nullable
        Object invoke(Invocation call);

        /** Starts a set-returning routine. Returns the rows that are computed on demand, or null. */
        default @Nullable PendingRows open(Invocation call) {
            invoke(call);
            return null;
        }
    }

    /** The rows of a set that have not been computed yet. */
    record PendingRows(BooleanSupplier next, Runnable close) {
        /** Passes one more row to {@link Invocation#rows}, or returns false at the end. */
        public boolean advance() {
            return next.getAsBoolean();
        }
    }

    /**
     * One call of a routine.
     *
     * @param arguments the value of each input parameter, in an array that the body may keep
     * @param context the context of the calling statement, with the settings and the user of the routine
     * @param rows receives each row of a set as one value of the result type
     */
    record Invocation(
            @Nullable Object[] arguments,
            EvaluationContext context,
            @Nullable Consumer<@Nullable Object> rows,
            @Nullable TriggerData trigger) {}

    /**
     * The event for which a trigger function is called.
     *
     * @param when BEFORE, AFTER or INSTEAD OF
     * @param level ROW or STATEMENT
     * @param operation INSERT, UPDATE, DELETE or TRUNCATE
     * @param transitionTables the rows of each name in the REFERENCING clause
     */
    record TriggerData(
            String name,
            String when,
            String level,
            String operation,
            SchemaObject table,
            List<String> arguments,
            @Nullable List<@Nullable Object> oldRow,
            @Nullable List<@Nullable Object> newRow,
            Map<String, Iterable<List<@Nullable Object>>> transitionTables) {}
}
