package org.tarndb.storage.catalog;

/** The state of a foreign key. A key that is added online is enforced from its registration on. */
public enum ForeignKeyState {
    /** The constraint is enforced for new writes, but existing rows have not been validated. */
    VALIDATING,
    /** The constraint is enforced and all rows satisfy it. */
    ACTIVE,
    /** The constraint is enforced for new writes. Older rows may violate it until VALIDATE CONSTRAINT. */
    NOT_VALID
}
