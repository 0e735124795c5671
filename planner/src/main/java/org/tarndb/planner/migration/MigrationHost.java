package org.tarndb.planner.migration;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.Migration;
import org.tarndb.txn.migration.MigrationSession;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.view.ReadView;

/** The session in which migrations run. */
public interface MigrationHost {
    Database database();

    SessionSettings settings();

    /** Returns whether {@code online_ddl} permits making writers wait. */
    default boolean mayBlock() {
        return settings().onlineDdl() != OnlineDdl.REQUIRE;
    }

    void authorize(PlannedStatement planned, Catalog catalog);

    /** Sends a warning, even during a replay. */
    void warn(String message);

    /** Adds the transaction to the history of migrations, unless it is there, with a commit of some durability. */
    void record(Durability durability);

    // The transaction

    /** Returns the transaction that several statements share, or null. */
    @Nullable
    Transaction open();

    /** Returns the migration of that transaction, or null unless it is active. */
    default @Nullable Migration active() {
        Transaction open = open();
        return open != null && open.migrations().isMigration()
                ? open.migrations().migration()
                : null;
    }

    default boolean isMigration() {
        return active() != null;
    }

    /** Returns the transaction that the running statement would write in, or null if it has not started. */
    @Nullable
    Transaction writing();

    /** Returns the open transaction, after starting it or keeping that of an auto-commit statement open. */
    Transaction join(StatementContext context);

    boolean commitsEachStatement();

    boolean readOnly();

    /** Returns whether the session exists for a job, which makes its own further attempts. */
    boolean isJob();

    ReadView view();

    Catalog catalog();

    Set<Long> blockedTableIds();

    void openDefinitions(PlannedStatement planned, boolean isUsed, Cancellation cancellation);

    long rowsRead();

    /** Returns the transaction's time if it has been read outside the log since the last call, and otherwise null. */
    @Nullable
    Instant takeUnloggedTime();

    /** See {@link MigrationSession#startCsn}. */
    long startCsn();

    /** See {@link MigrationSession#setCurrentValue}. */
    void setCurrentValue(long sequenceId, @Nullable Long value);

    // Statements

    StatementContext currentContext();

    StatementContext newContext(Parameters parameters, Cancellation cancellation);

    boolean isInRoutine();

    /** Returns whether a running routine can act on the error or the row count of the running statement. */
    boolean dependsOnOutcome();

    SessionControl control(HostStatement statement, StatementContext context, Set<Long> assumedReadLocks);

    /** Gives a statement the plan whose estimates are those for its parameter values. */
    void chooseVariant(HostStatement statement, StatementContext context);

    /** Brings a statement's plan up to date with the catalog. */
    void refresh(HostStatement statement, StatementContext context);

    /** Returns a planner that analyzes a statement again. */
    QueryPlanner planner(
            HostStatement statement,
            StatementContext context,
            PrivilegeCollector privileges,
            PlanGuards guards,
            ReadView view);

    ReadView forPlanning(ReadView view);

    /** Runs a plan as a statement of the open transaction, and returns its update count. */
    long run(TableModify plan, List<AsOf> versions, String sql, Parameters parameters);

    /**
     * Runs {@link org.tarndb.txn.MigrationRunner#explainBackfill} in the open transaction or, if {@code alone}, in
     * another.
     */
    @Nullable
    String explain(String sql, Cancellation cancellation, boolean alone, StatementBody<List<DataStatement>> planner);

    /** See {@link MigrationSession#captureSettings}. */
    MigrationSession.Settings captureSettings();

    Rows materialize(Rows rows);

    // Replays

    /** Sets a savepoint again, and returns the action that rolls back to it. */
    Runnable repeatSavepoint(int id);

    /** Runs a replay, whose statements send no notices and count as the client's, whatever is running. */
    void replay(Runnable statements);

    /** Ends the transaction of an auto-commit statement that is about to run again. */
    void restartUnit();

    /** Rolls back after a failed replay. A client that controls the transaction must still end it. */
    void abort(TarnException error);

    /** Changes the session's reservation for the log. Returns false if the memory is not available. */
    boolean tryResize(long fromBytes, long toBytes);
}
