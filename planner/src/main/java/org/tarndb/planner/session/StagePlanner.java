package org.tarndb.planner.session;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.expression.CurrentOf;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.optimizer.statistics.PartitionPruning;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.PlanVariants;
import org.tarndb.planner.prepare.BackfillPlanner;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.QueryPlanners;
import org.tarndb.planner.session.DefaultSessionCatalog.Draw;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.backfill.DataStatement;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.trigger.StatementTriggers;
import org.tarndb.txn.view.ReadView;

/** The planning of a data statement as a stage, and its execution in the session in each round. Not thread-safe. */
final class StagePlanner {
    /** A word that may be followed by the name of a table, or that has effects of its own, or a call. */
    private static final Pattern USES =
            Pattern.compile("(?isU)--[^\\n]*|/\\*.*?\\*/|'[^']*'|\\b(?<effect>execute|notify|pg_notify|setval)\\b"
                    + "|\\b(?:from|join|update|into)\\s+(?:only\\s+)?(?:[\\w\"]+\\.)?\"?(?<table>\\w+)"
                    + "|\\b(?<call>\\w+)\"?\\s*\\(");

    /** The analysis of a data statement. */
    @FunctionalInterface
    interface Analysis {
        TableModify plan(QueryPlanner planner);
    }

    /** The part of an UPDATE or DELETE of {@code root} that changes one leaf. */
    private record InPartition(Statement statement, TableDef root, long leafId) implements Analysis {
        @Override
        public TableModify plan(QueryPlanner planner) {
            try {
                return DmlPlanner.planInPartition(statement, leafId, planner);
            } catch (TarnException e) {
                // The statement is valid for the whole table, where it can also use the system columns.
                blockIf(e.code() == ErrorCode.FEATURE_NOT_SUPPORTED, "It cannot run for one partition at a time.");
                throw e;
            }
        }
    }

    private final DefaultSession session;
    private final SessionTransaction transaction;
    private final StatementExecutor executor;

    StagePlanner(DefaultSession session, StatementExecutor executor) {
        this.session = session;
        this.transaction = session.transaction();
        this.executor = executor;
    }

    /** Returns the partitioned table that a statement updates or deletes from, or null. */
    @Nullable
    TableDef partitionedTarget(Statement statement, Catalog catalog) {
        return bodyOf(statement) instanceof DmlStatement node
                        && (node instanceof Update || node instanceof Delete)
                        && !node.only()
                        && new NameResolver(catalog, session.searchPath()).find(node.table()) instanceof TableDef table
                        && table.isPartitioned()
                ? table
                : null;
    }

    private static Statement bodyOf(Statement statement) {
        return statement instanceof WithStatement with ? with.body() : statement;
    }

    /**
     * Returns the parts of a statement. An UPDATE or DELETE of a partitioned table has one for each partition.
     *
     * @throws BlockingRequiredException if these would not have the effect of the statement
     */
    List<Analysis> split(Statement statement, DefaultPreparedSql prepared, ReadView view) {
        blockIf(usesCursor(bodyOf(statement)), "It depends on the position of a cursor.");
        Catalog catalog = view.catalog();
        TableDef table = partitionedTarget(statement, catalog);
        if (table == null) {
            return List.of(planner -> DmlPlanner.plan(statement, planner));
        }
        List<String> assigned = bodyOf(statement) instanceof Update update
                ? update.assignments().stream()
                        .flatMap(set -> set.columns().stream())
                        .map(target -> target.column().text())
                        .toList()
                : List.of();
        boolean assignsDefault = bodyOf(statement) instanceof Update update
                && update.assignments().stream()
                        .flatMap(set -> set.value() instanceof RowConstructor row
                                ? row.values().stream()
                                : Stream.of(set.value()))
                        .anyMatch(DefaultValue.class::isInstance);
        for (TableDef level : catalog.withPartitions(table)) {
            PartitionKey key = level.partitionKey();
            for (String name : assigned) {
                int ordinal = NameResolver.requireColumn(level, Identifiers.of(name));
                blockIf(key != null && key.inputs(level).contains(ordinal), "It may move rows between partitions.");
                blockIf(
                        assignsDefault
                                && !Objects.equals(
                                        level.columns().get(ordinal).defaultSql(),
                                        table.columns()
                                                .get(table.ordinalOf(name))
                                                .defaultSql()),
                        "The partitions have different defaults for column \"" + name + "\".");
            }
            blockIf(level != table && prepared.planned().usesTable(level.id()), "It also reads one of the partitions.");
            blockIf(
                    key == null && !catalog.referencesTo(level.id()).isEmpty(),
                    "A foreign key references one of the partitions.");
            blockIf(
                    !level.triggers().stream().allMatch(TriggerDef::forEachRow) || level.rowSecurity() != null,
                    "The table or a partition has a statement trigger or row-level security.");
            blockIf(
                    !session.identity().authorizer().owns(ObjectAddress.of(level)),
                    "The user does not own all partitions.");
        }
        return Lists.map(catalog.leavesOf(table), leaf -> new InPartition(statement, table, leaf.id()));
    }

