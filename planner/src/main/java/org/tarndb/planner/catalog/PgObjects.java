package org.tarndb.planner.catalog;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The objects of one catalog with their OIDs. Immutable.
 *
 * <p>An OID is derived from the object ID where there is one. The OIDs of schemas, defaults and enum labels are
 * hashes of their names, so they change with a rename.
 */
public final class PgObjects {
    public static final long DATABASE_OID = 5;
    public static final long PG_CATALOG_OID = 11;
    public static final long PG_CLASS_OID = 1259;
    public static final long PG_CONSTRAINT_OID = 2606;

    public static final long PG_TYPE_OID = 1247;
    private static final long PG_ATTRDEF_OID = 2604;
    private static final long PG_NAMESPACE_OID = 2615;
    public static final long PG_REWRITE_OID = 2618;
    private static final long BUILT_IN_USER_OID = 10;
    private static final long FIRST_SYSTEM_VIEW_OID = 13001;
    private static final long FIRST_HASHED_OID = 1 << 30;
    /** The OIDs that PostgreSQL assigns permanently, which clients may therefore hard-code. */
    private static final Map<String, Long> SYSTEM_OIDS = Map.ofEntries(
            entry("pg_type", PG_TYPE_OID),
            entry("pg_attribute", 1249L),
            entry("pg_proc", 1255L),
            entry("pg_class", PG_CLASS_OID),
            entry("pg_database", 1262L),
            entry("pg_attrdef", PG_ATTRDEF_OID),
            entry("pg_depend", 2608L),
            entry("pg_rewrite", PG_REWRITE_OID),
            entry("pg_constraint", PG_CONSTRAINT_OID),
            entry("pg_namespace", PG_NAMESPACE_OID));

    /** An object as PostgreSQL identifies it: the OID of the view that lists it, its OID, and a column number or 0. */
    public record Location(long classOid, long oid, long column) {}

    public record Description(Location location, String text) {}

    private final Catalog catalog;
    private final Map<String, Long> schemas =
            new TreeMap<>(Map.of(Catalog.PG_CATALOG, PG_CATALOG_OID, Catalog.INFORMATION_SCHEMA, 13000L));
    private final Map<Long, PgRelation> relations = new LinkedHashMap<>();
    private final Map<ObjectName, PgRelation> relationsByName = new HashMap<>();
    private final Map<Long, PgConstraint> constraints = new LinkedHashMap<>();
    private final Map<Long, PgType> types = new LinkedHashMap<>();
    private final Map<ObjectName, PgType> typesByName = new HashMap<>();
    private final Map<List<Long>, Description> descriptions = new LinkedHashMap<>();
    private final Map<Location, ObjectAddress> addresses = new HashMap<>();
    private final Set<Long> hashedOids = new HashSet<>();

    public PgObjects(Catalog catalog, Map<ObjectName, List<ColumnDef>> systemViews) {
        this.catalog = catalog;
        catalog.schemas().forEach(this::addSchema);
        systemViews.forEach((name, columns) -> add(new PgRelation(
                SYSTEM_OIDS.getOrDefault(name.name(), FIRST_SYSTEM_VIEW_OID + relations.size()),
                name,
                columns,
                null,
                null)));
        for (TypeOids.Entry type : TypeOids.entries()) {
            add(new PgType(
                    type.oid(),
                    new ObjectName(Catalog.PG_CATALOG, type.name()),
                    type.type(),
                    type.length(),
                    type.arrayOid(),
                    null,
                    null));
        }
        catalog.objects().forEach(this::addObject);
        catalog.tables().forEach(this::addIndexes);
        catalog.tables().forEach(this::addConstraints);
        Stream.concat(
                        catalog.schemas().stream().map(ObjectAddress::schema),
                        catalog.objects().stream().map(ObjectAddress::of))
                .flatMap(address -> Stream.concat(Stream.of(address), catalog.partsOf(address).stream()))
                .forEach(address -> addresses.put(locate(address), address));
        catalog.comments()
                .forEach((address, text) -> Stream.ofNullable(locate(address))
                        .forEach(location -> descriptions.put(
                                List.of(location.oid, location.column), new Description(location, text))));
    }

    private void addSchema(String name) {
        long oid = name.equals(Catalog.DEFAULT_SCHEMA) ? 2200 : hashedOid(0, name);
        while (!hashedOids.add(oid)) {
            oid++;
        }
        schemas.put(name, oid);
    }

    private void addObject(SchemaObject object) {
        long oid = TypeOids.ofObject(object.id());
        if (object instanceof TypeDef type) {
            add(new PgType(
                    oid,
                    type.name(),
                    type.type(),
                    TypeOids.length(type.type()),
                    TypeOids.of(SqlType.array(type.type())),
                    null,
                    type));
        } else if (object instanceof DomainDef domain) {
            SqlType base = domain.value().type();
            add(new PgType(
                    oid,
                    domain.name(),
                    base,
                    TypeOids.length(base),
                    base.kind() == TypeKind.ARRAY ? 0 : oid + 1,
                    null,
                    domain));
            TableDef table = domain.asTable();
            domain.checks()
                    .forEach(check -> add(new PgConstraint(
                            TypeOids.ofObject(check.id()), check.name(), table, null, null, check, true)));
        } else if (object.kind().isRelation()) {
            add(PgRelation.of(object));
        }
    }

