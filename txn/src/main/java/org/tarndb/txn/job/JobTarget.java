package org.tarndb.txn.job;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.TableChange;

/**
 * The catalog entry that a job completes. Every job builds {@link #indexesIn indexes} and then validates {@link
 * #foreignKeyIds foreign keys}. Each method receives the table in one version, which must contain the entry unless the
 * method says otherwise.
 */
sealed interface JobTarget {
    /** Returns the object ID of the entry, which identifies the job. */
    long id();

    JobKind kind();

    /** Returns the entry's name, or the name that it was registered with if the table lacks it. */
    String nameIn(TableDef table);

    /** Returns whether a table contains the entry, in any state. */
    boolean existsIn(TableDef table);

    /** Returns whether the job has taken effect. The table need not contain the entry. */
    boolean isDoneIn(TableDef table);

    /** Returns whether {@link #isDoneIn} relies on the completion of a later job, which would also hide a failure. */
    default boolean isSupersededIn(TableDef table) {
        return false;
    }

    /** Returns the indexes to build, in order. */
    List<IndexDef> indexesIn(TableDef table);

    default List<Long> foreignKeyIds() {
        return List.of();
    }

    /** Returns the stored settings, or null if the job's state has no place for them. */
    default @Nullable SortedMap<String, String> optionsIn(TableDef table) {
        return indexesIn(table).stream()
                .filter(index -> !index.isActive())
                .map(IndexDef::options)
                .findFirst()
                .orElse(null);
    }

    default CatalogChange setOptions(TableDef table, SortedMap<String, String> options) {
        return new CatalogChange.SetIndexOptions(
                table.id(), indexesIn(table).get(0).id(), options);
    }

    /**
     * Returns the change that ends the job's fill, or null if the rows need none. The table need not contain the entry.
     */
    default @Nullable CatalogChange endOfFill(TableDef table) {
        return null;
    }

    /** Returns the changes that remove the entry. */
    List<CatalogChange> removalFrom(TableDef table);

    /** Returns the index that was created for a foreign key that is being added, if there is one. */
    private static Stream<IndexDef> ownedIndex(TableDef table, long keyId) {
        return Stream.ofNullable(table.foreignKey(keyId))
                .filter(key -> !key.isActive())
                .map(key -> table.index(key.supportingIndexId()))
                .filter(index -> index != null && index.isOwnedByForeignKey());
    }

    /** A new index or unique constraint, or the replacement for an index. */
    record Index(IndexDef index) implements JobTarget {
        @Override
        public long id() {
            return index.id();
        }

        @Override
        public JobKind kind() {
            return index.isReplacement()
                    ? JobKind.REINDEX
                    : index.isUniqueConstraint() ? JobKind.UNIQUE_CONSTRAINT : JobKind.INDEX;
        }

        @Override
        public String nameIn(TableDef table) {
            return Objects.requireNonNullElse(table.index(id()), index).name();
        }

        @Override
        public boolean existsIn(TableDef table) {
            return table.index(id()) != null;
        }

        @Override
        public boolean isDoneIn(TableDef table) {
            IndexDef current = table.index(id());
            return current != null && current.isActive();
        }

        @Override
        public List<IndexDef> indexesIn(TableDef table) {
            return List.of(Objects.requireNonNullElse(table.index(id()), index));
        }

        @Override
        public @Nullable CatalogChange endOfFill(TableDef table) {
            IndexDef current = table.index(id());
            IndexFill fill = current == null ? null : current.shape().fill();
            return fill == null || !fill.pending()
                    ? null
                    : new CatalogChange.AlterTable(
                            table.id(), new TableChange.SetFill(id(), fill.id(), fill.zoneRules()));
        }

        @Override
        public List<CatalogChange> removalFrom(TableDef table) {
            return List.of(new CatalogChange.DropIndex(index));
        }
    }

    /** A new foreign key, with its supporting index if it needs one. */
    record ForeignKey(long id, String name) implements JobTarget {
        @Override
        public JobKind kind() {
            return JobKind.FOREIGN_KEY;
        }

        @Override
        public String nameIn(TableDef table) {
            ForeignKeyDef key = table.foreignKey(id);
            return key == null ? name : key.name();
        }

        @Override
        public boolean existsIn(TableDef table) {
            return table.foreignKey(id) != null;
        }

        @Override
        public boolean isDoneIn(TableDef table) {
            ForeignKeyDef key = table.foreignKey(id);
            return key != null && key.isActive();
        }

        @Override
        public List<IndexDef> indexesIn(TableDef table) {
            return ownedIndex(table, id).toList();
        }

        @Override
        public List<Long> foreignKeyIds() {
            return List.of(id);
        }