    private static boolean usesCursor(Statement statement) {
        return (statement instanceof Update update && update.where() instanceof CurrentOf)
                || (statement instanceof Delete delete && delete.where() instanceof CurrentOf);
    }

    private static void blockIf(boolean condition, String reason) {
        if (condition) {
            throw new BlockingRequiredException(reason);
        }
    }

    /** Returns the number of committed rows, or -1 if other transactions cannot affect the table. */
    long sharedRows(TableDef table) {
        TableVersion data = session.engine().database().confirmedVersion().table(table.id());
        Transaction current = transaction.transactionWithDdl();
        if (current != null && current.deferredObjectIds().contains(table.id())) {
            return current.view().estimateRows(table);
        }
        return data == null || table.name().isTemporary() ? -1 : data.rows().size();
    }

    /** Returns why a statement's plan cannot be a stage, or null. */
    @Nullable
    String blockingReason(DefaultPreparedSql prepared, Parameters parameters, StatementContext context) {
        try (Pin pin = session.engine().database().stores().pin()) {
            for (Analysis part : split(prepared.parsed().statement(), prepared, transaction.view())) {
                plan(part, prepared, parameters, transaction.view(), context, false);
            }
            return null;
        } catch (BlockingRequiredException e) {
            return e.reason();
        }
    }

    /**
     * Plans a statement as a stage.
     *
     * @param locksDefinitions whether to lock the views and routines that the statement uses
     * @throws BlockingRequiredException if its result could not be repaired
     */
    DataStatement plan(
            Analysis statement,
            DefaultPreparedSql prepared,
            Parameters parameters,
            ReadView read,
            StatementContext caller,
            boolean locksDefinitions) {
        if (parameters.isBatch()) {
            throw new BlockingRequiredException("It is part of a batch.");
        }
        StatementContext context = executor.newContext(parameters, caller.cancellation());
        try {
            ReadView view = transaction.forPlanning(read);
            PrivilegeCollector privileges = new PrivilegeCollector();
            PlanGuards guards = new PlanGuards(view, context);
            QueryPlanner queries =
                    new StatementPlanner(session, prepared.parsed(), view, context, privileges, guards).queries();
            QueryCompilation compilation = QueryPlanners.withoutFastPath(queries);
            compilation.breakTies();
            TableModify plan = statement.plan(compilation);
            PlannedStatement planned = PlannedStatement.of(
                    plan, Map.of(), view, List.of(), privileges.result(), List.of(), new PlanVariants<>());
            session.identity().authorize(planned.privileges(), view.catalog());
            if (guards.hidesRows()) { // A repair would evaluate its conditions for all changed rows.
                throw new BlockingRequiredException("Row-level security or a security barrier hides rows from it.");
            }
            LateBoundNames names = new LateBoundNames(prepared.sql(), session.searchPath(), committedCatalog());
            requireNoOtherEffects(plan, planned, names);
            if (locksDefinitions) {
                transaction.openDefinitions(planned, true, caller.cancellation());
            }
            Body body = new Body(plan, planned, prepared.sql(), parameters, names);
            TableLinks links = compilation.links();
            // The conditions may contain inlined routines, so pruning must use the plan whose definitions are locked.
            boolean isPruned = statement instanceof InPartition part
                    && links.references().get(0).table.id() == part.leafId
                    && PartitionPruning.excludes(
                            view.catalog(),
                            part.root,
                            plan.table(),
                            Lists.map(
                                    links.references().get(0).filters, filter -> Exprs.bindParameters(filter, context)),
                            compilation.newStatistics());
            DataStatement data = new BackfillPlanner(
                            plan, view.catalog(), links, this::sharedRows, context, executor::currentContext)
                    .plan(body, isPruned);
            boolean inserts = data.kind() == DataStatement.Kind.INSERT;
            body.hasUnits = !inserts || data.sources().get(0).own() != null;
            body.mustNotDraw = inserts && body.hasUnits && links.isOrdered();
            body.sequences = names.sequences(links.sequenceNames(), view.catalog(), context);
            return data;
        } finally {
            context.close();
        }
    }

