package org.tarndb.planner.expr;

import org.tarndb.storage.type.SqlType;

/** A reference to an outer value in a correlated join or subquery. */
public record CorrelationRef(int correlationId, int index, SqlType type, boolean nullable) implements Expr {
    /** Omits the type, which is expensive to hash. */
    @Override
    public int hashCode() {
        return 1021 * correlationId + index;
    }

    @Override
    public String toString() {
        return "outer" + correlationId + ".$" + index;
    }
}
