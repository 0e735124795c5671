package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.SimulatedCluster.Commit;
import org.tarndb.txn.SimulatedCluster.Node;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.history.VersionHistory;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.recovery.StateTransfer;
import org.tarndb.txn.replica.Proposal;
import org.tarndb.txn.replica.Replica;
import org.tarndb.txn.status.TransactionStatus;

/** Tests each rule of docs/internals/replication.md on a simulated log. */
class ReplicationTest {
    private static final ObjectName BLOBS = new ObjectName("public", "blobs");
    private static final String TEMPORARY_SCHEMA = "pg_temp_1";
    private static final int MEGABYTE = 1 << 20;

    private final SimulatedCluster cluster = new SimulatedCluster(JobOptions.DEFAULT);
    private final Node first = cluster.nodes.get(0);
    private final Node second = cluster.nodes.get(1);

    @AfterEach
    void close() {
        cluster.close();
    }

    private void timeOut() {
        first.db.scheduler.advance(DatabaseOptions.defaults().limboTimeout().toNanos());
        first.db.scheduler.runUntilIdle();
    }

    private void createBlobs() {
        createBlobs(cluster, BLOBS);
    }

    private static void createBlobs(SimulatedCluster cluster, ObjectName name) {
        TableSpec spec = new TableSpec(
                name, List.of(new ColumnDef("v", SqlType.TEXT, true, null)), List.of(), "blobs_pkey", List.of());
        cluster.write((db, transaction) -> transaction.execute(
                "CREATE TABLE", Cancellation.never(), scope -> scope.schema().createTable(spec)));
    }

    private static TableDef blobs(Node node) {
        return Objects.requireNonNull(node.db.database.confirmed().catalog().table(BLOBS));
    }

    private static Commit insertBlobs(Node node, int rows, int bytes) {
        return insertBlobs(node, blobs(node), rows, bytes);
    }

    private static Commit insertBlobs(Node node, TableDef table, int rows, int bytes) {
        // The records of a large transaction are compressed.
        String text = new String(new Random(1).ints(bytes, 'A', 'z').toArray(), 0, bytes);
        return node.prepare((db, transaction) -> transaction.execute("INSERT", Cancellation.never(), scope -> {
            for (int i = 0; i < rows; i++) {
                scope.rows().insert(table, table.layout().encode(new Object[] {text}));
            }
            return 0;
        }));
    }

    private void assertBlobs(long expected) {
        for (Node node : cluster.nodes) {
            assertEquals(
                    expected, node.db.database.confirmed().table(blobs(node)).count(), node.name);
        }
    }

    @Test
    void confirmsBatchOnlyWhenItIsApplied() {
        List<Commit> commits = List.of(first.insert(1, 1), first.insert(2, 2));
        assertTrue(cluster.append());
        assertFalse(cluster.append(), "one entry carries both commits");
        cluster.commit();
        second.catchUp();
        assertEquals(Map.of(), first.db.rows());
        assertEquals(
                LimboEntry.WaitReason.QUORUM, first.db.database.limbo().get(0).waitReason());
        assertEquals(
                TransactionStatus.UNKNOWN,
                first.db.database.status(commits.get(0).id()));
        commits.forEach(commit -> assertTrue(commit.call().isBlocked()));
        cluster.assertRows(Map.of(1L, 1L, 2L, 2L));
        commits.forEach(commit -> commit.call().result());
    }

    @Test
    void ignoresRepeatedEntry() {
        first.insert(1, 1);
        cluster.append();
        SimulatedCluster.Entry insert = cluster.log.get(cluster.log.size() - 1);
        cluster.replicate();
        cluster.write((db, transaction) -> db.delete(transaction, 1));
        cluster.log.add(insert);
        cluster.assertRows(Map.of());
    }

    @Test
    void stopsAtEntryWithoutItsPredecessor() {
        first.insert(1, 1);
        first.replica().nextEntry();
        first.insert(2, 2);
        byte[] entry = Objects.requireNonNull(first.replica().nextEntry()).bytes();
        long next = second.replica().appliedIndex() + 1;
        TarnException error =
                assertThrows(TarnException.class, () -> second.replica().apply(1, next, entry));
        assertEquals(ErrorCode.NODE_STOPPED, error.code());
        assertEquals(Map.of(), second.db.rows());
    }

