package org.tarndb.storage.catalog;

/** An option of a table, stored as text. */
public enum TableOption {
    /** The {@link TableEngine}. */
    ENGINE,
    /** PostgreSQL's storage parameters, which have no effect, as {@code name=value} separated by commas. */
    PARAMETERS,
    /** Present if the table was declared UNLOGGED, which has no effect. */
    UNLOGGED,
    /** FULL, which makes change streams send all old values, or NOTHING, which has no effect. */
    REPLICA_IDENTITY;

    /** Returns the canonical text of a value. Throws INVALID_PARAMETER_VALUE for an unknown engine. */
    public String validate(String text) {
        return this == ENGINE ? OptionValues.requireEngine(name(), text) : text;
    }
}
