package org.tarndb.jdbc.metadata;

import static org.tarndb.jdbc.metadata.MetadataRows.row;
import static org.tarndb.jdbc.metadata.MetadataRows.toRows;

import java.sql.DatabaseMetaData;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.JdbcTypes;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The results of {@link DatabaseMetaData} that come from the system views. Methods and parameters
 * correspond to that interface.
 */
public final class CatalogRows {
    /** The exact name of a table. A null part matches everything. */
    public record TableName(
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String name) {
        public static final TableName ANY = new TableName(null, null, null);
    }

    private static final String CATALOG = "'" + Session.CATALOG + "'";

    /** The join of each relation {@code c} with its schema {@code n}. */
    private static final String RELATIONS =
            "pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace";

    /** The condition that the schema {@code n} is listed. */
    private static final String LISTED =
            "n.nspname NOT IN ('pg_catalog', 'pg_toast') AND NOT pg_catalog.pg_is_other_temp_schema(n.oid)";

    private static final String SCHEMAS = """
            SELECT n.nspname, %s FROM pg_catalog.pg_namespace n WHERE %s""".formatted(CATALOG, LISTED);

    private static final String TABLES = """
            SELECT %s, n.nspname, c.relname,
                CASE WHEN c.relpersistence = 't' THEN 'TEMPORARY ' WHEN c.relkind = 'p' THEN 'PARTITIONED ' ELSE '' END
                    || CASE WHEN c.relkind = 'v' OR n.nspname = 'information_schema' THEN 'VIEW'
                        WHEN c.relkind = 'm' THEN 'MATERIALIZED VIEW' WHEN c.relkind = 'S' THEN 'SEQUENCE'
                        ELSE 'TABLE' END,
                pg_catalog.obj_description(c.oid, 'pg_class'), NULL, NULL, NULL, NULL, NULL
            FROM %s
            WHERE c.relkind IN ('r', 'p', 'v', 'm', 'S') AND %s""".formatted(CATALOG, RELATIONS, LISTED);

    private static final String COLUMNS = """
            SELECT n.nspname, c.relname, a.attname, a.atttypid::int8, a.atttypmod,
                CASE t.typtype WHEN 'd' THEN t.typname END, NOT (a.attnotnull OR t.typnotnull),
                pg_catalog.col_description(c.oid, a.attnum), pg_catalog.pg_get_expr(d.adbin, d.adrelid, true),
                pg_catalog.row_number() OVER (PARTITION BY c.oid ORDER BY a.attnum), a.attidentity <> '',
                a.attgenerated <> ''
            FROM %s
            JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
            JOIN pg_catalog.pg_type t ON t.oid = a.atttypid
            LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
            WHERE c.relkind IN ('r', 'p', 'v', 'm') AND %s""".formatted(RELATIONS, LISTED);

    private static final String DOMAINS = """
            SELECT n.nspname, t.typname, pg_catalog.obj_description(t.oid, 'pg_type'), t.oid::int8
            FROM pg_catalog.pg_type t JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace
            WHERE t.typtype = 'd'""";

    /** The clauses for each key part {@code k} of each finished index. The column {@code a} is null for an expression. */
    private static final String INDEX_KEYS = """
            FROM %s
            JOIN pg_catalog.pg_index i ON i.indrelid = c.oid AND i.indisready
            JOIN pg_catalog.pg_class x ON x.oid = i.indexrelid
            CROSS JOIN pg_catalog.generate_series(1, i.indnkeyatts::int) k
            LEFT JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum = i.indkey[k - 1]
            WHERE %s""".formatted(RELATIONS, LISTED);

    private static final String PRIMARY_KEYS = """
            SELECT %s, n.nspname, c.relname, a.attname, k, x.relname
            %s AND i.indisprimary""".formatted(CATALOG, INDEX_KEYS);

