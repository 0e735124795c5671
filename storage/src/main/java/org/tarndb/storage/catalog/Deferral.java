package org.tarndb.storage.catalog;

/** The declared time at which a constraint is checked. SET CONSTRAINTS can change that of a deferrable one. */
public enum Deferral {
    NOT_DEFERRABLE,
    INITIALLY_IMMEDIATE,
    INITIALLY_DEFERRED;

    /** A foreign key, a unique key or a constraint trigger. */
    public interface Constraint {
        long id();

        Deferral deferral();
    }

    public boolean isDeferrable() {
        return this != NOT_DEFERRABLE;
    }

    public boolean isInitiallyDeferred() {
        return this == INITIALLY_DEFERRED;
    }

    /** Returns the clauses that end a constraint's definition, each preceded by a space. */
    public String sql() {
        return (isDeferrable() ? " DEFERRABLE" : "") + (isInitiallyDeferred() ? " INITIALLY DEFERRED" : "");
    }
}
