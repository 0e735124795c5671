package org.tarndb.planner.catalog;

import static java.util.Map.entry;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The objects of one catalog with their OIDs. They are derived on demand, so a schema change costs nothing here.
 * Thread-safe.
 *
 * <p>An OID is derived from the object ID where there is one. That of a default is derived from its table and
 * column number.
 */
public final class PgObjects {
    /** The pseudo-type that only the signatures of support functions contain. */
    public static final long INTERNAL_OID = 2281;

    public static final long ANY_OID = 2276;

    public static final long PG_CATALOG_OID = 11;
    private static final long PG_DEFAULT_ACL_OID = 826;
    public static final long PG_CLASS_OID = 1259;
    public static final long PG_AUTHID_OID = 1260;
    public static final long PG_DATABASE_OID = 1262;
    public static final long PG_CONSTRAINT_OID = 2606;

    public static final long PG_TYPE_OID = 1247;
    public static final long PG_PROC_OID = 1255;
    private static final long PG_EXTENSION_OID = 3079;
    private static final long PG_COLLATION_OID = 3456;
    private static final long PG_OPERATOR_OID = 2617;
    private static final long PG_STATISTIC_EXT_OID = 3381;
    private static final long PG_ATTRDEF_OID = 2604;
    private static final long PG_NAMESPACE_OID = 2615;
    public static final long PG_REWRITE_OID = 2618;
    public static final long PG_TRIGGER_OID = 2620;
    private static final long PG_POLICY_OID = 3256;
    public static final Location PLPGSQL = new Location(2612, 12000, 0);

    /** The OIDs of the routine languages, by name. */
    public static final Map<String, Long> LANGUAGES = Collections.unmodifiableMap(
            new TreeMap<>(Map.of("internal", 12L, RoutineDef.SQL, 14L, "plpgsql", PLPGSQL.oid())));
    /** Has a built-in OID, so that pg_dump omits it. */
    public static final Location PLPGSQL_EXTENSION = new Location(PG_EXTENSION_OID, 11999, 0);

    private static final long BUILT_IN_USER_OID = 10;
    private static final long FIRST_HASHED_OID = 1 << 30;
    private static final long FIRST_SCHEMA_OID = 0x7000_0000L; // Above all hashed OIDs
    private static final long INITIAL_SCHEMA_OID = 2200;

    private static final long FIRST_OWN_VIEW_OID = 13001;

    /** An object as PostgreSQL identifies it: the OID of the view that lists it, its OID, and a column number or 0. */
    public record Location(long classOid, long oid, long column) {}

    public record Description(Location location, String text) {}

    /** The system views and built-in types, which are the same in every catalog. */
    public static final class BuiltIns {
        private final List<PgRelation> relations = new ArrayList<>();
        private final List<PgType> types = new ArrayList<>();
        /** Each object is listed under its OID and under its name. */
        private final Map<Object, List<PgRelation>> relationsByKey = new HashMap<>();

        private final Map<Object, List<PgType>> typesByKey = new HashMap<>();

        public BuiltIns(Map<ObjectName, List<ColumnDef>> systemViews) {
            Catalog catalog = Catalog.empty();
            systemViews.forEach((name, columns) -> relations.add(new PgRelation(
                    Optional.ofNullable(SystemRelation.find(name.name()))
                            .map(SystemRelation::oid)
                            .orElse(FIRST_OWN_VIEW_OID + relations.size()),
                    name,
                    columns,
                    null,
                    null)));
            for (TypeOids.Entry type : TypeOids.entries()) {
                ObjectName name = new ObjectName(Catalog.PG_CATALOG, type.name());
                types.addAll(withArray(
                        new PgType(type.oid(), name, type.type(), type.length(), type.arrayOid(), null), catalog));
            }
            for (PseudoType type : PseudoType.values()) {
                if (type != PseudoType.RECORD && type != PseudoType.VOID) {
                    types.add(pseudoType(type.oid(), type.sqlName(), type.isArray() || type.isRange() ? -1 : 4));
                }
            }
            types.add(pseudoType(INTERNAL_OID, "internal", 8));
            types.add(pseudoType(ANY_OID, "any", 4));
            SystemDomains.ALL.forEach(domain -> types.addAll(typesOf(domain, catalog)));
            int position = SystemRelation.all().size();
            for (PgRelation view : relations) {
                SystemRelation declared = SystemRelation.find(view.name().name());
                SqlType row = declared != null
                        ? declared.rowType()
                        : SystemRelation.rowType(
                                view.name().name(),
                                position++,
                                view.columns().stream()
                                        .map(column -> new SqlType.Field(column.name(), column.type()))
                                        .toList());
                long oid = TypeOids.of(row);
                types.addAll(
                        withArray(new PgType(oid, view.name(), row, -1, oid + 1, null, null, view.oid()), catalog));
            }
            relationsByKey.putAll(relations.stream().collect(groupingBy(PgRelation::oid)));
            relationsByKey.putAll(
                    relations.stream().collect(groupingBy(view -> view.name().name())));
            typesByKey.putAll(types.stream().collect(groupingBy(PgType::oid)));
            typesByKey.putAll(
                    types.stream().collect(groupingBy(type -> type.name().name())));
        }

