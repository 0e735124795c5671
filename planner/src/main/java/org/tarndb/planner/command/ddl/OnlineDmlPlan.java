package org.tarndb.planner.command.ddl;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;

/**
 * The plan for {@code UPDATE ... ONLINE} and {@code DELETE ... ONLINE}, which starts a job and waits for it.
 *
 * @param dml the plan of the ordinary form. It provides the types and the text of EXPLAIN, but never runs.
 */
public record OnlineDmlPlan(OnlineDml node, DmlPlan dml) implements CommandPlan {
    /** Returns whether a statement is a DELETE rather than an UPDATE. */
    public static boolean deletes(OnlineDml node) {
        Statement body = node.body() instanceof WithStatement with ? with.body() : node.body();
        return body instanceof Delete;
    }

    /** Returns the command tag of a statement. */
    public static String tag(OnlineDml node) {
        return deletes(node) ? "DELETE" : "UPDATE";
    }

    /** Creates the error for a statement that no job can run. */
    public static TarnException cannotRun(String reason) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "this statement cannot run ONLINE")
                .withDetail(reason)
                .withHint("Change the statement, or omit ONLINE.");
    }

    @Override
    public List<SqlType> parameterTypes() {
        return dml.parameterTypes();
    }

    @Override
    public Explainer.@Nullable Node explain() {
        return dml.explain();
    }

    /** Returns the line of EXPLAIN output that says whether the job can run. */
    public String explainWriters(SessionControl session) {
        OnlineJobs.requireNoBlock(session, tag(node) + " ... ONLINE");
        String reason = session.blockingReason(node);
        return WriterWaits.line(
                session,
                reason == null ? WriterWaits.NONE : "would wait, so the statement cannot run ONLINE. " + reason);
    }

    /** Rejects EXPLAIN ANALYZE, which cannot observe another session. */
    @Override
    public @Nullable Rows run(SessionControl session) {
        throw new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, "EXPLAIN ANALYZE of " + tag(node) + " ... ONLINE is not supported");
    }

    @Override
    public Result execute(SessionControl session) {
        OnlineJobs.requireNoTransaction(session, tag(node) + " ... ONLINE");
        session.authorizer().requireOwner(ObjectAddress.of(dml.table())); // Only the owner can control the job.
        JobSettings settings = IndexOptions.ofNewIndex(node.online().options(), true);
        Job job = session.startStatement(node, dml.table(), settings);
        if (node.online().nowait()) {
            return Result.ofCount(0);
        }
        OnlineJobs.await(List.of(job), tag(node), session);
        if (job.affectedRows() < 0) {
            session.services().warn("the update count is unknown, because another node has completed the statement");
        }
        return Result.ofCount(Math.max(0, job.affectedRows()));
    }
}
