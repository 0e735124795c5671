package org.tarndb.txn.migration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.CommitEffects;
import org.tarndb.txn.capture.Operations.Fact;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;

/** The insertions and deletions of stages, as far as change streams must know of them. Stages record no operations. */
final class StagedRows {
    private StagedRows() {}

    /** Makes a migration fall back if its stages may have removed inserted rows that a slot needs. */
    static void requireStreamable(Round last, List<Stage> stages) {
        RunningStatement statement = last.statement();
        TransactionState transaction = statement.transaction();
        if (!statement.writes().isCapturing()) {
            return;
        }
        Map<Long, TableVersion> results = new HashMap<>();
        for (Stage stage : stages) {
            TableVersion result = stage.result();
            TableDef current = statement.catalog().table(stage.tableId());
            TableDef table = current != null ? current : stage.inputs.catalog().table(stage.tableId());
            if (table == null || result == null || statement.writes().published(table) == null) {
                continue;
            }
            TableVersion input = results.put(table.id(), result);
            if (input == null && !(stage instanceof SchemaStage) && !stage.replacesRows()) {
                input = stage.inputs.readUnstaged(last, table.id());
            }
            // No stage both inserts and deletes.
            long growth =
                    input == null ? 0 : result.rows().size() - input.rows().size();
            boolean isDraft = last.version().table(table.id()) == null
                    && !stage.inputs.table(table.id()).name().equals(table.name());
            if (growth > 0) {
                statement.writes().recordStages(table); // A dropped table has not been adopted.
                statement.writes().record(table, Fact.INSERTED);
            } else if (growth < 0 && !isDraft && transaction.operations().has(table.id(), Fact.INSERTED)) {
                statement.writes().record(table, Fact.UNTRACED_REMOVAL);
            }
        }
        requireStreamable(statement);
    }

    /** Makes a migration fall back if a stream could lack a row that it has inserted so far. */
    static void requireStreamable(RunningStatement statement) {
        TransactionState transaction = statement.transaction();
        String reason = CommitEffects.findHiddenInsertion(
                statement.tip(), transaction.changes().catalogChanges(), transaction.operations());
        if (reason != null) {
            throw Migration.mustBlock(reason);
        }
    }
}