    /** Reads Tarn's own views, because pg_index omits the indexes that belong to foreign keys. */
    private static final String INDEXES = """
            SELECT %s, n.nspname, c.relname, i.is_unique = 'NO', NULL, i.index_name,
                CASE WHEN i.is_primary = 'YES' THEN %s WHEN m.amname = 'hash' THEN %s ELSE %s END,
                k.ordinal_position, coalesce(k.expression, k.column_name::text),
                CASE WHEN m.amname <> 'btree' THEN NULL ELSE pg_catalog.left(k.ordering, 1) END,
                c.reltuples::int8, 0, i.filter_condition
            FROM %s
            JOIN information_schema.indexes i ON i.table_schema = n.nspname AND i.table_name = c.relname
            JOIN information_schema.index_columns k
                ON k.table_schema = n.nspname AND k.table_name = c.relname AND k.index_name = i.index_name
            LEFT JOIN pg_catalog.pg_class x ON x.relnamespace = n.oid AND x.relname = i.index_name AND x.relam <> 0
            LEFT JOIN pg_catalog.pg_am m ON m.oid = x.relam
            WHERE i.state = 'ACTIVE' AND k.is_included = 'NO'""".formatted(
                    CATALOG,
                    DatabaseMetaData.tableIndexClustered,
                    DatabaseMetaData.tableIndexHashed,
                    DatabaseMetaData.tableIndexOther,
                    RELATIONS);

    private static final String UNIQUE_KEYS = """
            SELECT x.oid::int8, a.attname, a.attnotnull, a.atttypid::int8, a.atttypmod
            %s AND i.indisunique AND i.indpred IS NULL AND i.indexprs IS NULL""".formatted(INDEX_KEYS);

    /** Unlike pg_constraint, the information schema omits the keys that are still being added online. */
    private static final String FOREIGN_KEYS = """
            SELECT %1$s, pn.nspname, p.relname, pa.attname, %1$s, n.nspname, c.relname, a.attname, k, %2$s, %3$s,
                f.conname, x.relname, CASE WHEN f.condeferred THEN %4$s WHEN f.condeferrable THEN %5$s ELSE %6$s END
            FROM %7$s
            JOIN pg_catalog.pg_constraint f ON f.conrelid = c.oid AND f.contype = 'f'
            JOIN pg_catalog.pg_class p ON p.oid = f.confrelid
            JOIN pg_catalog.pg_namespace pn ON pn.oid = p.relnamespace
            JOIN pg_catalog.pg_class x ON x.oid = f.conindid
            CROSS JOIN pg_catalog.generate_subscripts(f.conkey, 1) k
            JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum = f.conkey[k]
            JOIN pg_catalog.pg_attribute pa ON pa.attrelid = p.oid AND pa.attnum = f.confkey[k]
            WHERE %8$s AND (f.convalidated OR EXISTS (
                SELECT FROM information_schema.table_constraints t
                WHERE t.table_schema = n.nspname AND t.table_name = c.relname AND t.constraint_name = f.conname))""".formatted(
                    CATALOG,
                    rule("f.confupdtype"),
                    rule("f.confdeltype"),
                    DatabaseMetaData.importedKeyInitiallyDeferred,
                    DatabaseMetaData.importedKeyInitiallyImmediate,
                    DatabaseMetaData.importedKeyNotDeferrable,
                    RELATIONS,
                    LISTED);

    private static final String TABLE_ACL = "coalesce(c.relacl, pg_catalog.acldefault('r', c.relowner))";

    /** The grantor, grantee, privilege and grant option of an entry {@code g} of an access control list. */
    private static final String GRANT = """
            pg_catalog.pg_get_userbyid(g.grantor),
            CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE pg_catalog.pg_get_userbyid(g.grantee) END, g.privilege_type,
            CASE WHEN g.is_grantable OR g.grantee = c.relowner THEN 'YES' ELSE 'NO' END""";

    private static final String TABLE_PRIVILEGES = """
            SELECT %s, n.nspname, c.relname, %s
            FROM %s CROSS JOIN pg_catalog.aclexplode(%s) g
            WHERE c.relkind IN ('r', 'p', 'v', 'm') AND g.privilege_type <> 'MAINTAIN'
                AND n.nspname <> 'information_schema' AND %s""".formatted(CATALOG, GRANT, RELATIONS, TABLE_ACL, LISTED);

    private static final String COLUMN_PRIVILEGES = """
            SELECT DISTINCT %s, n.nspname, c.relname, a.attname, %s
            FROM %s
            JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
            CROSS JOIN pg_catalog.aclexplode(%s || a.attacl) g
            WHERE c.relkind IN ('r', 'p', 'v', 'm') AND g.privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'REFERENCES')
                AND n.nspname <> 'information_schema' AND %s""".formatted(CATALOG, GRANT, RELATIONS, TABLE_ACL, LISTED);

