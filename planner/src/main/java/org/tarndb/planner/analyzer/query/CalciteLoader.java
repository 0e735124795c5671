package org.tarndb.planner.analyzer.query;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.error.Cancellation;

/**
 * The initialization of Calcite. Its static initializers depend on each other in cycles, so they could deadlock if two
 * threads ran them concurrently. The initialization lock of this class prevents that.
 */
public final class CalciteLoader {
    static {
        RelNode row = OperatorRel.leaf(Rels.newCluster(), ValuesScan.of(List.of(List.of()), List.of()), List.of());
        RelNode column = Rels.project(Rels.filter(row, Literal.FALSE), List.of(Literal.TRUE));
        RelNode sorted = Rels.sort(column, List.of(new SortKey(0, false, false)), null, null);
        new LogicalRules(Cancellation.never()).apply(Rels.join(sorted, column, Literal.TRUE, JoinRelType.INNER));
    }

    private CalciteLoader() {}

    /** Returns when Calcite has been initialized. Must be called before any other use of Calcite. */
    public static void load() {}
}
