package org.tarndb.planner.optimizer.predicate;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.calcite.rel.core.CorrelationId;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * The correlation variables visible at a point in a plan, mapped to their run-time IDs. An inner binding shadows an
 * outer one. Immutable except for the ID counter that all scopes of a statement share.
 */
public final class CorrelationScope {
    private final @Nullable CorrelationScope outer;
    private final @Nullable CorrelationId variable;
    private final int id;
    private final AtomicInteger nextId;

    private CorrelationScope(
            @Nullable CorrelationScope outer, @Nullable CorrelationId variable, int id, AtomicInteger nextId) {
        this.outer = outer;
        this.variable = variable;
        this.id = id;
        this.nextId = nextId;
    }

    /** Creates the outermost scope of a statement. */
    public static CorrelationScope root() {
        return new CorrelationScope(null, null, -1, new AtomicInteger());
    }

    /** Returns a nested scope that binds a variable to a new ID. */
    public CorrelationScope bind(CorrelationId inner) {
        return new CorrelationScope(this, inner, nextId.getAndIncrement(), nextId);
    }

    /** Returns the ID of the innermost variable. */
    public int id() {
        return id;
    }

    int idOf(CorrelationId target) {
        for (CorrelationScope scope = this; scope != null; scope = scope.outer) {
            if (target.equals(scope.variable)) {
                return scope.id;
            }
        }
        throw TarnException.internal("correlation variable " + target + " is not bound");
    }
}
