package org.tarndb.storage.catalog;

/** The action taken when a referenced row is deleted or its key changes (ISO/IEC 9075-2, subclause 11.8). */
public enum ReferentialAction {
    /** Fails if referencing rows still exist when the constraint is checked. */
    NO_ACTION(0),
    /** Fails immediately if referencing rows exist. */
    RESTRICT(1),
    /** Deletes the referencing rows, or updates them to the new key. */
    CASCADE(2),
    SET_NULL(3),
    SET_DEFAULT(4);

    private final int number;

    ReferentialAction(int number) {
        this.number = number;
    }

    /** Returns the stable number that is stored in files. */
    int number() {
        return number;
    }

    static ReferentialAction ofNumber(int number) {
        for (ReferentialAction action : values()) {
            if (action.number == number) {
                return action;
            }
        }
        throw new IllegalArgumentException("unknown referential action " + number);
    }

    /** Returns the SQL keywords, such as {@code SET NULL}. */
    public String sql() {
        return name().replace('_', ' ');
    }
}
