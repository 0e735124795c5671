package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan.Fill;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.prepare.BackfillPlanner;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.session.DefaultSessionCatalog.Draw;
import org.tarndb.planner.session.RecentWrites.Mark;
import org.tarndb.planner.session.StagePlanner.Analysis;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.backfill.DataStatement;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.schema.OnlineDdl;

/**
 * The session's choice of the data statements that run as stages under {@code online_ddl}. In a migration, these are all
 * that would otherwise exclude writers. Before it, only a large statement does, and starts the migration. Not
 * thread-safe.
 */
final class SessionBackfills {
    /** The estimated number of changed rows up to which a statement first runs as usual, however many it reads. */
    private static final int FEW_ROWS = 100;

    /** The number of rows up to which a statement with a low estimate runs as usual. */
    private static final long MAX_BATCH_ROWS = 10_000;

    private static final Pattern DDL = Pattern.compile("(?i)\\b(alter|create|drop)\\s+(table|index|unique|type)\\b");

    private final DefaultSession session;
    private final SessionTransaction transaction;
    private final StatementExecutor executor;
    private final StagePlanner stages;
    private final RecentWrites recent;

    SessionBackfills(DefaultSession session, StatementExecutor executor) {
        this.session = session;
        this.transaction = session.transaction();
        this.executor = executor;
        this.stages = new StagePlanner(session, executor);
        this.recent = new RecentWrites(session, executor, stages);
    }

    StagePlanner stages() {
        return stages;
    }

    RecentWrites recentWrites() {
        return recent;
    }

    /** Runs INSERT, UPDATE, DELETE or MERGE, as a stage or with {@code ordinary}. */
    Result write(DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        if (!prepared.planned().guards().isEmpty()) { // The estimates may be those for earlier parameter values.
            prepared.setVariant(session.preparer()
                    .forValues(prepared.parsed(), prepared.planned(), context.parameters(), context.cancellation()));
        }

        boolean isLarge = !transaction.isMigration() && isLarge(prepared.planned());
        List<Draw> draws = new ArrayList<>(0);
        DefaultSessionCatalog sequences = session.services().catalog();
        if (!transaction.isMigration() && !(isLarge && changesManyRows(prepared.planned()))) {
            Result result = isRepeatable() && !prepared.planned().sizes().isEmpty()
                    ? writeFewRows(prepared, context, isLarge, () -> sequences.recordingDraws(draws, ordinary))
                    : writeAndRemember(prepared, context, ordinary);
            if (result != null) {
                return result;
            }
        }
        recent.restage(context, () -> stages.blockingReason(prepared, context.parameters(), context) == null);
        return draws.isEmpty()
                ? stageOrWrite(prepared, context, ordinary)
                : sequences.reusingDraws(draws, () -> stageOrWrite(prepared, context, ordinary));
    }

    private Result stageOrWrite(DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        try (Pin pin = session.engine().database().stores().pin()) {
            session.preparer().revalidate(prepared, transaction.view(), context);
        }
        try {
            if (needsStage(prepared.planned())) {
                Transaction open = transaction.commitsEachStatement() ? null : transaction.current();
                int stagesBefore = open == null ? 0 : open.stageCount();
                long count = stage(prepared.parsed().statement(), prepared, context);
                if (open != null && !executor.isInRoutine()) {
                    open.onCountReported(stagesBefore, count);
                }
                return Result.ofCount(count);
            }
        } catch (BlockingRequiredException e) {
            if (isRequired() && transaction.isMigration()) {
                if (transaction.migrationRules().findBlockedScan(prepared.planned()) != null
                        || isLarge(prepared.planned())) {
                    throw BlockingRequiredException.wouldBlock(e.reason());
                }
            } else if (isRequired() && isRepeatable()) {
                executor.openTables(prepared, context);
                return onManyRows(true, () -> requireInsert(prepared, e.reason()), ordinary);
            }
        }
        executor.openTables(prepared, context);
        return ordinary.get();
    }

    private boolean isRequired() {
        return session.settings().onlineDdl() == OnlineDdl.REQUIRE;
    }

