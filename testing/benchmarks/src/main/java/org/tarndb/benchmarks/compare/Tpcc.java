package org.tarndb.benchmarks.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A workload derived from TPC-C 5.11, whose results are not comparable with published ones. It has the five
 * transactions and their mix, but no think times. Transactions run at READ COMMITTED and lock rows by updating them.
 */
final class Tpcc {
    private static final int WAREHOUSES = 2;
    private static final int DISTRICTS = 10;
    private static final List<String> SYLLABLES =
            List.of("BAR", "OUGHT", "ABLE", "PRI", "PRES", "ESE", "ANTI", "CALLY", "ATION", "EING");

    private static final String DISTRICT = " WHERE d_w_id = ? AND d_id = ?";
    private static final String CUSTOMER = " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?";
    private static final String ORDER = " WHERE o_w_id = ? AND o_d_id = ? AND o_id = ?";
    private static final String LINES = " WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?";
    private static final String STOCK = " WHERE s_w_id = ? AND s_i_id = ?";

    private final Trial trial;
    private final int items;
    private final int customers;

    Tpcc(Trial trial) {
        this.trial = trial;
        this.items = trial.rows / 10;
        this.customers = Math.max(10, (int) (trial.rows * 3L / 1000));
    }

    void run(Connection connection, String setting)
            throws SQLException, IOException, InterruptedException, ExecutionException {
        List<String> script;
        try (InputStream in = Objects.requireNonNull(Tpcc.class.getResourceAsStream("tpcc.sql"))) {
            script = List.of(new String(in.readAllBytes(), UTF_8)
                    .replaceAll("--.*", "")
                    .strip()
                    .split(";\\s*"));
        }
        try (Statement statement = connection.createStatement()) {
            for (String sql : script) {
                if (sql.startsWith("CREATE")) {
                    boolean clustered = trial.engine == Engine.SQLITE && sql.contains("PRIMARY KEY");
                    statement.execute(clustered ? sql + " WITHOUT ROWID" : sql);
                }
            }
            load();
            statement.execute("ANALYZE");
            statement.execute(trial.engine == Engine.SQLITE ? "PRAGMA wal_checkpoint(TRUNCATE)" : "CHECKPOINT");
            trial.measureRate("TPC-C style, " + setting, "transactions/s", 1, 1, Terminal::new);
            trial.measureRate("TPC-C style, " + setting + ", 4 threads", "transactions/s", 4, 1, Terminal::new);
            for (String sql : script) {
                if (sql.startsWith("SELECT")) {
                    requireNoViolation(statement, sql);
                }
            }
        }
    }

    private static void requireNoViolation(Statement statement, String sql) throws SQLException {
        try (ResultSet violations = statement.executeQuery(sql)) {
            if (violations.next()) {
                throw new IllegalStateException("consistency condition " + violations.getInt(1) + " is violated");
            }
        }
    }

    private void load() throws SQLException {
        SplittableRandom random = new SplittableRandom(1);
        Timestamp now = now();
        BigDecimal paid = cents(1000);
        BigDecimal rate = BigDecimal.valueOf(750, 4);
        BigDecimal districtPaid = paid.multiply(BigDecimal.valueOf(customers));
        BigDecimal warehousePaid = districtPaid.multiply(BigDecimal.valueOf(DISTRICTS));
        load(
                "item",
                4,
                1,
                items,
                (w, d, i) -> row(i, text(random, 14, 24), cents(random.nextInt(100, 10_001)), text(random, 26, 50)));
        load(
                "warehouse",
                5,
                1,
                WAREHOUSES,
                (w, d, i) -> row(i, text(random, 6, 10), text(random, 41, 71), rate, warehousePaid));
        load(
                "stock",
                8,
                WAREHOUSES,
                items,
                (w, d, i) -> row(w, i, random.nextInt(10, 101), text(random, 240, 240), 0, 0, 0, text(random, 26, 50)));
        int districts = WAREHOUSES * DISTRICTS;
        load(
                "district",
                7,
                districts,
                1,
                (w, d, i) -> row(w, d, text(random, 6, 10), text(random, 41, 71), rate, districtPaid, customers + 1));
        load(
                "customer",
                14,
                districts,
                customers,
                (w, d, i) -> row(
                        w,
                        d,
                        i,
                        text(random, 8, 16),
                        lastName(i <= names() ? i - 1 : skewed(random, 255, names()) - 1),
                        text(random, 57, 87),
                        now,
                        random.nextInt(10) == 0 ? "BC" : "GC",
                        rate,
                        paid.negate(),
                        paid,
                        1,
                        0,
                        text(random, 300, 500)));
        load("history", 8, districts, customers, (w, d, i) -> row(w, d, i, w, d, now, paid, text(random, 12, 24)));
        loadOrders(random, now);
    }

