package org.tarndb.parser.ast.statement;

/** The kind of object that a DROP, ALTER, COMMENT or GRANT statement names. */
public enum ObjectType {
    DATABASE,
    SCHEMA,
    TABLE,
    VIEW,
    SEQUENCE,
    TYPE,
    DOMAIN,
    FUNCTION,
    PROCEDURE,
    AGGREGATE,
    ROUTINE,
    INDEX,
    COLUMN,
    TRIGGER,
    CONSTRAINT
}
