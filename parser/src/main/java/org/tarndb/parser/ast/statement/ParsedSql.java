package org.tarndb.parser.ast.statement;

/**
 * The syntax tree of a statement and the number of its parameters.
 *
 * @param parameterCount the highest parameter number, or 0 if the statement has no parameters
 */
public record ParsedSql(Statement statement, int parameterCount) {}
