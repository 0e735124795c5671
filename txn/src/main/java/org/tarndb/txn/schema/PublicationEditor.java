package org.tarndb.txn.schema;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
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
final class PublicationEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;

    PublicationEditor(RunningStatement statement) {
        this.transaction = statement.transaction();
        this.statement = statement;
    }

    void create(PublicationSpec spec) {
        String name = spec.name();
        statement.lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        if (statement
                .catalog(candidate -> !candidate.publications().containsKey(name))
                .publications()
                .containsKey(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "publication \"" + name + "\" already exists");
        }
        for (TableDef table : spec.tables()) {
            statement.lock(CatalogLocks.ofName(table.name()), LockMode.SHARE);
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

    void alter(String name, UnaryOperator<PublicationDef> change) {
        statement.lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        PublicationDef publication = require(name);
        PublicationDef changed = change.apply(publication);
        if (!changed.equals(publication)) {
            statement.changeCatalog(new CatalogChange.SetPublication(changed));
        }
    }

    void drop(String name) {
        statement.lock(CatalogLocks.ofPublication(name), LockMode.EXCLUSIVE);
        require(name);
        statement.changeCatalog(new CatalogChange.DropPublication(name));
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

    /**
     * Removes tables that are being dropped from their publications, and drops publications that become empty. The
     * table names must be locked.
     *
     * @throws TarnException DEPENDENT_OBJECTS if a table is published and {@code cascade} is false
     */
    void dropTables(List<TableDef> tables, Set<Long> ids, boolean cascade) {
        for (PublicationDef publication :
                List.copyOf(statement.catalog().publications().values())) {
            if (publication.tableIds().stream().noneMatch(ids::contains)) {
                continue;
            }
            if (!cascade) {
                throw new TarnException(
                                ErrorCode.DEPENDENT_OBJECTS,
                                "cannot drop table \""
                                        + firstOf(publication, tables).name() + "\" because other objects depend on it")
                        .withDetail("Publication \"" + publication.name() + "\" depends on it.")
                        .withHint("Use DROP ... CASCADE to drop the dependent objects too.");
            }
            statement.lock(CatalogLocks.ofPublication(publication.name()), LockMode.EXCLUSIVE);
            dropTables(require(publication.name()), tables, ids);
        }
    }

    private void dropTables(PublicationDef publication, List<TableDef> tables, Set<Long> ids) {
        if (ids.containsAll(publication.tableIds())) {
            statement.changeCatalog(new CatalogChange.DropPublication(publication.name()));
            return;
        }
        PublicationDef remaining = publication;
        for (TableDef table : tables) {
            if (publication.tableIds().contains(table.id())) {
                remaining = remaining.withoutTable(table);
            }
        }
        statement.changeCatalog(new CatalogChange.SetPublication(remaining));
    }

    private static TableDef firstOf(PublicationDef publication, List<TableDef> tables) {
        return tables.stream()
                .filter(table -> publication.tableIds().contains(table.id()))
                .findFirst()
                .orElseThrow();
    }
}
