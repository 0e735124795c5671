package org.tarndb.planner.migration;

import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SessionStatement.Discard;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.migration.StatementLog.Position;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.MigrationRunner;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.migration.Migration;
import org.tarndb.txn.migration.MigrationGuard;
import org.tarndb.txn.migration.MigrationSession;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.OpenedObjects;
import org.tarndb.txn.statement.Sandbox;

/**
 * The migration of a session's transaction, and its one fallback: if online work meets something that it cannot repair,
 * the transaction is undone and replayed from its {@link StatementLog}, if need be while writers wait. A session has
 * this object once it has used {@code online_ddl}. Not thread-safe.
 */
public final class SessionMigration implements MigrationSession {
    private static final System.Logger LOGGER = System.getLogger("org.tarndb.migration");
    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_QUOTED_CHARACTERS = 200;

    /** The number of statements that a starting migration repeats, so that their locks do not stop writers. */
    private static final int MAX_RESTAGED = 200;

    private static final Set<ErrorCode> CONFLICTS = Set.of(
            ErrorCode.BACKFILL_OUTDATED,
            ErrorCode.DEADLOCK_DETECTED,
            ErrorCode.MIGRATION_CONFLICT,
            ErrorCode.SCHEMA_CHANGED,
            ErrorCode.SERIALIZATION_FAILURE);

    /** The kinds of replay. */
    private enum Replay {
        /** The latest writes release their locks, and run again as stages. */
        RESTAGE,
        /** All statements run again, as stages where possible. */
        ONLINE,
        /** The statements since the last cut-over run in their blocking form. */
        BLOCK_RECENT,
        BLOCK_ALL
    }

    private final MigrationHost host;
    private final StatementLog log;
    private final TimeUses times = new TimeUses();
    private final MigrationRules rules;
    private final StageChoice choice;
    private @Nullable UsedNames names;

    /** The start of the log, or null if it has not started. */
    private @Nullable Position start;
    /** The latest position at which nothing was deferred, or the start of the writes that precede the migration. */
    private @Nullable Position recent;
    /** Whether the next statement continues those writes. */
    private boolean continuesWrites;
    /** The shared tables that they have written. */
    private final Set<Long> writtenIds = new HashSet<>();
    /** The tables for which an update count may be untrue, which only their redefinition permits (invariant M7). */
    private final Set<Long> uncountedIds = new HashSet<>();
    /** The tables whose counts a replay must reproduce, because the transaction has not redefined them after all. */
    private final Set<Long> countedIds = new HashSet<>();

    private final Set<String> warnings = new HashSet<>();
    /** Whether a function has changed the session, for example with {@code set_config}. */
    private boolean hasEffects;
    /** Whether {@code now()} must stay the same, because no replay can reach the statements that have read it. */
    private boolean isTimeFixed;

    // The client's running statement or commit
    private boolean isRetrying;
    private boolean isReplaying;
    private boolean isRestaging;
    private boolean isRewound;
    private boolean isBlocking;
    private boolean isUnrepeatable;
    private boolean hasStarted;
    private boolean wantsRestage;

    public SessionMigration(MigrationHost host) {
        this.host = host;
        this.log = new StatementLog(host);
        this.rules = new MigrationRules(host, this::mode);
        this.choice = new StageChoice(host, this, new StagePlanner(host, this, times));
    }

    public MigrationRules rules() {
        return rules;
    }

    public StageChoice choice() {
        return choice;
    }

    boolean isActive() {
        Transaction open = host.open();
        return open != null && open.migrations().isMigration();
    }

    /** Returns whether the session's statements must pass through {@link #run}. */
    public boolean isInUse() {
        return host.onlineDdl() != OnlineDdl.OFF || start != null || isActive();
    }

    /** Returns the mode for the running statement. One that could not fall back later blocks from the start. */
    public OnlineDdl mode() {
        OnlineDdl setting = host.onlineDdl();
        if (isRestaging && setting == OnlineDdl.REQUIRE) {
            return OnlineDdl.PREFER; // These statements have already been admitted in their ordinary form.
        }
        return setting == OnlineDdl.PREFER && (isBlocking || isUnrepeatable || isTimeFixed) ? OnlineDdl.OFF : setting;
    }

    // The log