        @Override
        public List<CatalogChange> removalFrom(TableDef table) {
            IndexDef index =
                    table.index(Objects.requireNonNull(table.foreignKey(id)).supportingIndexId());
            CatalogChange dropKey = new CatalogChange.DropForeignKey(table.id(), id);
            return index != null && index.isOwnedByForeignKey()
                    ? List.of(dropKey, new CatalogChange.DropIndex(index))
                    : List.of(dropKey);
        }
    }

    /** The rows of a {@link RefreshJob}, which has no entry in the catalog. */
    record Refresh(long id) implements JobTarget {
        @Override
        public JobKind kind() {
            return JobKind.REFRESH;
        }

        @Override
        public String nameIn(TableDef table) {
            return table.name().name();
        }

        @Override
        public boolean existsIn(TableDef table) {
            return false;
        }

        @Override
        public boolean isDoneIn(TableDef table) {
            return false;
        }

        @Override
        public List<IndexDef> indexesIn(TableDef table) {
            return List.of();
        }

        @Override
        public List<CatalogChange> removalFrom(TableDef table) {
            return List.of();
        }
    }

    /** The rows of a {@link StatementJob}. */
    record Statement(StatementJobDef job) implements JobTarget {
        @Override
        public long id() {
            return job.id();
        }

        @Override
        public JobKind kind() {
            return job.request().isDdl()
                    ? JobKind.PARTITIONED
                    : job.request().deletes() ? JobKind.DELETE : JobKind.UPDATE;
        }

        @Override
        public String nameIn(TableDef table) {
            return job.request().indexName().isEmpty()
                    ? table.name().name()
                    : job.request().indexName();
        }

        @Override
        public boolean existsIn(TableDef table) {
            StatementJobDef current = table.jobs().statement();
            return current != null && current.id() == id();
        }

        @Override
        public boolean isDoneIn(TableDef table) {
            return table.jobs().completedStatementId() >= id();
        }

        @Override
        public boolean isSupersededIn(TableDef table) {
            return table.jobs().completedStatementId() > id();
        }

        @Override
        public List<IndexDef> indexesIn(TableDef table) {
            return List.of();
        }

        @Override
        public SortedMap<String, String> optionsIn(TableDef table) {
            return Objects.requireNonNull(table.jobs().statement()).options();
        }

        @Override
        public CatalogChange setOptions(TableDef table, SortedMap<String, String> options) {
            return new CatalogChange.SetStatementJob(table.id(), job.withOptions(options));
        }

        @Override
        public List<CatalogChange> removalFrom(TableDef table) {
            return List.of(new CatalogChange.SetStatementJob(table.id(), null));
        }
    }

    /** A change of a table's definition, which ends in a cut-over. */
    record Alteration(JobDef job) implements JobTarget {
        @Override
        public long id() {
            return job.id();
        }

        @Override
        public JobKind kind() {
            return JobKind.ALTER_TABLE;
        }

        /** Returns the name of the index or foreign key if the job adds nothing else, and otherwise the table's. */
        @Override
        public String nameIn(TableDef table) {
            List<String> names = Stream.concat(
                            job.tasks().stream().map(task -> task.index().name()),
                            job.foreignKeyIds().stream()
                                    .map(id -> Objects.requireNonNull(
                                                    job.target().foreignKey(id))
                                            .name()))
                    .distinct()
                    .toList();
            return names.size() == 1 ? names.get(0) : table.name().name();
        }

        @Override
        public boolean existsIn(TableDef table) {
            return table.jobs().find(id()) != null;
        }

        @Override
        public boolean isDoneIn(TableDef table) {
            return table.jobs().completedId() >= id();
        }

        @Override
        public boolean isSupersededIn(TableDef table) {
            return table.jobs().completedId() > id();
        }

        @Override
        public List<IndexDef> indexesIn(TableDef table) {
            return Stream.concat(
                            job.tasks().stream().map(JobDef.Task::index),
                            job.foreignKeyIds().stream().flatMap(id -> ownedIndex(table, id)))
                    .sorted(Comparator.comparingLong(IndexDef::id))
                    .toList();
        }

        @Override
        public List<Long> foreignKeyIds() {
            return job.foreignKeyIds();
        }

        @Override
        public SortedMap<String, String> optionsIn(TableDef table) {
            return Objects.requireNonNull(table.jobs().find(id())).options();
        }

        @Override
        public CatalogChange setOptions(TableDef table, SortedMap<String, String> options) {
            return new CatalogChange.PutJob(
                    table.id(), Objects.requireNonNull(table.jobs().find(id())).withOptions(options));
        }

        @Override
        public @Nullable CatalogChange endOfFill(TableDef table) {
            JobDef current = table.jobs().find(id());
            return current == null || !current.filling()
                    ? null
                    : new CatalogChange.PutJob(table.id(), current.asFilled());
        }

        @Override
        public List<CatalogChange> removalFrom(TableDef table) {
            return List.of(new CatalogChange.DropJob(table.id(), id()));
        }
    }
}
