package org.tarndb.planner.session;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.locking.LockRowsPlan;
import org.tarndb.planner.analyzer.locking.LockedTable;
import org.tarndb.planner.calcite.PlanContext;
import org.tarndb.planner.calcite.PlannedQuery;
import org.tarndb.planner.calcite.QueryPlanner;
import org.tarndb.planner.exec.modify.DeletePlan;
import org.tarndb.planner.exec.modify.InsertPlan;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableDefaults;
import org.tarndb.planner.exec.modify.UpdatePlan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;

/**
 * The factory for plans that need the cost-based optimizer: general queries, INSERT, UPDATE and DELETE. Thread-safe.
 */
final class OptimizedPlanFactory {
    private final Database database;
    /** Created on first use to avoid loading Calcite. A race creates two instances, which is harmless. */
    private volatile @Nullable QueryPlanner planner;

    OptimizedPlanFactory(Database database) {
        this.database = database;
    }

    StatementPlan plan(Statement statement, PlanContext context) {
        if (statement instanceof Query query) {
            PlannedQuery planned = planner().planQuery(query, context);
            return new RowsPlan(planned.plan(), planned.columns(), planned.parameterTypes());
        }
        if (statement instanceof Insert insert) {
            return insert(insert, context);
        }
        if (statement instanceof Update update) {
            return update(update, context);
        }
        if (statement instanceof Delete delete) {
            PlannedQuery planned = planner().planDelete(delete, context);
            return new DeletePlan(target(delete.table(), context), planned.plan(), planned.parameterTypes());
        }
        throw StatementErrors.unsupported("this statement", statement);
    }

    /** Plans a locking query. Each locked table adds two internal columns, which are hidden from the result. */
    StatementPlan planLocking(QueryExpression query, List<LockedTable> tables, PlanContext context) {
        PlannedQuery planned = planner().planLocking(query, tables, context);
        int visible = planned.columns().size() - 2 * tables.size();
        return LockRowsPlan.of(planned.plan(), tables, planned.columns().subList(0, visible), planned.parameterTypes());
    }

    private QueryPlanner planner() {
        QueryPlanner instance = planner;
        if (instance == null) {
            instance = new QueryPlanner(database);
            planner = instance;
        }
        return instance;
    }

    private static TableDef target(QualifiedName name, PlanContext context) {
        return ObjectNames.require(name, context.schema(), context.view().catalog());
    }

    private StatementPlan insert(Insert node, PlanContext context) {
        if (node.source() == null) {
            throw TarnException.internal("INSERT DEFAULT VALUES reached the optimizer");
        }
        PlannedQuery planned = planner().planInsert(node, context);
        TableDef table = target(node.table(), context);
        int[] targets = node.columns().isEmpty()
                ? IntStream.range(0, table.columns().size()).toArray()
                : targets(node.columns(), table);
        if (planned.plan().outputTypes().size() != targets.length) {
            throw new TarnException(
                            ErrorCode.SYNTAX_ERROR,
                            planned.plan().outputTypes().size() > targets.length
                                    ? "INSERT has more expressions than target columns"
                                    : "INSERT has more target columns than expressions")
                    .withPosition(node.position().line(), node.position().column());
        }
        BitSet assigned = new BitSet();
        for (int target : targets) {
            assigned.set(target);
        }
        RowAssembler assembler = new RowAssembler(table);
        TableDefaults defaults = new TableDefaults(assembler, assigned, DefaultBinder::require);
        return new InsertPlan(assembler, planned.plan(), targets, defaults, planned.parameterTypes());
    }

    private StatementPlan update(Update node, PlanContext context) {
        PlannedQuery planned = planner().planUpdate(node, context);
        TableDef table = target(node.table(), context);
        List<Identifier> assigned = node.assignments().stream()
                .map(Assignment::columns)
                .flatMap(List::stream)
                .toList();
        return new UpdatePlan(
                new RowAssembler(table), planned.plan(), targets(assigned, table), planned.parameterTypes());
    }

    /** Resolves target columns to ordinals, rejecting unknown and repeated columns. */
    private static int[] targets(List<Identifier> columns, TableDef table) {
        BitSet seen = new BitSet();
        int[] targets = new int[columns.size()];
        for (int i = 0; i < targets.length; i++) {
            Identifier column = columns.get(i);
            targets[i] = ObjectNames.requireColumn(table, column);
            if (seen.get(targets[i])) {
                throw new TarnException(
                                ErrorCode.DUPLICATE_COLUMN,
                                "column \"" + table.columns().get(targets[i]).name() + "\" specified more than once")
                        .withPosition(
                                column.position().line(), column.position().column());
            }
            seen.set(targets[i]);
        }
        return targets;
    }
}
