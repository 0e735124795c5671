package org.tarndb.txn.ddl;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;

/**
 * The specification of a new index.
 *
 * @param constraint whether the index belongs to a constraint of the same name
 * @param options the build options from the WITH clause
 */
public record IndexSpec(String name, IndexShape shape, boolean constraint, SortedMap<String, String> options) {
    public IndexSpec {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    /** Specifies an index on plain columns, without a predicate. */
    public IndexSpec(String name, List<IndexColumn> columns, boolean unique, boolean constraint) {
        this(name, new IndexShape(columns, unique), constraint, Collections.emptySortedMap());
    }

    public IndexSpec withOptions(SortedMap<String, String> changed) {
        return new IndexSpec(name, shape, constraint, changed);
    }
}
