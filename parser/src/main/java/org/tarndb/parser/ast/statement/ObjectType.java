package org.tarndb.parser.ast.statement;

/** The kind of object that a DROP, ALTER, COMMENT or GRANT statement names. */
public enum ObjectType {
    DATABASE,
    SCHEMA,
    TABLE,
    VIEW,
    MATERIALIZED_VIEW,
    SEQUENCE,
    TYPE,
    DOMAIN,
    FUNCTION,
    PROCEDURE,
    AGGREGATE,
    ROUTINE,
    EXTENSION,
    COLLATION,
    STATISTICS,
    OPERATOR,
    INDEX,
    COLUMN,
    TRIGGER,
    POLICY,
    CONSTRAINT;

    /** Returns the keywords. */
    @Override
    public String toString() {
        return name().replace('_', ' ');
    }
}
