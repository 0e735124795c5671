package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/**
 * {@code FOR {[NO KEY] UPDATE | [KEY] SHARE} [OF tables] [NOWAIT | SKIP LOCKED | WAIT n]}.
 *
 * @param tables the tables to lock, or an empty list for all tables in FROM
 * @param waitSeconds the timeout, or null unless the policy is {@link WaitPolicy#WAIT}
 */
public record LockClause(
        Strength strength,
        List<QualifiedName> tables,
        WaitPolicy policy,
        @Nullable Expression waitSeconds,
        Position position)
        implements Node {
    public LockClause {
        tables = List.copyOf(tables);
    }

    /** The row lock modes, weakest first. */
    public enum Strength {
        KEY_SHARE,
        SHARE,
        NO_KEY_UPDATE,
        UPDATE;

        /** Returns the SQL keywords. */
        @Override
        public String toString() {
            return name().replace('_', ' ');
        }
    }

    /** The behavior when another transaction has locked a row. */
    public enum WaitPolicy {
        UNSPECIFIED,
        NOWAIT,
        SKIP_LOCKED,
        WAIT
    }
}
