package org.tarndb.jdbc.metadata;

import java.sql.DatabaseMetaData;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.JdbcTypes;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The results of {@link DatabaseMetaData} for types and routines, and those that are constant. Methods and parameters
 * correspond to that interface.
 */
public final class MetadataRows {
    private static final List<String> TABLE_TYPES = List.of(
            "MATERIALIZED VIEW",
            "PARTITIONED TABLE",
            "SEQUENCE",
            "TABLE",
            "TEMPORARY SEQUENCE",
            "TEMPORARY TABLE",
            "TEMPORARY VIEW",
            "VIEW");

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
        return toRows(MetadataColumns.CATALOGS, List.<@Nullable Object[]>of(row(Session.CATALOG)));
    }

    // Functions

    public static Rows functions(
            Session session, @Nullable String catalog, @Nullable String schemaPattern, @Nullable String pattern) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (FunctionInfo function : findRoutines(session, catalog, schemaPattern, pattern, false)) {
            int type =
                    function.returnsRows() ? DatabaseMetaData.functionReturnsTable : DatabaseMetaData.functionNoTable;
            rows.add(row(
                    Session.CATALOG,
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
                Session.CATALOG,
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
                    Session.CATALOG,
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
        if (!isOwnCatalog(catalog)) {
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

    // Name matching

    static boolean isOwnCatalog(@Nullable String catalog) {
        return catalog == null || catalog.equals(Session.CATALOG);
    }

    /** Compiles a case-sensitive LIKE pattern with backslash as its escape. A null pattern matches everything. */
    static Predicate<String> like(@Nullable String pattern) {
        return pattern == null || pattern.equals("%")
                ? name -> true
                : Pattern.compile(regex(pattern), Pattern.DOTALL).asMatchPredicate();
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
    static @Nullable Object[] row(@Nullable Object... values) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof Integer value) {
                values[i] = (long) value;
            }
        }
        return values;
    }

    static Rows toRows(String columnList, List<@Nullable Object[]> rows) {
        List<ResultColumn> columns = Arrays.stream(columnList.split(", ", -1))
                .map(column -> ResultColumn.of(column.substring(2), type(column.charAt(0))))
                .toList();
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
