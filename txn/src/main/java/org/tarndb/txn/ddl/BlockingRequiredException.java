package org.tarndb.txn.ddl;

/** Signals that a statement must read all rows of a table in a way that no job can. The statement has been undone. */
public final class BlockingRequiredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason a complete sentence, for the detail of an error */
    public BlockingRequiredException(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
