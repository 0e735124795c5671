package org.tarndb.parser.ast.plpgsql;

import java.util.Map;

/**
 * The body of a routine or a DO block.
 *
 * @param options the directives before the block, such as {@code #variable_conflict use_column}
 */
public record Program(Map<String, String> options, PlStatement.Block block) {}
