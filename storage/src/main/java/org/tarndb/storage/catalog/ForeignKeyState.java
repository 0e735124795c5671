package org.tarndb.storage.catalog;

/** The state of a foreign key. A key that is added online passes through the first three states in order. */
public enum ForeignKeyState {
    /** The supporting index is being built. The constraint is not enforced. */
    BUILDING(1),
    /** The constraint is enforced for new writes, but existing rows have not been validated. */
    VALIDATING(2),
    /** The constraint is enforced and all rows satisfy it. */
    ACTIVE(0),
    /** Like {@link #ACTIVE}, but added as NOT VALID and reported as such until VALIDATE CONSTRAINT. */
    NOT_VALID(3);

    private final int number;

    ForeignKeyState(int number) {
        this.number = number;
    }

    /** Returns the stable number that is stored in files. */
    int number() {
        return number;
    }

    static ForeignKeyState ofNumber(int number) {
        for (ForeignKeyState state : values()) {
            if (state.number == number) {
                return state;
            }
        }
        throw new IllegalArgumentException("unknown foreign key state " + number);
    }
}
