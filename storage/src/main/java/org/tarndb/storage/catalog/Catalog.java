package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The schema objects of one database version.
 *
 * <p>Immutable: the {@code with} methods return a new catalog. Versions share one instance until the schema changes, so
 * callers can detect schema changes by comparing references.
 */
public final class Catalog {
    /** The SQL catalog name, which is the first part of a fully qualified table name. */
    public static final String SQL_NAME = "tarn";

    public static final String DEFAULT_SCHEMA = "public";
    public static final String INFORMATION_SCHEMA = "information_schema";

    private final SortedSet<String> schemas;
    private final Map<Long, TableDef> tablesById;
    private final Map<TableName, TableDef> tablesByName;
    private final Map<TableName, IndexDef> indexesByName;
    private final Map<TableName, TableDef> tablesByConstraint;
    /** Incoming foreign keys by ID of the referenced table. */
    private final Map<Long, List<ForeignKeyReference>> references;

    private final long lastObjectId;
    private final SortedMap<String, String> properties;
    private final SortedMap<String, PublicationDef> publications;

    Catalog(
            SortedSet<String> schemas,
            Map<Long, TableDef> tablesById,
            long lastObjectId,
            SortedMap<String, String> properties,
            SortedMap<String, PublicationDef> publications) {
        this.publications = Collections.unmodifiableSortedMap(publications);
        this.properties = Collections.unmodifiableSortedMap(properties);
        this.schemas = Collections.unmodifiableSortedSet(schemas);
        this.tablesById = Collections.unmodifiableMap(tablesById);
        this.lastObjectId = lastObjectId;
        this.tablesByName = new LinkedHashMap<>();
        this.indexesByName = new LinkedHashMap<>();
        this.tablesByConstraint = new LinkedHashMap<>();
        this.references = new LinkedHashMap<>();
        tablesById.values().forEach(this::addToLookupMaps);
    }

    private void addToLookupMaps(TableDef table) {
        String schema = table.name().schema();
        tablesByName.put(table.name(), table);
        if (table.hasPrimaryKey()) {
            tablesByConstraint.put(new TableName(schema, table.primaryKeyName()), table);
        }
        for (IndexDef index : table.indexes()) {
            if (index.isReplacement()) {
                continue;
            }
            indexesByName.put(new TableName(schema, index.name()), index);
            if (index.isUniqueConstraint()) {
                tablesByConstraint.put(new TableName(schema, index.name()), table);
            }
        }
        for (CheckDef check : table.checks()) {
            tablesByConstraint.put(new TableName(schema, check.name()), table);
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            tablesByConstraint.put(new TableName(schema, key.name()), table);
            references
                    .computeIfAbsent(key.referencedTableId(), id -> new ArrayList<>(2))
                    .add(new ForeignKeyReference(table, key));
        }
    }

    /** Returns the catalog of a new database, which contains only the default schema. */
    public static Catalog empty() {
        return new Catalog(
                new TreeSet<>(List.of(DEFAULT_SCHEMA)), new LinkedHashMap<>(), 0, new TreeMap<>(), new TreeMap<>());
    }

    public SortedSet<String> schemas() {
        return schemas;
    }

    /** Returns all tables in creation order. */
    public Collection<TableDef> tables() {
        return tablesById.values();
    }

    public @Nullable TableDef table(long id) {
        return tablesById.get(id);
    }

    public @Nullable TableDef table(TableName name) {
        return tablesByName.get(name);
    }

    /** Looks up an index by name. Index names are unique within a schema. */
    public @Nullable IndexDef index(TableName name) {
        return indexesByName.get(name);
    }

    /** Returns the table that owns the named constraint. Constraint names are unique within a schema. */
    public @Nullable TableDef tableOfConstraint(TableName name) {
        return tablesByConstraint.get(name);
    }

    /** Returns the foreign keys that reference a table, including self-references. */
    public List<ForeignKeyReference> referencesTo(long tableId) {
        List<ForeignKeyReference> found = references.isEmpty() ? null : references.get(tableId);
        return found == null ? List.of() : Collections.unmodifiableList(found);
    }

    /** Returns the highest object ID assigned so far. IDs are never reused. */
    public long lastObjectId() {
        return lastObjectId;
    }

