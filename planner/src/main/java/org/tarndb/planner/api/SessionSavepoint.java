package org.tarndb.planner.api;

import org.jspecify.annotations.Nullable;

/** A savepoint, valid until it is released or its transaction ends. */
public interface SessionSavepoint {
    /** Returns a number that is unique within the session. */
    int id();

    /** Returns the name, or null for an unnamed savepoint. */
    @Nullable
    String name();
}
