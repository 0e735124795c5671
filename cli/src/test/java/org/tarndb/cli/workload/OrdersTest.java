package org.tarndb.cli.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trino.tpch.Distributions;
import io.trino.tpch.Order;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.TextPool;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class OrdersTest {
    private static final double SCALE = 0.001;

    private final Orders orders = new Orders(SCALE);

    @Test
    void matchesTpchGenerator() {
        long rowNumber = 0;
        Distributions distributions = Distributions.getDefaultDistributions();
        for (Order order : new OrderGenerator(SCALE, 1, 1, distributions, new TextPool(1000, distributions))) {
            long key = order.getOrderKey();
            assertEquals(key, Orders.key(++rowNumber, 0));
            assertEquals(
                    new OrderValues(
                            Orders.reference(key),
                            order.getCustomerKey(),
                            order.getOrderStatus(),
                            order.getTotalPriceInCents(),
                            0),
                    orders.get(key));
            assertTrue(order.getCustomerKey() <= orders.customerCount());
        }
        assertEquals(rowNumber, orders.count());
        assertNull(orders.get(Orders.key(0, 0)));
        assertNull(orders.get(Orders.key(rowNumber + 1, 0)));
    }

    @Test
    void slotsHaveDistinctKeysAndReferences() {
        Set<String> references = new HashSet<>();
        for (int rowNumber = 1; rowNumber <= orders.count(); rowNumber++) {
            for (int slot = 0; slot < 4; slot++) {
                long key = Orders.key(rowNumber, slot);
                assertEquals(slot == 0, orders.get(key) != null);
                assertEquals(17, Orders.reference(key).length());
                assertTrue(references.add(Orders.reference(key)));
            }
        }
    }

    @Test
    void eachRowIsReadOnlyOrOwnedByOneWriter() throws SQLException {
        WorkloadOptions options = new WorkloadOptions();
        options.writers = 10;
        Map<Long, String> owners = new HashMap<>();
        for (int id = 0; id < options.writers; id++) {
            String name = "writer " + id;
            try (OrderWriter writer =
                    new OrderWriter(id, options, Target.tarn("jdbc:tarn:mem:"), new Ledger(orders), false)) {
                for (int i = 0; i < 5_000; i++) {
                    assertEquals(name, owners.computeIfAbsent(writer.randomOwnKey(0), key -> name));
                    assertEquals("read-only", owners.computeIfAbsent(writer.randomReadOnlyKey(), key -> "read-only"));
                }
            }
        }
        assertEquals(new Ledger(orders).keys().boxed().collect(Collectors.toSet()), owners.keySet());
    }
}
