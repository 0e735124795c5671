package org.tarndb.planner.analyzer.locking;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.LockClause.WaitPolicy;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.lock.LockWait;

/**
 * The policy of a locking clause for rows that another transaction has locked.
 *
 * @param seconds the timeout if WAIT has a literal argument, otherwise null
 * @param parameter the parameter index if WAIT has a parameter argument, otherwise -1
 */
public record RowWaitPolicy(WaitPolicy policy, @Nullable BigDecimal seconds, int parameter) {
    private static final double MAX_SECONDS = TimeUnit.DAYS.toSeconds(365);
    private static final double NANOS_PER_SECOND = 1e9;

    static RowWaitPolicy of(LockClause clause) {
        Expression seconds = clause.waitSeconds();
        if (seconds == null) {
            return new RowWaitPolicy(clause.policy(), null, -1);
        }
        if (seconds instanceof Parameter placeholder) {
            return new RowWaitPolicy(clause.policy(), null, placeholder.index());
        }
        if (seconds instanceof Literal.ExactNumber number) {
            return new RowWaitPolicy(clause.policy(), number.value(), -1);
        }
        throw StatementErrors.unsupported("WAIT with an expression other than a number or a parameter", seconds);
    }

    /**
     * Compares policies in the order NOWAIT, SKIP LOCKED, WAIT, unspecified. PostgreSQL also prefers NOWAIT to SKIP
     * LOCKED.
     */
    boolean isStricterThan(RowWaitPolicy other) {
        return rank() < other.rank();
    }

    private int rank() {
        return switch (policy) {
            case NOWAIT -> 0;
            case SKIP_LOCKED -> 1;
            case WAIT -> 2;
            case UNSPECIFIED -> 3;
        };
    }

    /**
     * Returns the lock wait for one execution.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the timeout is null or negative
     */
    LockWait resolve(Parameters parameters) {
        return switch (policy) {
            case UNSPECIFIED -> LockWait.DEFAULT;
            case NOWAIT -> LockWait.NOWAIT;
            case SKIP_LOCKED -> LockWait.SKIP_LOCKED;
            case WAIT -> LockWait.atMost(nanos(seconds(parameters)));
        };
    }

    private @Nullable Object seconds(Parameters parameters) {
        if (parameter < 0) {
            return seconds == null ? null : seconds.doubleValue();
        }
        SqlType type = parameters.type(parameter);
        Object value = parameters.value(parameter);
        return type == null || value == null ? null : Casts.cast(value, type, SqlType.DOUBLE);
    }

    private static long nanos(@Nullable Object seconds) {
        if (!(seconds instanceof Double number) || !(number >= 0)) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "WAIT timeout must be a non-negative number of seconds, not "
                            + (seconds == null ? "NULL" : seconds));
        }
        return (long) (Math.min(number, MAX_SECONDS) * NANOS_PER_SECOND);
    }

    String describe() {
        return switch (policy) {
            case UNSPECIFIED -> "";
            case NOWAIT -> " nowait";
            case SKIP_LOCKED -> " skip locked";
            case WAIT -> " wait " + (seconds == null ? "?" + (parameter + 1) : seconds.toPlainString());
        };
    }
}
