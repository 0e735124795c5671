package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.WriteSet;

/** The removal of temporary schemas when their session ends, or when a database opens after a crash. */
public final class TemporarySchemas {
    private TemporarySchemas() {}

    /**
     * Drops the matching schemas and their objects without waiting for the commit. No locks are needed, because other
     * sessions cannot use these objects and permanent objects cannot depend on them.
     */
    public static void drop(CommitPipeline pipeline, Predicate<String> schemas) {
        Catalog catalog = pipeline.tip().catalog();
        List<CatalogChange> changes = new ArrayList<>();
        for (String schema : catalog.schemas().stream().filter(schemas).toList()) {
            catalog.usersOf(ObjectAddress.schema(schema)).forEach(object -> changes.add(CatalogChange.drop(object)));
            changes.add(new CatalogChange.DropSchema(schema));
        }
        if (!changes.isEmpty()) {
            pipeline.prepare(new Changes(changes, WriteSet.EMPTY, Map.of()), Durability.DEFAULT, null);
        }
    }
}
