package org.tarndb.storage.catalog;

import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;

/** A schema-qualified name, after case folding. */
public record ObjectName(
        @Stored(1) String schema, @Stored(2) String name) {
    /** Returns whether the name is in the temporary schema of a session. */
    public boolean isTemporary() {
        return SearchPath.isTemporary(schema);
    }

    /** Identifies this table in an error. */
    public TarnException.Subject tableSubject() {
        return new TarnException.Subject(schema, name, null, null);
    }

    /** Identifies a constraint of this table in an error. */
    public TarnException.Subject constraintSubject(String constraint) {
        return new TarnException.Subject(schema, name, null, constraint);
    }

    /** Identifies a column of this table in an error. */
    public TarnException.Subject columnSubject(String column) {
        return new TarnException.Subject(schema, name, column, null);
    }

    @Override
    public String toString() {
        return schema.equals(Catalog.DEFAULT_SCHEMA) ? name : schema + "." + name;
    }
}
