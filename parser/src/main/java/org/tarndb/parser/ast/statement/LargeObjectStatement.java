package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** A statement on large objects, which are named by their OIDs. */
public sealed interface LargeObjectStatement extends Statement {
    record AlterLargeObject(long oid, Identifier owner, Position position) implements LargeObjectStatement {}

    record CommentOnLargeObject(long oid, @Nullable String text, Position position) implements LargeObjectStatement {}

    /** GRANT or REVOKE. The type and the names of {@code change} are unused. */
    record ChangeLargeObjectPrivileges(List<Long> oids, ChangePrivileges change, Position position)
            implements LargeObjectStatement {}
}
