package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * A publication in PostgreSQL's form, which selects the changes that the reader of a slot receives.
 *
 * @param members the listed tables, which may have been dropped since
 * @param schemas the IDs of the listed schemas, by their names when they were added
 * @param tableNames the tables of a Java subscription, which follows names instead of objects
 * @param viaRoot whether partitions appear under the name of their topmost published ancestor
 * @param generatedColumns whether stored generated columns are published without a column list
 */
public record LogicalPublication(
        @Stored(1) long id,
        @Stored(2) long ownerId,
        @Stored(3) boolean allTables,
        @Stored(4) List<Member> members,
        @Stored(5) SortedMap<String, Long> schemas,
        @Stored(6) List<ObjectName> tableNames,
        @Stored(7) List<Action> actions,
        @Stored(8) boolean viaRoot,
        @Stored(9) boolean generatedColumns) {
    /** A kind of change. */
    public enum Action {
        INSERT,
        UPDATE,
        DELETE,
        TRUNCATE
    }

    /**
     * A listed table.
     *
     * @param columnNumbers the column list, or an empty list for all columns
     */
    public record Member(
            @Stored(1) long tableId,
            @Stored(2) List<Integer> columnNumbers,
            @Stored(value = 3, nullable = true) @Nullable StoredSql filter) {
        /** Returns the row filter with the current column names, or null. */
        public @Nullable String filterIn(Catalog catalog, TableDef table) {
            return filter == null ? null : filter.resolve(catalog.within(table)).text();
        }
    }

    public LogicalPublication {
        members = List.copyOf(members);
        schemas = Collections.unmodifiableSortedMap(new TreeMap<>(schemas));
        tableNames = List.copyOf(tableNames);
        actions = List.copyOf(actions);
    }

    /** Returns the hidden publication of a Java subscription. */
    public static LogicalPublication ofNames(List<ObjectName> tables) {
        return new LogicalPublication(
                0, 0, false, List.of(), new TreeMap<>(), tables, List.of(Action.values()), true, true);
    }

    /** Returns whether an object is a permanent table of the user. */
    public static boolean isPublishable(@Nullable SchemaObject object) {
        return object instanceof TableDef table
                && table.kind() == ObjectKind.TABLE
                && !table.name().isTemporary()
                && !table.name().schema().equals("pg_toast");
    }

    public boolean isHidden() {
        return !tableNames.isEmpty();
    }

    public @Nullable Member member(long tableId) {
        return members.stream()
                .filter(member -> member.tableId == tableId)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a schema is listed. The schemas of early databases all have the ID 0. */
    public boolean includesSchema(Catalog catalog, String schema) {
        long schemaId = catalog.schemaId(schema);
        return schemas.entrySet().stream()
                .anyMatch(listed -> listed.getValue() == schemaId
                        && (schemaId != 0 || listed.getKey().equals(schema)));
    }

    /** Returns whether a table is included itself, rather than through an ancestor. */
    public boolean includes(Catalog catalog, TableDef table) {
        return allTables
                || member(table.id()) != null
                || tableNames.contains(table.name())
                || includesSchema(catalog, table.name().schema());
    }

    /** Returns a copy with other tables and schemas. */
    public LogicalPublication withObjects(List<Member> newMembers, SortedMap<String, Long> newSchemas) {
        return new LogicalPublication(
                id, ownerId, allTables, newMembers, newSchemas, tableNames, actions, viaRoot, generatedColumns);
    }

    public LogicalPublication withOptions(
            long newOwnerId, List<Action> newActions, boolean newViaRoot, boolean generated) {
        return new LogicalPublication(
                id, newOwnerId, allTables, members, schemas, tableNames, newActions, newViaRoot, generated);
    }

    /** Returns the current names of the listed schemas. */
    public List<String> schemasIn(Catalog catalog) {
        return catalog.schemas().stream()
                .filter(schema -> includesSchema(catalog, schema))
                .toList();
    }

    /** Returns the members whose tables still exist. */
    public List<Member> membersIn(Catalog catalog) {
        return members.stream()
                .filter(member -> catalog.object(member.tableId) != null)
                .toList();
    }
}
