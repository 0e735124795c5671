package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.StoredAs;

/**
 * The schema objects of one database version.
 *
 * <p>Immutable: the {@code with} methods return a new catalog. Versions share one instance until the schema changes, so
 * callers can detect schema changes by comparing references.
 */
@StoredAs(CatalogCodec.StoredCatalog.class)
public final class Catalog {
    /** The SQL catalog name, which is the first part of a fully qualified table name. */
    public static final String SQL_NAME = "tarn";

    public static final String DEFAULT_SCHEMA = "public";
    public static final String INFORMATION_SCHEMA = "information_schema";
    /** The schema of the built-in functions and types. */
    public static final String PG_CATALOG = "pg_catalog";

    private final SortedSet<String> schemas;
    private final Map<Long, TableDef> tablesById;
    private final Map<Long, SchemaObject> objectsById;
    private final Map<ObjectName, SchemaObject> objectsByName;
    private final Map<ObjectName, IndexDef> indexesByName;
    /** The names of primary keys and of indexes other than those created for foreign keys. */
    private final Set<ObjectName> keyNames = new HashSet<>();

    private final Map<ObjectName, TableDef> tablesByConstraint;
    /** Incoming foreign keys by ID of the referenced table. */
    private final Map<Long, List<ForeignKeyReference>> references;

    private final boolean hasTemporarySchemas;
    private final long lastObjectId;
    private final SortedMap<String, String> properties;
    private final SortedMap<String, PublicationDef> publications;
    private final Map<ObjectAddress, String> comments;
    private final AccessControl access;

    Catalog(
            SortedSet<String> schemas,
            Map<Long, SchemaObject> objectsById,
            long lastObjectId,
            SortedMap<String, String> properties,
            SortedMap<String, PublicationDef> publications,
            Map<ObjectAddress, String> comments,
            AccessControl access) {
        this.publications = Collections.unmodifiableSortedMap(publications);
        this.properties = Collections.unmodifiableSortedMap(properties);
        this.schemas = Collections.unmodifiableSortedSet(schemas);
        this.objectsById = Collections.unmodifiableMap(objectsById);
        this.tablesById = new LinkedHashMap<>();
        this.hasTemporarySchemas = schemas.stream().anyMatch(SearchPath::isTemporary);
        this.lastObjectId = lastObjectId;
        this.objectsByName = new LinkedHashMap<>();
        this.indexesByName = new LinkedHashMap<>();
        this.tablesByConstraint = new LinkedHashMap<>();
        this.references = new LinkedHashMap<>();
        for (SchemaObject object : objectsById.values()) {
            objectsByName.put(object.name(), object);
            if (object instanceof TableDef table) {
                addToLookupMaps(table);
            }
        }
        this.comments = new LinkedHashMap<>(comments);
        this.comments.keySet().removeIf(address -> !address.existsIn(this));
        this.access = access.retaining(address -> address.existsIn(this));
    }

    /** Returns whether a schema is built in. Such schemas are not among {@link #schemas()}. */
    public static boolean isSystemSchema(String schema) {
        return schema.equals(INFORMATION_SCHEMA) || schema.equals(PG_CATALOG);
    }

    private void addToLookupMaps(TableDef table) {
        String schema = table.name().schema();
        tablesById.put(table.id(), table);
        if (table.hasPrimaryKey()) {
            tablesByConstraint.put(new ObjectName(schema, table.primaryKeyName()), table);
            keyNames.add(new ObjectName(schema, table.primaryKeyName()));
        }
        for (IndexDef index : table.indexes()) {
            if (index.isReplacement()) {
                continue;
            }
            ObjectName name = new ObjectName(schema, index.name());
            if (index.isOwnedByForeignKey()) {
                indexesByName.putIfAbsent(name, index);
            } else {
                indexesByName.put(name, index);
                keyNames.add(name);
            }
            if (index.isUniqueConstraint()) {
                tablesByConstraint.put(new ObjectName(schema, index.name()), table);
            }
        }
        for (CheckDef check : table.checks()) {
            tablesByConstraint.put(new ObjectName(schema, check.name()), table);
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            tablesByConstraint.put(new ObjectName(schema, key.name()), table);
            references
                    .computeIfAbsent(key.referencedTableId(), id -> new ArrayList<>(2))
                    .add(new ForeignKeyReference(table, key));
        }
    }

    /** Returns the catalog of a new database, which contains only the default schema. */
    public static Catalog empty() {
        return new Catalog(
                new TreeSet<>(List.of(DEFAULT_SCHEMA)),
                new LinkedHashMap<>(),
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                Map.of(),
                AccessControl.INITIAL);
    }

    public SortedSet<String> schemas() {
        return schemas;
    }

    /** Returns all tables in creation order. */
    public Collection<TableDef> tables() {
        return Collections.unmodifiableCollection(tablesById.values());
    }

    public @Nullable TableDef table(long id) {
        return tablesById.get(id);
    }

    public @Nullable TableDef table(ObjectName name) {
        return objectsByName.get(name) instanceof TableDef table ? table : null;
    }

    /** Returns all tables, views, sequences and types in creation order. */
    public Collection<SchemaObject> objects() {
        return objectsById.values();
    }

    /** Returns the objects of one class in creation order. */
    public <T extends SchemaObject> List<T> objects(Class<T> type) {
        return objects().stream().filter(type::isInstance).map(type::cast).toList();
    }

    public @Nullable SchemaObject object(long id) {
        return objectsById.get(id);
    }

    public @Nullable SchemaObject object(ObjectName name) {
        return objectsByName.get(name);
    }

