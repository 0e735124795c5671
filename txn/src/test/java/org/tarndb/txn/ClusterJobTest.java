package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.SimulatedCluster.Node;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.ManualBuild;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.VersionReadView;

/** Runs {@linkplain Alteration changes} as jobs on three nodes, with a writer whose acknowledged rows must survive. */
@OnBothEngines
@Tag("slow")
class ClusterJobTest {
    private static final int ROWS = 6;
    private static final ObjectName SEQUENCE = new ObjectName("public", "S");

    /** A row as it was written, in the old or in the new definition. */
    private record Write(List<@Nullable Long> values, boolean isNew) {}

    private final Map<Long, Write> writes = new HashMap<>();
    private final Map<Long, Call<?>> outcomes = new HashMap<>();
    private SimulatedCluster cluster = new SimulatedCluster(JobOptions.DEFAULT.withStepRows(2));
    private List<Alteration> changes = List.of();

    /** Whether the change also adds a serial column as the new primary key. */
    private boolean addsSerial;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void load(List<Alteration> newChanges, boolean serial) {
        if (!writes.isEmpty()) {
            cluster.close();
            cluster = new SimulatedCluster(JobOptions.DEFAULT.withStepRows(2));
        }
        writes.clear();
        outcomes.clear();
        changes = newChanges;
        addsSerial = serial;
        cluster.write((db, transaction) -> transaction.execute("CREATE", Cancellation.never(), scope -> {
            scope.schema().drop(List.of(ObjectAddress.of(db.table())), false);
            scope.schema().createTable(Alteration.TABLE);
            TableDef parent = scope.schema()
                    .createTable(new TableSpec(
                            Alteration.PARENT,
                            List.of(Alteration.column("K", false)),
                            List.of(0),
                            "P_PKEY",
                            List.of()));
            LongStream.range(0, Alteration.B_LIMIT)
                    .forEach(key -> scope.rows().insert(parent, parent.layout().encode(new Object[] {key})));
            return 0;
        }));
        for (int i = 0; i < ROWS; i++) {
            insert();
        }
        cluster.replicate();
    }

    private Call<?> transact(Consumer<Transaction> body) {
        Node node = cluster.leader();
        return node.client(() -> {
            Transaction transaction =
                    node.db.database.begin(IsolationLevel.READ_COMMITTED, false, new JobModelTest.Evaluator());
            try {
                body.accept(transaction);
                transaction.commit();
            } finally {
                transaction.rollback();
            }
        });
    }

    private void insert() {
        long id = outcomes.size();
        Database database = cluster.leader().db.database;
        outcomes.put(
                id,
                transact(transaction -> transaction.execute("INSERT", Cancellation.never(), scope -> {
                    TableDef table =
                            Objects.requireNonNull(scope.view().catalog().table(TestDatabase.T));
                    scope.lockTarget(table, SearchPath.DEFAULT);
                    boolean isNew = table.jobs().completedId() != 0;
                    List<@Nullable Long> old = Arrays.asList(id, 3 * id, 1 + id % 40, 4 * id);
                    List<@Nullable Long> values = new ArrayList<>(isNew ? convert(old) : old);
                    writes.put(id, new Write(List.copyOf(values), isNew));
                    if (isNew && addsSerial) {
                        SequenceDef sequence =
                                (SequenceDef) scope.view().catalog().object(SEQUENCE);
                        values.add(database.sequences().next(Objects.requireNonNull(sequence), Cancellation.never()));
                    }
                    scope.rows().insert(table, table.layout().encode(values.toArray()));
                    return 0;
                })));
    }

    private List<@Nullable Long> convert(List<@Nullable Long> old) {
        List<@Nullable Long> values = old;
        for (Alteration change : changes) {
            values = Objects.requireNonNull(change.convert(values));
        }
        return values;
    }

    private Call<?> migrate(boolean provisional) {
        return migrate(provisional, JobSettings.DEFAULT);
    }