    /** Returns whether a statement is a whole transaction that cannot become a migration, as most of an application's are. */
    public boolean needsNoLog(HostStatement statement) {
        if (start != null || host.open() != null || !host.commitsEachStatement()) {
            return false;
        }
        PlannedStatement planned = statement.planned();
        return !planned.privileges().callsRoutines()
                && (planned.plan() instanceof TableModify plan
                        ? !host.onlineDml() && plan.table().triggers().isEmpty() && !plan.mayChangeKeys()
                        : planned.plan() instanceof QueryPlan
                                && planned.targets().isEmpty());
    }

    /**
     * Runs a statement of the client, and adds it to the log.
     *
     * @param attempt runs the statement's plan, also after a replay of the earlier statements
     * @param repetition returns the action that runs the statement in a later replay
     */
    public Result run(
            HostStatement statement,
            StatementContext context,
            Supplier<Result> attempt,
            Supplier<Function<Cancellation, Result>> repetition) {
        Statement node = statement.parsed().statement();
        if (isReplaying) {
            return attempt(statement, attempt);
        }
        if (host.isJob() || (start == null && host.readOnly()) || isOutsideLog(node)) {
            return attempt.get();
        }
        Cancellation cancellation = context.cancellation();
        if (log.isFull()) {
            retry(context, false, () -> seal(statement.sql(), cancellation));
        }
        boolean autoCommits = host.commitsEachStatement();
        Transaction before = host.open();
        long progress = before == null ? 0 : before.migrations().progress();
        if (start != null && node instanceof Query && !isActive()) {
            recent = null; // No replay starts at such a query.
        } else {
            markPosition(before);
        }
        StatementLog.Entry entry = new StatementLog.Entry(statement.sql());
        entry.readsSetting = hasEffects;
        entry.isQuery = node instanceof Query;
        log.setRunning(entry);
        Result result = null;
        try {
            result = retry(context, autoCommits, () -> {
                if (cannotRepeat(node)) {
                    beforeEffect(true, cancellation);
                }
                return attempt(statement, attempt);
            });
            Transaction open = host.open();
            boolean isCommand = statement.planned().plan() instanceof CommandPlan;
            if (open == null
                    || isUnrepeatable
                    || (isCommand && open.migrations().progress() == progress && !runsCode(node))) {
                return result;
            }
            boolean hasCount = !host.onlineDml() && (entry.tableId != null || !isCommand);
            if (node instanceof Explain) {
                log.add(entry, repetition.get(), context.parameters().heapBytes(), Result.ofCount(0), false);
                return result;
            }
            return log.add(entry, repetition.get(), context.parameters().heapBytes(), result, hasCount);
        } catch (TarnException e) {
            if (start != null
                    && !e.isDeferred()
                    && !ErrorCategory.of(e)
                            .isOneOf(ErrorCategory.ENVIRONMENT, ErrorCategory.UNSUPPORTED, ErrorCategory.OBJECT_STATE)
                    && e.code() != ErrorCode.READ_ONLY_TRANSACTION) {
                log.addFailure(entry, repetition.get(), context.parameters().heapBytes(), e);
            }
            throw e;
        } finally {
            log.setRunning(null);
            continuesWrites = result != null && (result.rows() == null || node instanceof ShowVariable);
            if (host.open() == null) {
                onEnd();
            } else if (isUnrepeatable) {
                restartLog();
            }
            isUnrepeatable = false;
        }
    }

    /** Returns whether a statement has no effect on the transaction, or one that the session reports itself. */
    private static boolean isOutsideLog(Statement node) {
        return node instanceof StartTransaction
                || node instanceof Commit
                || node instanceof Rollback
                || node instanceof Savepoint
                || node instanceof ReleaseSavepoint
                || node instanceof SetTransaction
                || (node instanceof Explain explain && !explain.analyze());
    }

    /** Returns whether a statement uses a stream, or an object of the session that a rollback does not restore. */
    private static boolean cannotRepeat(Statement node) {
        return node instanceof Copy
                || node instanceof SessionStatement.Declare
                || node instanceof SessionStatement.Fetch
                || node instanceof SessionStatement.Deallocate
                || node instanceof Discard;
    }

