package org.tarndb.txn;

/** Signals that a READ COMMITTED statement found a concurrent change and must restart on a newer version. */
final class StatementRestart extends RuntimeException {
    private static final long serialVersionUID = 1L;
    static final StatementRestart INSTANCE = new StatementRestart();

    private StatementRestart() {
        super(null, null, false, false);
    }
}
