package org.tarndb.cli.workload;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The schema change that the workload measures, in the dialect of each database. It widens the key of the orders,
 * converts their price from floating point to decimal, which rewrites every row, and adds constraints. With
 * line items, it is a Flyway script that also backfills a column and moves the status to a table of its own.
 */
public final class Migration {
    static final String PRICE_CHECK = "orders_price";

    private static final String SCRIPT = "V2__split_orders.sql";
    private static final List<String> ACTIONS = List.of(
            "ALTER COLUMN o_orderkey SET DATA TYPE BIGINT",
            "ALTER COLUMN o_totalprice SET DATA TYPE DECIMAL(15, 2)",
            "ALTER COLUMN o_clerk SET NOT NULL",
            "ADD CONSTRAINT " + PRICE_CHECK + " CHECK (o_totalprice > 0)");

    private Migration() {}

    /** Returns the statements, each of which is a transaction, for orders without line items. */
    static List<String> statements(Target target) {
        String alter = "ALTER TABLE " + target.table();
        if (target.url().startsWith("jdbc:sqlite:")) {
            // SQLite cannot alter a column. Its manual prescribes this procedure.
            return List.of("BEGIN IMMEDIATE; CREATE TABLE copy (" + Orders.columnsSql(target, false)
                    + ", CHECK (o_totalprice > 0)); INSERT INTO copy SELECT * FROM orders; DROP TABLE orders;"
                    + " ALTER TABLE copy RENAME TO orders; COMMIT");
        }
        if (target.url().startsWith("jdbc:h2:")) {
            // H2 loses the writes that commit while it copies a table, unless it pauses the other sessions.
            List<String> statements = new ArrayList<>(List.of("SET EXCLUSIVE 1"));
            ACTIONS.forEach(action -> statements.add(alter + " " + action));
            statements.add("SET EXCLUSIVE 0");
            return statements;
        }
        return List.of(alter + "\n  " + String.join(",\n  ", ACTIONS) + (target.online() ? " ONLINE" : ""));
    }

    /** Returns the text of the migration for orders with line items. */
    public static String script() {
        try (InputStream in = Objects.requireNonNull(Migration.class.getResourceAsStream(SCRIPT))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the ways in which the tables lack the new definition. Changes nothing. */
    static List<String> verify(Target target, Orders orders) throws SQLException {
        List<String> problems = new ArrayList<>();
        try (Connection connection = target.connect();
                Statement statement = connection.createStatement()) {
            try (ResultSet price =
                    statement.executeQuery("SELECT o_totalprice FROM " + target.table() + " WHERE 1 = 0")) {
                if (!List.of(Types.DECIMAL, Types.NUMERIC)
                        .contains(price.getMetaData().getColumnType(1))) {
                    problems.add("o_totalprice is not a decimal column");
                }
            }

            if (orders.hasLineItems() && !Orders.isSplit(connection)) {
                problems.add("o_orderstatus has not moved to " + Orders.STATUS_TABLE);
            }

            connection.setAutoCommit(false);
            String update = "UPDATE " + target.table() + " SET %s WHERE o_orderkey = "
                    + Orders.key(OrderWriter.READ_ONLY_INTERVAL, 0);
            for (String violation : List.of("o_totalprice = 0", "o_clerk = NULL")) {
                if (isAccepted(statement, update.formatted(violation))) {
                    problems.add("no constraint rejects " + violation);
                }
            }
            // The foreign key carries the new value to the line items.
            if (!isAccepted(statement, update.formatted("o_orderkey = " + Long.MAX_VALUE))) {
                problems.add((orders.hasLineItems() ? "o_orderkey or l_orderkey" : "o_orderkey") + " is not a bigint");
            }
        }
        return problems;
    }

    private static boolean isAccepted(Statement statement, String sql) throws SQLException {
        try {
            statement.executeUpdate(sql);
            return true;
        } catch (SQLException e) {
            return false;
        } finally {
            statement.getConnection().rollback();
        }
    }
}
