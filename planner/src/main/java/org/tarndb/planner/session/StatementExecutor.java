package org.tarndb.planner.session;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.migration.ClientCall;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.StatementScope;

/**
 * The life of a statement, from its admission to the release of its resources. Not thread-safe.
 */
final class StatementExecutor {
    /** The timeout that also disables {@code statement_timeout}, for callers that apply it themselves. */
    static final long NO_TIMEOUT = -1;

    /**
     * The way in which a statement runs.
     *
     * @param isReadOnly whether it is a query that reads its caller's read snapshot
     * @param isCursor whether its locks and side effects occur only for the fetched rows
     */
    record Mode(boolean isReadOnly, boolean isCursor) {
        static final Mode NORMAL = new Mode(false, false);
    }

    private final SqlEngine engine;
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;
    private final RoutineStatements nested;
    private final PlanRunner runner;
    private final StatisticsRecorder statistics;
    private final FunctionServices services;
    private final Cancellation sessionCancellation;
    private final Supplier<@Nullable SessionMigration> migrationInUse;

    /** Ends the commit unit of the running statement. */
    private final Consumer<Cancellation> commitUnit;

    /** Null unless the connection has named a user. */
    @Nullable
    SessionLogin login;

    /** The client's limit on the rows of its next statements, or 0. */
    long maxRows;

    /** Whether the client reports the end of each auto-commit statement, which can still fail while it sends rows. */
    boolean endsAtSync;

    StatementExecutor(
            SqlEngine engine,
            PlanRunner runner,
            StatisticsRecorder statistics,
            FunctionServices services,
            Cancellation sessionCancellation,
            Supplier<@Nullable SessionMigration> migrationInUse,
            Consumer<Cancellation> commitUnit) {
        this.engine = engine;
        this.runner = runner;
        this.transaction = runner.transaction();
        this.settings = runner.settings();
        this.stack = runner.stack();
        this.nested = runner.nested();
        this.statistics = statistics;
        this.services = services;
        this.sessionCancellation = sessionCancellation;
        this.migrationInUse = migrationInUse;
        this.commitUnit = commitUnit;
    }

