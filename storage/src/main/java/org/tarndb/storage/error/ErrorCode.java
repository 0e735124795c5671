package org.tarndb.storage.error;

/**
 * All error conditions that Tarn reports.
 *
 * <p>Each has a stable JDBC vendor code, a SQLSTATE and a flag that says whether a retry can succeed. SQLSTATEs follow
 * ISO/IEC 9075-2, subclause 24.1, or PostgreSQL where the standard defines none. See docs/reference/errors.md.
 */
public enum ErrorCode {
    // Syntax and names
    SYNTAX_ERROR(1001, "42601", false),
    UNDEFINED_TABLE(1002, "42P01", false),
    UNDEFINED_COLUMN(1003, "42703", false),
    UNDEFINED_OBJECT(1004, "42704", false),
    UNDEFINED_FUNCTION(1005, "42883", false),
    DUPLICATE_TABLE(1006, "42P07", false),
    DUPLICATE_COLUMN(1007, "42701", false),
    DUPLICATE_OBJECT(1008, "42710", false),
    AMBIGUOUS_COLUMN(1009, "42702", false),
    INVALID_DEFINITION(1010, "42611", false),
    INVALID_NAME(1011, "42602", false),
    GROUPING_ERROR(1012, "42803", false),
    DATATYPE_MISMATCH(1013, "42804", false),

    UNDEFINED_SCHEMA(1015, "3F000", false),
    FEATURE_NOT_SUPPORTED(1016, "0A000", false),
    WRONG_OBJECT_TYPE(1017, "42809", false),
    PARAMETER_COUNT(1018, "07001", false),
    /** A query was executed where an update was expected, or vice versa. */
    WRONG_STATEMENT_KIND(1019, "07005", false),
    /** A column or parameter index is out of range. */
    INVALID_INDEX(1020, "07009", false),
    /** The cursor is not positioned on a row. */
    INVALID_CURSOR_STATE(1021, "24000", false),
    INVALID_COLUMN_REFERENCE(1080, "42P10", false),
    DUPLICATE_ALIAS(1081, "42712", false),
    AMBIGUOUS_ALIAS(1082, "42P09", false),
    WINDOWING_ERROR(1083, "42P20", false),
    INVALID_RECURSION(1084, "42P19", false),
    INDETERMINATE_DATATYPE(1085, "42P18", false),
    COLLATION_MISMATCH(1075, "42P21", false),
    INDETERMINATE_COLLATION(1076, "42P22", false),
    COLLATION_VERSION_MISMATCH(1077, "55000", false),
    NAME_TOO_LONG(1078, "42622", false),
    INVALID_OFFSET(1086, "2201X", false),
    /** The user lacks a privilege, or the external-access policy denies a location or a store. */
    INSUFFICIENT_PRIVILEGE(1090, "42501", false),
    INVALID_GRANT_OPERATION(1091, "0LP01", false),
    INVALID_AUTHORIZATION(1092, "28000", false),
    UNDEFINED_DATABASE(1093, "3D000", false),
    DUPLICATE_DATABASE(1094, "42P04", false),
    AMBIGUOUS_PARAMETER(1097, "42P08", false),
    UNDEFINED_PARAMETER(1070, "42P02", false),
    STATEMENT_TOO_COMPLEX(1071, "54001", false),