    private void loadOrders(SplittableRandom random, Timestamp now) throws SQLException {
        int districts = WAREHOUSES * DISTRICTS;
        int delivered = customers * 7 / 10;
        List<Integer> buyers =
                IntStream.rangeClosed(1, customers).boxed().collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(buyers, new Random(1));
        load(
                "orders",
                8,
                districts,
                customers,
                (w, d, i) -> row(w, d, i, buyers.get(i - 1), now, i <= delivered ? 1 + i % 10 : null, 5 + i % 11, 1));
        load("new_order", 3, districts, customers - delivered, (w, d, i) -> row(w, d, delivered + i));
        load("order_line", 10, districts, customers * 15, (w, d, i) -> {
            int order = (i + 14) / 15;
            int number = (i - 1) % 15 + 1;
            boolean isDelivered = order <= delivered;
            BigDecimal amount = cents(isDelivered ? 0 : random.nextInt(1, 1_000_000));
            int item = 1 + random.nextInt(items);
            return number > 5 + order % 11
                    ? row()
                    : row(w, d, order, number, item, w, isDelivered ? now : null, 5, amount, text(random, 24, 24));
        });
    }

    private interface RowGenerator {
        /** Returns a row, or an empty list to skip the number. */
        List<?> row(int warehouse, int district, int number);
    }

    /** Loads rows in key order. A group is a warehouse, a district or the whole table. */
    private void load(String table, int columns, int groups, int rowsPerGroup, RowGenerator generator)
            throws SQLException {
        int groupsPerWarehouse = Math.max(1, groups / WAREHOUSES);
        try (Loader loader = new Loader(trial.target, table, columns)) {
            for (int group = 0; group < groups; group++) {
                for (int i = 1; i <= rowsPerGroup; i++) {
                    List<?> row = generator.row(1 + group / groupsPerWarehouse, 1 + group % groupsPerWarehouse, i);
                    if (!row.isEmpty()) {
                        loader.add(row);
                    }
                }
            }
        }
    }

    private static List<?> row(@Nullable Object... values) {
        return Arrays.asList(values);
    }

    private static BigDecimal cents(long cents) {
        return BigDecimal.valueOf(cents, 2);
    }

    private static Timestamp now() {
        return new Timestamp(System.currentTimeMillis());
    }

    private static String text(SplittableRandom random, int minLength, int maxLength) {
        char[] letters = new char[random.nextInt(minLength, maxLength + 1)];
        for (int i = 0; i < letters.length; i++) {
            letters[i] = (char) ('a' + random.nextInt(26));
        }
        return new String(letters);
    }

    private int names() {
        return customers / 3;
    }

    private static String lastName(int number) {
        return SYLLABLES.get(number / 100 % 10) + SYLLABLES.get(number / 10 % 10) + SYLLABLES.get(number % 10);
    }

    /** Returns a number from 1 to {@code count} by the specification's function NURand. */
    private static int skewed(SplittableRandom random, int mask, int count) {
        return ((random.nextInt(mask + 1) | random.nextInt(count)) + 42) % count + 1;
    }

    /** One connection. It runs the two read-only transactions in auto-commit mode, so that SQLite takes no lock. */
    private final class Terminal implements Trial.Client {
        private final Connection connection;
        private final int w;
        private final Map<String, PreparedStatement> statements = new HashMap<>();

        Terminal(Connection connection, int number) {
            this.connection = connection;
            this.w = 1 + number % WAREHOUSES;
        }

        @Override
        public void run(SplittableRandom random) throws SQLException {
            int choice = random.nextInt(100);
            int d = 1 + random.nextInt(DISTRICTS);
            connection.setAutoCommit(choice < 8);
            if (choice < 4) {
                orderStatus(random, d);
            } else if (choice < 8) {
                stockLevel(random, d);
            } else if (choice < 12) {
                delivery(random);
            } else if (choice < 55) {
                payment(random, d);
            } else {
                newOrder(random, d);
            }
            connection.setAutoCommit(true); // After commit(), SQLite's driver would take the write lock again.
        }

        private int otherWarehouse() {
            return w % WAREHOUSES + 1;
        }

