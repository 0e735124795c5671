package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobKind;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.Jobs;

/** Helpers for statements that start, wait for or cancel jobs. */
final class OnlineJobs {

    private OnlineJobs() {}

    /**
     * Checks that the session may run an online job. A job commits on its own, so it cannot be part of a
     * transaction. It can also wait for open transactions, so a transaction that waited for the job could deadlock.
     *
     * @throws TarnException ACTIVE_TRANSACTION inside a transaction; READ_ONLY_TRANSACTION in a read-only session
     */
    static void requireNoTransaction(SessionControl session, String statement) {
        session.confirmLeader();
        session.requireWritable(statement);
        requireNoBlock(session, statement);
    }

    static void requireNoBlock(SessionControl session, String statement) {
        if (session.inTransaction()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, statement + " cannot run inside a transaction block")
                    .withHint(
                            "Commit or roll back the transaction first, or use online_ddl = prefer instead of ONLINE.");
        }
    }

    /**
     * Returns the job with a name, which the current user must be allowed to control.
     *
     * @param orEnded whether to return the last job that has ended if none is running
     * @throws TarnException OBJECT_NOT_IN_STATE if the name denotes an object without a job, or else UNDEFINED_OBJECT
     */
    static Job require(SessionControl session, QualifiedName name, boolean orEnded) {
        NameResolver names = DdlContext.names(session);
        Jobs jobs = session.database().jobs();
        Function<ObjectName, @Nullable Job> find = orEnded ? jobs::findLatest : jobs::find;
        Predicate<ObjectName> exists = candidate ->
                names.catalog().isNameInUse(candidate) || names.catalog().tableOfConstraint(candidate) != null;
        ObjectName resolved = names.resolve(name, exists.or(candidate -> find.apply(candidate) != null));
        Job job = find.apply(resolved);
        if (job == null) {
            throw exists.test(resolved)
                    ? errorAt(name, ErrorCode.OBJECT_NOT_IN_STATE, "job \"" + resolved + "\" is not running")
                    : errorAt(name, ErrorCode.UNDEFINED_OBJECT, "job \"" + name + "\" does not exist")
                            .withHint("The view information_schema.tarn_jobs lists the jobs.");
        }
        Authorizer user = session.authorizer();
        if (!job.kind().isControlledBy(user, job.tableId())) {
            user.requireOwner(user.catalog().addressOfTable(job.tableId()));
        }
        return job;
    }

    /** Waits for ALTER JOB. The error of a failed job has no values that the user may not see. */
    static void awaitNamed(Job job, SessionControl session) {
        try {
            session.await(job);
        } catch (TarnException e) {
            Authorizer user = session.authorizer();
            JobStatus status = job.status();
            throw status.failure() == null || status.showsErrorTo(user) ? e : e.withoutMessage();
        }
    }

    /** Cancels the job for a dropped object at once if the statement commits itself, and returns whether it has. */
    static boolean cancelDropped(@Nullable Job job, String statement, SessionControl session) {
        return job != null && session.autoCommits() && cancel(job, statement, session);
    }

    /** Starts a job, retrying while it fails because of a concurrent schema change. */
    static Job startWithRetry(SessionControl session, Supplier<Job> start) {
        while (true) {
            try {
                return start.get();
            } catch (TarnException e) {
                if (e.code() != ErrorCode.SCHEMA_CHANGED) {
                    throw e;
                }
                session.cancellation().throwIfCancelled();
            }
        }
    }

    /**
     * Waits until the job has taken effect.
     *
     * <p>Canceling the statement or reaching its timeout also cancels the job. If the job has already completed by
     * then, the statement succeeds. An interrupt or a closed session ends only the wait, and the job continues,
     * except that terminating the connection cancels a refresh.
     *
     * @throws TarnException OUTCOME_UNKNOWN unless the job is known to have left nothing behind
     */
    private static void await(Job job, String statement, SessionControl session) {
        try {
            session.await(job);
        } catch (TarnException e) {
            if (isStatementCanceled(e) || (job.kind() == JobKind.REFRESH && e.code() == ErrorCode.ADMIN_SHUTDOWN)) {
                job.cancel(statement + " was aborted: " + e.primaryMessage());
                job.awaitRemoval();
            }
            if (job.status().phase() == JobPhase.DONE && e.code() != ErrorCode.LISTENER_FAILED) {
                return;
            }
            throw job.statementError(e);
        }
    }

    /**
     * Waits for every job, even if some fail. Canceling the statement or reaching its timeout cancels all of them.
     */
    static void await(List<Job> jobs, String statement, SessionControl session) {
        List<TarnException> failures = new ArrayList<>();
        for (Job job : jobs) {
            try {
                await(job, statement, session);
            } catch (TarnException e) {
                if (!job.isEnded() || isStatementCanceled(e)) {
                    if (isStatementCanceled(e)) {
                        jobs.forEach(other -> other.cancel(statement + " was aborted: " + e.primaryMessage()));
                    }
                    throw e;
                }
                failures.add(e);
            }
        }
        if (failures.size() == 1) {
            throw failures.get(0);
        }
        if (!failures.isEmpty()) {
            throw combine(failures);
        }
    }

    private static TarnException combine(List<TarnException> failures) {
        TarnException first = failures.get(0);
        TarnException combined = new TarnException(
                        first.code(), "could not rebuild " + failures.size() + " indexes", first)
                .withDetail(String.join(
                        "\n", failures.stream().map(TarnException::getMessage).toList()));
        failures.subList(1, failures.size()).forEach(combined::addSuppressed);
        return combined;
    }

    /** Returns whether an error, or the cause of an unknown outcome, is a cancel request or a timeout. */
    private static boolean isStatementCanceled(TarnException error) {
        ErrorCode code = error.code() == ErrorCode.OUTCOME_UNKNOWN && error.getCause() instanceof TarnException cause
                ? cause.code()
                : error.code();
        return code == ErrorCode.QUERY_CANCELED || code == ErrorCode.QUERY_TIMEOUT;
    }

    /**
     * Cancels a job and waits for it to end. Must be called outside a transaction.
     *
     * @return whether its object is absent from the confirmed catalog; false if, for example, the job completed first
     */
    private static boolean cancel(Job job, String statement, SessionControl session) {
        session.requireWritable(statement);
        job.cancel(statement);
        try {
            session.await(job);
        } catch (TarnException e) {
            if (!job.isEnded() || (job.kind() == JobKind.REFRESH && e.code() == ErrorCode.OUTCOME_UNKNOWN)) {
                throw job.statementError(e);
            }
        }
        return !job.existsIn(session.database().confirmed().catalog());
    }

    /**
     * Cancels a job and waits until its removal is durable. Canceling the statement ends the wait but leaves the
     * job canceled.
     *
     * @throws TarnException OBJECT_NOT_IN_STATE if the job completed first; DATABASE_CLOSED or DATABASE_READ_ONLY if
     *     the removal could not be recorded, in which case the job may resume when the database is reopened
     */
    static void cancelOrThrow(Job job, String statement, SessionControl session) {
        if (job.completesActiveIndex()) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "cannot cancel the job for " + job.describe())
                    .withDetail("The index is already in use.")
                    .withHint("Pause the job, or drop the index or its constraint.");
        }
        boolean removed = cancel(job, statement, session);
        if (job.status().phase() == JobPhase.DONE) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    "job for " + job.describe() + " completed before it could be canceled");
        }
        if (!removed) {
            TarnException cause = session.database().writeError();
            throw new TarnException(
                            cause == null ? ErrorCode.DATABASE_CLOSED : cause.code(),
                            "could not cancel job for " + job.describe() + ": "
                                    + (cause == null ? "database is closed" : cause.primaryMessage()),
                            cause)
                    .withDetail("The job has stopped but may resume when the database is reopened.");
        }
    }
}