        private static PgType pseudoType(long oid, String name, int length) {
            return new PgType(oid, new ObjectName(Catalog.PG_CATALOG, name), SqlType.UNKNOWN, length, 0, null);
        }
    }

    /** Some schema objects with all their parts, and the built-in objects that have an OID or a name. */
    public final class Selection {
        private final List<SchemaObject> objects;
        /** The OID or name of the built-in objects, or null for all. */
        private final @Nullable Object key;

        private Selection(List<SchemaObject> objects, @Nullable Object key) {
            this.objects = LargeObjectTables.existIn(catalog)
                    ? objects.stream()
                            .filter(object -> !LargeObjectTables.includes(object))
                            .toList()
                    : objects;
            this.key = key;
        }

        public Stream<SchemaObject> objects() {
            return objects.stream();
        }

        /** Returns the OID that has made this selection, or null. */
        public @Nullable Long oid() {
            return key instanceof Long oid ? oid : null;
        }

        /** Adds the objects that depend on a selected object or on one of its parts. */
        public Selection withDependents() {
            Stream<SchemaObject> dependents = objects()
                    .flatMap(object -> withParts(ObjectAddress.of(object)))
                    .flatMap(address -> catalog.dependentsOf(address).stream())
                    .flatMap(dependency -> Stream.ofNullable(
                            catalog.object(dependency.dependent().id())));
            return new Selection(distinct(Stream.concat(objects(), dependents)), key);
        }

        public Stream<PgRelation> relations() {
            return listRelations().stream();
        }

        /** Functions call this for each row, and mostly ask for a table rather than for one of its indexes. */
        private @Nullable PgRelation relation(Predicate<PgRelation> test) {
            PgRelation main =
                    objects.isEmpty() || !objects.get(0).kind().isRelation() ? null : PgRelation.of(objects.get(0));
            if (main != null && test.test(main)) {
                return main;
            }
            for (PgRelation relation : listRelations()) {
                if (test.test(relation)) {
                    return relation;
                }
            }
            return null;
        }

        private List<PgRelation> listRelations() {
            BuiltIns system = builtIns.get();
            List<PgRelation> relations = new ArrayList<>(
                    key == null ? system.relations : system.relationsByKey.getOrDefault(key, List.of()));
            objects.forEach(object -> addRelations(object, relations));
            return relations;
        }

        public Stream<PgRelation> relations(char kind) {
            return relations().filter(relation -> relation.kind() == kind);
        }

        public Stream<PgConstraint> constraints() {
            List<DomainDef> system = key instanceof Long oid && isDerivedFromId(oid) ? List.of() : SystemDomains.ALL;
            return Stream.concat(system.stream(), objects()).flatMap(object -> constraintsOf(object).stream());
        }

        public Stream<PgType> types() {
            BuiltIns system = builtIns.get();
            List<PgType> types =
                    new ArrayList<>(key == null ? system.types : system.typesByKey.getOrDefault(key, List.of()));
            objects.forEach(object -> types.addAll(typesOf(object)));
            return types.stream();
        }

        /** Includes the comments on all schemas. */
        public Stream<Description> descriptions() {
            List<Description> descriptions = new ArrayList<>();
            BiConsumer<ObjectAddress, String> add = (address, text) -> {
                Location location = locate(address);
                if (location != null) {
                    descriptions.add(new Description(location, text));
                }
            };
            descriptions.add(
                    new Description(new Location(PG_NAMESPACE_OID, PG_CATALOG_OID, 0), "system catalog schema"));
            catalog.commentsOf(0).forEach(add);
            if (descriptions.stream().noneMatch(found -> found.location.equals(PLPGSQL_EXTENSION))) {
                descriptions.add(new Description(PLPGSQL_EXTENSION, "PL/pgSQL procedural language"));
            }
            objects.forEach(object -> catalog.commentsOf(object.id()).forEach(add));
            return descriptions.stream();
        }
    }

