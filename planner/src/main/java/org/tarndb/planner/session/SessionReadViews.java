package org.tarndb.planner.session;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.ReadConsistency;
import org.tarndb.planner.settings.TransactionModes;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.Database;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.view.ReadView;

/** The data and the definitions that a session's statements see. Not thread-safe. */
final class SessionReadViews {
    private final Database database;
    private final SessionTransaction owner;
    private final TransactionModes modes;
    private final NewestDefinitions newestDefinitions = new NewestDefinitions();

    /**
     * See {@link #withJobObjects}. The job's transaction, and not this one, protects the routines that run meanwhile.
     */
    private @Nullable UnaryOperator<Catalog> jobObjects;

    /** The latest comparison of two catalogs, which each call of a routine would otherwise repeat. */
    private @Nullable ConcurrentDdl lastConcurrentDdl;

    SessionReadViews(Database database, SessionTransaction owner, TransactionModes modes) {
        this.database = database;
        this.owner = owner;
        this.modes = modes;
    }

    /** Returns the open transaction's view, or else the newest confirmed version. Never starts a transaction. */
    ReadView view() {
        Transaction open = owner.open();
        if (owner.commitsEachStatement()) {
            Transaction implicit = owner.implicit();
            // A statement that has waited for DDL reads a prepared version, and so must its triggers and functions.
            return implicit != null && implicit.isActive() ? implicit.view() : database.confirmed();
        }
        return open == null ? database.confirmed() : open.view();
    }

    /** Returns the view for a query, starting a transaction unless the query auto-commits. */
    ReadView viewForQuery(Cancellation cancellation) {
        return owner.commitsEachStatement()
                ? database.confirmed()
                : owner.current().queryView(cancellation);
    }

    /** Returns the view with which to plan a statement that reads another one. See {@link NewestDefinitions}. */
    ReadView forPlanning(ReadView view) {
        Transaction open = owner.open();
        ReadView newest = open != null && modes.usesSnapshot() ? newestDefinitions.addTo(view, open.catalog()) : view;
        return jobObjects == null ? newest : new NewestDefinitions.View(newest, jobObjects.apply(newest.catalog()));
    }

    /** Keeps COMMIT and ROLLBACK runnable if the transaction's catalog changes conflict with another commit. */
    ReadView planningView(ParsedStatement parsed) {
        return parsed.statement() instanceof Commit || parsed.statement() instanceof Rollback
                ? database.confirmed()
                : forPlanning(view());
    }

    /** Returns a planning view with the newest catalog if that of the read snapshot differs, and otherwise null. */
    @Nullable
    ReadView newerDefinitions(ReadView view) {
        Transaction open = owner.open();
        return open != null && open.isActive() && modes.usesSnapshot() && view.catalog() != latestCatalog()
                ? new NewestDefinitions.View(database.confirmed(), latestCatalog())
                : null;
    }

    /** Returns the newest committed catalog with the changes of the running transaction. */
    Catalog latestCatalog() {
        Transaction transaction = owner.writing();
        Catalog latest = transaction == null ? database.confirmedVersion().catalog() : transaction.catalog();
        return jobObjects == null ? latest : jobObjects.apply(latest);
    }

    /** Returns the newest committed catalog, without the transaction's own changes. */
    Catalog sharedCatalog() {
        Transaction transaction = owner.writing();
        return transaction == null ? database.confirmedVersion().catalog() : transaction.sharedCatalog();
    }

    /** Returns the read snapshot if the transaction is read-only and has one, and otherwise null. */
    @Nullable
    DatabaseVersion readOnlySnapshot() {
        Transaction transaction = owner.writing();
        return transaction != null && modes.readOnly() ? transaction.snapshot() : null;
    }

    /** See {@link NestedStatements#concurrentDdl}. */
    @SuppressWarnings("ReferenceEquality") // Catalogs are compared by identity.
    @Nullable
    ConcurrentDdl concurrentDdl(StatementContext context) {
        Transaction transaction = owner.writing();
        Catalog snapshot = transaction == null ? null : transaction.sharedSnapshotCatalog();
        Catalog before = snapshot != null ? snapshot : context.startCatalog();
        Catalog after = sharedCatalog();
        if (before == null || before == after) {
            return null;
        }
        ConcurrentDdl ddl = lastConcurrentDdl;
        if (ddl == null || ddl.before() != before || ddl.after() != after || ddl.readsBefore() != (snapshot != null)) {
            ddl = ConcurrentDdl.between(before, after, snapshot != null);
            lastConcurrentDdl = ddl;
        }
        return ddl.mayChangeTypes() ? ddl : null;
    }

