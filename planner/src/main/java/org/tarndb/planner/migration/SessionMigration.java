package org.tarndb.planner.migration;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.planner.migration.StatementLog.Position;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.migration.Migration;
import org.tarndb.txn.migration.MigrationSession;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.OpenedObjects;
import org.tarndb.txn.statement.Sandbox;

/**
 * The owner of all that a session keeps for its transaction's migration. It logs the client's statements, runs them under
 * the {@link Fallback}, and passes on their events. A session has this object once it has used {@code online_ddl}. Not
 * thread-safe.
 */
public final class SessionMigration implements MigrationSession {
    private final MigrationHost host;
    private final StatementLog log;
    private final TimeUses times;
    private final UsedNames names;
    private final UpdateCounts counts = new UpdateCounts();
    private final DrawnColumns drawnColumns = new DrawnColumns();
    private final Fallback fallback;
    private final BlockingChecks rules;
    private final StagePlanner stages;
    private final StageChoice choice;
    /** The checks of the committed rows that must hold until the transaction ends. */
    private final Map<Object, BiConsumer<DatabaseVersion, Cancellation>> checks = new LinkedHashMap<>(0);

    private final Map<Object, Object> kept = new HashMap<>(0);

    private boolean isStartingJob;

    /** Whether a function has changed the session, for example with {@code set_config}. */
    private boolean hasEffects;
    /** Whether {@code now()} must stay the same, because the client or a statement that no replay can reach has it. */
    private boolean isTimeFixed;

    /** The latest result that may tell the client a time, which it reads only as it is fetched, or null once closed. */
    private @Nullable DigestedRows timeRows;

    /** Whether a cursor or an earlier result may do so too. */
    private boolean hasTimeQuery;

    /** The latest statement, if it is a write that can pass a time only to its target, or else null. */
    private @Nullable StatementContext plainWrite;

    public SessionMigration(MigrationHost host) {
        this.host = host;
        this.log = new StatementLog(host);
        this.times = new TimeUses(host::catalog, drawnColumns);
        this.names = new UsedNames(host.database());
        this.fallback = new Fallback(host, log, times, names, counts, drawnColumns);
        this.rules = new BlockingChecks(host, this::mode);
        this.stages = new StagePlanner(host, this, times, drawnColumns);
        this.choice = new StageChoice(host, this, fallback, stages);
    }

    public BlockingChecks rules() {
        return rules;
    }

    public StageChoice choice() {
        return choice;
    }

    /** Returns whether the session's statements must pass through {@link #run}. */
    public boolean isInUse() {
        return host.settings().onlineDdl() != OnlineDdl.OFF || log.start() != null || host.isMigration();
    }

    /** Returns the mode for the running statement. One that could not fall back later blocks from the start. */
    public OnlineDdl mode() {
        OnlineDdl mode = fallback.modeFor(host.settings().onlineDdl());
        return mode == OnlineDdl.PREFER && isTimeFixed ? OnlineDdl.OFF : mode;
    }

    // The log

    /** Returns whether a statement is a whole transaction that cannot become a migration, as most of an application's are. */
    public boolean staysOrdinary(HostStatement statement) {
        return log.start() == null && host.open() == null && host.commitsEachStatement() && isPlain(statement.traits());
    }

    /** Returns whether a statement cannot start a migration. */
    private boolean isPlain(StatementTraits traits) {
        return traits.isPlain && !(traits.mayStore && host.settings().onlineDml());
    }