    private final Catalog catalog;
    private final Supplier<BuiltIns> builtIns;
    private final Map<String, Long> schemas =
            new TreeMap<>(Map.of(Catalog.PG_CATALOG, PG_CATALOG_OID, Catalog.INFORMATION_SCHEMA, 13000L));
    /** The result of {@link #addressAt} for each location, once computed. */
    private volatile @Nullable Map<Location, ObjectAddress> addresses;

    /** The index for {@link #withNames}, once computed. */
    private volatile @Nullable NavigableMap<String, List<SchemaObject>> objectsByName;

    public PgObjects(Catalog catalog, Supplier<BuiltIns> builtIns) {
        this.catalog = catalog;
        this.builtIns = builtIns;
        Set<Long> used = new HashSet<>();
        for (String name : catalog.schemas()) {
            long id = catalog.schemaId(name);
            long oid = id == 0 ? INITIAL_SCHEMA_OID : FIRST_SCHEMA_OID + id;
            while (!used.add(oid)) { // Both names exist during a rename.
                oid++;
            }
            schemas.put(name, oid);
        }
    }

    public Selection all() {
        return new Selection(catalog.objects(), null);
    }

    /** Selects the object that has an OID, or whose index, constraint, array type or rule has it. */
    public Selection withOid(long oid) {
        SchemaObject object = catalog.containerOf(TypeOids.objectIdOf(oid));

        return new Selection(object == null ? List.of() : List.of(object), oid);
    }

    /** Selects the objects of all schemas that have a name, or whose index, constraint or array type has it. */
    public Selection withName(String name) {
        List<SchemaObject> objects = catalog.objectsWithName(name);
        if (IndexKeyTypes.extensionOf(name) != null) {
            objects = distinct(Stream.concat(
                    objects.stream(),
                    schemas.keySet().stream()
                            .flatMap(schema ->
                                    withTypeName(new ObjectName(schema, name)).objects())));
        }
        return new Selection(objects, name);
    }

    /**
     * Selects by a range of the names that {@link #withName} finds, and selects all built-in objects.
     *
     * @param start the lower end, which need not be in the range
     */
    public Selection withNames(String start, Predicate<String> inRange) {
        if (start.isEmpty()) { // The pattern starts with a wildcard.
            return all();
        }
        NavigableMap<String, List<SchemaObject>> sorted = objectsByName;
        if (sorted == null) {
            sorted = new TreeMap<>(SqlType.NAME::compare);
            for (SchemaObject object : catalog.objects()) {
                List<String> names = new ArrayList<>(catalog.namesOf(object));
                typesOf(object).forEach(type -> names.add(type.name().name()));

                for (String name : names) {
                    sorted.computeIfAbsent(name, unused -> new ArrayList<>(1)).add(object);
                }
            }
            objectsByName = sorted;
        }
        return new Selection(
                distinct(sorted.tailMap(start, inRange.test(start)).entrySet().stream()
                        .takeWhile(entry -> inRange.test(entry.getKey()))
                        .flatMap(entry -> entry.getValue().stream())),
                null);
    }

    private static List<SchemaObject> distinct(Stream<SchemaObject> objects) {
        Map<Long, SchemaObject> byId = new TreeMap<>();
        objects.forEach(object -> byId.put(object.id(), object));
        return List.copyOf(byId.values());
    }

    private Stream<ObjectAddress> withParts(ObjectAddress address) {
        return Stream.concat(Stream.of(address), catalog.partsOf(address).stream());
    }

    /** Omits the indexes that Tarn creates for foreign keys, because schema tools would try to drop them. */
    private static void addRelations(SchemaObject object, List<PgRelation> relations) {
        if (object.kind().isRelation() || object.hasRowType()) {
            relations.add(PgRelation.of(object));
        }
        if (object instanceof TableDef table) {
            if (table.hasPrimaryKey()) {
                relations.add(PgRelation.of(table, table.primaryKeyIndex()));
            }
            for (IndexDef index : table.indexes()) {
                if (!index.isReplacement() && !index.isOwnedByForeignKey()) {
                    relations.add(PgRelation.of(table, index));
                }
            }
        }
    }

