package org.tarndb.txn.job;

import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;

/** The kind of change that a job makes. */
public enum JobKind {
    INDEX,
    /** Replacement entries for an existing index. */
    REINDEX,
    UNIQUE_CONSTRAINT,
    FOREIGN_KEY,
    /** A change that takes effect in a cut-over. */
    ALTER_TABLE,
    /** New rows for a materialized view. */
    REFRESH,
    UPDATE,
    DELETE,
    /** A change to a partitioned table, which runs a provisional job for each partition. */
    PARTITIONED;

    /** Returns whether the job's work is one SQL statement, which a session executes. */
    boolean runsStatement() {
        return this == REFRESH || this == UPDATE || this == DELETE || this == PARTITIONED;
    }

    /** Returns whether a user may see and control a job of this kind on a table. */
    public boolean isControlledBy(Authorizer user, long tableId) {
        ObjectAddress table = user.catalog().addressOfTable(tableId);
        return user.owns(table) || ((this == REINDEX || this == REFRESH) && user.has(table, Privilege.MAINTAIN));
    }

    /** Returns the type and name of a job's object for messages, for example {@code foreign key "f"}. */
    String describe(String name) {
        String type = switch (this) {
            case INDEX, REINDEX -> "index";
            case UNIQUE_CONSTRAINT -> "constraint";
            case FOREIGN_KEY -> "foreign key";
            case ALTER_TABLE, PARTITIONED -> "online change";
            case REFRESH -> "materialized view";
            case UPDATE, DELETE -> name() + " of table";
        };
        return type + " \"" + name + "\"";
    }
}
