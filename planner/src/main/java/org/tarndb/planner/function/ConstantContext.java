package org.tarndb.planner.function;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;

/** The context for evaluating constants during planning. Every method throws an internal error. */
public enum ConstantContext implements EvaluationContext {
    INSTANCE;

    @Override
    public Parameters parameters() {
        throw outside();
    }

    @Override
    public Instant statementTime() {
        throw outside();
    }

    @Override
    public SessionInfo session() {
        throw outside();
    }

    @Override
    public Entropy entropy() {
        throw outside();
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        throw outside();
    }

    @Override
    public Cancellation cancellation() {
        throw outside();
    }

    private static TarnException outside() {
        return TarnException.internal("constant expression accessed the execution context");
    }
}
