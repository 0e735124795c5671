package org.tarndb.planner.constraint;

import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.TarnException;

/**
 * The evaluation context for index expressions and jobs, which have no session. Thread-safe.
 *
 * @param now the fixed time of a job, or null if the expression may depend only on the row
 */
public record RowEvaluationContext(
        SessionInfo session, @Nullable Instant now) implements EvaluationContext {
    public static final RowEvaluationContext INSTANCE = new RowEvaluationContext(
            new SessionInfo("", SearchPath.DEFAULT, Catalog.SQL_NAME, ZoneOffset.UTC, SessionServices.NONE), null);

    @Override
    public Parameters parameters() {
        throw unavailable();
    }

    @Override
    public Instant statementTime() {
        if (now == null) {
            throw unavailable();
        }
        return now;
    }

    @Override
    public Entropy entropy() {
        return session.services().env().entropy();
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        throw unavailable();
    }

    private static TarnException unavailable() {
        return TarnException.internal("row expression accessed statement state");
    }
}
