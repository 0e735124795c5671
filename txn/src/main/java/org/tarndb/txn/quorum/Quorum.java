package org.tarndb.txn.quorum;

/**
 * A set of replicas that acknowledge journal records. The commit pipeline journals its own decision for each
 * synchronous commit, so lost or late acknowledgments do not affect correctness.
 *
 * <p>{@link #onAppend} runs under the commit latch and must not block or throw. The listener may be called from any
 * thread, including from within that method.
 */
public interface Quorum extends AutoCloseable {
    /** A receiver of acknowledgments. */
    @FunctionalInterface
    interface Listener {
        /** Reports that a quorum holds all records up to the CSN. Repeated or lower CSNs are ignored. */
        void onAcknowledged(long csn);
    }

    /** Starts the quorum. Called once, before any other method. */
    void start(Listener listener);

    /**
     * Reports that a record was appended to the local journal and should be replicated. CSNs are ascending. The record
     * may still fail to become durable, or be canceled by a later rollback record.
     */
    void onAppend(long csn);

    /** Stops the quorum when the database closes. Later acknowledgments are ignored. */
    @Override
    void close();
}
