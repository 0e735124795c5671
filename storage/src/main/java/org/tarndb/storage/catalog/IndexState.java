package org.tarndb.storage.catalog;

/** The lifecycle state of an index. */
public enum IndexState {
    /** The index is being built online. Writers maintain it up to the build cursor, and queries do not use it. */
    BUILDING,
    /** The index is active. Writers maintain it for all rows, and queries can use it. */
    ACTIVE
}
