package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;

/**
 * The plan for {@code ALTER TABLE ... ADD CONSTRAINT ... ONLINE}. The constraint is built and validated in the
 * background while writes continue. The statement waits for the build unless NOWAIT is specified.
 */
final class AddConstraintOnlinePlan implements CommandPlan {
    private final AlterTable node;
    private final TableConstraint constraint;
    private final boolean nowait;
    private final JobSettings settings;

    private AddConstraintOnlinePlan(AlterTable node, TableConstraint constraint, boolean nowait, JobSettings settings) {
        this.node = node;
        this.constraint = constraint;
        this.nowait = nowait;
        this.settings = settings;
    }

    /**
     * Creates the plan.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED for a primary key or a check constraint
     */
    static AddConstraintOnlinePlan of(AlterTable node, AlterTableAction.AddConstraint add, OnlineClause online) {
        TableConstraint constraint = add.constraint();
        if (constraint instanceof TableConstraint.PrimaryKey) {
            throw unsupportedOnline("primary key", online, "Omit ONLINE, or add a unique constraint ONLINE instead.")
                    .withDetail("Adding a primary key rewrites the table.");
        }
        if (constraint instanceof TableConstraint.Check) {
            throw unsupportedOnline("check constraint", online, "Omit ONLINE.");
        }
        return new AddConstraintOnlinePlan(
                node, constraint, online.nowait(), IndexOptions.ofNewIndex(online.options(), true));
    }

    private static TarnException unsupportedOnline(String constraintType, OnlineClause online, String hint) {
        return errorAt(online, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot add a " + constraintType + " ONLINE")
                .withHint(hint);
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        OnlineBuilds.requireNoTransaction(session, "ALTER TABLE ... ADD CONSTRAINT ... ONLINE");
        if (node.ifExists() && DdlContext.names(session).find(node.table()) == null) {
            return null;
        }
        Job build = OnlineBuilds.startWithRetry(session, () -> start(session));
        if (!nowait) {
            OnlineBuilds.await(build, "ALTER TABLE ... ADD CONSTRAINT " + build.name(), session);
        }
        return null;
    }

    private Job start(SessionControl session) {
        NameResolver names = DdlContext.names(session);
        TableDef table = names.requireTable(node.table());
        ConstraintSpecs specs = new ConstraintSpecs(table, names.catalog());
        if (constraint instanceof TableConstraint.ForeignKey key) {
            return session.database()
                    .jobs()
                    .startForeignKey(table, specs.foreignKey(key, names), settings.toOptions(), session.cancellation());
        }
        if (constraint instanceof TableConstraint.Unique unique) {
            return session.database()
                    .jobs()
                    .start(table, specs.unique(unique).withOptions(settings.toOptions()), session.cancellation());
        }
        throw TarnException.internal("unexpected online constraint: " + constraint);
    }
}
