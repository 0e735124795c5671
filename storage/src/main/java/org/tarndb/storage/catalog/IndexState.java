package org.tarndb.storage.catalog;

/** The lifecycle state of an index. */
public enum IndexState {
    /** The index is being built online. Writers maintain it up to the build cursor, and queries do not use it. */
    BUILDING,
    /** The index is active. Writers maintain it for all rows, and queries can use it. */
    ACTIVE,
    /**
     * The index is active, but the rows of one transaction may violate its uniqueness until the commit checks them.
     * This state occurs only in the catalog that the statements of that transaction read.
     */
    UNCHECKED
}
