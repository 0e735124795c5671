package org.tarndb.parser.ast.statement;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/**
 * {@code GRANT roles TO members} or {@code REVOKE roles FROM members}.
 *
 * @param options the new values of {@code admin}, {@code inherit} and {@code set}. A REVOKE with an option keeps the
 *     membership.
 */
public record ChangeMembership(
        boolean revoke,
        List<Identifier> roles,
        List<Identifier> members,
        Map<String, Boolean> options,
        @Nullable Identifier grantor,
        DropBehavior behavior,
        Position position)
        implements Statement {}