    /** Runs a statement of the client, and adds it to the log. */
    public Result run(HostStatement statement, StatementContext context, ClientCall call) {
        StatementTraits traits = statement.traits();
        if (fallback.isReplaying()) {
            return attempt(traits, context, call, this);
        }
        if (traits.isOutsideLog || host.isJob() || (log.start() == null && host.readOnly())) {
            return call.attempt(context, this);
        }
        followUnloggedTime();
        if (log.isFull()) {
            fallback.retry(context, false, () -> seal(statement.sql(), context.cancellation()));
        }
        boolean autoCommits = host.commitsEachStatement();
        Transaction before = host.open();
        long progress = before == null ? 0 : before.migrations().progress();
        boolean isOrdinary = isPlain(traits) && rules.withDdl() == null;
        log.markPosition(before, traits.isQuery, times.size());
        StatementLog.Entry entry = new StatementLog.Entry(statement.sql(), call);
        entry.returnsTime = traits.values == ResultValues.ANY;
        hasTimeQuery |= traits.cannotRepeat;
        log.setRunning(entry);
        Result result = null;
        try {
            if (isOrdinary && !traits.cannotRepeat) { // The application's statements need only the log.
                followPlan(traits, context);
                beforeWrite(traits, true);
                result = attempt(traits, context, call, null);
            } else {
                result = runWithFallback(statement, context, call, autoCommits);
            }
            return record(entry, statement, progress, context.parameters(), result);
        } catch (TarnException e) {
            if (log.start() != null
                    && !e.isDeferred()
                    && !ErrorCategory.of(e)
                            .isOneOf(ErrorCategory.ENVIRONMENT, ErrorCategory.UNSUPPORTED, ErrorCategory.OBJECT_STATE)
                    && e.code() != ErrorCode.READ_ONLY_TRANSACTION) {
                log.addFailure(entry, context.parameters().heapBytes(), e);
            }
            throw e;
        } finally {
            log.setRunning(null);
            log.continuesWrites = result != null && (result.rows() == null || traits.isShow);
            Transaction open = host.open();
            if (open == null && (autoCommits || !times.hasAny())) {
                onEnd();
            } else if (open == null
                    || (entry.isUnrepeatable
                            && !(entry.locks
                                    && traits.isQuery
                                    && !hasEffects
                                    && open.migrations().progress() == progress))) {
                restartLog(); // A replay can only skip a query that has done nothing but lock.
            }
        }
    }

    /** Accounts for a time that has been read since the last statement, as by a fetch, or before the log has started. */
    private void followUnloggedTime() {
        Instant unlogged = host.takeUnloggedTime();
        if (unlogged != null) {
            times.onRead(unlogged, false, false, false);
            times.onEscape();
            isTimeFixed |= (hasTimeQuery || timeRows != null || log.start() == null) && host.mayBlock();
        }
        if (timeRows != null && !timeRows.isOpen()) {
            timeRows = null;
        }
    }

    private Result runWithFallback(
            HostStatement statement, StatementContext context, ClientCall call, boolean autoCommits) {
        StatementTraits traits = statement.traits();
        Transaction before = host.open();
        boolean hasDdl = before != null && before.migrations().hasChangedSchema();
        Set<Long> blocked = hasDdl || traits.isCommand ? host.blockedTableIds() : Set.of();
        Set<Long> deferred = before != null && hasDdl ? before.migrations().deferredObjectIds() : Set.of();
        Result result = fallback.retry(context, autoCommits, () -> {
            if (traits.cannotRepeat) {
                beforeEffect(true, context.cancellation());
            }
            return attempt(traits, context, call, this);
        });
        fallback.requireNoLoss(result);
        Transaction open = host.open();
        if (open == null
                || !open.migrations().hasChangedSchema()
                || statement.parsed().statement() instanceof LockTables
                || fallback.hasWarned()
                || host.settings().onlineDdl() == OnlineDdl.OFF) {
            return result;
        }
        Migration migration = open.migrations().migration();
        if (host.blockedTableIds().stream()
                .anyMatch(id -> !blocked.contains(id) && (deferred.contains(id) || migration.redefines(id)))) {
            onFallback(
                    statement.sql(),
                    isTimeFixed
                            ? "The transaction has already used now(), so it needs that time for all rows."
                            : "The transaction now holds the locks of its changes until it commits.");
        } else if (open.migrations().deferredObjectIds().stream()
                .anyMatch(id -> !deferred.contains(id) && migration.guard().hasLocked(id) && migration.redefines(id))) {
            onFallback(statement.sql(), "The transaction has already read the table. Read it in another transaction.");
        }
        return result;
    }

    /**
     * Logs a statement that has succeeded unless a replay can skip it, and returns the result for the client.
     *
     * @param progress the transaction's progress before the statement
     */
    private Result record(
            StatementLog.Entry entry, HostStatement statement, long progress, Parameters parameters, Result result) {
        StatementTraits traits = statement.traits();
        Transaction open = host.open();
        if (open == null
                || entry.isUnrepeatable
                || (traits.isCommand
                        && open.migrations().progress() == progress
                        && !traits.runsCode
                        && !(hasEffects && traits.isShow))) {
            return result;
        }
        entry.readsSetting = hasEffects;
        if (traits.isExplain) {
            log.add(entry, parameters.heapBytes(), Result.ofCount(0), false);
            return result;
        }
        boolean hasCount = !host.settings().onlineDml() && (entry.tableId != null || !traits.isCommand);
        Result logged = log.add(entry, parameters.heapBytes(), result, hasCount);
        if (entry.returnsTime && logged.rows() instanceof DigestedRows rows) {
            hasTimeQuery |= timeRows != null;
            timeRows = rows;
        }
        return logged;
    }

