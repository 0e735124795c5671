package org.tarndb.parser.ast.statement;

/** The kind of object that a DROP, ALTER or COMMENT statement names. */
public enum ObjectType {
    SCHEMA,
    TABLE,
    VIEW,
    SEQUENCE,
    TYPE,
    DOMAIN,
    INDEX,
    COLUMN,
    CONSTRAINT
}
