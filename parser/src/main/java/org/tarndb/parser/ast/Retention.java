package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/**
 * A RETAIN clause. At least one of the two limits is present.
 *
 * @param versions the number of most recent versions to keep, or null
 * @param age the period for which versions are kept, or null
 */
public record Retention(
        @Nullable Expression versions, @Nullable Expression age, Position position) implements Node {}
