package org.tarndb.planner.exec.statement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.RefreshJob;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.view.ReadView;

/**
 * The session operations available to a running command. Valid only on the session's thread and for the duration of the
 * command.
 */
public interface SessionControl {
    Database database();

    /** Returns the signal that is set when the statement is canceled or times out. */
    Cancellation cancellation();

    /**
     * Reports the progress of a job that the command waits for. An exception from the client's listener fails the
     * statement, and stops the job only if it is provisional.
     */
    void reportProgress(JobStatus status);

    /** Waits for a job like {@link Job#await}, and reports its progress if the session has a listener. */
    void await(Job job);

    /** Returns the view that a query in this session would read now. */
    ReadView view();

    /** Returns the execution context, which includes the parameter values. */
    StatementContext context();

    /**
     * Runs {@code body} in the session's transaction, or in a new one in auto-commit mode. The body runs again if the
     * statement is restarted. The transaction first takes the deferred locks that the body may need.
     */
    void write(Consumer<StatementScope> body);

    /**
     * Cuts over if the transaction has stages. A command calls this before it writes rows of tables that its plan has
     * not opened, because a statement would take the rows of a cut-over in its midst for its own.
     */
    void adoptStages();

    /** Runs DDL like {@link #write}, through {@link org.tarndb.txn.MigrationRunner#executeProvisional}. */
    void writeProvisionally(JobSettings settings, Consumer<StatementScope> ddl);

    /**
     * Runs DDL in its own transaction, through {@link org.tarndb.txn.MigrationRunner#startJob}. No transaction may be
     * open.
     */
    @Nullable
    Job startJob(JobSettings settings, Consumer<StatementScope> ddl);

    /** Starts the job of the running statement. Throws FEATURE_NOT_SUPPORTED if the statement cannot be a stage. */
    Job startStatement(OnlineDml statement, TableDef table, JobSettings settings);

    /**
     * Starts a job that runs the current DDL statement as a migration in a session of its own.
     *
     * @param indexName the index that the statement creates, or an empty string
     */
    Job startDdl(TableDef table, String indexName, JobSettings settings);

    /** Returns the settings of a job with the limit on workers of this session. */
    JobSettings limit(JobSettings settings);

    /** Executes the statement again on a job's thread, in a new session with this one's user and settings. */
    Job launch(String name, RefreshJob job);

    /** Returns the job if this is the execution that {@link #launch} has started, or else null. */
    @Nullable
    RefreshJob backgroundJob();

    /** Returns whether the statement has its own transaction, outside any function or statement list. */
    boolean runsAlone();

    /**
     * Returns the locks and the work that a DDL statement would need.
     *
     * @param plansJobs whether to find out if jobs can read the rows
     * @param alone whether to use a transaction of its own, as {@link #startJob} does
     */
    DdlPlan explain(boolean plansJobs, boolean alone, Consumer<StatementScope> ddl);

    /** Returns why a data statement would exclude writers, or null. A lock that is already held is no reason. */
    @Nullable
    String blockingReason(Statement write);

    OnlineDdl onlineDdl();

    /** Returns whether {@code online_ddl} is {@code enforce}. */
    boolean enforcesOnlineDdl();

    /** Returns the IDs of the committed tables whose writers wait for the open transaction. */
    Set<Long> blockedTableIds();

    /** Returns the IDs of the tables that a migration has locked to read them, which {@link #blockedTableIds} omits. */
    List<Long> readLockedTableIds();

    /** Returns whether a transaction is open. */
    boolean inTransaction();

    /** Returns whether the statement commits on completion: auto-commit is on and no transaction is open. */
    boolean autoCommits();

    /** Returns whether the current transaction, or the next one if none is open, is read-only. */
    boolean readOnly();

    /** Throws READ_ONLY_TRANSACTION, naming the statement, if the session is read-only. */
    default void requireWritable(String statement) {
        if (readOnly()) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION, "cannot execute " + statement + " in a read-only transaction");
        }
    }

    /** Waits until a leader knows whether it was replaced. A command without effect has no commit to detect that. */
    default void confirmLeader() {
        if (database().isLeader()) {
            database().awaitCurrent(cancellation());
        }
    }

    /** Returns whether the open transaction has uncommitted changes. */
    boolean hasChanges();

    /**
     * Locks a table or view until the transaction ends. Later statements see the changes of all earlier holders. Throws
     * NO_ACTIVE_TRANSACTION in auto-commit mode.
     */
    void lock(long tableId, LockMode mode, boolean nowait);

    /** Returns the statement's plan for the version that a scope reads, after locking the plan's tables and views. */
    StatementPlan lockedPlan(StatementScope scope);

    /** Runs part of the command as another user with some settings, and keeps it from changing the session. */
    void runAs(long userId, Map<String, String> settings, Cancellation cancellation, Consumer<StatementContext> part);

    SearchPath searchPath();

    /** Reports that the statement blocks writers although {@code online_ddl} is on. */
    void onFallback(String reason);

    /** Returns a routine of the explained statement that would make it block if it used a table, or null. */
    @Nullable
    SchemaObject findRoutine();

    default SessionServices services() {
        return context().session().services();
    }

    /** Returns the current privileges of the session's current user. */
    default Authorizer authorizer() {
        return services().authorizer();
    }

    /** Returns the name of the session's temporary schema, which may not exist yet. */
    String temporarySchema();

    /** Registers the action that each commit performs on a temporary table. */
    void setOnCommit(long tableId, OnCommit action);

    /** Adds the statement's transaction to the history of migrations, unless it is there. */
    void recordMigration();

    /** Describes the statement for the history of migrations, or returns null if its table is temporary. */
    MigrationEntry.@Nullable Origin origin(TableDef table);
}