    /** Returns the first sequence that a column owns, or null. */
    public @Nullable SequenceDef sequenceOf(SchemaObject table, String column) {
        ObjectAddress owner = ObjectAddress.column(table, column);
        return objects(SequenceDef.class).stream()
                .filter(sequence -> owner.equals(sequence.owner()))
                .findFirst()
                .orElse(null);
    }

    public @Nullable String comment(ObjectAddress address) {
        return comments.get(address);
    }

    /** Returns all comments. A comment disappears with its object. */
    public Map<ObjectAddress, String> comments() {
        return Collections.unmodifiableMap(comments);
    }

    /** Returns a copy with a comment set, or removed if the text is null. */
    public Catalog withComment(ObjectAddress address, @Nullable String text) {
        Map<ObjectAddress, String> changed = new LinkedHashMap<>(comments);
        changed.compute(address, (key, old) -> text);
        return new Catalog(schemas, objectsById, lastObjectId, properties, publications, changed, access);
    }

    /** Returns whether a table, view, sequence, type, primary key or index prevents reusing the name. */
    public boolean isNameInUse(ObjectName name) {
        return objectsByName.containsKey(name) || keyNames.contains(name);
    }

    /** Returns the users, owners and privileges. */
    public AccessControl access() {
        return access;
    }

    public Catalog withAccess(AccessControl changed) {
        return new Catalog(
                schemas,
                objectsById,
                Math.max(lastObjectId, changed.highestUserId()),
                properties,
                publications,
                comments,
                changed);
    }

    public boolean hasTemporarySchemas() {
        return hasTemporarySchemas;
    }

    /** Looks up an index. An index that belongs to a foreign key is returned only if no other index has the name. */
    public @Nullable IndexDef index(ObjectName name) {
        return indexesByName.get(name);
    }

    /** Returns one of the tables that have a constraint with the name, or null. */
    public @Nullable TableDef tableOfConstraint(ObjectName name) {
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

    /** Returns the explicitly set properties, keyed by {@link DatabaseProperty} name or {@link #takeoverKey}. */
    public SortedMap<String, String> properties() {
        return properties;
    }

    public @Nullable String property(DatabaseProperty property) {
        return properties.get(property.name());
    }

    /** Returns the name of the internal property that records a takeover of published tables by this database. */
    public static String takeoverKey(String takeoverId) {
        return "takeover " + takeoverId;
    }

    /** Returns a copy with the property set. A null value restores the default. */
    public Catalog withProperty(String name, @Nullable String value) {
        SortedMap<String, String> changed = new TreeMap<>(properties);
        if (value == null) {
            changed.remove(name);
        } else {
            changed.put(name, value);
        }
        return new Catalog(schemas, objectsById, lastObjectId, changed, publications, comments, access);
    }

    /** Returns the catalog for a copy of the database, which must not write to the archive of the original. */
    public Catalog withoutArchive() {
        return withProperty(DatabaseProperty.ARCHIVE.name(), null)
                .withProperty(DatabaseProperty.ARCHIVE_OBJECT_STORE.name(), null);
    }

    /** Returns the publications by name. */
    public SortedMap<String, PublicationDef> publications() {
        return publications;
    }

    /** Returns a copy with the publication added, replacing any with the same name. */
    public Catalog withPublication(PublicationDef publication) {
        SortedMap<String, PublicationDef> changed = new TreeMap<>(publications);
        changed.put(publication.name(), publication);
        return new Catalog(
                schemas, objectsById, Math.max(lastObjectId, publication.id()), properties, changed, comments, access);
    }

    public Catalog withoutPublication(String name) {
        SortedMap<String, PublicationDef> changed = new TreeMap<>(publications);
        changed.remove(name);
        return new Catalog(schemas, objectsById, lastObjectId, properties, changed, comments, access);
    }

    public Catalog withSchema(String schema) {
        SortedSet<String> changed = new TreeSet<>(schemas);
        changed.add(schema);
        return new Catalog(changed, objectsById, lastObjectId, properties, publications, comments, access);
    }

    public Catalog withoutSchema(String schema) {
        SortedSet<String> changed = new TreeSet<>(schemas);
        changed.remove(schema);
        return new Catalog(changed, objectsById, lastObjectId, properties, publications, comments, access);
    }

    /** Returns a copy with the table added, replacing any with the same ID. */
    public Catalog withTable(TableDef table) {
        long highest = table.id();
        for (IndexDef index : table.indexes()) {
            highest = Math.max(highest, index.id());
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            highest = Math.max(highest, key.id());
        }
        return withObject(table, highest);
    }

    /** Returns a copy with a view, sequence or type added, replacing any with the same ID. */
    public Catalog withObject(SchemaObject object) {
        return withObject(object, object instanceof SequenceDef sequence ? sequence.counterId() : object.id());
    }

    private Catalog withObject(SchemaObject object, long highestId) {
        Map<Long, SchemaObject> changed = new LinkedHashMap<>(objectsById);
        changed.put(object.id(), object);
        if (object instanceof TypeDef type) {
            changed.replaceAll((id, other) -> type.applyTo(other));
        } else {
            // A type may have changed since the transaction defined the object.
            objects(TypeDef.class)
                    .forEach(type -> changed.computeIfPresent(object.id(), (id, old) -> type.applyTo(old)));
        }
        return new Catalog(
                schemas, changed, Math.max(lastObjectId, highestId), properties, publications, comments, access);
    }

    public Catalog withoutObject(long id) {
        Map<Long, SchemaObject> changed = new LinkedHashMap<>(objectsById);
        changed.remove(id);
        return new Catalog(schemas, changed, lastObjectId, properties, publications, comments, access);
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
