package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.SavedProgress;
import org.tarndb.txn.view.WriteSet;

/** The removal of temporary schemas and provisional jobs whose session or transaction no longer exists. */
public final class TransientObjects {
    private TransientObjects() {}

    /**
     * Drops the provisional jobs, temporary schemas and shadow tables left by a crash or an earlier leader, except the
     * progress of a job. Does not wait for the commit. Call this before the first write, so that a repeated migration
     * does not conflict with its earlier jobs.
     */
    public static void dropAll(CommitPipeline pipeline) {
        List<CatalogChange> changes = new ArrayList<>();
        Catalog catalog = pipeline.tip().catalog();
        List<TableDef> shadows = new ArrayList<>(catalog.backfillShadows());
        changes.addAll(ChangeLog.removal(pipeline.tip(), Slot::temporary));
        for (TableDef table : catalog.tablesWithJobs()) {
            StatementJobDef statement = table.jobs().statement();
            if (statement != null) {
                shadows.removeAll(
                        SavedProgress.shadowsOf(catalog, statement.id()).toList());
            }
            for (JobDef job : table.jobs()) {
                if (job.isProvisional()) {
                    changes.add(0, new CatalogChange.DropJob(table.id(), job.id())); // A job may use an earlier one.
                }
            }
        }
        for (TableDef shadow : shadows) {
            changes.add(new CatalogChange.DropTable(shadow.id()));
        }
        prepare(pipeline, changes);
        dropSchemas(pipeline, SearchPath::isTemporary);
    }

    /**
     * Drops the matching schemas and their objects without waiting for the commit. No locks are needed, because other
     * sessions cannot use these objects and permanent objects cannot depend on them.
     */
    public static void dropSchemas(CommitPipeline pipeline, Predicate<String> schemas) {
        prepare(pipeline, removalOf(pipeline.tip().catalog(), schemas));
    }

    /** Returns the changes that drop the matching schemas and their objects. */
    public static List<CatalogChange> removalOf(Catalog catalog, Predicate<String> schemas) {
        List<CatalogChange> changes = new ArrayList<>();
        for (String schema : catalog.schemas()) {
            if (schemas.test(schema)) {
                catalog.usersOf(ObjectAddress.schema(schema))
                        .forEach(object -> changes.add(CatalogChange.drop(object)));
                changes.add(new CatalogChange.DropSchema(schema));
            }
        }
        return changes;
    }

    private static void prepare(CommitPipeline pipeline, List<CatalogChange> changes) {
        if (!changes.isEmpty()) {
            pipeline.prepare(new Changes(changes, WriteSet.EMPTY, Map.of()), Durability.DEFAULT, null);
        }
    }
}
