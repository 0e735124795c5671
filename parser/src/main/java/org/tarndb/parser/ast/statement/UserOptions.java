package org.tarndb.parser.ast.statement;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * The options of CREATE USER or ALTER USER. Omitted options are null.
 *
 * @param password a password or its verifier; empty for {@code PASSWORD NULL}
 */
public record UserOptions(
        @Nullable Boolean superuser,
        @Nullable Boolean login,
        @Nullable String password,
        @Nullable Boolean createDb,
        @Nullable Boolean createRole,
        @Nullable Boolean inherit,
        @Nullable Boolean bypassRls,
        @Nullable Boolean replication,
        Position position)
        implements Node {
    public boolean changesAttributes() {
        return Stream.of(superuser, login, createDb, createRole, inherit, bypassRls, replication)
                .anyMatch(Objects::nonNull);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "UserOptions[superuser=" + superuser + ", login=" + login + "]";
    }
}