    /** Returns whether a command matters to a replay even if it has used no table. */
    private static boolean runsCode(Statement node) {
        return node instanceof DoBlock
                || node instanceof CallProcedure
                || node instanceof SetVariable
                || node instanceof SetSchema
                || node instanceof SessionStatement.Execute;
    }

    private Result attempt(HostStatement statement, Supplier<Result> plan) {
        boolean isQuery = statement.planned().plan() instanceof QueryPlan;
        Result result = null;
        try {
            result = plan.get();
            Rows rows = result.rows();
            if (rows != null
                    && rows.isStreaming()
                    && isActive()
                    && (statement.planned().privileges().callsRoutines()
                            || statement.planned().sizes().isEmpty()
                            || times.readsStored(statement.planned()))) {
                result = Result.ofRows(host.materialize(rows)); // A later fetch could not fall back.
            } else if (rows != null
                    && rows.isStreaming()
                    && !isActive()
                    && !statement.planned().sizes().isEmpty()) {
                times.onStreamed();
            }
        } finally {
            times.afterStatement(isQuery);
        }
        try {
            requireNoConflict();
            return result;
        } catch (TarnException e) {
            result.discard();
            throw e;
        }
    }

    private void markPosition(@Nullable Transaction open) {
        boolean startsOver = start == null
                || ((open == null || open.migrations().deferredObjectIds().isEmpty())
                        && (isActive()
                                || !continuesWrites
                                || recent == null
                                || log.size() - recent.index() >= MAX_RESTAGED));
        if (startsOver) {
            recent = new Position(
                    log.size(),
                    open == null
                            ? MigrationRunner.Position.START
                            : open.migrations().position(),
                    host.markSettings(),
                    times.size());
            start = start == null ? recent : start;
            writtenIds.clear();
        }
    }

    /** Reports a new savepoint. */
    public void afterSavepoint(int id) {
        markPosition(host.open());
        log.addSavepoint(id);
        continuesWrites = false;
    }

    /** Reports a rollback to a savepoint. */
    public void afterRollback(int id) {
        recent = null;
        if (start != null && !log.addRollback(id)) {
            restartLog();
        }
    }

    /** Reports a change to a setting that no statement has made, and no rollback undoes. */
    public void afterSet(Runnable redo, Runnable undo) {
        if (start != null) {
            log.addChange(redo, undo);
        }
    }

    /**
     * Reports that a function is about to change the session. A stage cannot do that.
     *
     * @param isLasting whether a rollback keeps the change, so that no replay may pass it
     */
    public void beforeEffect(boolean isLasting, Cancellation cancellation) {
        if (isInSandbox()) {
            throw new BlockingRequiredException("A function or trigger changes the session, takes a lock or notifies.");
        }
        hasEffects = true;
        times.onEscape();
        if (isLasting && log.running() != null && !isReplaying && !isUnrepeatable) {
            settle(
                    Objects.requireNonNull(log.running()).sql,
                    "It has an effect that cannot be repeated.",
                    cancellation);
            isUnrepeatable = true;
        }
    }

    /** Reports that a procedure has ended the transaction in the middle of the client's statement. */
    public void afterInnerEnd() {
        isUnrepeatable = log.running() != null;
    }

    /** Makes the results so far final, so that they need no replay. */
    private void settle(String sql, String reason, Cancellation cancellation) {
        Transaction open = host.open();
        if (open != null && open.migrations().isMigration()) {
            requireTrueCounts(open);
            if (!open.migrations().deferredObjectIds().isEmpty()) {
                onFallback(sql, reason);
            }
            open.migrations().cutOverToRead(cancellation);
            requireNoConflict();
        }
    }

    private boolean seal(String sql, Cancellation cancellation) {
        settle(sql, "The transaction has too many statements or parameters to keep in memory.", cancellation);
        restartLog();
        return true;
    }

    private void restartLog() {
        if (isActive()) {
            isTimeFixed |= times.hasAny() && host.onlineDdl() != OnlineDdl.REQUIRE;
        } else {
            times.truncate(0);
        }
        log.clear();
        start = null;
        recent = null;
    }

    /** Reports the end of the transaction. */
    public void onEnd() {
        log.clear();
        times.truncate(0);
        start = null;
        recent = null;
        names = null;
        uncountedIds.clear();
        countedIds.clear();
        warnings.clear();
        hasEffects = false;
        isTimeFixed = false;
    }

