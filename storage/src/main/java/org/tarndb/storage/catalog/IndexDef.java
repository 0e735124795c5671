package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.storage.format.Stored;

/**
 * The definition of a secondary index. {@link IndexEntries} describes the entry format.
 *
 * @param id the object ID, which is never reused
 * @param constraint whether the index belongs to a constraint of the same name and cannot be dropped separately. A
 *     unique index backs a UNIQUE or exclusion constraint; a non-unique index supports a foreign key.
 * @param options the build options, keyed by {@link IndexOption} name; empty once the index is active
 * @param replaces the ID of the index that this one rebuilds, or {@link #NO_INDEX}. A replacement has the original's
 *     name, is invisible to name lookups, and is removed when its build ends.
 */
public record IndexDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) long tableId,
        @Stored(4) IndexShape shape,
        @Stored(5) boolean constraint,
        @Stored(6) IndexState state,
        @Stored(7) SortedMap<String, String> options,
        @Stored(8) long replaces)
        implements Deferral.Constraint {
    /** The value of {@code replaces} for an ordinary index. */
    public static final long NO_INDEX = 0;

    public IndexDef {
        options = options.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    public IndexDef(long id, String name, long tableId, IndexShape shape, boolean constraint, IndexState state) {
        this(id, name, tableId, shape, constraint, state, Collections.emptySortedMap(), NO_INDEX);
    }

    /** Creates an index without a predicate or included columns. */
    public IndexDef(
            long id,
            String name,
            long tableId,
            List<IndexColumn> columns,
            boolean unique,
            boolean constraint,
            IndexState state) {
        this(id, name, tableId, new IndexShape(columns, unique), constraint, state);
    }

    /** Returns the key parts. */
    public List<IndexColumn> columns() {
        return shape.columns();
    }

    public boolean unique() {
        return shape.unique();
    }

    @Override
    public Deferral deferral() {
        return shape.deferral();
    }

    /** Returns whether the index is a key whose check cannot be deferred. */
    public boolean isImmediateKey() {
        return shape.isKey() && !deferral().isDeferrable();
    }

    /** Returns whether the index is a key in which no statement can see duplicates. */
    public boolean isAlwaysUnique() {
        return isImmediateKey() && state != IndexState.UNCHECKED;
    }

    public IndexDef withName(String changed) {
        return new IndexDef(id, changed, tableId, shape, constraint, state, options, replaces);
    }

    public IndexDef asConstraint() {
        return new IndexDef(id, name, tableId, shape, true, state, options, replaces);
    }

    public IndexDef withShape(IndexShape changed) {
        return new IndexDef(id, name, tableId, changed, constraint, state, options, replaces);
    }

    public IndexDef withOptions(SortedMap<String, String> changed) {
        return new IndexDef(id, name, tableId, shape, constraint, state, changed, replaces);
    }

    public IndexDef withState(IndexState changed) {
        return new IndexDef(id, name, tableId, shape, constraint, changed, options, replaces);
    }

    /** Returns the definition after a successful build: state ACTIVE and no build options. */
    public IndexDef asActive() {
        return withState(IndexState.ACTIVE).withOptions(Collections.emptySortedMap());
    }

    public boolean isReplacement() {
        return replaces != NO_INDEX;
    }

    public boolean isUniqueConstraint() {
        return unique() && constraint;
    }

    /** Returns whether the index was created for a foreign key and is dropped with it. */
    public boolean isOwnedByForeignKey() {
        return constraint && !unique();
    }

    public boolean isActive() {
        return state != IndexState.BUILDING;
    }

    /** Returns whether the index is active and has exactly one entry for each row. */
    public boolean coversAllRows() {
        return isActive() && shape.predicate() == null && !shape.isInverted();
    }
}
