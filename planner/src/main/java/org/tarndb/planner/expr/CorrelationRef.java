package org.tarndb.planner.expr;

import org.tarndb.storage.type.SqlType;

/** A reference to a column of the outer row in a correlated join. */
public record CorrelationRef(int correlationId, int index, SqlType type, boolean nullable) implements Expr {
    @Override
    public String toString() {
        return "outer" + correlationId + ".$" + index;
    }
}
