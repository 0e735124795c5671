package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code LOCK [TABLE] t, ... [IN mode MODE] [NOWAIT]}. {@code only} lists the tables that follow ONLY. */
public record LockTables(
        List<QualifiedName> tables, List<QualifiedName> only, Mode mode, boolean nowait, Position position)
        implements Statement {
    /** PostgreSQL's table lock modes. */
    public enum Mode {
        ACCESS_SHARE,
        ROW_SHARE,
        ROW_EXCLUSIVE,
        SHARE_UPDATE_EXCLUSIVE,
        SHARE,
        SHARE_ROW_EXCLUSIVE,
        EXCLUSIVE,
        ACCESS_EXCLUSIVE
    }

    public LockTables {
        tables = List.copyOf(tables);
    }
}
