package org.tarndb.planner.command;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;

/** Planner for transaction control, session and maintenance statements. Stateless and thread-safe. */
public final class CommandPlanner {
    private CommandPlanner() {}

    /**
     * Plans a utility statement other than EXPLAIN.
     *
     * @param schema the schema for unqualified names
     * @return the plan, or null for any other kind of statement
     */
    public static @Nullable CommandPlan plan(Statement statement, String schema) {
        if (statement instanceof CheckTable node) {
            return new CheckTablePlan(node, schema);
        }
        if (statement instanceof ShowVariable node) {
            return new ShowPlan(node);
        }
        if (statement instanceof SetVariable node) {
            return new SetVariablePlan(node);
        }
        if (statement instanceof SetConstraints node) {
            return new SetConstraintsPlan(node, schema);
        }
        if (statement instanceof Checkpoint) {
            return Action.of("CHECKPOINT", session -> session.database().checkpoint());
        }
        if (statement instanceof Backup node) {
            return new BackupPlan(node);
        }
        if (statement instanceof Shutdown) {
            return Action.of("SHUTDOWN", SessionControl::shutdown);
        }
        if (statement instanceof SetSchema node) {
            return Action.of(
                    "SET SCHEMA", session -> session.setSchema(node.name().text()));
        }
        return planTransactionControl(statement);
    }

    private static @Nullable CommandPlan planTransactionControl(Statement statement) {
        if (statement instanceof StartTransaction node) {
            return Action.of("START TRANSACTION", session -> session.begin(node.modes()));
        }
        if (statement instanceof Commit) {
            return Action.of("COMMIT", SessionControl::commit);
        }
        if (statement instanceof Rollback node) {
            Identifier savepoint = node.savepoint();
            return savepoint == null
                    ? Action.of("ROLLBACK", SessionControl::rollback)
                    : Action.of("ROLLBACK TO SAVEPOINT", session -> session.rollbackTo(savepoint.text()));
        }
        if (statement instanceof Savepoint node) {
            return Action.of(
                    "SAVEPOINT", session -> session.setSavepoint(node.name().text()));
        }
        if (statement instanceof ReleaseSavepoint node) {
            return Action.of(
                    "RELEASE SAVEPOINT", session -> session.release(node.name().text()));
        }
        if (statement instanceof SetTransaction node) {
            return Action.of("SET TRANSACTION", session -> {
                if (node.session()) {
                    session.setSessionModes(node.modes());
                } else {
                    session.setNextModes(node.modes());
                }
            });
        }
        return null;
    }
}
