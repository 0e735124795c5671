package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code SET [SESSION CHARACTERISTICS AS] TRANSACTION ...}.
 *
 * @param session whether the modes apply to all later transactions rather than only the current or next one
 * @param snapshot the ID of the snapshot to import, or null
 */
public record SetTransaction(
        boolean session,
        TransactionModeList modes,
        @Nullable String snapshot,
        Position position) implements Statement {}
