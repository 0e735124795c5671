package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/** The modes of START TRANSACTION or SET TRANSACTION. Omitted modes are null. */
public record TransactionModeList(
        @Nullable IsolationLevel isolation,
        @Nullable Boolean readOnly,
        @Nullable Boolean deferrable,
        @Nullable TransactionDurability durability,
        Position position)
        implements Node {
    /** The isolation levels of the SQL standard. */
    public enum IsolationLevel {
        READ_UNCOMMITTED,
        READ_COMMITTED,
        REPEATABLE_READ,
        SERIALIZABLE
    }

    /** The DURABILITY mode, which determines when a commit is forced to disk. */
    public enum TransactionDurability {
        SYNC,
        INTERVAL,
        OFF
    }
}
