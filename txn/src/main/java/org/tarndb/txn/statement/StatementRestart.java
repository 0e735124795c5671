package org.tarndb.txn.statement;

/** Signals that a statement found a concurrent change and must restart on a newer version. */
public final class StatementRestart extends RuntimeException {
    private static final long serialVersionUID = 1L;
    public static final StatementRestart INSTANCE = new StatementRestart();

    /** Signals a restart that needs no newer read version, as after the statement has released its locks to wait. */
    public static final StatementRestart ANY_VERSION = new StatementRestart();

    /** Signals a restart for a partition, which is locked only once its scan starts. It may leave gaps in sequences. */
    public static final StatementRestart FOR_PARTITION = new StatementRestart();

    private StatementRestart() {
        super(null, null, false, false);
    }
}
