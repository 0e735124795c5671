package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.prepare.BackfillPlanner;
import org.tarndb.planner.prepare.PlanVariants;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.QueryPlanners;
import org.tarndb.planner.session.DefaultSessionCatalog.Draw;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.Savepoint;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.backfill.DataStatement;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.view.ReadView;

/**
 * The session's choice of the data statements that run as stages under {@code online_ddl}. In a migration, these are all
 * that would otherwise exclude writers. Before it, only a large statement does, and starts the migration. Not
 * thread-safe.
 */
final class SessionBackfills {
    private static final int MAX_RECENT_WRITES = 200;

    /** The estimated number of changed rows up to which a statement first runs as usual, however many it reads. */
    private static final int FEW_ROWS = 100;

    /** A word that may be followed by the name of a table, or that has effects of its own, or a call. */
    private static final Pattern USES =
            Pattern.compile("(?is)--[^\\n]*|/\\*.*?\\*/|'[^']*'|\\b(?<effect>execute|notify|pg_notify)\\b"
                    + "|\\b(?:from|join|update|into)\\s+(?:only\\s+)?(?:[\\w\"]+\\.)?\"?(?<table>\\w+)"
                    + "|\\b(?<call>\\w+)\"?\\s*\\(");

    private static final Pattern DDL = Pattern.compile("(?i)\\b(alter|create|drop)\\s+(table|index|unique|type)\\b");

    /** An execution of a data statement. */
    private record Write(
            DefaultPreparedSql prepared, Parameters parameters, Consumer<Runnable> settings, List<Draw> draws) {}

    private final DefaultSession session;
    private final SessionTransaction transaction;
    private final StatementExecutor executor;

    /** The latest consecutive small writes of the transaction. DDL runs them again as stages. */
    private final List<Write> recent = new ArrayList<>();

    private @Nullable Transaction recentOwner;
    private @Nullable Runnable undoRecent;
    /** The transaction's {@link Transaction#progress} after the latest of those writes. */
    private long recentProgress;

    SessionBackfills(DefaultSession session, StatementExecutor executor) {
        this.session = session;
        this.transaction = session.transaction();
        this.executor = executor;
    }

