package org.tarndb.txn.lock;

/**
 * The mode in which a lock is held or requested. The modes and their conflicts are PostgreSQL's (manual, section 13.3).
 * Each constant lists its row of the conflict table. Row modes apply only to rows, and table modes to everything else.
 */
@SuppressWarnings("EnumOrdinal") // The ordinal is the mode's column in the conflict table.
public enum LockMode {
    ACCESS_SHARE(".......X" + "..."),
    ROW_SHARE("......XX" + "..X"),
    ROW_EXCLUSIVE("....XXXX" + "XXX"),
    SHARE_UPDATE_EXCLUSIVE("...XXXXX" + "..."),
    SHARE("..XX.XXX" + ".XX"),
    SHARE_ROW_EXCLUSIVE("..XXXXXX" + "XXX"),
    EXCLUSIVE(".XXXXXXX" + "XXX"),
    ACCESS_EXCLUSIVE("XXXXXXXX" + "XXX"),

    /** Replaces key locks. Like them, and unlike SHARE, it is compatible with SHARE UPDATE EXCLUSIVE. */
    ESCALATED_SHARE("..X..XXX" + ".XX"),
    /** The same variant of SHARE ROW EXCLUSIVE. */
    ESCALATED_WRITE("..X.XXXX" + "XXX"),
    /** The same variant of EXCLUSIVE. */
    ESCALATED_EXCLUSIVE(".XX.XXXX" + "XXX"),

    /** Held briefly by a uniqueness check, which waits for the writers of a row but not for locking queries. */
    KEY_CHECK("..........." + ".....XX"),
    FOR_KEY_SHARE("..........." + "....X.X"),
    FOR_SHARE("..........." + "...XXXX"),
    FOR_NO_KEY_UPDATE("..........." + "..XXXXX"),
    FOR_UPDATE("..........." + ".XXXXXX"),
    /** Held for an insert, or an update that changes no key. Otherwise equal to FOR NO KEY UPDATE. */
    WRITE("..........." + "X.XXXXX"),
    /** Held for a deletion, or an update that changes a key. Otherwise equal to FOR UPDATE. */
    KEY_WRITE("..........." + "XXXXXXX");

    private final int conflicts;

    LockMode(String row) {
        int bits = 0;
        for (int column = 0; column < row.length(); column++) {
            bits |= row.charAt(column) == 'X' ? 1 << column : 0;
        }
        this.conflicts = bits;
    }

    /** Returns whether two owners may hold these modes on the same object. */
    public boolean isCompatibleWith(LockMode other) {
        return (conflicts & (1 << other.ordinal())) == 0;
    }

    /** Returns whether this mode conflicts with every mode that the other conflicts with. */
    public boolean covers(LockMode other) {
        return (other.conflicts & ~conflicts) == 0;
    }

    /** Returns whether a table lock in this mode blocks the table's writers. */
    public boolean excludesWriters() {
        return !isCompatibleWith(ROW_EXCLUSIVE);
    }

    /** Returns the name with spaces, as in SQL. */
    @Override
    public String toString() {
        return name().replace('_', ' ');
    }
}
