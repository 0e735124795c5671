package org.tarndb.txn.replica;

/** An entry that a leader wants to append. Appending it more than once is harmless. Thread-safe. */
public final class Proposal {
    private final SendQueue queue;
    private final long lastCsn;
    private final byte[] bytes;

    Proposal(SendQueue queue, long lastCsn, byte[] bytes) {
        this.queue = queue;
        this.lastCsn = lastCsn;
        this.bytes = bytes;
    }

    /** Returns the content, which must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns whether the leader has stepped down since it proposed the entry. */
    public boolean isObsolete() {
        return queue.isClosed();
    }

    /** Must be called before the append. If it returns false, the commits have failed and must not be appended. */
    public boolean beginAppend() {
        return queue.markAppended(lastCsn);
    }
}
