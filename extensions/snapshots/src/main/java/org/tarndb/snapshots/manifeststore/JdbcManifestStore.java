package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.manifeststore.JdbcTransactions.SqlWork;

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
        SecretRedactor redactor = SecretRedactor.of(url, effective);
        ConnectionSource connections;
        try {
            connections = new DriverConnections(url, effective, options.env().clock());
        } catch (SQLException e) {
            throw new IOException("no JDBC driver found for manifest store " + redactor.redact(url), e);
        }
        try {
            return open(connections, options, redactor);
        } catch (IOException | RuntimeException e) {
            connections.close();
            throw e;
        }
    }

    static JdbcManifestStore open(
            ConnectionSource connections, JdbcManifestStoreOptions options, SecretRedactor redactor)
            throws IOException {
        JdbcTransactions setup = new JdbcTransactions(connections, SqlDialect.STANDARD, options, redactor);
        SqlDialect dialect = setup.read("identify the database", connection -> SqlDialect.of(connection.getMetaData()));
        ManifestSql table = new ManifestSql(options.table(), dialect, options.statementTimeoutSeconds());
        setUp(table, dialect, setup, options);
        return new JdbcManifestStore(connections, new JdbcTransactions(connections, dialect, options, redactor), table);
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
     * Runs a write while holding the lock row of each table URI in {@code bases}, creating missing lock rows first. The
     * loop terminates because lock rows are never deleted.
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

    /** Validates the database configuration and creates the SQL tables. */
    static void setUp(
            ManifestSql table, SqlDialect dialect, JdbcTransactions transactions, JdbcManifestStoreOptions options)
            throws IOException {
        Optional<String> problem =
                transactions.read("initialize storage", connection -> initialize(connection, table, dialect));
        if (problem.isPresent()) {
            throw new IOException("cannot use manifest table \"" + options.table() + "\": " + problem.get());
        }
    }

    private static Optional<String> initialize(Connection connection, ManifestSql table, SqlDialect dialect)
            throws SQLException {
        if (connection.getTransactionIsolation() < Connection.TRANSACTION_READ_COMMITTED) {
            return Optional.of("isolation level must be at least READ COMMITTED");
        }
        String problem = dialect.findUnsafeSetting(connection);
        if (problem == null) {
            createIfAbsent(connection, table);
        }
        return Optional.ofNullable(problem);
    }

    /** Creates the tables. A failure is ignored if a concurrent client has created them. */
    private static void createIfAbsent(Connection connection, ManifestSql table) throws SQLException {
        if (table.exists(connection)) {
            return;
        }
        SQLException failure = null;
        for (String definition : table.definitions()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(definition);
            } catch (SQLException e) {
                failure = e;
            }
        }
        if (failure != null && !table.exists(connection)) {
            throw failure;
        }
    }

    /** A transaction body that checks claims and inserts their rows. The bases must already be locked. */
    private static final class Claims implements SqlWork<Boolean> {
        /** Orders by ascending version so that a claim can follow another in the same batch. */
        private static final Comparator<ManifestRow> ORDER =
                Comparator.comparing(ManifestRow::base).thenComparing(ManifestRow::version, Long::compareUnsigned);

        private final ManifestSql table;
        private final List<ManifestClaim> claims;

        Claims(ManifestSql table, List<ManifestClaim> claims) {
            this.table = table;
            this.claims = claims.stream()
                    .sorted(Comparator.comparing(ManifestClaim::row, ORDER))
                    .toList();
            if (claims.isEmpty()) {
                throw new IllegalArgumentException("at least one claim is required");
            }
            for (int i = 1; i < claims.size(); i++) {
                ManifestRow row = this.claims.get(i).row();
                if (ORDER.compare(this.claims.get(i - 1).row(), row) == 0) {
                    throw new IllegalArgumentException("duplicate claim for version "
                            + Long.toUnsignedString(row.version()) + " of " + row.base());
                }
            }
        }

        SortedSet<String> bases() {
            SortedSet<String> bases = new TreeSet<>();
            claims.forEach(claim -> bases.add(claim.row().base()));
            return bases;
        }

        @Override
        public Boolean run(Connection connection) throws SQLException {
            for (ManifestClaim claim : claims) {
                if (!meetsPreconditions(connection, claim) || !table.insert(connection, claim.row())) {
                    return false;
                }
            }
            return true;
        }

        /** Checks the predecessor condition. The insert itself detects a duplicate row. */
        private boolean meetsPreconditions(Connection connection, ManifestClaim claim) throws SQLException {
            if (!claim.followsLatest()) {
                return true;
            }
            ManifestRow row = claim.row();
            Optional<ManifestRow> latest =
                    table.latest(connection, row.base()).stream().findFirst();
            return latest.isEmpty()
                    ? row.version() == 1
                    : latest.get().version() + 1 == row.version()
                            && mayBeSame(latest.get().sha256(), claim.predecessorSha256());
        }

        private static boolean mayBeSame(@Nullable String recorded, @Nullable String expected) {
            return recorded == null || expected == null || recorded.equals(expected);
        }
    }

    /** A transaction body that first locks its bases, in sorted order to avoid deadlocks. Can be rerun. */
    private static final class LockedWork implements SqlWork<Boolean> {
        private final ManifestSql table;
        private final SortedSet<String> bases;
        private final SqlWork<Boolean> work;
        private @Nullable String missingBase;

        LockedWork(ManifestSql table, SortedSet<String> bases, SqlWork<Boolean> work) {
            this.table = table;
            this.bases = bases;
            this.work = work;
        }

        /** Returns the base whose lock row was missing in the last run, or null. */
        @Nullable
        String missingBase() {
            return missingBase;
        }

        @Override
        public Boolean run(Connection connection) throws SQLException {
            missingBase = null;
            for (String base : bases) {
                if (!table.lockBase(connection, base)) {
                    missingBase = base;
                    return false;
                }
            }
            return work.run(connection);
        }
    }
}
