package org.tarndb.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.LogPosition;

/** The readable part of a Ratis log that continues a checkpoint. The Raft server must not be running. */
final class LogSegments {
    private static final int SMALL_SEGMENT_BYTES = 4096;

    private final FileSystem files;
    private final Path directory;
    private final LogPosition checkpoint;
    private final List<Segment> usable = new ArrayList<>();
    private long lastTerm;

    /** Whether the log has another entry than the checkpoint at its index, so that no later entry can commit. */
    private boolean superseded;

    /** The readable prefix of a segment file. */
    private final class Segment {
        final LogSegmentPath file;
        long firstIndex = -1;
        long lastIndex = -1;
        int sizeBytes = SegmentedRaftLogFormat.getHeaderLength();

        Segment(LogSegmentPath file) {
            this.file = file;
        }

        void add(LogEntryProto entry) {
            firstIndex = firstIndex < 0 ? entry.getIndex() : firstIndex;
            lastIndex = entry.getIndex();
            sizeBytes += CodedOutputStream.computeMessageSizeNoTag(entry) + Integer.BYTES;
            lastTerm = Math.max(lastTerm, entry.getTerm());
            superseded |= lastIndex == checkpoint.index() && entry.getTerm() != checkpoint.term();
        }
    }

    /** Reads the whole log. Changes nothing, except that Ratis deletes an open segment of size zero. */
    LogSegments(FileSystem files, Path directory, LogPosition checkpoint) {
        this.files = files;
        this.directory = directory;
        this.checkpoint = checkpoint;
        for (LogSegmentPath file : list(files, directory)) {
            Segment segment = new Segment(file);
            read(file, segment::add);
            if (segment.firstIndex < 0) {
                continue;
            }
            if (!usable.isEmpty() && segment.firstIndex == lastIndex() + 1) {
                usable.add(segment);
            } else if (segment.firstIndex <= checkpoint.index() + 1) {
                usable.clear();
                usable.add(segment);
            }
        }
        if (superseded || lastIndex() < checkpoint.index()) {
            usable.clear();
        }
    }

    private static List<LogSegmentPath> list(FileSystem files, Path directory) {
        return files.list(directory).stream()
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
    }

    private static void read(LogSegmentPath file, Consumer<LogEntryProto> action) {
        try {
            LogSegment.readSegmentFile(
                    file.getPath().toFile(),
                    file.getStartEnd(),
                    NodeConfig.MAX_ENTRY_SIZE,
                    RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION,
                    null,
                    action);
        } catch (IOException | IllegalStateException e) {
            if (e instanceof FileSystemException || Thread.currentThread().isInterrupted()) {
                throw new TarnException(
                        ErrorCode.IO_ERROR, "could not read \"" + file.getPath() + "\": " + Calls.describe(e), e);
            }
            // The watermark tells whether the remaining entries were acknowledged.
        }
    }

    /** Returns the index of the last usable entry, or that of the checkpoint if there is none. */
    long lastIndex() {
        return usable.isEmpty() ? checkpoint.index() : usable.get(usable.size() - 1).lastIndex;
    }

    /** Returns the highest term of the checkpoint and of any readable entry. */
    long lastTerm() {
        return Math.max(lastTerm, checkpoint.term());
    }

    /** Returns whether the checkpoint and the log include every entry up to an index that can still commit. */
    boolean covers(long index) {
        return superseded || lastIndex() >= index;
    }

    /** Reads the usable entries, committed or not. */
    void forEachEntry(Consumer<LogEntryProto> action) {
        usable.forEach(segment -> read(segment.file, action));
    }

    /** Returns the last configuration among the usable entries, which has no peers if there is none. */
    RaftConfigurationProto lastConfiguration() {
        AtomicReference<RaftConfigurationProto> last =
                new AtomicReference<>(RaftConfigurationProto.getDefaultInstance());
        forEachEntry(entry -> {
            if (entry.hasConfigurationEntry()) {
                last.set(entry.getConfigurationEntry());
            }
        });
        return Objects.requireNonNull(last.get());
    }

    /** Adds a segment with one small entry, atomically and durably. This object does not include it. */
    void append(LogEntryProto entry) {
        Path temporary = directory.resolve("appended.tmp");
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                temporary.toFile(),
                false,
                SMALL_SEGMENT_BYTES,
                SMALL_SEGMENT_BYTES,
                ByteBuffer.allocate(SMALL_SEGMENT_BYTES))) {
            out.write(entry);
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.IO_ERROR, "could not write \"" + temporary + "\": " + Calls.describe(e), e);
        }
        try (FileHandle file = files.open(temporary, FileSystem.OpenMode.READ_WRITE)) {
            file.force();
        }
        files.rename(temporary, directory.resolve("log_" + entry.getIndex() + "-" + entry.getIndex()));
        files.syncDirectory(directory);
    }

    /** Durably reduces the files to the usable entries, given the index up to which they are known to be on disk. */
    void trim(long syncedIndex) {
        deleteExcept(
                files,
                directory,
                usable.stream().map(segment -> segment.file.getPath()).toList());
        for (Segment segment : usable) {
            Path path = segment.file.getPath();
            try (FileHandle file = files.open(path, FileSystem.OpenMode.READ_WRITE)) {
                if (segment.lastIndex > syncedIndex || file.size() > segment.sizeBytes) {
                    // After a failed sync, the cache can hold pages that only another write takes to the disk.
                    byte[] bytes = new byte[segment.lastIndex > syncedIndex ? segment.sizeBytes : 0];
                    file.write(0, bytes, 0, file.read(0, bytes, 0, bytes.length));
                    file.truncate(segment.sizeBytes);
                    file.force();
                }
            }
            Path name = directory.resolve(
                    isOpen(path) && segment.lastIndex == lastIndex()
                            ? "log_inprogress_" + segment.firstIndex
                            : "log_" + segment.firstIndex + "-" + segment.lastIndex);
            if (!name.equals(path)) {
                files.rename(path, name);
            }
        }
        files.syncDirectory(directory);
    }

    static boolean isOpen(Path segment) {
        return String.valueOf(segment.getFileName()).startsWith("log_inprogress_");
    }

    /** Deletes segments, starting with the last, so that a crash cannot leave entries without their predecessors. */
    static void deleteExcept(FileSystem files, Path directory, List<Path> kept) {
        List<LogSegmentPath> segments = list(files, directory);
        for (int i = segments.size() - 1; i >= 0; i--) {
            if (!kept.contains(segments.get(i).getPath())) {
                files.delete(segments.get(i).getPath());
                files.syncDirectory(directory);
            }
        }
    }
}
