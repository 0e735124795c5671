package org.tarndb.txn.statement;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Deferral;

/** A transaction's SET CONSTRAINTS state (ISO/IEC 9075-2, subclause 19.4). Immutable. */
public final class ConstraintModes {
    /** Every constraint has its declared initial mode. */
    public static final ConstraintModes INITIAL = new ConstraintModes(null, Map.of(), Set.of());

    /** Whether SET CONSTRAINTS ALL deferred the constraints, or null if it has not been used. */
    private final @Nullable Boolean all;

    private final Map<Long, Boolean> byKey;

    /** A key whose deferred check is due to a change to a table. */
    private record Pending(long keyId, long tableId) {}

    private final Set<Pending> pending;

    private ConstraintModes(@Nullable Boolean all, Map<Long, Boolean> byKey, Set<Pending> pending) {
        this.all = all;
        this.byKey = Map.copyOf(byKey);
        this.pending = pending;
    }

    /** Returns the modes after SET CONSTRAINTS ALL, which runs the pending checks unless it defers. */
    public ConstraintModes withAll(boolean deferred) {
        return new ConstraintModes(deferred, Map.of(), deferred ? pending : Set.of());
    }

    /** Returns the modes after SET CONSTRAINTS for specific keys, which runs their pending checks unless it defers. */
    public ConstraintModes with(Collection<Deferral.Constraint> keys, boolean deferred) {
        Map<Long, Boolean> changed = new HashMap<>(byKey);
        Set<Pending> stillPending = new HashSet<>(pending);
        for (Deferral.Constraint key : keys) {
            changed.put(key.id(), deferred);
            if (!deferred) {
                stillPending.removeIf(check -> check.keyId == key.id());
            }
        }
        return new ConstraintModes(all, changed, stillPending);
    }

    /** Returns the modes after a change to a table has deferred a check of a key. */
    public ConstraintModes withPending(Deferral.Constraint key, long tableId) {
        Pending check = new Pending(key.id(), tableId);
        if (pending.contains(check)) {
            return this;
        }
        Set<Pending> changed = new HashSet<>(pending);
        changed.add(check);
        return new ConstraintModes(all, byKey, changed);
    }

    public boolean hasPending(long tableId) {
        return !pending.isEmpty() && pending.stream().anyMatch(check -> check.tableId == tableId);
    }

    /** Returns whether the key is checked at commit rather than at the end of each statement. */
    public boolean isDeferred(Deferral.Constraint key) {
        if (!key.deferral().isDeferrable()) {
            return false;
        }
        Boolean override = byKey.isEmpty() ? all : byKey.getOrDefault(key.id(), all);
        return override == null ? key.deferral().isInitiallyDeferred() : override;
    }
}
