package org.tarndb.planner.migration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.tarndb.planner.exec.scan.KeyLookup;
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
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.statistics.PartitionPruning;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.PlanVariants;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.QueryPlanners;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.trigger.StatementTriggers;
import org.tarndb.txn.view.ReadView;

/** The planning of a data statement as a stage, and its execution in the session in each round. Not thread-safe. */
final class StagePlanner {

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

    private final MigrationHost session;
    private final SessionMigration migration;
    private final TimeUses times;
    private final DrawnColumns drawnColumns;
    /** The stage that is running, or null. */
    private @Nullable Body running;

    StagePlanner(MigrationHost session, SessionMigration migration, TimeUses times, DrawnColumns drawnColumns) {
        this.session = session;
        this.migration = migration;
        this.times = times;
        this.drawnColumns = drawnColumns;
    }

    /** Returns the partitioned table that a statement updates or deletes from, or null. */
    @Nullable
    TableDef partitionedTarget(Statement statement, Catalog catalog) {
        return bodyOf(statement) instanceof DmlStatement node
                        && (node instanceof Update || node instanceof Delete)
                        && !node.only()
                        && new NameResolver(catalog, session.settings().searchPath()).find(node.table())
                                instanceof TableDef table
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
    List<Analysis> split(Statement statement, HostStatement prepared, ReadView view) {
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
                    !session.settings().identity().authorizer().owns(ObjectAddress.of(level)),
                    "The user does not own all partitions.");
        }
        return Lists.map(catalog.leavesOf(table), leaf -> new InPartition(statement, table, leaf.id()));
    }

    private static boolean usesCursor(Statement statement) {
        return (statement instanceof Update update && update.where() instanceof CurrentOf)
                || (statement instanceof Delete delete && delete.where() instanceof CurrentOf);
    }

    static void blockIf(@Nullable String reason) {
        if (reason != null) {
            throw new BlockingRequiredException(reason);
        }
    }

    static void blockIf(boolean condition, String reason) {
        if (condition) {
            throw new BlockingRequiredException(reason);
        }
    }

    /** Returns the number of committed rows, or -1 if other transactions cannot affect the table. */
    long sharedRows(TableDef table) {
        TableVersion data = session.database().confirmedVersion().table(table.id());
        Transaction current = migration.rules().withDdl();
        if (current != null && current.migrations().deferredObjectIds().contains(table.id())) {
            return current.view().estimateRows(table);
        }
        return data == null || table.name().isTemporary() ? -1 : data.rows().size();
    }

    /**
     * Plans a statement as a stage.
     *
     * @param runs whether the stage will run, and so must lock the views and routines that it uses
     * @throws BlockingRequiredException if its result could not be repaired
     */
    DataStatement plan(
            Analysis statement,
            HostStatement prepared,
            Parameters parameters,
            ReadView read,
            StatementContext caller,
            boolean runs) {
        blockIf(parameters.isBatch(), "It is part of a batch.");
        StatementContext context = session.newContext(parameters, caller.cancellation());
        try {
            ReadView view = session.forPlanning(read);
            PrivilegeCollector privileges = new PrivilegeCollector();
            PlanGuards guards = new PlanGuards(view, context);
            QueryPlanner queries = session.planner(prepared, context, privileges, guards, view);
            QueryCompilation compilation = QueryPlanners.withoutFastPath(queries);
            compilation.breakTies();
            TableModify plan = statement.plan(compilation);
            PlannedStatement planned = PlannedStatement.of(
                    plan, Map.of(), view, List.of(), privileges.result(), List.of(), new PlanVariants<>());
            session.authorize(planned, view.catalog());
            // A repair would evaluate its conditions for all changed rows.
            blockIf(guards.hidesRows(), "Row-level security or a security barrier hides rows from it.");
            requireNoOtherEffects(plan, planned);
            if (runs) {
                session.openDefinitions(planned, true, caller.cancellation());
            }
            Body body = new Body(planned, prepared.sql(), parameters);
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
            RepairPlanner repairs =
                    new RepairPlanner(plan, view.catalog(), links, this::sharedRows, context, session::currentContext);
            DataStatement data = repairs.plan(body, isPruned);
            boolean inserts = data.kind() == DataStatement.Kind.INSERT;
            body.mustNotDraw =
                    inserts && data.sources().get(0).own() != null && (links.isOrdered() || links.computesAhead());
            body.isReproducible = !links.callsChangingFunction();
            if (runs) {
                if (!planned.asOfNodes().isEmpty()) {
                    body.forRepairs = planForFewRows(statement, prepared, context, view);
                    // Lookups return the rows in key order. A hash join that spills does not, which slows the writes.
                    if (!inserts
                            && links.references().size() == 1
                            && Lists.allMatch(body.forRepairs.asOfNodes(), node -> node.input() instanceof KeyLookup)) {
                        body.forAllRows = body.forRepairs;
                    }
                }
                body.use = times.addStage(plan, links, repairs.values());
                boolean hasTriggers = !triggersOf(plan).isEmpty();
                drawnColumns.addStage(session.catalog(), plan, links, repairs.values(), hasTriggers);
            }
            return data;
        } finally {
            context.close();
        }
    }

    /** Returns a plan that looks up the rows of earlier versions, which a repair must not scan as a whole. */
    private PlannedStatement planForFewRows(
            Analysis statement, HostStatement prepared, StatementContext context, ReadView view) {
        PlanGuards guards = new PlanGuards(view, context);
        guards.assumeFewRows();
        PrivilegeCollector privileges = new PrivilegeCollector();
        QueryCompilation compilation = QueryPlanners.withoutFastPath(session.planner(prepared, context, privileges, guards, view));
        compilation.breakTies();
        TableModify plan = statement.plan(compilation);
        return PlannedStatement.of(plan, Map.of(), view, List.of(), privileges.result(), List.of(), new PlanVariants<>());
    }

    /** Rejects a draw by a stage whose values would have to follow the order of rows that a repair does not see. */
    void beforeDraw() {
        blockIf(running != null && running.mustNotDraw, RepairPlanner.DEPENDS_ON_ORDER);
    }

    /** The execution of a stage's plan, in the first round and in each repair. */
    private final class Body implements DataStatement.Body {
        private final PlannedStatement planned;
        private final String sql;
        private final Parameters parameters;
        private PlannedStatement forAllRows;
        private PlannedStatement forRepairs;
        private TimeUses.Use use = new TimeUses.Use();
        private boolean mustNotDraw;
        private boolean isReproducible;

        Body(PlannedStatement planned, String sql, Parameters parameters) {
            this.forAllRows = planned;
            this.forRepairs = planned;
            this.planned = planned;
            this.sql = sql;
            this.parameters = parameters;
        }

        @Override
        public void authorize() {
            session.authorize(planned, planned.catalog());
        }

        @Override
        public boolean isReproducible() {
            return isReproducible;
        }

        @Override
        public DataStatement.Counts execute() {
            return run(forAllRows);
        }

        @Override
        public DataStatement.Counts repair() {
            return run(forRepairs);
        }

        private DataStatement.Counts run(PlannedStatement chosen) {
            long readBefore = session.rowsRead();
            migration.onLookup(planned.privileges().names());
            running = this;
            try {
                long count = times.runStage(use, () -> session.run((TableModify) chosen.plan(), chosen.asOfNodes(), sql, parameters));
                return new DataStatement.Counts(
                        count, Math.max(0, session.rowsRead() - readBefore - RepairPlanner.SMALL_ROWS));
            } finally {
                running = null;
            }
        }
    }

    /** Rejects the statements that have another effect than to write their target. */
    private void requireNoOtherEffects(TableModify plan, PlannedStatement planned) {
        blockIf(!plan.returning().isEmpty(), "It returns rows. Remove RETURNING.");
        blockIf(
                planned.targets().size() != 1
                        || planned.written().size() != 1
                        || !Lists.allMatch(planned.asOfNodes(), node -> node.point().isFixed())
                        || !planned.snapshotScans().isEmpty(),
                "It has a data-modifying WITH query, locks rows, writes through a view's trigger,"
                        + " or reads a version that no CSN literal names.");
        blockIf(
                plan.table().isPartitioned()
                        && (plan.operation() != TableModify.Operation.INSERT || plan.onConflict() != null),
                "It matches the rows of a partitioned table. Use a statement for each partition.");
        for (TriggerDef trigger : triggersOf(plan)) {
            blockIf(
                    trigger.timing() != TriggerDef.Timing.BEFORE || !trigger.forEachRow(),
                    "Trigger \"" + trigger.name()
                            + "\" does more than assign to NEW. Disable it for the statement if it need not fire.");
        }
    }

    /** Returns the triggers that a statement can fire. */
    List<TriggerDef> triggersOf(TableModify plan) {
        return Lists.filter(
                plan.table().triggers(),
                trigger -> trigger.isEnabled(session.settings().isReplica()) && canFire(trigger, plan));
    }

    private static boolean canFire(TriggerDef trigger, TableModify plan) {
        return plan.assignedOrdinals().entrySet().stream().anyMatch(change -> {
            TriggerDef.Event event = TriggerDef.Event.valueOf(change.getKey().name());
            return trigger.events().contains(event)
                    && StatementTriggers.isAffected(trigger, plan.table(), event, change.getValue());
        });
    }
}