    /**
     * Executes a statement. Every statement passes through these steps, whether a client or a routine has sent it.
     *
     * @param routine the statement whose function or DO block runs this one, or null
     * @param routineMaxRows the number of rows that the routine reads, or 0 for all
     */
    Result execute(
            DefaultPreparedSql statement,
            Parameters parameters,
            long timeoutNanos,
            Cancellation cancellation,
            Mode mode,
            @Nullable StatementContext routine,
            long routineMaxRows) {
        StatementContext caller = routine != null ? routine : admit(cancellation);
        SlowStatementLog log = caller == null && !stack.isReplaying() && settings.slowStatementNanos() >= 0
                ? new SlowStatementLog(engine.database(), statement.sql(), settings.slowStatementNanos())
                : null;
        Cancellation.Registration timer = null;
        Result result = null;
        boolean isFromClient = caller == null && !stack.isReplaying();
        try {
            // 1. Check the login, bind the parameters and start the timeout.
            if (login != null) {
                login.admit(statement.parsed(), caller == null, cancellation);
            }
            transaction.requireRunnable(statement.parsed().statement());
            statement.followSearchPath(cancellation);
            if (parameters.count() != statement.parameterTypes().size() || !parameters.isComplete()) {
                requireParameters(statement, parameters);
            }
            long limitNanos = limitNanos(timeoutNanos, settings);
            if (limitNanos != 0 && !isInstant(statement)) {
                // The timer may fire late, when the caller is already reusing its cancellation for the next execution.
                cancellation = cancellation.newChild();
                timer = engine.timer().schedule(cancellation, limitNanos);
            }
            SessionMigration migration = migrationInUse.get();
            Statement node = statement.parsed().statement();
            if (isFromClient) {
                boolean isListed = migration != null
                        && !(node instanceof Commit)
                        && !(node instanceof Rollback
                                && transaction.savepoints().isEmpty());
                transaction.recorder().beforeStatement(isListed ? statement.sql() : null);
            } else if (caller != null
                    && (node instanceof CreateUser || node instanceof AlterUser)
                    && Passwords.mayHaveSecrets(statement.sql())) {
                transaction.recorder().onPassword();
            }
            boolean online = migration != null && migration.choice().mayStage();
            if (online && PlanRunner.mayBeStage(statement.planned().executable())) {
                // Row estimates decide whether it becomes a stage, and a stage analyzes the syntax tree again.
                statement.useCustomPlan(cancellation);
            }
            DefaultPreparedSql prepared = statement.forValues(parameters, cancellation);
            long start = routine == null && !stack.isReplaying()
                    ? statistics.start(statement)
                    : StatisticsRecorder.UNTRACKED;
            transaction.activity().shareClockReading(start);

            // 2. Push the statement.
            StatementContext context = stack.newContext(prepared.planArguments(parameters), cancellation);
            if (caller != null) {
                context.enter(caller, mode.isReadOnly());
            }
            long wantedRows = caller == null ? maxRows : routineMaxRows;
            if (wantedRows != 0 && prepared.isSelect()) {
                context.setMaxRows(wantedRows);
            }
            long outerPortal = stack.lastEarlierPortal();
            StatementContext outer = stack.running();
            SettingChanges.Snapshot settingsBefore = settings.changes().snapshot();
            Pin pin = pinFor(prepared, online);
            boolean succeeded = false;
            boolean streamsToClient = false;
            Result outcome;
            try {
                stack.push(context);
                transaction.beforeStatement(context);

                // 3. Run the plan. Each branch validates it against the data that it reads.
                migration = migration != null && caller == null && migration.staysOrdinary(prepared) ? null : migration;
                outcome = migration == null || caller != null
                        ? runner.run(prepared, context, mode, wantedRows, migration)
                        : runLogged(statement, prepared, parameters, context, mode, migration);

                // 4. Commit, if nested statements have postponed the auto-commit.
                if (caller == null && transaction.commitsAfterNested()) {
                    commitUnit.accept(cancellation);
                }
                if (start != StatisticsRecorder.UNTRACKED) {
                    statistics.finish(statement, parameters, outcome, start);
                }
                Rows unread = outcome.rows();
                streamsToClient = caller == null && unread != null && unread.isStreaming();
                succeeded = true;
            } finally {
                // 5. Pop the statement, and undo it if it has failed.
                stack.pop(context, outer, outerPortal);
                leave(context, mode, succeeded, streamsToClient);
                if (!succeeded) {
                    cleanUpAfterFailure(context, settingsBefore, pin);
                }
            }

            // 6. Release the resources, now or after the last row.
            result = release(outcome, context, pin);
        } catch (TarnException e) {
            stack.afterError(e);
            throw redact(e, statement);
        } finally {
            if (isFromClient) {
                transaction.recorder().afterStatement(transaction.open(), transaction.hasBegun(), result != null);
            }
            if (timer != null || log != null) {
                result = closeAfter(closeAfter(result, timer), log);
            }
        }
        return Objects.requireNonNull(result);
    }

    /** Returns an error of a statement without the data that the user must not see. */
    TarnException redact(TarnException error, DefaultPreparedSql statement) {
        return runner.checks().redact(error, statement);
    }

    /** Runs a client's statement, which a migration may attempt several times, and repeat later. */
    private Result runLogged(
            DefaultPreparedSql statement,
            DefaultPreparedSql prepared,
            Parameters parameters,
            StatementContext context,
            Mode mode,
            SessionMigration migration) {
        Call call = new Call(statement, prepared, parameters.copy(), mode);
        runner.sentNotices().enter();
        try {
            return migration.run(prepared, context, call);
        } finally {
            runner.sentNotices().exit();
        }
    }

