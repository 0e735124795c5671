package org.tarndb.txn.statement;

/** Signals that a READ COMMITTED statement found a concurrent change and must restart on a newer version. */
public final class StatementRestart extends RuntimeException {
    private static final long serialVersionUID = 1L;
    public static final StatementRestart INSTANCE = new StatementRestart();

    private StatementRestart() {
        super(null, null, false, false);
    }
}
