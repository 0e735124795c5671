package org.tarndb.planner.expr;

import org.tarndb.storage.type.SqlType;

/** A reference to an outer value in a correlated join or subquery. */
public record CorrelationRef(int correlationId, int index, SqlType type, boolean nullable) implements Expr {
    @Override
    public String toString() {
        return "outer" + correlationId + ".$" + index;
    }
}
