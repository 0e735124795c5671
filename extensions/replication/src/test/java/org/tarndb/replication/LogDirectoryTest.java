package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.commit.LogPosition;

/** Tests the check of a node's files, on segments that Ratis has written. All entries have term 3. */
class LogDirectoryTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    private final NodeConfig config;
    private final LogDirectory directory;
    private final Path segments;

    LogDirectoryTest(@TempDir Path database) {
        this.config = new NodeConfig(
                FileSystem.local(),
                database,
                new ClusterOptions("a", "a=127.0.0.1:1", "", "", Duration.ofSeconds(1), "", "", "", ""));
        this.directory = new LogDirectory(config, CLUSTER);
        this.segments = directory.path().resolve(CLUSTER + "/current");
    }

    private void acknowledge(long index) throws IOException {
        directory.reset(config.peers, 3, index);
        Files.createDirectories(segments);
    }

    private byte[] segment(String name, long first, long last) throws IOException {
        Path file = segments.resolve(name);
        try (SegmentedRaftLogOutputStream out =
                new SegmentedRaftLogOutputStream(file.toFile(), false, 1024, 1024, ByteBuffer.allocate(1024))) {
            for (long index = first; index <= last; index++) {
                out.write(LogEntryProto.newBuilder().setTerm(3).setIndex(index).build());
            }
        }
        return Files.readAllBytes(file);
    }

    private static LogPosition checkpoint(long term, long index) {
        return new LogPosition(CLUSTER, CLUSTER, 0, term, index, 0);
    }

    private String recover(LogPosition checkpoint) {
        directory.recover(checkpoint);
        return FileSystem.local().list(segments).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.startsWith("log_"))
                .collect(Collectors.joining(" "));
    }

    private void assertDamaged(LogPosition checkpoint) {
        assertEquals(
                ErrorCode.FILE_CORRUPTED,
                assertThrows(TarnException.class, () -> directory.recover(checkpoint))
                        .code());
    }

    /** Returns copies that are truncated, zeroed or flipped at an offset. */
    private static List<byte[]> damage(byte[] bytes, int offset) {
        byte[] truncated = Arrays.copyOf(bytes, offset);
        byte[] flipped = bytes.clone();
        flipped[offset] ^= (byte) 0x80;
        byte[] hole = bytes.clone();
        hole[offset] = 0;
        List<byte[]> copies = new ArrayList<>(List.of(truncated, Arrays.copyOf(truncated, 1024), flipped, hole));
        copies.removeIf(copy -> copy.length >= bytes.length && Arrays.equals(Arrays.copyOf(copy, bytes.length), bytes));
        return copies;
    }

    @Test
    void tellsTornTailFromDamageAtEveryOffset() throws IOException {
        acknowledge(3);
        byte[] acknowledged = segment("log_inprogress_2", 2, 3);
        byte[] whole = segment("log_inprogress_2", 2, 4);
        Path file = segments.resolve("log_inprogress_2");
        for (int offset = 0; offset < whole.length; offset++) {
            for (byte[] bytes : damage(whole, offset)) {
                Files.write(file, bytes);
                if (offset < acknowledged.length) {
                    assertDamaged(checkpoint(0, 1));
                    assertArrayEquals(bytes, Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
                } else {
                    assertEquals("log_inprogress_2", recover(checkpoint(0, 1)));
                    assertArrayEquals(acknowledged, Files.readAllBytes(file));
                }
            }
        }
    }

    @Test
    void keepsCompleteEntriesAfterTheWatermark() throws IOException {
        acknowledge(3);
        segment("log_inprogress_2", 2, 4);
        recover(checkpoint(0, 1));
        assertEquals(new Watermark.Value(3, 4), directory.readWatermark());
    }

    @Test
    void needsOnlyTheSegmentsAfterTheCheckpoint() throws IOException {
        for (String missing : List.of("log_2-3", "log_4-5", "log_inprogress_6")) {
            acknowledge(7);
            segment("log_2-3", 2, 3);
            segment("log_4-5", 4, 5);
            segment("log_inprogress_6", 6, 7);
            Files.delete(segments.resolve(missing));
            assertDamaged(checkpoint(3, 2));
            if (missing.equals("log_inprogress_6")) {
                assertEquals("", recover(checkpoint(3, 7)));
            } else {
                assertTrue(recover(checkpoint(3, 5)).matches("(log_4-5 )?log_inprogress_6"));
            }
        }
    }

    @Test
    void completesInterruptedSegmentChanges() throws IOException {
        acknowledge(5);
        segment("log_inprogress_2", 2, 3); // The rename was lost.
        segment("log_4-9", 4, 5); // The truncation was not followed by its rename.
        segment("log_inprogress_10", 10, 11);
        Files.write(segments.resolve("log_inprogress_12"), new byte[100]);
        assertEquals("log_2-3 log_4-5", recover(checkpoint(0, 1)));
    }

    @Test
    void dropsLogThatConflictsWithACopiedDatabase() throws IOException {
        acknowledge(9);
        segment("log_inprogress_2", 2, 9);
        assertEquals("log_inprogress_2", recover(checkpoint(3, 5)));
        assertEquals("", recover(checkpoint(4, 5)));
        assertEquals(new Watermark.Value(4, 5), directory.readWatermark());
    }

    @Test
    void staysDamagedUntilTheCopyIsCheckpointed() throws IOException {
        acknowledge(3);
        segment("log_inprogress_2", 2, 9);
        directory.reset(config.peers, 2, 7);
        assertDamaged(checkpoint(0, 1));
        assertEquals("", recover(checkpoint(2, 7)));
        assertEquals(new Watermark.Value(3, 7), directory.readWatermark());
    }

    @Test
    void detectsAnyDamageToItsOwnFiles() throws IOException {
        acknowledge(1);
        for (String name : List.of("watermark", "membership")) {
            Path file = directory.path().resolve(name);
            byte[] intact = Files.readAllBytes(file);
            for (int offset = 0; offset < intact.length; offset++) {
                for (byte[] bytes : damage(intact, offset)) {
                    Files.write(file, bytes);
                    assertDamaged(checkpoint(0, 1));
                }
            }
            Files.delete(file);
            assertDamaged(checkpoint(0, 1));
            Files.write(file, intact);
        }
    }

    @Test
    void restoresTheTermWithItsVoteCast() throws IOException {
        acknowledge(1);
        new Watermark(directory).raiseTerm(8);
        Files.writeString(segments.resolve("raft-meta"), "term=7\nvotedFor=\n");
        Files.writeString(segments.resolve("raft-meta.conf"), "garbage");
        recover(checkpoint(0, 1));
        assertEquals("term=8\nvotedFor=a\n", Files.readString(segments.resolve("raft-meta")));
        assertFalse(Files.exists(segments.resolve("raft-meta.conf")));
    }

    @Test
    void watermarkStaysBelowAQueuedTruncation() throws Exception {
        acknowledge(6);
        Watermark watermark = new Watermark(directory);
        CompletableFuture<Void> truncation = watermark.truncate(5);
        assertEquals(4, directory.readWatermark().index());
        watermark.flush(7).get();
        truncation.get();
        CompletableFuture<Void> flush = watermark.flush(5);
        assertEquals(4, directory.readWatermark().index());
        flush.get();
        assertEquals(5, directory.readWatermark().index());
        watermark.close();
        assertThrows(ExecutionException.class, watermark.flush(6)::get);
    }
}
