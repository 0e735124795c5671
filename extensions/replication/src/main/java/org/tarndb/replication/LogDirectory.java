package org.tarndb.replication;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.txn.commit.LogPosition;

/**
 * A node's files for one cluster: the Raft log, the membership file and the watermark. Methods throw FILE_CORRUPTED if
 * the node may have lost a part of them.
 */
final class LogDirectory {
    private static final SectionType MEMBERSHIP = new SectionType("TARN-MEM", 1, "membership file");
    private static final SectionType WATERMARK = new SectionType("TARN-ACK", 1, "log watermark");
    private static final SectionType ORIGIN = new SectionType("TARN-ORG", 1, "origin file");
    private static final int MAX_FILE_BYTES = 1 << 20;

    private final FileSystem files;
    private final Member self;
    private final Path path;
    private final Path storage;
    private final Path segments;
    private final Path membershipFile;
    private final Path watermarkFile;
    private final Path damageMarker;
    private final Path originFile;
    private final Path originMarker;

    /**
     * The content of the membership file.
     *
     * @param members the last applied configuration, which holds unless the log has one
     */
    record Membership(Member self, List<Member> members) {}

    LogDirectory(NodeConfig config, UUID clusterId) {
        this.files = config.files;
        this.self = config.self;
        this.path = config.directory.resolve(clusterId.toString());
        this.storage = path.resolve(clusterId.toString());
        this.segments = storage.resolve("current");
        this.membershipFile = path.resolve("membership");
        this.watermarkFile = path.resolve("watermark");
        this.damageMarker = path.resolve("damaged-run");
        this.originFile = path.resolve("origin");
        this.originMarker = path.resolve("origin-marker");
    }

