package org.tarndb.planner.command.snapshot;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.planner.analyzer.Locations;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** Publishes the latest confirmed version of the tables and returns one row per table. */
record PublishPlan(List<QualifiedName> tables, String schema, SnapshotLocation to) implements CommandPlan {
    private static final List<ResultColumn> COLUMNS = List.of(
            ListRows.text("table"),
            ListRows.text("uri"),
            ListRows.number("version"),
            ListRows.number("files"),
            ListRows.number("rows"),
            ListRows.number("bytes"));

    static PublishPlan of(PublishTables node, String schema) {
        return new PublishPlan(node.tables(), schema, Locations.of(node.location(), node.options()));
    }

    @Override
    public List<ResultColumn> columns() {
        return COLUMNS;
    }

    @Override
    public String command() {
        return "PUBLISH TABLE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.requireWritable("PUBLISH TABLE");
        requireNoChanges(session);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (PublishedTable table : publishNewest(session)) {
            rows.add(new @Nullable Object[] {
                table.table(), table.uri(), table.version(), table.files(), table.rows(), table.bytes()
            });
        }
        return new ListRows(COLUMNS, rows);
    }

    private List<PublishedTable> publishNewest(SessionControl session) {
        return session.database()
                .publications()
                .publisher()
                .publishNewest(
                        null,
                        catalog -> TablesToPublish.resolve(tables, schema, catalog, to),
                        to,
                        session.context().snapshotCall())
                .tables();
    }

    /** Rejects a transaction with uncommitted changes, because the table snapshot would silently omit them. */
    private static void requireNoChanges(SessionControl session) {
        if (session.hasChanges()) {
            throw new TarnException(
                            ErrorCode.ACTIVE_TRANSACTION,
                            "PUBLISH TABLE cannot run in a transaction with uncommitted changes")
                    .withHint("Commit or roll back the transaction first.");
        }
    }
}
