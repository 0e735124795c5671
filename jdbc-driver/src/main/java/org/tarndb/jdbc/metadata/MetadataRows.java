package org.tarndb.jdbc.metadata;

import java.sql.DatabaseMetaData;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.JdbcTypes;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.TableInfo;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** Builders for the results of {@link DatabaseMetaData}. Methods and parameters correspond to that interface. */
public final class MetadataRows {
    private static final Comparator<TableInfo> BY_NAME =
            Comparator.comparing(TableInfo::schema).thenComparing(TableInfo::name);

    private static final List<String> TABLE_TYPES = List.of(
            "MATERIALIZED VIEW",
            "PARTITIONED TABLE",
            "SEQUENCE",
            "TABLE",
            "TEMPORARY SEQUENCE",
            "TEMPORARY TABLE",
            "TEMPORARY VIEW",
            "VIEW");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    private MetadataRows() {}

    /** Returns a result without rows for one of the {@link MetadataColumns} lists. */
    public static Rows empty(String columns) {
        return toRows(columns, List.of());
    }

    public static Rows tableTypes() {
        List<@Nullable Object[]> rows = new ArrayList<>();
        TABLE_TYPES.forEach(type -> rows.add(row(type)));
        return toRows(MetadataColumns.TABLE_TYPES, rows);
    }

    public static Rows catalogs() {
        return toRows(MetadataColumns.CATALOGS, List.<@Nullable Object[]>of(row(TableInfo.CATALOG)));
    }

    public static Rows schemas(Session session, @Nullable String catalog, @Nullable String schemaPattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        Predicate<String> filter = like(schemaPattern);
        for (String schema : session.schemas()) {
            if (matches(catalog, TableInfo.CATALOG) && filter.test(schema)) {
                rows.add(row(schema, TableInfo.CATALOG));
            }
        }
        return toRows(MetadataColumns.SCHEMAS, rows);
    }