    /** Omits the indexes that Tarn creates for foreign keys, because schema tools would try to drop them. */
    private void addIndexes(TableDef table) {
        if (table.hasPrimaryKey()) {
            addIndex(PgRelation.of(table, table.primaryKeyIndex()));
        }
        table.indexes().stream()
                .filter(index -> !index.isReplacement() && !index.isOwnedByForeignKey())
                .forEach(index -> addIndex(PgRelation.of(table, index)));
    }

    private void addIndex(PgRelation relation) {
        IndexDef index = relation.requireIndex();
        add(relation);

        if (index.constraint() && index.isActive()) {
            add(new PgConstraint(relation.oid() + 1, index.name(), relation.table(), relation, null, null, false));
        }
    }

    private void addConstraints(TableDef table) {
        for (CheckDef check : table.checks()) {
            add(new PgConstraint(TypeOids.ofObject(check.id()), check.name(), table, null, null, check, false));
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            add(new PgConstraint(
                    TypeOids.ofObject(key.id()),
                    key.name(),
                    table,
                    relations.get(PgRelation.indexOid(key.referencedTableId(), key.referencedIndexId())),
                    key,
                    null,
                    false));
        }
    }

    private void add(PgRelation relation) {
        relations.put(relation.oid(), relation);
        relationsByName.put(relation.name(), relation);
    }

    private void add(PgConstraint constraint) {
        constraints.put(constraint.oid(), constraint);
    }

    private void add(PgType type) {
        types.put(type.oid(), type);
        typesByName.put(type.name(), type);
        if (type.arrayOid() != 0) {
            add(type.array());
        }
    }

    /** Returns the identity of an object in {@code pg_catalog}, or null if no view lists it. */
    public @Nullable Location locate(ObjectAddress address) {
        long oid = TypeOids.ofObject(address.id());
        long indexOid = PgRelation.indexOid(address.id(), address.part());
        return switch (address.kind()) {
            case SCHEMA -> new Location(PG_NAMESPACE_OID, schemas.getOrDefault(address.name(), 0L), 0);
            case TYPE -> new Location(PG_TYPE_OID, oid, 0);
            case DEFAULT ->
                types.containsKey(oid)
                        ? new Location(PG_TYPE_OID, oid, 0)
                        : new Location(
                                PG_ATTRDEF_OID, hashedOid(oid, Objects.requireNonNull(catalog.nameOf(address))), 0);
            case INDEX -> relations.containsKey(indexOid) ? new Location(PG_CLASS_OID, indexOid, 0) : null;
            case CONSTRAINT -> {
                long constraint = relations.containsKey(indexOid) ? indexOid + 1 : indexOid;
                yield constraints.containsKey(constraint) ? new Location(PG_CONSTRAINT_OID, constraint, 0) : null;
            }
            case COLUMN -> new Location(PG_CLASS_OID, oid, address.part());
            default -> address.kind().isRelation() ? new Location(PG_CLASS_OID, oid, 0) : null;
        };
    }

    /** Returns the user-defined object at a location, or null. */
    public @Nullable ObjectAddress addressAt(Location location) {
        return addresses.get(location);
    }

    /** Returns an OID for a named part of an object. Collisions are rare but possible. */
    public static long hashedOid(long parent, String name) {
        return FIRST_HASHED_OID + Math.floorMod(parent * 0x9E3779B1L + name.hashCode(), FIRST_HASHED_OID / 2);
    }

    public static long userOid(long userId) {
        return userId == UserDef.BUILT_IN.id() ? BUILT_IN_USER_OID : TypeOids.ofObject(userId);
    }

    public Catalog catalog() {
        return catalog;
    }

    public @Nullable UserDef user(long oid) {
        return catalog.access().users().stream()
                .filter(user -> userOid(user.id()) == oid)
                .findFirst()
                .orElse(null);
    }

    /** Returns the ID of an object's owner. A null object stands for a system object. */
    public long ownerOf(@Nullable SchemaObject object) {
        return object == null
                ? UserDef.BUILT_IN.id()
                : catalog.access().acl(ObjectAddress.of(object)).owner();
    }

    /** Returns an object's privileges in the form {@code grantee=letters/grantor}, or null if it has the default ones. */
    public @Nullable List<String> aclItems(ObjectAddress address) {
        Acl acl = catalog.access().acl(address);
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

    private String aclName(long userId) {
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

    public Stream<PgRelation> relations() {
        return relations.values().stream();
    }

    public Stream<PgRelation> relations(char kind) {
        return relations().filter(relation -> relation.kind() == kind);
    }

    public @Nullable PgRelation relation(long oid) {
        return relations.get(oid);
    }

    public @Nullable PgRelation relation(ObjectName name) {
        return relationsByName.get(name);
    }

    public Stream<PgConstraint> constraints() {
        return constraints.values().stream();
    }

    public @Nullable PgConstraint constraint(long oid) {
        return constraints.get(oid);
    }

    public Stream<PgType> types() {
        return types.values().stream();
    }

    public @Nullable PgType type(long oid) {
        return types.get(oid);
    }

    public @Nullable PgType type(ObjectName name) {
        return typesByName.get(name);
    }

    public Stream<Description> descriptions() {
        return descriptions.values().stream();
    }

    public @Nullable Description description(long oid, long column) {
        return descriptions.get(List.of(oid, column));
    }
}