    /** Rejects a large statement outside a migration, unless it only inserts and so locks no existing row. */
    private static void requireInsert(DefaultPreparedSql prepared, String reason) {
        if (!(prepared.parsed().statement() instanceof Insert)) {
            throw BlockingRequiredException.wouldBlock(reason);
        }
    }

    /** Runs a statement, and an action once it has written many rows and has read, or is expected to read, as many. */
    private Result onManyRows(boolean isExpected, Runnable action, Supplier<Result> statement) {
        // A batch of a manual backfill holds its locks briefly, and is much slower as a stage.
        long limit = isExpected ? BackfillPlanner.SMALL_ROWS : MAX_BATCH_ROWS;
        long readBefore = transaction.rowsRead();
        long[] rows = {0};
        transaction.migrationRules().setWriteObserver(() -> {
            if (++rows[0] > limit && (isExpected || transaction.rowsRead() - readBefore > limit)) {
                transaction.migrationRules().setWriteObserver(null);
                action.run();
            }
        });
        try {
            return statement.get();
        } finally {
            transaction.migrationRules().setWriteObserver(null);
        }
    }

    /** Runs a statement as usual, or undoes it and returns null once its actual row counts show a backfill. */
    private @Nullable Result writeFewRows(
            DefaultPreparedSql prepared, StatementContext context, boolean isLarge, Supplier<Result> ordinary) {
        Transaction current = transaction.commitsEachStatement() ? null : transaction.current();
        Mark start = current == null ? null : recent.runIgnored(() -> new Mark(current));
        boolean followsWrites = recent.areLastActivity();
        Runnable check = () -> {
            if (!isLarge && !canBeLarge(prepared.planned())) {
                return;
            }
            String reason = stages.blockingReason(prepared, context.parameters(), context);
            if (reason == null && !isLarge && start != null) {
                // A migration would lock the objects of earlier reads, and fail if they have changed.
                Mark first = followsWrites ? recent.startIfRepeatable(context) : null;
                SchemaObject used = (first != null ? first : start)
                        .reads()
                        .earlierObjects()
                        .findFirst()
                        .orElse(null);
                reason = used == null
                        ? null
                        : "The transaction has already used " + used.describe()
                                + ". Run the statement first, or in its own transaction.";
            }
            if (reason == null) {
                throw new BlockingRequiredException("The statement writes many rows.");
            }
            if (isRequired()) {
                requireInsert(prepared, reason);
            }
        };
        try {
            return onManyRows(isLarge, check, () -> writeAndRemember(prepared, context, ordinary));
        } catch (BlockingRequiredException e) {
            if (start != null) {
                start.undo();
            }
            if (followsWrites) {
                recent.markLastActivity();
            }
            return null;
        }
    }

    private Result writeAndRemember(DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        executor.openTables(prepared, context);
        return transaction.commitsEachStatement()
                        || context.parameters().isBatch()
                        || !prepared.columns().isEmpty()
                        || !isRepeatable()
                ? ordinary.get()
                : recent.write(prepared, context, ordinary);
    }

    /** Returns whether a command is DDL, or a DO block whose text suggests that it runs some. */
    static boolean mayRunDdl(Statement statement, CommandPlan plan) {
        return plan instanceof DdlCommand
                || (statement instanceof DoBlock block
                        && DDL.matcher(block.code()).find());
    }

    /** Returns whether nothing but the client can act on the outcome of the running statement. */
    private boolean isRepeatable() {
        Transaction writing = transaction.writing();
        return !executor.dependsOnOutcome()
                && !transaction.readOnly()
                && (writing == null || !writing.isRunningStatement());
    }

    /** Returns whether a statement is expected to read many rows that other transactions can write. */
    private boolean isLarge(PlannedStatement planned) {
        for (int i = 0; i < planned.sizes().size(); i++) {
            if (planned.sizes().get(i).rows() > 0) {
                return readsMany(planned.plan().operators()) && hasPermanentTargets(planned);
            }
        }
        return false;
    }

