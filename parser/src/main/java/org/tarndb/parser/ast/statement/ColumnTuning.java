package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * A clause that sets the statistics or storage options of a column.
 *
 * @param value null for DEFAULT and for {@link Kind#PARAMETERS}
 * @param parameters the entries of {@code SET (...)} or {@code RESET (...)}; see {@link Option#isReset}
 */
public record ColumnTuning(Kind kind, @Nullable String value, List<Option> parameters, Position position)
        implements Node {
    /** The setting that the clause changes. */
    public enum Kind {
        STATISTICS,
        STORAGE,
        COMPRESSION,
        PARAMETERS
    }
}
