package org.tarndb.storage.catalog;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.StoredAs;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;

/**
 * The schema objects of one database version.
 *
 * <p>Immutable: the {@code with} methods return a new catalog. Versions share one instance until the schema changes, so
 * callers can detect schema changes by comparing references. A change to an object takes time proportional to its
 * size, not to the number of objects. See docs/internals/catalog.md.
 */
@StoredAs(CatalogCodec.StoredCatalog.class)
public final class Catalog implements NameSource, PartitionHierarchy {
    /** The name of the main database, which is the first part of its fully qualified table names. */
    public static final String SQL_NAME = "tarn";

    /** The name of the internal property that has the same value in all databases of one server. */
    public static final String SERVER_KEY = "server";

    public static final String DEFAULT_SCHEMA = "public";

    /** The initial comment on the default schema. pg_dump treats any other text, or none, as a change by the user. */
    public static final String DEFAULT_SCHEMA_COMMENT = "standard public schema";

    private static final AddressMap<String> INITIAL_COMMENTS =
            AddressMap.of(Map.of(ObjectAddress.schema(DEFAULT_SCHEMA), DEFAULT_SCHEMA_COMMENT));
    public static final String INFORMATION_SCHEMA = "information_schema";
    /** The schema of the built-in functions and types. */
    public static final String PG_CATALOG = "pg_catalog";
    /** The schema of the tables that hold large objects, which PostgreSQL's clients know to skip. Errors hide it. */
    public static final String PG_TOAST = "pg_toast";

    /** The table with the owner and the privileges of each large object. */
    public static final ObjectName LARGE_OBJECTS = new ObjectName(PG_TOAST, "large_object");

    private final NavigableMap<String, Long> schemas;
    private final ObjectGraph graph;

    private final boolean hasTemporarySchemas;
    private final long lastObjectId;
    private final SortedMap<String, String> properties;
    private final SortedMap<String, PublicationDef> publications;
    private final AddressMap<String> comments;
    private final AccessControl access;
    private final ChangeStreams streams;

    private final StreamedTables published = new StreamedTables();

    /** The result of {@link #objects()}, once computed. */
    private volatile @Nullable List<SchemaObject> objects;
    /** The result of {@link #tables()}, once computed. */
    private volatile @Nullable List<TableDef> tables;

    private volatile @Nullable List<ExtensionDef> extensions;

    /** The latest result of {@link SearchPath#lookupOrder}, which each name in a statement needs. */
    volatile Map.@Nullable Entry<SearchPath, List<String>> latestLookupOrder;
    /** A token that only catalogs with {@linkplain #hasSameDefinitions the same definitions} share. */
    private volatile Object definitions = new Object();
    /** The last argument and result of {@link #withUnusableIndexes}. */
    private volatile Map.@Nullable Entry<Set<Long>, Catalog> withoutIndexes;

    /** The last result of {@link #after}. */
    private volatile @Nullable Successor successor;

    /** A function that returns equivalent results for the same catalog, and has no other effect. */
    public interface Change {
        Catalog applyTo(Catalog catalog);
    }

    /** The reference is weak, because an old catalog would otherwise retain all later ones. */
    private record Successor(Change change, WeakReference<Catalog> result) {}

    /** Creates a catalog that takes ownership of the collections. */
    Catalog(
            NavigableMap<String, Long> schemas,
            ObjectGraph graph,
            long lastObjectId,
            SortedMap<String, String> properties,
            SortedMap<String, PublicationDef> publications,
            AddressMap<String> comments,
            AccessControl access,
            ChangeStreams streams) {
        this.streams = streams;
        this.publications = Collections.unmodifiableSortedMap(publications);
        this.properties = Collections.unmodifiableSortedMap(properties);
        this.schemas = schemas;
        this.graph = graph;
        String temporary = schemas.ceilingKey(SearchPath.TEMPORARY_ALIAS + "_");
        this.hasTemporarySchemas = temporary != null && SearchPath.isTemporary(temporary);
        this.lastObjectId = lastObjectId;
        this.comments = comments;
        this.access = access;
    }

    /**
     * Returns the result of a change, and reuses it if this is the change that was last applied. A transaction applies
     * each change to check it, to read its own schema and to commit, usually to the same catalog.
     */
    @SuppressWarnings("ReferenceEquality") // Equal changes may hold different versions of a type.
    public Catalog after(Change change) {
        Successor last = successor;
        Catalog result = last != null && last.change == change ? last.result.get() : null;
        if (result == null) {
            result = change.applyTo(this);
            successor = new Successor(change, new WeakReference<>(result));
        }
        return result;
    }