    /** Returns whether the tables that a statement reads have many rows that other transactions can write. */
    private boolean canBeLarge(PlannedStatement planned) {
        long rows = planned.sizes().stream()
                .flatMap(size -> planned.catalog().withPartitions(size.table()).stream())
                .distinct()
                .mapToLong(table -> Math.max(0, stages.sharedRows(table)))
                .sum();
        return rows > BackfillPlanner.SMALL_ROWS && hasPermanentTargets(planned);
    }

    private static boolean hasPermanentTargets(PlannedStatement planned) {
        return planned.targets().stream().noneMatch(table -> table.name().isTemporary());
    }

    private boolean readsMany(@Nullable Plan node) {
        if (node instanceof TableScan scan) {
            return BackfillPlanner.expectedRows(scan, stages::sharedRows) > BackfillPlanner.SMALL_ROWS;
        }
        return node != null
                && ((node instanceof PartitionScan && node.estimatedRows() > BackfillPlanner.SMALL_ROWS)
                        || node.inputs().stream().anyMatch(this::readsMany));
    }

    /** Returns whether the ordinary form of a statement would block additional writers. */
    private boolean needsStage(PlannedStatement planned) {
        Transaction current = transaction.transactionWithDdl();
        if (current == null) {
            return true;
        }
        Set<Long> blocked = transaction.blockedTableIds();
        return (blocked.isEmpty() || !isRequired())
                && (relatedTableIds(planned).anyMatch(current.deferredObjectIds()::contains)
                        || tablesOf(planned)
                                .anyMatch(table -> stages.sharedRows(table) >= 0
                                        && !blocked.contains(table.id())
                                        && !current.migration().hasLocked(table.id())));
    }

    private static Stream<TableDef> tablesOf(PlannedStatement planned) {
        return Stream.concat(
                        planned.targets().stream(),
                        planned.sources().stream()
                                .filter(TableDef.class::isInstance)
                                .map(TableDef.class::cast))
                .flatMap(table -> planned.catalog().withPartitions(table).stream());
    }

    /** Returns the tables of a statement, and those on the other side of its target's foreign keys. */
    static Stream<Long> relatedTableIds(PlannedStatement planned) {
        return Stream.concat(
                tablesOf(planned).map(TableDef::id),
                planned.targets().stream()
                        .flatMap(table -> Stream.concat(
                                table.foreignKeys().stream().map(ForeignKeyDef::referencedTableId),
                                planned.catalog().referencesToRowsOf(table).stream()
                                        .map(reference -> reference.table().id()))));
    }

    /** Runs CREATE TABLE AS or CREATE MATERIALIZED VIEW as a stage that fills the new table, or returns null. */
    @Nullable
    Result createTableAs(DefaultPreparedSql prepared, StatementContext context, CreateTableAsPlan plan) {
        recent.restage(context, () -> !plan.isTemporary());
        if (!locksSources(plan, prepared.planned()) || !isRepeatable() || !needsStage(prepared.planned())) {
            return null;
        }
        Transaction current = transaction.current();
        Savepoint start = current.savepoint();
        boolean done = false;
        try {
            CommandSession command = new CommandSession(session, prepared, context);
            AtomicReference<@Nullable Fill> created = new AtomicReference<>();
            command.writeProvisionally(
                    JobSettings.DEFAULT, scope -> created.set(plan.createEmpty(command, scope, tableIds(prepared))));
            Fill fill = created.get();
            prepared.followSearchPath(context.cancellation()); // The temporary schema may be new.
            Result result = plan.resultOf(
                    fill == null
                            ? CreateTableAsPlan.NOT_FILLED
                            : fill.run(command, () -> stage(List.of(fill::plan), prepared, context)));
            done = true;
            return result;
        } catch (BlockingRequiredException e) {
            if (isRequired() && isLarge(prepared.planned())) {
                throw BlockingRequiredException.wouldBlock(e.reason());
            }
            return null;
        } finally {
            if (!done && current.isActive()) {
                current.rollbackTo(start);
            }
        }
    }

