package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** A reference to an outer value in a correlated join or subquery. */
public record CorrelationRef(int correlationId, int index, SqlType type, boolean nullable) implements Expr {
    // Written out, because the generated methods are slow to link and to interpret.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CorrelationRef that
                && correlationId == that.correlationId
                && index == that.index
                && nullable == that.nullable
                && type.equals(that.type);
    }

    @Override
    public int hashCode() {
        return 1021 * correlationId + index;
    }

    @Override
    public String toString() {
        return "outer" + correlationId + ".$" + index;
    }
}
