package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.replication.TestCluster.assertFails;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.commit.LogPosition;

/** Damages the files of real nodes. The tests hold whichever node leads, and however often the leader changes. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class DiskFaultTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String OPTIONS = ";cache_size=1kB;default_engine=lsm";
    private static final String RUN = ".*\\.run";
    private static final String COUNT = "SELECT count(v) FROM t";

    private final Path directory;
    private final TestCluster cluster;

    DiskFaultTest(@TempDir Path directory) {
        this.directory = directory;
        this.cluster = new TestCluster(directory, "600ms");
    }

    @AfterEach
    void close() throws Exception {
        TestDisk.BEFORE_WRITE.remove(directory.resolve("a"));
        cluster.close();
    }

    /** Starts three nodes, each with a run of 1000 rows. */
    private void startWithRows() throws Exception {
        cluster.startAll("abc", OPTIONS);
        cluster.write("CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY, v text) WITH (engine = lsm)");
        insertUpTo(1000);
        assertRows(1000);
        for (String node : NODES) {
            cluster.run(node, "CHECKPOINT");
        }
    }

    private String insertUpTo(int id) throws Exception {
        return cluster.write(
                "INSERT INTO t SELECT n, md5(n::text) FROM generate_series(1, " + id + ") n ON CONFLICT DO NOTHING");
    }

    private void assertRows(int count) throws Exception {
        for (String node : NODES) {
            cluster.assertReads("" + count, node, COUNT);
        }
    }

    private void start(String node) throws SQLException {
        cluster.start(node, "abc", OPTIONS);
    }

    /** Returns the last of a node's files whose name matches. */
    private Path file(String node, String pattern) {
        return Collections.max(files(node, pattern));
    }

    private List<Path> files(String node, String pattern) {
        return walk(directory.resolve(node))
                .filter(file -> file.getFileName().toString().matches(pattern))
                .toList();
    }

    /** Unlike {@link Files#walk}, tolerates files that a running node deletes. */
    private static Stream<Path> walk(Path path) {
        return Stream.concat(
                Stream.of(path),
                Stream.ofNullable(path.toFile().list()).flatMap(Stream::of).flatMap(name -> walk(path.resolve(name))));
    }

    /** Stops a node and restores the checkpoint that it had before, so that it depends on its log. */
    private void crash(String node) throws Exception {
        Path manifest = file(node, ".*\\.manifest");
        byte[] bytes = Files.readAllBytes(manifest);
        cluster.stop(node);
        Files.delete(file(node, ".*\\.manifest"));
        Files.write(manifest, bytes);
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        for (Path path : walk(source).toList()) {
            Files.copy(path, directory.resolve(to).resolve(source.relativize(path)));
        }
    }

    private void replace(String node, String copy) throws IOException {
        Files.move(directory.resolve(node), directory.resolve(copy + "-replaced"));
        Files.move(directory.resolve(copy), directory.resolve(node));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void restoredDirectoryDoesNotElectNodeThatLacksCommit(boolean keepsInodes) throws Exception {
        commitAfterCopyOfB();
        if (keepsInodes) {
            overwrite(directory.resolve("b"), directory.resolve("old"));
        } else {
            replace("b", "old");
        }

        start("b");
        start("c");
        cluster.awaitLocal("b", "role <> 'JOINING' OR error LIKE '%restored or copied%could not reach%'");
        assertEquals("JOINING", cluster.local("b", "role"));
        start("a");
        assertRows(1001);
    }

    /** Restores a directory as {@code rsync --inplace --delete} does. */
    private static void overwrite(Path target, Path source) throws IOException {
        for (Path path : walk(target).toList()) {
            if (!Files.exists(source.resolve(target.relativize(path)))) {
                DatabaseFiles.deleteTree(FileSystem.local(), path);
            }
        }
        for (Path path : walk(source).filter(Files::isRegularFile).toList()) {
            Path file = target.resolve(source.relativize(path));
            Files.createDirectories(file.getParent());
            Files.write(file, Files.readAllBytes(path));
        }
    }

    @Test
    @Tag("slow")
    void movedClusterStartsFromItsLongestLog() throws Exception {
        commitAfterCopyOfB();
        move("a");
        replace("b", "old");
        move("c");
        start("b");
        start("c");
        start("a");
        assertRows(1001);
    }

    /** Leaves row 1001 on the nodes a and b, and an older copy of b in "old". All nodes are stopped. */
    private void commitAfterCopyOfB() throws Exception {
        startWithRows();
        cluster.stop("b");
        copy("b", "old");
        start("b");
        assertRows(1000);
        cluster.stop("c");
        insertUpTo(1001);
        cluster.stop("a");
        cluster.stop("b");
    }

    private void move(String node) throws IOException {
        copy(node, node + "-copy");
        replace(node, node + "-copy");
    }

    @Test
    @Tag("slow")
    void emptyFirstNodeJoinsMovedNodes() throws Exception {
        startWithRows();
        cluster.close();
        Files.move(directory.resolve("a"), directory.resolve("lost"));
        move("b");
        move("c");
        start("c");
        start("b");
        start("a");
        assertRows(1000);
    }

    @Test
    @Tag("slow")
    void filesFromBeforeTheSecondMemberDoNotLead() throws Exception {
        cluster.startAll("a", "");
        cluster.write("CREATE TABLE IF NOT EXISTS t AS SELECT 1 AS v");
        cluster.stop("a");
        copy("a", "old");
        cluster.startAll("a", "");
        for (String node : List.of("b", "c")) {
            start(node);
            cluster.write("SELECT tarn_cluster_add('" + node + "', '" + cluster.address(node) + "')");
        }
        cluster.write("UPDATE t SET v = 2");
        cluster.assertReads("2", "b", "TABLE t");
        cluster.assertReads("2", "c", "TABLE t");
        cluster.stop("a");
        cluster.leader();
        replace("a", "old");
        start("a");
        assertEquals("JOINING", cluster.local("a", "role"));
        cluster.assertReads("2", "a", "TABLE t");
    }

    /** Without its origin file, a copy passes for the node's own files, as a snapshot of a volume does. */
    @Test
    @Tag("slow")
    void leaderRepairsFollowerThatReturnedToSnapshot() throws Exception {
        startWithRows();
        String node = cluster.followers().get(0);
        cluster.stop(node);
        copy(node, "old");
        start(node);
        insertUpTo(1001);
        insertUpTo(1002);
        assertRows(1002);
        cluster.stop(node);
        replace(node, "old");
        Files.delete(file(node, "origin"));
        start(node);
        assertRows(1002);
    }

    @Test
    @Tag("slow")
    void nodeKeepsCommitsThatSnapshotOfAnotherHasLost() throws Exception {
        commitAfterCopyOfB();
        replace("b", "old");
        Files.delete(file("b", "origin"));
        start("b");
        start("c");
        for (int i = 0; i < 10; i++) {
            cluster.write("UPDATE t SET v = v || 'x' WHERE id = 1");
        }
        String csn = cluster.local(cluster.leader(), "csn");
        move("a"); // It then copies at once, instead of after a stall.
        start("a");
        cluster.awaitLocal("a", "error LIKE '%has lost commits%' OR csn = " + csn);
        assertTrue(cluster.local("a", "error").contains("has lost commits"), cluster.local("a", "error"));
        cluster.close();
        try (Connection alone =
                DriverManager.getConnection(cluster.url("a") + cluster.properties("a", "abc") + OPTIONS)) {
            TestCluster.run(alone, "SET read_consistency = stale");
            assertEquals("1001", TestCluster.run(alone, COUNT));
        }
    }

    static List<String> kindsOfCluster() {
        return Sweep.nightlySample(List.of("original", "snapshot", "copy", "recovered copy", "recovered snapshot"), 2);
    }

    /** Without origin files, a copy is like a snapshot of the volumes. */
    @ParameterizedTest
    @MethodSource("kindsOfCluster")
    @Tag("slow")
    void onlyTheOriginalClusterContinuesItsBackupsAndPublishedTables(String kind) throws Exception {
        String allowed = ";allowed_locations=" + directory.resolve("out");
        String backup = "BACKUP TO '" + directory.resolve("out/backups") + "'";
        String publish = "PUBLISH TABLE t TO '" + directory.resolve("out/lake") + "'";
        cluster.startAll("abc", allowed);
        cluster.write("CREATE TABLE IF NOT EXISTS t AS SELECT 1 AS v");
        cluster.write(publish);
        cluster.runPatiently("a", backup);
        if (kind.equals("recovered snapshot")) {
            cluster.runPatiently("b", backup);
        }
        String id = cluster.local("b", "cluster_id");
        cluster.close();
        for (String node : NODES) {
            copy(node, node + "-copy");
        }
        if (kind.endsWith("snapshot")) {
            cluster.startAll("abc", allowed);
            cluster.write("UPDATE t SET v = 2");
            cluster.write(publish);
            cluster.runPatiently("a", backup);
            cluster.close();
        }
        for (String node : kind.equals("original") ? List.<String>of() : NODES) {
            replace(node, node + "-copy");
            if (kind.endsWith("snapshot")) {
                Files.delete(file(node, "origin"));
            }
        }
        if (kind.startsWith("recovered")) {
            cluster.start("b", "b", allowed + ";recover_cluster=" + id);
        } else {
            cluster.startAll("abc", allowed);
        }
        cluster.write("UPDATE t SET v = 3");

        if (!kind.equals("original")) {
            assertFails("42710", "another copy of this cluster", () -> cluster.runPatiently("b", backup));
            assertFails("55000", "Another copy", () -> cluster.write(publish));
            Files.move(directory.resolve("out/backups/nodes"), directory.resolve("deleted"));
            cluster.write(publish + " WITH (takeover = true)");
        }
        cluster.runPatiently("b", backup);
        cluster.write("UPDATE t SET v = 4");
        cluster.write(publish);
        cluster.write(backup);
    }

    /** Node b stays down while the original continues, so its own stamp in the repository is current. */
    @Test
    @Tag("slow")
    void laggingNodeWaitsToArchiveAndItsCloneIsRejected() throws Exception {
        String allowed = ";allowed_locations=" + directory.resolve("backups");
        String location = "'" + directory.resolve("backups") + "'";
        cluster.startAll("abc", allowed);
        cluster.write("CREATE TABLE IF NOT EXISTS t (v int)");
        cluster.write("SET DATABASE archive " + location);
        cluster.runPatiently("b", "BACKUP TO " + location);
        cluster.stop("b");
        cluster.start("b", "abc", ""); // Its records must wait.
        cluster.write("INSERT INTO t VALUES (0)");
        cluster.assertReads("0", "b", "SELECT max(v) FROM t");
        cluster.close();
        copy("a", "a-copy");
        Path stopped = directory.resolve("b/tarn.unarchived");
        assertTrue(Files.exists(stopped));

        cluster.start("a", "abc", allowed);
        cluster.start("c", "abc", allowed);
        for (int i = 0; i < 20; i++) {
            cluster.write("INSERT INTO t VALUES (1)");
        }
        cluster.close();
        cluster.start("b", "abc", allowed);
        cluster.stop("b");
        assertFalse(Files.exists(stopped), "a missed election is not an error");

        replace("a", "a-copy");
        Files.delete(file("a", "origin"));
        cluster.start("a", "abc", allowed);
        cluster.start("b", "abc", allowed);
        cluster.write("INSERT INTO t VALUES (2)");
        cluster.assertReads("2", "b", "SELECT max(v) FROM t");
        assertFails("42710", "another copy of this cluster", () -> cluster.runPatiently("b", "BACKUP TO " + location));
        cluster.await(
                () -> cluster.run(cluster.leader(), "SELECT count(archive_error) FROM information_schema.tarn_database")
                        .equals("1"));
    }

    /** A new node cannot know whether it has joined the cluster that wrote there, or a copy. */
    @Test
    @Tag("slow")
    void repositoryOfEarlierReleaseFirstNeedsNodeThatItKnows() throws Exception {
        String backup = "BACKUP TO '" + directory.resolve("backups") + "'";
        cluster.startAll("ab", ";allowed_locations=" + directory.resolve("backups"));
        cluster.write("CREATE TABLE IF NOT EXISTS t (v int)");
        cluster.run("a", backup);
        DatabaseFiles.deleteTree(FileSystem.local(), directory.resolve("backups/stamps"));
        assertFails("42710", "another copy of this cluster", () -> cluster.run("b", backup));
        cluster.run("a", backup);
        cluster.run("b", backup);
    }

    @Test
    @Tag("slow")
    void clusterThatACopyHasFoundedLeavesTheRepositoryToTheOriginal() throws Exception {
        String allowed = ";allowed_locations=" + directory.resolve("out");
        String backup = "BACKUP TO '" + directory.resolve("out/backups") + "'";
        String publish = "PUBLISH TABLE t TO '" + directory.resolve("out/lake") + "'";
        String original = "jdbc:tarn:" + directory.resolve("original") + allowed;
        try (Connection connection = DriverManager.getConnection(original)) {
            TestCluster.run(connection, "CREATE TABLE t AS SELECT 1 AS v");
            TestCluster.run(connection, backup);
            TestCluster.run(connection, publish);
        }
        copy("original", "a");
        cluster.startAll("ab", allowed);
        cluster.write("UPDATE t SET v = 2");
        assertFails("42710", "belongs to", () -> cluster.run("a", backup));
        assertFails("42710", "another copy", () -> cluster.run("b", backup));
        assertFails("55000", "Another copy", () -> cluster.run(cluster.leader(), publish));
        try (Connection connection = DriverManager.getConnection(original)) {
            TestCluster.run(connection, backup);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void newNodeWritesToRepositoryOnlyIfItHasJoinedTheOriginal(boolean joinsCopy) throws Exception {
        String allowed = ";allowed_locations=" + directory.resolve("backups");
        String location = "'" + directory.resolve("backups") + "'";
        cluster.startAll("a", allowed);
        cluster.write("SET DATABASE archive " + location);
        cluster.write("CREATE TABLE IF NOT EXISTS t AS SELECT 1 AS v");
        cluster.write("BACKUP TO " + location);
        cluster.stop("a");
        if (joinsCopy) {
            move("a");
        }
        cluster.startAll("a", allowed);
        cluster.write("UPDATE t SET v = 2");
        cluster.start("b", "ab", allowed);
        cluster.write("SELECT tarn_cluster_add('b', '" + cluster.address("b") + "')");
        cluster.write("UPDATE t SET v = 3");
        cluster.assertReads("3", "b", "TABLE t");
        cluster.run("a", "CHECKPOINT");
        cluster.await(() -> !cluster.run(
                        "a",
                        "SELECT 1 FROM information_schema.tarn_database"
                                + " WHERE archive_error IS NOT NULL OR archived_csn = confirmed_csn")
                .isEmpty());
        if (joinsCopy) {
            assertFails("42710", "another copy", () -> cluster.run("b", "BACKUP TO " + location));
        } else {
            cluster.run("b", "BACKUP TO " + location);
        }
    }

    @Test
    void recognizesCopyWithTheSameInodesButNotNewOwnerOrMount() {
        Origin own = new Origin("1", "changed", "written", "2");
        assertFalse(own.isCopyOf(own));
        assertFalse(new Origin("1", "chown", "written", "2").isCopyOf(own));
        assertFalse(new Origin("1", "changed", "another JDK", "2").isCopyOf(own));
        assertFalse(new Origin("8", "changed", "written", "9").isCopyOf(own));
        assertTrue(new Origin("8", "cp -a", "written", "9").isCopyOf(own));
        assertTrue(new Origin("1", "tar", "tar", "2").isCopyOf(own));
        assertTrue(new Origin("1", "changed", "written", "9").isCopyOf(own));
    }

    private UUID clusterId(String node) throws SQLException {
        return UUID.fromString(cluster.local(node, "cluster_id"));
    }

    private LogDirectory logDirectory(String node) throws SQLException {
        ClusterOptions options =
                new ClusterOptions("a", "a=127.0.0.1:1", "", "", Duration.ofSeconds(1), "", "", "", "");
        return new LogDirectory(new NodeConfig(FileSystem.local(), directory.resolve(node), options), clusterId(node));
    }

    private ManagedChannel connect(String node) throws SSLException {
        Path key = UserKey.findOrCreate();
        return NettyChannelBuilder.forAddress(
                        "127.0.0.1", Member.parseAddress(cluster.address(node)).getPort())
                .sslContext(GrpcSslContexts.forClient()
                        .keyManager(key.toFile(), key.toFile())
                        .trustManager(new SameKeyTrust(key))
                        .build())
                .build();
    }

    private RaftRpcRequestProto.Builder header(String sender, String receiver) throws SQLException {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(ByteString.copyFromUtf8(receiver))
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(clusterId(receiver)).toByteString()));
    }

    private boolean requestVote(String voter, String candidate, long term) throws SQLException, SSLException {
        ManagedChannel channel = connect(voter);
        try {
            return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(header(candidate, voter))
                            .setCandidateTerm(term)
                            .setCandidateLastEntry(TermIndex.valueOf(term, 1).toProto())
                            .build())
                    .getServerReply()
                    .getSuccess();
        } finally {
            channel.shutdownNow();
        }
    }

    /** Sends entries of term 100 from node a to node c, on a new stream. */
    private CompletableFuture<AppendEntriesReplyProto> append(ManagedChannel channel, TermIndex previous, int count)
            throws SQLException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header("a", "c"))
                .setLeaderTerm(100)
                .setPreviousLog(previous.toProto());
        for (int i = 1; i <= count; i++) {
            request.addEntries(LogEntryProto.newBuilder()
                    .setTerm(100)
                    .setIndex(previous.getIndex() + i)
                    .setMetadataEntry(MetadataProto.getDefaultInstance()));
        }
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(new StreamObserver<>() {
                    @Override
                    public void onNext(AppendEntriesReplyProto value) {
                        reply.complete(value);
                    }

                    @Override
                    public void onError(Throwable error) {
                        reply.completeExceptionally(error);
                    }

                    @Override
                    public void onCompleted() {}
                })
                .onNext(request.build());
        return reply;
    }

    @Test
    @Tag("slow")
    void slowFollowerAcknowledgesOnlyDurableEntriesOfARepeatedAppend() throws Exception {
        startWithRows();
        for (String node : NODES) {
            cluster.stop(node);
        }
        start("c");
        LogDirectory log = logDirectory("c");
        LogSegments segments = log.readLog(new LogPosition(clusterId("c"), clusterId("c"), 0, 0, 1, 0));
        TermIndex last =
                TermIndex.valueOf(segments.lastTerm(), log.readWatermark().index());
        ManagedChannel channel = connect("c");
        try {
            append(channel, last, 0).get();
            CompletableFuture<AppendEntriesReplyProto> longer;
            try (TestDisk.Hang hang = TestDisk.hang(directory.resolve("c"))) {
                CompletableFuture<AppendEntriesReplyProto> first = append(channel, last, 1);
                hang.reached().get();
                assertEquals(
                        AppendResult.INCONSISTENCY,
                        append(channel, last, 1).get(60, TimeUnit.SECONDS).getResult());
                longer = append(channel, last, 2);
                assertFalse(first.isDone());
            }
            assertEquals(last.getIndex() + 2, longer.get().getMatchIndex());
            assertEquals(last.getIndex() + 2, log.readWatermark().index());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    @Tag("slow")
    void nodeWithShortenedLogDoesNotVoteUntilItHasCaughtUp() throws Exception {
        startWithRows();
        cluster.stop("c");
        insertUpTo(1010);
        crash("b");
        crash("a");
        for (Path segment : files("b", "log_.*")) {
            Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 100));
        }
        start("b");
        start("c");
        cluster.awaitLocal("b", "role = 'JOINING' AND error LIKE '%was acknowledged; could not reach node \"a\"%'");
        assertThrows(StatusRuntimeException.class, () -> requestVote("b", "c", 100));
        start("a");
        assertRows(1010);
    }

    @Test
    @Tag("slow")
    void nodesRestartAfterPowerLossWithoutForgettingAVote() throws Exception {
        startWithRows();
        insertUpTo(1010);
        crash("a");
        crash("b");
        assertTrue(requestVote("c", "a", 100));
        crash("c");
        byte[] torn = new byte[5000];
        Arrays.fill(torn, 0, 2000, (byte) 'x');
        for (String node : NODES) {
            // A node that stops during an election may have no open segment.
            for (Path segment : files(node, "log_inprogress_.*")) {
                Files.write(segment, torn, StandardOpenOption.APPEND);
            }
            Files.writeString(file(node, "raft-meta"), "term=1\nvotedFor=\n");
        }
        start("c");
        assertFalse(requestVote("c", "b", 100));
        start("b");
        insertUpTo(1020);
        start("a");
        assertRows(1020);
    }

    @Test
    @Tag("slow")
    void nodeRepairsTruncatedZeroedAndMissingFiles() throws Exception {
        startWithRows();
        List<String> patterns = List.of("watermark", RUN, ".*\\.manifest", "tarn.identity", "membership", RUN);
        for (int i = 0; i < patterns.size(); i++) {
            String node = cluster.followers().get(0);
            cluster.stop(node);
            Path file = file(node, patterns.get(i));
            switch (i % 3) {
                case 0 -> Files.write(file, new byte[(int) Files.size(file)]);
                case 1 -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 30));
                default -> Files.delete(file);
            }
            insertUpTo(1001 + i);
            start(node);
            assertRows(1001 + i);
            assertFalse(Files.exists(directory.resolve(node).resolve("damaged")));
        }
    }

    @Test
    @Tag("slow")
    void leaderWithDamagedRunRepairsItselfWhileRunning() throws Exception {
        startWithRows();
        String leader = cluster.leader();
        damageRun(leader);
        assertScanFails(leader, "XX001");
        cluster.awaitLocal(leader, "role IN ('LEADER', 'FOLLOWER') AND error IS NULL");
        insertUpTo(1010);
        assertRows(1010);
    }

    private void damageRun(String node) throws Exception {
        try (RandomAccessFile run = new RandomAccessFile(file(node, RUN).toFile(), "rw")) {
            run.seek(100);
            run.write(new byte[100]);
        }
    }

    private void assertScanFails(String node, String sqlState) throws Exception {
        cluster.run(node, "SET read_consistency = stale");
        assertFails(sqlState, ".run", () -> cluster.run(node, COUNT));
        cluster.run(node, "RESET read_consistency");
    }

    @Test
    @Tag("slow")
    void nodeRemembersDamagedRunUntilItCanRepairIt() throws Exception {
        startWithRows();
        cluster.stop("b");
        cluster.stop("c");
        damageRun("a");
        assertScanFails("a", "XX001");
        cluster.stop("a");
        start("a");
        assertEquals("1", cluster.local("a", "(error LIKE '%checksum mismatch%')::int"));
        start("b");
        cluster.assertReads("1000", insertUpTo(1000), COUNT); // There is no quorum while node a copies.
        cluster.assertReads("1000", "a", COUNT);
        assertEquals(List.of(), files("a", "damaged-run"));
    }

    @Test
    @Tag("slow")
    void clusterServesOtherTablesIfEveryCopyOfARunIsDamaged() throws Exception {
        startWithRows();
        for (String node : NODES) {
            damageRun(node);
        }
        for (String node : NODES) {
            assertScanFails(node, "XX001");
        }
        for (String node : NODES) {
            cluster.stop(node);
        }
        cluster.startAll("abc", OPTIONS);
        cluster.write("DROP TABLE IF EXISTS t");
        for (String node : NODES) {
            cluster.awaitLocal(node, "role IN ('LEADER', 'FOLLOWER') AND error IS NULL");
        }
    }

    @Test
    @Tag("slow")
    void idleNodeForgetsTemporaryErrors() throws Exception {
        cluster.startAll("a", OPTIONS + ";limbo_timeout=60s");
        cluster.run("a", "CREATE TABLE t AS SELECT generate_series(1, 1000) AS v");
        cluster.run("a", "CHECKPOINT");
        Path run = file("a", RUN);
        Path moved = Files.move(run, directory.resolve("moved"));
        Files.createDirectory(run);
        assertScanFails("a", "58030");
        cluster.awaitLocal("a", "error IS NOT NULL");
        Files.move(moved, run, StandardCopyOption.REPLACE_EXISTING);
        cluster.awaitLocal("a", "error IS NULL");

        cluster.run("a", "INSERT INTO t VALUES (0)");
        Path checkpoints = Objects.requireNonNull(run.getParent());
        Files.move(checkpoints, moved);
        assertThrows(SQLException.class, () -> cluster.run("a", "CHECKPOINT"));
        Files.move(moved, checkpoints);
        cluster.await(() -> cluster.run("a", "SELECT checkpoint_error FROM information_schema.tarn_database")
                .equals("null"));
    }

    @Test
    @Tag("slow")
    void leaderThatHangsDuringPromotionIsReplaced() throws Exception {
        cluster.startAll("abc", OPTIONS);
        String hung = cluster.followers().get(0);
        CompletableFuture<Void> reached = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        TestDisk.ON_QUEUED.put(directory.resolve(hung), () -> {
            reached.complete(null);
            resumed.join();
        });
        try {
            // A promotion queues the record that drops the temporary table.
            cluster.await(() -> {
                try {
                    cluster.runInSecondSession(cluster.leader(), "CREATE TEMPORARY TABLE scratch (v int)");
                    return true;
                } catch (SQLException e) {
                    return false; // An election has interrupted the statement.
                }
            });
            String leader = cluster.leader();
            cluster.await(() -> {
                cluster.tryRun(leader, "SELECT tarn_cluster_transfer('" + hung + "')");
                return reached.isDone();
            });
            String other =
                    NODES.stream().filter(node -> !node.equals(hung)).findAny().orElseThrow();
            String leaders = "SELECT count(*) FROM information_schema.tarn_cluster WHERE role = 'LEADER' AND node <> '";
            cluster.await(() -> cluster.run(other, leaders + hung + "'").equals("1"));
        } finally {
            resumed.complete(null);
            TestDisk.ON_QUEUED.remove(directory.resolve(hung));
        }
        cluster.write("CREATE TABLE IF NOT EXISTS t AS SELECT 1 AS v");
        assertRows(1);
    }

    @Test
    @Tag("slow")
    void recoveredNodeNeverRejoinsTheLostCluster() throws Exception {
        startWithRows();
        String recover = ";recover_cluster=" + clusterId("a");
        for (String node : NODES) {
            cluster.stop(node);
        }
        cluster.start("a", "abc", recover);
        cluster.start("d", "ad", "");
        cluster.write("SELECT tarn_cluster_add('d', '" + cluster.address("d") + "')");
        insertUpTo(1010);
        cluster.assertReads("1010", "d", COUNT);
        cluster.stop("d");
        cluster.stop("a");
        Files.delete(file("a", "tarn.identity"));

        start("b");
        start("c");
        cluster.leader();
        assertFails("08001", "does not belong to cluster", () -> start("a"));
        cluster.stop("b");
        cluster.stop("c");
        cluster.start("d", "ad", "");
        cluster.start("a", "ad", recover);
        cluster.assertReads("1010", "a", COUNT);
    }

    @Test
    @Tag("slow")
    void onlyMemberResumesAfterFailedAddition() throws Exception {
        cluster.startAll("a", OPTIONS);
        cluster.write("CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY, v text)");
        insertUpTo(10);
        cluster.start("b", "ab", OPTIONS);
        String add = "SELECT tarn_cluster_add('b', '" + cluster.address("b") + "')";
        try (TestDisk.Hang hang = TestDisk.hang(directory.resolve("b"), () -> membersOfA() == 2)) {
            hang.failWrites();
            assertThrows(SQLException.class, () -> cluster.run("a", add));
            cluster.stop("b");
        }
        insertUpTo(20);
        assertEquals(1, membersOfA());
        cluster.start("b", "ab", OPTIONS);
        cluster.write(add);
        insertUpTo(30);
        cluster.assertReads("30", "b", COUNT);
    }

    private int membersOfA() {
        try (Connection connection = DriverManager.getConnection(cluster.url("a"))) {
            return Integer.parseInt(
                    TestCluster.run(connection, "SELECT count(*) FROM information_schema.tarn_cluster"));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Tag("slow")
    void leaderWithHungDiskIsReplaced() throws Exception {
        startWithRows();
        String hung = cluster.leader();
        try (TestDisk.Hang hang = TestDisk.hang(directory.resolve(hung))) {
            assertNotEquals(hung, insertUpTo(1010));
            cluster.awaitLocal(hung, "coalesce(error, '') LIKE '%disk has not completed'");
        }
        assertRows(1010);
    }

    @Test
    @Tag("slow")
    void laggingNodeCopiesFromALeaderThatCannotCommitWithoutIt() throws Exception {
        startWithRows();
        cluster.stop("c");
        for (int i = 0; i < 2; i++) {
            cluster.write("UPDATE t SET v = repeat('x', 3000)");
            cluster.assertReads("1000", "a", COUNT);
            cluster.run("a", "CHECKPOINT");
        }
        cluster.await(() -> {
            cluster.write("UPDATE t SET v = '' WHERE id = 1");
            cluster.run("a", "CHECKPOINT");
            return Stream.of(file("a", "current").toFile().list())
                            .filter(name -> name.startsWith("log_"))
                            .count()
                    == 1;
        });
        cluster.stop("b");
        cluster.stop("a");
        start("a");
        start("c");
        insertUpTo(1010);
        cluster.assertReads("1010", "c", COUNT);
    }

    @Test
    @Tag("slow")
    void onlyMemberReportsDamageAndKeepsItsFiles() throws Exception {
        cluster.startAll("a", "");
        UUID id = clusterId("a");
        LogDirectory log = logDirectory("a");
        List<Long> written = new CopyOnWriteArrayList<>();
        TestDisk.BEFORE_WRITE.put(
                directory.resolve("a"),
                () -> written.add(
                        log.readLog(new LogPosition(id, id, 0, 0, 1, 0)).lastIndex()));
        cluster.run("a", "CREATE TABLE t AS SELECT 1 AS v");
        // Ratis must have written the entry before the watermark claims it.
        assertTrue(written.contains(log.readWatermark().index()), written::toString);
        cluster.run("a", "INSERT INTO t VALUES (2)");
        crash("a");

        Path manifest = file("a", ".*\\.manifest");
        Path moved = Files.move(manifest, directory.resolve("manifest"));
        assertFails("XX001", "is missing", () -> cluster.start("a", "a", ""));
        Files.move(moved, manifest);
        Path segment = file("a", "log_inprogress_.*");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), (int) Files.size(segment) - 1));
        assertFails("XX001", "was acknowledged", () -> cluster.start("a", "a", ""));
        cluster.start("a", "a", ";recover_cluster=" + id);
        cluster.assertReads("1", "a", "TABLE t");
    }

    @Test
    @Tag("slow")
    void fullMemoryTablesRejectWritesBeforeTheLog() throws Exception {
        cluster.startAll("a", ";memory_limit=4MB;limbo_timeout=60s");
        cluster.run("a", "CREATE TABLE m (id serial PRIMARY KEY, v text) WITH (engine = memory)");
        assertFails("53200", "memory tables", () -> {
            for (int i = 0; i < 9; i++) {
                cluster.run("a", "INSERT INTO m (v) SELECT repeat('x', 1000) FROM generate_series(1, 500)");
            }
        });
        cluster.run("a", "CREATE TABLE l (id int, v text) WITH (engine = lsm); INSERT INTO l TABLE m LIMIT 1000");
        cluster.run("a", "CREATE TABLE other (id int, v text) WITH (engine = memory)");
        String csn = cluster.local("a", "csn");
        for (String sql : List.of(
                "UPDATE m SET v = v || v WHERE id <= 1000",
                "INSERT INTO other TABLE l",
                "ALTER TABLE l SET (engine = memory)",
                "CREATE INDEX ON m (v) ONLINE")) {
            assertFails("53200", "memory tables", () -> cluster.run("a", sql));
        }
        assertEquals(csn, cluster.local("a", "csn"));

        cluster.run("a", "CREATE INDEX ON other (repeat(v, 100))");
        assertFails("53200", "transaction memory", () -> cluster.run("a", "INSERT INTO other TABLE l LIMIT 100"));

        cluster.stop("a");
        cluster.startAll("a", ";memory_limit=1MB;limbo_timeout=60s");
        cluster.run("a", "DELETE FROM m WHERE id < 10; INSERT INTO l VALUES (0, ''); DROP TABLE m");
        cluster.run("a", "INSERT INTO other VALUES (0, '')");
    }
}
