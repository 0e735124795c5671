package org.tarndb.planner.migration;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan.Fill;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.migration.StagePlanner.Analysis;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.Stages;
import org.tarndb.txn.schema.OnlineDdl;

/**
 * The choice of the data statements that run as stages. In a migration, these are all that would otherwise exclude
 * writers, unless their counts must be true. Before it, only a large statement under {@code online_dml} does, and starts
 * the migration. Not thread-safe.
 */
public final class StageChoice {
    /** The estimated number of changed rows up to which a statement first runs as usual, however many it reads. */
    private static final int FEW_ROWS = 100;

    /** The number of rows up to which a statement with a low estimate runs as usual. */
    private static final long MAX_BATCH_ROWS = 10_000;

    private final MigrationHost session;
    private final SessionMigration migration;
    private final Fallback fallback;
    private final StagePlanner stages;

    StageChoice(MigrationHost session, SessionMigration migration, Fallback fallback, StagePlanner stages) {
        this.session = session;
        this.migration = migration;
        this.fallback = fallback;
        this.stages = stages;
    }

    /** Returns whether a data statement may run as a stage, which analyzes its syntax tree again. */
    public boolean mayStage() {
        return (session.settings().onlineDml() || session.isMigration()) && migration.mode() != OnlineDdl.OFF;
    }

    /** Runs INSERT, UPDATE, DELETE or MERGE, as a stage or with {@code ordinary}. */
    public Result write(HostStatement prepared, StatementContext context, Supplier<Result> ordinary) {
        if (!mayStage()) {
            return writeOrdinary(prepared, context, ordinary);
        }
        if (prepared.planned().isValidFor(session.forPlanning(session.view()))) {
            session.chooseVariant(prepared, context);
        } else {
            session.refresh(prepared, context); // An outdated plan has the estimates of earlier parameter values.
        }
        PlannedStatement planned = prepared.planned();
        boolean isLarge = isLarge(planned);
        if (!session.isMigration() && !(isLarge && changesManyRows(planned))) {
            return isRepeatable() && !planned.sizes().isEmpty()
                    ? onManyRows(
                            isLarge,
                            () -> afterManyRows(prepared, context, isLarge),
                            () -> writeOrdinary(prepared, context, ordinary))
                    : writeOrdinary(prepared, context, ordinary);
        }
        session.refresh(prepared, context);
        planned = prepared.planned();
        try {
            if (planned.executable() instanceof TableModify plan && needsStage(planned)) {
                StagePlanner.blockIf(excludingReason(plan.table()));
                migration.beforeWrite(prepared.traits(), false);
                return Result.ofCount(stage(prepared.parsed().statement(), prepared, context));
            }
        } catch (BlockingRequiredException e) {
            Transaction open = migration.rules().withDdl();
            if (!session.isMigration()) {
                return onManyRows(
                        true, () -> block(prepared, e.reason()), () -> writeOrdinary(prepared, context, ordinary));
            } else if (isLarge || migration.rules().findBlockedScan(Objects.requireNonNull(open), planned) != null) {
                block(prepared, e.reason());
            } else if (!isRequired() && usesDeferred(open, planned)) {
                fallback.warn(prepared.sql(), e.reason());
            }
        }
        return writeOrdinary(prepared, context, ordinary);
    }

    private Result writeOrdinary(HostStatement prepared, StatementContext context, Supplier<Result> ordinary) {
        migration.beforeOrdinary(prepared, context);
        migration.beforeWrite(prepared.traits(), true);
        return ordinary.get();
    }

    /** Returns why the transaction cannot give a table to a stage, or null. */
    private @Nullable String excludingReason(TableDef target) {
        if (!migration.mayIgnoreCount(target)) {
            return "The transaction has not altered " + target.describe() + ", and online_dml is off.";
        }
        List<SchemaObject> stale = session.isMigration() ? List.of() : fallback.staleBeforeLatestWrites();
        return stale.isEmpty()
                ? null
                : "The transaction has already read " + stale.get(0).describe()
                        + ". Run the statement first, or in its own transaction.";
    }

    private boolean isRequired() {
        return migration.mode() == OnlineDdl.REQUIRE;
    }

    /** Rejects or reports a large statement. Outside a migration, an INSERT locks no existing row. */
    private void block(HostStatement prepared, String reason) {
        if (!session.isMigration() && prepared.parsed().statement() instanceof Insert) {
            return;
        }
        if (isRequired()) {
            throw BlockingRequiredException.wouldBlock(reason);
        }
        fallback.warn(prepared.sql(), reason);
    }

