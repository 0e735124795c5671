package org.tarndb.planner.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeOids;

/** The types that PostgreSQL's indexes store in place of the indexed values. Tarn only reports them. */
public final class IndexKeyTypes {
    /** A type of an extension, with a pattern for the operator classes that store it. */
    private record GistKey(String extension, String name, int length, String classes) {
        /** Counts down from the last ID of the extension, whose declared types have the first ones. */
        long oid() {
            return TypeOids.ofObject(
                    ExtensionType.idOf(extension) + ExtensionType.IDS_PER_EXTENSION - 1 - GIST_KEYS.indexOf(this));
        }
    }

    private static final List<GistKey> GIST_KEYS = List.of(
            new GistKey("pg_trgm", "gtrgm", -1, "trgm"),
            new GistKey("hstore", "ghstore", -1, "hstore"),
            new GistKey("btree_gist", "gbtreekey2", 2, "bool"),
            new GistKey("btree_gist", "gbtreekey4", 4, "int2"),
            new GistKey("btree_gist", "gbtreekey8", 8, "int4|float4|oid|date|enum"),
            new GistKey("btree_gist", "gbtreekey16", 16, "int8|float8|time.*|inet|macaddr8?|money"),
            new GistKey("btree_gist", "gbtreekey32", 32, "interval|uuid"),
            new GistKey("btree_gist", "gbtreekey_var", -1, "numeric|text|bpchar|name|bytea|(var)?bit"),
            new GistKey("ltree", "ltree_gist", -1, "_?ltree"));

    private IndexKeyTypes() {}

    /** Returns the key types of an extension. They have no values, so another opaque type represents them. */
    static Stream<PgType> of(ExtensionDef extension) {
        return GIST_KEYS.stream()
                .filter(key -> key.extension.equals(extension.name().name()))
                .map(key -> new PgType(
                        key.oid(),
                        new ObjectName(extension.name().schema(), key.name),
                        SystemType.GTSVECTOR,
                        key.length,
                        key.oid() + 1,
                        extension));
    }

    /** Returns the name of the extension that has a key type or its array type, or null. */
    static @Nullable String extensionOf(String typeName) {
        for (GistKey key : GIST_KEYS) {
            if (key.name.equals(typeName.startsWith("_") ? typeName.substring(1) : typeName)) {
                return key.extension;
            }
        }
        return null;
    }

    /** Returns {@code pg_opclass.opckeytype}, or null if a class declares none. */
    public static @Nullable PgType ofClass(IndexMethod method, String name, PgObjects objects) {
        if (method == IndexMethod.GIST && name.startsWith("gist_")) {
            return GIST_KEYS.stream()
                    .filter(key -> name.matches("gist_(" + key.classes + ")_ops"))
                    .findFirst()
                    .map(key -> objects.type(key.oid()))
                    .orElse(null);
        }
        String type = switch (method.sqlName() + " " + name) {
            case "btree name_ops" -> "cstring";
            case "gin array_ops" -> "anyelement";
            case "gin jsonb_ops", "gin tsvector_ops", "gin gin_hstore_ops" -> "text";
            case "gin jsonb_path_ops", "gin gin_trgm_ops" -> "int4";
            case "gist tsvector_ops" -> "gtsvector";
            case "gist tsquery_ops" -> "int8";
            case "gist multirange_ops", "brin range_inclusion_ops" -> "anyrange";
            default -> method == IndexMethod.BRIN ? name.split("_", 2)[0] : null;
        };
        return type == null ? null : objects.type(new ObjectName(Catalog.PG_CATALOG, type));
    }
}