    public List<PgConstraint> constraintsOf(SchemaObject object) {
        List<PgConstraint> constraints = new ArrayList<>();
        boolean onDomain = object instanceof DomainDef;
        if (!((object instanceof DomainDef domain ? domain.asTable() : object) instanceof TableDef table)) {
            return constraints;
        }
        List<PgRelation> relations = new ArrayList<>();
        addRelations(object, relations);
        for (PgRelation relation : relations) {
            IndexDef index = relation.index();
            if (index != null && index.constraint() && index.isActive()) {
                constraints.add(
                        new PgConstraint(relation.oid() + 1, index.name(), table, relation, null, null, false, null));
            }
        }
        for (CheckDef check : table.checks()) {
            constraints.add(new PgConstraint(
                    TypeOids.ofObject(check.id()), check.name(), table, null, null, check, onDomain, null));
        }

        for (ForeignKeyDef key : table.foreignKeys()) {
            PgRelation index = relation(PgRelation.indexOid(key.referencedTableId(), key.referencedIndexId()));
            constraints.add(
                    new PgConstraint(TypeOids.ofObject(key.id()), key.name(), table, index, key, null, false, null));
        }
        for (TriggerDef trigger : table.triggers()) {
            if (trigger.constraintName() != null) {
                constraints.add(new PgConstraint(
                        TypeOids.ofObject(trigger.id()) + 1,
                        trigger.constraintName(),
                        table,
                        null,
                        null,
                        null,
                        false,
                        trigger));
            }
        }
        return constraints;
    }

    /** Returns the OID of the type that an object is or has. */
    public static long typeOid(SchemaObject object) {
        return object.hasRowType() ? TypeOids.ofRowType(object.id()) : TypeOids.ofObject(object.id());
    }

    public List<PgType> typesOf(SchemaObject object) {
        return typesOf(object, catalog);
    }

    private static List<PgType> typesOf(SchemaObject object, Catalog catalog) {
        long oid = typeOid(object);
        if (object instanceof TypeDef || object instanceof RangeTypeDef || object.hasRowType()) {
            SqlType type = object instanceof TypeDef definition
                    ? definition.type()
                    : object instanceof RangeTypeDef range ? range.type() : object.rowType();
            return withArray(
                    new PgType(
                            oid,
                            object.name(),
                            type,
                            TypeOids.length(type),
                            TypeOids.of(SqlType.array(type)),
                            null,
                            object,
                            object.hasRowType() ? TypeOids.ofObject(object.id()) : 0),
                    catalog);
        }
        if (object instanceof ExtensionDef extension) {
            Stream<PgType> declared = extension.types().stream()
                    .map(extension::type)
                    .map(type -> new PgType(
                            TypeOids.of(type),
                            new ObjectName(object.name().schema(), type.shortName()),
                            type,
                            -1,
                            TypeOids.of(SqlType.array(type)),
                            object));
            return Stream.concat(declared, IndexKeyTypes.of(extension))
                    .flatMap(type -> withArray(type, catalog).stream())
                    .toList();
        }
        if (object instanceof DomainDef domain) {
            SqlType base = domain.value().type();
            long arrayOid = base.kind() == TypeKind.ARRAY ? 0 : oid + 1;
            return withArray(new PgType(oid, object.name(), base, TypeOids.length(base), arrayOid, object), catalog);
        }
        return List.of();
    }

    private static List<PgType> withArray(PgType type, Catalog catalog) {
        return type.arrayOid() == 0 ? List.of(type) : List.of(type, type.array(catalog.arrayTypeOf(type.name())));
    }