    /** Returns the explicitly set properties, keyed by {@link DatabaseProperty} name. */
    public SortedMap<String, String> properties() {
        return properties;
    }

    public @Nullable String property(DatabaseProperty property) {
        return properties.get(property.name());
    }

    /** Returns a copy with the property set. A null value restores the default. */
    public Catalog withProperty(String name, @Nullable String value) {
        SortedMap<String, String> changed = new TreeMap<>(properties);
        if (value == null) {
            changed.remove(name);
        } else {
            changed.put(name, value);
        }
        return new Catalog(schemas, tablesById, lastObjectId, changed, publications);
    }

    /** Returns the publications by name. */
    public SortedMap<String, PublicationDef> publications() {
        return publications;
    }

    /** Returns a copy with the publication added, replacing any with the same name. */
    public Catalog withPublication(PublicationDef publication) {
        SortedMap<String, PublicationDef> changed = new TreeMap<>(publications);
        changed.put(publication.name(), publication);
        return new Catalog(schemas, tablesById, Math.max(lastObjectId, publication.id()), properties, changed);
    }

    public Catalog withoutPublication(String name) {
        SortedMap<String, PublicationDef> changed = new TreeMap<>(publications);
        changed.remove(name);
        return new Catalog(schemas, tablesById, lastObjectId, properties, changed);
    }

    public Catalog withSchema(String schema) {
        SortedSet<String> changed = new TreeSet<>(schemas);
        changed.add(schema);
        return new Catalog(changed, new LinkedHashMap<>(tablesById), lastObjectId, properties, publications);
    }

    public Catalog withoutSchema(String schema) {
        SortedSet<String> changed = new TreeSet<>(schemas);
        changed.remove(schema);
        return new Catalog(changed, new LinkedHashMap<>(tablesById), lastObjectId, properties, publications);
    }

    /** Returns a copy with the table added, replacing any with the same ID. */
    public Catalog withTable(TableDef table) {
        Map<Long, TableDef> changed = new LinkedHashMap<>(tablesById);
        changed.put(table.id(), table);
        long highest = Math.max(lastObjectId, table.id());
        for (IndexDef index : table.indexes()) {
            highest = Math.max(highest, index.id());
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            highest = Math.max(highest, key.id());
        }
        return new Catalog(schemas, changed, highest, properties, publications);
    }

    public Catalog withoutTable(long tableId) {
        Map<Long, TableDef> changed = new LinkedHashMap<>(tablesById);
        changed.remove(tableId);
        return new Catalog(schemas, changed, lastObjectId, properties, publications);
    }

    /** Returns a copy with the index added to its table, replacing any with the same ID. */
    public Catalog withIndex(IndexDef index) {
        return withTable(requireTable(index.tableId()).withIndex(index));
    }

    /**
     * Returns a copy in which a fully built index is active. A replacement index is removed instead, because the
     * original index takes over its entries.
     */
    public Catalog withActivatedIndex(IndexDef index) {
        TableDef table = requireTable(index.tableId());
        return withTable(index.isReplacement() ? table.withoutIndex(index.id()) : table.withActivatedIndex(index));
    }

    public Catalog withoutIndex(IndexDef index) {
        return withTable(requireTable(index.tableId()).withoutIndex(index.id()));
    }

    public Catalog withCheck(long tableId, CheckDef check) {
        return withTable(requireTable(tableId).withCheck(check));
    }

    public Catalog withoutCheck(long tableId, String name) {
        return withTable(requireTable(tableId).withoutCheck(name));
    }

    /** Returns a copy with the foreign key added to the referencing table, replacing any with the same ID. */
    public Catalog withForeignKey(long tableId, ForeignKeyDef key) {
        return withTable(requireTable(tableId).withForeignKey(key));
    }

    public Catalog withoutForeignKey(long tableId, long keyId) {
        return withTable(requireTable(tableId).withoutForeignKey(keyId));
    }

    private TableDef requireTable(long tableId) {
        TableDef table = tablesById.get(tableId);
        if (table == null) {
            throw new IllegalArgumentException("unknown table ID " + tableId);
        }
        return table;
    }
}
