package org.tarndb.storage.catalog;

/**
 * The sets of names in a schema. The catalog allows several objects with one name, as overloads and per-table names
 * need. The statement that creates an object enforces the rule of its namespace.
 */
public enum Namespace {
    /** Tables, views, sequences, indexes and types. A name is unique in its schema. */
    RELATION,
    /** Constraints. A name is unique in the object that contains it. */
    CONSTRAINT
}