    /** Runs a statement, and an action once it has written many rows and has read, or is expected to read, as many. */
    private Result onManyRows(boolean isExpected, Runnable action, Supplier<Result> statement) {
        // A batch of a manual backfill holds its locks briefly, and is much slower as a stage.
        long limit = isExpected ? RepairPlanner.SMALL_ROWS : MAX_BATCH_ROWS;
        long readBefore = session.rowsRead();
        long[] rows = {0};
        migration.rules().setWriteObserver(() -> {
            if (++rows[0] > limit && (isExpected || session.rowsRead() - readBefore > limit)) {
                migration.rules().setWriteObserver(null);
                action.run();
            }
        });
        try {
            return statement.get();
        } finally {
            migration.rules().setWriteObserver(null);
        }
    }

    /** Runs a statement again as a stage, once its actual row counts have shown a backfill. */
    private void afterManyRows(HostStatement prepared, StatementContext context, boolean isLarge) {
        if (isLarge || canBeLarge(prepared.planned())) {
            try {
                StagePlanner.blockIf(
                        excludingReason(((TableModify) prepared.planned().executable()).table()));
                requirePlans(stages.split(prepared.parsed().statement(), prepared, session.view()), prepared, context);
                fallback.restage();
            } catch (BlockingRequiredException e) {
                block(prepared, e.reason());
            }
        }
    }

    /** Returns whether nothing but the client can act on the outcome of the running statement. */
    private boolean isRepeatable() {
        Transaction writing = session.writing();
        return !session.dependsOnOutcome() && !session.readOnly() && (writing == null || !writing.isRunningStatement());
    }

    /** Returns whether a statement is expected to read many rows that other transactions can write. */
    private boolean isLarge(PlannedStatement planned) {
        return Lists.anyMatch(planned.sizes(), size -> size.rows() > 0)
                && readsMany(planned.plan().operators())
                && hasPermanentTargets(planned);
    }

    /** Returns whether the tables that a statement reads have many rows that other transactions can write. */
    private boolean canBeLarge(PlannedStatement planned) {
        long rows = planned.sizes().stream()
                .flatMap(size -> planned.catalog().withPartitions(size.table()).stream())
                .distinct()
                .mapToLong(table -> Math.max(0, stages.sharedRows(table)))
                .sum();
        return rows > RepairPlanner.SMALL_ROWS && hasPermanentTargets(planned);
    }

    private static boolean hasPermanentTargets(PlannedStatement planned) {
        return planned.targets().stream().noneMatch(table -> table.name().isTemporary());
    }

    private boolean readsMany(@Nullable Plan node) {
        if (node instanceof TableScan scan) {
            return RepairPlanner.expectedRows(scan, stages::sharedRows) > RepairPlanner.SMALL_ROWS;
        }
        return node != null
                && ((node instanceof PartitionScan && node.estimatedRows() > RepairPlanner.SMALL_ROWS)
                        || node.inputs().stream().anyMatch(this::readsMany));
    }

    /** Returns whether the ordinary form of a statement would block additional writers. */
    private boolean needsStage(PlannedStatement planned) {
        Transaction current = migration.rules().withDdl();
        if (current == null) {
            return true;
        }
        Set<Long> blocked = session.blockedTableIds();
        return (blocked.isEmpty() || !isRequired())
                && (usesDeferred(current, planned)
                        || tablesOf(planned)
                                .anyMatch(table -> stages.sharedRows(table) >= 0
                                        && !blocked.contains(table.id())
                                        && !current.migrations()
                                                .migration()
                                                .guard()
                                                .hasLocked(table.id())));
    }

    static Stream<TableDef> tablesOf(PlannedStatement planned) {
        return Stream.concat(
                        planned.targets().stream(),
                        planned.sources().stream()
                                .filter(TableDef.class::isInstance)
                                .map(TableDef.class::cast))
                .flatMap(table -> planned.catalog().withPartitions(table).stream());
    }

    /** Returns whether a table of a statement, or one on the other side of its target's foreign keys, is deferred. */
    static boolean usesDeferred(Transaction transaction, PlannedStatement planned) {
        return Stream.concat(
                        tablesOf(planned).map(TableDef::id),
                        planned.targets().stream()
                                .flatMap(table -> Stream.concat(
                                        table.foreignKeys().stream().map(ForeignKeyDef::referencedTableId),
                                        planned.catalog().referencesToRowsOf(table).stream()
                                                .map(reference ->
                                                        reference.table().id()))))
                .anyMatch(transaction.migrations().deferredObjectIds()::contains);
    }

