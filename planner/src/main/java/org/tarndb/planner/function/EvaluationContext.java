package org.tarndb.planner.function;

import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/** The per-execution state available to expressions. Not thread-safe. */
public interface EvaluationContext {
    Parameters parameters();

    /** Returns the current time, which is fixed for the duration of the statement. */
    Instant statementTime();

    /** Returns the value of {@code now()}. A migration records this as a use of the time. */
    default Instant transactionTime() {
        return session().services().transactionTime(statementTime());
    }

    default UUID randomUuid() {
        return session().services().randomUuid(entropy());
    }

    SessionInfo session();

    Entropy entropy();

    default Cancellation cancellation() {
        return Cancellation.never();
    }

    /** Returns the number of result rows that the caller of a query will read at most, or 0 for all. */
    default int maxRows() {
        return 0;
    }

    /**
     * Returns a column of the row bound to a correlation variable.
     *
     * @throws org.tarndb.storage.error.TarnException INTERNAL_ERROR if the variable is unbound
     */
    @Nullable
    Object correlation(int correlationId, int index);

    /** Returns the means to run statements inside the current one. Throws FEATURE_NOT_SUPPORTED without a session. */
    default NestedStatements statements() {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot execute a statement in this context");
    }

    /** Returns the data that the statement reads, or null if the expression stands outside a query, as in CALL. */
    default @Nullable ReadView readView() {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "there is no read snapshot in this context");
    }

    /** Accounts for the memory of a value that an expression has computed. Throws OUT_OF_MEMORY if the pool is full. */
    default void onComputed(SqlType type, Object value) {}

    /** Runs one evaluation in a context that limits the total size of its intermediate values. */
    default <T> T bounded(Function<EvaluationContext, T> evaluation) {
        return evaluation.apply(new BoundedContext(this));
    }
}
