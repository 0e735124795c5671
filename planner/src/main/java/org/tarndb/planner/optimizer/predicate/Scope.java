package org.tarndb.planner.optimizer.predicate;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.calcite.rel.core.CorrelationId;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * The correlation variables visible at a point in a plan, mapped to their run-time IDs. An inner binding shadows an
 * outer one. Immutable except for the ID counter that all scopes of a statement share.
 */
public final class Scope {
    private final @Nullable Scope outer;
    private final @Nullable CorrelationId variable;
    private final int number;
    private final AtomicInteger nextId;

    private Scope(@Nullable Scope outer, @Nullable CorrelationId variable, int number, AtomicInteger nextId) {
        this.outer = outer;
        this.variable = variable;
        this.number = number;
        this.nextId = nextId;
    }

    /** Creates the outermost scope of a statement. */
    public static Scope root() {
        return new Scope(null, null, -1, new AtomicInteger());
    }

    /** Returns a nested scope that binds a variable to a new ID. */
    public Scope bind(CorrelationId inner) {
        return new Scope(this, inner, nextId.getAndIncrement(), nextId);
    }

    /** Returns the ID of the innermost variable. */
    public int number() {
        return number;
    }

    int numberOf(CorrelationId target) {
        for (Scope scope = this; scope != null; scope = scope.outer) {
            if (target.equals(scope.variable)) {
                return scope.number;
            }
        }
        throw TarnException.internal("correlation variable " + target + " is not bound");
    }
}