        private void newOrder(SplittableRandom random, int d) throws SQLException {
            // Locking the stock in key order prevents deadlocks.
            int[] ordered = IntStream.generate(() -> skewed(random, 8191, items))
                    .limit(random.nextInt(5, 16))
                    .sorted()
                    .distinct()
                    .toArray();
            int remoteLine = random.nextInt(100);
            ordered[ordered.length - 1] += random.nextInt(100) == 0 ? items : 0;
            int c = skewed(random, 1023, customers);
            query(
                    "SELECT c_discount, c_last, c_credit, w_tax FROM customer, warehouse" + CUSTOMER
                            + " AND w_id = c_w_id",
                    w,
                    d,
                    c);
            update("UPDATE district SET d_next_o_id = d_next_o_id + 1" + DISTRICT, w, d);
            int o = number(query("SELECT d_next_o_id, d_tax FROM district" + DISTRICT, w, d)) - 1;
            int allLocal = remoteLine < ordered.length ? 0 : 1;
            update(
                    "INSERT INTO orders VALUES (?, ?, ?, ?, ?, NULL, ?, ?)",
                    w,
                    d,
                    o,
                    c,
                    now(),
                    ordered.length,
                    allLocal);
            update("INSERT INTO new_order VALUES (?, ?, ?)", w, d, o);
            for (int line = 0; line < ordered.length; line++) {
                int i = ordered[line];
                List<Object[]> item = query("SELECT i_price, i_name, i_data FROM item WHERE i_id = ?", i);
                if (item.isEmpty()) {
                    connection.rollback();
                    return;
                }
                int supplier = line == remoteLine ? otherWarehouse() : w;
                int quantity = random.nextInt(1, 11);
                update(
                        "UPDATE stock SET s_quantity = s_quantity - ? + CASE WHEN s_quantity < ? THEN 91 ELSE 0 END,"
                                + " s_ytd = s_ytd + ?, s_order_cnt = s_order_cnt + 1, s_remote_cnt = s_remote_cnt + ?"
                                + STOCK,
                        quantity,
                        quantity + 10,
                        quantity,
                        supplier == w ? 0 : 1,
                        supplier,
                        i);
                Object[] stock = query("SELECT s_dist_info, s_quantity, s_data FROM stock" + STOCK, supplier, i)
                        .get(0);
                update(
                        "INSERT INTO order_line VALUES (?, ?, ?, ?, ?, ?, NULL, ?, ?, ?)",
                        w,
                        d,
                        o,
                        line + 1,
                        i,
                        supplier,
                        quantity,
                        cents(centsOf(item) * quantity),
                        ((String) stock[0]).substring(24 * (d - 1), 24 * d));
            }
        }

        private void payment(SplittableRandom random, int d) throws SQLException {
            BigDecimal amount = cents(random.nextInt(100, 500_001));
            boolean isRemote = random.nextInt(100) < 15;
            int cw = isRemote ? otherWarehouse() : w;
            int cd = isRemote ? 1 + random.nextInt(DISTRICTS) : d;
            update("UPDATE warehouse SET w_ytd = w_ytd + ? WHERE w_id = ?", amount, w);
            Object[] warehouse = query("SELECT w_name, w_address FROM warehouse WHERE w_id = ?", w)
                    .get(0);
            update("UPDATE district SET d_ytd = d_ytd + ?" + DISTRICT, amount, w, d);
            Object[] district = query("SELECT d_name, d_address FROM district" + DISTRICT, w, d)
                    .get(0);
            int c = findCustomer(random, cw, cd);
            update(
                    "UPDATE customer SET c_balance = c_balance - ?, c_ytd_payment = c_ytd_payment + ?,"
                            + " c_payment_cnt = c_payment_cnt + 1" + CUSTOMER,
                    amount,
                    amount,
                    cw,
                    cd,
                    c);
            String select = "SELECT c_credit, c_first, c_last, c_address, c_since, c_balance FROM customer" + CUSTOMER;
            if (query(select, cw, cd, c).get(0)[0].equals("BC")) {
                String entry = c + " " + cd + " " + cw + " " + d + " " + w + " " + amount;
                update("UPDATE customer SET c_data = substr(? || c_data, 1, 500)" + CUSTOMER, entry, cw, cd, c);
            }
            String data = warehouse[0] + "    " + district[0];
            update("INSERT INTO history VALUES (?, ?, ?, ?, ?, ?, ?, ?)", cw, cd, c, w, d, now(), amount, data);
        }