    private final class Call implements ClientCall {
        private final DefaultPreparedSql statement;
        private final DefaultPreparedSql prepared;
        private final Parameters values;
        private final Mode mode;
        private final long wantedRows = maxRows;
        private final int notices = runner.sentNotices().position();

        Call(DefaultPreparedSql statement, DefaultPreparedSql prepared, Parameters values, Mode mode) {
            this.statement = statement;
            this.prepared = prepared;
            this.values = values;
            this.mode = mode;
        }

        @Override
        public Result attempt(StatementContext context, @Nullable SessionMigration hooks) {
            if (hooks != null) {
                stack.beforeAttempt(notices);
                context.setView(null);
                context.setStartCatalog(transaction.views().sharedCatalog());
            }
            return runner.run(prepared, context, mode, wantedRows, hooks);
        }

        @Override
        public Result repeat(Cancellation cancellation) {
            maxRows = wantedRows;
            return execute(statement, values, NO_TIMEOUT, cancellation, mode, null, 0);
        }
    }

    /** See {@link MigrationHost#replay}. The running statement, if any, has been undone. */
    void replay(Runnable statements) {
        long outerRows = maxRows;
        boolean becameReadOnly = transaction.modes().becameReadOnly();
        nested.forgetUndo();
        transaction.modes().restoreAccessMode(false);
        try {
            stack.replay(statements);
        } finally {
            maxRows = outerRows;
            transaction.modes().restoreAccessMode(becameReadOnly);
        }
    }

    /** Accepts a statement that no routine has sent, and returns its caller, such as EXECUTE, if it has one. */
    private @Nullable StatementContext admit(Cancellation cancellation) {
        sessionCancellation.throwIfCancelled();
        cancellation.throwIfCancelled();
        StatementContext running = stack.running();
        if (running != null && transaction.hasImplicitTransaction()) {
            transaction.beginNested(running); // A listener or a COPY stream is using the connection.
        }
        return running;
    }

    private void cleanUpAfterFailure(StatementContext failed, SettingChanges.Snapshot settingsBefore, Pin pin) {
        if (!failed.isOutermost() || !transaction.commitsEachStatement()) {
            settings.changes().rollbackTo(settingsBefore);
        }
        release(Result.ofCount(0), failed, pin);
    }

    /** Detaches a statement from the session, and ends the auto-commit transaction of an outermost one. */
    private void leave(StatementContext context, Mode mode, boolean succeeded, boolean streamsToClient) {
        if (!mode.isCursor()) {
            // A cursor instead computes each row with the user and settings of its FETCH.
            context.freezeSession(streamsToClient ? services.freeze() : null);
        }
        if (!context.isOutermost()) {
            return;
        }
        nested.afterOutermost(succeeded);
        if (transaction.commitsEachStatement()) {
            if (!endsAtSync) {
                transaction.activity().endTransaction(succeeded);
            }
            settings.changes().endTransaction(succeeded);
            transaction.locks().releaseTransactionLocksAfter(0);
        }
    }

    /** Releases the resources that a result does not need, and returns a result that releases the others. */
    private Result release(Result result, StatementContext context, Pin pin) {
        Rows rows = result.rows();
        if (rows == null || !rows.isStreaming()) {
            pin.close();
            context.setView(null);
        } else if (pin != Pin.NONE) {
            return holdUntilLastRow(rows, context, pin);
        }
        if (rows == null) {
            context.close();
            return result;
        }
        // Validating the plan has already opened every table snapshot that the rows will read.
        return context.holdsResources() ? Result.ofRows(new RowsWithCleanup(rows, context::close, true)) : result;
    }

