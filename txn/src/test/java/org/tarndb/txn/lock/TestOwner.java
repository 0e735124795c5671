package org.tarndb.txn.lock;

/** A lock owner that describes itself as, for example, "transaction 1 running S1". */
final class TestOwner extends LockOwner {
    TestOwner(long id) {
        this(id, 0);
    }

    TestOwner(long id, long startNanos) {
        super(id, startNanos);
    }

    @Override
    public String describe() {
        return "transaction " + id() + " running S" + id();
    }
}
