package org.tarndb.storage.catalog;

/** The action taken when a referenced row is deleted or its key changes (ISO/IEC 9075-2, subclause 11.8). */
public enum ReferentialAction {
    /** Fails if referencing rows still exist when the constraint is checked. */
    NO_ACTION,
    /** Fails immediately if referencing rows exist. */
    RESTRICT,
    /** Deletes the referencing rows, or updates them to the new key. */
    CASCADE,
    SET_NULL,
    SET_DEFAULT;

    /** Returns the SQL keywords, such as {@code SET NULL}. */
    public String sql() {
        return name().replace('_', ' ');
    }
}