    /** Returns the identity of an object in {@code pg_catalog}, or null if no view lists it. */
    public @Nullable Location locate(ObjectAddress address) {
        long oid = TypeOids.ofObject(address.id());
        long indexOid = PgRelation.indexOid(address.id(), address.part());
        return switch (address.kind()) {
            case SCHEMA -> {
                String name = address.name().isEmpty()
                        ? catalog.schemasAt(address).stream().findFirst().orElse("")
                        : address.name();
                yield new Location(PG_NAMESPACE_OID, schemas.getOrDefault(name, 0L), 0);
            }
            case EXTENSION ->
                address.name().equals("plpgsql")
                        ? PLPGSQL_EXTENSION
                        : new Location(
                                PG_EXTENSION_OID,
                                address.id() == 0 ? TypeOids.ofObject(ExtensionType.idOf(address.name())) : oid,
                                0);
            case TYPE ->
                new Location(
                        PG_TYPE_OID,
                        catalog.object(address.id()) instanceof CompositeTypeDef
                                ? TypeOids.ofRowType(address.id())
                                : oid,
                        0);
            case COLLATION -> new Location(PG_COLLATION_OID, oid, 0);
            case OPERATOR -> new Location(PG_OPERATOR_OID, oid, 0);
            case STATISTICS -> new Location(PG_STATISTIC_EXT_OID, oid, 0);
            case FUNCTION, PROCEDURE -> new Location(PG_PROC_OID, oid, 0);
            case DEFAULT ->
                catalog.object(address.id()) instanceof DomainDef
                        ? new Location(PG_TYPE_OID, oid, 0)
                        : new Location(PG_ATTRDEF_OID, defaultOid(oid, address.part()), 0);
            case INDEX -> relation(indexOid) != null ? new Location(PG_CLASS_OID, indexOid, 0) : null;
            case CONSTRAINT -> {
                long constraint = relation(indexOid) != null || catalog.contains(address.as(ObjectKind.TRIGGER))
                        ? indexOid + 1
                        : indexOid;
                yield constraint(constraint) != null ? new Location(PG_CONSTRAINT_OID, constraint, 0) : null;
            }
            case DEFAULT_PRIVILEGES -> new Location(PG_DEFAULT_ACL_OID, hashedOid(address.part(), address.name()), 0);
            case TRIGGER -> new Location(PG_TRIGGER_OID, TypeOids.ofObject(address.part()), 0);
            case POLICY -> new Location(PG_POLICY_OID, TypeOids.ofObject(address.part()), 0);
            case COLUMN -> new Location(PG_CLASS_OID, oid, address.part());
            default -> address.kind().isRelation() ? new Location(PG_CLASS_OID, oid, 0) : null;
        };
    }

    /** Returns the user-defined object at a location, or null. */
    public @Nullable ObjectAddress addressAt(Location location) {
        Map<Location, ObjectAddress> all = addresses;
        if (all == null) {
            all = new HashMap<>();
            for (ObjectAddress address : Stream.concat(
                            catalog.schemas().stream().map(ObjectAddress::schema),
                            catalog.objects().stream().map(ObjectAddress::of))
                    .flatMap(this::withParts)
                    .toList()) {
                all.put(locate(address), address);
            }
            addresses = all;
        }
        return all.get(location);
    }

    public static long defaultOid(long relationOid, long columnNumber) {
        return hashedOid(relationOid, "default") + columnNumber;
    }

    /** Returns an OID for a named part of an object. Collisions are rare but possible. */
    public static long hashedOid(long parent, String name) {
        return FIRST_HASHED_OID + Math.floorMod(parent * 0x9E3779B1L + name.hashCode(), FIRST_HASHED_OID / 2);
    }

    /** Returns whether an OID derives from an object ID, rather than being built in or a hash. */
    public static boolean isDerivedFromId(long oid) {
        return TypeOids.objectIdOf(oid) != 0 && oid < FIRST_HASHED_OID;
    }

    public static long userOid(long userId) {
        return userId == UserDef.BUILT_IN.id()
                ? BUILT_IN_USER_OID
                : PredefinedRole.withId(userId) != null ? -userId : TypeOids.ofObject(userId);
    }

    /** Returns the comments on databases and roles. */
    public Stream<Description> sharedDescriptions() {
        return Stream.concat(
                        catalog.access().shared().databases().values().stream()
                                .map(database -> new Description(
                                        new Location(PG_DATABASE_OID, database.oid(), 0), database.comment())),
                        catalog.access().users().stream()
                                .map(user -> new Description(
                                        new Location(PG_AUTHID_OID, userOid(user.id()), 0), user.comment())))
                .filter(description -> !description.text().isEmpty());
    }

    public Catalog catalog() {
        return catalog;
    }

    /** Returns the built-in and the user-defined collations. */
    public Stream<Collation> collations() {
        return Stream.concat(
                Collation.builtIns().stream(),
                catalog.objects(CollationDef.class).stream().map(CollationDef::definition));
    }

    public Optional<Collation> collation(long oid) {
        return collations().filter(collation -> collation.oid() == oid).findFirst();
    }

    /** Returns the users and the predefined roles. */
    public Stream<UserDef> roles() {
        return Stream.concat(
                catalog.access().users().stream(),
                Stream.of(PredefinedRole.values()).map(PredefinedRole::user));
    }

    public @Nullable UserDef user(long oid) {
        return roles().filter(user -> userOid(user.id()) == oid).findFirst().orElse(null);
    }

    /** Returns the ID of an object's owner. A null object stands for a system object. */
    public long ownerOf(@Nullable SchemaObject object) {
        return object == null
                ? UserDef.BUILT_IN.id()
                : catalog.access().acl(ObjectAddress.of(object)).owner();
    }

