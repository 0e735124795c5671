package org.tarndb.txn.matrix;

import org.tarndb.storage.error.ErrorCode;

/** Control-flow exceptions that interrupt a {@link ModelStatement}. */
abstract sealed class StatementSignal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private StatementSignal(String message) {
        super(message, null, false, false);
    }

    /** The statement fails. */
    static final class Failure extends StatementSignal {
        private static final long serialVersionUID = 1L;
        private final ErrorCode code;

        Failure(ErrorCode code) {
            super(code.toString());
            this.code = code;
        }

        ErrorCode code() {
            return code;
        }
    }

    /** The statement blocks and will resume at the same point. */
    static final class Blocked extends StatementSignal {
        private static final long serialVersionUID = 1L;
        static final Blocked INSTANCE = new Blocked();

        private Blocked() {
            super("blocked");
        }
    }

    /** The statement found a concurrently changed row and must restart on the tip. */
    static final class Restart extends StatementSignal {
        private static final long serialVersionUID = 1L;
        static final Restart INSTANCE = new Restart();

        private Restart() {
            super("restart");
        }
    }
}
