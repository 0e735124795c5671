package org.tarndb.planner.exec.join;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A correlated join. It binds each left row to a correlation variable and reruns the right input. Used for correlated
 * subqueries, LATERAL and index nested loop joins.
 *
 * @param kind INNER, LEFT, SEMI or ANTI
 */
public record Correlate(Plan left, Plan right, JoinKind kind, int correlationId, double estimatedRows) implements Plan {
    public Correlate {
        if (kind != JoinKind.INNER && kind != JoinKind.LEFT && kind != JoinKind.SEMI && kind != JoinKind.ANTI) {
            throw new IllegalArgumentException("unsupported correlated join type: " + kind);
        }
    }

    @Override
    public List<Plan> inputs() {
        return List.of(left, right);
    }

    @Override
    public List<SqlType> outputTypes() {
        return JoinTypes.outputTypes(kind, left, right);
    }

    @Override
    public String describe() {
        return "Correlate " + kind + " outer" + correlationId;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new CorrelateOperator(this, context);
    }
}
