package org.tarndb.storage.catalog;

/** The state of a foreign key. A key that is added online passes through the first three states in order. */
public enum ForeignKeyState {
    /** The supporting index is being built. The constraint is not enforced. */
    BUILDING,
    /** The constraint is enforced for new writes, but existing rows have not been validated. */
    VALIDATING,
    /** The constraint is enforced and all rows satisfy it. */
    ACTIVE,
    /** The constraint is enforced for new writes. Older rows may violate it until VALIDATE CONSTRAINT. */
    NOT_VALID
}
