package org.tarndb.cli.cluster;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.tarndb.cli.cluster.Attempt.Outcome;

/** Transactions that read and append to a few lists, in tables of both engines, and their history. Thread-safe. */
final class ListAppend {
    static final List<String> TABLES = List.of("lists_lsm", "lists_memory");
    private static final int ACTIVE_KEYS = 4;
    private static final int APPENDS_PER_KEY = 24;

    private final AtomicInteger values = new AtomicInteger();
    private final Queue<Attempt> history = new ConcurrentLinkedQueue<>();
    private final Queue<Attempt> unresolved = new ConcurrentLinkedQueue<>();

    ListAppend(LocalCluster cluster) throws InterruptedException {
        for (String engine : List.of("lsm", "memory")) {
            cluster.runIdempotent("CREATE TABLE IF NOT EXISTS lists_" + engine
                    + " (id int PRIMARY KEY, items text) WITH (engine = " + engine + ")");
        }
    }

    void runRandom(Connection connection, Random random, boolean write) throws SQLException {
        List<Attempt.Step> plan = new ArrayList<>();
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            int key = values.get() / APPENDS_PER_KEY + random.nextInt(ACTIVE_KEYS);
            plan.add(
                    write && random.nextBoolean()
                            ? new Attempt.Append(key, values.incrementAndGet())
                            : new Attempt.Read(key, List.of()));
        }
        if (write && plan.stream().noneMatch(Attempt.Append.class::isInstance)) {
            plan.add(new Attempt.Append(plan.get(0).key(), values.incrementAndGet()));
        }
        run(connection, plan, () -> {});
    }

    /** Appends to a new list, which no other transaction can conflict with. */
    void appendAlone(Connection connection, Runnable beforeCommit) throws SQLException {
        int value = values.incrementAndGet();
        run(connection, List.of(new Attempt.Append(-value, value)), beforeCommit);
    }

    private void run(Connection connection, List<Attempt.Step> plan, Runnable beforeCommit) throws SQLException {
        long startNanos = System.nanoTime();
        boolean writes = plan.stream().anyMatch(Attempt.Append.class::isInstance);
        List<Attempt.Step> steps = new ArrayList<>(plan);
        String id = "";
        boolean committing = false;
        try {
            for (int i = 0; i < steps.size(); i++) {
                steps.set(i, execute(connection, steps.get(i)));
            }
            id = writes
                    ? Endpoint.run(connection, "SELECT tarn_transaction_id()").get(0)
                    : "";
            beforeCommit.run();
            committing = true;
            connection.commit();
            history.add(new Attempt(id, startNanos, System.nanoTime(), Outcome.COMMITTED, steps));
        } catch (SQLException e) {
            boolean unknown =
                    writes && committing && String.valueOf(e.getSQLState()).matches("08...|57P01");
            (unknown ? unresolved : history)
                    .add(new Attempt(
                            id, startNanos, Long.MAX_VALUE, unknown ? Outcome.UNKNOWN : Outcome.REJECTED, steps));
            throw e;
        }
    }

    private static Attempt.Step execute(Connection connection, Attempt.Step step) throws SQLException {
        String table = TABLES.get(Math.floorMod(step.key(), TABLES.size()));
        if (step instanceof Attempt.Append append) {
            Endpoint.run(
                    connection,
                    "INSERT INTO " + table
                            + " AS l VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET items = l.items || ' ' || excluded.items",
                    append.key(),
                    Long.toString(append.value()));
            return append;
        }
        List<String> rows = Endpoint.run(connection, "SELECT items FROM " + table + " WHERE id = ?", step.key());
        return new Attempt.Read(step.key(), rows.isEmpty() ? List.of() : parse(rows.get(0)));
    }

    private static List<Long> parse(String numbers) {
        return Stream.of(numbers.split(" ", -1)).map(Long::valueOf).toList();
    }

    /** Asks the leader for each unknown outcome. The checker then holds it to its answer. */
    void resolveOutcomes(LocalCluster cluster) throws InterruptedException {
        for (Attempt attempt : List.copyOf(unresolved)) {
            cluster.await("the outcome of " + attempt, () -> switch (cluster.run(
                            "SELECT tarn_transaction_status(?)", attempt.id())
                    .get(0)) {
                case "committed" -> history.add(attempt.resolve(Outcome.COMMITTED));
                case "rolled back" -> history.add(attempt.resolve(Outcome.REJECTED));
                default -> false;
            });
            unresolved.remove(attempt);
        }
    }

    /** Checks the history against a node's lists. No transaction may be running. */
    Map<HistoryChecker.Anomaly, String> check(Endpoint node) throws SQLException {
        Map<Integer, List<Long>> lists = new HashMap<>();
        for (String table : TABLES) {
            for (String row : node.run("SELECT id, items FROM " + table)) {
                List<Long> numbers = parse(row);
                lists.put(numbers.get(0).intValue(), numbers.subList(1, numbers.size()));
            }
        }
        return HistoryChecker.check(
                Stream.concat(history.stream(), unresolved.stream()).toList(), lists);
    }
}
