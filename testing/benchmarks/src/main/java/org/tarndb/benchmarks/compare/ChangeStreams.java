package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;
import org.tarndb.cli.cluster.Endpoint;

/** Logical replication to pgjdbc over loopback, and its cost for writers. */
final class ChangeStreams {
    private static final String CREATE_SLOT = "SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')";
    private static final String DROP_SLOT = "SELECT pg_drop_replication_slot('s')";
    private static final int PASSES = 7;
    private static final int TURN_PAIRS = 21;

    private ChangeStreams() {}

    static void run(Trial trial, Connection connection) throws SQLException, IOException, InterruptedException {
        if (trial.engine == Engine.POSTGRESQL) {
            measureBacklog(trial, connection, trial.target.url());
            return;
        }
        try (Connection server = openServer(trial.directory.resolve("backlog"))) {
            measureBacklog(trial, server, addressOf(server));
        }
        measureWriter(trial, connection);
        Process child = Jvm.start(
                List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"),
                Jvm.CLASS_PATH,
                ChangeStreams.class,
                trial.directory.resolve("large"),
                10L * trial.rows);
        child.inputReader().lines().forEach(System.out::println);
        if (child.waitFor() != 0) {
            throw new IOException("the large transaction has failed");
        }
    }

    /** Commits and streams one transaction. The arguments are a directory and the number of rows. */
    public static void main(String[] args) throws SQLException {
        long rows = Long.parseLong(args[1]);
        try (Connection server = openServer(Path.of(args[0]))) {
            Endpoint.run(server, "CREATE TABLE large (id bigint PRIMARY KEY, code text)");
            Endpoint.run(server, "CREATE PUBLICATION p FOR TABLE large");
            Endpoint.run(server, CREATE_SLOT);
            Endpoint.run(server, "INSERT INTO large SELECT i, 'c' || i FROM generate_series(1, " + rows + ") i");
            double rate = rows / secondsToRead(addressOf(server), 1, rows);
            System.out.println(
                    new Measurement("One large transaction, 256 MB heap", "rows/s", rate).encode(Engine.TARN));
        }
    }

    private static Connection openServer(Path directory) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=interval;listen=0");
    }

    private static String addressOf(Connection server) throws SQLException {
        Endpoint.run(server, "ALTER USER tarn PASSWORD 'benchmark'");
        return "jdbc:postgresql://127.0.0.1:"
                + Endpoint.run(server, "SHOW port").get(0) + "/tarn?user=tarn&password=benchmark";
    }

    /** Reads the same backlog several times, because nothing is acknowledged. */
    private static void measureBacklog(Trial trial, Connection connection, String url) throws SQLException {
        int rows = trial.rows / 10;
        Endpoint.run(
                connection,
                "CREATE TABLE item (id bigint PRIMARY KEY, code text, category int, amount bigint, note text)");
        Endpoint.run(connection, "CREATE PUBLICATION p FOR TABLE item");
        Endpoint.run(connection, CREATE_SLOT);
        Endpoint.run(connection, """
                DO $$ BEGIN FOR i IN 1..ROWS LOOP
                    INSERT INTO item VALUES (i, left(md5(i::text), 16), mod(i, 100), i, repeat(md5(i::text), 2)); COMMIT;
                    UPDATE item SET amount = amount + 1 WHERE id = (i + 1) / 2; COMMIT;
                END LOOP; END $$""".replace("ROWS", Integer.toString(rows)));
        Endpoint.run(connection, "CHECKPOINT");
        List<Double> rates = new ArrayList<>();
        for (int pass = 0; pass < PASSES; pass++) {
            rates.add(2 * rows / secondsToRead(url, 2 * rows, 2 * rows));
        }
        String workload = "Backlog of one-row transactions";
        trial.report(new Measurement(workload, "transactions/s", rates.get(0)).asCold());
        trial.report(new Measurement(workload, "transactions/s", Trial.median(rates)));
    }

    /** Streams a number of transactions, and fails unless they have the expected number of rows. */
    private static double secondsToRead(String url, long transactions, long expectedRows) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                url + "&replication=database&assumeMinServerVersion=10&preferQueryMode=simple")) {
            long start = System.nanoTime();
            try (PGReplicationStream stream = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .logical()
                    .withSlotName("s")
                    .withSlotOption("proto_version", 1)
                    .withSlotOption("publication_names", "p")
                    .withAutomaticFlush(false)
                    .start()) {
                long rows = 0;
                for (long commits = 0; commits < transactions; ) {
                    ByteBuffer message = stream.read();
                    byte type = message.get();
                    commits += type == 'C' ? 1 : 0;
                    rows += type == 'I' || type == 'U' ? 1 : 0;
                }
                if (rows != expectedRows) {
                    throw new IllegalStateException("the stream has " + rows + " rows instead of " + expectedRows);
                }
                return Trial.millisSince(start) / 1000;
            }
        }
    }

    /** Alternates turns with and without a slot, and reports the median ratio of adjacent turns. */
    private static void measureWriter(Trial trial, Connection connection) throws SQLException {
        int rows = trial.rows / 10;
        Items.load(trial.target, rows);
        Endpoint.run(connection, "CREATE PUBLICATION p FOR TABLE item");
        for (String durability : List.of("interval", "sync")) {
            Endpoint.run(connection, "SET transaction_durability = '" + durability + "'");
            List<Double> rates = new ArrayList<>();
            List<Double> percentages = new ArrayList<>();
            try (PreparedStatement update = connection.prepareStatement(Items.UPDATE)) {
                SplittableRandom random = new SplittableRandom(1);
                for (int pair = 0; pair < TURN_PAIRS; pair++) {
                    rates.add(takeTurn(update, random, rows, trial.millis / 10));
                    Endpoint.run(connection, CREATE_SLOT);
                    percentages.add(100 * takeTurn(update, random, rows, trial.millis / 10) / rates.get(pair));
                    Endpoint.run(connection, DROP_SLOT);
                }
            }
            String workload = durability.equals("sync") ? "Synced updates" : "Unsynced updates";
            trial.report(new Measurement(workload + " without a slot", "writes/s", Trial.median(rates)));
            trial.report(new Measurement(workload + " with a slot", "%", Trial.median(percentages)));
        }
    }

    private static double takeTurn(PreparedStatement update, SplittableRandom random, int rows, double millis)
            throws SQLException {
        long start = System.nanoTime();
        int count = 0;
        do {
            update.setLong(1, random.nextInt());
            update.setLong(2, random.nextInt(rows));
            Workloads.expectRows(1, update.executeUpdate());
            count++;
        } while (Trial.millisSince(start) < millis);
        return 1000 * count / Trial.millisSince(start);
    }
}