    /** Runs CREATE TABLE AS or CREATE MATERIALIZED VIEW as a stage that fills the new table, or returns null. */
    public @Nullable Result createTableAs(HostStatement prepared, StatementContext context, CreateTableAsPlan plan) {
        if (!locksSources(plan, prepared.planned()) || !isRepeatable() || !needsStage(prepared.planned())) {
            return null;
        }
        try {
            return atomically(session.join(context), () -> {
                SessionControl command = session.control(prepared, context, Set.of());
                AtomicReference<@Nullable Fill> created = new AtomicReference<>();
                command.writeProvisionally(
                        JobSettings.DEFAULT,
                        scope -> created.set(plan.createEmpty(command, scope, tableIds(prepared))));
                Fill fill = created.get();
                prepared.followSearchPath(context.cancellation()); // The temporary schema may be new.
                return plan.resultOf(
                        fill == null
                                ? CreateTableAsPlan.NOT_FILLED
                                : fill.run(command, () -> stage(List.of(fill::plan), prepared, context)));
            });
        } catch (BlockingRequiredException e) {
            if (isLarge(prepared.planned())) {
                block(prepared, e.reason());
            }
            return null;
        }
    }

    /** Runs several statements of a transaction, and undoes all of them if one fails. */
    private static <T> T atomically(Transaction current, Supplier<T> statements) {
        Savepoint start = current.savepoint();
        try {
            return statements.get();
        } catch (RuntimeException | Error e) {
            if (current.isActive()) {
                current.rollbackTo(start);
            }
            throw e;
        }
    }

    /** Returns whether the ordinary form of CREATE TABLE AS reads shared tables as part of a migration. */
    private boolean locksSources(CreateTableAsPlan plan, PlannedStatement planned) {
        return migration.mode() != OnlineDdl.OFF
                && !session.commitsEachStatement()
                && plan.hasData()
                && (!plan.isTemporary() || session.isMigration())
                && tablesOf(planned).anyMatch(table -> stages.sharedRows(table) >= 0);
    }

    private static List<Long> tableIds(HostStatement prepared) {
        return tablesOf(prepared.planned()).map(TableDef::id).toList();
    }

    private long stage(Statement statement, HostStatement prepared, StatementContext context) {
        List<Analysis> parts = stages.split(statement, prepared, session.view());
        if (stages.partitionedTarget(statement, session.view().catalog()) == null) {
            return stage(parts, prepared, context);
        }
        requireStages(parts, prepared, context);
        Transaction current = session.join(context);
        return atomically(current, () -> {
            current.migrations()
                    .executeProvisional(
                            prepared.sql(), context.cancellation(), JobSettings.DEFAULT, status -> {}, scope -> {
                                TableDef table = stages.partitionedTarget(
                                        statement, scope.view().catalog());
                                Stream.ofNullable(table).forEach(scope.schema()::reservePartitions);
                                return true;
                            });
            return stage(stages.split(statement, prepared, session.view()), prepared, context);
        });
    }

    private long stage(List<Analysis> parts, HostStatement prepared, StatementContext context) {
        requireStages(parts, prepared, context);
        Parameters parameters = context.parameters().copy();
        Transaction current = session.join(context);

        long count = 0;
        for (Analysis part : parts) {
            count += current.migrations()
                    .executeBackfill(
                            prepared.sql(),
                            context.cancellation(),
                            isRequired(),
                            scope -> stages.plan(part, prepared, parameters, scope.view(), context, true));
        }
        migration.rules().requireNoWaitingWriter(current);
        return count;
    }

    /** Throws if a statement cannot run as stages, before it opens a transaction or starts a migration. */
    private void requireStages(List<Analysis> parts, HostStatement prepared, StatementContext context) {
        StagePlanner.blockIf(
                isRepeatable() ? null : "A trigger, an exception handler, FOUND or ROW_COUNT depends on its outcome.");
        StagePlanner.blockIf(
                parts.size() == 1 || session.isJob()
                        ? null
                        : Stages.limitReason(session.database().memory(), parts.size()));
        requirePlans(parts, prepared, context);
    }

    private void requirePlans(List<Analysis> parts, HostStatement prepared, StatementContext context) {
        try (Pin pin = session.database().stores().pin()) {
            parts.forEach(part -> stages.plan(part, prepared, context.parameters(), session.view(), context, false));
        }
    }

    /** Runs the statement of a job as a stage, whatever the size of its table, and cuts over. */
    public void runJob(StatementJob job, OnlineDmlPlan plan, HostStatement prepared, StatementContext context) {
        try {
            session.join(context)
                    .migrations()
                    .executeJob(
                            job, context.cancellation(), () -> stage(plan.node().body(), prepared, context));
        } catch (BlockingRequiredException e) {
            throw OnlineDmlPlan.cannotRun(e.reason());
        }
    }

