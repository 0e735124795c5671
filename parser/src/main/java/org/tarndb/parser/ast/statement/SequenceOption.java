package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.type.TypeName;

/**
 * An option of a sequence or identity column, with at most one argument.
 *
 * @param negated whether the option starts with NO
 */
public record SequenceOption(
        Kind kind,
        boolean negated,
        @Nullable Long value,
        @Nullable TypeName type,
        @Nullable QualifiedName name,
        Position position)
        implements Node {
    /** The keywords of the option. */
    public enum Kind {
        AS,
        START,
        INCREMENT,
        MINVALUE,
        MAXVALUE,
        CACHE,
        RESTART,
        CYCLE,
        OWNED_BY,
        SEQUENCE_NAME,
        /** UNLOGGED, or LOGGED if negated. */
        UNLOGGED
    }
}
