package org.tarndb.planner.session;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.NormalizedStatement;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.PlanRows;
import org.tarndb.planner.function.StatementStatistics;
import org.tarndb.planner.function.StatementStatistics.Counters;
import org.tarndb.planner.function.StatementStatistics.Entry;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.settings.SessionIdentity;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.Database;
import org.tarndb.txn.activity.SessionActivity;

/** The part of a session that reports its client's statements to {@link StatementStatistics}. Not thread-safe. */
final class StatisticsRecorder {
    /** The result of {@link #start} for an execution that does not count. */
    static final long UNTRACKED = SessionActivity.NO_READING;

    private final StatementStatistics statistics;
    private final SessionIdentity identity;
    private final BooleanSupplier isJob;
    private final Database database;
    private final Clock clock;
    private final long sessionId;

    /** The catalog for which {@link #isEnabled} was computed. */
    private @Nullable Catalog catalog;

    private boolean isEnabled;

    StatisticsRecorder(SqlEngine engine, SessionIdentity identity, long sessionId, BooleanSupplier isJob) {
        this.statistics = engine.server().statementStatistics;
        this.identity = identity;
        this.isJob = isJob;
        this.database = engine.database();
        this.clock = database.env().clock();
        this.sessionId = sessionId;
    }

    /** Returns the value to pass to {@link #finish} if the execution succeeds. */
    @SuppressWarnings("ReferenceEquality") // Catalogs are compared by identity.
    long start(DefaultPreparedSql statement) {
        Catalog newest = database.confirmedVersion().catalog();
        if (newest != catalog) {
            catalog = newest;
            isEnabled = newest.extension(StatementStatistics.EXTENSION) != null;
        }
        return isEnabled && !statement.isInternal ? startTracking(statement) : UNTRACKED;
    }

    private long startTracking(DefaultPreparedSql statement) {
        Counters counters = statement.statistics;
        long user = identity.current().id();
        if (counters == null || !counters.isCurrent(user)) {
            Entry entry = entryOf(statement.parsed(), user);
            if (entry == null) {
                return UNTRACKED;
            }
            statement.statistics = entry.countersOf(sessionId);
        }
        return clock.nanoTime();
    }

    /** Returns null for a statement whose work counts for the statement that it names. */
    private @Nullable Entry entryOf(ParsedStatement parsed, long user) {
        Statement node = parsed.statement();
        if (node instanceof SessionStatement.Prepare
                || node instanceof SessionStatement.Execute
                || node instanceof SessionStatement.Declare
                || node instanceof SessionStatement.Fetch
                || isJob.getAsBoolean()) {
            return null;
        }
        NormalizedStatement normalized = parsed.normalized();
        // The same names denote other tables in another search path.
        long queryId = normalized.hash() * 31 + parsed.path().schemas().hashCode();
        long databaseOid =
                database.confirmedVersion().catalog().access().database().oid();
        var key = new StatementStatistics.Key(user, databaseOid, queryId);

        Entry entry = statistics.find(key);
        return entry != null ? entry : statistics.add(key, normalized.text(), clock.now());
    }

    /** Counts an execution, now or when its remaining rows have been computed. */
    void finish(DefaultPreparedSql statement, Parameters parameters, Result result, long start) {
        long nanos = clock.nanoTime() - start;
        Counters counters = Objects.requireNonNull(statement.statistics);
        Rows rows = result.rows();
        if (rows instanceof PlanRows streaming) {
            streaming.wrap(operator -> new Measured(operator, counters, nanos));
        } else if (rows != null) {
            counters.add(1, rows.bufferedCount(), nanos);
        } else {
            counters.add(parameters.entryCount(), result.updateCount(), nanos);
        }
    }

    /** The root operator of a query. Its time excludes the client's work between batches. */
    private final class Measured implements Operator {
        private final Operator input;
        private final Counters counters;
        private long nanos;
        private long rows;
        private boolean hasFailed;

        Measured(Operator input, Counters counters, long nanos) {
            this.input = input;
            this.counters = counters;
            this.nanos = nanos;
        }

        @Override
        public @Nullable Batch next() {
            long start = clock.nanoTime();
            hasFailed = true;
            Batch batch = input.next();
            hasFailed = false;
            nanos += clock.nanoTime() - start;
            rows += batch == null ? 0 : batch.size();
            return batch;
        }

        @Override
        public void close() {
            input.close();
            if (!hasFailed) {
                counters.add(1, rows, nanos);
            }
        }
    }
}
