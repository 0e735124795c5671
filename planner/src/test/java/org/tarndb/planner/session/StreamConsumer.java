package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ChangeListener;
import org.tarndb.planner.api.CommittedTransaction;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.RowChange;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.Subscription;

/** A copy of the tables of a {@link StreamWorkload} that rejects any change which does not fit its rows. */
public final class StreamConsumer implements ChangeListener {
    private final Map<String, List<Map<String, String>>> tables = new HashMap<>();
    private volatile long position;

    public Subscription subscribe(Session session) {
        return session.slots()
                .subscribe(
                        "s",
                        StreamWorkload.TABLES,
                        position,
                        this,
                        (type, value) -> type.format(value, ZoneOffset.UTC));
    }

    @Override
    public synchronized void onTransaction(CommittedTransaction transaction) {
        assertTrue(transaction.position() > position);
        for (RowChange change : transaction) {
            List<Map<String, String>> rows = tables.computeIfAbsent(change.table(), name -> new ArrayList<>());
            switch (change.kind()) {
                case TRUNCATE -> rows.clear();
                case DEFINITION ->
                    rows.replaceAll(row -> {
                        Map<String, String> renamed = new TreeMap<>();
                        change.previousNames()
                                .forEach(
                                        (column, earlier) -> renamed.compute(column, (same, none) -> row.get(earlier)));
                        return renamed;
                    });
                case INSERT -> rows.add(withoutNulls(change.after()));
                case UPDATE, DELETE -> {
                    assertTrue(rows.remove(withoutNulls(change.before())), change::toString);
                    if (change.kind() == RowChange.Kind.UPDATE) {
                        rows.add(withoutNulls(change.after()));
                    }
                }
            }
            if (change.table().equals("a") || change.table().equals("p")) {
                requireUnique(rows, "id", change);
                requireUnique(rows, "u", change);
            }
        }
        position = transaction.position();
    }

    /** Checks a key after each change, as a PostgreSQL subscriber does. */
    private static void requireUnique(List<Map<String, String>> rows, String column, RowChange change) {
        Object value = change.after().get(column);
        assertTrue(
                value == null
                        || rows.stream()
                                        .filter(row -> value.equals(row.get(column)))
                                        .count()
                                == 1,
                change::toString);
    }

    @Override
    public void onError(Throwable error) {
        // Subscription.awaitCurrent reports it.
    }

    private static Map<String, String> withoutNulls(Map<String, @Nullable Object> row) {
        Map<String, String> values = new TreeMap<>();
        row.forEach((column, value) -> values.compute(column, (same, old) -> (String) value));
        return values;
    }

    /** Compares the copy with the tables. {@code context} is part of the failure message. */
    public synchronized void assertEqualTo(Session session, List<String> context) {
        for (String table : StreamWorkload.TABLES) {
            List<String> expected = new ArrayList<>();
            try (Rows rows =
                    Objects.requireNonNull(session.execute(session.prepare("TABLE " + table), new Parameters(0), 0)
                            .rows())) {
                while (rows.next()) {
                    Map<String, String> row = new TreeMap<>();
                    for (int i = 0; i < rows.columns().size(); i++) {
                        Object value = rows.get(i);
                        if (value != null) {
                            row.put(
                                    rows.columns().get(i).label(),
                                    rows.columns().get(i).type().format(value, ZoneOffset.UTC));
                        }
                    }
                    expected.add(row.toString());
                }
            }
            List<String> extra = new ArrayList<>();
            for (Map<String, String> row : tables.getOrDefault(table, List.of())) {
                if (!expected.remove(row.toString())) {
                    extra.add(row.toString());
                }
            }
            assertTrue(
                    expected.isEmpty() && extra.isEmpty(),
                    () -> table + " lacks " + expected.stream().limit(2).toList() + " and has "
                            + extra.stream().limit(2).toList() + " in " + context.get(0) + " after "
                            + context.subList(Math.max(1, context.size() - 40), context.size()));
        }
    }
}
