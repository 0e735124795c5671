package org.tarndb.storage.type;

/** The in-memory representation of a SQL type, which is also the element type of its column vectors. */
public enum Representation {
    BOOLEAN,
    LONG,
    DOUBLE,
    /** The class that {@link TypeKind} documents. */
    OBJECT
}
