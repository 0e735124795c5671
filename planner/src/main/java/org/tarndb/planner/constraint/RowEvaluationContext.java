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
 * The evaluation context for index expressions, which may depend only on the row.
 */
public enum RowEvaluationContext implements EvaluationContext {
    INSTANCE;

    private static final SessionInfo NO_SESSION =
            new SessionInfo("", SearchPath.DEFAULT, Catalog.SQL_NAME, ZoneOffset.UTC, SessionServices.NONE);

    @Override
    public Parameters parameters() {
        throw unavailable();
    }

    @Override
    public Instant statementTime() {
        throw unavailable();
    }

    @Override
    public SessionInfo session() {
        return NO_SESSION;
    }

    @Override
    public Entropy entropy() {
        throw unavailable();
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        throw unavailable();
    }

    private static TarnException unavailable() {
        return TarnException.internal("row expression accessed statement state");
    }
}
