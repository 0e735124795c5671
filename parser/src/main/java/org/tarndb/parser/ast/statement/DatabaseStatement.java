package org.tarndb.parser.ast.statement;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** CREATE, ALTER or DROP DATABASE. Options are keyed by their lower-case names, and omitted if they are DEFAULT. */
public sealed interface DatabaseStatement extends Statement {
    Identifier name();

    record CreateDatabase(Identifier name, Map<String, String> options, Position position)
            implements DatabaseStatement {}

    /** One form of ALTER DATABASE. The parts of the other forms are null or empty. */
    record AlterDatabase(
            Identifier name,
            @Nullable Identifier newName,
            @Nullable Identifier owner,
            @Nullable SetVariable setting,
            Map<String, String> options,
            Position position)
            implements DatabaseStatement {}

    record DropDatabase(Identifier name, boolean ifExists, boolean force, Position position)
            implements DatabaseStatement {}
}