    // The fallback

    /** Runs the work that precedes a commit, and then cuts over. */
    public void beforeCommit(Runnable deferredWork, Cancellation cancellation) {
        Supplier<Boolean> attempt = () -> {
            deferredWork.run();
            Transaction open = host.open();
            if (open != null && open.migrations().isMigration()) {
                requireTrueCounts(open);
                open.migrations().cutOver(cancellation); // Its repairs run statements in this session.
                requireNoConflict();
            }
            return true;
        };
        Transaction committing = host.open();
        if (isRetrying || start == null || !(isActive() || (committing != null && committing.hasDeferredTriggers()))) {
            boolean unused = attempt.get();
        } else {
            retry(host.newContext(new Parameters(0), cancellation), false, attempt);
        }
    }

    @Override
    public boolean canReplay() {
        return isRetrying && !isUnrepeatable && start != null && (hasStarted || wantsRestage || isActive());
    }

    /** @param autoCommits whether the attempt owns its transaction, and so can run again after a rollback */
    private <T> T retry(StatementContext context, boolean autoCommits, Supplier<T> attempt) {
        Position first = start;
        Replay replay = null;
        TarnException cause = null;
        isRetrying = true;
        try {
            for (int number = 1; ; number++) {
                try {
                    if (replay != null) {
                        replay(replay, Objects.requireNonNull(cause), context);
                    }
                    return attempt.get();
                } catch (TarnException e) {
                    Transaction open = host.open();
                    cause = open == null ? e : Objects.requireNonNullElse(open.pendingConflict(), e);
                    boolean isAlive = open != null && open.migrations().canRewind();
                    boolean mayReplay = number < MAX_ATTEMPTS
                            && (isAlive ? canReplay() : autoCommits && !isUnrepeatable && (hasStarted || wantsRestage));
                    replay = mayReplay ? replayFor(cause, isAlive ? open : null, replay) : null;
                    if (replay == null) {
                        throw giveUp(cause, context.cancellation());
                    }
                    if (!isAlive) {
                        host.restartUnit();
                        start = first;
                        recent = first;
                    }
                }
            }
        } catch (RuntimeException | Error e) {
            if (isRewound) {
                host.abort(e instanceof TarnException error ? error : TarnException.internal("unexpected " + e));
            }
            throw e;
        } finally {
            isRetrying = false;
            isRewound = false;
            isBlocking = false;
            hasStarted = false;
            wantsRestage = false;
        }
    }

    /** Returns the replay that may avoid an error, or null if a blocking execution would have that error too. */
    private @Nullable Replay replayFor(TarnException error, @Nullable Transaction open, @Nullable Replay previous) {
        if (wantsRestage) {
            return Replay.RESTAGE;
        }
        boolean mayBlock = host.onlineDdl() != OnlineDdl.REQUIRE;
        if (CONFLICTS.contains(error.code()) || (error.isDeferred() && changedName() != null)) {
            return mayBlock && (isBlocking || previous == Replay.ONLINE) ? Replay.BLOCK_ALL : Replay.ONLINE;
        }
        boolean isUnrepairable = error.code() == ErrorCode.OUT_OF_MEMORY
                ? !isBlocking && open != null && open.migrations().hasStages()
                : error.code() == ErrorCode.FEATURE_NOT_SUPPORTED && error.isDeferred();
        if (!mayBlock || !(isUnrepairable || isDoubtful(error, open))) {
            return previous != Replay.ONLINE && isDoubtful(error, open) ? Replay.ONLINE : null;
        }
        return times.hasAny() || isBlocking || recent == null ? Replay.BLOCK_ALL : Replay.BLOCK_RECENT;
    }

    /** Returns whether a row that has failed may be valid with one time and dense sequences. */
    private static boolean isDoubtful(TarnException error, @Nullable Transaction open) {
        return open != null
                && RowConversion.isRowError(error)
                && open.migrations().migration().mayCauseErrors();
    }