    /** Returns whether the ordinary form of CREATE TABLE AS reads shared tables as part of a migration. */
    private boolean locksSources(CreateTableAsPlan plan, PlannedStatement planned) {
        return session.settings().onlineDdl() != OnlineDdl.OFF
                && !transaction.commitsEachStatement()
                && plan.hasData()
                && (!plan.isTemporary() || transaction.isMigration())
                && tablesOf(planned).anyMatch(table -> stages.sharedRows(table) >= 0);
    }

    private static List<Long> tableIds(DefaultPreparedSql prepared) {
        return tablesOf(prepared.planned()).map(TableDef::id).toList();
    }

    private long stage(Statement statement, DefaultPreparedSql prepared, StatementContext context) {
        List<Analysis> parts = stages.split(statement, prepared, transaction.view());
        if (stages.partitionedTarget(statement, transaction.view().catalog()) == null) {
            return stage(parts, prepared, context);
        }
        requireStages(parts, prepared, context);
        transaction.beginNested(context);
        Transaction current = transaction.current();
        Savepoint start = current.savepoint();
        try {
            current.executeProvisional(
                    prepared.sql(), context.cancellation(), JobSettings.DEFAULT, status -> {}, scope -> {
                        TableDef table =
                                stages.partitionedTarget(statement, scope.view().catalog());
                        Stream.ofNullable(table).forEach(scope.schema()::reservePartitions);
                        return true;
                    });
            return stage(stages.split(statement, prepared, transaction.view()), prepared, context);
        } catch (RuntimeException e) {
            if (current.isActive()) {
                current.rollbackTo(start);
            }
            throw e;
        }
    }

    private long stage(List<Analysis> parts, DefaultPreparedSql prepared, StatementContext context) {
        requireStages(parts, prepared, context);
        Parameters parameters = context.parameters().copy();
        transaction.beginNested(context);
        Transaction current = transaction.current();
        transaction.countEffect();
        long count = 0;
        for (Analysis part : parts) {
            count += current.executeBackfill(
                    prepared.sql(),
                    context.cancellation(),
                    isRequired(),
                    scope -> stages.plan(part, prepared, parameters, scope.view(), context, true));
        }
        transaction.migrationRules().requireNoWaitingWriter(current);
        return count;
    }

    /** Throws if a statement cannot run as stages, before it opens a transaction or starts a migration. */
    private void requireStages(List<Analysis> parts, DefaultPreparedSql prepared, StatementContext context) {
        if (!isRepeatable()) {
            throw new BlockingRequiredException(
                    "A trigger, an exception handler, FOUND or ROW_COUNT depends on its outcome.");
        }
        try (Pin pin = session.engine().database().stores().pin()) {
            parts.forEach(
                    part -> stages.plan(part, prepared, context.parameters(), transaction.view(), context, false));
        }
    }

    /** Runs the statement of a job as a stage, whatever the size of its table, and cuts over. */
    void runJob(StatementJob job, OnlineDmlPlan plan, DefaultPreparedSql prepared, StatementContext context) {
        StatementJobs.requireSameObjects(job, prepared, context);
        if (plan.dml().table().id() != job.tableId()) {
            throw StatementJobs.changedName();
        }
        context.setStatementTime(DateTimes.toInstant(job.request().nowMicros()));
        try {
            transaction
                    .current()
                    .executeJob(
                            job, context.cancellation(), () -> stage(plan.node().body(), prepared, context));
        } catch (BlockingRequiredException e) {
            throw OnlineDmlPlan.cannotRun(e.reason());
        }
    }

    /** Runs EXPLAIN without ANALYZE. A statement that starts a migration would also lock the tables read so far. */
    Result explain(ExplainPlan plan, DefaultPreparedSql prepared, StatementContext context) {
        Transaction current = transaction.writing();
        boolean followsWrites = recent.areLastActivity();
        return recent.runIgnored(() -> {
            CommandSession command = new CommandSession(session, prepared, context);
            if (current != null && !transaction.isMigration() && startsMigration(plan, prepared, command)) {
                Mark first = followsWrites ? recent.startIfRepeatable(context) : null;
                command.assumeReadLocks(
                        (first != null ? first.reads() : current.migration().markReads())
                                .earlierObjects()
                                .map(SchemaObject::id)
                                .collect(Collectors.toSet()));
            }
            return plan.execute(command);
        });
    }