        private int findCustomer(SplittableRandom random, int cw, int cd) throws SQLException {
            if (random.nextInt(100) < 40) {
                return skewed(random, 1023, customers);
            }
            List<Object[]> found = query(
                    "SELECT c_id FROM customer WHERE c_w_id = ? AND c_d_id = ? AND c_last = ? ORDER BY c_first",
                    cw,
                    cd,
                    lastName(skewed(random, 255, names()) - 1));
            return ((Number) found.get((found.size() - 1) / 2)[0]).intValue();
        }

        private void orderStatus(SplittableRandom random, int d) throws SQLException {
            int c = findCustomer(random, w, d);
            query("SELECT c_balance, c_first, c_last FROM customer" + CUSTOMER, w, d, c);
            int o = number(query(
                    "SELECT o_id, o_entry_d, o_carrier_id FROM orders WHERE o_w_id = ? AND o_d_id = ? AND o_c_id = ?"
                            + " ORDER BY o_id DESC LIMIT 1",
                    w,
                    d,
                    c));
            query(
                    "SELECT ol_i_id, ol_supply_w_id, ol_quantity, ol_amount, ol_delivery_d FROM order_line" + LINES,
                    w,
                    d,
                    o);
        }

        private void delivery(SplittableRandom random) throws SQLException {
            for (int d = 1; d <= DISTRICTS; d++) {
                int o = takeOldestOrder(d);
                if (o == 0) {
                    continue;
                }
                int c = number(query("SELECT o_c_id FROM orders" + ORDER, w, d, o));
                update("UPDATE orders SET o_carrier_id = ?" + ORDER, random.nextInt(1, 11), w, d, o);
                update("UPDATE order_line SET ol_delivery_d = ?" + LINES, now(), w, d, o);
                BigDecimal total = cents(centsOf(query("SELECT sum(ol_amount) FROM order_line" + LINES, w, d, o)));
                update(
                        "UPDATE customer SET c_balance = c_balance + ?, c_delivery_cnt = c_delivery_cnt + 1" + CUSTOMER,
                        total,
                        w,
                        d,
                        c);
            }
        }

        /** Deletes the oldest new order of a district and returns its number, or 0 if there is none. */
        private int takeOldestOrder(int d) throws SQLException {
            String where = " FROM new_order WHERE no_w_id = ? AND no_d_id = ?";
            while (true) {
                List<Object[]> oldest = query("SELECT no_o_id" + where + " ORDER BY no_o_id LIMIT 1", w, d);
                int o = oldest.isEmpty() ? 0 : number(oldest);
                if (o == 0 || update("DELETE" + where + " AND no_o_id = ?", w, d, o) == 1) {
                    return o;
                }
            }
        }

        private void stockLevel(SplittableRandom random, int d) throws SQLException {
            int next = number(query("SELECT d_next_o_id FROM district" + DISTRICT, w, d));
            query(
                    "SELECT count(DISTINCT s_i_id) FROM order_line, stock WHERE ol_w_id = ? AND ol_d_id = ?"
                            + " AND ol_o_id >= ? AND ol_o_id < ? AND s_w_id = ol_w_id AND s_i_id = ol_i_id"
                            + " AND s_quantity < ?",
                    w,
                    d,
                    next - 20,
                    next,
                    random.nextInt(10, 21));
        }

        private static int number(List<Object[]> rows) {
            return ((Number) rows.get(0)[0]).intValue();
        }

        private static long centsOf(List<Object[]> rows) {
            return Math.round(((Number) rows.get(0)[0]).doubleValue() * 100);
        }

        private PreparedStatement bind(String sql, Object... values) throws SQLException {
            PreparedStatement statement = statements.get(sql);
            if (statement == null) {
                statement = connection.prepareStatement(sql);
                statements.put(sql, statement);
            }
            Loader.bind(statement, Arrays.asList(values));
            return statement;
        }

        private int update(String sql, Object... values) throws SQLException {
            return bind(sql, values).executeUpdate();
        }

        private List<Object[]> query(String sql, Object... values) throws SQLException {
            List<Object[]> rows = new ArrayList<>();
            try (ResultSet result = bind(sql, values).executeQuery()) {
                int columns = result.getMetaData().getColumnCount();
                while (result.next()) {
                    Object[] row = new Object[columns];
                    for (int i = 0; i < columns; i++) {
                        row[i] = result.getObject(i + 1);
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }
}