    private CatalogRows() {}

    /** Returns an expression for JDBC's code of a referential action. */
    private static String rule(String action) {
        return "CASE %s WHEN 'r' THEN %s WHEN 'c' THEN %s WHEN 'n' THEN %s WHEN 'd' THEN %s ELSE %s END"
                .formatted(
                        action,
                        DatabaseMetaData.importedKeyRestrict,
                        DatabaseMetaData.importedKeyCascade,
                        DatabaseMetaData.importedKeySetNull,
                        DatabaseMetaData.importedKeySetDefault,
                        DatabaseMetaData.importedKeyNoAction);
    }

    public static Rows schemas(Session session, @Nullable String catalog, @Nullable String schemaPattern) {
        CatalogQuery query = new CatalogQuery(SCHEMAS).inCatalog(catalog).like("n.nspname", schemaPattern);
        return toRows(MetadataColumns.SCHEMAS, query.run(session, "1"));
    }

    public static Rows tables(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            String @Nullable [] types) {
        List<@Nullable Object[]> rows =
                matching(TABLES, catalog, schemaPattern, tablePattern).run(session, "4, 2, 3");
        rows.removeIf(row -> types != null && !Arrays.asList(types).contains((String) row[3]));
        return toRows(MetadataColumns.TABLES, rows);
    }

    public static Rows columns(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            @Nullable String columnPattern) {
        // The query must see all columns to number them.
        Predicate<String> names = MetadataRows.like(columnPattern);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (@Nullable
        Object[] column :
                matching(COLUMNS, catalog, schemaPattern, tablePattern).run(session, "1, 2, a.attnum")) {
            if (names.test((String) column[2])) {
                rows.add(columnRow(session, column));
            }
        }
        return toRows(MetadataColumns.COLUMNS, rows);
    }

    /** Converts a row of {@link #COLUMNS}. */
    private static @Nullable Object[] columnRow(Session session, @Nullable Object[] column) {
        SqlType type = type(session, column[3], column[4]);
        Object domain = column[5];
        boolean nullable = Boolean.TRUE.equals(column[6]);
        Object comment = column[7];
        String defaultSql = (String) column[8];
        Object position = column[9];
        boolean identity = Boolean.TRUE.equals(column[10]);
        boolean generated = Boolean.TRUE.equals(column[11]);
        return row(
                Session.CATALOG,
                column[0],
                column[1],
                column[2],
                domain == null ? JdbcTypes.typeCode(type.kind()) : Types.DISTINCT,
                domain == null ? session.typeName(type) : domain,
                JdbcTypes.precision(type),
                null,
                JdbcTypes.scale(type),
                JdbcTypes.radix(type),
                nullable ? DatabaseMetaData.columnNullable : DatabaseMetaData.columnNoNulls,
                comment,
                defaultSql,
                null,
                null,
                JdbcTypes.octetLength(type),
                position,
                nullable ? "YES" : "NO",
                null,
                null,
                null,
                domain == null ? null : JdbcTypes.typeCode(type.kind()),
                identity || (defaultSql != null && defaultSql.startsWith("nextval(")) ? "YES" : "NO",
                generated ? "YES" : "NO");
    }

