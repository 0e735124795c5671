package org.tarndb.storage.catalog;

import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.TextStyle;

/**
 * An online change of a table that has not taken effect yet. See docs/internals/online-jobs.md.
 *
 * @param id an object ID, which is higher than those of the tasks and of the objects that the change creates
 * @param tasks the hidden indexes of the table, in the order in which they are built
 * @param foreignKeyIds the table's foreign keys to validate. Those that are not active exist only for this job.
 * @param stores the IDs of the tasks whose entries the cut-over adopts, by ID of the table or of a target index. They
 *     include the tasks of earlier jobs of the same transaction.
 * @param options the job's settings, keyed like {@link IndexDef#options}
 * @param completion null for a provisional job, which takes effect only if its transaction commits
 * @param filling whether old rows may still lack their fills. No task is built until they have them.
 * @param parentId the {@link StatementJobDef} whose settings a provisional job follows on every node, or 0
 */
public record JobDef(
        @Stored(1) long id,
        @Stored(2) RowConversion conversion,
        @Stored(3) List<Task> tasks,
        @Stored(4) List<Long> foreignKeyIds,
        @Stored(5) SortedMap<Long, Long> stores,
        @Stored(6) SortedMap<String, String> options,
        @Stored(value = 7, nullable = true) @Nullable Completion completion,
        @Stored(8) boolean filling,
        @Stored(9) long parentId) {
    public JobDef {
        tasks = List.copyOf(tasks);
        foreignKeyIds = List.copyOf(foreignKeyIds);
        stores = Collections.unmodifiableSortedMap(new TreeMap<>(stores));
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    /**
     * A store that is derived from the table's rows and maintained like an index.
     *
     * @param index the hidden index, whose shape refers to the columns of the job's target
     * @param rekeyed whether the entries end with the target's row key instead of the current one. Earlier tasks must
     *     have proven these keys unique.
     * @param ordinal for {@link Kind#VALUES}, the column of the target
     * @param largeValueBytes for {@link Kind#VALUES}, the size from which a value is large. It is equal on all nodes.
     */
    public record Task(
            @Stored(1) IndexDef index,
            @Stored(2) Kind kind,
            @Stored(3) boolean rekeyed,
            @Stored(4) int ordinal,
            @Stored(5) int largeValueBytes) {
        /** The kind of entry that a task derives from each row. */
        public enum Kind {
            /** Nothing, or an error if the row violates a constraint of the target. */
            CHECK,
            /** The converted row, which is also checked. */
            COPY,
            /** An index entry of the converted row. */
            INDEX,
            /** The converted value of a column if it is large. The job's copy then refers to it by the row key. */
            VALUES
        }
    }

    /**
     * The inputs of a job's expressions other than the row. Storing them gives every node and recovery the same result.
     *
     * @param objects the definitions of the types and sequences that the expressions can use, and of the uncommitted
     *     routines and extensions that the indexes need
     * @param style null for the default style
     */
    public record Environment(
            @Stored(1) String zoneId,
            @Stored(2) long nowMicros,
            @Stored(3) List<SchemaObject> objects,
            @Stored(value = 4, nullable = true) @Nullable TextStyle style) {
        public Environment {
            objects = List.copyOf(objects);
        }

        public Environment withZone(ZoneId changed) {
            return new Environment(changed.getId(), nowMicros, objects, style);
        }

        /** Returns a copy with more definitions. */
        public Environment withObjects(List<SchemaObject> added) {
            return new Environment(
                    zoneId,
                    nowMicros,
                    Stream.concat(added.stream(), objects.stream()).distinct().toList(),
                    style);
        }

        public ZoneId zone() {
            return ZoneId.of(zoneId);
        }
    }

    /**
     * The cut-over of a job that has outlived its transaction.
     *
     * @param changes the encoded catalog changes
     * @param lockedIds the tables, views and sequences that the cut-over locks
     * @param usedIds the other objects that must not change until the cut-over
     * @param names the names that must stay unused until the cut-over
     */
    @SuppressWarnings("ArrayRecordComponent") // The array is shared by all versions of a job.
    public record Completion(
            @Stored(1) byte[] changes,
            @Stored(2) List<Long> lockedIds,
            @Stored(3) List<Long> usedIds,
            @Stored(4) List<ObjectName> names) {}

    /** Returns the table's definition after the cut-over. */
    public TableDef target() {
        return conversion.target();
    }

    /** Returns the tasks that hold the large values of this job's copy. */
    public List<Task> valueTasks() {
        return tasks.stream().filter(task -> task.kind == Task.Kind.VALUES).toList();
    }

    public boolean isProvisional() {
        return completion == null;
    }

    public JobDef withOptions(SortedMap<String, String> changed) {
        return new JobDef(id, conversion, tasks, foreignKeyIds, stores, changed, completion, filling, parentId);
    }

    public JobDef withParentId(long changed) {
        return new JobDef(id, conversion, tasks, foreignKeyIds, stores, options, completion, filling, changed);
    }

    public JobDef asFilled() {
        return new JobDef(id, conversion, tasks, foreignKeyIds, stores, options, completion, false, parentId);
    }

    public JobDef withCompletion(Completion changed) {
        return new JobDef(id, conversion, tasks, foreignKeyIds, stores, options, changed, filling, parentId);
    }

    /** Returns a copy in which the task with the ID of an index, if there is one, has that definition. */
    JobDef withIndex(IndexDef index) {
        List<Task> changed = tasks.stream()
                .map(task -> task.index.id() == index.id()
                        ? new Task(index, task.kind, task.rekeyed, task.ordinal, task.largeValueBytes)
                        : task)
                .toList();
        return new JobDef(id, conversion, changed, foreignKeyIds, stores, options, completion, filling, parentId);
    }
}