    private Catalog committedCatalog() {
        return session.engine().database().confirmedVersion().catalog();
    }

    /** The execution of a stage's plan, in the first round and in each repair. */
    private final class Body implements DataStatement.Body {
        private final TableModify plan;
        private final PlannedStatement planned;
        private final String sql;
        private final Parameters parameters;
        private final LateBoundNames names;
        private @Nullable List<SchemaObject> sequences;
        private boolean hasUnits;
        private long count;
        /** Whether the values of a sequence would have to follow the order of rows that a repair does not see. */
        private boolean mustNotDraw;
        /** The values that the statement has drawn, unless it has units. */
        private List<Draw> draws = List.of();
        /** The results of {@code currval} after the latest run, or null. */
        private @Nullable Map<Long, Long> drawn;

        Body(TableModify plan, PlannedStatement planned, String sql, Parameters parameters, LateBoundNames names) {
            this.names = names;
            this.plan = plan;
            this.planned = planned;
            this.sql = sql;
            this.parameters = parameters;
        }

        @Override
        public @Nullable List<SchemaObject> sequences() {
            return sequences;
        }

        @Override
        public void authorize() {
            session.identity().authorize(planned.privileges(), planned.catalog());
        }

        @Override
        public void requireSameDefinitions() {
            names.requireUnchanged(committedCatalog());
        }

        @Override
        public DataStatement.Counts execute() {
            DefaultSessionCatalog sequences = session.services().catalog();
            long readBefore = transaction.rowsRead();

            List<Draw> latest = new ArrayList<>();
            Supplier<Long> statement = () -> hasUnits ? run() : sequences.recordingDraws(latest, this::run);
            if (drawn == null) {
                count = statement.get();
                drawn = sequences.currentValues();
            } else {
                // A statement that is repeated as a whole numbers its rows as before.
                Runnable again = () -> count = sequences.reusingDraws(draws, statement);
                if (hasUnits) {
                    sequences.repair(drawn, again);
                } else {
                    drawn = sequences.repeat(drawn, again);
                }
            }
            draws = latest.size() > draws.size() ? latest : draws;
            return new DataStatement.Counts(
                    count, Math.max(0, transaction.rowsRead() - readBefore - BackfillPlanner.SMALL_ROWS));
        }

        private long run() {
            Supplier<Long> statement = () -> {
                executor.runInternal(
                        sql,
                        executor.currentContext().cancellation(),
                        parameters,
                        scope -> count =
                                plan.run(scope, executor.currentContext()).updateCount());
                return count;
            };
            return mustNotDraw
                    ? session.services().catalog().rejectingDraws(BackfillPlanner.DEPENDS_ON_ORDER, statement)
                    : statement.get();
        }
    }