    /** Runs an action that sees the uncommitted definitions of a job, which a function adds to each catalog. */
    void withJobObjects(UnaryOperator<Catalog> addition, Runnable action) {
        UnaryOperator<Catalog> outer = jobObjects;
        jobObjects = addition;
        try {
            action.run();
        } finally {
            jobObjects = outer;
        }
    }

    /**
     * Brings a cluster node up to date, unless the next statement would read an existing snapshot or accepts stale
     * data.
     */
    void awaitCurrent(Cancellation cancellation) {
        if (modes.consistency() == ReadConsistency.LINEARIZABLE && (owner.open() == null || !modes.usesSnapshot())) {
            database.awaitCurrent(cancellation);
        }
    }

    /** Waits until the catalog of {@link #view} is confirmed, and throws DEPENDENCY_ROLLED_BACK if it never will be. */
    void awaitDependencies(Cancellation cancellation) {
        Transaction open = owner.open();
        if (open != null && open.isActive()) {
            open.awaitDependencies(cancellation);
        }
    }

    /** See {@link org.tarndb.txn.MigrationRunner#openDefinition}. */
    void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        Transaction transaction = owner.readingTransaction();
        if (transaction != null && transaction.isActive() && jobObjects == null) {
            transaction.migrations().openDefinition(object, isUsed, cancellation);
            DatabaseVersion snapshot = isUsed ? transaction.snapshot() : null;
            if (snapshot != null && object instanceof RoutineDef routine) {
                newestDefinitions.onCall(routine, snapshot.catalog());
            }
        }
    }

    /** See {@link NewestDefinitions#requireUsable}. */
    void requireUsable(PlannedStatement nested) {
        Transaction transaction = owner.readingTransaction();
        if (transaction != null && transaction.isActive() && jobObjects == null) {
            newestDefinitions.requireUsable(nested, transaction);
        }
    }

    /** Opens the views and routines of a plan, except those that AS OF has found in another catalog. */
    void openDefinitions(PlannedStatement planned, boolean isUsed, Cancellation cancellation) {
        if (!planned.privileges().usesOnlyPlainTables()) {
            planned.privileges().requirements().forEach(used -> {
                SchemaObject object = used.object();
                if (!(object instanceof TableDef)
                        && (planned.asOfNodes().isEmpty()
                                || object.equals(planned.catalog().object(object.id())))) {
                    openDefinition(object, isUsed, cancellation);
                }
            });
        }
    }

    /** See {@link org.tarndb.txn.MigrationRunner#afterCall}. */
    void afterCall(RoutineDef routine, @Nullable TarnException failure) {
        Transaction transaction = owner.readingTransaction();
        if (transaction != null && transaction.isActive() && jobObjects == null) {
            transaction.migrations().afterCall(routine, failure);
        }
    }

    void onCatalogRead() {
        Transaction transaction = owner.readingTransaction();
        if (transaction != null) {
            transaction.state().opened().onCatalogRead();
        }
    }

    /** Rejects a nested statement that would see the incomplete rows of a table that its caller is rewriting. */
    void requireNoRewrite(PlannedStatement statement) {
        Transaction transaction = owner.writing();
        if (transaction != null && transaction.state().hidesTables()) {
            requireNoHiddenTable(statement, transaction);
        }
    }

    private static void requireNoHiddenTable(PlannedStatement statement, Transaction transaction) {
        if (transaction.state().isInSandbox()
                && (statement.plan() instanceof CommandPlan
                        || !statement.sizes().isEmpty()
                        || !statement.sources().isEmpty()
                        || !statement.targets().isEmpty())) {
            throw new BlockingRequiredException("A function or trigger uses a table or runs a command.");
        }
        TableDef table = transaction.state().rewrittenTable();
        if (table != null && statement.usesTable(table.id())) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot use " + table.describe() + " while ALTER TABLE is rewriting it")
                    .withHint("Add the column first, and then fill it with UPDATE.");
        }
    }
}
