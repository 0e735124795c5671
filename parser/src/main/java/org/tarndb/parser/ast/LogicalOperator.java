package org.tarndb.parser.ast;

public enum LogicalOperator {
    AND,
    OR
}