    /** Lists the domains. */
    public static Rows userDefinedTypes(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String typePattern,
            int @Nullable [] types) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        if (types == null || Arrays.stream(types).anyMatch(type -> type == Types.DISTINCT)) {
            CatalogQuery query = new CatalogQuery(DOMAINS)
                    .inCatalog(catalog)
                    .like("n.nspname", schemaPattern)
                    .like("t.typname", typePattern);
            for (@Nullable Object[] domain : query.run(session, "1, 2")) {
                int base = JdbcTypes.typeCode(type(session, domain[3], -1L).kind());
                rows.add(row(Session.CATALOG, domain[0], domain[1], null, Types.DISTINCT, domain[2], base));
            }
        }
        return toRows(MetadataColumns.UDTS, rows);
    }

    public static Rows primaryKeys(Session session, TableName table) {
        return toRows(MetadataColumns.PRIMARY_KEYS, ofTable(PRIMARY_KEYS, table).run(session, "2, 4"));
    }

    /** Lists indexes. The cardinality is an estimate of the table's row count. */
    public static Rows indexInfo(Session session, TableName table, boolean uniqueOnly) {
        CatalogQuery query = ofTable(INDEXES, table).where(uniqueOnly ? "i.is_unique = 'YES'" : "true");
        return toRows(MetadataColumns.INDEX_INFO, query.run(session, "4, 7, 6, 2, 8"));
    }

    /** Lists the columns of the first unique index that covers all rows and has no expressions. */
    public static Rows bestRowIdentifier(Session session, TableName table, boolean allowNullable) {
        Map<@Nullable Object, List<@Nullable Object[]>> keys = new LinkedHashMap<>();
        for (@Nullable
        Object[] column : ofTable(UNIQUE_KEYS, table).run(session, "n.nspname, NOT i.indisprimary, x.oid, k")) {
            keys.computeIfAbsent(column[0], index -> new ArrayList<>()).add(column);
        }
        List<@Nullable Object[]> best = keys.values().stream()
                .filter(key -> allowNullable || key.stream().allMatch(column -> Boolean.TRUE.equals(column[2])))
                .findFirst()
                .orElse(List.of());
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (@Nullable Object[] column : best) {
            SqlType type = type(session, column[3], column[4]);
            rows.add(row(
                    DatabaseMetaData.bestRowSession,
                    column[1],
                    JdbcTypes.typeCode(type.kind()),
                    session.typeName(type),
                    JdbcTypes.precision(type),
                    null,
                    JdbcTypes.scale(type),
                    DatabaseMetaData.bestRowNotPseudo));
        }
        return toRows(MetadataColumns.BEST_ROW_IDENTIFIER, rows);
    }

    public static Rows importedKeys(Session session, TableName referencing) {
        return toRows(
                MetadataColumns.FOREIGN_KEYS,
                named(FOREIGN_KEYS, referencing).run(session, "2, 3, f.conname, 6, 7, k"));
    }

    public static Rows crossReference(Session session, TableName referenced, TableName referencing) {
        CatalogQuery query = named(FOREIGN_KEYS, referencing)
                .inCatalog(referenced.catalog)
                .equal("pn.nspname", referenced.schema)
                .equal("p.relname", referenced.name);
        return toRows(MetadataColumns.FOREIGN_KEYS, query.run(session, "6, 7, f.conname, k"));
    }

    public static Rows tablePrivileges(
            Session session, @Nullable String catalog, @Nullable String schemaPattern, @Nullable String tablePattern) {
        CatalogQuery query = matching(TABLE_PRIVILEGES, catalog, schemaPattern, tablePattern);
        return toRows(MetadataColumns.TABLE_PRIVILEGES, query.run(session, "2, 3, 6, 5"));
    }

    public static Rows columnPrivileges(Session session, TableName table, @Nullable String columnPattern) {
        CatalogQuery query = ofTable(COLUMN_PRIVILEGES, table).like("a.attname", columnPattern);
        return toRows(MetadataColumns.COLUMN_PRIVILEGES, query.run(session, "4, 7, 2, 6"));
    }

    private static CatalogQuery matching(
            String sql, @Nullable String catalog, @Nullable String schemaPattern, @Nullable String tablePattern) {
        return new CatalogQuery(sql)
                .inCatalog(catalog)
                .like("n.nspname", schemaPattern)
                .like("c.relname", tablePattern);
    }

    private static CatalogQuery named(String sql, TableName table) {
        return new CatalogQuery(sql)
                .inCatalog(table.catalog)
                .equal("n.nspname", table.schema)
                .equal("c.relname", table.name);
    }

    /** Like {@link #named}, but selects nothing without the table's own name. */
    private static CatalogQuery ofTable(String sql, TableName table) {
        return table.name == null ? named(sql, table).where("false") : named(sql, table);
    }

    private static SqlType type(Session session, @Nullable Object oid, @Nullable Object modifier) {
        SqlType type = session.typeWithOid((Long) Objects.requireNonNull(oid));
        int typmod = ((Long) Objects.requireNonNull(modifier)).intValue();
        return type.kind() == TypeKind.ARRAY && typmod >= 0
                ? SqlType.array(TypeOids.withModifier(type.element(), typmod))
                : TypeOids.withModifier(type, typmod);
    }
}