    private TarnException giveUp(TarnException cause, Cancellation cancellation) {
        isRetrying = false;
        Transaction open = host.open();
        TarnException error = host.onlineDdl() == OnlineDdl.REQUIRE && isActive() && isDoubtful(cause, open)
                ? Migration.mustBlock(
                        "Only a run with one value of now() and without gaps in its sequences can confirm this error: "
                                + cause.primaryMessage() + ".")
                : cause;
        if (open != null && open.pendingConflict() != null) {
            open.rollBackIfFailed(cancellation);
        }
        return error;
    }

    private void replay(Replay kind, TarnException cause, StatementContext context) {
        Cancellation cancellation = context.cancellation();
        Transaction transaction = host.join(context);
        Migration migration = transaction.migrations().migration();
        Position from = Objects.requireNonNull(kind == Replay.RESTAGE || kind == Replay.BLOCK_RECENT ? recent : start);
        boolean yields = kind == Replay.RESTAGE || isDeadlock(cause);
        // An online replay keeps the row locks of the statements before the migration, and so their results.
        int keptLocks = yields ? 0 : kind == Replay.ONLINE ? migration.guard().earlierLocks() : Integer.MAX_VALUE;
        // After a conflict at its start, it locks only what it cannot read in a stage.
        boolean releasesReads = yields
                || (kind == Replay.ONLINE
                        && hasStarted
                        && !isRewound
                        && !transaction.migrations().hasChangedSchema());
        wantsRestage = false;
        if (kind == Replay.BLOCK_RECENT || kind == Replay.BLOCK_ALL) {
            StatementLog.Entry entry = log.running();
            String sql = cause.isDeferred() ? migration.backfills().failedSql() : null;
            onFallback(
                    sql != null ? sql : entry != null ? entry.sql : "COMMIT",
                    cause.code() == ErrorCode.FEATURE_NOT_SUPPORTED || CONFLICTS.contains(cause.code())
                            ? Objects.requireNonNullElse(cause.detail(), cause.primaryMessage())
                            : "It has failed online with SQLSTATE " + cause.sqlState() + ".");
            isBlocking = true;
            if (!yields) {
                migration.lockDeferred(cancellation);
            }
        } else if (kind == Replay.RESTAGE && !host.onlineDml()) {
            uncountedIds.addAll(writtenIds);
        }
        isRewound = true;
        hasStarted = true;
        recent = from == recent ? recent : null;
        names = null;
        times.truncate(from.timeUses());
        log.rewind(from);
        if (releasesReads) {
            migration.guard().release();
        }
        transaction.migrations().rewind(from.transaction(), keptLocks, cancellation);
        String[] changed = {null};
        isReplaying = true;
        isRestaging = kind == Replay.RESTAGE;
        try {
            host.replay(() -> changed[0] = log.replay(from, transaction, this::toleratesCount, cancellation));
        } finally {
            isReplaying = false;
            isRestaging = false;
        }
        if (changed[0] != null) {
            isRetrying = false; // Another replay would have the same result.
            throw new TarnException(
                            ErrorCode.SERIALIZATION_FAILURE,
                            "could not serialize access due to concurrent update",
                            cause)
                    .withDetail("Another transaction has changed the result of an earlier statement: "
                            + quote(changed[0]) + ".")
                    .withHint(MigrationGuard.RETRY_HINT);
        }
        isRewound = false;
    }

    private static boolean isDeadlock(TarnException error) {
        return error.code() == ErrorCode.DEADLOCK_DETECTED || error.code() == ErrorCode.MIGRATION_CONFLICT;
    }

