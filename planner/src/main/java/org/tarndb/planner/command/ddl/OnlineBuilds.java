package org.tarndb.planner.command.ddl;

import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobPhase;

/** Helpers for statements that start, wait for or cancel online index builds. */
final class OnlineBuilds {

    private OnlineBuilds() {}

    /**
     * Checks that the session may run an online build. A build commits on its own, so it cannot be part of a
     * transaction. It can also wait for open transactions, so a transaction that waited for the build could deadlock.
     *
     * @throws TarnException ACTIVE_TRANSACTION inside a transaction; READ_ONLY_TRANSACTION in a read-only session
     */
    static void requireNoTransaction(SessionControl session, String statement) {
        session.requireWritable(statement);
        if (session.inTransaction()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, statement + " cannot run inside a transaction block")
                    .withHint("Commit or roll back the transaction first.");
        }
    }

    /**
     * Returns the running build of an index or a foreign key.
     *
     * @throws TarnException UNDEFINED_OBJECT if the object does not exist; OBJECT_NOT_IN_STATE if it is not being built
     */
    static Job require(SessionControl session, QualifiedName nameNode) {
        ObjectName name = DdlContext.names(session).resolveIndex(nameNode);
        Job build = session.database().jobs().find(name);
        if (build != null) {
            return build;
        }
        String description = describe(session.view().catalog(), name);
        throw description == null
                ? DdlContext.names(session).undefinedIndex(nameNode)
                : new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, description + " is not being built");
    }

    /** Describes the named index or constraint for an error message. Returns null if it does not exist. */
    private static @Nullable String describe(Catalog catalog, ObjectName name) {
        TableDef constrained = catalog.tableOfConstraint(name);
        boolean isForeignKey = constrained != null
                && constrained.foreignKeys().stream().anyMatch(key -> key.name().equals(name.name()));
        if (isForeignKey) {
            return "foreign key \"" + name + "\"";
        }
        IndexDef index = catalog.index(name);
        return index == null ? null : (index.constraint() ? "constraint " : "index ") + "\"" + name + "\"";
    }

    /**
     * Registers an index and starts its build, retrying if the table is altered concurrently.
     *
     * @param spec creates the index specification from the current table definition
     */
    static Job start(SessionControl session, Supplier<TableDef> table, Function<TableDef, IndexSpec> spec) {
        return startWithRetry(session, () -> {
            TableDef current = table.get();
            return session.database().jobs().start(current, spec.apply(current), session.cancellation());
        });
    }

    /** Starts a build, retrying while it fails because of a concurrent schema change. */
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
     * Waits until the build activates its index.
     *
     * <p>Canceling the statement or reaching its timeout also cancels the build. If the build has already completed by
     * then, the statement succeeds. An interrupt or a closed session ends only the wait, and the build continues.
     *
     * @throws TarnException OUTCOME_UNKNOWN unless the build is known to have left nothing behind
     */
    static void await(Job build, String statement, SessionControl session) {
        try {
            build.await(session.cancellation(), session.jobListener()::onProgress);
        } catch (TarnException e) {
            if (isStatementCanceled(e)) {
                build.cancel(statement + " was aborted: " + e.primaryMessage());
                build.awaitRemoval();
            }
            if (build.status().phase() == JobPhase.DONE && e.code() != ErrorCode.LISTENER_FAILED) {
                return;
            }
            throw build.statementError(e);
        }
    }

    /** Returns whether an error, or the cause of an unknown outcome, is a cancel request or a timeout. */
    static boolean isStatementCanceled(TarnException error) {
        ErrorCode code = error.code() == ErrorCode.OUTCOME_UNKNOWN && error.getCause() instanceof TarnException cause
                ? cause.code()
                : error.code();
        return code == ErrorCode.QUERY_CANCELED || code == ErrorCode.QUERY_TIMEOUT;
    }

    /**
     * Cancels a build and waits for it to end. Must be called outside a transaction.
     *
     * @return whether the index is absent from the confirmed catalog; false if, for example, the build completed first
     */
    static boolean cancel(Job build, String statement, SessionControl session) {
        session.requireWritable(statement);
        build.cancel(statement);
        try {
            build.await(session.cancellation(), session.jobListener()::onProgress);
        } catch (TarnException e) {
            if (!build.isEnded()) {
                throw build.statementError(e);
            }
        }
        return !build.existsIn(session.database().confirmed().catalog());
    }

    /**
     * Cancels a build and waits until its removal is durable. Canceling the statement ends the wait but leaves the
     * build canceled.
     *
     * @throws TarnException OBJECT_NOT_IN_STATE if the build completed first; DATABASE_CLOSED or DATABASE_READ_ONLY if
     *     the removal could not be recorded, in which case the build may resume when the database is reopened
     */
    static void cancelOrThrow(Job build, String statement, SessionControl session) {
        boolean removed = cancel(build, statement, session);
        if (build.status().phase() == JobPhase.DONE) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    "build of " + build.describe() + " completed before it could be canceled");
        }
        if (!removed) {
            TarnException cause = session.database().writeError();
            throw new TarnException(
                            cause == null ? ErrorCode.DATABASE_CLOSED : cause.code(),
                            "could not cancel build of " + build.describe() + ": "
                                    + (cause == null ? "database is closed" : cause.primaryMessage()),
                            cause)
                    .withDetail("The build has stopped but may resume when the database is reopened.");
        }
    }
}
