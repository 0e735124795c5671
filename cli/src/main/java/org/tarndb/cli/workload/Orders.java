package org.tarndb.cli.workload;

import io.trino.tpch.Distributions;
import io.trino.tpch.LineItem;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.Order;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.TextPool;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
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
    /** The tables that a workload starts with. */
    public enum Schema {
        CURRENT,
        /** The definition that {@link Migration} changes. */
        OUTDATED,
        /** Like {@link #OUTDATED}, with the keys and quantities of {@code lineitem}. Only for Tarn. */
        OUTDATED_WITH_LINE_ITEMS
    }

    static final String LINE_ITEMS = "tarn_demo.lineitem";
    static final String STATUS_TABLE = "tarn_demo.order_status";
    static final String INSERT_LINE_ITEM = "INSERT INTO " + LINE_ITEMS + " VALUES (?, ?, ?, ?)";

    private static final int STANDARD_TEXT_POOL_BYTES = 300 << 20;
    private static final int TEXT_POOL_HEAP_DIVISOR = 16;
    private static final int BATCH_SIZE = 1_000;
    private static final int ORDERS_PER_CUSTOMER = 10;

    // The layout of a row in the buffer, which starts with the customer.
    private static final int PRICE = 4;
    private static final int STATUS = 8;
    private static final int LINE_COUNT = 9;
    private static final int ROW_BYTES = 10;

    private final Schema schema;
    private final OrderGenerator generator;
    private final Iterable<LineItem> lineItems;

    /** Outside the heap, which a benchmark may limit. */
    private final ByteBuffer rows;

    public Orders(double scale) {
        this(scale, Schema.CURRENT);
    }

    /** Generates the orders for a TPC-H scale factor. Scale factor 1 has 1,500,000 rows. */
    public Orders(double scale, Schema schema) {
        this.schema = schema;
        // The standard pool of comment text takes seconds to generate, so smaller tables use a smaller one.
        Distributions distributions = Distributions.getDefaultDistributions();
        double poolBytes = Math.min(
                Math.min(scale, 1) * STANDARD_TEXT_POOL_BYTES,
                (double) Runtime.getRuntime().maxMemory() / TEXT_POOL_HEAP_DIVISOR);
        TextPool comments = new TextPool((int) poolBytes, distributions);
        generator = new OrderGenerator(scale, 1, 1, distributions, comments);
        lineItems = hasLineItems() ? new LineItemGenerator(scale, 1, 1, distributions, comments) : List.of();

        rows = ByteBuffer.allocateDirect((int) (scale * OrderGenerator.SCALE_BASE) * ROW_BYTES);
        for (Order order : generator) {
            int row = offset(order.getOrderKey());
            rows.putInt(row, Math.toIntExact(order.getCustomerKey()))
                    .putInt(row + PRICE, Math.toIntExact(order.getTotalPriceInCents()))
                    .put(row + STATUS, (byte) order.getOrderStatus());
        }
        for (LineItem item : lineItems) {
            rows.put(offset(item.getOrderKey()) + LINE_COUNT, (byte) item.getLineNumber());
        }
    }

    public int count() {
        return rows.capacity() / ROW_BYTES;
    }

    boolean hasLineItems() {
        return schema == Schema.OUTDATED_WITH_LINE_ITEMS;
    }

    int customerCount() {
        return count() / ORDERS_PER_CUSTOMER;
    }

    /** Returns the key for a row number (starting at 1) and a slot (0 to 3). */
    static long key(long rowNumber, int slot) {
        return rowNumber / 8 * 32 + slot * 8L + rowNumber % 8;
    }

    private static long rowNumber(long key) {
        return key / 32 * 8 + key % 8;
    }

    private static int offset(long key) {
        return (int) (rowNumber(key) - 1) * ROW_BYTES;
    }

    /** Returns the generated order with this key, or null if there is none. */
    @Nullable
    OrderValues get(long key) {
        long rowNumber = rowNumber(key);
        if (rowNumber < 1 || rowNumber > count() || key != key(rowNumber, 0)) {
            return null;
        }
        int row = offset(key);
        return new OrderValues(
                reference(key),
                rows.getInt(row),
                (char) rows.get(row + STATUS),
                rows.getInt(row + PRICE),
                rows.get(row + LINE_COUNT));
    }

    /** Returns a pseudorandom reference. The SplitMix64 finalizer is a bijection, so distinct seeds never collide. */
    static String reference(long seed) {
        long bits = (seed ^ (seed >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return "R" + HexFormat.of().toHexDigits(bits ^ (bits >>> 31));
    }

    /** Creates and loads the tables. In a Tarn database, replaces the tables of an earlier run. */
    public void load(Target target) throws SQLException {
        try (Connection connection = target.connect();
                Statement statement = connection.createStatement()) {
            if (target.isTarn()) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS tarn_demo");
                statement.execute("DROP TABLE IF EXISTS " + STATUS_TABLE + ", " + LINE_ITEMS + ", " + target.table());
            }
            statement.execute(
                    "CREATE TABLE " + target.table() + " (" + columnsSql(target, schema != Schema.CURRENT) + ")");
            if (hasLineItems()) {
                statement.execute("CREATE TABLE " + LINE_ITEMS + " (l_orderkey INTEGER REFERENCES " + target.table()
                        + " ON UPDATE CASCADE ON DELETE CASCADE, l_linenumber INTEGER, l_partkey INTEGER NOT NULL,"
                        + " l_quantity INTEGER NOT NULL, PRIMARY KEY (l_orderkey, l_linenumber))");
            }

            connection.setAutoCommit(false);
            insertAll(
                    connection,
                    insertSql(target, false),
                    generator,
                    (insert, order) ->
                            bind(insert, order.getOrderKey(), Objects.requireNonNull(get(order.getOrderKey())), order));
            if (hasLineItems()) {
                insertAll(
                        connection,
                        INSERT_LINE_ITEM,
                        lineItems,
                        (insert, item) -> bindLineItem(
                                insert,
                                item.getOrderKey(),
                                item.getLineNumber(),
                                item.getPartKey(),
                                item.getQuantity()));
            }
        }
    }

    static String columnsSql(Target target, boolean outdated) {
        return "o_orderkey " + (outdated ? "INTEGER" : target.keyType()) + " NOT NULL PRIMARY KEY,"
                + " o_reference VARCHAR(17) NOT NULL, o_custkey BIGINT NOT NULL, o_orderstatus CHAR(1) NOT NULL,"
                + " o_totalprice " + (outdated ? "DOUBLE PRECISION" : "DECIMAL(15, 2)") + " NOT NULL,"
                + " o_orderdate DATE NOT NULL, o_orderpriority VARCHAR(15) NOT NULL,"
                + " o_clerk VARCHAR(15)" + (outdated ? "" : " NOT NULL") + ","
                + " o_shippriority INTEGER NOT NULL, o_comment VARCHAR(79) NOT NULL";
    }

    private interface Binder<T> {
        void bind(PreparedStatement insert, T row) throws SQLException;
    }

    private static <T> void insertAll(Connection connection, String sql, Iterable<T> rows, Binder<T> binder)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            long count = 0;
            for (Iterator<T> row = rows.iterator(); row.hasNext(); ) {
                binder.bind(insert, row.next());
                insert.addBatch();
                if (++count % BATCH_SIZE == 0 || !row.hasNext()) {
                    insert.executeBatch();
                    connection.commit();
                }
            }
        }
    }

    static void bindLineItem(PreparedStatement insert, long key, int line, long part, long quantity)
            throws SQLException {
        insert.setLong(1, key);
        insert.setInt(2, line);
        insert.setLong(3, part);
        insert.setLong(4, quantity);
    }

    /** Returns a generated order that can supply the remaining columns of new rows. */
    Order template() {
        return generator.iterator().next();
    }

    /** Returns whether the migration has moved the status of the orders to a table of its own. Only for Tarn. */
    static boolean isSplit(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet table = statement.executeQuery("SELECT to_regclass('" + STATUS_TABLE + "')")) {
            return table.next() && table.getString(1) != null;
        }
    }

    /** @param split whether the fourth parameter is the number of line items instead of the status */
    static String insertSql(Target target, boolean split) {
        return "INSERT INTO " + target.table() + " (o_orderkey, o_reference, o_custkey, "
                + (split ? "o_lines" : "o_orderstatus")
                + ", o_totalprice, o_orderdate, o_orderpriority, o_clerk, o_shippriority, o_comment)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    }

    /** Sets the parameters of {@link #insertSql}, taking the other columns from {@code template}. */
    static void bind(PreparedStatement insert, long key, OrderValues values, Order template) throws SQLException {
        insert.setLong(1, key);
        insert.setString(2, values.reference());
        insert.setLong(3, values.customer());
        insert.setString(4, String.valueOf(values.status()));
        insert.setBigDecimal(5, BigDecimal.valueOf(values.priceCents(), 2));
        insert.setDate(6, Date.valueOf(LocalDate.ofEpochDay(template.getOrderDate())));
        insert.setString(7, template.getOrderPriority());
        insert.setString(8, template.getClerk());
        insert.setInt(9, template.getShipPriority());
        insert.setString(10, template.getComment());
    }
}
