package org.tarndb.storage.catalog;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The privileges of GRANT, in the order in which PostgreSQL displays them. */
public enum Privilege {
    INSERT('a'),
    SELECT('r'),
    UPDATE('w'),
    DELETE('d'),
    TRUNCATE('D'),
    REFERENCES('x'),
    TRIGGER('t'),
    EXECUTE('X'),
    USAGE('U'),
    CREATE('C'),
    TEMPORARY('T'),
    CONNECT('c'),
    MAINTAIN('m');

    /** The privileges on a table or view. */
    static final List<Privilege> ON_ROWS =
            List.of(INSERT, SELECT, UPDATE, DELETE, TRUNCATE, REFERENCES, TRIGGER, MAINTAIN);

    /** The privileges that can also be granted on a column. */
    public static final List<Privilege> ON_COLUMNS = List.of(INSERT, SELECT, UPDATE, REFERENCES);

    private final char letter;

    Privilege(char letter) {
        this.letter = letter;
    }

    /** Returns PostgreSQL's abbreviation. */
    public char letter() {
        return letter;
    }

    /** Returns the privilege with a case-insensitive name, or null. */
    public static @Nullable Privilege find(String name) {
        return name.equalsIgnoreCase("temp")
                ? TEMPORARY
                : Arrays.stream(values())
                        .filter(privilege -> privilege.name().equalsIgnoreCase(name))
                        .findFirst()
                        .orElse(null);
    }
}
