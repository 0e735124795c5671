package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/**
 * A RETAIN clause. At least one of the two limits is present.
 *
 * @param versions the number of most recent versions to keep, or null
 * @param age the period for which versions are kept, or null
 */
public record Retention(
        @Nullable Expression versions, @Nullable Expression age, Position position) implements Node {}
