package org.tarndb.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.replica.Replica;

/** A node's files for one cluster: the Raft log, and a membership file that says how the log begins. */
final class LogDirectory {
    private final FileSystem files = FileSystem.local();
    private final Path path;
    private final UUID clusterId;

    /**
     * The content of the membership file.
     *
     * @param members the members until the log has a configuration
     * @param resetIndex the index of a state that makes the existing log obsolete, or -1
     */
    record Membership(Member self, List<Member> members, long resetIndex) {}

    LogDirectory(NodeConfig config, UUID clusterId) {
        this.path = config.directory.resolve(clusterId.toString());
        this.clusterId = clusterId;
    }

    Path path() {
        return path;
    }

    Membership read() {
        Path file = path.resolve("membership");
        try {
            List<String> lines = Files.readAllLines(file);
            return new Membership(
                    Member.parse(lines.get(0)).get(0), Member.parse(lines.get(1)), Long.parseLong(lines.get(2)));
        } catch (IOException | RuntimeException e) {
            throw new TarnException(ErrorCode.FILE_CORRUPTED, "could not read \"" + file + "\": " + e, e)
                    .withHint("Start the node with an empty directory to copy the database from the leader.");
        }
    }

    /** Replaces the membership file atomically and durably. */
    void write(Membership membership) {
        byte[] bytes = (Member.format(List.of(membership.self)) + "\n" + Member.format(membership.members) + "\n"
                        + membership.resetIndex + "\n")
                .getBytes(StandardCharsets.UTF_8);
        Path temporary = path.resolve("membership.tmp");
        files.createDirectories(path);
        if (files.exists(temporary)) {
            files.delete(temporary);
        }
        try (FileHandle file = files.open(temporary, FileSystem.OpenMode.CREATE)) {
            file.write(0, bytes, 0, bytes.length);
            file.force();
        }
        files.rename(temporary, path.resolve("membership"));
        files.syncDirectory(path);
    }

    /** Completes or abandons a replacement of the replica's state, so that the log continues from its checkpoint. */
    Membership reconcile(Replica replica) {
        Membership membership = read();
        if (membership.resetIndex >= 0) {
            if (replica.appliedIndex() >= membership.resetIndex) {
                replica.checkpoint();
                deleteEntries();
                raiseTerm(Objects.requireNonNull(replica.position()).term());
            }
            write(new Membership(membership.self, membership.members, -1));
        }
        return membership;
    }

    /** Deletes the segments and their configuration, but keeps the term and the vote. */
    private void deleteEntries() {
        for (Path file : files.list(segmentDirectory())) {
            if (LogSegmentPath.matchLogSegment(file) != null || file.endsWith("raft-meta.conf")) {
                files.delete(file);
                files.syncDirectory(segmentDirectory());
            }
        }
    }

    /** Ensures that the node's current term is not behind its data. */
    private void raiseTerm(long term) {
        try (RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(path.resolve(clusterId.toString()).toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                .build()) {
            storage.initialize();
            if (storage.getMetadataFile().getMetadata().getTerm() < term) {
                storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(term, null));
            }
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not write to \"" + path + "\": " + Calls.describe(e), e);
        }
    }

    /** Reads all entries, committed or not. The Raft server must not be running. */
    void forEachEntry(Consumer<LogEntryProto> action) {
        List<LogSegmentPath> segments = files.list(segmentDirectory()).stream()
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
        for (LogSegmentPath segment : segments) {
            try {
                LogSegment.readSegmentFile(
                        segment.getPath().toFile(),
                        segment.getStartEnd(),
                        NodeConfig.MAX_ENTRY_SIZE,
                        RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION,
                        null,
                        action);
            } catch (IOException e) {
                throw new TarnException(
                        ErrorCode.FILE_CORRUPTED,
                        "could not read \"" + segment.getPath() + "\": " + Calls.describe(e),
                        e);
            }
        }
    }

    private Path segmentDirectory() {
        return path.resolve(clusterId.toString()).resolve("current");
    }
}
