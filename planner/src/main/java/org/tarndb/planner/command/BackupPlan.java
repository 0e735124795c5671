package org.tarndb.planner.command;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.recovery.BackupResult;

/** Copies the latest confirmed version to a directory and returns one summary row. */
record BackupPlan(Backup node) implements CommandPlan {
    private static final List<ResultColumn> COLUMNS =
            List.of(ListRows.text("directory"), ListRows.number("csn"), ListRows.number("bytes"));

    @Override
    public List<ResultColumn> columns() {
        return COLUMNS;
    }

    @Override
    public String command() {
        return "BACKUP";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        BackupResult result = session.database().backup(directory(), session.cancellation());
        List<@Nullable Object[]> rows = new ArrayList<>();
        rows.add(new @Nullable Object[] {result.directory().toString(), result.csn(), result.sizeBytes()});
        return new ListRows(COLUMNS, rows);
    }

    private Path directory() {
        if (node.directory().isBlank()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "backup directory must not be empty");
        }
        try {
            return UserPath.of(node.directory());
        } catch (InvalidPathException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid backup directory \"" + node.directory() + "\": " + e.getReason(),
                    e);
        }
    }
}
