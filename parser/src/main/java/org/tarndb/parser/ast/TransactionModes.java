package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** The modes of START TRANSACTION or SET TRANSACTION. Omitted modes are null. */
public record TransactionModes(
        @Nullable IsolationLevel isolation,
        @Nullable Boolean readOnly,
        @Nullable Boolean synchronous,
        @Nullable TransactionDurability durability,
        Position position)
        implements Node {}