    /** Tells the client and the administrator that a statement makes writers wait. */
    public void onFallback(String sql, String reason) {
        if (warnings.add(sql)) {
            host.database().countFallback();
            host.warn("statement " + quote(sql) + " blocks writers: " + reason);
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    () -> "statement blocks writers  database: "
                            + host.database().name() + "  statement: " + Passwords.withoutLiterals(sql) + "  reason: "
                            + reason);
        }
    }

    private static String quote(String sql) {
        String line = Passwords.redact(sql).strip().replaceAll("\\s+", " ");
        return '"'
                + (line.length() > MAX_QUOTED_CHARACTERS ? line.substring(0, MAX_QUOTED_CHARACTERS) + "..." : line)
                + '"';
    }

    /** Throws if the migration needs a replay, even though no statement has failed. */
    private void requireNoConflict() {
        Transaction open = host.open();
        TarnException swallowed = open == null ? null : open.pendingConflict();
        if (swallowed != null) {
            throw swallowed;
        }
        if (open != null
                && open.migrations().isMigration()
                && times.areMixed(open.migrations().migrationTime())) {
            throw Migration.mustBlock("The migration compares values of now(), so it needs one time for all rows.");
        }
    }

    @Override
    public void afterRound() {
        String name = changedName();
        if (name != null) {
            throw Migration.outdated("definition of \"" + name + "\" changed during a backfill");
        }
        requireNoConflict();
    }

    // Counts (invariant M7)

    /** Returns whether the update count of a statement on a table need not be true at the commit. */
    boolean mayIgnoreCount(TableDef table) {
        Transaction open = host.open();
        return host.onlineDml()
                || uncountedIds.contains(table.id())
                || (open != null
                        && open.migrations().isMigration()
                        && open.migrations().migration().redefines(table.id()));
    }

    private boolean toleratesCount(long tableId) {
        uncountedIds.add(tableId);
        return !countedIds.contains(tableId);
    }

    private void requireTrueCounts(Transaction open) {
        uncountedIds.removeIf(open.migrations().migration()::redefines);
        if (!uncountedIds.isEmpty()) {
            countedIds.addAll(uncountedIds);
            uncountedIds.clear();
            throw Migration.outdated("update count of an earlier statement may have changed");
        }
    }

    /** Reports a data statement, which runs as a stage unless {@code isOrdinary}. */
    void beforeWrite(TableDef target, boolean isOrdinary) {
        StatementLog.Entry entry = log.running();
        if (entry != null && !host.isInRoutine()) {
            entry.tableId = target.id();
        }
        if (isOrdinary && !target.name().isTemporary()) {
            writtenIds.add(target.id());
        }
    }

    // The start of a migration

    @Override
    public void beforeStart(long objectId) {
        if (wouldRestage(Set.of(objectId))) {
            restage();
        }
        hasStarted = isRetrying;
    }

    /** Returns whether the latest writes would run again as stages if DDL on some objects started the migration. */
    private boolean wouldRestage(Set<Long> objectIds) {
        Transaction open = host.writing();
        // As in PostgreSQL, pending checks must keep DDL from altering their table.
        return open != null
                && recent != null
                && !writtenIds.isEmpty()
                && (host.onlineDml() || objectIds.containsAll(writtenIds))
                && writtenIds.stream()
                        .map(open.catalog()::table)
                        .noneMatch(table -> table != null && open.migrations().hasDeferredReferences(table));
    }

    /** Undoes the running statement and the writes before it, and runs them as a migration. Returns if it cannot. */
    void restage() {
        if (isRetrying && !isUnrepeatable && !hasStarted && recent != null) {
            wantsRestage = true;
            throw Migration.outdated("earlier writes must run again as stages");
        }
    }

    /** Returns the reads that a migration would lock if it started now, with DDL on some objects. */
    OpenedObjects.Mark earlierReads(Transaction open, Set<Long> objectIds) {
        return recent != null && continuesWrites && wouldRestage(objectIds)
                ? recent.transaction().reads()
                : open.state().opened().mark();
    }

    /** Returns an object that has changed since a statement before the latest writes has read it, or null. */
    @Nullable
    SchemaObject findStaleRead() {
        Transaction open = host.open();
        return open == null
                ? null
                : (recent == null
                                ? open.state().opened().mark()
                                : recent.transaction().reads())
                        .reads()
                        .filter(read -> open.state()
                                .opened()
                                .isStale(read, host.database().confirmedVersion()))
                        .map(read -> read.object)
                        .findFirst()
                        .orElse(null);
    }

    // The events of statements and functions

    private boolean isInSandbox() {
        Transaction open = host.open();
        return open != null && open.state().isInSandbox();
    }

    /** Returns the record of the stages' names, or null outside a stage. */
    private @Nullable UsedNames namesOfStage() {
        if (names == null && isInSandbox()) {
            names = new UsedNames(host.database().confirmedVersion().catalog());
        }
        return isInSandbox() ? names : null;
    }

    private @Nullable String changedName() {
        return names == null
                ? null
                : names.findChanged(host.database().confirmedVersion().catalog());
    }

    /** Reports SQL, or the name of a sequence, that is resolved while a statement runs. Null stands for any name. */
    public void onLookup(@Nullable String text) {
        UsedNames used = namesOfStage();
        if (used != null && text != null) {
            used.add(text, host.searchPath());
        } else if (used != null) {
            used.addAll();
        }
    }

    /** Takes the locks that a migration needs to run a statement in its ordinary form. */
    public void beforeOrdinary(HostStatement statement, StatementContext context) {
        onLookup(statement.sql());
        if (log.running() != null && !isInSandbox()) {
            times.beforeOrdinary(statement.planned());
        }
        rules.openTables(statement, context);
    }

    /** Returns whether a round is running an earlier statement again. */
    public boolean isRepairing() {
        Transaction open = host.open();
        return open != null
                && open.state().isInSandbox()
                && open.migrations().migration().backfills().isRepairing();
    }

    /** See {@link StatementLog#beforeChange}. */
    public void beforeDraw(SequenceDef sequence, Supplier<Runnable> markSession) {
        log.beforeChange(sequence, false, markSession);
    }

    /**
     * Reports {@code setval}, and returns the position to set, or null if an earlier run of the statement has set it.
     * See {@link MigrationHooks#beforeMove}.
     */
    public @Nullable SequencePosition beforeSet(
            SequenceDef sequence,
            SequencePosition position,
            Supplier<Runnable> markSession,
            Cancellation cancellation) {
        Transaction open = host.open();
        if (log.takeEarlierMove(sequence, position)) {
            return null;
        }
        if (open == null || !open.migrations().isMigration()) {
            // Others may draw afterward, so a replay cannot undo the move.
            boolean isShared = host.database().sequences().isCommitted(sequence);
            boolean isLogged = isShared && log.tryAddLastingMove(sequence, position);
            beforeEffect(isShared && !isLogged, cancellation);
            if (isLogged) {
                return position;
            }
        }
        log.beforeChange(sequence, true, markSession);
        return open == null ? position : open.migrations().migration().beforeMove(sequence, position);
    }

    /** Returns the next value of a sequence, which a repair or a replay takes from the statement's earlier run. */
    public long draw(SequenceDef sequence, LongSupplier next) {
        Transaction open = host.open();
        Sandbox sandbox = open == null ? null : open.state().sandbox();
        if (sandbox == null) {
            return log.draw(sequence, next);
        }
        choice.stages().beforeDraw();
        onLookup(sequence.name().toString());
        return sandbox.listener().draw(sequence, isRepairing() ? next : () -> log.draw(sequence, next));
    }

    /** Returns whether a migration is running a query of its client. */
    public boolean isAnsweringClient() {
        StatementLog.Entry entry = log.running();
        return entry != null && entry.isQuery && isActive() && !isInSandbox();
    }

    public void onTimeRead(Instant now, boolean isInTrigger) {
        if (start != null || isActive()) {
            times.onRead(now, isInSandbox(), isInTrigger);
        }
    }

    /** Returns a number that grows with each read of the time. */
    public long timeReads() {
        return times.reads();
    }

    /** See {@link TimeUses#onStored}. */
    public void onTimeStored(Catalog catalog, TableDef table, int ordinal) {
        times.onStored(catalog, table, ordinal);
    }

    /** See {@link TimeUses#onCompared}. */
    public void onCompared(Catalog catalog, TableDef table, int ordinal) {
        times.onCompared(catalog, table, ordinal);
    }

    /** See {@link TimeUses#afterWrite}. */
    public void afterWrite(Catalog catalog, TableDef table, IntPredicate mayStoreTime) {
        times.afterWrite(catalog, table, mayStoreTime);
    }

    @Override
    public boolean hasStaleTime() {
        Transaction open = host.open();
        return open != null && times.hasStale(open.migrations().migrationTime());
    }

    @Override
    public long startCsn() {
        return isTimeFixed ? Long.MAX_VALUE : host.startCsn();
    }

    @Override
    public Settings captureSettings() {
        return host.captureSettings();
    }

    @Override
    public void setCurrentValue(long sequenceId, @Nullable Long value) {
        host.setCurrentValue(sequenceId, value);
    }
}
