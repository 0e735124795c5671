package org.tarndb.benchmarks.soak;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.tarndb.cli.support.DatabaseUrl;

/**
 * The soak test's tables and files.
 *
 * <p>Commit number n of a writer moves the amount of the writer's payment n between two accounts, inserts that payment,
 * deletes the writer's oldest payment, and stores n in the writer table. The writers' commit counts therefore determine
 * all rows, and the number of rows is constant. A trigger maintains each branch's sum of payments.
 *
 * @param rows the number of payments
 */
record Bank(Path directory, int rows) {
    static final int WRITERS = 4;
    static final int BRANCHES = 20;
    static final List<String> TABLES = List.of("writer", "branch", "account", "payment");

    private static final String SCHEMA = """
            CREATE TABLE writer (id int PRIMARY KEY, commits bigint NOT NULL) WITH (engine = 'memory');
            CREATE TABLE branch (id int PRIMARY KEY, volume bigint NOT NULL) WITH (engine = 'memory');
            CREATE TABLE account (id int PRIMARY KEY, branch int NOT NULL REFERENCES branch, balance bigint NOT NULL)
                PARTITION BY HASH (id);
            CREATE TABLE account0 PARTITION OF account FOR VALUES WITH (MODULUS 2, REMAINDER 0);
            CREATE TABLE account1 PARTITION OF account FOR VALUES WITH (MODULUS 2, REMAINDER 1);
            CREATE TABLE payment (id bigint PRIMARY KEY, source int NOT NULL REFERENCES account, target int NOT NULL,
                amount int NOT NULL, reference text NOT NULL, memo text NOT NULL);
            CREATE EXTENSION vector;
            CREATE FUNCTION add_volume() RETURNS trigger LANGUAGE plpgsql AS $$
            DECLARE
                home int;
            BEGIN
                SELECT branch INTO STRICT home FROM account WHERE id = coalesce(NEW.source, OLD.source);
                UPDATE branch SET volume = volume + coalesce(NEW.amount, 0) - coalesce(OLD.amount, 0) WHERE id = home;
                RETURN NULL;
            END $$;
            CREATE TRIGGER add_volume AFTER INSERT OR DELETE ON payment FOR EACH ROW EXECUTE FUNCTION add_volume();
            INSERT INTO writer SELECT i, 0 FROM generate_series(0, %d - 1) i;
            INSERT INTO branch SELECT i, 0 FROM generate_series(0, %d - 1) i;
            INSERT INTO account SELECT i, mod(i, %2$d), 0 FROM generate_series(0, %d - 1) i;
            """;

    int accounts() {
        return rows / 2;
    }

    int paymentsPerWriter() {
        return rows / WRITERS;
    }

    /** Returns the payment of a writer's commit. The initial payments have the numbers up to zero. */
    Payment payment(int writer, long number) {
        return Payment.of((writer + 1) * 1_000_000_000L + number, accounts());
    }

    Path database() {
        return directory.resolve("database");
    }

    Path backups() {
        return directory.resolve("backups");
    }

    Path publications() {
        return directory.resolve("publications");
    }

    /** Connects to an address, which may include properties, with access to the backups and publications. */
    Connection connect(Object address) throws SQLException {
        return new DatabaseUrl("jdbc:tarn:" + address + ";allowed_locations=" + directory.getParent()
                        + ";manifest_store.main=directory:" + publications().resolve("manifests"))
                .connect();
    }

    void create() throws SQLException {
        try (Connection connection = connect(database())) {
            execute(connection, String.format(Locale.ROOT, SCHEMA, WRITERS, BRANCHES, accounts()));
            connection.setAutoCommit(false);
            try (PreparedStatement insert = connection.prepareStatement(Payment.INSERT)) {
                for (int number = 0; number > -paymentsPerWriter(); number--) {
                    for (int writer = 0; writer < WRITERS; writer++) {
                        payment(writer, number).bind(insert).executeUpdate();
                    }
                }
            }
            connection.setAutoCommit(true);
            // The restore points must level off before the samples that are compared for growth.
            execute(connection, "SET DATABASE restore_point_retention '5 minutes'");
            execute(connection, "SET DATABASE archive '" + backups() + "'");
        }
    }

    /** Executes SQL, and returns each row of its result as values separated by spaces. */
    static List<String> execute(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    StringJoiner row = new StringJoiner(" ");
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(result.getString(i));
                    }
                    rows.add(row.toString());
                }
            }
        }
        return rows;
    }

    /** Executes a {@code CHECK} statement, and throws if it reports a problem. */
    static void check(Connection connection, String sql) throws SQLException {
        List<String> rows = execute(connection, sql);
        if (rows.isEmpty() || !rows.stream().allMatch(row -> row.startsWith("OK "))) {
            throw new IllegalStateException(sql + " returned " + rows);
        }
    }
}