    /** Runs a statement once. See {@link ClientCall#attempt}. */
    private Result attempt(
            StatementTraits traits, StatementContext context, ClientCall call, @Nullable SessionMigration hooks) {
        boolean readsStored;
        Result result = null;
        try {
            result = call.attempt(context, hooks);
            Rows rows = result.rows();
            if (rows != null && host.isMigration() && rows.isStreaming()) {
                result = Result.ofRows(host.materialize(rows)); // A later fetch could not fall back.
            }
        } finally {
            readsStored = times.afterStatement();
        }
        try {
            if (hooks != null) {
                requireNoConflict();
            }
            if (readsStored && traits.values != ResultValues.COUNTS) {
                fixTime(context.cancellation());
            }
            return result;
        } catch (TarnException e) {
            result.discard();
            throw e;
        }
    }

    /** Reports a new savepoint. */
    public void afterSavepoint(int id) {
        log.markPosition(host.open(), false, times.size());
        log.addSavepoint(id);
        log.continuesWrites = false;
    }

    /** Reports a rollback to a savepoint. */
    public void afterRollback(int id) {
        log.forgetRecent();
        if (log.start() != null && !log.addRollback(id)) {
            restartLog();
        }
    }

    /** Reports a change to a setting that no statement has made, and no rollback undoes. */
    public void afterSet(Runnable redo, Runnable undo) {
        if (log.start() != null) {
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
        hasEffects |= !isLasting;
        drawnColumns.onEscape();
        times.onEscape();
        StatementLog.Entry entry = log.running();
        if (isLasting && entry != null && !fallback.isReplaying() && !entry.isUnrepeatable) {
            settle(entry.sql, "It has an effect that cannot be repeated.", cancellation);
            entry.isUnrepeatable = true;
        }
    }

    /** Reports that a function is about to take or release an advisory lock that outlasts the transaction. */
    public void beforeSessionLock(Cancellation cancellation) {
        beforeEffect(true, cancellation);
        StatementLog.Entry entry = log.running();
        if (entry != null) {
            entry.locks = !host.isMigration();
        }
    }

    /** Reports that a procedure has ended the transaction in the middle of the client's statement. */
    public void afterInnerEnd() {
        StatementLog.Entry entry = log.running();
        if (entry != null) {
            entry.isUnrepeatable = true;
            hasEffects = true;
        }
    }

    /** Makes the results so far final, so that they need no replay. */
    private void settle(String sql, String reason, Cancellation cancellation) {
        Transaction open = host.open();
        if (open != null && open.migrations().isMigration()) {
            counts.requireTrue(open.migrations().migration());
            if (!open.migrations().deferredObjectIds().isEmpty()) {
                onFallback(sql, reason);
            }
            if (host.mayBlock()) {
                times.onLogEnd();
            }
            drawnColumns.onEscape();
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
        if (times.hasAny()) {
            isTimeFixed |= host.mayBlock();
        } else if (!host.isMigration()) {
            times.truncate(0);
        }
        log.clear();
        drawnColumns.clear();
    }

    /** Reports the end of the transaction. */
    public void onEnd() {
        drawnColumns.clear();
        log.clear();
        times.truncate(0);
        names.clear();
        counts.clear();
        checks.clear();
        kept.clear();
        fallback.onEnd();
        hasEffects = false;
        plainWrite = null;
        isTimeFixed = false;
        timeRows = null;
        hasTimeQuery = false;
    }

    // The fallback

    /** Runs the work that precedes a commit, and then cuts over. */
    public void beforeCommit(Runnable deferredWork, Cancellation cancellation) {
        Supplier<Boolean> attempt = () -> {
            try {
                deferredWork.run();
            } finally {
                times.afterStatement();
            }
            Transaction open = host.open();
            if (open != null && open.migrations().isMigration()) {
                counts.requireTrue(open.migrations().migration());
                open.migrations().cutOver(cancellation); // Its repairs run statements in this session.
                requireNoConflict();
                runChecks(open.migrations().migration().tip(), cancellation);
            }
            return true;
        };
        Transaction committing = host.open();
        if (fallback.isRetrying()
                || log.start() == null
                || !(host.isMigration() || (committing != null && committing.hasDeferredTriggers()))) {
            boolean unused = attempt.get();
        } else {
            fallback.retry(host.newContext(new Parameters(0), cancellation), false, attempt);
        }
    }

    @Override
    public boolean canReplay() {
        return fallback.canReplay();
    }

    /** Tells the client and the administrator that a statement makes writers wait. */
    public void onFallback(String sql, String reason) {
        fallback.warn(sql, reason);
    }

    /** Throws if the migration needs a replay, even though no statement has failed. */
    private void requireNoConflict() {
        Transaction open = host.open();
        TarnException swallowed = open == null ? null : open.pendingConflict();
        if (swallowed != null) {
            throw swallowed;
        }
        Migration active = host.active();
        if (active != null && times.areMixed(active.time())) {
            throw Migration.mustBlock("The migration compares values of now(), so it needs one time for all rows.");
        }
        if (open != null
                && drawnColumns.areOrdered()
                && open.migrations().migration().hasDrawsOutOfOrder()) {
            throw Migration.mustBlock("The migration orders values that it has drawn from a sequence.");
        }
    }

    @Override
    public void afterRound(DatabaseVersion version, Cancellation cancellation) {
        String name = names.findChanged();
        if (name != null) {
            throw Migration.outdated("definition of \"" + name + "\" changed during a backfill");
        }
        requireNoConflict();
        runChecks(version, cancellation);
    }

    /**
     * Adds a check that runs after each round, and under the locks of the commit. It replaces one with the same key, and
     * may keep versions, which the open transaction pins.
     */
    public void addCheck(Object key, BiConsumer<DatabaseVersion, Cancellation> check) {
        if (host.open() != null) {
            checks.put(key, check);
        }
    }

    /** Returns a value that is computed once for the open transaction. Like a check, it may keep versions. */
    public <T> T keep(Object key, Class<T> type, Supplier<T> factory) {
        return host.open() == null ? factory.get() : type.cast(kept.computeIfAbsent(key, any -> factory.get()));
    }

    private void runChecks(DatabaseVersion version, Cancellation cancellation) {
        checks.values().forEach(check -> check.accept(version, cancellation));
    }

    // Counts (invariant M7)

    /** Returns whether the update count of a statement on a table need not be true at the commit. */
    boolean mayIgnoreCount(TableDef table) {
        return host.settings().onlineDml() || counts.mayIgnore(table.id(), host.active());
    }

    /** Reports a data statement, which runs as a stage unless {@code isOrdinary}. */
    void beforeWrite(StatementTraits write, boolean isOrdinary) {
        StatementLog.Entry entry = log.running();
        Long tableId = write.sharedTargetId;
        if (entry != null && write.targetId != null && !host.isInRoutine()) {
            entry.tableId = write.targetId;
        }
        if (isOrdinary
                && tableId != null
                && !host.isMigration()
                && !log.writtenIds().contains(tableId)) {
            log.writtenIds().add(tableId);
        }
    }

    // The start of a migration

    @Override
    public void beforeChange() {
        if (isRecording()) {
            host.record(Durability.DEFAULT);
        }
    }

    private boolean isRecording() {
        return host.settings().onlineDdl() != OnlineDdl.OFF && !host.isJob() && !isStartingJob;
    }

    /** Reports a data statement. Under {@code online_dml}, one that can overwrite rows is recorded whatever its size. */
    public void beforeData(RequiredPrivileges privileges) {
        if (host.settings().onlineDml()
                && !host.readOnly()
                && privileges.requirements().stream()
                        .anyMatch(required ->
                                (required.privilege() == Privilege.UPDATE || required.privilege() == Privilege.DELETE)
                                        && !required.object().name().isTemporary())
                && isRecording()) {
            host.record(Durability.INTERVAL); // A batch then waits only for the sync of its own commit.
        }
    }

    /** Runs the ONLINE form of a statement, whose job has its own entry in the history. */
    public <T> T startingJob(Supplier<T> start) {
        isStartingJob = true;
        try {
            return start.get();
        } finally {
            isStartingJob = false;
        }
    }

    @Override
    public void beforeStart(long objectId) {
        if (wouldRestage(Set.of(objectId))) {
            fallback.restage();
        }
        fallback.onStart();
    }

    /** Returns whether the latest writes would run again as stages if DDL on some objects started the migration. */
    private boolean wouldRestage(Set<Long> objectIds) {
        Transaction open = host.writing();
        // As in PostgreSQL, pending checks must keep DDL from altering their table.
        return open != null
                && log.recent() != null
                && !log.writtenIds().isEmpty()
                && (host.settings().onlineDml() || objectIds.containsAll(log.writtenIds()))
                && log.writtenIds().stream()
                        .map(open.catalog()::table)
                        .noneMatch(table -> table != null && open.migrations().hasDeferredReferences(table));
    }

    /** Returns the reads that a migration would lock if it started now, with DDL on some objects. */
    OpenedObjects.Mark earlierReads(Transaction open, Set<Long> objectIds) {
        Position recent = log.recent();
        return recent != null && log.continuesWrites && wouldRestage(objectIds)
                ? recent.transaction().reads()
                : open.state().opened().mark();
    }

    // The events of statements and functions

    private boolean isInSandbox() {
        Transaction open = host.open();
        return open != null && open.state().isInSandbox();
    }

    /** See {@link UsedNames#add}. */
    public void onLookup(@Nullable List<String> parts) {
        if (isInSandbox()) {
            names.add(parts, host.settings().searchPath());
        }
    }

    /** Takes the locks that a migration needs to run a statement in its ordinary form. */
    public void beforeOrdinary(HostStatement statement, StatementContext context) {
        onLookup(statement.planned().privileges().names());
        if ((fallback.isRetrying() || log.running() != null) && !isInSandbox()) {
            followPlan(statement.traits(), context);
            drawnColumns.beforeOrdinary(statement.traits());
            if (statement.traits().isCommand) {
                fallback.beforeCommand(statement.parsed().statement());
            }
        }
        rules.openTables(statement, context);
    }

    private void followPlan(StatementTraits statement, StatementContext context) {
        times.beforeOrdinary(statement);
        plainWrite = statement.isPlainWrite ? context : null;
    }

    /** Returns whether a round is running an earlier statement again. */
    public boolean isRepairing() {
        Transaction open = host.open();
        return open != null
                && open.state().isInSandbox()
                && open.migrations().migration().stages().isRepairing();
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
        if (!host.isMigration()) {
            // Others may draw afterward, so a replay cannot undo the move.
            boolean isShared = host.database().sequences().isCommitted(sequence);
            boolean isLogged = isShared && log.tryAddLastingMove(sequence, position);
            beforeEffect(isShared && !isLogged, cancellation);
            if (isLogged) {
                return position;
            }
        }
        times.onEscape();
        log.beforeChange(sequence, true, markSession);
        return open == null ? position : open.migrations().migration().beforeMove(sequence, position);
    }

    /** Returns the next value of a sequence, which a repair or a replay takes from the statement's earlier run. */
    public long draw(SequenceDef sequence, LongSupplier next) {
        Transaction open = host.open();
        Sandbox sandbox = open == null ? null : open.state().sandbox();
        if (sandbox == null) {
            return log.draw(sequence, false, next);
        }
        stages.beforeDraw();
        onLookup(List.of(sequence.name().schema(), sequence.name().name()));
        return sandbox.listener().draw(sequence, isRepairing() ? next : () -> log.draw(sequence, true, next));
    }

    /** Reports that a statement is about to read the value that the session has last drawn. */
    public void beforeCurrentValue() {
        drawnColumns.onEscape();
    }

    /** Returns a random UUID, which a replay takes from the statement's earlier run, since the client may have it. */
    public UUID drawUuid(Supplier<UUID> next) {
        return isInSandbox() ? next.get() : log.drawUuid(next);
    }

    /** See {@link StatementLog#seed}. */
    public void beforeRandom(Random generator) {
        if (!isInSandbox()) {
            log.seed(generator);
        }
    }

    private boolean mayReturnTime() {
        StatementLog.Entry entry = log.running();
        return entry != null && entry.returnsTime;
    }

    /** Makes the times so far final. The client may send one back as a constant, which no replay could advance. */
    private void fixTime(Cancellation cancellation) {
        if (host.isMigration()) {
            beforeEffect(true, cancellation);
        }
        times.onLogEnd();
        isTimeFixed |= host.mayBlock();
    }

    /** Reports that a statement is about to read the time, which may make the migration take a new one. */
    public void beforeTimeRead(boolean isInTrigger) {
        if (mayReturnTime() && !isInTrigger && !isInSandbox()) {
            fixTime(host.currentContext().cancellation());
        }
    }

    /** Reports a read of the time. Returns false if it is outside the log. */
    public boolean tryRecordTime(Instant now, boolean isInTrigger) {
        boolean isLogged = log.start() != null || host.isMigration();
        if (isLogged) {
            times.onRead(now, isInSandbox(), isInTrigger, host.currentContext() == plainWrite);
        }
        if (mayReturnTime() && !isInTrigger) {
            times.onEscape();
        }
        return isLogged;
    }

    public StoredTimes times() {
        return times;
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
