package org.tarndb.txn;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.schema.SchemaEditor;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.Sandbox;
import org.tarndb.txn.statement.ScanGate;
import org.tarndb.txn.statement.StatementRestart;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;

/** A running statement's access to the database. Valid only within {@link Transaction#execute}. Not thread-safe. */
public final class StatementScope {
    private final RunningStatement statement;
    private final VersionReadView view;
    private final RowWriter rows;

    StatementScope(TransactionState transaction, DatabaseVersion version, Cancellation cancellation) {
        this.statement = new RunningStatement(transaction, version, cancellation);
        this.view = transaction.views().viewForWriting(version);
        this.rows = new RowWriter(statement, view);
    }

    /** Returns the data that the statement reads, which excludes its own writes. */
    public VersionReadView view() {
        return view;
    }

    /** Returns a view that includes the objects that the statement has created so far. */
    public ReadView currentView() {
        return statement.transaction().views().viewForWriting(view.version());
    }

    /** Returns the control over the statement's scan if a job keeps its progress, and otherwise null. */
    public @Nullable ScanGate scanGate() {
        Sandbox sandbox = statement.transaction().sandbox();
        return sandbox == null ? null : sandbox.gate();
    }

    public Workers workers() {
        return statement.transaction().sorts().workers();
    }

    /** Returns the operations that insert, update, delete and lock rows. */
    public RowWriter rows() {
        return rows;
    }

    /**
     * Waits until the commits that the statement has read are confirmed, so that their data can be shown to a client.
     */
    public void awaitReadsConfirmed() {
        statement.transaction().views().advanceReadVersion(view.version());
        DatabaseVersion prepared = statement.transaction().views().minimumVersion();
        statement.waits().awaitConfirmed(prepared == null ? view.version() : prepared);
    }

    /**
     * Locks a table that the statement will write or lock rows in. A statement must do so before it reads or has any
     * side effect, because it may restart.
     *
     * @param table the definition in {@link #view}
     * @param path the search path, in which a new table must not have hidden this one
     */
    public void lockTarget(TableDef table, SearchPath path) {
        statement.lockForWriting(table);
        requireNotHidden(table, path);
    }

    /** Locks a table or view that the statement only reads, under the conditions of {@link #lockTarget}. */
    public void lockSource(SchemaObject relation, SearchPath path) {
        statement.lockForReading(relation);
        requireNotHidden(relation, path);
    }

    /**
     * Locks a partition that the statement is about to scan as it has locked the parent, and may restart it.
     *
     * @param withPartitions whether to lock the lower levels too, because their scans may follow side effects
     */
    public void lockPartition(TableDef parent, long id, boolean withPartitions) {
        TableDef partition = rows.partitions().get(id);
        try {
            statement.requireCurrent(partition);
            if (statement.writesTo(parent.id())) {
                statement.lockForWriting(partition);
            } else {
                statement.lockForReading(partition);
            }
        } catch (StatementRestart e) {
            throw StatementRestart.FOR_PARTITION;
        }
        if (withPartitions && partition.isPartitioned()) {
            view.catalog().partitions(partition).ids().forEach(below -> lockPartition(partition, below, true));
        }
    }

    /** Opens a view or routine for DDL that may start a migration. Restarts like {@link #lockSource}. */
    public void openDefinition(SchemaObject object) {
        if (statement.transaction().migration().isEnabled()) {
            statement.lockForReading(object);
        }
        statement.transaction().opened().openDefinition(object, true, statement.cancellation());
    }

    private void requireNotHidden(SchemaObject relation, SearchPath path) {
        Catalog newer = statement.concurrentCatalog();
        if (newer != null && isFoundIn(view.catalog(), relation, path) && !isFoundIn(newer, relation, path)) {
            throw statement.concurrentAlteration(relation);
        }
    }

    private static boolean isFoundIn(Catalog catalog, SchemaObject relation, SearchPath path) {
        return path.lookupOrder(catalog).stream()
                .map(schema -> new ObjectName(schema, relation.name().name()))
                .filter(name -> catalog.object(name) != null)
                .findFirst()
                .equals(Optional.of(relation.name()));
    }

    /** Fires the events of all deferred triggers, including those that these triggers cause. */
    public void fireDeferredTriggers() {
        rows.lateChecks().fireDeferred(constraint -> true);
    }

    RunningStatement statement() {
        return statement;
    }

    /** Keeps the statement's DDL from altering, indexing, dropping or truncating some tables (rule N6). */
    public void setTablesInUse(LongPredicate tables) {
        statement.locks().setTablesInUse(tables);
    }

    /** Adds a message to the change streams if the transaction commits. */
    public void emitMessage(String prefix, byte[] content) {
        statement.transaction().views().beforeRowChange();
        if (statement.writes().isCapturing()) {
            statement.writes().record(Operation.message(true, prefix.getBytes(StandardCharsets.UTF_8), content));
        }
    }

    /** Returns the DDL operations. */
    public SchemaEditor schema() {
        return new SchemaEditor(statement);
    }
}
