package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/**
 * {@code CREATE TAG name ON 'uri' [VERSION n]}, which names a published version and protects it from expiry.
 *
 * @param version the version number, or null for the latest
 */
public record CreateTag(
        Identifier name, String location, @Nullable Expression version, List<Option> options, Position position)
        implements Statement {
    public CreateTag {
        options = List.copyOf(options);
    }
}
