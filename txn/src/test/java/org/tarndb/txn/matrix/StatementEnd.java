package org.tarndb.txn.matrix;

import org.tarndb.storage.error.ErrorCode;

/** Control-flow exceptions that interrupt a {@link ModelStatement}. */
abstract sealed class StatementEnd extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private StatementEnd(String message) {
        super(message, null, false, false);
    }

    /** The statement fails. */
    static final class Refusal extends StatementEnd {
        private static final long serialVersionUID = 1L;
        private final ErrorCode code;

        Refusal(ErrorCode code) {
            super(code.toString());
            this.code = code;
        }

        ErrorCode code() {
            return code;
        }
    }

    /** The statement blocks and will resume at the same point. */
    static final class Waits extends StatementEnd {
        private static final long serialVersionUID = 1L;
        static final Waits INSTANCE = new Waits();

        private Waits() {
            super("waits");
        }
    }

    /** The statement found a concurrently changed row and must restart on the tip. */
    static final class Restart extends StatementEnd {
        private static final long serialVersionUID = 1L;
        static final Restart INSTANCE = new Restart();

        private Restart() {
            super("restart");
        }
    }
}
