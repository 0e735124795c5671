package org.tarndb.planner.function;

import org.jspecify.annotations.Nullable;

/** The transaction information that SQL functions can read. Must be called on the session's thread. */
public interface TransactionInfo {
    /** An implementation for expressions that are evaluated without a database. */
    TransactionInfo NONE = new TransactionInfo() {
        @Override
        public @Nullable String currentId() {
            return null;
        }

        @Override
        public String status(String id) {
            return "unknown";
        }
    };

    /** Returns the current transaction ID, or null for an auto-commit query, which runs without a transaction. */
    @Nullable
    String currentId();

    /**
     * Returns {@code committed}, {@code rolled back}, {@code in progress} or {@code unknown}.
     *
     * @throws org.tarndb.storage.error.TarnException INVALID_PARAMETER_VALUE if the ID is malformed
     */
    String status(String id);
}
