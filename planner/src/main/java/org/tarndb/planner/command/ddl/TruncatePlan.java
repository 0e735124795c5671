package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Reference;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.view.RowCursor;

/**
 * Deletes the rows one by one, so that locking, rollback and online builds treat TRUNCATE like any other write.
 * Referential actions do not run.
 */
record TruncatePlan(Truncate node, String schema) implements CommandPlan {
    private static final int CANCELLATION_CHECK_INTERVAL = 1024;

    @Override
    public String command() {
        return "TRUNCATE TABLE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.write(scope -> {
            Catalog catalog = scope.view().catalog();
            List<TableDef> tables = new ArrayList<>();
            for (QualifiedName name : node.tables()) {
                tables.add(ObjectNames.require(name, schema, catalog));
            }
            requireUnreferenced(tables, catalog);
            tables.forEach(table -> deleteAll(table, scope, session.cancellation()));
        });
        return null;
    }

    /**
     * Rejects truncation if a table outside the list references one inside it, even if the referencing table is empty.
     */
    private static void requireUnreferenced(List<TableDef> tables, Catalog catalog) {
        for (TableDef table : tables) {
            for (Reference reference : catalog.referencesTo(table.id())) {
                if (reference.key().isEnforced()
                        && tables.stream()
                                .noneMatch(truncated ->
                                        truncated.id() == reference.table().id())) {
                    throw new TarnException(
                                    ErrorCode.DEPENDENT_OBJECTS,
                                    "cannot truncate a table referenced in a foreign key constraint")
                            .withDetail("Table \"" + reference.table().name() + "\" references \"" + table.name()
                                    + "\" through constraint \""
                                    + reference.key().name() + "\".")
                            .withHint("Truncate both tables in one statement, or use DELETE.");
                }
            }
        }
    }

    private static void deleteAll(TableDef table, StatementScope scope, Cancellation cancellation) {
        RowCursor rows = scope.view().table(table).scan(KeyRange.all(), false);
        for (int i = 1; rows.next(); i++) {
            scope.truncate(table, rows.key(), rows.row());
            if (i % CANCELLATION_CHECK_INTERVAL == 0) {
                cancellation.throwIfCancelled();
            }
        }
    }
}
