package org.tarndb.txn.schema;

import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.PublicationSpec;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;

/**
 * DDL for publications. Each operation locks the publication's name. Creating a publication also locks the names of its
 * tables, so that they cannot be dropped concurrently.
 */
public final class PublicationEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;

    PublicationEditor(RunningStatement statement) {
        this.transaction = statement.transaction();
        this.statement = statement;
    }

    /** Creates a publication, which starts once the commit is confirmed. Throws DUPLICATE_OBJECT. */
    public void create(PublicationSpec spec) {
        String name = spec.name();
        statement.locks().lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        requireUnusedName(name);
        for (TableDef table : spec.tables()) {
            statement.locks().lock(CatalogLocks.ofName(table.name()), LockMode.SHARE);
            statement.currentTable(table); // Fails if the table was dropped during the wait.
        }
        statement.changeCatalog(new CatalogChange.SetPublication(new PublicationDef(
                transaction.context().nextObjectId(),
                name,
                spec.tables().stream().map(TableDef::id).toList(),
                spec.location(),
                spec.tables().size() > 1,
                spec.options(),
                spec.everyMillis(),
                spec.keepVersions(),
                spec.keepMillis(),
                false)));
    }

    /** Updates a publication, which must keep its name and ID. Throws UNDEFINED_OBJECT. */
    public void alter(String name, UnaryOperator<PublicationDef> change) {
        statement.locks().lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        PublicationDef publication = require(name);
        PublicationDef changed = change.apply(publication);
        if (!changed.equals(publication)) {
            statement.changeCatalog(new CatalogChange.SetPublication(changed));
        }
    }

    /** Drops a publication but keeps its table snapshots. Throws UNDEFINED_OBJECT. */
    public void drop(String name) {
        statement.locks().lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        require(name);
        statement.changeCatalog(new CatalogChange.DropPublication(name));
    }

    /** Locks a name, and returns the publication in PostgreSQL's form that has it, or null. */
    public @Nullable LogicalPublication lockLogical(String name) {
        statement.locks().lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        return latest().streams().publications().get(name);
    }

    /** Throws DUPLICATE_OBJECT if a publication of either kind has a locked name. */
    public void requireUnusedName(String name) {
        if (latest().publications().containsKey(name)
                || latest().streams().publications().containsKey(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "publication \"" + name + "\" already exists");
        }
    }

    /** Throws OBJECT_IN_USE if a slot may have changes, which refer to a publication by its name. */
    public void requireRenamable(String name) {
        if (latest().streams().capturing()) {
            throw new TarnException(
                            ErrorCode.OBJECT_IN_USE,
                            "cannot rename publication \"" + name + "\" while a replication slot exists")
                    .withHint("Create another publication, and drop this one once its changes have been read.");
        }
    }

    private Catalog latest() {
        return new SchemaEditor(statement).latestCatalog();
    }

    /**
     * Creates, replaces or drops a locked publication in PostgreSQL's form. Waits for the writers of each affected
     * table, because they record their operations as the publications require at the time.
     */
    public void putLogical(String name, @Nullable LogicalPublication publication) {
        CatalogChange change = new CatalogChange.PutLogicalPublication(name, publication);
        Catalog before = latest();
        Catalog after = before.after(change);
        if (publication != null) {
            for (TableDef table : before.tables()) {
                if (!Objects.equals(route(before, table, name), route(after, table, name))) {
                    new SchemaEditor(statement).lock(table, LockMode.SHARE);
                }
            }
        }
        statement.changeCatalog(change);
    }

    private static StreamedTable.@Nullable Route route(Catalog catalog, TableDef table, String publication) {
        StreamedTable published = catalog.published(table.id());
        return published == null ? null : published.route(publication);
    }

    private PublicationDef require(String name) {
        Catalog catalog =
                statement.catalog(candidate -> candidate.publications().containsKey(name));
        PublicationDef publication = catalog.publications().get(name);
        if (publication == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "publication \"" + name + "\" does not exist");
        }
        return publication;
    }

    /** Removes a table from a locked publication, and drops the publication if it becomes empty. */
    void removeTable(String name, TableDef table) {
        PublicationDef publication = require(name);
        statement.changeCatalog(
                publication.tableIds().size() == 1
                        ? new CatalogChange.DropPublication(name)
                        : new CatalogChange.SetPublication(publication.withoutTable(table)));
    }
}
