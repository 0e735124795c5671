package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/**
 * The LIMIT, OFFSET and FETCH FIRST clauses.
 *
 * @param count the maximum number of rows, or null for no limit
 * @param withTies whether to include rows that sort equal to the last row
 */
public record RowLimit(
        @Nullable Expression offset, @Nullable Expression count, boolean withTies, Position position) implements Node {}