    private Result holdUntilLastRow(Rows rows, StatementContext context, Pin pin) {
        context.memory().hold(pin);
        Rows pinned = new RowsWithCleanup(rows, context::close, true);
        // If older readers already retain too much heap, reading to the end releases the read snapshot.
        long retainedBytes = engine.database().stores().directory().retainedHeapBytes();
        return Result.ofRows(
                retainedBytes > engine.database().memory().limitBytes()
                        ? ResultBuffer.copyOf(pinned, 0, runner.memory())
                        : pinned);
    }

    /** Stops a timer after the last row of a result, or now if there are no rows. */
    private static @Nullable Result closeAfter(@Nullable Result result, Cancellation.@Nullable Registration timer) {
        if (timer != null) {
            if (result != null && result.rows() != null) {
                return Result.ofRows(new RowsWithCleanup(result.rows(), timer::close, false));
            }
            timer.close();
        }
        return result;
    }

    private static void requireParameters(DefaultPreparedSql prepared, Parameters parameters) {
        if (!prepared.planned().plan().needsParameters()
                || prepared.parsed().variables() != null
                || prepared.fixedParameters() != null) {
            return;
        }
        int expected = prepared.parameterTypes().size();
        if (parameters.count() != expected) {
            throw new TarnException(ErrorCode.PARAMETER_COUNT, "wrong number of parameters for prepared statement")
                    .withDetail("Expected " + expected + " parameters but got " + parameters.count() + ".");
        }
        for (int i = 0; i < expected; i++) {
            if (parameters.type(i) == null) {
                throw new TarnException(ErrorCode.PARAMETER_COUNT, "no value specified for parameter " + (i + 1));
            }
        }
    }

    /** Returns the shorter of the caller's timeout and {@code statement_timeout}, or 0 for none. */
    static long limitNanos(long timeoutNanos, SessionSettings settings) {
        if (timeoutNanos == NO_TIMEOUT) {
            return 0;
        }
        long setting = settings.timeoutNanos();
        return timeoutNanos == 0 || setting == 0 ? Math.max(timeoutNanos, setting) : Math.min(timeoutNanos, setting);
    }

    /** Returns whether the cached plan is valid and so cheap that scheduling a timeout is not worthwhile. */
    private boolean isInstant(DefaultPreparedSql prepared) {
        PlannedStatement planned = prepared.planned();
        return planned.plan() instanceof QueryPlan plan
                && plan.isPointLookup()
                && planned.guards().isEmpty()
                && !engine.database().isReplicated()
                && planned.isValidFor(transaction.views().view());
    }

    /**
     * Pins the runs that a statement and its result may read. A command or an ordinary write without a result reads
     * only in transactions, which have their own pins. A command must not hold disk space while it waits for a build or
     * a compaction.
     */
    private Pin pinFor(DefaultPreparedSql prepared, boolean online) {
        return prepared.kind() == StatementKind.COMMAND
                        || (!online
                                && prepared.planned().plan() instanceof TableModify modify
                                && modify.columns().isEmpty())
                ? Pin.NONE
                : engine.database().stores().pin();
    }

    /** Runs an action that may call routines as a statement of the open transaction. */
    void runInternal(String description, Cancellation parent, Consumer<StatementScope> action) {
        runInternal(description, parent, new Parameters(0), action);
    }

    void runInternal(String description, Cancellation parent, Parameters parameters, Consumer<StatementScope> action) {
        // A routine can loop forever, even in a commit that is not a statement and so has no cancellation or timeout.
        Cancellation cancellation = sessionCancellation.newChild();
        long limitNanos = stack.running() == null ? settings.timeoutNanos() : 0;
        StatementContext context = stack.newContext(parameters, cancellation);
        try (Cancellation.Registration link = cancellation.follow(parent);
                Cancellation.Registration timer =
                        limitNanos == 0 ? null : engine.timer().schedule(cancellation, limitNanos)) {
            stack.runInternal(
                    context,
                    () -> transaction.current().execute(description, cancellation, scope -> {
                        context.setView(scope.view());
                        action.accept(scope);
                        return true;
                    }));
        } finally {
            context.close();
        }
    }
}
