package org.tarndb.storage.catalog;

import static org.tarndb.storage.catalog.Privilege.CONNECT;
import static org.tarndb.storage.catalog.Privilege.CREATE;
import static org.tarndb.storage.catalog.Privilege.SELECT;
import static org.tarndb.storage.catalog.Privilege.TEMPORARY;
import static org.tarndb.storage.catalog.Privilege.UPDATE;
import static org.tarndb.storage.catalog.Privilege.USAGE;

import java.util.List;
import java.util.Locale;

/** The kinds of catalog objects, with the properties that let DROP, GRANT, COMMENT and dumps treat them alike. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
public enum ObjectKind {
    SCHEMA(Level.DATABASE, List.of(USAGE, CREATE)),
    TABLE('r', Privilege.ON_ROWS),
    VIEW('v', Privilege.ON_ROWS),
    MATERIALIZED_VIEW('m', Privilege.ON_ROWS),
    SEQUENCE('S', List.of(SELECT, UPDATE, USAGE)),
    TYPE(Level.SCHEMA, List.of()),
    FUNCTION(Level.SCHEMA, List.of(Privilege.EXECUTE)),
    PROCEDURE(Level.SCHEMA, List.of(Privilege.EXECUTE)),
    EXTENSION(Level.SCHEMA, List.of()),
    COLLATION(Level.SCHEMA, List.of()),
    INDEX(Level.PART, List.of()),
    COLUMN(Level.PART, List.of()),
    CONSTRAINT(Level.PART, List.of()),
    TRIGGER(Level.PART, List.of()),
    /** Its access control list names its roles, which therefore cannot be dropped. */
    POLICY(Level.PART, List.of()),
    DATABASE(Level.DATABASE, List.of(CREATE, TEMPORARY, CONNECT)),
    /** The default or the generation expression of a column. */
    DEFAULT(Level.PART, List.of()),
    /** The membership of a table in a publication. */
    PUBLISHED_TABLE(Level.DATABASE, List.of()),
    /** The privileges for future objects; see {@link DefaultPrivileges}. */
    DEFAULT_PRIVILEGES(Level.DATABASE, List.of()),
    STATISTICS(Level.SCHEMA, List.of()),
    OPERATOR(Level.SCHEMA, List.of());

    /** The container of an object: the database, a schema, or the definition of a {@link SchemaObject}. */
    private enum Level {
        DATABASE,
        SCHEMA,
        PART
    }

    private final Level level;
    private final char relkind;
    private final List<Privilege> privileges;

    ObjectKind(Level level, List<Privilege> privileges) {
        this.level = level;
        this.relkind = 0;
        this.privileges = privileges;
    }

    /** Defines a kind of relation. */
    ObjectKind(char relkind, List<Privilege> privileges) {
        this.level = Level.SCHEMA;
        this.relkind = relkind;
        this.privileges = privileges;
    }

    /** Returns whether such an object is part of the definition of a {@link SchemaObject}. */
    public boolean isPart() {
        return level == Level.PART;
    }

    /** Returns whether such an object is a {@link SchemaObject} that {@code pg_class} lists. */
    public boolean isRelation() {
        return relkind != 0;
    }

    public boolean isRoutine() {
        return this == FUNCTION || this == PROCEDURE;
    }

    /** Returns {@code pg_class.relkind} of a relation. */
    public char relkind() {
        return relkind;
    }

    /** Returns whether such an object has columns and the privileges of a table. */
    public boolean hasRows() {
        return privileges.equals(Privilege.ON_ROWS);
    }

    /** Returns the privileges that can be granted on such an object. */
    public List<Privilege> privileges() {
        return privileges;
    }

    /** Returns the keywords. */
    @Override
    public String toString() {
        return name().replace('_', ' ');
    }

    /** Returns the lower-case name for messages. */
    public String label() {
        return toString().toLowerCase(Locale.ROOT);
    }
}
