package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The SQL statements of a JDBC manifest store. Immutable.
 *
 * <p>The main table holds the manifest rows. Versions are stored as BIGINT, so detached versions are negative.
 *
 * <p>The {@code _bases} table has one permanent lock row per published table. A transaction updates this row before it
 * inserts or deletes manifest rows, which serializes such transactions. Locking the row without updating it would not
 * be enough: Tarn releases locks at prepare, and only an update makes the next transaction build on the prepared one.
 */
final class ManifestSql {
    /** Bounded because a PostgreSQL index entry is limited to 2,704 bytes. */
    static final int MAX_BASE_CHARS = 1000;

    static final int MAX_PATH_CHARS = 1000;
    private static final String COLUMNS = "base_uri, version, manifest_path, size_bytes, sha256";

    private final String name;
    private final SqlDialect dialect;
    private final int timeoutSeconds;

    ManifestSql(String name, SqlDialect dialect, int timeoutSeconds) {
        this.name = name;
        this.dialect = dialect;
        this.timeoutSeconds = timeoutSeconds;
    }

    /** Returns whether both tables exist with the expected columns. */
    boolean exists(Connection connection) {
        return canQuery(connection, select("WHERE 1 = 0"))
                && canQuery(connection, "SELECT base_uri, writes FROM " + bases() + " WHERE 1 = 0");
    }

    private static boolean canQuery(Connection connection, String query) {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return !rows.next();
        } catch (SQLException e) {
            return false;
        }
    }

    /** Returns the CREATE TABLE statements. They run separately because a concurrent client may create either table. */
    List<String> definitions() {
        String base = "base_uri VARCHAR(" + MAX_BASE_CHARS + ") NOT NULL";
        return List.of(
                "CREATE TABLE " + bases() + " (" + base + ", writes BIGINT NOT NULL, PRIMARY KEY (base_uri))",
                "CREATE TABLE " + name + " (" + base + ", version BIGINT NOT NULL, manifest_path VARCHAR("
                        + MAX_PATH_CHARS
                        + ") NOT NULL, size_bytes BIGINT NOT NULL, sha256 VARCHAR(64), PRIMARY KEY (base_uri, version))");
    }

    /** Locks a base until the transaction ends. Returns false if it has no lock row yet. */
    boolean lockBase(Connection connection, String base) throws SQLException {
        try (PreparedStatement statement =
                prepare(connection, "UPDATE " + bases() + " SET writes = writes + 1 WHERE base_uri = ?")) {
            statement.setString(1, base);
            return statement.executeUpdate() == 1;
        }
    }

    /** Inserts a lock row. On a duplicate, returns false or throws, depending on the database. */
    boolean insertBase(Connection connection, String base) throws SQLException {
        try (PreparedStatement statement = prepare(
                connection, "INSERT INTO " + bases() + " (base_uri, writes) VALUES (?, 0)" + dialect.insertSuffix())) {
            statement.setString(1, base);
            return statement.executeUpdate() == 1;
        }
    }

    List<ManifestRow> get(Connection connection, String base, long version) throws SQLException {
        try (PreparedStatement statement = prepare(connection, select("WHERE base_uri = ? AND version = ?"))) {
            statement.setString(1, base);
            statement.setLong(2, version);
            return rows(statement, base);
        }
    }

    List<ManifestRow> latest(Connection connection, String base) throws SQLException {
        try (PreparedStatement statement = prepare(
                connection,
                select("WHERE base_uri = ? AND version >= 0 ORDER BY version DESC FETCH FIRST 1 ROWS ONLY"))) {
            statement.setString(1, base);
            return rows(statement, base);
        }
    }

    List<ManifestRow> list(Connection connection, String base) throws SQLException {
        try (PreparedStatement statement = prepare(
                connection, select("WHERE base_uri = ? ORDER BY CASE WHEN version < 0 THEN 1 ELSE 0 END, version"))) {
            statement.setString(1, base);
            return rows(statement, base);
        }
    }

    /** Inserts a manifest row. On a duplicate, returns false or throws, depending on the database. */
    boolean insert(Connection connection, ManifestRow row) throws SQLException {
        try (PreparedStatement statement = prepare(
                connection,
                "INSERT INTO " + name + " (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?)" + dialect.insertSuffix())) {
            statement.setString(1, row.base());
            statement.setLong(2, row.version());
            statement.setString(3, row.path());
            statement.setLong(4, row.sizeBytes());
            statement.setString(5, row.sha256());
            return statement.executeUpdate() == 1;
        }
    }

    boolean update(Connection connection, ManifestRow row, String expectedPath) throws SQLException {
        try (PreparedStatement statement = prepare(
                connection,
                "UPDATE " + name + " SET manifest_path = ?, size_bytes = ?, sha256 = ?"
                        + " WHERE base_uri = ? AND version = ? AND manifest_path = ?")) {
            statement.setString(1, row.path());
            statement.setLong(2, row.sizeBytes());
            statement.setString(3, row.sha256());
            statement.setString(4, row.base());
            statement.setLong(5, row.version());
            statement.setString(6, expectedPath);
            return statement.executeUpdate() == 1;
        }
    }

    void delete(Connection connection, String base, long version, String path) throws SQLException {
        try (PreparedStatement statement = prepare(
                connection, "DELETE FROM " + name + " WHERE base_uri = ? AND version = ? AND manifest_path = ?")) {
            statement.setString(1, base);
            statement.setLong(2, version);
            statement.setString(3, path);
            statement.executeUpdate();
        }
    }

    void delete(Connection connection, String base) throws SQLException {
        try (PreparedStatement statement = prepare(connection, "DELETE FROM " + name + " WHERE base_uri = ?")) {
            statement.setString(1, base);
            statement.executeUpdate();
        }
    }

    /** Throws LIMIT_EXCEEDED if a value is too long, because some databases would silently truncate it. */
    static void checkFits(ManifestRow row) {
        checkFits(row.base());
        if (row.path().length() > MAX_PATH_CHARS) {
            throw tooLong("path \"" + row.path() + "\"", row.path().length(), MAX_PATH_CHARS);
        }
    }

    static void checkFits(String base) {
        if (base.length() > MAX_BASE_CHARS) {
            throw tooLong("location \"" + base + "\"", base.length(), MAX_BASE_CHARS);
        }
    }

    private static TarnException tooLong(String subject, int length, int max) {
        return new TarnException(ErrorCode.LIMIT_EXCEEDED, subject + " is too long for a JDBC manifest store")
                .withDetail("It has " + length + " characters, but the maximum is " + max + ".")
                .withHint("Use a shorter location or another manifest store.");
    }

    private String bases() {
        return name + "_bases";
    }

    private String select(String clauses) {
        return "SELECT " + COLUMNS + " FROM " + name + " " + clauses;
    }

    private PreparedStatement prepare(Connection connection, String sql) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        try {
            statement.setQueryTimeout(timeoutSeconds);
            return statement;
        } catch (SQLException | RuntimeException e) {
            statement.close();
            throw e;
        }
    }

    private static List<ManifestRow> rows(PreparedStatement statement, String base) throws SQLException {
        List<ManifestRow> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery()) {
            while (result.next()) {
                ManifestRow row = row(result);
                if (!row.base().equals(base)) {
                    throw new SQLException("query for \"" + base + "\" returned \"" + row.base()
                            + "\": the manifest table requires a binary collation");
                }
                rows.add(row);
            }
        }
        return rows;
    }

    private static ManifestRow row(ResultSet result) throws SQLException {
        return new ManifestRow(
                result.getString(1), result.getLong(2), result.getString(3), result.getLong(4), result.getString(5));
    }
}