    private Call<?> migrate(boolean provisional, JobSettings settings) {
        StatementBody<?> ddl = scope -> {
            changes.forEach(change -> change.apply(scope.schema()));
            if (addsSerial) {
                SequenceOptions options = new SequenceOptions(SqlType.INTEGER, 1, 1, 1, Integer.MAX_VALUE, 1, false);
                SequenceDef sequence =
                        scope.schema().createObject(id -> new SequenceDef(id, SEQUENCE, options, null, id, 1));
                scope.schema().lock(sequence);
                TableDef table = Alteration.fill(scope.schema(), "G", "nextval");
                table = scope.schema()
                        .alterTable(table, new TableAlteration.ChangePrimaryKey(List.of(), table.primaryKeyName()));
                scope.schema()
                        .alterTable(table, new TableAlteration.ChangePrimaryKey(List.of(table.ordinalOf("G")), "T_G"));
            }
            return 0;
        };
        return transact(transaction -> {
            if (provisional) {
                transaction.migrations().executeProvisional("ALTER", Cancellation.never(), settings, status -> {}, ddl);
            } else {
                assertNotNull(transaction.migrations().startJob("ALTER", Cancellation.never(), settings, ddl));
            }
        });
    }

    private static TableDef table(Node node) {
        return Objects.requireNonNull(
                node.db.database.confirmedVersion().catalog().table(TestDatabase.T));
    }

    private static List<JobStatus> statuses(Node node) {
        return node.db.database.jobs().statuses();
    }

    private static String describeJobs(Node node) {
        return node.name
                + statuses(node).stream()
                        .map(job -> job.kind() + " " + job.phase() + " " + job.error())
                        .toList();
    }

