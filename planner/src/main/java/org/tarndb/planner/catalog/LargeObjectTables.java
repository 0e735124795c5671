package org.tarndb.planner.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.schema.SchemaEditor;

/**
 * The ordinary tables that hold large objects. A database gets them with its first large object, and catalog queries do
 * not list them. Their names and columns are stored data, and must not change.
 */
public final class LargeObjectTables {
    public static final ObjectName OBJECTS = Catalog.LARGE_OBJECTS;
    public static final ObjectName OIDS = new ObjectName(Catalog.PG_TOAST, "large_object_oid");

    /** The OID of {@code pg_largeobject}. */
    public static final long CLASS_OID = 2613;

    /** The maximum length of a page. Missing pages and bytes are zeros. */
    public static final int PAGE_BYTES = 2048;

    public static final List<Privilege> PRIVILEGES = List.of(Privilege.SELECT, Privilege.UPDATE);

    /** The queries that define system views once the tables exist. */
    public static final Map<String, String> VIEWS = Map.of(
            "pg_largeobject",
            "SELECT oid AS loid, page AS pageno, data FROM pg_toast.large_object_page",
            "pg_largeobject_metadata",
            "SELECT oid, _pg_large_object_owner(owner) AS lomowner,"
                    + " _pg_large_object_acl(owner, roles, privileges) AS lomacl FROM pg_toast.large_object");

    /** The stored letters of SELECT and UPDATE, followed by those with the grant option. */
    private static final String LETTERS = "rwRW";

    private LargeObjectTables() {}

    public static boolean existIn(Catalog catalog) {
        return catalog.hasSchema(Catalog.PG_TOAST);
    }

    public static boolean includes(SchemaObject object) {
        return object.name().schema().equals(Catalog.PG_TOAST);
    }

    /** Creates the tables unless they exist. No default privileges apply to them. */
    public static void create(SchemaEditor schema) {
        if (!schema.tryCreateSchema(Catalog.PG_TOAST, schema.nextId())) {
            return;
        }
        ColumnDef oid = required("oid", SqlType.OID);
        createTable(
                schema,
                OBJECTS.name(),
                List.of(0),
                oid,
                required("size", SqlType.BIGINT),
                required("owner", SqlType.BIGINT),
                new ColumnDef("roles", SqlType.array(SqlType.BIGINT), true, null),
                new ColumnDef("privileges", SqlType.TEXT, true, null));
        createTable(
                schema,
                "large_object_page",
                List.of(0, 1),
                oid,
                required("page", SqlType.INTEGER),
                required("data", SqlType.BYTEA));
        createTable(schema, "large_object_comment", List.of(0), oid, required("description", SqlType.TEXT));
        long first = 16384;
        SequenceOptions options = new SequenceOptions(SqlType.BIGINT, first, 1, first, 0xFFFF_FFFFL, 1, true);
        schema.createObject(id -> new SequenceDef(id, OIDS, options, null, id, first));
    }

    private static ColumnDef required(String name, SqlType type) {
        return new ColumnDef(name, type, false, null);
    }

    private static void createTable(SchemaEditor schema, String name, List<Integer> key, ColumnDef... columns) {
        schema.createTable(new TableSpec(
                new ObjectName(Catalog.PG_TOAST, name), List.of(columns), key, name + "_pkey", List.of()));
    }

    public static void requireOwner(Authorizer user, long oid, Acl acl) {
        if (!user.inherits(acl.owner())) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "must be owner of large object " + oid);
        }
    }

    public static TarnException denied(long oid) {
        return new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for large object " + oid);
    }

    /** Returns the column {@code roles}, which has the IDs of the grantee and the grantor of each privilege. */
    public static @Nullable List<Long> roles(Acl acl) {
        List<Long> roles = new ArrayList<>();
        acl.entries().forEach(entry -> roles.addAll(List.of(entry.grantee(), entry.grantor())));
        return acl.explicit() ? roles : null;
    }

    /** Returns the column {@code privileges}, which has a letter for each privilege. */
    public static @Nullable String letters(Acl acl) {
        StringBuilder letters = new StringBuilder();
        for (Acl.Entry entry : acl.entries()) {
            letters.append(LETTERS.charAt(PRIVILEGES.indexOf(entry.privilege()) + (entry.grantable() ? 2 : 0)));
        }
        return acl.explicit() ? letters.toString() : null;
    }

    /** Decodes a row's privileges. The built-in administrator owns the objects of a role that has been dropped. */
    public static Acl acl(Catalog catalog, long owner, @Nullable Object roles, @Nullable Object letters) {
        List<Acl.Entry> entries = new ArrayList<>();
        if (roles != null && letters instanceof String text) {
            List<?> ids = SqlType.elements(roles);
            for (int i = 0; i < text.length(); i++) {
                int code = LETTERS.indexOf(text.charAt(i));
                entries.add(new Acl.Entry(
                        (Long) ids.get(2 * i), (Long) ids.get(2 * i + 1), PRIVILEGES.get(code % 2), code >= 2));
            }
        } else {
            PRIVILEGES.forEach(privilege -> entries.add(new Acl.Entry(owner, owner, privilege, false)));
        }
        Acl acl = new Acl(owner, entries, roles != null);
        for (long user : acl.users()) {
            if (catalog.access().user(user) == null) {
                acl = user == owner ? acl.withOwner(UserDef.BUILT_IN.id()) : acl.withoutGrantee(user);
            }
        }
        return acl;
    }
}
