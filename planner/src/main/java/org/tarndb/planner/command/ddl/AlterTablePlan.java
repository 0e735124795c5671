package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobKind;
import org.tarndb.txn.job.Jobs;

/** The plan for ALTER TABLE. */
public final class AlterTablePlan extends DdlCommand {
    private final AlterTable node;

    public AlterTablePlan(AlterTable node) {
        super(node.online());
        this.node = node;
    }

    @Override
    void apply(DdlContext ddl) {
        AlterTableExecutor.execute(ddl, node);
    }

    @Override
    String name() {
        return "ALTER TABLE";
    }

    /** Returns the constraint if the statement only adds an index or a foreign key ONLINE, which needs no cut-over. */
    private @Nullable TableConstraint builtKey() {
        return node.online() != null
                        && node.actions().size() == 1
                        && node.actions().get(0) instanceof AlterTableAction.AddConstraint add
                        && !add.notValid()
                        && (add.constraint() instanceof TableConstraint.Unique
                                || add.constraint() instanceof TableConstraint.Exclusion
                                || add.constraint() instanceof TableConstraint.ForeignKey)
                ? add.constraint()
                : null;
    }

    @Override
    Form form(SessionControl session) {
        return builtKey() != null && tableWithPartitions(session) == null ? Form.BUILD : super.form(session);
    }

    @Override
    @Nullable
    TableDef tableWithPartitions(SessionControl session) {
        NameResolver names = DdlContext.names(session);
        return names.find(node.table()) instanceof TableDef table
                        && (table.isPartitioned()
                                || (builtKey() instanceof TableConstraint.ForeignKey key
                                        && names.find(key.table()) instanceof TableDef referenced
                                        && referenced.isPartitioned()))
                ? table
                : null;
    }

    @Override
    List<Job> start(SessionControl session) {
        return form(session) != Form.BUILD || DdlContext.names(session).find(node.table()) == null
                ? super.start(session)
                : List.of(OnlineJobs.startWithRetry(session, () -> startBuild(session)));
    }

    private Job startBuild(SessionControl session) {
        NameResolver names = DdlContext.names(session);
        TableDef table = names.requireTable(node.table());
        ConstraintSpecs specs = new ConstraintSpecs(table, names.catalog());
        if (builtKey() instanceof TableConstraint.Exclusion exclusion) {
            return CreateIndexPlan.start(
                    session,
                    table,
                    specs.exclusion(exclusion, session)
                            .withOptions(session.limit(settings).toOptions()));
        }
        if (builtKey() instanceof TableConstraint.ForeignKey key) { // After a retry, the name may denote another table.
            session.authorizer()
                    .requireReferences(names.requireTable(key.table()), ConstraintSpecs.texts(key.referencedColumns()));
        }
        Jobs jobs = session.database().jobs();
        return builtKey() instanceof TableConstraint.Unique unique
                ? jobs.start(
                        table,
                        specs.unique(unique).withOptions(session.limit(settings).toOptions()),
                        session.origin(table),
                        session.cancellation())
                : jobs.startForeignKey(
                        table,
                        specs.foreignKey((TableConstraint.ForeignKey) Objects.requireNonNull(builtKey()), names),
                        session.limit(settings).toOptions(),
                        session.origin(table),
                        session.cancellation());
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        if (node.actions().get(0) instanceof AlterTableAction.DetachPartition detach && detach.concurrently()) {
            OnlineJobs.requireNoBlock(session, "ALTER TABLE ... DETACH CONCURRENTLY");
        }
        return OnlineJobs.cancelDropped(droppedJob(session), "DROP CONSTRAINT", session) ? null : super.run(session);
    }

    /** If the statement only drops a constraint that is being added online, returns that job. */
    private @Nullable Job droppedJob(SessionControl session) {
        if (node.actions().size() > 1
                || !(node.actions().get(0) instanceof AlterTableAction.DropConstraint drop)
                || !(DdlContext.names(session).find(node.table()) instanceof TableDef table)) {
            return null;
        }
        Job job = session.database()
                .jobs()
                .find(new ObjectName(table.name().schema(), drop.name().text()));
        return job != null
                        && job.tableId() == table.id()
                        && (job.kind() == JobKind.UNIQUE_CONSTRAINT || job.kind() == JobKind.FOREIGN_KEY)
                ? job
                : null;
    }
}
