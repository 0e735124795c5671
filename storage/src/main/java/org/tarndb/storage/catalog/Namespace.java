package org.tarndb.storage.catalog;

/**
 * The sets of names in a schema. The catalog allows several objects with one name, as overloads and per-table names
 * need. The statement that creates an object enforces the rule of its namespace.
 */
public enum Namespace {
    /** Tables, views, sequences, indexes and types. A name is unique in its schema. */
    RELATION,
    /** Array types. Each name leads to the object that defines the element type, and no other type has it. */
    ARRAY_TYPE,
    /** Functions and procedures. A name and its input types are unique in their schema. */
    ROUTINE,
    /** Extensions. A name is unique in the database. */
    EXTENSION,
    /** Collations. A name is unique in its schema. */
    COLLATION,
    /** Statistics objects. A name is unique in its schema. */
    STATISTICS,
    /** Operators. A symbol and its operand types are unique in their schema. */
    OPERATOR,
    /** Triggers. A name is unique in its table or view. */
    TRIGGER,
    /** Constraints. A name is unique in the object that contains it. */
    CONSTRAINT
}
