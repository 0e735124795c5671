package org.tarndb.txn;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;

/** A tracker that distinguishes a statement's row changes from those of its nested statements. Not thread-safe. */
final class NestedChanges {
    private final RunningStatement statement;
    private final WriteSet atStart;
    private final WriteSet beforeNesting;
    /** The keys that the statement has updated or deleted since its first nested statement, by table ID. */
    private final Map<Long, StoreEditor> ownKeys = new HashMap<>();

    /** Creates the tracker just before the first nested statement. */
    NestedChanges(RunningStatement statement, WriteSet atStart) {
        this.statement = statement;
        this.atStart = atStart;
        this.beforeNesting = statement.changes().writeSet();
    }

    /** Records a write. Throws TRIGGERED_DATA_CHANGE if it would overwrite a version that the statement has not seen. */
    void beforeWrite(TableDef table, byte[] key, byte @Nullable [] oldRow) {
        byte[] written = statement.changes().writeSet().changesOf(table.id()).get(key);
        if (written != null && !table.layout().sameVersion(written == WriteSet.DELETED ? null : written, oldRow)) {
            throw alreadyModified();
        }
        if (oldRow != null) {
            StoreEditor keys = ownKeys.computeIfAbsent(
                    table.id(), id -> SortedStore.empty().edit());
            keys.put(key, SortedStore.NO_VALUE);
            ownKeys.put(table.id(), statement.writes().spillIfLarge(table, keys));
        }
    }

    /** Throws TRIGGERED_DATA_CHANGE if only nested statements have changed a modified row. */
    void requireOwn(TableDef table, byte[] key) {
        StoreEditor keys = ownKeys.get(table.id());
        if ((keys == null || keys.get(key) == null)
                && table.layout()
                        .sameVersion(
                                beforeNesting.changesOf(table.id()).get(key),
                                atStart.changesOf(table.id()).get(key))) {
            throw alreadyModified();
        }
    }

    private static TarnException alreadyModified() {
        return new TarnException(
                ErrorCode.TRIGGERED_DATA_CHANGE,
                "tuple to be updated or deleted was already modified by an operation triggered by the current command");
    }
}