    /** Returns whether a schema is built in. Such schemas are not among {@link #schemas()}. */
    public static boolean isSystemSchema(String schema) {
        return schema.equals(INFORMATION_SCHEMA) || schema.equals(PG_CATALOG);
    }

    /** Returns the catalog of a new database, which contains only the default schema. */
    public static Catalog empty() {
        return new Catalog(
                new TreeMap<>(Map.of(DEFAULT_SCHEMA, 0L)),
                ObjectGraph.of(List.of(), Map.of()),
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                INITIAL_COMMENTS,
                AccessControl.INITIAL,
                ChangeStreams.NONE);
    }

    public SortedSet<String> schemas() {
        return Collections.unmodifiableSortedSet(schemas.navigableKeySet());
    }

    public boolean hasSchema(String name) {
        return schemas.containsKey(name);
    }

    /** Returns the ID of a schema, which a rename preserves. It is 0 for the initial schema and an unknown name. */
    public long schemaId(String schema) {
        return schemas.getOrDefault(schema, 0L);
    }

    /** Returns the address on which a {@code regnamespace} literal depends. A rename does not change it. */
    public ObjectAddress schemaLiteral(String schema) {
        return ObjectAddress.of(ObjectKind.SCHEMA, 0, schemaId(schema));
    }

    @Override
    public List<String> schemasAt(ObjectAddress literal) {
        return schemas.keySet().stream()
                .filter(schema -> schemaLiteral(schema).equals(literal))
                .toList();
    }

    /** Returns all tables in creation order. */
    public Collection<TableDef> tables() {
        List<TableDef> all = tables;
        if (all == null) {
            all = objects(TableDef.class);
            tables = all;
        }
        return all;
    }

    /**
     * Returns the tables that hold the rows of unfinished backfills, change streams and restore points, and the history
     * of migrations. They are stored like other tables, but are not schema objects.
     */
    public List<TableDef> shadows() {
        return graph.shadows().values();
    }

    /** Returns a copy with a shadow table added. {@link #withoutObject} removes it. */
    public Catalog withShadow(TableDef table) {
        return new Catalog(
                schemas,
                graph.withShadow(table),
                table.id() < ChangeStreams.FIRST_RETAINED_ID ? Math.max(lastObjectId, table.id()) : lastObjectId,
                properties,
                publications,
                comments,
                access,
                streams);
    }

    /** Returns the ID of the shadow table that holds the history of migrations, or 0 if there has been none. */
    public long historyId() {
        return graph.migrations().historyId();
    }

    /** Returns the restore points in commit order, including any that have expired but are not released yet. */
    public List<RestorePoint> restorePoints() {
        return graph.migrations().points();
    }

    /** Returns whether a restore point keeps the rows of a table. */
    public boolean hasRestorePoint(long tableId) {
        KeyWatchers watchers = graph.migrations().watchers();
        return watchers != null && watchers.isKept(tableId);
    }

    /** Returns whether a table has one of the {@link RestorePoint#parents} of a restore point. */
    public boolean isParentInRestorePoint(long tableId) {
        KeyWatchers watchers = graph.migrations().watchers();
        return watchers != null && watchers.isParent(tableId);
    }

    /** Returns the key logs to which the writers of a table report. */
    public KeyWatchers.OfTable keyWatchers(TableDef table) {
        KeyWatchers watchers = graph.migrations().watchers();
        return watchers == null ? new KeyWatchers.OfTable(table, List.of(), List.of()) : watchers.of(table);
    }

    public Catalog withMigrations(long historyId, List<RestorePoint> points) {
        ObjectGraph changed =
                graph.withStorage(graph.shadows(), graph.migrations().with(historyId, List.copyOf(points)));
        // A version without rows has no shadow table, but no other object may get its ID.
        long highestId = points.stream()
                .flatMap(point -> point.tables().stream())
                .mapToLong(table -> Math.max(table.beforeId(), table.afterId()))
                .reduce(lastObjectId, Math::max);
        return new Catalog(schemas, changed, highestId, properties, publications, comments, access, streams);
    }

    /** Returns whether a shadow table holds the history of migrations, or belongs to a restore point. */
    public boolean isOfMigrations(TableDef shadow) {
        return shadow.id() == historyId() || RestorePoint.owns(shadow);
    }

