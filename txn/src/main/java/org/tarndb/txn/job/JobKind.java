package org.tarndb.txn.job;

import org.tarndb.storage.catalog.IndexDef;

/** The kind of object that an online build creates. */
public enum JobKind {
    INDEX,
    /** Replacement entries for an existing index. */
    REINDEX,
    UNIQUE_CONSTRAINT,
    FOREIGN_KEY;

    /** Returns the object's type and name for messages, for example {@code foreign key "f"}. */
    String describe(IndexDef index) {
        String type = switch (this) {
            case INDEX, REINDEX -> "index";
            case UNIQUE_CONSTRAINT -> "constraint";
            case FOREIGN_KEY -> "foreign key";
        };
        return type + " \"" + index.name() + "\"";
    }

    static JobKind of(IndexDef index) {
        if (index.isReplacement()) {
            return REINDEX;
        }
        if (!index.constraint()) {
            return INDEX;
        }
        return index.unique() ? UNIQUE_CONSTRAINT : FOREIGN_KEY;
    }
}
