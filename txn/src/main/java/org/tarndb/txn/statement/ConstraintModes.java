package org.tarndb.txn.statement;

import java.lang.ref.SoftReference;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.txn.commit.Changes;

/** A transaction's SET CONSTRAINTS state (ISO/IEC 9075-2, subclause 19.4). Immutable. */
public final class ConstraintModes {
    /** Every constraint has its declared initial mode. */
    public static final ConstraintModes INITIAL = new ConstraintModes(null, Map.of(), Map.of(), false, Set.of());

    private static final long ALL_KEYS = -1;

    /** Whether SET CONSTRAINTS ALL deferred the constraints, or null if it has not been used. */
    private final @Nullable Boolean all;

    private final Map<Long, Boolean> byKey;

    /**
     * The transaction's changes when a key or {@link #ALL_KEYS} last became immediate. The references are soft because
     * old write sets retain replaced rows.
     */
    private final Map<Long, SoftReference<Changes>> checked;

    private final boolean listsChecks;

    /** A key whose deferred check is due to a change to a table. */
    private record Pending(long keyId, long tableId) {}

    private final Set<Pending> pending;

    private ConstraintModes(
            @Nullable Boolean all,
            Map<Long, Boolean> byKey,
            Map<Long, SoftReference<Changes>> checked,
            boolean listsChecks,
            Set<Pending> pending) {
        this.pending = pending;
        this.listsChecks = listsChecks;
        this.all = all;
        this.byKey = Map.copyOf(byKey);
        this.checked = Map.copyOf(checked);
    }

    /** Returns the modes after SET CONSTRAINTS ALL, which checks the changes unless it defers. */
    public ConstraintModes withAll(boolean deferred, Changes changes) {
        return new ConstraintModes(
                deferred,
                Map.of(),
                deferred ? checked : Map.of(ALL_KEYS, new SoftReference<>(changes)),
                listsChecks,
                deferred ? pending : Set.of());
    }

    /** Returns the modes after SET CONSTRAINTS for specific keys, which checks the changes unless it defers. */
    public ConstraintModes with(Collection<Deferral.Constraint> keys, boolean deferred, Changes changes) {
        Map<Long, Boolean> changed = new HashMap<>(byKey);
        Map<Long, SoftReference<Changes>> nowChecked = new HashMap<>(checked);
        Set<Pending> stillPending = new HashSet<>(pending);
        for (Deferral.Constraint key : keys) {
            changed.put(key.id(), deferred);
            if (!deferred) {
                nowChecked.put(key.id(), new SoftReference<>(changes));
                stillPending.removeIf(check -> check.keyId == key.id());
            }
        }
        return new ConstraintModes(all, changed, nowChecked, listsChecks, stillPending);
    }

    /** Returns the modes of a transaction that has written rows while foreign keys were disabled. */
    public ConstraintModes listingChecks() {
        return new ConstraintModes(all, byKey, checked, true, pending);
    }

    /** Returns the modes after a change to a table has deferred a check of a key. */
    public ConstraintModes withPending(Deferral.Constraint key, long tableId) {
        Pending check = new Pending(key.id(), tableId);
        if (pending.contains(check)) {
            return this;
        }
        Set<Pending> changed = new HashSet<>(pending);
        changed.add(check);
        return new ConstraintModes(all, byKey, checked, listsChecks, changed);
    }

    public boolean hasPending(long tableId) {
        return pending.stream().anyMatch(check -> check.tableId == tableId);
    }

    public boolean listsAllChecks() {
        return listsChecks;
    }

    /** Returns whether the write set may hold accepted violations of a key, so that its deferred checks are listed. */
    public boolean listsChecksOf(ForeignKeyDef key) {
        return listsChecks || key.state() == ForeignKeyState.NOT_VALID;
    }

    /** Returns earlier changes of the transaction that have been checked against a key, or null. */
    public @Nullable Changes checkedChanges(ForeignKeyDef key) {
        SoftReference<Changes> changes = checked.getOrDefault(key.id(), checked.get(ALL_KEYS));
        return changes == null ? null : changes.get();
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
