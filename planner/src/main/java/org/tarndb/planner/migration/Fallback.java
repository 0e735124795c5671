package org.tarndb.planner.migration;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.migration.StatementLog.Position;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.Migration;
import org.tarndb.txn.migration.MigrationGuard;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.OpenedObjects;

/**
 * The one fallback of a migration (invariant M4): if online work meets something that it cannot repair, the transaction
 * is undone and replayed from its {@link StatementLog}, if need be while writers wait. Not thread-safe.
 */
final class Fallback {
    private static final System.Logger LOGGER = System.getLogger("org.tarndb.migration");
    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_QUOTED_CHARACTERS = 200;

    private static final String CANNOT_REPEAT = "Another transaction has changed something that this one has read,"
            + " and a later statement, such as COPY or FETCH, cannot be repeated.";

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
        /** All statements run again in their blocking form. */
        BLOCKING,
        /** The same, and the transaction continues as without {@code online_ddl}. */
        ORDINARY
    }

    private final MigrationHost host;
    private final StatementLog log;
    private final TimeUses times;
    private final UsedNames names;
    private final UpdateCounts counts;
    private final DrawnColumns drawnColumns;

    /** The statements for which the transaction has sent a warning. */
    private final Set<String> warnings = new HashSet<>();

    /** Whether a command has run under an exception handler, which could catch an error that a round finds later. */
    private boolean hasHandledCommand;

    /** The objects that have changed after a read that no replay can reach. If there are any, no migration starts. */
    private List<SchemaObject> staleReads = List.of();

    /** Whether TRUNCATE has run, which the write set does not distinguish from a rewrite. */
    private boolean hasTruncated;

    // The client's running statement or commit

    private boolean isRetrying;
    /** The replay that is running, or null. */
    private @Nullable Replay replaying;
    /** Whether a replay has undone statements that it has not yet repeated. */
    private boolean isRewound;

    private boolean isBlocking;
    /** Whether it has started the migration. */
    private boolean startsMigration;
    /** Whether it has caused a replay. */
    private boolean hasReplayed;

    private boolean wantsRestage;

    Fallback(
            MigrationHost host,
            StatementLog log,
            TimeUses times,
            UsedNames names,
            UpdateCounts counts,
            DrawnColumns drawnColumns) {
        this.host = host;
        this.log = log;
        this.times = times;
        this.names = names;
        this.counts = counts;
        this.drawnColumns = drawnColumns;
    }

    boolean isRetrying() {
        return isRetrying;
    }

    boolean isReplaying() {
        return replaying != null;
    }

    /** Returns the mode that a setting has in the current attempt. */
    OnlineDdl modeFor(OnlineDdl setting) {
        if (replaying == Replay.RESTAGE && setting == OnlineDdl.REQUIRE) {
            return OnlineDdl.PREFER; // These statements have already been admitted in their ordinary form.
        }
        boolean blocks = isBlocking || log.isEnding() || !staleReads.isEmpty();
        return setting == OnlineDdl.PREFER && blocks ? OnlineDdl.OFF : setting;
    }

    boolean canReplay() {
        return isRetrying && !log.isEnding() && log.start() != null && (hasStarted() || host.isMigration());
    }

    private boolean hasStarted() {
        return startsMigration || hasReplayed;
    }

    /** Reports that the running statement starts the migration. */
    void onStart() {
        startsMigration = isRetrying;
    }

    /** Reports a command of the client or of a routine. */
    void beforeCommand(Statement command) {
        hasHandledCommand |= host.dependsOnOutcome();
        hasTruncated |= command instanceof Truncate;
    }

    void onEnd() {
        hasHandledCommand = false;
        hasTruncated = false;
        warnings.clear();
        staleReads = List.of();
    }

    /** Undoes the running statement and the writes before it, and runs them as a migration. Returns if it cannot. */
    void restage() {
        if (isRetrying
                && !log.isEnding()
                && !hasStarted()
                && log.recent() != null
                && staleBefore(log.start()).isEmpty()) {
            wantsRestage = true;
            startsMigration = true;
            throw Migration.outdated("earlier writes must run again as stages");
        }
    }

    /** Returns the objects that have changed since a statement that no restaging repeats has read them. */
    List<SchemaObject> staleBeforeLatestWrites() {
        return staleBefore(log.recent());
    }

    /** Returns the objects that others have changed since the transaction read them, up to a position or until now. */
    private List<SchemaObject> staleBefore(@Nullable Position position) {
        Transaction open = host.open();
        if (open == null) {
            return List.of();
        }
        OpenedObjects opened = open.state().opened();
        return (position == null ? opened.mark() : position.transaction().reads())
                .reads()
                .filter(read -> opened.isStale(read, host.database().confirmedVersion()))
                .map(read -> read.object)
                .toList();
    }

    /** Returns whether a conflict comes from the start of a migration that cannot follow the writers of its reads. */
    private boolean cannotStart(TarnException error) {
        return startsMigration
                && error.code() == ErrorCode.SERIALIZATION_FAILURE
                && log.start() != null
                && !staleBefore(log.start()).isEmpty();
    }

    /** Throws SERIALIZATION_FAILURE if a statement has discarded values that a stale read, such as a copy, has missed. */
    void requireNoLoss(Result result) {
        Transaction open = host.open();
        for (SchemaObject read : staleReads) {
            if (open != null && read instanceof TableDef table && discards(open, table)) {
                result.discard();
                throw conflict(
                        null,
                        "Another transaction has changed " + table.describe()
                                + " after this one read it, and this one discards it or a column.");
            }
        }
    }

    private boolean discards(Transaction open, TableDef table) {
        TableDef own = open.catalog().table(table.id());
        return own == null
                || !own.name().equals(table.name())
                || IntStream.range(0, table.columns().size()).anyMatch(i -> own.ordinalOfSameColumn(table, i) < 0)
                || (hasTruncated && open.state().changes().writeSet().isTruncated(table.id()));
    }

    /**
     * Runs a statement or a commit, and repeats it after each replay.
     *
     * @param autoCommits whether the attempt owns its transaction, and so can run again after a rollback
     */
    <T> T retry(StatementContext context, boolean autoCommits, Supplier<T> attempt) {
        Position first = log.start();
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
                            && (isAlive ? canReplay() : autoCommits && !log.isEnding() && hasStarted());
                    replay = mayReplay ? replayFor(cause, isAlive ? open : null, replay) : null;
                    if (replay == null) {
                        throw giveUp(cause, context.cancellation());
                    }
                    if (!isAlive) {
                        host.restartUnit();
                        log.startAt(first);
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
            startsMigration = false;
            hasReplayed = false;
            wantsRestage = false;
        }
    }

    /** Returns the replay that may avoid an error, or null if a blocking execution would have that error too. */
    private @Nullable Replay replayFor(TarnException error, @Nullable Transaction open, @Nullable Replay previous) {
        if (wantsRestage) {
            return Replay.RESTAGE;
        }
        boolean mayBlock = host.mayBlock();
        if (cannotStart(error)) {
            return mayBlock ? Replay.ORDINARY : null;
        }
        if (CONFLICTS.contains(error.code()) || (error.isDeferred() && names.findChanged() != null)) {
            return mayBlock && (isBlocking || previous == Replay.ONLINE) ? Replay.BLOCKING : Replay.ONLINE;
        }
        if (error.code() == ErrorCode.UNIQUE_VIOLATION
                && error.isDeferred()
                && previous == null
                && log.hasSharedDraws()
                && !isDoubtful(error, open)) {
            // A writer may have stored a value that a stage has drawn, and moved the counter past it.
            log.forgetDraws();
            return Replay.ONLINE;
        }
        boolean isUnrepairable = error.code() == ErrorCode.OUT_OF_MEMORY
                ? !isBlocking && open != null && open.migrations().hasStages()
                : needsLocks(error);
        if (!mayBlock || !(isUnrepairable || isDoubtful(error, open))) {
            return previous != Replay.ONLINE && isDoubtful(error, open) ? Replay.ONLINE : null;
        }
        return Replay.BLOCKING;
    }

    /** Returns whether a row that has failed may be valid with one time and dense sequences, or be handled. */
    private boolean isDoubtful(TarnException error, @Nullable Transaction open) {
        return open != null
                && (RowConversion.isRowError(error)
                        ? open.migrations().migration().mayCauseErrors()
                                || (hasHandledCommand
                                        && error.isDeferred()
                                        && open.migrations().hasStages())
                        : error.code() != ErrorCode.FEATURE_NOT_SUPPORTED
                                && DataStatement.dependsOnRow(error)
                                && times.areMixed(open.migrations().migrationTime()));
    }

    private TarnException giveUp(TarnException cause, Cancellation cancellation) {
        isRetrying = false;
        Transaction open = host.open();
        TarnException abort = open == null ? null : open.state().abortSignal().reason();
        boolean isRequired = !host.mayBlock();
        TarnException error = cause;
        if (isRequired && cannotStart(cause)) {
            error = Migration.mustBlock(CANNOT_REPEAT);
        } else if (isRequired && host.isMigration() && isDoubtful(cause, open)) {
            error = Migration.mustBlock(
                    "Only a run while writers wait can confirm this error: " + cause.primaryMessage() + ".");
        } else if ((wantsRestage && abort != null) || (!isRequired && needsLocks(cause))) {
            // Report why the replay is impossible instead.
            error = abort != null
                    ? abort.wrap(abort.code(), abort.primaryMessage())
                    : conflict(cause, "The migration cannot run again while writers wait.");
        }
        if (open != null && open.pendingConflict() != null) {
            open.rollBackIfFailed(cancellation);
        }
        return error;
    }

    private void replay(Replay kind, TarnException cause, StatementContext context) {
        Cancellation cancellation = context.cancellation();
        Transaction transaction = host.join(context);
        Migration migration = transaction.migrations().migration();
        Position from = Objects.requireNonNull(kind == Replay.RESTAGE ? log.recent() : log.start());
        boolean yields = kind == Replay.RESTAGE || isDeadlock(cause);
        // An online replay keeps the row locks of the statements before the migration, and so their results.
        int keptLocks = yields ? 0 : kind == Replay.ONLINE ? migration.guard().earlierLocks() : Integer.MAX_VALUE;
        // After a conflict at its start, it locks only what it cannot read in a stage.
        boolean releasesReads = yields
                || kind == Replay.ORDINARY
                || (kind == Replay.ONLINE
                        && startsMigration
                        && !isRewound
                        && !transaction.migrations().hasChangedSchema());
        wantsRestage = false;
        StatementLog.Entry entry = log.running();
        String running = entry == null ? "COMMIT" : entry.sql;
        if (kind == Replay.ORDINARY) {
            warn(running, CANNOT_REPEAT);
            staleReads = staleBefore(from);
        } else if (kind == Replay.BLOCKING) {
            warn(
                    Objects.requireNonNullElse(
                            cause.isDeferred() ? migration.stages().failedSql() : null, running),
                    cause.code() == ErrorCode.FEATURE_NOT_SUPPORTED || CONFLICTS.contains(cause.code())
                            ? Objects.requireNonNullElse(cause.detail(), cause.primaryMessage())
                            : "It has failed online with SQLSTATE " + cause.sqlState() + ".");
            isBlocking = true;
            if (!yields) {
                migration.lockDeferred(cancellation);
            }
        } else if (kind == Replay.RESTAGE && !host.settings().onlineDml()) {
            log.writtenIds().forEach(counts::tolerate);
        }
        if (migration.hasDrawsOutOfOrder()) {
            log.forgetDraws();
        }
        isRewound = true;
        hasReplayed = true;
        names.clear();
        drawnColumns.clear();
        times.truncate(from.timeUses());
        log.rewind(from);
        if (releasesReads) {
            migration.guard().release();
        }
        migration.setEnabled(kind != Replay.ORDINARY);
        transaction.migrations().rewind(from.transaction(), keptLocks, cancellation);
        // Only the commit of a migration checks that it has redefined the tables whose counts have changed.
        LongPredicate toleratesCount = id -> kind != Replay.ORDINARY && counts.tolerate(id);
        String[] changed = {null};
        replaying = kind;
        try {
            host.replay(() -> changed[0] = log.replay(from, transaction, toleratesCount, cancellation));
        } finally {
            replaying = null;
        }
        if (changed[0] != null) {
            isRetrying = false; // Another replay would have the same result.
            throw conflict(
                    cause,
                    "Another transaction has changed the result of an earlier statement: " + quote(changed[0]) + ".");
        }
        isRewound = false;
    }

    private static TarnException conflict(@Nullable TarnException cause, String detail) {
        return new TarnException(
                        ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update", cause)
                .withDetail(detail)
                .withHint(MigrationGuard.RETRY_HINT);
    }

    private static boolean needsLocks(TarnException error) {
        return error.code() == ErrorCode.FEATURE_NOT_SUPPORTED && error.isDeferred();
    }

    private static boolean isDeadlock(TarnException error) {
        return error.code() == ErrorCode.DEADLOCK_DETECTED || error.code() == ErrorCode.MIGRATION_CONFLICT;
    }

    boolean hasWarned() {
        return !warnings.isEmpty();
    }

    /** Tells the client and the administrator that a statement makes writers wait. */
    void warn(String sql, String reason) {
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
}
