package org.tarndb.cli.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A consistency check of the orders table against the ledger and its indexes. Writers must be stopped. */
public final class Verifier {
    /** The outcome of a check. The table is consistent if there are no problems. */
    public record Result(long rowsChecked, List<String> problems) {}

    private static final int FETCH_ROWS = 10_000;

    private final Target target;
    private final Connection connection;
    private final BitSet keys = new BitSet();

    /** Filled only for checking indexes, so that a table without them may exceed the heap. */
    private final Map<Long, OrderValues> rows = new HashMap<>();

    private final List<String> problems = new ArrayList<>();

    private Verifier(Target target, Connection connection) {
        this.target = target;
        this.connection = connection;
    }

    /**
     * Compares a full scan with the ledger and looks up every key in every index. On Tarn, also runs
     * {@code CHECK TABLE}, whose entry counts prove that the indexes have no extra entries.
     */
    public static Result verify(Target target, Ledger ledger, List<OrderIndex> indexes) throws SQLException {
        try (Connection connection = target.connect()) {
            connection.setAutoCommit(false);
            Verifier verifier = new Verifier(target, connection);
            verifier.checkRows(ledger, !indexes.isEmpty());
            for (OrderIndex index : indexes) {
                verifier.checkIndex(index);
            }
            if (target.isTarn()) {
                verifier.runCheckTable(indexes);
            }
            connection.rollback();
            return new Result(verifier.keys.cardinality(), verifier.problems);
        }
    }

    private void checkRows(Ledger ledger, boolean keepRows) throws SQLException {
        Map<Long, Integer> lineItems = ledger.orders().hasLineItems() ? countLineItems() : new HashMap<>();
        boolean split = ledger.orders().hasLineItems() && Orders.isSplit(connection);
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_ROWS);
            String columns = "SELECT o_orderkey, o_reference, o_custkey, o_orderstatus, o_totalprice";
            ResultSet result = statement.executeQuery(
                    split
                            ? columns + ", o_lines FROM " + target.table() + " FULL JOIN " + Orders.STATUS_TABLE
                                    + " USING (o_orderkey)"
                            : columns + " FROM " + target.table());
            while (result.next()) {
                long key = result.getLong(1);
                if (result.getString(2) == null || result.getString(4) == null) {
                    problems.add("order " + key + " is in only one of its two tables");
                    continue;
                }
                OrderValues actual = new OrderValues(
                        result.getString(2),
                        result.getLong(3),
                        result.getString(4).charAt(0),
                        Math.round(100 * result.getDouble(5)),
                        Objects.requireNonNullElse(lineItems.remove(key), 0));
                if (split && result.getInt(6) != actual.lineItems()) {
                    problems.add(
                            "order " + key + " has o_lines " + result.getInt(6) + ", expected " + actual.lineItems());
                }
                if (keys.get(Math.toIntExact(key))) {
                    problems.add("order " + key + " appears twice");
                }
                keys.set((int) key);
                if (keepRows) {
                    rows.put(key, actual);
                }
                if (!ledger.allows(key, actual)) {
                    problems.add("order " + key + " has values " + actual + ", expected " + ledger.get(key));
                }
            }
        }
        ledger.keys()
                .filter(key -> !keys.get((int) key) && !ledger.allows(key, null))
                .forEach(key -> problems.add("order " + key + " is missing"));
        lineItems.keySet().forEach(key -> problems.add("line items reference the missing order " + key));
    }

    private Map<Long, Integer> countLineItems() throws SQLException {
        Map<Long, Integer> counts = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT l_orderkey FROM " + Orders.LINE_ITEMS)) {
            while (result.next()) {
                counts.merge(result.getLong(1), 1, Integer::sum);
            }
        }
        return counts;
    }

    private void checkIndex(OrderIndex index) throws SQLException {
        Map<Object, List<Long>> ordersByIndexKey = new HashMap<>();
        rows.forEach((key, order) -> {
            if (index.includes(order)) {
                ordersByIndexKey
                        .computeIfAbsent(index.keyOf(order), unused -> new ArrayList<>(1))
                        .add(key);
            }
        });
        if (target.isTarn()) {
            checkPlanUses(index);
        }
        try (PreparedStatement lookup = connection.prepareStatement(index.lookupSql(target))) {
            for (Map.Entry<Object, List<Long>> entry : ordersByIndexKey.entrySet()) {
                List<Long> expected = entry.getValue();
                List<Long> actual = new ArrayList<>();
                lookup.setObject(1, entry.getKey());
                try (ResultSet result = lookup.executeQuery()) {
                    while (result.next()) {
                        actual.add(result.getLong(1));
                    }
                }
                if (actual.size() != expected.size() || !actual.containsAll(expected)) {
                    problems.add(index.indexName() + " returns " + actual + " for key " + entry.getKey() + ", expected "
                            + expected);
                }
            }
        }
    }

    private void checkPlanUses(OrderIndex index) throws SQLException {
        Object key = index.keyOf(new OrderValues(Orders.reference(1), 1, OrderValues.OPEN, 1, 0));
        String query = index.lookupSql(target).replace("?", key instanceof String ? "'" + key + "'" : key.toString());
        try (Statement statement = connection.createStatement();
                ResultSet plan = statement.executeQuery("EXPLAIN " + query)) {
            while (plan.next()) {
                if (plan.getString(1).contains(index.indexName())) {
                    return;
                }
            }
        }
        problems.add(index.indexName() + " is not used by " + query);
    }

    private void runCheckTable(List<OrderIndex> indexes) throws SQLException {
        int objects = 0;
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("CHECK TABLE " + target.table())) {
            while (result.next()) {
                String object = result.getString("object");
                if (!result.getString("status").equals("OK")) {
                    problems.add("CHECK TABLE failed for " + object + ": " + result.getString("status"));
                }
                // The table comes first. A user of the console may have added indexes and constraints.
                if (objects > 0 && indexes.stream().noneMatch(index -> object.contains(index.indexName()))) {
                    continue;
                }
                objects++;
                // The ledger does not record the comments, which determine the number of words.
                if (object.contains(OrderIndex.TEXT.indexName())) {
                    continue;
                }
                long expected = object.contains(OrderIndex.PARTIAL.indexName())
                        ? rows.values().stream()
                                .filter(OrderIndex.PARTIAL::includes)
                                .count()
                        : keys.cardinality();
                if (result.getLong("entries") != expected) {
                    problems.add(object + " has " + result.getLong("entries") + " entries, expected " + expected);
                }
            }
        }
        if (objects != indexes.size() + 1) {
            problems.add("CHECK TABLE checked " + objects + " objects, expected " + (indexes.size() + 1));
        }
    }
}