    // Values
    STRING_TOO_LONG(1101, "22001", false),
    NUMERIC_OUT_OF_RANGE(1102, "22003", false),
    INVALID_DATETIME(1103, "22007", false),
    DATETIME_OVERFLOW(1104, "22008", false),
    DIVISION_BY_ZERO(1195, "22012", false), // HikariCP closes a connection after the codes 1105 and 2399.
    INVALID_CAST(1106, "22018", false),
    INVALID_TEXT_REPRESENTATION(1180, "22P02", false),
    INVALID_BINARY_REPRESENTATION(1190, "22P03", false),
    CANNOT_COERCE(1181, "42846", false),
    INTERVAL_FIELD_OVERFLOW(1182, "22015", false),
    INVALID_TIME_ZONE_DISPLACEMENT(1183, "22009", false),
    UNTRANSLATABLE_CHARACTER(1184, "22P05", false),
    INVALID_ESCAPE(1107, "22025", false),
    INVALID_PARAMETER_VALUE(1108, "22023", false),
    SUBSTRING_ERROR(1109, "22011", false),
    INVALID_ARGUMENT_FOR_POWER(1140, "2201F", false),
    INVALID_ARGUMENT_FOR_WIDTH_BUCKET(1141, "2201G", false),
    INVALID_USE_OF_ESCAPE_CHARACTER(1142, "2200C", false),
    ZERO_LENGTH_STRING(1150, "2200F", false),
    NULL_VALUE_NOT_ALLOWED(1143, "22004", false),
    ARRAY_SUBSCRIPT_ERROR(1144, "2202E", false),
    STRING_LENGTH_MISMATCH(1191, "22026", false),
    DATA_EXCEPTION(1160, "22000", false),
    AMBIGUOUS_FUNCTION(1145, "42725", false),
    EXTERNAL_ROUTINE_FAILED(1146, "38000", false),
    CHARACTER_NOT_IN_REPERTOIRE(1072, "22021", false),
    INVALID_LIMIT(1110, "2201W", false),
    MORE_THAN_ONE_ROW(1111, "21000", false),
    INVALID_ARGUMENT_FOR_FUNCTION(1112, "2201E", false),
    INVALID_REGULAR_EXPRESSION(1113, "2201B", false),
    INVALID_FRAME_OFFSET(1172, "22013", false),
    INVALID_ARGUMENT_FOR_NTILE(1173, "22014", false),
    INVALID_ARGUMENT_FOR_NTH_VALUE(1174, "22016", false),

    // SQL/JSON
    DUPLICATE_JSON_KEY(1800, "22030", false),
    INVALID_JSON_DATETIME(1801, "22031", false),
    INVALID_JSON_SUBSCRIPT(1802, "22033", false),
    MORE_THAN_ONE_JSON_ITEM(1803, "22034", false),
    NO_JSON_ITEM(1804, "22035", false),
    NON_NUMERIC_JSON_ITEM(1805, "22036", false),
    SINGLETON_JSON_ITEM_REQUIRED(1806, "22038", false),
    JSON_ARRAY_NOT_FOUND(1807, "22039", false),
    JSON_MEMBER_NOT_FOUND(1808, "2203A", false),
    JSON_NUMBER_NOT_FOUND(1809, "2203B", false),
    JSON_OBJECT_NOT_FOUND(1810, "2203C", false),
    JSON_SCALAR_REQUIRED(1811, "2203F", false),

    // Constraints
    NOT_NULL_VIOLATION(1201, "23502", false),
    FOREIGN_KEY_VIOLATION(1202, "23503", false),
    UNIQUE_VIOLATION(1203, "23505", false),
    CHECK_VIOLATION(1204, "23514", false),
    /** The referenced columns are not a unique key or do not match the referencing columns. */
    INVALID_FOREIGN_KEY(1205, "42830", false),
    /** The object cannot be dropped without CASCADE because other objects depend on it. */
    DEPENDENT_OBJECTS(1206, "2BP01", false),
    RESTRICT_VIOLATION(1207, "23001", false),
    TRIGGERED_DATA_CHANGE(1208, "27000", false),
    TRIGGER_PROTOCOL_VIOLATED(1209, "39P01", false),
    EXCLUSION_VIOLATION(1210, "23P01", false),
    EXTERNAL_ROUTINE_INVOCATION(1219, "39000", false),
    CHECK_OPTION_VIOLATION(1220, "44000", false),
    /** A value was supplied for a generated column or for an identity column that is GENERATED ALWAYS. */
    GENERATED_ALWAYS(1250, "428C9", false),
    SEQUENCE_LIMIT_EXCEEDED(1251, "2200H", false),
    DUPLICATE_SCHEMA(1252, "42P06", false),
    INVALID_TABLE_DEFINITION(1253, "42P16", false),
    INVALID_OBJECT_DEFINITION(1254, "42P17", false),
    RESERVED_NAME(1255, "42939", false),
    READ_ONLY_PARAMETER(1256, "55P02", false),