    private boolean startsMigration(ExplainPlan plan, DefaultPreparedSql prepared, CommandSession command) {
        if (plan.explained() instanceof CreateTableAsPlan copy) {
            return command.onlineDdl() != OnlineDdl.OFF && !copy.isTemporary();
        }
        return command.onlineDdl() != OnlineDdl.OFF
                && (plan.explained() instanceof DdlCommand ddl
                        ? ddl.startsMigration(command)
                        : plan.explained() instanceof TableModify
                                && changesManyRows(prepared.planned())
                                && isLarge(prepared.planned()));
    }

    private static boolean changesManyRows(PlannedStatement planned) {
        Plan source = planned.plan().operators();
        return source != null && source.estimatedRows() > FEW_ROWS;
    }

    /** Returns why a data statement would exclude writers, or null. A lock that is already held is no reason. */
    @Nullable
    String blockingReason(Statement statement, DefaultPreparedSql prepared, StatementContext context) {
        if (statement instanceof OnlineDml online) {
            return jobBlockingReason(online, prepared, context);
        }
        return prepared.planned().plan() instanceof ExplainPlan explain
                        && explain.explained() instanceof CreateTableAsPlan copy
                ? blockingReason(copy, prepared, context)
                : blockingReason(scope -> stages.split(statement, prepared, scope.view()), false, prepared, context);
    }

    /** Returns why no job can run a statement, or null. */
    private @Nullable String jobBlockingReason(
            OnlineDml statement, DefaultPreparedSql prepared, StatementContext context) {
        // The privileges of a plan omit the types and the sequences that it uses.
        Stream<SchemaObject> others = StatementJobs.mentionedObjects(prepared)
                .filter(object ->
                        object instanceof SequenceDef || !object.kind().isRelation());
        return Stream.concat(prepared.privileges().requirements().stream().map(used -> used.object()), others)
                        .anyMatch(object -> object.name()
                                .schema()
                                .equals(session.searchPath().temporarySchema()))
                ? "It uses a temporary object, which the session of a job cannot access."
                : blockingReason(
                        scope -> stages.split(statement.body(), prepared, scope.view()), true, prepared, context);
    }

    private @Nullable String blockingReason(
            CreateTableAsPlan plan, DefaultPreparedSql prepared, StatementContext context) {
        if (!locksSources(plan, prepared.planned()) || !needsStage(prepared.planned())) {
            return null;
        }
        AtomicBoolean exists = new AtomicBoolean();
        String reason = blockingReason(
                scope -> {
                    Fill fill =
                            plan.createEmpty(new CommandSession(session, prepared, context), scope, tableIds(prepared));
                    if (fill == null) {
                        exists.set(true);
                        throw new BlockingRequiredException("There is nothing to plan.");
                    }
                    prepared.followSearchPath(context.cancellation());
                    return List.of(fill::plan);
                },
                false,
                prepared,
                context);
        return exists.get() ? null : reason;
    }

    /** Returns why a data statement cannot be a stage, or null. The effects of {@code statement} are undone. */
    private @Nullable String blockingReason(
            StatementBody<List<Analysis>> statement,
            boolean alone,
            DefaultPreparedSql prepared,
            StatementContext context) {
        StatementBody<List<DataStatement>> planner = scope -> Lists.map(
                statement.run(scope),
                part -> stages.plan(part, prepared, context.parameters(), scope.currentView(), context, false));
        try {
            return executor.inTransaction(
                            null,
                            alone,
                            prepared.sql(),
                            context.cancellation(),
                            planner,
                            (current, sql, cancellation, body) ->
                                    Optional.ofNullable(current.explainBackfill(sql, cancellation, body)))
                    .orElse(null);
        } catch (BlockingRequiredException e) {
            return e.reason();
        }
    }
}