    /**
     * Predicts what the sandbox of a stage would reject, possibly only when a repair meets a row that causes it.
     *
     * @param names receives the routines that the statement may call
     */
    private void requireNoOtherEffects(TableModify plan, PlannedStatement planned, LateBoundNames names) {
        if (!plan.returning().isEmpty()) {
            throw new BlockingRequiredException("It returns rows. Remove RETURNING.");
        }
        if (planned.targets().size() != 1
                || planned.written().size() != 1
                || !planned.asOfNodes().isEmpty()
                || !planned.snapshotScans().isEmpty()) {
            throw new BlockingRequiredException(
                    "It has a data-modifying WITH query, locks rows, writes through a view's trigger,"
                            + " or reads another version.");
        }
        if (plan.table().isPartitioned()
                && (plan.operation() != TableModify.Operation.INSERT || plan.onConflict() != null)) {
            throw new BlockingRequiredException(
                    "It matches the rows of a partitioned table. Use a statement for each partition.");
        }
        Catalog catalog = planned.catalog();
        for (TriggerDef trigger : plan.table().triggers()) {
            if (!trigger.isEnabled(session.settings().isReplica()) || !canFire(trigger, plan)) {
                continue;
            }
            if (trigger.timing() != TriggerDef.Timing.BEFORE
                    || !trigger.forEachRow()
                    || (trigger.function() != null
                            && hasEffects(catalog.object(trigger.function().id()), catalog, names))) {
                throw new BlockingRequiredException("Trigger \"" + trigger.name()
                        + "\" does more than assign to NEW. Disable it for the statement if it need not fire.");
            }
        }
        for (RequiredPrivileges.Requirement used : planned.privileges().requirements()) {
            if (hasEffects(used.object(), catalog, names)) {
                throw new BlockingRequiredException("It calls " + used.object().describe()
                        + ", which uses a table or has another effect. Write a query as a subquery instead.");
            }
        }
    }

    private static boolean canFire(TriggerDef trigger, TableModify plan) {
        return plan.assignedOrdinals().entrySet().stream().anyMatch(change -> {
            TriggerDef.Event event = TriggerDef.Event.valueOf(change.getKey().name());
            return trigger.events().contains(event)
                    && StatementTriggers.isAffected(trigger, plan.table(), event, change.getValue());
        });
    }

    /** Returns whether an object is a routine whose text suggests that it uses a table or has another effect. */
    static boolean hasEffects(@Nullable SchemaObject object, Catalog catalog, LateBoundNames names) {
        if (!(object instanceof RoutineDef routine) || !names.add(routine)) {
            return false;
        }
        for (Matcher use = USES.matcher(routine.body().resolve(catalog).text()); use.find(); ) {
            String name = use.group("table") != null ? use.group("table") : use.group("call");
            if (use.group("effect") != null
                    || (name != null
                            && Stream.of(name, name.toLowerCase(Locale.ROOT))
                                    .flatMap(spelling -> names.find(spelling, catalog))
                                    .anyMatch(found -> found instanceof RoutineDef
                                            ? hasEffects(found, catalog, names)
                                            : use.group("table") != null
                                                    && found.kind().isRelation()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the current user, settings and statement timestamp, with which a stage repeats its work. */
    RowEvaluator.Settings captureSettings() {
        transaction.beginNested(executor.currentContext()); // The statements of a stage need an open transaction.
        Consumer<Runnable> settings = userAndSettings();
        Instant time = executor.currentContext().statementTime();
        return (cancellation, action) ->
                settings.accept(() -> executor.runInternal("a backfill", cancellation, scope -> {
                    executor.currentContext().setStatementTime(time);
                    executor.currentContext().setView(null); // Routines must see the catalog of the sandbox instead.
                    action.run();
                }));
    }

    /** Returns an executor that runs an action with the current user and settings, later in this transaction. */
    Consumer<Runnable> userAndSettings() {
        Consumer<Runnable> settings = session.settings().capture();
        long userId = session.triggers().currentUserId();
        Consumer<Runnable> restrictions = session.identity().captureRestrictions();
        return action -> settings.accept(() -> session.triggers().runAs(userId, () -> restrictions.accept(action)));
    }
}
