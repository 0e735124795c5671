package org.tarndb.storage.catalog;

/** A schema-qualified name, after case folding. */
public record TableName(String schema, String name) {
    /** Returns whether the name is in the temporary schema of a session. */
    public boolean isTemporary() {
        return SearchPath.isTemporary(schema);
    }

    @Override
    public String toString() {
        return schema.equals(Catalog.DEFAULT_SCHEMA) ? name : schema + "." + name;
    }
}
