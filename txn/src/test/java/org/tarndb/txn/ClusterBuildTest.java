package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.SimulatedCluster.Commit;
import org.tarndb.txn.SimulatedCluster.Node;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.JobWait;
import org.tarndb.txn.job.ManualBuild;

/** Tests online builds on three nodes, whose build threads run only when a test releases them. */
@OnBothEngines
class ClusterBuildTest {
    private static final JobOptions STEPS = JobOptions.DEFAULT.withStepRows(2);

    private final SimulatedCluster cluster = new SimulatedCluster(STEPS);

    @BeforeEach
    void load() {
        cluster.nodes.forEach(node -> node.db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job")));
        cluster.write((db, transaction) -> LongStream.rangeClosed(1, 6).forEach(a -> db.insert(transaction, a, a)));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Node node(int index) {
        return cluster.nodes.get(index);
    }

    private Call<?> register() {
        TestDatabase db = cluster.leader().db;
        return cluster.leader().client(() -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", true)));
    }

    private void start() {
        Call<?> call = register();
        cluster.replicate();
        call.result();
    }

    private void release(int... indexes) {
        for (int index : indexes) {
            DeterministicScheduler scheduler = node(index).db.scheduler;
            scheduler.runUntilIdle();
            scheduler.holdFutureActors(name -> false);
            if (node(index).db.database.jobs().statuses().stream().anyMatch(status -> !status.isEnded())) {
                scheduler.background("tarn-job").release();
            }
            scheduler.runUntilIdle();
        }
    }

    private void failOver(int winner) {
        cluster.leader().stepDown();
        cluster.elect(winner);
    }

    private JobStatus status(int index) {
        List<JobStatus> statuses = node(index).db.database.jobs().statuses();
        return statuses.get(statuses.size() - 1);
    }

    private Job build(int index) {
        return Objects.requireNonNull(node(index).db.database.jobs().find(BuildFixture.INDEX));
    }

    private boolean isUsable(int index) {
        return Objects.requireNonNull(
                        node(index).db.database.confirmed().catalog().index(BuildFixture.INDEX))
                .isActive();
    }

    /** Lets all builds end, and checks that every node has the whole index or that none has it. */
    private void finish(boolean indexed) {
        release(0, 1, 2);
        cluster.settle();
        cluster.assertRows(cluster.leader().db.rows());
        for (int i = 0; i < 3; i++) {
            TestDatabase db = node(i).db;
            assertTrue(
                    db.database.jobs().statuses().stream().allMatch(JobStatus::isEnded),
                    db.database.jobs().statuses()::toString);
            assertEquals(indexed, db.indexExists("I"));
            assertTrue(!indexed || isUsable(i));
            BuildFixture.checkIndexScans(db.database.confirmed());
            db.checkNoLeaks();
        }
    }

    /** Tarantool issue 10766. */
    @Test
    void activatesOnceMajorityHasBuilt() {
        start();
        release(0);
        cluster.settle();
        assertEquals(JobWait.Reason.QUORUM, status(0).waitReason());
        assertEquals(
                Set.of("n0 6 true", "n1 0 false", "n2 0 false"),
                node(2).db.database.jobs().nodeProgress().stream()
                        .map(progress -> progress.node() + " " + progress.rowsDone() + " " + progress.built())
                        .collect(Collectors.toSet()));
        release(1);
        cluster.settle();
        cluster.write((db, transaction) -> db.update(transaction, 1, 10L));
        assertEquals(List.of(true, true, false), List.of(isUsable(0), isUsable(1), isUsable(2)));
        assertEquals(10L, node(2).db.rows().get(1L));
        finish(true);
    }

    private enum Stage {
        REGISTRATION_APPENDED,
        REGISTERED,
        SCANNING,
        LEADER_BUILT,
        ACTIVATION_PREPARED,
        ACTIVATION_APPENDED,
        ACTIVATED
    }

    static Stream<Arguments> failovers() {
        return Stream.of(Stage.values())
                .flatMap(stage -> IntStream.range(0, 6).mapToObj(i -> Arguments.of(stage, i % 3, i >= 3)));
    }

    /** Tarantool issues 10932 and 12517. Node 2 has built nothing when the leader changes. */
    @ParameterizedTest
    @MethodSource("failovers")
    void survivesLeaderChangeInEveryStage(Stage stage, int winner, boolean crash) {
        Call<?> registration = register();
        Stream.of(Stage.values()).limit(stage.ordinal() + 1L).forEach(this::enter);
        node(0).stepDown();
        registration.failure();
        if (crash) {
            cluster.crash(0, winner);
        }
        cluster.elect(winner);
        Call<?> repeated = register();
        cluster.replicate(); // The new leader first reserves object IDs.
        assertEquals(
                ErrorCode.DUPLICATE_TABLE, repeated.failure(TarnException.class).code());
        Commit update = cluster.leader().prepare((db, transaction) -> db.update(transaction, 1, 10L));
        finish(true);
        update.call().result();
        assertEquals(ErrorCode.UNIQUE_VIOLATION, cluster.leader().insert(7, 10).error());
    }

    private void enter(Stage stage) {
        switch (stage) {
            case REGISTRATION_APPENDED, ACTIVATION_APPENDED -> assertTrue(cluster.append());
            case REGISTERED, ACTIVATED -> cluster.replicate();
            case SCANNING -> new ManualBuild(node(0).db, BuildFixture.INDEX, STEPS).step();
            case LEADER_BUILT -> release(0);
            case ACTIVATION_PREPARED -> {
                release(1);
                node(0).db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(200));
                node(0).db.scheduler.runUntilIdle();
                assertEquals(JobWait.Reason.ACTIVATION, status(0).waitReason());
            }
        }
    }

    @Test
    void keepsRateLimitWhileRegistrationAwaitsQuorum() {
        JobSettings limited = JobSettings.DEFAULT.withMaxRowsPerSecond(1);
        TestDatabase db = cluster.leader().db;
        cluster.leader()
                .client(() -> db.database
                        .jobs()
                        .start(db.table(), TestDatabase.indexOnB("I", true).withOptions(limited.toOptions())));
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.REGISTERING, status(0).phase());
        assertEquals(limited, status(0).settings());
        cluster.replicate();
        assertEquals(limited, status(0).settings());
    }

    @Test
    void newLeaderRejectsDuplicates() {
        start();
        cluster.write((db, transaction) -> db.insert(transaction, 7, 7L));
        node(0).client(() -> build(0).alter(settings -> settings.withMaxRowsPerSecond(1), Cancellation.never()));
        cluster.replicate();
        failOver(1);
        assertEquals(ErrorCode.UNIQUE_VIOLATION, node(1).insert(8, 7).error());
        release(1);
        assertEquals(ErrorCode.UNIQUE_VIOLATION, node(1).insert(8, 6).error());

        node(1).client(() -> build(1).alter(settings -> settings.withMaxRowsPerSecond(0), Cancellation.never()));
        cluster.replicate();
        finish(true);
    }

    /** The leader admits a duplicate beyond its cursor, which the followers' complete copies must accept. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newLeaderDecidesDuplicateThatItIndexedAsFollower(boolean repaired) {
        start();
        release(1, 2);
        cluster.write((db, transaction) -> db.insert(transaction, 7, 3L));
        cluster.settle();
        assertEquals(JobWait.Reason.LEADER, status(1).waitReason());
        if (repaired) {
            cluster.write((db, transaction) -> db.delete(transaction, 3));
        }
        failOver(1);
        finish(repaired);
        assertEquals(repaired ? JobPhase.DONE : JobPhase.FAILED, status(1).phase());
    }

    /** Tarantool issue 10929: the step that indexed the row is undone, whether or not the row commits later. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void indexesUndecidedRowOnlyIfItCommits(boolean committed) {
        start();
        Commit commit = node(0).insert(0, 0);
        assertTrue(cluster.append());
        release(0);
        if (!committed) {
            cluster.truncate();
        }
        failOver(1);
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, commit.error());
        finish(true);
        assertEquals(committed, node(0).db.entries("I").contains("(0, 0)"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void laggingLeaderCompletesUniqueIndexBeforeWriting(boolean restart) {
        start();
        new ManualBuild(node(2).db, BuildFixture.INDEX, STEPS).step();
        release(0, 1);
        cluster.settle();
        if (restart) {
            node(2).run(node(2).replica()::checkpoint);
            cluster.crash(2, 1);
        }
        assertFalse(isUsable(2));
        assertEquals(2, node(2).db.entries("I").size());
        failOver(2);
        int promotion = node(2).db.pipeline().limboSize();
        Commit duplicate = node(2).insert(7, 6);
        assertEquals(promotion, node(2).db.pipeline().limboSize());
        finish(true);
        assertEquals(ErrorCode.UNIQUE_VIOLATION, duplicate.error());
    }

    @Test
    void formerLeaderKeepsErrorIfSuccessorCommitsRemoval() {
        cluster.write((db, transaction) -> db.insert(transaction, 7, 6L));
        start();
        release(0);
        assertTrue(cluster.append());
        failOver(1);
        finish(false);
        assertTrue(String.valueOf(status(0).error()).contains("SQLSTATE 23505"), status(0)::toString);
    }

    @Test
    void cancellationCannotRemoveActiveIndex() {
        start();
        release(0, 1);
        cluster.settle();
        failOver(2);
        build(2).cancel("test request");
        finish(true);
    }

    @Test
    void followersObeyPauseAndCancellation() {
        start();
        node(0).client(() -> build(0).alter(settings -> settings.withPaused(true), Cancellation.never()));
        cluster.replicate();
        release(0, 1, 2);
        assertEquals(JobWait.Reason.RESUME, status(1).waitReason());
        build(0).cancel("test request");
        finish(false);
    }

    @Test
    void followersBuildBlockingIndexInBackground() {
        cluster.write((db, transaction) -> transaction.execute(
                "CREATE INDEX",
                Cancellation.never(),
                scope -> scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true))));
        cluster.write((db, transaction) -> db.delete(transaction, 1));
        assertFalse(isUsable(1));
        finish(true);
    }

    @Test
    void installsCheckpointOfLessAdvancedNode() {
        start();
        release(2);
        Commit commit = node(0).insert(7, 7);
        cluster.append();
        cluster.commit();
        node(0).catchUp();
        commit.call().result();
        node(2).run(() -> node(2).copyFrom(node(0), UnaryOperator.identity()));
        finish(true);
    }

    @Test
    void reindexReachesLaggingNode() {
        start();
        finish(true);
        node(2).db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        TestDatabase db = node(0).db;
        node(0).client(() -> db.database
                .jobs()
                .startReindex(
                        db.table(), db.table().indexes().get(0), "", new TreeMap<>(), null, Cancellation.never()));
        cluster.replicate();
        Actor lagging = node(2).db.scheduler.background("tarn-job");
        cluster.settle();
        assertEquals(JobPhase.DONE, status(1).phase());
        lagging.release();
        finish(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newLeaderValidatesForeignKey(boolean valid) {
        cluster.write((db, transaction) -> db.update(transaction, 1, valid ? 2L : 99L));
        TestDatabase db = node(0).db;
        ForeignKeySpec key = new ForeignKeySpec(
                "F",
                List.of(1),
                TestDatabase.T,
                List.of(),
                ReferentialAction.NO_ACTION,
                ReferentialAction.NO_ACTION,
                false,
                false,
                false,
                List.of());
        node(0).client(() ->
                db.database.jobs().startForeignKey(db.table(), key, new TreeMap<>(), Cancellation.never()));
        cluster.replicate();
        release(1, 0);
        assertTrue(cluster.append(), "the supporting index is being activated");
        failOver(2);
        Commit delete = node(2).prepare((target, transaction) -> {
            target.update(transaction, 3, 4L);
            target.delete(transaction, 4);
        });
        assertEquals(
                ErrorCode.FOREIGN_KEY_VIOLATION,
                delete.call().failure(TarnException.class).code());
        finish(false);
        for (Node node : cluster.nodes) {
            assertEquals(
                    valid ? List.of(true) : List.of(),
                    node.db.table().foreignKeys().stream()
                            .map(ForeignKeyDef::isActive)
                            .toList());
        }
    }

    @Test
    void uninterruptedLeaderActivatesWithoutReadingIndex() {
        start();
        release(0);
        cluster.settle();
        TestDatabase leader = node(0).db;
        leader.run("dump", leader.database::dump);
        RunDirectory runs = leader.database.stores().directory();
        long before = runs.blockReads() + runs.cacheHits();
        release(1);
        cluster.settle();
        assertTrue(isUsable(0));
        assertEquals(before, runs.blockReads() + runs.cacheHits());
        finish(true);
    }
}