    /** Each entry is authentic, but the attacker has changed which ones a node's log contains. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 1"})
    void stopsAtEntryOfAnotherHistory(boolean restarts, int skippedEntries) {
        try (SimulatedCluster encrypted = new SimulatedCluster(DatabaseOptions.defaults(), JobOptions.DEFAULT, true)) {
            SimulatedCluster.Node victim = encrypted.nodes.get(2);
            int start = encrypted.log.size();
            encrypted.leader().insert(1, 1);
            encrypted.append();
            byte[] discarded = encrypted.log.get(start).content();
            encrypted.truncate();
            encrypted.elect(1);
            for (long key = 2; key <= 3; key++) {
                encrypted.leader().insert(key, key);
                encrypted.append();
            }

            Replica deceived = victim.replica();
            victim.run(() -> deceived.apply(1, start + 1, discarded));
            if (restarts) {
                victim.run(deceived::checkpoint);
            }
            SimulatedCluster.Node node = restarts ? encrypted.crash(2, 1) : victim;
            byte[] next = encrypted.log.get(start + 1 + skippedEntries).content();
            TarnException error =
                    assertThrows(TarnException.class, () -> node.replica().apply(2, start + 2, next));
            assertEquals(ErrorCode.NODE_STOPPED, error.code());
            assertEquals(Map.of(1L, 1L), node.db.rows());
        }
    }

    @Test
    void ignoresEntryAppendedInLaterTerm() {
        Commit commit = first.insert(1, 1);
        Proposal proposal = Objects.requireNonNull(first.replica().nextEntry());
        cluster.elect(0);
        assertEquals(ErrorCode.COMMIT_ROLLED_BACK, commit.error());
        assertFalse(proposal.beginAppend());
        cluster.log.add(new SimulatedCluster.Entry(2, proposal.bytes()));
        cluster.assertRows(Map.of());
    }

    /** Compare Tarantool issue 13085, and ArcadeDB issue 4790, where only the committing thread applied an entry. */
    @Test
    void timeoutNeverRollsBack() {
        Commit commit = first.insert(1, 1);
        cluster.append();
        timeOut();
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, commit.error());
        assertTrue(String.valueOf(commit.call().failure()).contains("tarn_transaction_status('" + commit.id() + "')"));
        cluster.assertRows(Map.of(1L, 1L));
        assertEquals(TransactionStatus.COMMITTED, first.db.database.status(commit.id()));
    }

    /** Compare ArcadeDB issues 4740 and 5407: a former leader must execute an entry that it did not confirm. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
    void newLeaderResolvesUnknownOutcome(boolean survives, int winner) {
        Commit sent = first.insert(1, 1);
        cluster.append();
        Commit unsent = first.insert(2, 2);
        first.stepDown();
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, sent.error());
        assertEquals(ErrorCode.COMMIT_ROLLED_BACK, unsent.error());
        assertSame(first.db.pipeline().confirmed(), first.db.pipeline().tip());
        cluster.nodes.forEach(node -> assertEquals(TransactionStatus.UNKNOWN, node.db.database.status(sent.id())));
        if (!survives) {
            cluster.truncate();
        }
        cluster.elect(winner);
        cluster.assertRows(survives ? Map.of(1L, 1L) : Map.of());
        for (Node node : cluster.nodes) {
            assertEquals(
                    survives ? TransactionStatus.COMMITTED : TransactionStatus.ROLLED_BACK,
                    node.db.database.status(sent.id()));
            assertEquals(TransactionStatus.ROLLED_BACK, node.db.database.status(unsent.id()));
            node.db.checkNoLeaks();
        }
    }

    @Test
    void leaderThatCrashesBeforeConfirmingRecoversTheCommit() {
        first.insert(1, 1);
        cluster.append();
        cluster.commit();
        first.run(first.replica()::checkpoint);
        cluster.crash(0, 1);
        cluster.elect(0);
        cluster.assertRows(Map.of(1L, 1L));
    }

    @Test
    void deposedLeaderDoesNotConfirmAnotherCommitWithTheSameCsn() {
        Commit lost = first.insert(1, 1);
        cluster.append();
        cluster.truncate();
        cluster.elect(1);
        second.insert(2, 2);
        cluster.assertRows(Map.of(2L, 2L));
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, lost.error());
    }

    @Test
    void transactionCannotCommitInAnotherTerm() {
        Transaction writer = first.db.begin();
        first.db.insert(writer, 1, 1L);
        Transaction early = second.db.begin();
        cluster.elect(0);
        assertEquals(
                "40001",
                assertThrows(TarnException.class, writer::commit).code().sqlState());
        cluster.elect(1);
        second.db.insert(early, 2, 2L);
        assertEquals(
                "40001", assertThrows(TarnException.class, early::commit).code().sqlState());
        cluster.assertRows(Map.of());
    }

    @Test
    void readerSurvivesStepDown() {
        Transaction reader = first.db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        reader.register();
        reader.view();
        cluster.elect(1);
        cluster.write((db, transaction) -> db.insert(transaction, 1, 1L));
        assertEquals(
                0,
                reader.queryView(Cancellation.never()).table(first.db.table()).count());
        reader.commit();
    }

    @Test
    void stepDownAbortsWriterThatWaitsForItsFirstLock() {
        Transaction holder = first.db.begin();
        holder.execute("LOCK TABLE", Cancellation.never(), scope -> {
            scope.schema().lock(first.db.table(), LockMode.ACCESS_EXCLUSIVE);
            return true;
        });
        Commit waiting = first.insert(1, 1);
        assertTrue(waiting.call().isBlocked());
        first.stepDown();
        assertEquals(ErrorCode.DEPENDENCY_ROLLED_BACK, waiting.error());
        holder.rollback();
    }

    @Test
    void ignoresPromotionAfterStepDown() {
        first.stepDown();
        first.replica().promote(1);
        assertEquals(ErrorCode.READ_ONLY_TRANSACTION, first.insert(1, 1).error());
    }

    @Test
    void leadsOnlyAfterDroppingTransientObjects() {
        createTemporarySchema();
        Database database = second.db.database;
        List<Boolean> leading = new ArrayList<>();
        second.afterQueued = () -> leading.add(database.isLeader()
                || database.writeError() == null
                || second.replica().leaderTerm() >= 0);
        cluster.elect(1);
        assertEquals(List.of(false, false), leading); // The leader's ID, and the removal.
        assertFalse(database.runtime.pipeline.tip().catalog().schemas().contains(TEMPORARY_SCHEMA));
        cluster.write((db, transaction) -> db.insert(transaction, 1, 1L));
        cluster.assertRows(Map.of(1L, 1L));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void failedPromotionLeavesFollower(int failingRecord) {
        createTemporarySchema();
        AtomicInteger records = new AtomicInteger();
        second.afterQueued = () -> {
            if (records.incrementAndGet() == failingRecord) {
                throw TarnException.internal("injected");
            }
        };
        assertThrows(Throwable.class, () -> cluster.elect(1));
        assertEquals(ErrorCode.READ_ONLY_TRANSACTION, second.insert(1, 1).error());
        assertNull(second.replica().nextEntry());
        cluster.elect(2);
        cluster.assertRows(Map.of());
        assertFalse(second.db.database.confirmed().catalog().schemas().contains(TEMPORARY_SCHEMA));
    }

    private void createTemporarySchema() {
        first.db.database.runtime.pipeline.prepare(
                Changes.ofCatalog(new CatalogChange.CreateSchema(TEMPORARY_SCHEMA, 1_000_000)),
                Durability.DEFAULT,
                null);
        cluster.replicate();
    }

    @Test
    void interruptDoesNotEndCommitWait() {
        Transaction transaction = first.db.begin();
        first.db.insert(transaction, 1, 1L);
        Call<?> commit = first.client(() -> {
            Thread.currentThread().interrupt();
            transaction.commit();
            assertTrue(Thread.interrupted());
        });
        assertTrue(commit.isBlocked());
        cluster.replicate();
        commit.result();
    }

    @Test
    void closesWithoutQuorum() {
        Commit commit = first.insert(1, 1);
        cluster.append();
        Call<?> close = first.client(first.db.database::close);
        first.db.scheduler.runUntilIdle();
        timeOut();
        close.result();
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, commit.error());
    }

    @Test
    void unreadableEntryStopsNode() {
        long next = second.replica().appliedIndex() + 1;
        TarnException error =
                assertThrows(TarnException.class, () -> second.replica().apply(1, next, new byte[] {99}));
        assertTrue(error.primaryMessage().contains("99"), error::toString);
        assertThrows(TarnException.class, () -> second.replica().apply(1, next, null));
        second.replica().promote(1);
        assertEquals(ErrorCode.NODE_STOPPED, second.insert(1, 1).error());
    }

    @Test
    void newLeaderContinuesObjectAndRowIds() {
        cluster.elect(1);
        createBlobs();
        for (int winner : new int[] {0, 1, 2, 0}) {
            cluster.elect(winner);
            insertBlobs(cluster.leader(), 1, 1);
            cluster.replicate();
        }
        assertBlobs(4);
        cluster.assertRows(Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void appliesLargeTransactionAtomically(boolean survives) {
        createBlobs();
        Commit commit = insertBlobs(first, 30, MEGABYTE / 10);
        cluster.append();
        cluster.log.add(cluster.log.get(cluster.log.size() - 1));
        cluster.commit();
        cluster.nodes.forEach(Node::catchUp);
        assertBlobs(0);
        second.run(second.replica()::checkpoint);
        cluster.crash(1, 1);
        while (cluster.append()) {
            assertTrue(commit.call().isBlocked());
        }
        first.stepDown();
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, commit.error());
        if (!survives) {
            cluster.truncate();
        }
        cluster.elect(1);
        insertBlobs(cluster.leader(), 1, 1);
        cluster.replicate();
        assertBlobs(survives ? 31 : 1);
    }

    @Test
    void progressExtendsTimeout() {
        createBlobs();
        Commit commit = insertBlobs(first, 30, MEGABYTE / 10);
        while (cluster.append()) {
            first.db.scheduler.advance(TimeUnit.SECONDS.toNanos(4));
            first.db.scheduler.runUntilIdle();
            cluster.commit();
            first.catchUp();
        }
        commit.call().result();
    }

    @Test
    void throttlesBeforeAppendWhenLimboIsFull() {
        createBlobs();
        Commit large = insertBlobs(first, 17, MEGABYTE);
        Commit throttled = first.insert(1, 1);
        assertEquals(1, first.db.pipeline().limboSize());
        timeOut();
        assertEquals(ErrorCode.OUTCOME_UNKNOWN, large.error());
        assertEquals(ErrorCode.COMMIT_ROLLED_BACK, throttled.error());
    }

    @Test
    void checkpointsLargeTransactionWhenItIsComplete() {
        createBlobs();
        insertBlobs(first, 25, MEGABYTE / 10);
        cluster.replicate();
        assertEquals(second.replica().position(), cluster.crash(1, 1).replica().position());
    }

    @Test
    void followerForgetsPositionOfDroppedSequence() {
        SequenceOptions options = new SequenceOptions(SqlType.BIGINT, 1, 1, 1, 100, 1, false);
        SequencePosition position = new SequencePosition(32, true);
        Changes changes = Changes.NONE;
        for (long id : new long[] {100, 101}) {
            changes = changes.with(new CatalogChange.PutObject(
                            new SequenceDef(id, new ObjectName("public", "s" + id), options, null, id, 1)))
                    .with(new CatalogChange.SetSequencePosition(id, position));
        }
        // The transaction that creates this sequence has not committed yet.
        changes = changes.with(new CatalogChange.SetSequencePosition(102, position));
        first.db.pipeline().prepare(changes, Durability.DEFAULT, null);
        first.db.pipeline().prepare(Changes.ofCatalog(new CatalogChange.DropObject(100)), Durability.DEFAULT, null);
        cluster.replicate();
        assertEquals(
                Map.of(101L, position, 102L, position),
                second.db.database.confirmedVersion().sequencePositions().tailMap(1L));
    }

    /** The file holds the chunks that release 0.1.0 sent, one per line. It must never change. */
    @Test
    void rejectsCopyBetweenEncryptedAndPlainNodes() {
        try (SimulatedCluster encrypted = new SimulatedCluster(DatabaseOptions.defaults(), JobOptions.DEFAULT, true)) {
            List<Replica> replicas = List.of(
                    cluster.nodes.get(1).replica(), encrypted.nodes.get(1).replica());
            for (int i = 0; i < 2; i++) {
                Replica receiver = replicas.get(1 - i);
                try (StateTransfer transfer = replicas.get(i).export()) {
                    TarnException error =
                            assertThrows(TarnException.class, () -> receiver.install(transfer::next, position -> {}));
                    assertEquals(ErrorCode.CLUSTER_MISMATCH, error.code());
                }
            }
        }
    }

    @Test
    void installsTransferFromFirstRelease() throws IOException {
        Iterator<String> chunks = Files.readAllLines(Path.of("src/test/formats/transfer-0.1.0.txt"))
                .iterator();
        second.replica().install(() -> Base64.getDecoder().decode(chunks.next()), position -> {});

        assertFalse(chunks.hasNext());
        assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L), second.db.rows());
        assertEquals(1, second.db.table().indexes().size());
        second.db.checkInvariants();
    }

    @Test
    void transferLeavesNoGapInHistory() {
        first.db
                .pipeline()
                .prepare(
                        Changes.ofCatalog(new CatalogChange.SetProperty("RETENTION", "1 hour")),
                        Durability.DEFAULT,
                        null);
        cluster.replicate();
        first.insert(1, 1);
        first.insert(2, 2);
        cluster.append();
        cluster.commit();
        first.catchUp();
        second.copyFrom(first, chunk -> chunk);

        long csn = first.replica().csn();
        VersionHistory history = second.db.database.history();
        assertEquals(csn, history.atCsn(csn).csn());
        assertEquals(
                ErrorCode.VERSION_NOT_AVAILABLE,
                assertThrows(TarnException.class, () -> history.atCsn(csn - 1)).code());
    }

    /** The log's supervisor must be able to replace a leader whose committer hangs in a read under the latch. */
    @Test
    void leaderIgnoresLeaderDescriptionWithoutTakingTheLatch() throws Exception {
        first.db.pipeline().holdLatch();
        try {
            CompletableFuture.runAsync(() -> first.replica().setLeader(null)).get(10, TimeUnit.SECONDS);
        } finally {
            first.db.pipeline().releaseLatch();
        }
    }

    @Test
    void damagedRunSuspendsFollowerUntilItHasCopiedTheDatabase() {
        StorageOptions uncached = new StorageOptions(TableEngine.LSM, 1, 1);
        try (SimulatedCluster lsm =
                new SimulatedCluster(DatabaseOptions.defaults().withStorage(uncached), JobOptions.DEFAULT)) {
            lsm.write((db, transaction) -> transaction.execute(
                    "CREATE INDEX",
                    Cancellation.never(),
                    scope -> scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", false))));
            lsm.write((db, transaction) -> db.insert(transaction, 1, 1L));
            Node follower = lsm.nodes.get(1);
            follower.run(follower.db.database::dump);
            follower.files.allFiles().stream()
                    .filter(file -> file.toString().endsWith(".run"))
                    .forEach(file -> follower.files.setContents(file, new byte[follower.files.contents(file).length]));
            assertNull(follower.replica().damage());

            Commit commit = lsm.leader().prepare((db, transaction) -> db.update(transaction, 1, 2L));
            lsm.append();
            lsm.commit();
            lsm.leader().catchUp();
            commit.call().result();
            assertThrows(Throwable.class, follower::catchUp);
            assertNull(follower.replica().failure());
            assertEquals(
                    ErrorCode.FILE_CORRUPTED,
                    assertThrows(TarnException.class, follower.replica()::export)
                            .code());

            follower.run(() -> follower.copyFrom(lsm.leader(), chunk -> chunk));
            assertNull(follower.replica().damage());
            follower.run(follower.replica()::checkpoint);
            lsm.crash(1, 1);
            lsm.write((db, transaction) -> db.insert(transaction, 3, 4L));
            lsm.assertRows(Map.of(1L, 2L, 3L, 4L));
        }
    }

    @Test
    void transferOfManySmallTablesFitsInMemtable() {
        StorageOptions storage = new StorageOptions(TableEngine.LSM, MEGABYTE, MEGABYTE);
        try (SimulatedCluster small =
                new SimulatedCluster(DatabaseOptions.defaults().withStorage(storage), JobOptions.DEFAULT)) {
            Node leader = small.leader();
            for (int i = 0; i < 10; i++) {
                ObjectName name = new ObjectName("public", "blobs" + i);
                createBlobs(small, name);
                insertBlobs(
                        leader,
                        Objects.requireNonNull(
                                leader.db.database.confirmed().catalog().table(name)),
                        20,
                        10_000);
                small.settle();
            }
            Node receiver = small.nodes.get(1);
            receiver.copyFrom(leader, chunk -> chunk);
            List<NamedStore> stores = NamedStore.allOf(receiver.db.database.confirmedVersion());
            assertEquals(
                    400, // The rows and their large values.
                    stores.stream().mapToLong(named -> named.store().size()).sum());
            assertTrue(stores.stream()
                            .mapToLong(named -> named.store().heapBytes())
                            .sum()
                    < MEGABYTE);
        }
    }

    private static boolean hasPurgedValue(Node node) {
        return node.files.allFiles().stream()
                .anyMatch(file ->
                        new String(node.files.contents(file), StandardCharsets.ISO_8859_1).contains("large value 1"));
    }

    /** Leaves a deleted value in the second node's runs, and purges it while that node can create only some more. */
    private void purgeWithFailingDisk(int runs) {
        cluster.write((db, transaction) -> {
            for (long key = 1; key <= 200; key++) {
                db.insert(transaction, key, key == 1 ? 5L : 2L);
            }
        });
        second.run(second.db.database::dump);
        cluster.write((db, transaction) -> db.delete(transaction, 1));
        second.files.fail(Operation.CREATE, "**.run*", runs, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
        Call<?> purge = first.client(() -> first.db.database.purgeRestorePoints(null, false, Cancellation.never()));
        cluster.settle();
        purge.result();
        assertTrue(hasPurgedValue(second));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2}) // The dump fails, or the compaction.
    void followerCompletesPurgeAfterDiskError(int runs) {
        purgeWithFailingDisk(runs);
        second.files.clearFaults();
        for (int i = 0; i < 5; i++) {
            cluster.settle();
        }
        assertFalse(hasPurgedValue(second));
        assertEquals(199, second.db.rows().size());
    }

    @Test
    void followerCompletesPurgeAfterRestart() {
        purgeWithFailingDisk(2);
        Node restarted = cluster.crash(1, 1);
        cluster.settle();
        assertFalse(hasPurgedValue(restarted));
        assertNull(
                restarted.db.database.confirmedVersion().catalog().properties().get("purge"));
    }

    @Test
    void installsOnlyIntactTransfer() {
        createBlobs();
        Commit commit = insertBlobs(first, 15, MEGABYTE / 10);
        while (cluster.append()) {
            cluster.commit();
        }
        first.catchUp();
        DatabaseVersion before = second.db.database.confirmedVersion();
        for (int damaged = 0; damaged < 4; damaged++) {
            AtomicInteger countdown = new AtomicInteger(damaged);
            TarnException error = assertThrows(
                    TarnException.class,
                    () -> second.copyFrom(first, chunk -> {
                        chunk[chunk.length / 2] ^= (byte) (countdown.getAndDecrement() == 0 ? 1 : 0);
                        return chunk;
                    }));
            assertEquals(ErrorCode.FILE_CORRUPTED, error.code());
            assertSame(before, second.db.database.confirmedVersion());
        }
        second.copyFrom(first, chunk -> chunk);
        second.run(second.replica()::checkpoint);
        Node restarted = cluster.crash(1, 1);
        assertEquals(first.replica().position(), restarted.replica().position());
        assertEquals(TransactionStatus.COMMITTED, restarted.db.database.status(commit.id()));
        cluster.replicate();
        assertBlobs(15);
    }
}
