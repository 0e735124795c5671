package org.tarndb.examples;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.jdbc.Subscriptions;
import org.tarndb.planner.api.RowChange;
import org.tarndb.planner.api.Subscription;

/** An example of keeping a cache current with a subscription to a table. */
public final class CurrentCache {
    private CurrentCache() {}

    public static void main(String[] args) throws SQLException, InterruptedException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE product (id int PRIMARY KEY, price numeric)");
            statement.execute("INSERT INTO product VALUES (1, 9.90), (2, 25.00)");

            Map<Object, Object> prices = new ConcurrentHashMap<>();
            Subscriptions subscriptions = connection.unwrap(Subscriptions.class);
            Subscription subscription = subscriptions.subscribe(List.of("product"), transaction -> {
                for (RowChange change : transaction) {
                    switch (change.kind()) {
                        case INSERT, UPDATE, DELETE -> {
                            Object oldId = change.before().get("id");
                            Object id = change.after().get("id");
                            if (oldId != null && !oldId.equals(id)) {
                                prices.remove(oldId);
                            }
                            if (id != null) {
                                prices.compute(id, (same, old) -> change.after().get("price"));
                            }
                        }
                        case TRUNCATE -> prices.clear();
                        case DEFINITION -> {
                            Map<String, String> previous = change.previousNames();
                            if (!"id".equals(previous.get("id")) || !"price".equals(previous.get("price"))) {
                                throw new IllegalStateException("a cached column has been renamed or dropped");
                            }
                        }
                    }
                }
            });

            statement.execute("UPDATE product SET price = 8.50 WHERE id = 1; DELETE FROM product WHERE id = 2");
            subscription.awaitCurrent(Duration.ofMinutes(1));
            System.out.println("Cached prices: " + prices);
        }
    }
}
