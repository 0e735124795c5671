package org.tarndb.cli.snapshots;

import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.Commands;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.storage.env.Env;

/**
 * A reader that verifies the published tables, both on request and periodically in the background. Violations are
 * thrown as {@link IllegalStateException}. Thread-safe.
 */
final class SnapshotChecker implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 500;

    /** A row of {@code SHOW SNAPSHOTS}. The CSN (commit sequence number) identifies the published database state. */
    private record Version(long number, long csn, String publicationId) {}

    private final Destination destination;
    private final ObjectStore objects;
    private final Connection connection;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = new Thread(this::checkPeriodically, "snapshot-checker");
    private volatile @Nullable Exception backgroundFailure;
    private long latestVersion;
    private int checkCount;

    SnapshotChecker(Destination destination) throws SQLException, IOException {
        this.destination = destination;
        objects = ObjectStores.open(URI.create(destination.uri()), destination.storeOptions(), Env.system());
        connection = DriverManager.getConnection("jdbc:tarn:mem:", destination.properties());
    }

    void start() {
        thread.start();
    }

    private void checkPeriodically() {
        try {
            while (!stop.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                check();
            }
        } catch (SQLException | IOException | InterruptedException | RuntimeException e) {
            backgroundFailure = e;
        }
    }

    /** Verifies the version history and the contents of the latest version, and returns that version's number. */
    synchronized long check() throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            List<Version> accountVersions = readVersions(statement, "account");
            // The tables are published atomically. The one that is read second can only have additional versions.
            List<Version> batchVersions = readVersions(statement, "batch");
            checkEqual(
                    "history of table batch",
                    accountVersions,
                    batchVersions.stream().limit(accountVersions.size()).toList());
            if (accountVersions.size() < latestVersion) {
                throw new IllegalStateException("version " + latestVersion + " has disappeared");
            }
            latestVersion = accountVersions.size();
            checkContents(statement);
        }
        checkFinalManifests("account");
        checkFinalManifests("batch");
        checkCount++;
        return latestVersion;
    }

    /** Reads a table's history and checks that it has no gaps and that each version has newer data. */
    private List<Version> readVersions(Statement statement, String table) throws SQLException {
        List<Version> versions = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery("SHOW SNAPSHOTS FROM '" + destination.location(table) + "'")) {
            long previousCsn = -1;
            while (rows.next()) {
                Version version =
                        new Version(rows.getLong("version"), rows.getLong("csn"), rows.getString("publication_id"));
                if (version.number() != versions.size() + 1 || version.csn() <= previousCsn) {
                    throw new IllegalStateException(version + " cannot follow " + versions);
                }
                versions.add(version);
                previousCsn = version.csn();
            }
        }
        return versions;
    }

    private void checkContents(Statement statement) throws SQLException {
        int lastBatch = 0;
        try (ResultSet rows =
                statement.executeQuery("SELECT number FROM " + latestSnapshot("batch") + " ORDER BY number")) {
            while (rows.next()) {
                checkEqual("batch number", ++lastBatch, rows.getInt(1));
            }
        }
        List<Map.Entry<Integer, Long>> balances = new ArrayList<>();
        try (ResultSet rows =
                statement.executeQuery("SELECT id, balance FROM " + latestSnapshot("account") + " ORDER BY id")) {
            while (rows.next()) {
                balances.add(Map.entry(rows.getInt(1), rows.getLong(2)));
            }
        }
        checkEqual(
                "content of table account",
                List.copyOf(Bank.balancesAfter(lastBatch).entrySet()),
                balances);
        // A query without a version number may see a newer version, but transfers never change the total.
        try (ResultSet total = statement.executeQuery(
                "SELECT SUM(balance) FROM snapshot('" + destination.location("account") + "')")) {
            total.next();
            checkEqual("total balance", Bank.ACCOUNTS * Bank.OPENING_BALANCE, total.getLong(1));
        }
    }

    private String latestSnapshot(String table) {
        return "snapshot('" + destination.location(table) + "', " + latestVersion + ")";
    }

    /** Checks that a reader without access to the manifest store would be at most one version behind. */
    private void checkFinalManifests(String table) throws IOException {
        Set<String> manifests = listKeys(table + KillPoint.Keys.FINAL);
        for (long version = 1; version < latestVersion; version++) {
            if (!manifests.contains(table + "/metadata/v" + version + ".metadata.json")) {
                throw new IllegalStateException("table " + table + " has no manifest for version " + version);
            }
        }
    }

    synchronized Set<String> stagedManifests() throws IOException {
        return listKeys("\\w+" + KillPoint.Keys.STAGED);
    }

    /** Checks that publishers that did not crash have deleted their staged manifests. */
    void checkNoNewStagedManifests(Set<String> stagedBefore) throws IOException {
        for (String key : stagedManifests()) {
            if (!stagedBefore.contains(key)) {
                throw new IllegalStateException("staged manifest \"" + key + "\" was not deleted");
            }
        }
    }

    private Set<String> listKeys(String pattern) throws IOException {
        return objects.list("").stream()
                .map(ObjectInfo::key)
                .filter(key -> key.matches(pattern))
                .collect(Collectors.toSet());
    }

    synchronized int checkCount() {
        return checkCount;
    }

    static <T> void checkEqual(String description, T expected, T actual) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException(description + " is " + actual + ", expected " + expected);
        }
    }

    /** Stops the background checks and throws if one of them failed. */
    @Override
    public void close() throws SQLException, InterruptedException {
        try (objects;
                connection) {
            stop.countDown();
            thread.join();
        }
        Exception failure = backgroundFailure;
        if (failure != null) {
            throw new IllegalStateException("concurrent reader failed: " + Commands.describe(failure), failure);
        }
    }
}
