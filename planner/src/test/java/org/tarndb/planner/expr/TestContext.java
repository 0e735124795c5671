package org.tarndb.planner.expr;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.env.Entropy;

/** An evaluation context with a fixed time, time zone and random seed. */
final class TestContext implements EvaluationContext {
    static final Instant NOW = Instant.parse("2024-02-29T22:30:15.123456789Z");
    static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    private final Parameters parameters;
    private final Random random = new Random(7);

    TestContext() {
        this(new Parameters(0));
    }

    TestContext(Parameters parameters) {
        this.parameters = parameters;
    }

    @Override
    public Parameters parameters() {
        return parameters;
    }

    @Override
    public Instant statementTime() {
        return NOW;
    }

    @Override
    public SessionInfo session() {
        return new SessionInfo("ALICE", SearchPath.DEFAULT, "TEST", ZONE, SessionServices.NONE);
    }

    @Override
    public Entropy entropy() {
        return random::nextLong;
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        return (long) correlationId * 100 + index;
    }
}
