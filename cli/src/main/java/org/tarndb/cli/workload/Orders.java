package org.tarndb.cli.workload;

import io.trino.tpch.Distributions;
import io.trino.tpch.Order;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.TextPool;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The initial contents of the TPC-H orders table, extended by a unique text column {@code o_reference}. Immutable.
 *
 * <p>TPC-H uses only the first 8 of every 32 keys (TPC-H specification, section 4.2.3), so each generated row has four
 * key <em>slots</em>: slot 0 holds the row and the others are free. Writers insert into the free slots, which spreads
 * new rows over the whole table, on both sides of an index build's scan position.
 */
public final class Orders {
    private static final int STANDARD_TEXT_POOL_BYTES = 300 << 20;

    private static final int BATCH_SIZE = 1_000;
    private static final int ORDERS_PER_CUSTOMER = 10;

    private final OrderGenerator generator;
    private final int[] customers;
    private final char[] statuses;

    /** Generates the orders for a TPC-H scale factor. Scale factor 1 has 1,500,000 rows. */
    public Orders(double scale) {
        // The standard pool of comment text takes seconds to generate, so smaller tables use a smaller one.
        Distributions distributions = Distributions.getDefaultDistributions();
        TextPool comments = new TextPool((int) (Math.min(scale, 1) * STANDARD_TEXT_POOL_BYTES), distributions);
        generator = new OrderGenerator(scale, 1, 1, distributions, comments);
        customers = new int[(int) (scale * OrderGenerator.SCALE_BASE)];
        statuses = new char[customers.length];
        int i = 0;
        for (Order order : generator) {
            customers[i] = Math.toIntExact(order.getCustomerKey());
            statuses[i++] = order.getOrderStatus();
        }
    }

    public int count() {
        return customers.length;
    }

    int customerCount() {
        return count() / ORDERS_PER_CUSTOMER;
    }

    /** Returns the key for a row number (starting at 1) and a slot (0 to 3). */
    static long key(long rowNumber, int slot) {
        return rowNumber / 8 * 32 + slot * 8L + rowNumber % 8;
    }

    /** Returns the generated order with this key, or null if there is none. */
    @Nullable
    OrderValues get(long key) {
        long rowNumber = key / 32 * 8 + key % 8;
        if (rowNumber < 1 || rowNumber > count() || key != key(rowNumber, 0)) {
            return null;
        }
        int i = (int) rowNumber - 1;
        return new OrderValues(reference(key), customers[i], statuses[i]);
    }

    /** Returns a pseudorandom reference. The SplitMix64 finalizer is a bijection, so distinct seeds never collide. */
    static String reference(long seed) {
        long bits = (seed ^ (seed >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return "R" + HexFormat.of().toHexDigits(bits ^ (bits >>> 31));
    }

    /** Creates and loads the table. In a Tarn database, replaces the table of an earlier run. */
    public void load(Target target) throws SQLException {
        try (Connection connection = target.connect();
                Statement statement = connection.createStatement()) {
            if (target.isTarn()) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS tarn_demo");
                statement.execute("DROP TABLE IF EXISTS " + target.table());
            }
            statement.execute(
                    "CREATE TABLE " + target.table() + " (o_orderkey " + target.keyType() + " NOT NULL PRIMARY KEY,"
                            + " o_reference VARCHAR(17) NOT NULL, o_custkey BIGINT NOT NULL,"
                            + " o_orderstatus CHAR(1) NOT NULL,"
                            + " o_totalprice DECIMAL(15, 2) NOT NULL, o_orderdate DATE NOT NULL,"
                            + " o_orderpriority VARCHAR(15) NOT NULL, o_clerk VARCHAR(15) NOT NULL,"
                            + " o_shippriority INTEGER NOT NULL, o_comment VARCHAR(79) NOT NULL)");
            connection.setAutoCommit(false);
            try (PreparedStatement insert = connection.prepareStatement(insertSql(target))) {
                int rows = 0;
                for (Order order : generator) {
                    bind(insert, order.getOrderKey(), Objects.requireNonNull(get(order.getOrderKey())), order);
                    insert.addBatch();
                    if (++rows % BATCH_SIZE == 0 || rows == count()) {
                        insert.executeBatch();
                        connection.commit();
                    }
                }
            }
        }
    }

    /** Returns a generated order that can supply the unindexed columns of new rows. */
    Order template() {
        return generator.iterator().next();
    }

    static String insertSql(Target target) {
        return "INSERT INTO " + target.table() + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    }

    /** Sets the parameters of {@link #insertSql}, taking the unindexed columns from {@code template}. */
    static void bind(PreparedStatement insert, long key, OrderValues values, Order template) throws SQLException {
        insert.setLong(1, key);
        insert.setString(2, values.reference());
        insert.setLong(3, values.customer());
        insert.setString(4, String.valueOf(values.status()));
        insert.setBigDecimal(5, BigDecimal.valueOf(template.getTotalPriceInCents(), 2));
        insert.setDate(6, Date.valueOf(LocalDate.ofEpochDay(template.getOrderDate())));
        insert.setString(7, template.getOrderPriority());
        insert.setString(8, template.getClerk());
        insert.setInt(9, template.getShipPriority());
        insert.setString(10, template.getComment());
    }
}
