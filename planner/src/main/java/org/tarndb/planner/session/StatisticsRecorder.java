package org.tarndb.planner.session;

import java.util.SplittableRandom;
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
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.function.StatementStatistics;
import org.tarndb.planner.function.StatementStatistics.Entry;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.settings.SessionIdentity;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.Database;

/**
 * The part of a session that reports its client's statements to {@link StatementStatistics}. Calls and rows are exact.
 * A fast query is timed in a random sample of its calls, because two readings of the clock would add a tenth to a lookup
 * by key. Not thread-safe.
 */
final class StatisticsRecorder {
    /** The result of {@link #start} for an execution that does not count. */
    static final long UNTRACKED = Long.MIN_VALUE;

    private static final long UNTIMED = Long.MIN_VALUE + 1;
    private static final int SAMPLE_INTERVAL = 128;

    private final StatementStatistics statistics;
    private final SessionIdentity identity;
    private final BooleanSupplier isJob;
    private final Database database;
    private final Clock clock;
    private final SplittableRandom random;

    /** The catalog for which {@link #isEnabled} was computed. */
    private @Nullable Catalog catalog;

    private boolean isEnabled;

    StatisticsRecorder(SqlEngine engine, SessionIdentity identity, long seed, BooleanSupplier isJob) {
        this.statistics = engine.server().statementStatistics;
        this.identity = identity;
        this.isJob = isJob;
        this.database = engine.database();
        this.clock = database.env().clock();
        this.random = new SplittableRandom(seed);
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
        Entry entry = statement.statistics;
        long user = identity.current().id();
        if (entry == null || entry.isRemoved() || entry.key.userId() != user) {
            entry = entryOf(statement.parsed(), user);
            statement.statistics = entry;
            if (entry == null) {
                return UNTRACKED;
            }
        }
        return isSampled(statement, entry) && random.nextInt(SAMPLE_INTERVAL) != 0 ? UNTIMED : clock.nanoTime();
    }

    /** A statement that writes or locks is always timed, because its occasional waits matter. */
    private static boolean isSampled(DefaultPreparedSql statement, Entry entry) {
        return entry.isFast()
                && statement.planned().plan() instanceof QueryPlan plan
                && !(plan instanceof EagerQueryPlan);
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
        Entry entry = statement.statistics;
        if (entry == null) {
            return;
        }
        Rows rows = result.rows();
        int weight = start == UNTIMED ? 0 : isSampled(statement, entry) ? SAMPLE_INTERVAL : 1;
        long nanos = weight == 0 ? 0 : clock.nanoTime() - start;
        if (rows instanceof PlanRows streaming) {
            streaming.wrap(operator -> new Measured(operator, entry, weight, nanos));
        } else if (rows != null) {
            record(entry, 1, rows.bufferedCount(), weight, nanos);
        } else {
            record(entry, parameters.entryCount(), result.updateCount(), weight, nanos);
        }
    }

    private static void record(Entry entry, int calls, long rows, int weight, long nanos) {
        if (weight != 0) {
            entry.time((double) nanos / calls, weight * calls);
        }
        entry.count(calls, rows);
    }

    /** The root operator of a query. Its time excludes the client's work between batches. */
    private final class Measured implements Operator {
        private final Operator input;
        private final Entry entry;
        private final int weight;
        private long nanos;
        private long rows;
        private boolean hasFailed;

        Measured(Operator input, Entry entry, int weight, long nanos) {
            this.input = input;
            this.entry = entry;
            this.weight = weight;
            this.nanos = nanos;
        }

        @Override
        public @Nullable Batch next() {
            long start = weight == 0 ? 0 : clock.nanoTime();
            hasFailed = true;
            Batch batch = input.next();
            hasFailed = false;
            nanos += weight == 0 ? 0 : clock.nanoTime() - start;
            rows += batch == null ? 0 : batch.size();
            return batch;
        }

        @Override
        public void close() {
            input.close();
            if (!hasFailed) {
                record(entry, 1, rows, weight, nanos);
            }
        }
    }
}
