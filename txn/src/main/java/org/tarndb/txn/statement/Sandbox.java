package org.tarndb.txn.statement;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.view.WriteSet;

/** The limits of a statement that a stage runs on private tables. It takes no locks and enforces no foreign keys. */
public final class Sandbox {
    /** The size of the runs that the statement writes. A commit of each must not delay other commits for long. */
    public static final long RUN_BYTES = 2 << 20;

    private final long targetId;
    private final Predicate<byte[]> rowKeys;
    private final @Nullable ScanGate gate;
    private final SandboxListener listener;
    private final @Nullable StatementFrame outer;

    /** The state that the sandbox hides. */
    final TransactionState.Mark real;

    /**
     * @param rowKeys selects the rows that the statement may update or delete
     * @param outer the frame that encloses the statement
     */
    Sandbox(
            long targetId,
            Predicate<byte[]> rowKeys,
            @Nullable ScanGate gate,
            SandboxListener listener,
            @Nullable StatementFrame outer,
            TransactionState.Mark real) {
        this.targetId = targetId;
        this.rowKeys = rowKeys;
        this.gate = gate;
        this.listener = listener;
        this.outer = outer;
        this.real = real;
    }

    /** Returns the gate that controls the statement's only scan, or null. */
    public @Nullable ScanGate gate() {
        return gate;
    }

    public SandboxListener listener() {
        return listener;
    }

    /** Announces a row to update or delete. Returns true if it must stay unchanged, because a repair omits it. */
    public boolean skipsRow(byte[] key) {
        boolean isSelected = rowKeys.test(key);
        if (isSelected) {
            listener.beforeRow(key);
        }
        return !isSelected;
    }

    void check(@Nullable StatementFrame user, WriteSet tables, SchemaObject table, boolean writes) {
        if (user == null || user.outer != outer || !(writes ? table.id() == targetId : tables.hasOwnBase(table.id()))) {
            throw new BlockingRequiredException("A function, default or trigger uses " + table.describe() + ".");
        }
    }

    /** Returns the heap size of the stages and the changes that the sandbox hides. */
    long hiddenBytes() {
        return real.deferred().stageBytes() + real.changes().bytes();
    }
}
