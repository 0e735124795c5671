package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;

/**
 * A manifest store in a SQL database. It is tested with Tarn, H2 and PostgreSQL and uses standard SQL for other
 * databases.
 *
 * <p>Each call runs in its own transaction at READ COMMITTED or higher, and is as durable as the database's commits.
 * Transactions that insert or delete rows of the same table are serialized. Standby servers are rejected.
 *
 * <p>A transient failure is retried if it is known to have had no effect. Passwords are redacted from error messages.
 * Thread-safe.
 */
public final class JdbcManifestStore implements ExternalManifestStore {
    private final ConnectionSource connections;
    private final JdbcTransactions transactions;
    private final ManifestSql table;

    private JdbcManifestStore(ConnectionSource connections, JdbcTransactions transactions, ManifestSql table) {
        this.connections = connections;
        this.transactions = transactions;
        this.table = table;
    }

    /**
     * Opens a store and creates its two SQL tables if necessary. The caller retains ownership of the data source.
     *
     * @throws IOException if the database is unreachable, is unsafely configured, or has an incompatible table
     */
    public static JdbcManifestStore open(DataSource dataSource, JdbcManifestStoreOptions options) throws IOException {
        return open(new DataSourceConnections(dataSource), options, SecretRedactor.patternsOnly());
    }

    /**
     * Opens a store and creates its two SQL tables if necessary. Keeps up to four idle connections until it is closed.
     *
     * @param properties the driver's connection properties
     * @throws IOException if no driver accepts the URL, or the database is unreachable, is unsafely configured, or has
     *     an incompatible table
     */
    public static JdbcManifestStore open(String url, Properties properties, JdbcManifestStoreOptions options)
            throws IOException {
        Properties effective = new Properties();
        properties.stringPropertyNames().forEach(name -> effective.setProperty(name, properties.getProperty(name)));
        SqlDialect.ofUrl(url).setDefaults(effective);
        SecretRedactor redaction = SecretRedactor.of(url, effective);
        ConnectionSource connections;
        try {
            connections = new DriverConnections(url, effective, options.env().clock());
        } catch (SQLException e) {
            throw new IOException("no JDBC driver found for manifest store " + redaction.redact(url), e);
        }
        try {
            return open(connections, options, redaction);
        } catch (IOException | RuntimeException e) {
            connections.close();
            throw e;
        }
    }

    private static JdbcManifestStore open(
            ConnectionSource connections, JdbcManifestStoreOptions options, SecretRedactor redaction)
            throws IOException {
        JdbcTransactions setup = new JdbcTransactions(connections, SqlDialect.STANDARD, options, redaction);
        SqlDialect dialect = setup.read(
                "identify the database",
                connection -> SqlDialect.of(connection.getMetaData().getDatabaseProductName()));
        ManifestSql table = new ManifestSql(options.table(), dialect, options.statementTimeoutSeconds());
        new ManifestTableSetup(table, dialect, setup, options).run();
        return new JdbcManifestStore(
                connections, new JdbcTransactions(connections, dialect, options, redaction), table);
    }

    @Override
    public Optional<ManifestRow> get(String base, long version) throws IOException {
        return first(transactions.read(
                "read " + describe(base, version), connection -> table.get(connection, base, version)));
    }

    @Override
    public Optional<ManifestRow> getLatestVersion(String base) throws IOException {
        ManifestSql.checkFits(base);
        return first(
                transactions.read("read the latest version of " + base, connection -> table.latest(connection, base)));
    }

    @Override
    public boolean putIfNotExists(List<ManifestClaim> claims) throws IOException {
        Claims work = new Claims(table, claims);
        for (ManifestClaim claim : claims) {
            ManifestSql.checkFits(claim.row());
        }
        ManifestRow first = claims.get(0).row();
        String others = claims.size() == 1 ? "" : " and " + (claims.size() - 1) + " more rows";
        return writeLocked("add " + describe(first.base(), first.version()) + others, work.bases(), work);
    }

    @Override
    public boolean putIfExists(ManifestRow row, String expectedPath) throws IOException {
        ManifestSql.checkFits(row);
        return transactions.write(
                "replace " + describe(row.base(), row.version()),
                connection -> table.update(connection, row, expectedPath));
    }

    @Override
    public void delete(String base, long version, String path) throws IOException {
        writeLocked("delete " + describe(base, version), new TreeSet<>(Set.of(base)), connection -> {
            table.delete(connection, base, version, path);
            return true;
        });
    }

    @Override
    public void delete(String base) throws IOException {
        writeLocked("delete the rows of " + base, new TreeSet<>(Set.of(base)), connection -> {
            table.delete(connection, base);
            return true;
        });
    }

    /**
     * Runs a write with the bases locked, creating missing lock rows. The loop terminates because lock rows are never
     * deleted.
     */
    private boolean writeLocked(String operation, SortedSet<String> bases, SqlWork<Boolean> work) throws IOException {
        LockedWork locked = new LockedWork(table, bases, work);
        while (!transactions.write(operation, locked)) {
            String missing = locked.missingBase();
            if (missing == null) {
                return false;
            }
            transactions.write("add " + missing, connection -> table.insertBase(connection, missing));
        }
        return true;
    }

    @Override
    public List<ManifestRow> list(String base) throws IOException {
        return transactions.read("list the versions of " + base, connection -> table.list(connection, base));
    }

    @Override
    public int maxTables() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void close() {
        connections.close();
    }

    private static Optional<ManifestRow> first(List<ManifestRow> rows) {
        return rows.stream().findFirst();
    }

    private static String describe(String base, long version) {
        return "version " + Long.toUnsignedString(version) + " of " + base;
    }
}