    public static Rows tables(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            String @Nullable [] types) {
        List<String> requested = types == null ? TABLE_TYPES : Arrays.asList(types);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table : findByPattern(
                session, session::tableNames, catalog, schemaPattern, tablePattern, requested.contains("VIEW"))) {
            if (requested.contains(table.type())) {
                rows.add(row(
                        TableInfo.CATALOG,
                        table.schema(),
                        table.name(),
                        table.type(),
                        table.comment(),
                        null,
                        null,
                        null,
                        null,
                        null));
            }
        }
        return toRows(MetadataColumns.TABLES, rows, "TABLE_TYPE");
    }

    public static Rows columns(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            @Nullable String columnPattern) {
        Predicate<String> filter = like(columnPattern);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table : findByPattern(session, session::tables, catalog, schemaPattern, tablePattern, true)) {
            for (int i = 0; i < table.columns().size(); i++) {
                TableInfo.Column column = table.columns().get(i);
                if (filter.test(column.name())) {
                    rows.add(columnRow(session, table, column, i + 1));
                }
            }
        }
        return toRows(MetadataColumns.COLUMNS, rows);
    }

    private static @Nullable Object[] columnRow(
            Session session, TableInfo table, TableInfo.Column column, int position) {
        var type = column.type();
        return row(
                TableInfo.CATALOG,
                table.schema(),
                table.name(),
                column.name(),
                column.domain() == null ? JdbcTypes.typeCode(type.kind()) : Types.DISTINCT,
                Objects.requireNonNullElse(column.domain(), session.typeName(type)),
                JdbcTypes.precision(type),
                null,
                JdbcTypes.scale(type),
                JdbcTypes.radix(type),
                column.nullable() ? DatabaseMetaData.columnNullable : DatabaseMetaData.columnNoNulls,
                column.comment(),
                column.defaultSql(),
                null,
                null,
                JdbcTypes.octetLength(type),
                position,
                column.nullable() ? "YES" : "NO",
                null,
                null,
                null,
                column.domain() == null ? null : JdbcTypes.typeCode(type.kind()),
                column.autoIncrement() ? "YES" : "NO",
                column.generated() ? "YES" : "NO");
    }

    /** Lists the domains. */
    public static Rows userDefinedTypes(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String typePattern,
            int @Nullable [] types) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        PreparedSql query = session.prepare(
                "SELECT nspname, typname, pg_catalog.obj_description(t.oid), typbasetype::int FROM pg_catalog.pg_type t JOIN pg_catalog.pg_namespace n ON n.oid = typnamespace WHERE typtype = 'd'");
        boolean requested = matches(catalog, TableInfo.CATALOG)
                && (types == null || Arrays.stream(types).anyMatch(type -> type == Types.DISTINCT));
        try (Rows domains = Objects.requireNonNull(
                session.execute(query, new Parameters(0), 0).rows())) {
            while (requested && domains.next()) {
                @Nullable Object[] domain = domains.toArray();
                SqlType base = TypeOids.builtin(((Number) Objects.requireNonNull(domain[3])).intValue());
                if (like(schemaPattern).test((String) domain[0])
                        && like(typePattern).test((String) domain[1])) {
                    rows.add(row(
                            TableInfo.CATALOG,
                            domain[0],
                            domain[1],
                            null,
                            Types.DISTINCT,
                            domain[2],
                            base == null ? Types.OTHER : JdbcTypes.typeCode(base.kind())));
                }
            }
        }
        return toRows(MetadataColumns.UDTS, rows, "TYPE_SCHEM", "TYPE_NAME");
    }

    public static Rows primaryKeys(
            Session session, @Nullable String catalog, @Nullable String schema, @Nullable String name) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table : findByName(session, catalog, schema, name)) {
            for (TableInfo.Index index : table.indexes()) {
                if (index.primary()) {
                    for (int i = 0; i < index.key().size(); i++) {
                        String column = index.key().get(i).text();
                        rows.add(row(TableInfo.CATALOG, table.schema(), table.name(), column, i + 1, index.name()));
                    }
                }
            }
        }
        return toRows(MetadataColumns.PRIMARY_KEYS, rows, "TABLE_SCHEM", "COLUMN_NAME");
    }

    public static Rows tablePrivileges(
            Session session, @Nullable String catalog, @Nullable String schemaPattern, @Nullable String pattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table : findByPattern(session, session::tables, catalog, schemaPattern, pattern, false)) {
            for (TableInfo.Grant grant :
                    table.grants().stream().filter(own -> own.column() == null).toList()) {
                rows.add(row(
                        TableInfo.CATALOG,
                        table.schema(),
                        table.name(),
                        grant.grantor(),
                        grant.grantee(),
                        grant.privilege(),
                        grant.grantable() ? "YES" : "NO"));
            }
        }
        return toRows(MetadataColumns.TABLE_PRIVILEGES, rows, "TABLE_SCHEM", "TABLE_NAME", "PRIVILEGE");
    }

    public static Rows columnPrivileges(
            Session session,
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String name,
            @Nullable String pattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        Predicate<String> matches = like(pattern);
        for (TableInfo table : findByName(session, catalog, schema, name)) {
            table.columns().stream()
                    .map(TableInfo.Column::name)
                    .filter(matches)
                    .flatMap(column -> TableInfo.Grant.onColumn(table.grants(), column))
                    .forEach(grant -> rows.add(row(
                            TableInfo.CATALOG,
                            table.schema(),
                            table.name(),
                            grant.column(),
                            grant.grantor(),
                            grant.grantee(),
                            grant.privilege(),
                            grant.grantable() ? "YES" : "NO")));
        }
        return toRows(MetadataColumns.COLUMN_PRIVILEGES, rows, "COLUMN_NAME", "PRIVILEGE");
    }

    /** Lists indexes. The cardinality is the table's row count, an upper bound on the number of distinct keys. */
    public static Rows indexInfo(
            Session session,
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String name,
            boolean uniqueOnly) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table : findByName(session, catalog, schema, name)) {
            long rowCount = table.rowCount().getAsLong();
            for (TableInfo.Index index : table.indexes()) {
                if (uniqueOnly && !index.unique()) {
                    continue;
                }
                int type = index.primary()
                        ? DatabaseMetaData.tableIndexClustered
                        : index.method().equals("hash")
                                ? DatabaseMetaData.tableIndexHashed
                                : DatabaseMetaData.tableIndexOther;
                for (int i = 0; i < index.key().size(); i++) {
                    TableInfo.KeyPart part = index.key().get(i);
                    rows.add(row(
                            TableInfo.CATALOG,
                            table.schema(),
                            table.name(),
                            !index.unique(),
                            null,
                            index.name(),
                            type,
                            i + 1,
                            part.text(),
                            !index.method().equals("btree") ? null : part.descending() ? "D" : "A",
                            rowCount,
                            0L,
                            index.predicate()));
                }
            }
        }
        return toRows(MetadataColumns.INDEX_INFO, rows, "NON_UNIQUE", "TYPE", "INDEX_NAME");
    }

    public static Rows bestRowIdentifier(
            Session session,
            @Nullable String catalog,
            @Nullable String schema,
            @Nullable String name,
            boolean allowNullable) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table : findByName(session, catalog, schema, name)) {
            for (TableInfo.Column column : identifyingColumns(table, allowNullable)) {
                SqlType type = column.type();
                rows.add(row(
                        DatabaseMetaData.bestRowSession,
                        column.name(),
                        JdbcTypes.typeCode(type.kind()),
                        session.typeName(type),
                        JdbcTypes.precision(type),
                        null,
                        JdbcTypes.scale(type),
                        DatabaseMetaData.bestRowNotPseudo));
            }
        }
        return toRows(MetadataColumns.BEST_ROW_IDENTIFIER, rows);
    }

    /** Returns the columns of the first unique index that covers all rows and has no expressions. */
    private static List<TableInfo.Column> identifyingColumns(TableInfo table, boolean allowNullable) {
        for (TableInfo.Index index : table.indexes()) {
            List<TableInfo.Column> columns = new ArrayList<>();
            for (TableInfo.KeyPart part : index.key()) {
                TableInfo.Column column = part.column();
                if (column != null && (allowNullable || !column.nullable())) {
                    columns.add(column);
                }
            }
            if (index.unique()
                    && index.predicate() == null
                    && columns.size() == index.key().size()) {
                return columns;
            }
        }
        return List.of();
    }

    // Functions

    public static Rows functions(
            Session session, @Nullable String catalog, @Nullable String schemaPattern, @Nullable String pattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (FunctionInfo function : findRoutines(session, catalog, schemaPattern, pattern, false)) {
            int type =
                    function.returnsRows() ? DatabaseMetaData.functionReturnsTable : DatabaseMetaData.functionNoTable;
            rows.add(row(
                    TableInfo.CATALOG,
                    function.schema(),
                    function.name(),
                    function.description(),
                    type,
                    function.specificName()));
        }
        return toRows(MetadataColumns.FUNCTIONS, rows);
    }

    public static Rows functionColumns(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String pattern,
            @Nullable String columnPattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (FunctionInfo function : findRoutines(session, catalog, schemaPattern, pattern, false)) {
            if (!function.returnsRows()) {
                rows.add(functionColumn(function, function.results().get(0), DatabaseMetaData.functionReturn, 0));
            }
            for (int i = 0; i < function.parameters().size(); i++) {
                FunctionInfo.Value value = function.parameters().get(i);
                int role = !value.output()
                        ? DatabaseMetaData.functionColumnIn
                        : value.input() ? DatabaseMetaData.functionColumnInOut : DatabaseMetaData.functionColumnOut;
                rows.add(functionColumn(function, value, role, i + 1));
            }
            for (int i = 0; function.returnsRows() && i < function.results().size(); i++) {
                rows.add(functionColumn(
                        function, function.results().get(i), DatabaseMetaData.functionColumnResult, i + 1));
            }
        }
        Predicate<String> names = like(columnPattern);
        rows.removeIf(row -> !names.test(String.valueOf(row[3])));
        return toRows(MetadataColumns.FUNCTION_COLUMNS, rows);
    }

    private static @Nullable Object[] functionColumn(
            FunctionInfo function, FunctionInfo.Value value, int role, int position) {
        SqlType type = Objects.requireNonNullElse(value.type(), SqlType.UNKNOWN);
        String name = Objects.requireNonNullElse(
                value.name(),
                position == 0 || role == DatabaseMetaData.functionColumnResult ? "returnValue" : "$" + position);
        return row(
                TableInfo.CATALOG,
                function.schema(),
                function.name(),
                name,
                role,
                value.type() == null ? Types.OTHER : JdbcTypes.typeCode(type.kind()),
                value.typeName(),
                JdbcTypes.precision(type),
                null,
                JdbcTypes.scale(type),
                JdbcTypes.radix(type),
                DatabaseMetaData.functionNullableUnknown,
                null,
                JdbcTypes.octetLength(type),
                position,
                "",
                function.specificName());
    }

    public static Rows procedures(
            Session session, @Nullable String catalog, @Nullable String schemaPattern, @Nullable String pattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (FunctionInfo procedure : findRoutines(session, catalog, schemaPattern, pattern, true)) {
            int type = procedure.parameters().stream().anyMatch(FunctionInfo.Value::output)
                    ? DatabaseMetaData.procedureReturnsResult
                    : DatabaseMetaData.procedureNoResult;
            rows.add(row(
                    TableInfo.CATALOG,
                    procedure.schema(),
                    procedure.name(),
                    null,
                    null,
                    null,
                    procedure.description(),
                    type,
                    procedure.specificName()));
        }
        return toRows(MetadataColumns.PROCEDURES, rows);
    }

    public static Rows procedureColumns(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String pattern,
            @Nullable String columnPattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        Predicate<String> names = like(columnPattern);
        for (FunctionInfo procedure : findRoutines(session, catalog, schemaPattern, pattern, true)) {
            for (int i = 0; i < procedure.parameters().size(); i++) {
                FunctionInfo.Value value = procedure.parameters().get(i);
                int role = !value.output()
                        ? DatabaseMetaData.procedureColumnIn
                        : value.input() ? DatabaseMetaData.procedureColumnInOut : DatabaseMetaData.procedureColumnOut;
                List<@Nullable Object> row =
                        new ArrayList<>(Arrays.asList(functionColumn(procedure, value, role, i + 1)));
                row.addAll(13, Collections.nCopies(3, null)); // COLUMN_DEF, SQL_DATA_TYPE and SQL_DATETIME_SUB
                if (names.test(String.valueOf(row.get(3)))) {
                    rows.add(row.toArray());
                }
            }
        }
        return toRows(MetadataColumns.PROCEDURE_COLUMNS, rows);
    }

    private static List<FunctionInfo> findRoutines(
            Session session,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String pattern,
            boolean procedures) {
        if (!matches(catalog, TableInfo.CATALOG)) {
            return List.of();
        }
        Predicate<String> schemas = like(schemaPattern);
        Predicate<String> names = like(pattern);
        return session.functions().stream()
                .filter(found ->
                        found.procedure() == procedures && schemas.test(found.schema()) && names.test(found.name()))
                .sorted(Comparator.comparing(FunctionInfo::schema).thenComparing(FunctionInfo::specificName))
                .toList();
    }

    // Foreign keys

    public static Rows importedKeys(Session session, TableInfo.Filter referencing) {
        return toRows(
                MetadataColumns.FOREIGN_KEYS,
                foreignKeys(session, TableInfo.Filter.ALL, referencing),
                "PKTABLE_SCHEM",
                "PKTABLE_NAME",
                "FK_NAME");
    }

    public static Rows exportedKeys(Session session, TableInfo.Filter referenced) {
        return crossReference(session, referenced, TableInfo.Filter.ALL);
    }

    public static Rows crossReference(Session session, TableInfo.Filter referenced, TableInfo.Filter referencing) {
        return toRows(
                MetadataColumns.FOREIGN_KEYS,
                foreignKeys(session, referenced, referencing),
                "FKTABLE_SCHEM",
                "FKTABLE_NAME",
                "FK_NAME");
    }

    private static List<@Nullable Object[]> foreignKeys(
            Session session, TableInfo.Filter referenced, TableInfo.Filter referencing) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableInfo table :
                referencing.exactName() == null ? session.tablesReferencing(referenced) : session.tables(referencing)) {
            for (TableInfo.ForeignKey key : table.foreignKeys()) {
                if (!referencing.condition().test(table.schema(), table.name())
                        || !referenced.condition().test(key.referencedSchema(), key.referencedTable())) {
                    continue;
                }
                for (int i = 0; i < key.columns().size(); i++) {
                    rows.add(row(
                            TableInfo.CATALOG,
                            key.referencedSchema(),
                            key.referencedTable(),
                            key.referencedColumns().get(i),
                            TableInfo.CATALOG,
                            table.schema(),
                            table.name(),
                            key.columns().get(i),
                            i + 1,
                            ruleCode(key.onUpdate()),
                            ruleCode(key.onDelete()),
                            key.name(),
                            key.referencedKey(),
                            deferrability(key)));
                }
            }
        }
        return rows;
    }

    private static int ruleCode(String action) {
        return switch (action) {
            case "NO ACTION" -> DatabaseMetaData.importedKeyNoAction;
            case "RESTRICT" -> DatabaseMetaData.importedKeyRestrict;
            case "CASCADE" -> DatabaseMetaData.importedKeyCascade;
            case "SET NULL" -> DatabaseMetaData.importedKeySetNull;
            case "SET DEFAULT" -> DatabaseMetaData.importedKeySetDefault;
            default -> throw new IllegalArgumentException("unknown referential action: " + action);
        };
    }

    private static int deferrability(TableInfo.ForeignKey key) {
        if (!key.deferrable()) {
            return DatabaseMetaData.importedKeyNotDeferrable;
        }
        return key.initiallyDeferred()
                ? DatabaseMetaData.importedKeyInitiallyDeferred
                : DatabaseMetaData.importedKeyInitiallyImmediate;
    }

    // Name matching

    /** Returns a filter on a table's exact schema and name. A null argument matches everything. */
    public static TableInfo.Filter tableFilter(
            @Nullable String catalog, @Nullable String schema, @Nullable String name) {
        return new TableInfo.Filter(
                name,
                (tableSchema, tableName) -> matches(catalog, TableInfo.CATALOG)
                        && matches(schema, tableSchema)
                        && matches(name, tableName));
    }

    private static boolean matches(@Nullable String requested, String actual) {
        return requested == null || requested.equals(actual);
    }

    private static List<TableInfo> findByName(
            Session session, @Nullable String catalog, @Nullable String schema, @Nullable String name) {
        if (name == null) {
            return List.of();
        }
        return session.tables(tableFilter(catalog, schema, name)).stream()
                .sorted(BY_NAME)
                .toList();
    }

    private static List<TableInfo> findByPattern(
            Session session,
            Function<TableInfo.Filter, List<TableInfo>> source,
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            boolean includeViews) {
        if (!matches(catalog, TableInfo.CATALOG)) {
            return List.of();
        }
        Predicate<String> schemas = like(schemaPattern);
        Predicate<String> names = like(tablePattern);
        TableInfo.Filter filter = new TableInfo.Filter(
                exactMatch(tablePattern), (schema, name) -> names.test(name) && schemas.test(schema));
        List<TableInfo> tables = new ArrayList<>(source.apply(filter));
        if (includeViews && schemas.test(TableInfo.SYSTEM_SCHEMA)) {
            tables.addAll(session.systemViews(filter));
        }
        tables.sort(BY_NAME);
        return tables;
    }

    /** Compiles a case-sensitive LIKE pattern with backslash as its escape. A null pattern matches everything. */
    private static Predicate<String> like(@Nullable String pattern) {
        return pattern == null || pattern.equals("%")
                ? name -> true
                : Pattern.compile(regex(pattern), Pattern.DOTALL).asMatchPredicate();
    }

    /** Returns the only name that a LIKE pattern matches, or null if the pattern has a wildcard. */
    private static @Nullable String exactMatch(@Nullable String pattern) {
        return pattern == null || ESCAPE.matcher(pattern).replaceAll("").chars().anyMatch(c -> c == '%' || c == '_')
                ? null
                : ESCAPE.matcher(pattern).replaceAll("$1");
    }

    private static String regex(String like) {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < like.length(); i++) {
            char c = like.charAt(i);
            if (c == '\\' && i + 1 < like.length()) {
                regex.append(Pattern.quote(like.substring(++i, i + 1)));
            } else if (c == '%') {
                regex.append(".*");
            } else if (c == '_') {
                regex.append('.');
            } else {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        return regex.toString();
    }

    // Result construction

    /** Creates a row, widening integers to the engine's internal representation. */
    private static @Nullable Object[] row(@Nullable Object... values) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof Integer value) {
                values[i] = (long) value;
            }
        }
        return values;
    }

    /** Creates a result that is stably sorted by the text of the {@code orderBy} columns. */
    private static Rows toRows(String columnList, List<@Nullable Object[]> rows, String... orderBy) {
        List<ResultColumn> columns = Arrays.stream(columnList.split(", ", -1))
                .map(column -> ResultColumn.of(column.substring(2), type(column.charAt(0))))
                .toList();
        List<String> labels = columns.stream().map(ResultColumn::label).toList();
        for (int i = orderBy.length - 1; i >= 0; i--) {
            int column = labels.indexOf(orderBy[i]);
            rows.sort(Comparator.comparing((@Nullable Object[] row) -> String.valueOf(row[column])));
        }
        return new ListRows(columns, rows);
    }

    private static SqlType type(char letter) {
        return switch (letter) {
            case 'S' -> SqlType.VARCHAR;
            case 'I' -> SqlType.INTEGER;
            case 'H' -> SqlType.SMALLINT;
            case 'B' -> SqlType.BOOLEAN;
            case 'L' -> SqlType.BIGINT;
            default -> throw new IllegalArgumentException("type " + letter);
        };
    }

    // Types

    /** Lists the column types, ordered by JDBC type code. */
    public static Rows typeInfo() {
        List<@Nullable Object[]> rows = new ArrayList<>();
        BuiltinTypes.all().forEach(type -> rows.add(typeRow(type.kind())));
        rows.sort(Comparator.comparing((@Nullable Object[] row) -> row[1] instanceof Long code ? code : 0L));
        return toRows(MetadataColumns.TYPE_INFO, rows);
    }

    private static @Nullable Object[] typeRow(TypeKind kind) {
        SqlType largest = widestType(kind);
        boolean quoted = !kind.isNumeric() && kind != TypeKind.BOOLEAN;
        return row(
                largest.shortName(),
                JdbcTypes.typeCode(kind),
                JdbcTypes.precision(largest),
                quoted ? literalPrefix(kind) : null,
                quoted ? "'" : null,
                createParameters(kind),
                DatabaseMetaData.typeNullable,
                kind.isCharacter(),
                kind.isCharacter() ? DatabaseMetaData.typeSearchable : DatabaseMetaData.typePredBasic,
                !kind.isNumeric(),
                kind == TypeKind.DECIMAL || kind.isInteger(),
                kind.isInteger(),
                null,
                0,
                kind == TypeKind.DECIMAL ? SqlType.MAX_DECIMAL_PRECISION : JdbcTypes.scale(largest),
                null,
                null,
                JdbcTypes.radix(largest));
    }

    private static SqlType widestType(TypeKind kind) {
        return kind == TypeKind.DECIMAL ? SqlType.decimal(SqlType.MAX_DECIMAL_PRECISION, 0) : SqlType.of(kind);
    }

    private static String literalPrefix(TypeKind kind) {
        return switch (kind) {
            case DATE -> "DATE '";
            case TIME -> "TIME '";
            case TIME_WITH_TIME_ZONE -> "TIME WITH TIME ZONE '";
            case TIMESTAMP -> "TIMESTAMP '";
            case TIMESTAMP_WITH_TIME_ZONE -> "TIMESTAMPTZ '";
            case BYTEA -> "'\\x";
            case INTERVAL -> "INTERVAL '";
            default -> "'";
        };
    }

    private static @Nullable String createParameters(TypeKind kind) {
        return switch (kind) {
            case DECIMAL -> "precision,scale";
            case CHAR, VARCHAR, TEXT -> "length";
            case TIME, TIME_WITH_TIME_ZONE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> "fractional seconds precision";
            default -> null;
        };
    }
}
