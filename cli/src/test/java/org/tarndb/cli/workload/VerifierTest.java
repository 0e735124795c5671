package org.tarndb.cli.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that make the table and the ledger differ and expect the verifier to detect it. */
class VerifierTest {
    private static final String DELETE_ORDER_5 = "DELETE FROM tarn_demo.orders WHERE o_orderkey = 5";

    private final Target target = Target.tarn("jdbc:tarn:mem:verifier");
    private final Ledger ledger = new Ledger(new Orders(0.001));
    private Connection keepAlive;

    @BeforeEach
    void load() throws SQLException {
        keepAlive = target.connect();
        ledger.orders().load(target);
        for (OrderIndex index : OrderIndex.values()) {
            target.execute(index.createSql(target));
        }
    }

    @AfterEach
    void close() throws SQLException {
        keepAlive.close();
    }

    private Verifier.Result verify() throws SQLException {
        return Verifier.verify(target, ledger, List.of(OrderIndex.values()));
    }

    private void assertProblems(String... prefixes) throws SQLException {
        List<String> problems = verify().problems();
        assertEquals(prefixes.length, problems.size(), problems::toString);
        for (int i = 0; i < prefixes.length; i++) {
            assertTrue(problems.get(i).startsWith(prefixes[i]), problems::toString);
        }
    }

    @Test
    void acceptsConsistentTable() throws Exception {
        assertEquals(new Verifier.Result(1_500, List.of()), verify());
    }

    @Test
    void detectsLostRow() throws Exception {
        target.execute(DELETE_ORDER_5);
        assertProblems("order 5 is missing");
    }

    @Test
    void detectsLostInsert() throws Exception {
        long freeKey = Orders.key(5, 1);
        ledger.begin(freeKey, new OrderValues("R1", 3, 'O', 100, 0));
        ledger.commit(freeKey);
        assertProblems("order " + freeKey + " is missing");
    }

    @Test
    void detectsLostDelete() throws Exception {
        ledger.begin(5, null);
        ledger.commit(5);
        assertProblems("order 5 has values");
    }

    @Test
    void detectsUnrecordedUpdate() throws Exception {
        target.execute("UPDATE tarn_demo.orders SET o_custkey = 999999 WHERE o_orderkey = 5");
        assertProblems("order 5 has values");
    }

    @Test
    void detectsAbortedWriteThatTookEffect() throws Exception {
        ledger.begin(5, null);
        ledger.abort(5);
        assertProblems();
        target.execute(DELETE_ORDER_5);
        assertProblems("order 5 is missing");
    }

    @Test
    void acceptsBothOutcomesOfPendingWrite() throws Exception {
        ledger.begin(5, null);
        assertProblems();
        target.execute(DELETE_ORDER_5);
        assertProblems();
    }

    @Test
    void detectsLostLineItemAndMissingMigration() throws Exception {
        Orders orders = new Orders(0.001, Orders.Schema.OUTDATED_WITH_LINE_ITEMS);
        orders.load(target);
        target.execute("DELETE FROM tarn_demo.lineitem WHERE l_orderkey = 5 AND l_linenumber = 1");

        List<String> problems =
                Verifier.verify(target, new Ledger(orders), List.of()).problems();
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.get(0).startsWith("order 5 has values"), problems::toString);
        assertEquals(
                List.of(
                        "o_totalprice is not a decimal column",
                        "o_orderstatus has not moved to tarn_demo.order_status",
                        "no constraint rejects o_totalprice = 0",
                        "no constraint rejects o_clerk = NULL",
                        "o_orderkey or l_orderkey is not a bigint"),
                Migration.verify(target, orders));
    }

    @Test
    void detectsWrongBackfillAndIncompleteSplit() throws Exception {
        Orders orders = new Orders(0.001, Orders.Schema.OUTDATED_WITH_LINE_ITEMS);
        orders.load(target);
        target.execute("SET search_path = tarn_demo;" + Migration.script() + """
                UPDATE orders SET o_lines = 0 WHERE o_orderkey = 1;
                DELETE FROM order_status WHERE o_orderkey = 2""");

        List<String> problems =
                Verifier.verify(target, new Ledger(orders), List.of()).problems();
        assertTrue(
                problems.containsAll(
                        List.of("order 1 has o_lines 0, expected 6", "order 2 is in only one of its two tables")),
                problems::toString);
    }

    @Test
    void acceptsIndexesAndConstraintsOfUser() throws Exception {
        target.execute("""
                CREATE INDEX ON tarn_demo.orders (o_totalprice) WHERE o_orderkey < 100;
                ALTER TABLE tarn_demo.orders ADD CHECK (o_orderkey > 0)""");
        assertEquals(List.of(), verify().problems());
    }

    @Test
    void detectsMissingIndex() throws Exception {
        target.execute("DROP INDEX tarn_demo.orders_reference");
        assertProblems("orders_reference is not used", "CHECK TABLE checked 5 objects, expected 6");
    }
}
