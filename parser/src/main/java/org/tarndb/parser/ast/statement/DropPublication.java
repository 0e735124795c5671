package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/**
 * {@code DROP PUBLICATION [IF EXISTS] name [FORCE]}.
 *
 * @param force whether to drop the publication even if its manifest store is unreachable
 */
public record DropPublication(Identifier name, boolean ifExists, boolean force, Position position)
        implements Statement {}
