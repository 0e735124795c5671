package org.tarndb.txn.status;

/** The status of a transaction, as returned by {@code tarn_transaction_status}. */
public enum TransactionStatus {
    /** The changes are confirmed, with the durability that the sync policy provides. */
    COMMITTED("committed"),
    /** The changes have not taken effect and never will. */
    ROLLED_BACK("rolled back"),
    /** The transaction is running and has not prepared. */
    IN_PROGRESS("in progress"),
    /** The outcome is undecided or no longer tracked, or the ID has not been assigned. */
    UNKNOWN("unknown");

    private final String text;

    TransactionStatus(String text) {
        this.text = text;
    }

    /** Returns the text shown in SQL. */
    public String text() {
        return text;
    }
}
