package org.tarndb.storage.catalog;

import java.util.Locale;

/** The kinds of catalog objects. */
public enum ObjectKind {
    SCHEMA,
    TABLE,
    VIEW,
    SEQUENCE,
    TYPE,
    INDEX,
    COLUMN,
    CONSTRAINT,
    DATABASE;

    /** Returns the lower-case name for messages. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