    private static void tick(Node node) {
        node.db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(110));
        node.db.scheduler.runUntilIdle();
    }

    /** Commits one log entry, and lets each node poll once. */
    private void round() {
        cluster.append();
        cluster.commit();
        cluster.nodes.forEach(Node::catchUp);
        cluster.nodes.forEach(ClusterJobTest::tick);
    }

    private static Map<Long, List<@Nullable Long>> rows(Node node) {
        DatabaseVersion version = node.db.database.confirmedVersion();
        TableDef table = table(node);
        Map<Long, List<@Nullable Long>> rows = new TreeMap<>();
        for (RowCursor cursor = VersionReadView.of(version).table(table).scan(KeyRange.all(), false); cursor.next(); ) {
            List<@Nullable Long> values = Arrays.stream(table.layout().decode(cursor.row()))
                    .map(Long.class::cast)
                    .collect(Collectors.toList());
            assertEquals(null, rows.put(values.get(Alteration.ID), values));
        }
        return rows;
    }

    /** Lets all jobs end, checks every node against the writes, and returns whether the change has taken effect. */
    private boolean finish() {
        for (int idle = 0, i = 0; idle < 3; i++) {
            assertTrue(
                    i < 200,
                    () -> cluster.nodes.stream()
                            .map(ClusterJobTest::describeJobs)
                            .toList()
                            .toString());
            round();
            cluster.replicate();
            idle = cluster.nodes.stream()
                            .flatMap(node -> statuses(node).stream())
                            .allMatch(JobStatus::isEnded)
                    ? idle + 1
                    : 0;
        }
        insert();
        cluster.replicate();
        outcomes.get(outcomes.size() - 1L).result();
        boolean changed = table(cluster.leader()).jobs().completedId() != 0;
        Map<Long, List<@Nullable Long>> rows = rows(cluster.leader());
        outcomes.forEach((id, call) -> {
            if (call.isDone() && call.failure() == null) {
                assertTrue(rows.containsKey(id), () -> "row " + id + " was acknowledged");
            } else if (call.isDone() && call.failure() instanceof TarnException e) {
                assertTrue(e.code().sqlState().matches("(08|25|40|55|57).*"), e::toString);
                assertTrue(e.code() == ErrorCode.OUTCOME_UNKNOWN || !rows.containsKey(id), e::toString);
            }
        });
        rows.forEach((id, values) -> {
            Write write = writes.get(id);
            assertEquals(
                    changed && !write.isNew ? convert(write.values) : write.values,
                    changed && addsSerial ? values.subList(0, values.size() - 1) : values);
        });
        for (Node node : cluster.nodes) {
            assertEquals(rows, rows(node), node.name);
            assertEquals(List.of(), table(node).jobs().stream().toList(), node.name);
            assertFalse(node.db.database.confirmedVersion().hasIncompleteIndexes(), node.name);
            node.db.checkInvariants();
            node.db.checkNoLeaks();
        }
        return changed;
    }

    private static void holdJobs(Node node) {
        node.db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
    }

    @Test
    void cutsOverOnceMajorityHasFinished() {
        // Only the leader validates a foreign key, so the followers have nothing to finish.
        for (Alteration change : EnumSet.complementOf(EnumSet.of(Alteration.REFERENCE_B))) {
            load(List.of(change), change == Alteration.FILL_F);
            holdJobs(cluster.nodes.get(1));
            holdJobs(cluster.nodes.get(2));
            migrate(false);
            cluster.settle();
            cluster.settle();
            assertEquals(0, table(cluster.leader()).jobs().completedId(), change::toString);

            cluster.nodes.forEach(node -> node.db.scheduler.holdFutureActors(name -> false));
            Node slow = cluster.nodes.get(2);
            Actor slowJob = slow.db.scheduler.background("tarn-job");
            cluster.nodes.get(1).db.scheduler.background("tarn-job").release();
            for (int i = 0; i < 40; i++) {
                insert();
                round();
            }
            cluster.replicate();
            assertTrue(table(slow).jobs().completedId() != 0, change::toString);
            assertEquals(rows(cluster.leader()), rows(slow), change::toString);
            slowJob.release();
            assertTrue(finish());
            for (Node node : cluster.nodes) {
                assertEquals(JobPhase.DONE, statuses(node).get(0).phase(), () -> change + ": " + describeJobs(node));
            }
        }
    }

    /** The copy shows only the latest job that has succeeded. An earlier one may have failed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void copyOfDatabaseDoesNotProveSuccessOfEarlierJob(boolean hasLaterJob) {
        load(List.of(Alteration.DIVIDE_B), false);
        Node slow = cluster.nodes.get(2);
        migrate(false);
        round();
        cutOverWithoutLastNode();
        if (hasLaterJob) {
            long first = table(cluster.leader()).jobs().completedId();
            migrate(false);
            for (int i = 0; i < 100; i++) {
                cluster.append();
                cluster.commit();
                cluster.nodes.subList(0, 2).forEach(Node::catchUp);
                cluster.nodes.subList(0, 2).forEach(ClusterJobTest::tick);
            }
            assertTrue(table(cluster.leader()).jobs().completedId() > first);
        }
        slow.copyFrom(cluster.leader(), chunk -> chunk);
        cluster.settle();
        assertEquals(
                hasLaterJob ? JobPhase.FAILED : JobPhase.DONE,
                statuses(slow).get(0).phase(),
                describeJobs(slow));
        assertEquals(hasLaterJob, describeJobs(slow).contains("is unknown"));
    }

    @Test
    void followerThatLagsFinishesItsStepAndCopiesOnlyTheRest() {
        load(List.of(Alteration.DIVIDE_B), false);
        Node slow = cluster.nodes.get(2);
        holdJobs(slow);
        migrate(false);
        round();
        slow.db.scheduler.holdFutureActors(name -> false);
        Actor slowJob = slow.db.scheduler.background("tarn-job");
        TableDef table = table(slow);
        IndexDef copy = Objects.requireNonNull(
                table.index(Objects.requireNonNull(table.jobs().last().stores().get(table.id()))));
        cutOverWithoutLastNode();
        List<Call<?>> applying = new ArrayList<>();
        new ManualBuild(slow.db, TestDatabase.T, JobOptions.DEFAULT.withStepRows(2)).step(copy, () -> {
            if (applying.isEmpty()) {
                applying.add(applyLog(slow));
                assertTrue(applying.get(0).isBlocked());
            }
        });
        SortedStore copied = Objects.requireNonNull(
                        Objects.requireNonNull(slow.db.pipeline().tip().table(table.id()))
                                .index(copy.id()))
                .entries();
        assertEquals(2, copied.size());
        slow.db.scheduler.runUntilIdle();
        applying.get(0).result();

        SortedStore rows = Objects.requireNonNull(slow.db.pipeline().tip().table(table.id()))
                .rows();
        for (Cursor<byte[]> row = copied.cursor(KeyRange.all()); !rows.hasRuns() && row.next(); ) {
            assertSame(row.value(), rows.get(row.key()));
        }
        slowJob.release();
        assertTrue(finish());
    }

    @Test
    void cutOverOnFollowerDoesNotWaitForRateLimit() {
        load(List.of(Alteration.DIVIDE_B), false);
        Node slow = cluster.nodes.get(2);
        migrate(false, JobSettings.DEFAULT.withMaxRowsPerSecond(1));
        round();
        cutOverWithoutLastNode();

        Call<?> applying = applyLog(slow); // The follower's clock stands still.

        assertFalse(applying.isBlocked());
        applying.result();
        assertTrue(finish());
    }

    private void cutOverWithoutLastNode() {
        for (int i = 0; table(cluster.leader()).jobs().completedId() == 0; i++) {
            assertTrue(i < 200);
            cluster.append();
            cluster.commit();
            cluster.nodes.subList(0, 2).forEach(Node::catchUp);
            cluster.nodes.subList(0, 2).forEach(ClusterJobTest::tick);
        }
    }

    private Call<?> applyLog(Node node) {
        return node.client(() -> {
            for (int i = (int) node.replica().appliedIndex(); i < cluster.log.size(); i++) {
                node.replica()
                        .apply(
                                cluster.log.get(i).term(),
                                i + 1L,
                                cluster.log.get(i).content());
            }
        });
    }

    @Test
    void followerThatLagsConvertsLargeValuesAtCutOver() {
        Map<Long, Long> rows = new TreeMap<>();
        for (long a = 0; a < 16; a++) {
            rows.put(a, a);
            cluster.leader().insert(a, a);
        }
        cluster.replicate();
        Node slow = cluster.nodes.get(2);
        holdJobs(slow);
        TestDatabase db = cluster.leader().db;
        transact(db::startConvertingLargeValues);
        for (long i = 0; i < 60; i++) {
            long a = i % 16;
            long b = i;
            rows.put(a, b);
            cluster.write((unused, transaction) -> db.update(transaction, a, b));
            round();
        }
        assertTrue(table(slow).jobs().completedId() != 0);
        cluster.assertRows(rows);
        for (Node node : cluster.nodes) {
            assertEquals(
                    rows.values().stream().filter(b -> b % 8 > 1).count(),
                    NamedStore.allOf(node.db.database.confirmedVersion()).stream()
                            .filter(named -> named.column() != null)
                            .mapToLong(named -> named.store().size())
                            .sum());
        }
    }

    @Test
    void continuesAfterLeaderChangeAtEveryLogEntry() {
        changeLeaderAtEveryEntry(false);
    }

    @Test
    void removesProvisionalJobAfterLeaderChangeAtEveryLogEntry() {
        changeLeaderAtEveryEntry(true);
    }

    private void changeLeaderAtEveryEntry(boolean provisional) {
        for (int rounds = 0; ; rounds += Sweep.stride(7)) {
            load(List.of(Alteration.GENERATE_D, Alteration.CHECK_B, Alteration.REFERENCE_B), true);
            Call<?> migration = migrate(provisional);
            for (int i = 0; i < rounds; i++) {
                round();
            }
            if (table(cluster.leader()).jobs().completedId() != 0) {
                assertTrue(rounds > 5);
                finish();
                return;
            }
            assertTrue(rounds < 200, "the job never completes");
            boolean registered = !table(cluster.leader()).jobs().isEmpty();
            insert();
            cluster.leader().stepDown();
            cluster.elect(rounds % 3);
            assertEquals(registered && !provisional, finish(), "after " + rounds + " entries");
            assertEquals(registered && !provisional, migration.failure() == null);
        }
    }

    @Test
    void pausesIndexOfNotValidKeyUntilLeaderStepsDown() {
        load(List.of(Alteration.REFERENCE_B), false);
        Node leader = cluster.leader();
        holdJobs(leader);
        ForeignKeySpec key = new ForeignKeySpec(
                "F",
                List.of(Alteration.ID),
                Alteration.PARENT,
                List.of(),
                ReferentialAction.NO_ACTION,
                ReferentialAction.NO_ACTION,
                false,
                false,
                false,
                List.of());
        cluster.write((db, transaction) -> transaction.execute("ALTER", Cancellation.never(), scope -> {
            scope.schema().constraints().addForeignKey(table(leader), key, ForeignKeyState.NOT_VALID);
            return 0;
        }));
        cluster.replicate();
        Job job = Objects.requireNonNull(leader.db.database.jobs().find(new ObjectName("public", "F")));
        assertTrue(job.completesActiveIndex());
        leader.client(() -> job.alter(settings -> settings.withPaused(true), Cancellation.never()))
                .result();
        leader.db.scheduler.holdFutureActors(name -> false);
        leader.db.scheduler.background("tarn-job-F").release();

        migrate(false);
        for (int i = 0; i < 20; i++) {
            round();
        }
        assertTrue(table(leader).jobs().completedId() != 0, "the validation of another key does not need the index");
        assertEquals(JobPhase.PAUSED, job.status().phase());

        leader.stepDown();
        cluster.elect(1);
        assertTrue(finish());
    }

    @Test
    void survivesRandomFaults() {
        Long only = Long.getLong("seed");
        for (long i = 0; i < (only == null ? Sweep.count(2, 50) : 1); i++) {
            long seed = only == null ? Sweep.seed() + i : only;
            try {
                runRandomFaults(new Random(seed * 7919 + 13));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dseed=" + seed + " " + changes + ", serial " + addsSerial + ": " + e, e);
            }
        }
    }

    private void runRandomFaults(Random random) {
        Set<Alteration> picked = new TreeSet<>();
        random.ints(1 + random.nextInt(3), 0, Alteration.values().length)
                .forEach(i -> picked.add(Alteration.values()[i]));
        if (picked.contains(Alteration.DIVIDE_B)) {
            picked.remove(Alteration.REFERENCE_B);
        }
        load(List.copyOf(picked), random.nextInt(3) == 0);
        boolean provisional = random.nextInt(4) == 0;
        Call<?> migration = migrate(provisional);
        for (int i = 0; i < 120; i++) {
            migration.failure();
            outcomes.values().forEach(Call::failure);
            int index = random.nextInt(3);
            Node node = cluster.nodes.get(index);
            switch (random.nextInt(provisional ? 40 : 24)) {
                case 0, 1, 2 -> insert();
                case 3, 4, 5 -> cluster.append();
                case 6, 7, 8 -> cluster.commit();
                case 9, 10, 11 -> node.catchUp();
                case 12, 13, 14 -> tick(node);
                case 15 -> {
                    Call<?> checkpoint = node.client(node.replica()::checkpoint);
                    tick(node); // It may have to wait for a job's own checkpoint.
                    checkpoint.result();
                }
                case 16 -> {
                    if (node != cluster.leader()) {
                        node.copyFrom(cluster.leader(), chunk -> chunk);
                    }
                }
                case 17 -> {
                    if (node != cluster.leader()) {
                        cluster.crash(index, random.nextLong());
                    }
                }
                case 18 -> {
                    if (random.nextBoolean()) {
                        cluster.crash(cluster.nodes.indexOf(cluster.leader()), random.nextLong());
                    } else {
                        cluster.leader().stepDown();
                    }
                    if (random.nextBoolean()) {
                        cluster.truncate();
                    }
                    cluster.elect(index);
                }
                default -> round();
            }
        }
        boolean changed = finish();
        assertTrue(migration.failure() != null || !migration.isDone() || changed, "the change was acknowledged");
    }
}