    // Transactions and sessions
    SERIALIZATION_FAILURE(1301, "40001", true),
    DEADLOCK_DETECTED(1302, "40P01", true),
    /** A prepared transaction that this transaction depends on was rolled back. */
    DEPENDENCY_ROLLED_BACK(1303, "40001", true),
    /** The journal rejected the prepared transaction. */
    COMMIT_ROLLED_BACK(1304, "40000", true),
    LOCK_TIMEOUT(1305, "55P03", true),
    QUERY_CANCELED(1306, "57014", false),
    QUERY_TIMEOUT(1307, "57014", false),
    TRANSACTION_ABORTED(1308, "25P02", false),
    ACTIVE_TRANSACTION(1309, "25001", false),
    READ_ONLY_TRANSACTION(1310, "25006", false),
    INVALID_SAVEPOINT(1311, "3B001", false),
    NO_ACTIVE_TRANSACTION(1312, "25P01", false),
    DUPLICATE_PREPARED_STATEMENT(1360, "42P05", false),
    UNDEFINED_PREPARED_STATEMENT(1361, "26000", false),
    DUPLICATE_CURSOR(1362, "42P03", false),
    UNDEFINED_CURSOR(1363, "34000", false),
    RESULT_TYPE_CHANGED(1364, "0A000", false),
    OBJECT_IN_USE(1313, "55006", true),
    /** A table or index changed after the statement was planned. */
    SCHEMA_CHANGED(1314, "40001", true),
    INDEX_BUILD_CANCELED(1315, "57014", false),
    OBJECT_NOT_IN_STATE(1316, "55000", false),
    /** A write cannot proceed until a migration has committed or rolled back. */
    MIGRATION_CONFLICT(1317, "40001", true),
    /** Other DDL has invalidated an earlier data statement of a migration, so the whole migration must be repeated. */
    BACKFILL_OUTDATED(1318, "40001", true),
    /** The version requested with AS OF is no longer retained or not yet confirmed. */
    VERSION_NOT_AVAILABLE(1341, "72000", false),
    /** A lock requested with NOWAIT is held by another transaction. */
    LOCK_NOT_AVAILABLE(1331, "55P03", true),

    // Connections and databases
    CONNECTION_CLOSED(1401, "08003", false),
    CANNOT_CONNECT(1402, "08001", true),
    INVALID_URL(1403, "08001", false),
    INVALID_PROPERTY(1404, "08001", false),
    DATABASE_IN_USE(1405, "08001", true),
    /** The key is wrong or missing, or the database or backup is not encrypted. */
    INVALID_ENCRYPTION_KEY(1409, "28000", false),
    /** The template of a fork is not an open in-memory database. */
    UNDEFINED_TEMPLATE(1470, "3D000", false),
    DATABASE_CLOSED(1406, "08006", true),
    /** The commit may or may not have succeeded. Check its outcome before retrying. */
    OUTCOME_UNKNOWN(1407, "08007", false),
    PROTOCOL_VIOLATION(1430, "08P01", false),
    INVALID_PASSWORD(1431, "28P01", false),
    TOO_MANY_CONNECTIONS(1432, "53300", true),
    ADMIN_SHUTDOWN(1433, "57P01", true),
    IDLE_SESSION_TIMEOUT(1434, "57P05", true),
    IDLE_IN_TRANSACTION_TIMEOUT(1435, "25P03", true),
    DATABASE_READ_ONLY(1408, "25006", false),
    NO_QUORUM(1480, "57P03", true),
    NODE_STOPPED(1481, "57P03", false),
    CLUSTER_MISMATCH(1482, "08001", false),

