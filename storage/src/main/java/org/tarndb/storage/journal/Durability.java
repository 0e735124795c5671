package org.tarndb.storage.journal;

/** The condition under which the journal acknowledges a record as durable. */
public enum Durability {
    /** Uses the journal's {@link SyncPolicy}. */
    DEFAULT,

    /** Acknowledges after fsync. The record survives a system crash. */
    SYNC,

    /**
     * Acknowledges after the write and forces within the policy's interval. The record survives a process crash, but a
     * system crash can lose the most recent records.
     */
    INTERVAL,

    /** Acknowledges after the write. The record is forced along with a later record or when its segment ends. */
    OFF
}
