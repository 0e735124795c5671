package org.tarndb.parser.ast.statement;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/**
 * A statement on a database, or on the settings or the comment of a role. Options are keyed by their lower-case names,
 * and omitted if they are DEFAULT.
 */
public sealed interface DatabaseStatement extends Statement {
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

    /** ALTER ROLE with SET or RESET. A null role stands for ALL, and a null database for all databases. */
    record AlterUserSetting(
            @Nullable Identifier role, @Nullable Identifier database, SetVariable setting, Position position)
            implements DatabaseStatement {}

    /** COMMENT ON ROLE or DATABASE. An empty text removes the comment. */
    record CommentOnShared(boolean role, Identifier name, String text, Position position)
            implements DatabaseStatement {}

    record DropDatabase(Identifier name, boolean ifExists, boolean force, Position position)
            implements DatabaseStatement {}
}
