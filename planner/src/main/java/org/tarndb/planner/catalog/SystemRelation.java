package org.tarndb.planner.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;

/**
 * The declaration of a relation of {@code pg_catalog} or {@code information_schema} in {@code system-views.txt}.
 *
 * @param oid PostgreSQL's OID for a catalog, which clients may hard-code, and an arbitrary one for a view
 * @param query the query that computes the rows from other relations, or null
 */
public record SystemRelation(
        long oid,
        String name,
        List<Column> columns,
        SqlType rowType,
        @Nullable String query) {
    /** The first OID that PostgreSQL does not assign permanently. */
    public static final long FIRST_VIEW_OID = 12001;

    private static final int FIRST_ROW_TYPE_OID = 14000;
    private static final String COLLATE_C = " COLLATE C";

    private static final Map<String, SystemRelation> ALL = load();

    private static final Set<String> RESTRICTED = Set.of(
            "pg_authid",
            "pg_config",
            "pg_file_settings",
            "pg_hba_file_rules",
            "pg_ident_file_mappings",
            "pg_largeobject",
            "pg_replication_origin_status",
            "pg_shadow",
            "pg_statistic",
            "pg_statistic_ext_data",
            "pg_user_mapping");

    /** @param constant the value unless it is computed */
    public record Column(
            String name,
            SqlType type,
            DomainDef.@Nullable Use domain,
            boolean nullable,
            @Nullable Object constant) {}

    public static Collection<SystemRelation> all() {
        return ALL.values();
    }

    public static @Nullable SystemRelation find(String name) {
        return ALL.get(name);
    }

    /** Returns whether only administrators may read a system view. */
    public static boolean isRestricted(String name) {
        return RESTRICTED.contains(name)
                || (name.startsWith("tarn_") && !name.startsWith("tarn_job") && !name.equals("tarn_migrations"));
    }

    private static Map<String, SystemRelation> load() {
        String text;
        try (InputStream in = Objects.requireNonNull(SystemRelation.class.getResourceAsStream("system-views.txt"))) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String[]> entries = new LinkedHashMap<>();
        for (String line : text.replace("\r", "").replace("\n    ", " ").split("\n", -1)) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                int colon = line.indexOf(": ");
                int as = line.indexOf(" AS ");
                String head = line.substring(0, colon);
                entries.put(
                        head,
                        as < 0
                                ? new String[] {head, line.substring(colon + 2)}
                                : new String[] {head, line.substring(colon + 2, as), line.substring(as + 4)});
            }
        }
        Map<String, SqlType> types = new HashMap<>(Map.of("anyarray", SystemType.ANYARRAY));
        // Most declarations differ only in the name, so the rest is parsed once.
        Map<String, Column> templates = new HashMap<>();
        Map<String, SystemRelation> relations = new LinkedHashMap<>();
        for (String[] parts : entries.values()) {
            String[] head = parts[0].split(" ", -1);
            String list = parts[1].startsWith("LIKE ")
                    ? Objects.requireNonNull(entries.get(parts[1].substring("LIKE ".length())))[1]
                    : parts[1];
            boolean inCatalog = head.length > 1 || head[0].startsWith("_pg_");
            List<Column> columns = new ArrayList<>();
            List<SqlType.Field> fields = new ArrayList<>();
            for (String declaration : list.split(",", -1)) {
                int space = declaration.indexOf(' ', 1);
                String name = declaration.substring(0, space).strip();
                String rest = declaration.substring(space + 1);
                Column template = templates.computeIfAbsent(inCatalog + rest, key -> column(rest, inCatalog, types));
                columns.add(new Column(name, template.type, template.domain, template.nullable, template.constant));
                fields.add(new SqlType.Field(name, template.type, template.domain));
            }
            SqlType rowType = rowType(head[0], relations.size(), fields);
            types.put(head[0] + "[]", SqlType.array(rowType));
            relations.put(
                    head[0],
                    new SystemRelation(
                            head.length > 1 ? Long.parseLong(head[1]) : FIRST_VIEW_OID + relations.size(),
                            head[0],
                            List.copyOf(columns),
                            rowType,
                            parts.length < 3
                                    ? null
                                    : parts[2].replace("FROM pg_", "FROM pg_catalog.pg_")
                                            .replace("JOIN pg_", "JOIN pg_catalog.pg_")));
        }
        return Collections.unmodifiableMap(relations);
    }

    /** Creates the row type of the relation at a position. Tarn's own views follow the declared relations. */
    static SqlType rowType(String name, int position, List<SqlType.Field> fields) {
        return SqlType.systemRow(name, FIRST_ROW_TYPE_OID + 2 * position, fields);
    }

    /** Returns a column without a name for the part of a declaration that follows the name. */
    private static Column column(String declaration, boolean inCatalog, Map<String, SqlType> types) {
        String[] sides = declaration.split("=", 2);
        String typeName = sides[0].replace(COLLATE_C, "");
        DomainDef domain = SystemDomains.find(new ObjectName(Catalog.INFORMATION_SCHEMA, typeName));
        SqlType type = domain != null
                ? domain.value().type()
                : types.computeIfAbsent(typeName.replace("!", ""), BuiltinTypes::parse);
        if (sides[0].endsWith(COLLATE_C) || (inCatalog && type.baseType().equals(SqlType.TEXT))) {
            type = Collation.C.applyTo(type);
        }
        Object constant = sides.length == 1
                ? null
                : type.kind() == TypeKind.OID_ALIAS ? NamedOid.NONE : type.parse(sides[1], ZoneOffset.UTC);
        return new Column(
                "", type, domain == null ? null : new DomainDef.Use(domain, false), !typeName.endsWith("!"), constant);
    }
}