    /**
     * Returns an object's privileges in the form {@code grantee=letters/grantor}, or null if it has the default ones.
     */
    public @Nullable List<String> aclItems(ObjectAddress address) {
        return aclItems(catalog.access().acl(address));
    }

    public @Nullable List<String> aclItems(Acl acl) {
        Map<List<Long>, Map<Privilege, String>> items = new LinkedHashMap<>();
        for (Acl.Entry entry : acl.entries()) {
            items.computeIfAbsent(List.of(entry.grantee(), entry.grantor()), unused -> new EnumMap<>(Privilege.class))
                    .put(entry.privilege(), entry.privilege().letter() + (entry.grantable() ? "*" : ""));
        }
        List<String> texts = new ArrayList<>();
        items.forEach((users, letters) -> texts.add(
                aclName(users.get(0)) + "=" + String.join("", letters.values()) + "/" + aclName(users.get(1))));
        return acl.explicit() ? texts : null;
    }

    /** Returns the privileges of a system object, given the letters for the administrator and for all users. */
    public List<String> systemAclItems(String own, String common) {
        String owner = aclName(UserDef.BUILT_IN.id());
        return Stream.of(owner + "=" + own, "=" + common)
                .filter(item -> !item.equals("="))
                .map(item -> item + "/" + owner)
                .toList();
    }

    public String aclName(long userId) {
        String name = userId == UserDef.PUBLIC_ID ? "" : catalog.access().nameOf(userId);
        return name.matches("\\w*") ? name : Identifiers.quote(name);
    }

    /** Returns the OIDs of the schemas by name. */
    public Map<String, Long> schemas() {
        return Collections.unmodifiableMap(schemas);
    }

    public @Nullable String schema(long oid) {
        return schemas.entrySet().stream()
                .filter(schema -> schema.getValue() == oid)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    public @Nullable PgRelation relation(long oid) {
        return withOid(oid).relation(relation -> relation.oid() == oid);
    }

    public @Nullable PgRelation relation(ObjectName name) {
        return withRelationName(name).relation(relation -> relation.name().equals(name));
    }

    public @Nullable RoutineDef routine(long oid) {
        return catalog.object(TypeOids.objectIdOf(oid)) instanceof RoutineDef routine
                        && TypeOids.ofObject(routine.id()) == oid
                ? routine
                : null;
    }

    public @Nullable PgConstraint constraint(long oid) {
        return first(withOid(oid).constraints(), constraint -> constraint.oid() == oid);
    }

    public @Nullable PgTrigger trigger(long oid) {
        return first(withOid(oid).objects().flatMap(this::triggersOf), trigger -> trigger.oid() == oid);
    }

    /** Returns an object's triggers, and those by which PostgreSQL would enforce its constraints. */
    public Stream<PgTrigger> triggersOf(SchemaObject object) {
        return Stream.concat(
                PgTrigger.of(object), constraintsOf(object).stream().flatMap(PgTrigger::enforcing));
    }

    public @Nullable PgType type(long oid) {
        List<PgType> builtIn = builtIns.get().typesByKey.get(oid);
        return builtIn != null ? builtIn.get(0) : first(withOid(oid).types(), type -> type.oid() == oid);
    }

    public @Nullable PgType type(ObjectName name) {
        return first(withTypeName(name).types(), found -> found.name().equals(name));
    }

    /** Selects the object that may define a type or an array type. */
    private Selection withTypeName(ObjectName name) {
        ObjectName element = Objects.requireNonNullElse(catalog.elementTypeOf(name), name);
        String extension = IndexKeyTypes.extensionOf(element.name());
        SchemaObject object = catalog.object(element);
        object = object == null && extension != null ? catalog.extension(extension) : object;
        return new Selection(object == null ? List.of() : List.of(object), name.name());
    }

    public @Nullable Description description(long oid, long column) {
        return first(
                withOid(oid).descriptions(), found -> found.location.oid == oid && found.location.column == column);
    }

    private Selection withRelationName(ObjectName name) {
        List<SchemaObject> objects = new ArrayList<>(1);
        catalog.find(Namespace.RELATION, name).forEach(address -> objects.add(catalog.containerOf(address)));
        return new Selection(objects, name.name());
    }

    private static <T> @Nullable T first(Stream<T> items, Predicate<T> test) {
        return items.filter(test).findFirst().orElse(null);
    }
}
