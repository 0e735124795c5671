package org.tarndb.planner.command;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.constraint.CheckCondition;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.VersionReadView;

/**
 * Verifies the latest confirmed version of a table. Returns one row for the table data and one for each index, foreign
 * key and check constraint.
 */
record CheckTablePlan(CheckTable node, String schema) implements CommandPlan {
    private static final List<ResultColumn> COLUMNS = List.of(
            ListRows.text("status"), ListRows.text("object"), ListRows.number("entries"), ListRows.text("detail"));

    @Override
    public List<ResultColumn> columns() {
        return COLUMNS;
    }

    @Override
    public String command() {
        return "CHECK TABLE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        DatabaseVersion version = session.database().confirmedVersion();
        TableDef table = ObjectNames.require(node.table(), schema, version.catalog());
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (CheckResult result : TableCheck.check(version, table, session.cancellation())) {
            rows.add(new @Nullable Object[] {result.status(), result.object(), result.entries(), result.detail()});
        }
        for (CheckDef check : table.checks()) {
            rows.add(verifyCheckConstraint(version, table, check, session.cancellation()));
        }
        return new ListRows(COLUMNS, rows);
    }

    private static @Nullable Object[] verifyCheckConstraint(
            DatabaseVersion version, TableDef table, CheckDef check, Cancellation cancellation) {
        CheckCondition condition = CheckCondition.compile(new SqlParser().parseExpression(check.sql()), table);
        TableView view = VersionReadView.of(version).table(table);
        RowCursor rows = view.scan(KeyRange.all(), false);
        String firstViolation = null;
        long violations = 0;
        while (rows.next()) {
            cancellation.throwIfCancelled();
            if (!condition.holdsFor(table.layout(), rows.row())) {
                violations++;
                firstViolation = firstViolation == null
                        ? "constraint is violated by row " + table.describeKey(rows.key())
                        : firstViolation;
            }
        }
        return new @Nullable Object[] {
            firstViolation == null ? CheckResult.OK : firstViolation,
            check.name(),
            view.count(),
            "check" + (violations == 0 ? "" : "; " + violations + " violations")
        };
    }
}
