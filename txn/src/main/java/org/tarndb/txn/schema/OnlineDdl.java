package org.tarndb.txn.schema;

/** The policy for DDL that reads all rows of a table, which the setting {@code online_ddl} selects. */
public enum OnlineDdl {
    /** The statement blocks the table's writers while it reads the rows. */
    OFF,
    /** A background job reads the rows if possible, and otherwise the statement blocks writers. */
    PREFER,
    /** Like {@link #PREFER}, but the statement fails instead of blocking writers. */
    REQUIRE
}
