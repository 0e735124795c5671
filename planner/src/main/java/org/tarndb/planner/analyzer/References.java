package org.tarndb.planner.analyzer;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.storage.catalog.TableName;

/** The tables, views and columns that a statement names directly. Not thread-safe. */
public final class References {
    private final Map<TableName, Set<String>> relations = new LinkedHashMap<>();
    private final Map<NamedTable, TableName> tables = new IdentityHashMap<>(2);

    /** Returns the names of the used columns of each table or view. */
    public Map<TableName, Set<String>> relations() {
        return relations;
    }

    /** Returns the table or view that each FROM item names, by identity of the item. */
    public Map<NamedTable, TableName> tables() {
        return tables;
    }

    public void add(NamedTable reference, TableName relation) {
        tables.put(reference, relation);
        relations.putIfAbsent(relation, new LinkedHashSet<>());
    }

    /** Records the use of a column if it comes from a table or view. */
    public void add(ResultColumn column) {
        if (column.table() != null) {
            relations
                    .computeIfAbsent(column.table(), unused -> new LinkedHashSet<>())
                    .add(column.name());
        }
    }
}
