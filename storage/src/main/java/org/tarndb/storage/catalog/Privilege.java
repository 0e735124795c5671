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
    USAGE('U'),
    CREATE('C'),
    TEMPORARY('T'),
    CONNECT('c'),
    MAINTAIN('m');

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

    /** Returns the privileges that apply to a kind of object. */
    public static List<Privilege> allFor(ObjectKind kind) {
        return switch (kind) {
            case TABLE, VIEW -> List.of(INSERT, SELECT, UPDATE, DELETE, TRUNCATE, REFERENCES, TRIGGER, MAINTAIN);
            case SEQUENCE -> List.of(SELECT, UPDATE, USAGE);
            case SCHEMA -> List.of(USAGE, CREATE);
            case DATABASE -> List.of(CREATE, TEMPORARY, CONNECT);
            case TYPE, INDEX, COLUMN, CONSTRAINT, DEFAULT, PUBLISHED_TABLE -> List.of();
        };
    }
}