    /** Runs INSERT, UPDATE, DELETE or MERGE, as a stage or with {@code ordinary}. */
    Result write(DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        Plan source = prepared.planned().plan().operators();
        boolean isLarge = !transaction.isMigration() && isLarge(prepared.planned());
        List<Draw> draws = new ArrayList<>(0);
        DefaultSessionCatalog sequences = session.services().catalog();
        if (!transaction.isMigration() && !(isLarge && source != null && source.estimatedRows() > FEW_ROWS)) {
            Result result = isLarge && isRepeatable()
                    ? writeFewRows(prepared, context, () -> sequences.recordingDraws(draws, ordinary))
                    : writeAndRemember(prepared, context, ordinary);
            if (result != null) {
                return result;
            }
        }
        stageRecentWrites(context, () -> obstacle(prepared, context.parameters(), context) == null);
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
                return Result.ofCount(stage(prepared.parsed().statement(), prepared, context));
            }
        } catch (BlockingRequiredException e) {
            if (isRequired() && transaction.isMigration()) {
                if (transaction.migrationRules().findBlockedScan(prepared.planned()) != null
                        || isLarge(prepared.planned())) {
                    throw DdlCommand.wouldBlock(e.reason());
                }
            } else if (isRequired() && isRepeatable()) {
                executor.openTables(prepared, context);
                return onManyRows(() -> requireInsert(prepared, e.reason()), ordinary);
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
            throw DdlCommand.wouldBlock(reason);
        }
    }

    /** Runs a statement, and an action once the statement has written more than a small number of rows. */
    private Result onManyRows(Runnable action, Supplier<Result> statement) {
        long[] rows = {0};
        transaction.migrationRules().setWriteObserver(() -> {
            if (rows[0]++ == BackfillPlanner.SMALL_ROWS) {
                action.run();
            }
        });
        try {
            return statement.get();
        } finally {
            transaction.migrationRules().setWriteObserver(null);
        }
    }

    /** Runs a statement as usual, or undoes it and returns null once it turns out to be a backfill. */
    private @Nullable Result writeFewRows(
            DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        Transaction current = transaction.commitsEachStatement() ? null : transaction.current();
        boolean followsWrites = hasRecentWrites(current);
        Savepoint start = current == null ? null : current.savepoint();
        Runnable forgetReads = current == null ? null : current.migration().markReads();
        if (current != null && followsWrites) {
            recentProgress = current.progress();
        }
        Runnable check = () -> {
            String reason = obstacle(prepared, context.parameters(), context);
            if (reason == null) {
                throw new BlockingRequiredException("The statement writes many rows.");
            }
            if (isRequired()) {
                requireInsert(prepared, reason);
            }
        };
        try {
            return onManyRows(check, () -> writeAndRemember(prepared, context, ordinary));
        } catch (BlockingRequiredException e) {
            if (current != null && start != null && forgetReads != null) {
                current.rollbackTo(start);
                forgetReads.run();
                recentProgress = current.progress();
            }
            return null;
        }
    }

    private Result writeAndRemember(DefaultPreparedSql prepared, StatementContext context, Supplier<Result> ordinary) {
        executor.openTables(prepared, context);
        if (transaction.commitsEachStatement()
                || context.parameters().isBatch()
                || !prepared.columns().isEmpty()
                || !isRepeatable()) {
            return ordinary.get();
        }
        Transaction current = transaction.current();
        if (!hasRecentWrites(current) || recent.size() == MAX_RECENT_WRITES) {
            Savepoint start = current.savepoint();
            Runnable forgetReads = current.migration().markReads();
            recent.clear();
            recentOwner = current;
            undoRecent = () -> {
                current.rollbackTo(start);
                forgetReads.run();
            };
        }
        long effects = current.lastingEffects();
        recentProgress = -1;
        List<Draw> draws = new ArrayList<>();
        Result result = session.services().catalog().recordingDraws(draws, ordinary);
        if (current.lastingEffects() == effects) {
            recent.add(new Write(prepared, context.parameters().copy(), userAndSettings(), draws));
            recentProgress = current.progress();
        }
        return result;
    }

    private boolean hasRecentWrites(@Nullable Transaction current) {
        return current != null && current == recentOwner && current.progress() == recentProgress;
    }

    /** Runs a command that has no effects, such as EXPLAIN, without separating the recent writes from the next DDL. */
    Result keepingRecentWrites(Supplier<Result> command) {
        Transaction current = recentOwner;
        boolean keeps = hasRecentWrites(current);
        Result result = command.get();
        if (keeps && current != null) {
            recentProgress = current.progress();
        }
        return result;
    }

    /** Forgets the recent writes of a transaction that has ended. */
    void endTransaction() {
        recent.clear();
        recentOwner = null;
        undoRecent = null;
    }

    /**
     * Undoes the writes that immediately precede the start of a migration, and runs them again as stages. Their reads
     * and their locks would otherwise exclude writers until the commit.
     */
    void stageRecentWrites(StatementContext context, BooleanSupplier startsMigration) {
        Transaction current = recentOwner;
        if (current == null || !current.isActive() || !hasRecentWrites(current) || transaction.isMigration()) {
            return;
        }
        List<Write> writes = List.copyOf(recent);
        Runnable undo = Objects.requireNonNull(undoRecent);
        endTransaction();
        // As in PostgreSQL, pending checks must keep DDL from altering their table.
        if (!startsMigration.getAsBoolean()
                || writes.stream()
                        .flatMap(write -> write.prepared.planned().targets().stream())
                        .anyMatch(current::hasDeferredReferences)
                || !writes.stream().allMatch(write -> obstacle(write.prepared, write.parameters, context) == null)) {
            return;
        }
        undo.run();
        try {
            current.startMigration(context.cancellation());
            writes.forEach(write -> write.settings.accept(() -> session.services()
                    .catalog()
                    .reusingDraws(
                            write.draws,
                            () -> executor.execute(
                                    write.prepared,
                                    write.parameters,
                                    StatementExecutor.NO_TIMEOUT,
                                    context.cancellation(),
                                    StatementExecutor.Mode.NORMAL,
                                    context,
                                    0))));
        } catch (TarnException e) {
            // The client believes that these statements have succeeded, so the transaction cannot continue.
            current.rollback();
            throw e.code().sqlState().matches("(40|0A|57)...")
                    ? e
                    : new TarnException(
                                    ErrorCode.SERIALIZATION_FAILURE,
                                    "could not repeat an earlier statement of the migration",
                                    e)
                            .withDetail(e.primaryMessage() + ".")
                            .withHint("Retry the transaction.");
        }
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
                return readsMany(planned.plan().operators())
                        && planned.targets().stream()
                                .noneMatch(table -> table.name().isTemporary());
            }
        }
        return false;
    }

    private boolean readsMany(@Nullable Plan node) {
        if (node instanceof TableScan scan) {
            long rows = sharedRows(scan.table());
            return (scan.bounds().isAll() ? rows : Math.min(rows, scan.estimatedRows())) > BackfillPlanner.SMALL_ROWS;
        }
        return node != null && node.inputs().stream().anyMatch(this::readsMany);
    }

    /** Returns the number of committed rows, or -1 if other transactions cannot affect the table. */
    private long sharedRows(TableDef table) {
        TableVersion data = session.engine().database().confirmedVersion().table(table.id());
        Transaction current = transaction.transactionWithDdl();
        if (current != null && current.deferredObjectIds().contains(table.id())) {
            return current.view().estimateRows(table);
        }
        return data == null || table.name().isTemporary() ? -1 : data.rows().size();
    }

    /** Returns whether the ordinary form of a statement would block additional writers. */
    private boolean needsStage(PlannedStatement planned) {
        Transaction current = transaction.transactionWithDdl();
        if (current == null) {
            return true;
        }
        Set<Long> blocked = transaction.blockedTableIds();
        return (blocked.isEmpty() || session.settings().onlineDdl() != OnlineDdl.REQUIRE)
                && (relatedTableIds(planned).anyMatch(current.deferredObjectIds()::contains)
                        || tablesOf(planned)
                                .anyMatch(table -> sharedRows(table) >= 0
                                        && !blocked.contains(table.id())
                                        && !current.migration().hasLocked(table.id())));
    }

    private static Stream<TableDef> tablesOf(PlannedStatement planned) {
        return Stream.concat(
                planned.targets().stream(),
                planned.sources().stream().filter(TableDef.class::isInstance).map(TableDef.class::cast));
    }

    /** Returns the tables of a statement, and those on the other side of its target's foreign keys. */
    static Stream<Long> relatedTableIds(PlannedStatement planned) {
        return Stream.concat(
                tablesOf(planned).map(TableDef::id),
                planned.targets().stream()
                        .flatMap(table -> Stream.concat(
                                table.foreignKeys().stream().map(ForeignKeyDef::referencedTableId),
                                planned.catalog().referencesTo(table.id()).stream()
                                        .map(reference -> reference.table().id()))));
    }

    /** Runs CREATE TABLE AS as a stage that fills a new table, or returns null. */
    @Nullable
    Result createTableAs(DefaultPreparedSql prepared, StatementContext context, CreateTableAsPlan plan) {
        stageRecentWrites(context, () -> !plan.isTemporary());
        if (!locksSources(plan, prepared.planned()) || !isRepeatable() || !needsStage(prepared.planned())) {
            return null;
        }
        Transaction current = transaction.current();
        Savepoint start = current.savepoint();
        boolean done = false;
        try {
            CommandSession command = new CommandSession(session, prepared, context);
            AtomicReference<@Nullable Insert> created = new AtomicReference<>();
            command.writeProvisionally(
                    JobSettings.DEFAULT, scope -> created.set(plan.createEmpty(command, scope, tableIds(prepared))));
            Insert fill = created.get();
            prepared.followSearchPath(context.cancellation()); // The temporary schema may be new.
            Result result =
                    fill == null ? Result.ofTag("CREATE TABLE AS") : Result.ofCount(stage(fill, prepared, context));
            done = true;
            return result;
        } catch (BlockingRequiredException e) {
            if (session.settings().onlineDdl() == OnlineDdl.REQUIRE && isLarge(prepared.planned())) {
                throw DdlCommand.wouldBlock(e.reason());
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
                && tablesOf(planned).anyMatch(table -> sharedRows(table) >= 0);
    }

    private static List<Long> tableIds(DefaultPreparedSql prepared) {
        return tablesOf(prepared.planned()).map(TableDef::id).toList();
    }

    private long stage(Statement statement, DefaultPreparedSql prepared, StatementContext context) {
        if (!isRepeatable()) {
            throw new BlockingRequiredException(
                    "A trigger, an exception handler, FOUND or ROW_COUNT depends on its outcome.");
        }
        Parameters parameters = context.parameters().copy();
        try (Pin pin = session.engine().database().stores().pin()) {
            // An ordinary statement must not open a transaction or start a migration.
            plan(statement, prepared, parameters, transaction.view(), context, false);
        }
        transaction.beginNested(context);
        Transaction current = transaction.current();
        transaction.countEffect();
        long count = current.executeBackfill(
                prepared.sql(),
                context.cancellation(),
                session.settings().onlineDdl() == OnlineDdl.REQUIRE,
                scope -> plan(statement, prepared, parameters, scope.view(), context, true));
        transaction.migrationRules().requireNoWaitingWriter(current);
        return count;
    }

    /** Runs the statement of a job as a stage, whatever the size of its table, and cuts over. */
    void runJob(StatementJob job, OnlineDmlPlan plan, DefaultPreparedSql prepared, StatementContext context) {
        if (plan.dml().table().id() != job.tableId()) {
            throw new TarnException(ErrorCode.UNDEFINED_TABLE, "the name of the job's table now denotes another table");
        }
        try {
            transaction
                    .current()
                    .executeJob(
                            job, context.cancellation(), () -> stage(plan.node().body(), prepared, context));
        } catch (BlockingRequiredException e) {
            throw OnlineDmlPlan.cannotRun(e.reason());
        }
    }

    /** Returns the line of EXPLAIN output that says whether writers wait for a statement. */
    String explainWriters(Statement statement, DefaultPreparedSql prepared, StatementContext context) {
        if (statement instanceof OnlineDml online) {
            String reason = blockingReason(online, prepared, context);
            return reason == null
                    ? "  Writers: do not wait"
                    : "  Writers: would wait, so the statement cannot run ONLINE. " + reason;
        }
        String reason = prepared.planned().plan() instanceof ExplainPlan explain
                        && explain.explained() instanceof CreateTableAsPlan copy
                ? blockingReason(copy, prepared, context)
                : blockingReason(scope -> statement, false, prepared, context);
        return reason == null ? "  Writers: do not wait" : "  Writers: wait until the transaction ends. " + reason;
    }

    /** Returns why no job can run a statement, or null. */
    @Nullable
    String blockingReason(OnlineDml statement, DefaultPreparedSql prepared, StatementContext context) {
        return prepared.privileges().requirements().stream()
                        .anyMatch(used -> used.object().name().isTemporary())
                ? "It uses a temporary object, which the session of a job cannot access."
                : blockingReason(scope -> statement.body(), true, prepared, context);
    }

    private @Nullable String blockingReason(
            CreateTableAsPlan plan, DefaultPreparedSql prepared, StatementContext context) {
        if (!locksSources(plan, prepared.planned())) {
            return null;
        }
        if (!needsStage(prepared.planned())) {
            return "The transaction already makes writers wait.";
        }
        AtomicBoolean exists = new AtomicBoolean();
        String reason = blockingReason(
                scope -> {
                    Insert fill =
                            plan.createEmpty(new CommandSession(session, prepared, context), scope, tableIds(prepared));
                    if (fill == null) {
                        exists.set(true);
                        throw new BlockingRequiredException("There is nothing to plan.");
                    }
                    prepared.followSearchPath(context.cancellation());
                    return fill;
                },
                false,
                prepared,
                context);
        return exists.get() ? null : reason;
    }

    /** Returns why a data statement cannot be a stage, or null. The effects of {@code statement} are undone. */
    private @Nullable String blockingReason(
            StatementBody<Statement> statement, boolean alone, DefaultPreparedSql prepared, StatementContext context) {
        StatementBody<DataStatement> planner = scope ->
                plan(statement.run(scope), prepared, context.parameters(), scope.currentView(), context, false);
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

    /** Returns why a statement's plan cannot be a stage, or null. */
    private @Nullable String obstacle(DefaultPreparedSql prepared, Parameters parameters, StatementContext context) {
        try (Pin pin = session.engine().database().stores().pin()) {
            plan(prepared.parsed().statement(), prepared, parameters, transaction.view(), context, false);
            return null;
        } catch (BlockingRequiredException e) {
            return e.reason();
        }
    }

    /** @param opens whether to lock the views and routines that the statement uses */
    private DataStatement plan(
            Statement statement,
            DefaultPreparedSql prepared,
            Parameters parameters,
            ReadView read,
            StatementContext caller,
            boolean opens) {
        if (parameters.isBatch()) {
            throw new BlockingRequiredException("It is part of a batch.");
        }
        StatementContext context = executor.newContext(parameters, caller.cancellation());
        try {
            ReadView view = transaction.forPlanning(read);
            PrivilegeCollector privileges = new PrivilegeCollector();
            QueryPlanner queries = new StatementPlanner(
                            session, prepared.parsed(), view, context, privileges, new PlanGuards(view, context))
                    .queries();
            QueryCompilation compilation = QueryPlanners.withoutFastPath(queries);
            TableModify plan = DmlPlanner.plan(statement, compilation);
            PlannedStatement planned = PlannedStatement.of(
                    plan, Map.of(), view, List.of(), privileges.result(), List.of(), new PlanVariants());
            session.identity().authorize(planned.privileges());
            requireNoOtherEffects(plan, planned);
            if (opens) {
                transaction.openDefinitions(planned, true, caller.cancellation());
            }
            Body body = new Body(plan, prepared.sql(), parameters);
            DataStatement data = new BackfillPlanner(
                            plan, compilation.links(), this::sharedRows, context, executor::currentContext)
                    .plan(body);
            body.hasUnits = data.kind() != DataStatement.Kind.INSERT
                    || data.sources().get(0).own() != null;
            return data;
        } finally {
            context.close();
        }
    }

    /** The execution of a stage's plan, in the first round and in each repair. */
    private final class Body implements LongSupplier {
        private final TableModify plan;
        private final String sql;
        private final Parameters parameters;
        private boolean hasUnits;
        /** The results of {@code currval} after the latest run, or null. */
        private @Nullable Map<Long, Long> drawn;

        Body(TableModify plan, String sql, Parameters parameters) {
            this.plan = plan;
            this.sql = sql;
            this.parameters = parameters;
        }

        @Override
        public long getAsLong() {
            long[] count = {0};
            Runnable run = () -> executor.runInternal(
                    sql,
                    executor.currentContext().cancellation(),
                    parameters,
                    scope -> count[0] =
                            plan.run(scope, executor.currentContext()).updateCount());
            DefaultSessionCatalog sequences = session.services().catalog();
            if (drawn == null) {
                run.run();
                drawn = sequences.currentValues();
            } else if (hasUnits) {
                sequences.repair(drawn, run);
            } else {
                drawn = sequences.repeat(drawn, run);
            }
            return count[0];
        }
    }

    /** Predicts what the sandbox of a stage would reject, possibly only when a repair meets a row that causes it. */
    private void requireNoOtherEffects(TableModify plan, PlannedStatement planned) {
        if (!plan.returning().isEmpty()) {
            throw new BlockingRequiredException("It returns rows. Remove RETURNING.");
        }
        if (planned.targets().size() != 1
                || planned.written().size() != 1
                || !planned.asOfNodes().isEmpty()
                || !planned.snapshotScans().isEmpty()) {
            throw new BlockingRequiredException(
                    "It writes through a trigger of a view, locks or writes further rows, or reads another version.");
        }
        Catalog catalog = planned.catalog();
        Set<RoutineDef> seen = new HashSet<>();
        Set<TriggerDef.Event> events = plan.actions().stream()
                .filter(action -> action.kind() != TableModify.Action.Kind.NOTHING)
                .map(action -> TriggerDef.Event.valueOf(action.kind().name()))
                .collect(Collectors.toCollection(HashSet::new));
        if (plan.onConflict() != null && plan.onConflict().updateMode() != null) {
            events.add(TriggerDef.Event.UPDATE);
        }
        for (TriggerDef trigger : plan.table().triggers()) {
            if (!trigger.isEnabled(session.settings().isReplica()) || Collections.disjoint(trigger.events(), events)) {
                continue;
            }
            if (trigger.timing() != TriggerDef.Timing.BEFORE
                    || !trigger.forEachRow()
                    || (trigger.function() != null
                            && hasEffects(catalog.object(trigger.function().id()), catalog, seen))) {
                throw new BlockingRequiredException("Trigger \"" + trigger.name()
                        + "\" does more than assign to NEW. Disable it for the statement if it need not fire.");
            }
        }
        for (RequiredPrivileges.Requirement used : planned.privileges().requirements()) {
            if (hasEffects(used.object(), catalog, seen)) {
                throw new BlockingRequiredException("It calls " + used.object().describe()
                        + ", which uses a table. Write the function's query as a subquery.");
            }
        }
    }

    /** Returns whether an object is a routine whose text suggests that it uses a table or has another effect. */
    private static boolean hasEffects(@Nullable SchemaObject object, Catalog catalog, Set<RoutineDef> seen) {
        if (!(object instanceof RoutineDef routine) || !seen.add(routine)) {
            return false;
        }
        for (Matcher use = USES.matcher(routine.body().resolve(catalog).text()); use.find(); ) {
            String name = use.group("table") != null ? use.group("table") : use.group("call");
            if (use.group("effect") != null
                    || (name != null
                            && Stream.of(name, name.toLowerCase(Locale.ROOT))
                                    .flatMap(spelling -> catalog.objectsWithName(spelling).stream())
                                    .anyMatch(found -> found instanceof RoutineDef
                                            ? hasEffects(found, catalog, seen)
                                            : use.group("table") != null
                                                    && found.kind().isRelation()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the current user and settings, with which a stage repeats its work. */
    RowEvaluator.Settings captureSettings() {
        transaction.beginNested(executor.currentContext()); // The statements of a stage need an open transaction.
        Consumer<Runnable> settings = userAndSettings();
        return (cancellation, action) -> settings.accept(
                () -> executor.runInternal("a backfill", cancellation, new Parameters(0), scope -> action.run()));
    }

    /** Returns an executor that runs an action with the current user and settings, later in this transaction. */
    private Consumer<Runnable> userAndSettings() {
        SessionSettings.Snapshot settings = session.settings().snapshot();
        long userId = session.triggers().currentUserId();
        return action ->
                session.settings().runWith(settings, () -> session.triggers().runAs(userId, action));
    }
}
