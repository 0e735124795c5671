package org.tarndb.planner.upgrade;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.TableChange;

/** The upgrade of an unfinished {@code ALTER TABLE}, whose definitions can be bound only as of its cut-over. */
final class UnfinishedJobs {
    private UnfinishedJobs() {}

    /** Returns a job that has a completion with all of its SQL bound. The catalog must be bound already. */
    static JobDef bind(JobDef job, TableDef table, DatabaseVersion version) {
        JobDef.Completion completion = Objects.requireNonNull(job.completion());
        CatalogChange.Batch batch = new CatalogChange.Batch(CatalogChange.decode(completion.changes()));
        Catalog after = new CatalogChange.CutOver(table.id(), List.of(job.id())).applyTo(version.catalog());
        for (CatalogChange change : batch.changes()) {
            after = change.applyTo(after);
        }
        Rebinder binder = new Rebinder(version.withCatalog(after));
        for (long id : after.idsNotSharedWith(version.catalog())) {
            if (id != table.id()) {
                binder.bind(Objects.requireNonNull(after.object(id)));
                batch = binder.withBoundSql(CatalogChange.Batch.class, batch);
            }
        }
        TableDef target = (TableDef) binder.bind(after.requireTable(table.id()));
        List<CatalogChange> changes = new ArrayList<>(
                binder.withBoundSql(CatalogChange.Batch.class, batch).changes());

        SortedMap<Long, IndexShape> shapes = new TreeMap<>();
        boolean filling = job.filling();
        for (IndexDef index : target.indexes()) {
            IndexShape shape = index.shape();
            if (needsNewFill(index, job, table)) {
                shape = shape.withFill(Objects.requireNonNull(job.stores().get(index.id())), false);
                filling = true;
            }
            if (shape.isComputed()) {
                shapes.put(index.id(), shape);
            }
        }
        addShapes(changes, after.requireTable(table.id()), target, shapes);
        TableDef converted = job.target().toBuilder()
                .indexes(Lists.map(
                        job.target().indexes(),
                        index -> index.withShape(shapes.getOrDefault(index.id(), index.shape()))))
                .build();
        return new JobDef(
                job.id(),
                job.conversion().withTarget(converted),
                Lists.map(job.tasks(), task -> withShapeIn(converted, task)),
                job.foreignKeyIds(),
                job.stores(),
                job.options(),
                FormerRecords.withChanges(completion, changes),
                filling,
                job.parentId());
    }

    /** Amends the changes that result in {@code unbound}, so that the indexes of {@code target} get their shapes. */
    private static void addShapes(
            List<CatalogChange> changes, TableDef unbound, TableDef target, SortedMap<Long, IndexShape> shapes) {
        boolean differs = false;
        for (IndexDef index : unbound.indexes()) {
            IndexShape shape = shapes.getOrDefault(index.id(), index.shape());
            differs |= !shape.equals(index.shape());
            IndexFill fill = shape.fill();
            IndexFill old = index.shape().fill();
            if (fill == null || old == null || fill.equals(old)) {
                continue;
            }
            List<CatalogChange> before = List.copyOf(changes);
            changes.replaceAll(change -> change instanceof CatalogChange.CreateIndex create
                            && create.index().id() == index.id()
                    ? new CatalogChange.CreateIndex(
                            create.index().withShape(create.index().shape().withFill(fill)), create.background())
                    : change);
            if (!changes.equals(before)) {
                continue;
            }
            if (fill.values().equals(old.values())) {
                changes.add(new CatalogChange.AlterTable(
                        target.id(), new TableChange.SetFill(index.id(), fill.id(), fill.zoneRules())));
            } else {
                changes.add(new CatalogChange.DropIndex(index));
                changes.add(new CatalogChange.CreateIndex(index.withShape(shape)));
            }
        }
        if (differs) { // This change replaces everything but the fills.
            changes.add(new CatalogChange.AlterTable(
                    target.id(),
                    new TableChange.ChangeColumn(
                            target.layout().schemaId(), 0, target.columns().get(0), shapes)));
        }
    }

    /** Returns whether the rows lack the results of an index's functions for their converted values. */
    private static boolean needsNewFill(IndexDef index, JobDef job, TableDef table) {
        IndexFill fill = index.shape().fill();
        Long taskId = job.stores().get(index.id());
        if (fill == null || taskId == null) {
            return false;
        }
        IndexDef old = table.index(index.id());
        IndexFill oldFill = old == null ? null : old.shape().fill();
        return oldFill == null
                || !oldFill.values().equals(fill.values())
                || index.shape().uses().stream()
                        .filter(used -> used.kind() == ObjectKind.COLUMN && used.id() == 0)
                        .anyMatch(used ->
                                job.conversion().steps().stream().anyMatch(step -> step.rewrites((int) used.part())));
    }

    /** Gives a task the expressions of the target's index that it builds, whose name it has. */
    private static JobDef.Task withShapeIn(TableDef target, JobDef.Task task) {
        IndexDef hidden = task.index();
        for (IndexDef index : target.indexes()) {
            if (hidden.shape().isComputed() && index.name().equals(hidden.name())) {
                IndexDef changed = hidden.withShape(index.shape().withUnique(hidden.unique()));
                return new JobDef.Task(changed, task.kind(), task.rekeyed(), task.ordinal(), task.largeValueBytes());
            }
        }
        return task;
    }
}
