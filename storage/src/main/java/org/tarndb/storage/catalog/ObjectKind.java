package org.tarndb.storage.catalog;

import java.util.Locale;

/** The kinds of catalog objects. Switches over them have no default, so the compiler finds every missing case. */
public enum ObjectKind {
    SCHEMA,
    TABLE,
    VIEW,
    SEQUENCE,
    TYPE,
    INDEX,
    COLUMN,
    CONSTRAINT,
    DATABASE,
    /** The default or the generation expression of a column. */
    DEFAULT,
    /** The membership of a table in a publication. */
    PUBLISHED_TABLE;

    /** Returns whether such an object is part of the definition of a {@link SchemaObject}. */
    public boolean isPart() {
        return this == INDEX || this == COLUMN || this == CONSTRAINT || this == DEFAULT;
    }

    /** Returns whether such an object is a table or a view. */
    public boolean hasRows() {
        return this == TABLE || this == VIEW;
    }

    /** Returns the lower-case name for messages. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
