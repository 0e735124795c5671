package org.tarndb.storage.catalog;

/** The volatility categories of functions, as in PostgreSQL. Nothing verifies the one that a routine declares. */
public enum Volatility {
    /** May return a different result on each call. */
    VOLATILE,
    /** Returns the same result for the same arguments within one statement. */
    STABLE,
    /** Always returns the same result for the same arguments. */
    IMMUTABLE
}
