package org.tarndb.txn.statement;

/** Signals that a statement found a concurrent change and must restart on a newer version. */
public final class StatementRestart extends RuntimeException {
    private static final long serialVersionUID = 1L;
    public static final StatementRestart INSTANCE = new StatementRestart();

    /** Also releases the statement's locks, because it has locked an object that no longer has the requested name. */
    public static final StatementRestart WRONG_OBJECT = new StatementRestart();

    private StatementRestart() {
        super(null, null, false, false);
    }
}
