package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.SimulatedCluster.Commit;
import org.tarndb.txn.SimulatedCluster.Node;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.ManualBuild;
import org.tarndb.txn.notify.NotificationQueue;

/**
 * Repeats the limbo scenarios of {@link TarantoolScenariosTest} with a leader that steps down while its unique build is
 * ahead of the confirmed version. Any prefix of the prepared commits may survive, and any node may lead next.
 */
class StepDownScenariosTest {
    private static final JobOptions ONE_ROW_STEPS = JobOptions.DEFAULT.withStepRows(1);

    /** Each case has the initial rows, then the prepared transactions. {@code a:b} writes a row, {@code a:} deletes it. */
    @ParameterizedTest
    @CsvSource(textBlock = """
    10929 insert,                 1:1 2:2,     3:3
    10930 rows on both sides,     1:1 2:2 3:3, 1:11 2:12 3:13
    10931 12319 beyond cursor,    1:1 2:2 3:3, 2:100
    11119 second commit queued,   1:1 2:2,     3:3 / 4:4
    12261 dependent writer,       1:1 2:2,     2:4 / 2:5
    12284 new duplicate,          1:1 2:2,     3:2
    repaired duplicate,           1:1 2:2 3:2, 3:3
    5958 10620 mixed changes,     1:1 2:2,     0:0 1:11 2:
    3578 6045 same key again,     1:1 2:2,     1:1 2: 2:2
    11660 key freed and taken,    1:1 2:2,     1:5 / 3:1
    6872 rows cancel out,         1:1 2:2,     1: 2:
    """)
    void buildEndsAccordingToTheSurvivingCommits(String name, String initial, String prepared) {
        String[] transactions = prepared.split(" / ", -1);
        for (int surviving = 0; surviving <= transactions.length; surviving++) {
            for (int winner = 0; winner < 2; winner++) {
                try (SimulatedCluster cluster = new SimulatedCluster(ONE_ROW_STEPS)) {
                    cluster.write((db, transaction) -> write(db, transaction, initial));
                    stepDownDuringBuild(cluster, transactions, surviving);
                    cluster.elect(winner);
                    cluster.settle();
                    assertOutcome(
                            cluster,
                            (initial + " "
                                            + String.join(
                                                    " ", List.of(transactions).subList(0, surviving)))
                                    .strip());
                }
            }
        }
    }

    @Test
    void deliversNotificationsOfConfirmedCommitsInOrder() {
        try (SimulatedCluster cluster = new SimulatedCluster(ONE_ROW_STEPS)) {
            Node leader = cluster.leader();
            NotificationQueue queue = leader.db.database.notifications();
            NotificationQueue.Subscriber subscriber = queue.new Subscriber(1);
            cluster.write((db, transaction) ->
                    transaction.addNotification(new NotificationQueue.Subscription(subscriber, "c", true)));
            List<Commit> commits = new ArrayList<>();
            for (String writes : List.of("1:1", "", "2:2", "3:3", "")) {
                commits.add(leader.prepare((db, transaction) -> {
                    transaction.addNotification(new NotificationQueue.Message("c", writes, 2));
                    if (!writes.isEmpty()) {
                        write(db, transaction, writes);
                    }
                }));
                assertTrue(cluster.append());
                if (writes.equals("2:2")) {
                    assertEquals(0, subscriber.backlog());
                    cluster.commit();
                    leader.catchUp();
                }
            }
            leader.stepDown();
            commits.subList(3, 5).forEach(commit -> assertEquals(ErrorCode.OUTCOME_UNKNOWN, commit.error()));
            assertEquals(
                    List.of("1:1", "", "2:2"),
                    Stream.generate(subscriber::poll)
                            .takeWhile(Objects::nonNull)
                            .map(NotificationQueue.Message::payload)
                            .toList());
            assertEquals(0, queue.usage());
        }
    }

    private static void stepDownDuringBuild(SimulatedCluster cluster, String[] transactions, int surviving) {
        Node leader = cluster.leader();
        TestDatabase db = leader.db;
        db.scheduler.holdFutureActors(thread -> thread.startsWith("tarn-job"));
        leader.client(() -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", true)));
        cluster.replicate();
        new ManualBuild(db, BuildFixture.INDEX, ONE_ROW_STEPS).step();
        List<Commit> commits = new ArrayList<>();
        for (String writes : transactions) {
            commits.add(leader.prepare((target, transaction) -> write(target, transaction, writes)));
            assertTrue(cluster.append());
            if (commits.size() == surviving) {
                cluster.commit();
            }
        }
        db.scheduler.holdFutureActors(thread -> false);
        db.scheduler.background("tarn-job-I").release();
        db.scheduler.runUntilIdle();
        db.checkInvariants();
        leader.stepDown();
        commits.forEach(commit -> assertEquals(ErrorCode.OUTCOME_UNKNOWN, commit.error()));
        cluster.truncate();
    }

    private static void write(TestDatabase db, Transaction transaction, String writes) {
        forEach(writes, (a, b) -> {
            if (b == null) {
                db.delete(transaction, a);
            } else if (db.update(transaction, a, b) == 0) {
                db.insert(transaction, a, b);
            }
        });
    }

    private static void forEach(String writes, BiConsumer<Long, @Nullable Long> action) {
        for (String write : writes.split(" ", -1)) {
            String[] fields = write.split(":", -1);
            action.accept(Long.valueOf(fields[0]), fields[1].isEmpty() ? null : Long.valueOf(fields[1]));
        }
    }

    private static void assertOutcome(SimulatedCluster cluster, String writes) {
        Map<Long, Long> rows = new TreeMap<>();
        forEach(writes, (a, b) -> rows.compute(a, (key, old) -> b));
        cluster.assertRows(rows);
        boolean unique = Set.copyOf(rows.values()).size() == rows.size();
        for (Node node : cluster.nodes) {
            IndexDef index = node.db.database.confirmed().catalog().index(BuildFixture.INDEX);
            assertEquals(unique, index != null, node.name + " after " + writes);
            if (index != null) {
                assertTrue(index.isActive(), node.name);
                assertEquals(rows.size(), node.db.entries("I").size(), node.name);
            }
            node.db.checkNoLeaks();
        }
    }
}