    // Resources
    OUT_OF_MEMORY(1501, "53200", true),
    DISK_FULL(1502, "53100", true),
    IO_ERROR(1503, "58030", false),
    FILE_CORRUPTED(1504, "XX001", false),
    INDEX_CORRUPTED(1505, "XX002", false),
    FILE_FORMAT_UNKNOWN(1506, "58P01", false),
    LIMIT_EXCEEDED(1507, "54000", false),
    INTERRUPTED(1508, "57014", true),
    UNDEFINED_FILE(1560, "58P01", false),
    BAD_COPY_FILE_FORMAT(1561, "22P04", false),
    BACKUP_TARGET_NOT_EMPTY(1510, "42710", false),
    TOO_MANY_OPEN_FILES(1511, "53000", true),
    BACKUP_NOT_FOUND(1512, "42704", false),
    BACKUP_IN_PROGRESS(1513, "55006", true),
    /** The archive is incomplete or damaged, or ends before the recovery target. */
    RECOVERY_TARGET_UNREACHABLE(1514, "55000", false),
    /** An application callback threw an exception, which is attached as the cause. */
    LISTENER_FAILED(1530, "38000", false),

    // PL/pgSQL

    /** An error from RAISE, which can choose another SQLSTATE. */
    RAISE_EXCEPTION(1701, "P0001", false),
    NO_DATA_FOUND(1702, "P0002", false),
    TOO_MANY_ROWS(1703, "P0003", false),
    ASSERT_FAILURE(1704, "P0004", false),
    CASE_NOT_FOUND(1705, "20000", false),
    NO_ACTIVE_HANDLER(1706, "0Z002", false),
    MISSING_RETURN(1707, "2F005", false),
    ASSIGNMENT_TO_CONSTANT(1708, "22005", false),
    INVALID_CURSOR_DEFINITION(1709, "42P11", false),

    // Functions and procedures
    DUPLICATE_FUNCTION(1750, "42723", false),
    INVALID_FUNCTION_DEFINITION(1751, "42P13", false),
    TOO_MANY_ARGUMENTS(1752, "54023", false),
    INVALID_TRANSACTION_TERMINATION(1753, "2D000", false),

    // Table snapshots
    /** A concurrent writer published first on every attempt. */
    PUBLICATION_CONFLICT(1601, "40001", true),
    /** The version may or may not have been published. No files were deleted. */
    PUBLICATION_OUTCOME_UNKNOWN(1602, "08007", false),
    /** A manifest or data file does not match its recorded metadata. */
    SNAPSHOT_CORRUPTED(1603, "XX001", false),
    SNAPSHOT_NOT_FOUND(1604, "42704", false),
    OBJECT_STORE_FAILED(1605, "58030", true),
    MANIFEST_STORE_FAILED(1606, "58030", true),
    /** The object store does not enforce put-if-absent, so two writers could publish the same version. */
    OBJECT_STORE_UNSAFE(1607, "55000", false),
    /** The object store contains a version that was not committed through the manifest store. */
    MANIFEST_STORE_BYPASSED(1608, "55000", false),
    /** The published table was dropped or recreated concurrently. */
    PUBLICATION_TARGET_REPLACED(1609, "55000", false),
    /** The manifest store reports a conflict with a version that it cannot return. */
    MANIFEST_STORE_INCONSISTENT(1610, "55000", false),
    /** A newer database version has already been published. */
    PUBLICATION_OUTDATED(1611, "40001", true),

    // Internal errors
    INTERNAL_ERROR(1901, "XX000", false);

    private final int number;
    private final String sqlState;
    private final boolean retryable;

    ErrorCode(int number, String sqlState, boolean retryable) {
        this.number = number;
        this.sqlState = sqlState;
        this.retryable = retryable;
    }

    /** Returns the JDBC vendor code, which is stable across releases. */
    public int number() {
        return number;
    }

    /** Returns the five-character SQLSTATE. */
    public String sqlState() {
        return sqlState;
    }

    /** Returns whether an operation failed only for lack of disk space, file descriptors or memory. */
    public boolean isResourceShortage() {
        return this == DISK_FULL || this == TOO_MANY_OPEN_FILES || this == OUT_OF_MEMORY;
    }

    /** Returns whether retrying the whole transaction unchanged can succeed. */
    public boolean retryable() {
        return retryable;
    }

    /** Returns whether this error is of SQLSTATE class 40, which ends its transaction. */
    public boolean isTransactionRollback() {
        return sqlState.startsWith("40");
    }

    /** Returns whether this is the violation of a unique key or of an exclusion constraint. */
    public boolean isKeyConflict() {
        return this == UNIQUE_VIOLATION || this == EXCLUSION_VIOLATION;
    }
}
