package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The schemas in which a session looks up unqualified names.
 *
 * @param schemas the entries of {@code search_path}, which need not exist
 * @param temporarySchema the session's temporary schema, or null if the session has never created one
 * @param user the name of the current user, which replaces {@link #USER_ALIAS}
 * @param userId the ID of the current user, which determines the privileges
 */
public record SearchPath(List<String> schemas, @Nullable String temporarySchema, String user, long userId) {
    /** The entry that stands for the schema named after the user. */
    public static final String USER_ALIAS = "$user";
    /** The name by which a session refers to its own temporary schema. */
    public static final String TEMPORARY_ALIAS = "pg_temp";

    public static final SearchPath DEFAULT = of(USER_ALIAS, Catalog.DEFAULT_SCHEMA);

    public SearchPath {
        schemas = List.copyOf(schemas);
    }

    /** Creates a path for the built-in administrator. */
    public SearchPath(List<String> schemas, @Nullable String temporarySchema) {
        this(schemas, temporarySchema, UserDef.BUILT_IN.name(), UserDef.BUILT_IN.id());
    }

    public SearchPath withSchemas(List<String> changed) {
        return new SearchPath(changed, temporarySchema, user, userId);
    }

    public SearchPath withTemporarySchema(@Nullable String changed) {
        return new SearchPath(schemas, changed, user, userId);
    }

    public SearchPath withUser(UserDef changed) {
        return new SearchPath(schemas, temporarySchema, changed.name(), changed.id());
    }

    /** Returns the path for stored SQL, in which no temporary object hides another and no privilege is needed. */
    public SearchPath forStoredSql() {
        return new SearchPath(List.of(Catalog.DEFAULT_SCHEMA, TEMPORARY_ALIAS), temporarySchema);
    }

    public static SearchPath of(String... schemas) {
        return new SearchPath(List.of(schemas), null);
    }

    public static boolean isTemporary(String schema) {
        return schema.startsWith(TEMPORARY_ALIAS + "_");
    }

    /** Returns false for the temporary schemas of other sessions. */
    public boolean canAccess(String schema) {
        return !isTemporary(schema) || schema.equals(temporarySchema);
    }

    /** Replaces {@link #USER_ALIAS} and {@link #TEMPORARY_ALIAS} with the actual schema names. */
    public String expand(String schema) {
        if (schema.equals(USER_ALIAS)) {
            return user;
        }
        return temporarySchema != null && schema.equals(TEMPORARY_ALIAS) ? temporarySchema : schema;
    }

    /** Returns whether an unqualified name can refer to an object of a schema, once that schema exists. */
    public boolean includes(String schema) {
        return Catalog.isSystemSchema(schema)
                || schema.equals(temporarySchema)
                || schemas.stream().anyMatch(listed -> expand(listed).equals(schema));
    }

    /** Returns the schemas to search. The temporary schema comes first unless the path lists it. */
    public List<String> lookupOrder(Catalog catalog) {
        Map.Entry<SearchPath, List<String>> latest = catalog.latestLookupOrder;
        if (latest != null && latest.getKey().equals(this)) {
            return latest.getValue();
        }
        List<String> order = new ArrayList<>(schemas.size() + 1);
        if (temporarySchema != null && !schemas.contains(TEMPORARY_ALIAS)) {
            order.add(temporarySchema);
        }
        for (String listed : schemas) {
            String schema = expand(listed);
            if (isUsable(schema, catalog)) {
                order.add(schema);
            }
        }
        List<String> result = List.copyOf(order);
        catalog.latestLookupOrder = Map.entry(this, result);
        return result;
    }

    /** Returns whether a schema exists and the user may use it. As in PostgreSQL, the search skips any other. */
    private boolean isUsable(String schema, Catalog catalog) {
        return canAccess(schema)
                && (catalog.hasSchema(schema) || Catalog.isSystemSchema(schema))
                && hasUsage(schema, catalog);
    }

    /**
     * Returns whether the user has the USAGE privilege on a schema. If the catalog does not have the user, the result
     * is true, and each execution must check the privilege instead.
     */
    public boolean hasUsage(String schema, Catalog catalog) {
        return catalog.access().user(userId) == null
                || new Authorizer(catalog, userId).hasOnSchema(schema, Privilege.USAGE);
    }

    /** Throws INSUFFICIENT_PRIVILEGE if a name is qualified with an existing schema that the user may not use. */
    public void requireUsage(List<String> name, Catalog catalog) {
        String schema = name.size() < 2 ? null : expand(name.get(name.size() - 2));
        if (schema != null && catalog.hasSchema(schema) && !hasUsage(schema, catalog)) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for schema " + schema);
        }
    }

    /** Returns the first listed schema that exists, in which new objects are created, or null. */
    public @Nullable String currentSchema(Catalog catalog) {
        for (String listed : schemas) {
            if (isUsable(expand(listed), catalog)) {
                return expand(listed);
            }
        }
        return null;
    }
}