    /** Returns a copy without shadow tables, restore points and the change log. Takes constant time. */
    public Catalog definitionsOnly() {
        return withDefinitions(rest(), graph, comments, access.acls());
    }

    /** Returns a catalog that has only the specified definitions. */
    Catalog withDefinitions(
            CatalogDifference.Rest rest, ObjectGraph objects, AddressMap<String> newComments, AddressMap<Acl> acls) {
        return new Catalog(
                rest.schemas() instanceof NavigableMap<String, Long> sorted ? sorted : new TreeMap<>(rest.schemas()),
                objects.withStorage(IdMap.empty(), ObjectGraph.Migrations.NONE),
                lastObjectId,
                rest.properties(),
                rest.publications(),
                newComments,
                rest.access().withAcls(acls),
                new ChangeStreams(rest.streamed(), 0, 0, false));
    }

    CatalogDifference.Rest rest() {
        return new CatalogDifference.Rest(
                schemas, properties, publications, streams.publications(), access.withAcls(AddressMap.of(Map.of())));
    }

    ObjectGraph graph() {
        return graph;
    }

    AddressMap<String> commentMap() {
        return comments;
    }

    /** Returns a catalog in which queries cannot use the indexes of some tables. Reuses the previous result. */
    public Catalog withUnusableIndexes(Set<Long> tableIds) {
        Map.Entry<Set<Long>, Catalog> known = withoutIndexes;
        if (known == null || !known.getKey().equals(tableIds)) {
            Catalog result = this;
            for (long id : tableIds) {
                result = result.withIndexState(id, IndexState.BUILDING, index -> true);
            }
            known = Map.entry(Set.copyOf(tableIds), result);
            withoutIndexes = known;
        }
        return known.getValue();
    }

    /** Returns the {@link #tables} followed by the {@link #shadows}. */
    public Collection<TableDef> storedTables() {
        return graph.shadows().isEmpty()
                ? tables()
                : Stream.concat(tables().stream(), shadows().stream()).toList();
    }

