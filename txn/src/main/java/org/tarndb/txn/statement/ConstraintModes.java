package org.tarndb.txn.statement;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;

/** A transaction's SET CONSTRAINTS state (ISO/IEC 9075-2, subclause 19.4). Immutable. */
public final class ConstraintModes {
    /** Every constraint has its declared initial mode. */
    public static final ConstraintModes INITIAL = new ConstraintModes(null, Map.of());

    /** Whether SET CONSTRAINTS ALL deferred the constraints, or null if it has not been used. */
    private final @Nullable Boolean all;

    private final Map<Long, Boolean> byKey;

    private ConstraintModes(@Nullable Boolean all, Map<Long, Boolean> byKey) {
        this.all = all;
        this.byKey = Map.copyOf(byKey);
    }

    /** Returns the modes after SET CONSTRAINTS ALL. */
    public ConstraintModes withAll(boolean deferred) {
        return new ConstraintModes(deferred, Map.of());
    }

    /** Returns the modes after SET CONSTRAINTS for specific keys. */
    public ConstraintModes with(Collection<ForeignKeyDef> keys, boolean deferred) {
        Map<Long, Boolean> changed = new HashMap<>(byKey);
        keys.forEach(key -> changed.put(key.id(), deferred));
        return new ConstraintModes(all, changed);
    }

    /** Returns whether the key is checked at commit rather than at the end of each statement. */
    public boolean isDeferred(ForeignKeyDef key) {
        if (!key.deferrable()) {
            return false;
        }
        Boolean override = byKey.isEmpty() ? all : byKey.getOrDefault(key.id(), all);
        return override == null ? key.initiallyDeferred() : override;
    }
}