    /** Returns the directories of the clusters in which the node has run a Raft server. */
    static List<LogDirectory> used(NodeConfig config) {
        return config.files.list(config.directory).stream()
                .map(path -> String.valueOf(path.getFileName()))
                .filter(name -> name.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                .map(name -> new LogDirectory(config, UUID.fromString(name)))
                .filter(LogDirectory::isUsed)
                .toList();
    }

    boolean isUsed() {
        return files.isDirectory(storage);
    }

    Path path() {
        return path;
    }

    /** Sets aside the logs of the clusters that this one has replaced, so that the node can never rejoin them. */
    void retireOthers(NodeConfig config) {
        for (LogDirectory other : used(config)) {
            if (!other.path.equals(path)) {
                files.rename(other.storage, other.path.resolve("retired"));
                files.syncDirectory(other.path);
            }
        }
    }

    /** Returns whether the files were copied since {@link #recordOrigin}, and so may be older than the node's last state. */
    boolean isCopy() {
        return files.exists(originMarker)
                && files.exists(watermarkFile)
                && ifIntact(() -> Origin.parse(readLines(originFile, ORIGIN)))
                        .filter(Origin.of(files, originMarker, watermarkFile)::isCopyOf)
                        .isPresent();
    }

    /** Declares that the files have everything that the node has acknowledged. */
    void recordOrigin() {
        deleteIfExists(originFile); // After a crash, the new marker must not look like a copy.
        files.syncDirectory(path);
        replace(originMarker, new byte[0]);
        String text = Origin.of(files, originMarker, watermarkFile).format();
        replace(originFile, FileSection.encode(ORIGIN, text.getBytes(StandardCharsets.UTF_8)));
    }

    private List<String> readLines(Path file, SectionType type) {
        return StandardCharsets.UTF_8
                .decode(read(file, type))
                .toString()
                .lines()
                .toList();
    }

    boolean hasDamageMarker() {
        return files.exists(damageMarker);
    }

    /** Records whether the next start must verify the runs. A failure is ignored, because the disk is suspect. */
    void setDamageMarker(boolean present) {
        try {
            if (present) {
                replace(damageMarker, new byte[0]);
            } else {
                deleteIfExists(damageMarker);
            }
        } catch (TarnException e) {
            // The next read of the run finds the damage again.
        }
    }

    /** Returns the result of reading a file, or nothing if the file is damaged. */
    static <T> Optional<T> ifIntact(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Membership readMembership() {
        List<String> lines = readLines(membershipFile, MEMBERSHIP);
        return new Membership(Member.parse(lines.get(0)).get(0), Member.parse(lines.get(1)));
    }

    void writeMembers(List<Member> members) {
        String text = Member.format(List.of(self)) + "\n" + Member.format(members);
        replace(membershipFile, FileSection.encode(MEMBERSHIP, text.getBytes(StandardCharsets.UTF_8)));
    }

    Watermark.Value readWatermark() {
        ByteBuffer body = read(watermarkFile, WATERMARK);
        return new Watermark.Value(body.getLong(), body.getLong());
    }

    /** Durably updates the watermark within one sector, which a power loss cannot tear. */
    void overwriteWatermark(Watermark.Value value) {
        write(watermarkFile, FileSystem.OpenMode.READ_WRITE, encode(value));
    }

    private static byte[] encode(Watermark.Value value) {
        return FileSection.encode(
                WATERMARK,
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(value.term())
                        .putLong(value.index())
                        .array());
    }

    /** Verifies that the node has everything that it has acknowledged, and prepares the files for a Raft server. */
    void recover(LogPosition checkpoint) {
        readMembership();
        Watermark.Value watermark = readWatermark();
        LogSegments log = readLog(checkpoint);
        if (!log.covers(watermark.index())) {
            throw FileErrors.corrupted("log in \"" + segments + "\" ends at entry " + log.lastIndex() + ", but entry "
                    + watermark.index() + " was acknowledged");
        }
        long term = Math.max(watermark.term(), log.lastTerm());
        if (log.lastIndex() < watermark.index()) {
            overwriteWatermark(new Watermark.Value(term, log.lastIndex()));
        }
        files.createDirectories(segments);
        log.trim(watermark.index());
        overwriteWatermark(new Watermark.Value(term, log.lastIndex()));
        deleteIfExists(segments.resolve("raft-meta.conf"));
        // The watermark does not say for whom the node has voted. A vote for itself rules out a second one.
        replace(
                segments.resolve("raft-meta"),
                ("term=" + term + "\nvotedFor=" + self.name() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Makes this node the only member again, if its last configuration adds a second one. No Raft server may run.
     *
     * <p>Every quorum of that configuration includes this node. Its log therefore has all committed entries, and no
     * other node can win a term without its vote. It acts as the leader of the next term, and appends a configuration.
     */
    void abandonAddition(LogPosition checkpoint) {
        recover(checkpoint);
        LogSegments log = readLog(checkpoint);
        RaftConfigurationProto last = log.lastConfiguration();
        List<Member> peers = Member.of(ProtoUtils.toRaftPeers(last.getPeersList()));
        if (peers.size() == 2
                && peers.contains(self)
                && Member.of(ProtoUtils.toRaftPeers(last.getOldPeersList())).stream()
                        .allMatch(self::equals)) {
            log.append(LogEntryProto.newBuilder()
                    .setTerm(readWatermark().term() + 1)
                    .setIndex(log.lastIndex() + 1)
                    .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                            .addPeers(self.toPeer().getRaftPeerProto()))
                    .build());
        }
    }

    LogSegments readLog(LogPosition checkpoint) {
        return new LogSegments(files, segments, checkpoint);
    }

    /** Starts an empty log after an index. The node counts as damaged until it has a checkpoint with that index. */
    void reset(List<Member> members, long term, long index) {
        long knownTerm =
                ifIntact(this::readWatermark).map(Watermark.Value::term).orElse(0L);
        LogSegments.deleteExcept(files, segments, List.of());
        files.createDirectories(path);
        replace(watermarkFile, encode(new Watermark.Value(Math.max(term, knownTerm), index)));
        writeMembers(members);
        recordOrigin();
    }

    /** Makes the creation, renaming and deletion of segments durable. Returns the open segment, if any. */
    @Nullable
    Path syncSegmentNames() {
        files.syncDirectory(segments);
        return files.list(segments).stream()
                .filter(LogSegments::isOpen)
                .findAny()
                .orElse(null);
    }

    boolean exists(Path segment) {
        return files.exists(segment);
    }

    private ByteBuffer read(Path file, SectionType type) {
        if (!files.exists(file)) {
            throw FileErrors.missing(file, "Every member of a cluster has this file.");
        }
        try (FileHandle handle = files.open(file, FileSystem.OpenMode.READ)) {
            return FileSection.body(
                    FileSection.read(type, file, handle, 0, (int) Math.min(handle.size(), MAX_FILE_BYTES)));
        }
    }

    /** Replaces a file atomically and durably. */
    private void replace(Path file, byte[] bytes) {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        deleteIfExists(temporary);
        write(temporary, FileSystem.OpenMode.CREATE, bytes);
        files.rename(temporary, file);
        files.syncDirectory(Objects.requireNonNull(file.getParent()));
    }

    private void write(Path file, FileSystem.OpenMode mode, byte[] bytes) {
        try (FileHandle handle = files.open(file, mode)) {
            handle.write(0, bytes, 0, bytes.length);
            handle.force();
        }
    }

    private void deleteIfExists(Path file) {
        if (files.exists(file)) {
            files.delete(file);
        }
    }
}
