package org.tarndb.planner.optimizer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.TableSpool;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.setop.RecursiveUnion;
import org.tarndb.planner.exec.setop.WorkTableScan;
import org.tarndb.planner.optimizer.predicate.CorrelationScope;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The planner for WITH RECURSIVE. Calcite represents the previous iteration's rows as a transient table. */
final class RecursionPlanner {
    private static final double ESTIMATED_ITERATIONS = 10;

    private final PhysicalPlanner planner;
    private final Map<List<String>, Integer> workTables = new HashMap<>();

    RecursionPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(RelNode rel, RequiredProperties required, CorrelationScope scope) {
        if (rel instanceof TableSpool spool) {
            return planner.plan(spool.getInput(), required, scope);
        }
        RepeatUnion union = (RepeatUnion) rel;
        if (union.getTransientTable() == null) {
            throw TarnException.internal("recursive union has no work table");
        }
        int id = workTables.size();
        workTables.put(union.getTransientTable().getQualifiedName(), id);
        List<SqlType> types = PhysicalPlanner.types(union);
        Candidate seed = planner.plan(union.getSeedRel(), RequiredProperties.NONE, scope);
        Candidate step = planner.plan(union.getIterativeRel(), RequiredProperties.NONE, scope);
        Plan plan = new RecursiveUnion(
                ProjectFilterPlanner.cast(seed.plan(), types),
                ProjectFilterPlanner.cast(step.plan(), types),
                id,
                !union.all,
                seed.rows() + step.rows() * ESTIMATED_ITERATIONS);
        return new Candidate(plan, seed.cost() + step.cost() * ESTIMATED_ITERATIONS, !required.hasOrder());
    }

    Plan workTable(TableScan scan, double rows) {
        Integer id = workTables.get(scan.getTable().getQualifiedName());
        if (id == null) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "reference to \"" + String.join(".", scan.getTable().getQualifiedName())
                            + "\" is not supported in this context");
        }
        return new WorkTableScan(id, PhysicalPlanner.types(scan), rows);
    }
}