    /** Runs EXPLAIN without ANALYZE. A statement that starts a migration would also lock the tables read so far. */
    public Result explain(ExplainPlan plan, HostStatement prepared, StatementContext context) {
        Transaction current = session.writing();
        SessionControl command = session.control(prepared, context, Set.of());
        if (current != null && !session.isMigration() && startsMigration(plan, prepared, command)) {
            Set<Long> altered = plan.explained() instanceof DdlCommand ddl ? ddl.lockedIds(command) : Set.of();
            command = session.control(
                    prepared,
                    context,
                    migration
                            .earlierReads(current, altered)
                            .tablesAndSequences()
                            .map(SchemaObject::id)
                            .collect(Collectors.toSet()));
        }
        return plan.execute(command);
    }

    private boolean startsMigration(ExplainPlan plan, HostStatement prepared, SessionControl command) {
        if (plan.explained() instanceof CreateTableAsPlan copy) {
            return command.onlineDdl() != OnlineDdl.OFF && !copy.isTemporary();
        }
        return command.onlineDdl() != OnlineDdl.OFF
                && (plan.explained() instanceof DdlCommand ddl
                        ? ddl.startsMigration(command)
                        : plan.explained() instanceof TableModify
                                && session.settings().onlineDml()
                                && changesManyRows(prepared.planned())
                                && isLarge(prepared.planned()));
    }

    private static boolean changesManyRows(PlannedStatement planned) {
        Plan source = planned.plan().operators();
        return source != null && source.estimatedRows() > FEW_ROWS;
    }

    /** Returns why an explained data statement would exclude writers, or null. A lock that is held is no reason. */
    public @Nullable String blockingReason(Statement statement, HostStatement prepared, StatementContext context) {
        StatementPlan plan = prepared.planned().plan() instanceof ExplainPlan explain ? explain.explained() : null;
        if (plan instanceof CreateTableAsPlan copy) {
            return blockingReason(copy, prepared, context);
        }
        String reason = plan instanceof TableModify modify ? excludingReason(modify.table()) : null;
        return reason != null
                ? reason
                : blockingReason(scope -> stages.split(statement, prepared, scope.view()), false, prepared, context);
    }

    /** Returns a routine of an explained statement that only a run can show to be harmless, or null. */
    public @Nullable SchemaObject findRoutine(HostStatement prepared) {
        PlannedStatement planned = prepared.planned();
        Stream<TriggerDef> triggers =
                planned.plan() instanceof ExplainPlan explain && explain.explained() instanceof TableModify plan
                        ? stages.triggersOf(plan).stream()
                        : Stream.empty();
        return Stream.concat(
                        planned.privileges().requirements().stream().map(used -> used.object()),
                        triggers.map(TriggerDef::function)
                                .filter(Objects::nonNull)
                                .map(function -> planned.catalog().object(function.id())))
                .filter(RoutineDef.class::isInstance)
                .findFirst()
                .orElse(null);
    }

    /** Returns why no job can run the body of a statement, or null. */
    public @Nullable String blockingReason(OnlineDml statement, HostStatement prepared, StatementContext context) {
        return blockingReason(scope -> stages.split(statement.body(), prepared, scope.view()), true, prepared, context);
    }

    private @Nullable String blockingReason(CreateTableAsPlan plan, HostStatement prepared, StatementContext context) {
        if (!locksSources(plan, prepared.planned()) || !needsStage(prepared.planned())) {
            return null;
        }
        return blockingReason(
                scope -> {
                    Fill fill =
                            plan.createEmpty(session.control(prepared, context, Set.of()), scope, tableIds(prepared));
                    prepared.followSearchPath(context.cancellation());
                    return fill == null ? List.of() : List.of(fill::plan);
                },
                false,
                prepared,
                context);
    }

    /** Returns why a data statement cannot be a stage, or null. The effects of {@code statement} are undone. */
    private @Nullable String blockingReason(
            StatementBody<List<Analysis>> statement, boolean alone, HostStatement prepared, StatementContext context) {
        StatementBody<List<DataStatement>> planner = scope -> Lists.map(
                statement.run(scope),
                part -> stages.plan(part, prepared, context.parameters(), scope.currentView(), context, false));
        try {
            return session.explain(prepared.sql(), context.cancellation(), alone, planner);
        } catch (BlockingRequiredException e) {
            return e.reason();
        }
    }
}