    /**
     * Returns true only if two catalogs differ in no more than the counters of sequences, publications and the IDs that
     * have been used. Every other object is then the same instance in both. Returns false for two different catalogs if
     * a table has a shadow.
     */
    public boolean hasSameDefinitions(Catalog other) {
        Object own = definitions;
        if (own != other.definitions && !compareDefinitions(other)) {
            return false;
        }
        other.definitions = own; // The next comparison then takes constant time.
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // Equal definitions may hold different versions of a type.
    private boolean compareDefinitions(Catalog other) {
        for (long id : idsNotSharedWith(other)) {
            if (object(id) != other.object(id)
                    && !(object(id) instanceof SequenceDef own
                            && other.object(id) instanceof SequenceDef theirs
                            && own.withCounter(theirs.counterId(), theirs.initialValue())
                                    .equals(theirs))) {
                return false;
            }
        }
        return other.idsNotSharedWith(this).stream().allMatch(id -> object(id) != null)
                && backfillShadows().isEmpty()
                && other.backfillShadows().isEmpty()
                && schemas.equals(other.schemas)
                && properties.equals(other.properties)
                && hasSameCommentsAndPrivileges(other);
    }

    /** Returns the {@link #shadows} of unfinished backfills. */
    public List<TableDef> backfillShadows() {
        return shadows().stream()
                .filter(shadow -> !streams.ownsTable(shadow.id()) && !isOfMigrations(shadow))
                .toList();
    }

    public boolean hasSameCommentsAndPrivileges(Catalog other) {
        return comments.hasSameEntries(other.comments) && access.hasSameEntries(other.access);
    }

    /** Returns the IDs of the objects that another catalog lacks or may define differently. Skips what both share. */
    public List<Long> idsNotSharedWith(Catalog other) {
        return graph.outlines().idsNotIn(other.graph.outlines());
    }

    /** Returns the tables that have a {@linkplain TableJobs#hasAny job}. */
    public List<TableDef> tablesWithJobs() {
        return graph.altered().values();
    }

    public boolean hasDeferrableTriggers() {
        return !graph.deferring().isEmpty();
    }

    @Override
    public @Nullable TableDef table(long id) {
        return object(id) instanceof TableDef table ? table : graph.shadows().get(id);
    }

    public @Nullable TableDef table(ObjectName name) {
        return object(name) instanceof TableDef table ? table : null;
    }

    /** Returns all schema objects in creation order. */
    public List<SchemaObject> objects() {
        List<SchemaObject> all = objects;
        if (all == null) {
            List<SchemaObject> found = new ArrayList<>();
            for (Outline outline : graph.outlines().values()) {
                found.add(outline.object);
            }
            all = List.copyOf(found);
            objects = all;
        }
        return all;
    }

    /** Returns the objects of one class in creation order. */
    public <T extends SchemaObject> List<T> objects(Class<T> type) {
        List<T> found = new ArrayList<>();
        for (SchemaObject object : objects()) {
            if (type.isInstance(object)) {
                found.add(type.cast(object));
            }
        }
        return List.copyOf(found);
    }

    @Override
    public @Nullable SchemaObject object(long id) {
        return graph.object(id);
    }

    /** Returns the table, view, sequence or type with a name, the extension that has such a type, or null. */
    public @Nullable SchemaObject object(ObjectName name) {
        Outline found = graph.find(Namespace.RELATION, name);
        return found == null ? null : found.object;
    }

    /** Returns the name of the array type of a type, which may be built in. */
    public ObjectName arrayTypeOf(ObjectName element) {
        Outline found = graph.find(Namespace.RELATION, element);
        return new ObjectName(
                element.schema(),
                found == null || found.arrayNames.isEmpty()
                        ? ArrayTypeNames.candidate(element.name(), 0)
                        : found.arrayNames.get(
                                ArrayTypeNames.elementsOf(found.object).indexOf(element.name())));
    }

    /** Returns the name of the element type of a user-defined array type, or null. */
    public @Nullable ObjectName elementTypeOf(ObjectName array) {
        Outline found = graph.find(Namespace.ARRAY_TYPE, array);
        return found == null
                ? null
                : new ObjectName(
                        array.schema(),
                        ArrayTypeNames.elementsOf(found.object).get(found.arrayNames.indexOf(array.name())));
    }

    /** Returns the name of a type or array type that keeps an object from moving to another schema, or null. */
    public @Nullable String typeConflictIn(String schema, SchemaObject object) {
        return graph.conflictIn(schema, Objects.requireNonNull(graph.outlines().get(object.id())));
    }

    /** Returns the names of array types by object ID, for the objects in which a conflict has affected one. */
    Map<Long, List<String>> irregularArrayNames() {
        Map<Long, List<String>> found = new TreeMap<>();
        for (Outline outline : graph.outlines().values()) {
            if (!outline.arrayNames.equals(ArrayTypeNames.regular(outline.object))) {
                found.put(outline.object.id(), outline.arrayNames);
            }
        }
        return found;
    }

    /** Returns the objects and parts that have a name, in the creation order of the objects. */
    public List<ObjectAddress> find(Namespace namespace, ObjectName name) {
        return graph.names().get(new Outline.Name(namespace, name));
    }

    /** Returns the functions and procedures with a name, in creation order. */
    public List<RoutineDef> routines(ObjectName name) {
        List<ObjectAddress> found = find(Namespace.ROUTINE, name);
        return found.isEmpty()
                ? List.of()
                : found.stream()
                        .map(address -> (RoutineDef) containerOf(address))
                        .toList();
    }

    /** Returns the installed extensions. */
    public List<ExtensionDef> extensions() {
        List<ExtensionDef> known = extensions;
        if (known == null) {
            List<ObjectAddress> found = find(Namespace.EXTENSION, ExtensionDef.ALL);
            known = found.isEmpty()
                    ? List.of()
                    : found.stream()
                            .map(address -> (ExtensionDef) containerOf(address))
                            .toList();
            extensions = known;
        }
        return known;
    }

    public @Nullable ExtensionDef extension(String name) {
        return object(ExtensionType.idOf(name)) instanceof ExtensionDef found
                        && found.name().name().equals(name)
                ? found
                : null;
    }

    /** Returns the objects of all schemas that have a name or a part with that name, in creation order. */
    public List<SchemaObject> objectsWithName(String name) {
        SortedMap<Long, SchemaObject> found = new TreeMap<>();
        for (String schema : schemas.keySet()) {
            for (Namespace namespace : Namespace.values()) {
                find(namespace, new ObjectName(schema, name))
                        .forEach(address -> found.put(address.id(), containerOf(address)));
            }
        }
        extensions().stream()
                .filter(extension -> namesOf(extension).contains(name))
                .forEach(extension -> found.put(extension.id(), extension)); // They may be in pg_catalog.
        return List.copyOf(found.values());
    }

    /** Returns the names by which {@link #objectsWithName} finds an object. */
    public List<String> namesOf(SchemaObject object) {
        return Objects.requireNonNull(graph.outlines().get(object.id())).names.keySet().stream()
                .map(name -> name.name().name())
                .toList();
    }

    /**
     * Returns the object that has an ID, or that has an index or constraint with that ID. Returns null if none does.
     */
    public @Nullable SchemaObject containerOf(long id) {
        SchemaObject object = object(id);
        List<Long> containers = object == null ? graph.containers().get(id) : List.of();
        return containers.isEmpty() ? object : object(containers.get(0));
    }

    /** Returns the part of an object that has a name, or null. */
    public @Nullable ObjectAddress findPart(long id, Namespace namespace, String name) {
        Outline outline = graph.outlines().get(id);
        return outline == null
                ? null
                : outline.names.get(new Outline.Name(
                        namespace, new ObjectName(outline.object.name().schema(), name)));
    }

    /** Returns the unqualified name of an object or part, or null if it does not exist. */
    public @Nullable String nameOf(ObjectAddress address) {
        if (address.equals(ObjectAddress.DATABASE)) {
            return access.database().name();
        }
        if (address.id() == 0) {
            return !address.namesSchema() || schemas.containsKey(address.name()) ? address.name() : null;
        }
        Outline outline = graph.outlines().get(address.id());
        return outline == null ? null : outline.parts.get(address);
    }

    public boolean contains(ObjectAddress address) {
        return nameOf(address) != null;
    }

    /** Returns the existing schema object that an address denotes or is a part of. */
    public SchemaObject containerOf(ObjectAddress address) {
        return Objects.requireNonNull(object(address.id()));
    }

    /** Returns the columns, defaults, indexes and constraints of a schema object, or nothing for another address. */
    public List<ObjectAddress> partsOf(ObjectAddress address) {
        Outline outline = address.kind().isPart() ? null : graph.outlines().get(address.id());
        return outline == null ? List.of() : List.copyOf(outline.parts.keySet()).subList(1, outline.parts.size());
    }

    /** Returns the dependencies of a schema object and of its parts. */
    public List<Dependency> dependenciesOf(SchemaObject object) {
        return Objects.requireNonNull(graph.outlines().get(object.id())).dependencies.values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the dependencies on an object or part. Those on an object do not include those on its parts. */
    public List<Dependency> dependentsOf(ObjectAddress address) {
        List<Dependency> found = new ArrayList<>();
        for (List<Dependency> dependencies : graph.dependents().get(address)) {
            found.addAll(dependencies);
        }
        if (address.kind() == ObjectKind.SCHEMA
                && schemasAt(schemaLiteral(address.name())).equals(List.of(address.name()))) {
            graph.dependents().get(schemaLiteral(address.name())).forEach(found::addAll);
        }
        TableDef parent = address.equals(ObjectAddress.table(address.id())) ? parentOf(object(address.id())) : null;
        for (ForeignKeyReference key : parent == null ? List.<ForeignKeyReference>of() : referencesToRowsOf(parent)) {
            if (key.table().parentPart(key.key().id()) == null) {
                ObjectAddress constraint = ObjectAddress.of(
                        ObjectKind.CONSTRAINT, key.table().id(), key.key().id());
                found.add(new Dependency(constraint, address, Dependency.Type.NORMAL));
            }
        }
        for (PublicationDef publication : publications.values()) {
            // A publication depends on the table itself, and not on the uses of its row type.
            if (address.kind() == ObjectKind.TABLE
                    && address.name().isEmpty()
                    && publication.tableIds().contains(address.id())) {
                found.add(new Dependency(
                        new ObjectAddress(ObjectKind.PUBLISHED_TABLE, 0, address.id(), publication.name()),
                        address,
                        Dependency.Type.NORMAL));
            }
        }
        return found;
    }

    /** Returns the distinct schema objects that have a normal dependency on an address, in creation order. */
    public List<SchemaObject> usersOf(ObjectAddress address) {
        return graph.dependents().get(address).stream()
                .filter(edges -> edges.stream().anyMatch(edge -> edge.type() == Dependency.Type.NORMAL))
                .map(edges -> containerOf(edges.get(0).dependent()))
                .toList();
    }

    /** Returns the objects that hold a copy of the type or the names of an object or schema. Queries hold none. */
    public List<SchemaObject> embeddersOf(long id) {
        List<SchemaObject> embedders = new ArrayList<>();
        for (long embedder : graph.embedders().get(id)) {
            embedders.add(Objects.requireNonNull(object(embedder)));
        }
        return embedders;
    }

    /** Returns the query of a view or materialized view with the names in this catalog. */
    public String queryOf(SchemaObject view) {
        return Objects.requireNonNull(view.query()).resolve(this).text();
    }

    /** Returns the target of an object's internal dependency, or null. */
    public @Nullable ObjectAddress ownerOf(ObjectAddress address) {
        Outline outline = graph.outlines().get(address.id());
        return outline == null ? null : outline.owners.get(address);
    }

    /** Returns the sequences that the columns of a table own. */
    public List<SequenceDef> sequencesOf(SchemaObject table) {
        List<SequenceDef> owned = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            owned.addAll(sequencesOf(ObjectAddress.column(table, i)));
        }
        return owned;
    }

    private List<SequenceDef> sequencesOf(ObjectAddress column) {
        List<SequenceDef> owned = new ArrayList<>(0);
        for (Dependency dependency : dependentsOf(column)) {
            if (dependency.dependent().kind() == ObjectKind.SEQUENCE) {
                owned.add((SequenceDef) containerOf(dependency.dependent()));
            }
        }
        return owned;
    }

    /** Returns the first sequence that a column owns, or null. A partition's identity column shares its parent's. */
    public @Nullable SequenceDef sequenceOf(SchemaObject table, String column) {
        TableDef parent = parentOf(table);
        return parent != null && table.columns().get(table.ordinalOf(column)).isIdentity()
                ? sequenceOf(parent, column)
                : sequencesOf(ObjectAddress.column(table, column)).stream()
                        .findFirst()
                        .orElse(null);
    }

    public @Nullable String comment(ObjectAddress address) {
        return comments.get(address);
    }

    /** Returns the comments on an object and its parts. ID 0 stands for everything that is not in a schema. */
    public Map<ObjectAddress, String> commentsOf(long id) {
        return comments.entriesOf(id);
    }

    /** Returns all comments. A comment disappears with its object. */
    public Map<ObjectAddress, String> comments() {
        return comments.toMap();
    }

    /** Returns a copy with a comment set, or removed if the text is null. */
    public Catalog withComment(ObjectAddress address, @Nullable String text) {
        AddressMap<String> changed = contains(address) ? comments.with(address, text) : comments;
        return new Catalog(schemas, graph, lastObjectId, properties, publications, changed, access, streams);
    }

    /** Returns whether a table, view, sequence, type, primary key or index prevents reusing the name. */
    public boolean isNameInUse(ObjectName name) {
        return graph.names().first(new Outline.Name(Namespace.RELATION, name)) != null;
    }

    /** Returns the users, owners and privileges. */
    public AccessControl access() {
        return access;
    }

    public Catalog withAccess(AccessControl changed) {
        return new Catalog(
                schemas,
                graph,
                Math.max(lastObjectId, changed.highestUserId()),
                properties,
                publications,
                comments,
                changed,
                streams);
    }

    public Catalog withShared(SharedCatalog changed) {
        return withAccess(access.withShared(changed));
    }

    public boolean hasTemporarySchemas() {
        return hasTemporarySchemas;
    }

    /** Looks up an index. An index that belongs to a foreign key is returned only if no other index has the name. */
    public @Nullable IndexDef index(ObjectName name) {
        IndexDef found = null;
        for (Namespace namespace : List.of(Namespace.RELATION, Namespace.CONSTRAINT)) {
            for (ObjectAddress address : find(namespace, name)) {
                TableDef table = table(address.id());
                for (IndexDef index : table == null ? List.<IndexDef>of() : table.indexes()) {
                    if (!index.isReplacement()
                            && index.name().equals(name.name())
                            && (found == null || (found.isOwnedByForeignKey() && !index.isOwnedByForeignKey()))) {
                        found = index;
                    }
                }
            }
        }
        return found;
    }

    /** Returns one of the tables that have a constraint with the name, or null. */
    public @Nullable TableDef tableOfConstraint(ObjectName name) {
        return find(Namespace.CONSTRAINT, name).stream()
                .flatMap(address -> Stream.ofNullable(table(address.id())))
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<ForeignKeyReference> referencesTo(long tableId) {
        return graph.referencesTo(tableId);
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

    /** Returns the default collation of the database. */
    public Collation collation() {
        return Collation.ofDatabase(property(DatabaseProperty.ICU_LOCALE));
    }

    /** Throws unless the default collation can still change, because no object has copied it. */
    public void requireEmpty(ErrorCode code) {
        if (objects().size() > extensions().size()) {
            throw new TarnException(code, "cannot change the default collation of a database that is not empty")
                    .withHint("Create an empty database with the collation, and restore a dump into it.");
        }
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
        return new Catalog(schemas, graph, lastObjectId, changed, publications, comments, access, streams);
    }

    /** Returns the catalog for a copy of the database, which must not write to the archive of the original. */
    public Catalog withoutArchive() {
        return withProperty(DatabaseProperty.ARCHIVE.name(), null)
                .withProperty(DatabaseProperty.ARCHIVE_OBJECT_STORE.name(), null);
    }

    public ChangeStreams streams() {
        return streams;
    }

    public Catalog withStreams(ChangeStreams changed) {
        long highestId = Math.max(lastObjectId, changed.highestId());
        return new Catalog(schemas, graph, highestId, properties, publications, comments, access, changed);
    }

    /** Returns a table as change streams present it, or null if no publication includes it. */
    public @Nullable StreamedTable published(long tableId) {
        return streams.publications().isEmpty() ? null : published.get(this, tableId);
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
                schemas,
                graph,
                Math.max(lastObjectId, publication.id()),
                properties,
                changed,
                comments,
                access,
                streams);
    }

    public Catalog withoutPublication(String name) {
        SortedMap<String, PublicationDef> changed = new TreeMap<>(publications);
        changed.remove(name);
        return new Catalog(schemas, graph, lastObjectId, properties, changed, comments, access, streams);
    }

    /** Returns a copy that has a schema, for resolving names. */
    public Catalog withSchema(String schema) {
        return withSchema(schema, schemaId(schema));
    }

    public Catalog withSchema(String schema, long id) {
        NavigableMap<String, Long> changed = new TreeMap<>(schemas);
        changed.put(schema, id);
        return new Catalog(
                changed, graph, Math.max(lastObjectId, id), properties, publications, comments, access, streams);
    }

    public Catalog withoutSchema(String schema) {
        NavigableMap<String, Long> changed = new TreeMap<>(schemas);
        changed.remove(schema);
        return new Catalog(changed, graph, lastObjectId, properties, publications, comments, access, streams)
                .pruned(0)
                .withRefreshedEmbedders(schemaId(schema));
    }

    /** Returns a copy with the table added, replacing any with the same ID. */
    public Catalog withTable(TableDef table) {
        return withObject(table);
    }

    /**
     * Returns a copy with an object added, replacing any with the same ID. Definitions embed the types and names that
     * they use, so this also refreshes the copies in the object, and the copies of the object in others.
     */
    public Catalog withObject(SchemaObject object) {
        Outline before = graph.outlines().get(object.id());
        boolean isCurrent = before != null && before.staysSelfContained(object);
        return with(object.id(), isCurrent ? object : refresh(object)).withRefreshedEmbedders(object.id());
    }

    /**
     * Returns a copy with the routines among a job's {@linkplain JobDef.Environment#objects objects}, and with the other
     * objects that this catalog lacks.
     *
     * @param owner the user who owns the added objects and schemas
     */
    public Catalog withJobObjects(List<SchemaObject> carried, long owner) {
        Catalog result = this;
        for (SchemaObject object : carried) {
            boolean isNew = object(object.id()) == null;
            if (object instanceof RoutineDef routine) {
                for (RoutineDef old : routines(routine.name())) {
                    if (old.id() != routine.id() && old.inputOids().equals(routine.inputOids())) {
                        result = result.withoutObject(old.id());
                    }
                }
            } else if (!isNew || (!(object instanceof ExtensionDef) && isNameInUse(object.name()))) {
                continue;
            }
            String schema = object.name().schema();
            if (!result.schemas.containsKey(schema)) {
                result = result.withSchema(schema).withOwner(ObjectAddress.schema(schema), owner);
            }
            result = result.withObject(object);
            result = isNew ? result.withOwner(ObjectAddress.of(object), owner) : result;
        }
        return result;
    }

    /**
     * Returns the ID of the user whose privileges apply to the queries and expressions of an object.
     *
     * @throws TarnException SCHEMA_CHANGED if this catalog lacks the object, whose access control list would name the
     *     built-in administrator
     */
    public long ownerOf(SchemaObject object) {
        if (object(object.id()) == null) {
            throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED, "could not serialize access due to a concurrent schema change")
                    .withDetail("The statement uses the dropped " + object.describe() + ".");
        }
        return access.acl(ObjectAddress.of(object)).owner();
    }

    private Catalog withOwner(ObjectAddress address, long owner) {
        return withAccess(access.withAcl(address, access.acl(address).withOwner(owner)));
    }

    /** Returns a definition with this catalog's types and names, which is the same instance if it has them. */
    private SchemaObject refresh(SchemaObject object) {
        SchemaObject resolved = object.resolve(within(object));
        return (resolved.equals(object) ? object : resolved).withTypes(column -> column.refresh(this));
    }

    private Catalog withRefreshedEmbedders(long id) {
        Catalog changed = this;
        for (long embedder : graph.embedders().get(id)) {
            // The recursion ends, because types cannot embed each other and a refresh renames nothing.
            SchemaObject current = Objects.requireNonNull(changed.object(embedder));
            SchemaObject refreshed = changed.refresh(current);
            changed = refreshed == current ? changed : changed.withObject(refreshed);
        }
        return changed;
    }

    public Catalog withoutObject(long id) {
        return with(id, null);
    }

    private Catalog with(long id, @Nullable SchemaObject object) {
        long highestId = object == null ? lastObjectId : Math.max(lastObjectId, object.highestId());
        ObjectGraph changed = graph.with(id, object);
        TableDef oldParent = parentOf(object(id));
        TableDef newParent = parentOf(object);
        TableDef parent = oldParent == null ? newParent : newParent == null ? oldParent : null;
        if (parent != null) { // The set of partitions is part of the parent's definition.
            PartitionKey key = Objects.requireNonNull(parent.partitionKey()).nextRevision();
            changed = changed.with(
                    parent.id(), parent.toBuilder().partitionKey(key).build());
        }
        return new Catalog(schemas, changed, highestId, properties, publications, comments, access, streams).pruned(id);
    }

    @Override
    public List<TableDef> partitionsOf(TableDef table) {
        List<TableDef> found = new ArrayList<>(0);
        if (table.isPartitioned()) {
            for (List<Dependency> edges : graph.dependents().get(ObjectAddress.of(table))) {
                TableDef other = table(edges.get(0).dependent().id());
                if (other != null
                        && other.partitionBound() != null
                        && other.partitionBound().parentId() == table.id()) {
                    found.add(other);
                }
            }
        }
        return found;
    }

    /** Removes the comments and privileges of the addresses with an ID that no longer exist. */
    private Catalog pruned(long id) {
        return new Catalog(
                schemas,
                graph,
                lastObjectId,
                properties,
                publications,
                comments.retaining(id, this::contains),
                access.retaining(id, this::contains),
                streams);
    }

    /** Returns a copy with the index added to its table, replacing any with the same ID. */
    public Catalog withIndex(IndexDef index) {
        return withTable(requireTable(index.tableId()).withIndex(index));
    }

    /** Returns a catalog in which the selected indexes of a table, if it exists, have the given state. */
    public Catalog withIndexState(long tableId, IndexState state, Predicate<IndexDef> selected) {
        TableDef table = table(tableId);
        if (table == null) {
            return this;
        }
        List<IndexDef> indexes = new ArrayList<>(table.indexes());
        indexes.replaceAll(index -> selected.test(index) ? index.withState(state) : index);
        return indexes.equals(table.indexes())
                ? this
                : withTable(table.toBuilder().indexes(indexes).build());
    }

    /**
     * Returns a copy in which a fully built index is active. A replacement index is removed instead, because the
     * original index takes over its entries, together with their fill or centroids.
     */
    public Catalog withActivatedIndex(IndexDef index) {
        TableDef table = requireTable(index.tableId());
        if (!index.isReplacement()) {
            return withTable(table.withIndex(index.asActive()));
        }
        IndexFill fill = index.shape().fill();
        table = fill == null
                ? table.withCentroids(index.replaces(), index.shape().centroids())
                : table.withIndexFill(index.replaces(), fill.id(), fill.zoneRules());
        return withTable(table.withoutIndex(index.id()));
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

    /** Returns the address of a table or materialized view, even if it has been dropped. */
    public ObjectAddress addressOfTable(long id) {
        TableDef table = table(id);
        return table == null ? ObjectAddress.table(id) : ObjectAddress.of(table);
    }

    @Override
    public TableDef requireTable(long tableId) {
        TableDef table = table(tableId);
        if (table == null) {
            throw new IllegalArgumentException("unknown table ID " + tableId);
        }
        return table;
    }
}
