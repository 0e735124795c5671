package org.tarndb.txn.ddl;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Signals that a statement must read all rows of a table in a way that no job can. The statement has been undone. */
public final class BlockingRequiredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason a complete sentence, for the detail of an error */
    public BlockingRequiredException(String reason) {
        super(reason, null, false, false);
    }

    /** Creates the error for a statement that {@code online_ddl = require} rejects. */
    public static TarnException wouldBlock(String reason) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "statement would block writers while it reads rows")
                .withDetail(reason)
                .withHint("Change or split the migration, or accept the wait under online_ddl = prefer.");
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
