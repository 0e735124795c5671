package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.sort.SortFiles;

/**
 * A reader for the archived records that follow a commit. At each commit it continues with the file that ends latest
 * among the intact files that contain the commit. Not thread-safe.
 */
final class ArchiveReader implements AutoCloseable {
    private static final Comparator<ArchiveFile> LATEST_FIRST = Comparator.comparing(ArchiveFile::last)
            .thenComparing(ArchiveFile::previous)
            .reversed();

    private final BackupRepository repository;
    private final SortFiles temporary;
    private final UUID ownerId;

    /** The files that may still be opened. */
    private final Set<ArchiveFile> unread = new HashSet<>();

    /** The file that ends latest among those that start at a commit. */
    private final Map<CommitPoint, ArchiveFile> starts = new HashMap<>();

    private final @Nullable CommitPoint end;
    private CommitPoint point;
    private boolean isAtLimit;
    private @Nullable TarnException damage;
    private @Nullable ArchiveFile current;
    private @Nullable Path copy;
    private ArchiveFile.@Nullable Reader reader;

    ArchiveReader(BackupRepository repository, SortFiles temporary, UUID ownerId, CommitPoint start) {
        this.repository = repository;
        this.temporary = temporary;
        this.ownerId = ownerId;
        this.point = start;
        // In this order, a concurrent upload does not look like a lost file.
        Optional<CommitPoint> archived = repository.lastArchived();
        unread.addAll(repository.archiveFiles());
        unread.stream().sorted(LATEST_FIRST).forEach(file -> starts.putIfAbsent(file.previous(), file));
        this.end = Stream.concat(archived.stream(), unread.stream().map(ArchiveFile::last))
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Returns the commit of the last record that was read. */
    CommitPoint point() {
        return point;
    }

    /** Returns whether the last call of {@link #next} has found only records after its limit. */
    boolean isAtLimit() {
        return isAtLimit;
    }

    /**
     * Returns the next record, which is valid until the next call, or null at the limit or the end of the archive.
     *
     * @param limitMicros the latest commit time. Of several histories, the reader follows the newest at that time.
     * @throws TarnException RECOVERY_TARGET_UNREACHABLE if later records exist but cannot be reached
     */
    @Nullable
    JournalRecord next(long limitMicros) {
        ArchiveFile branch = starts.get(point);
        if (current != null
                && (current.last().equals(point)
                        || (branch != null
                                && unread.contains(branch)
                                && branch.last().compareTo(current.last()) > 0))) {
            if (!current.last().equals(point)) {
                unread.add(current); // It is needed again if the other file is damaged.
            }
            close();
        }
        while (true) {
            try {
                if (reader == null && !openNext()) {
                    return isAtLimit && damage == null ? null : requireEnd();
                }
                ArchiveFile.Reader open = Objects.requireNonNull(reader);
                JournalRecord record = open.next();
                isAtLimit = open.point().micros() > limitMicros;
                if (isAtLimit) {
                    close();
                    continue;
                }
                point = open.point();
                damage = null;
                return record;
            } catch (TarnException e) {
                if (e.code() != ErrorCode.FILE_CORRUPTED) {
                    throw e;
                }
                damage = e;
                close();
            }
        }
    }

    /** Returns the unread files that contain the next CSN, in order of preference. */
    List<ArchiveFile> candidates() {
        return unread.stream()
                .filter(file -> file.previous().csn() <= point.csn()
                        && point.csn() < file.last().csn())
                .sorted(LATEST_FIRST)
                .toList();
    }

    private boolean openNext() {
        for (ArchiveFile file : candidates()) {
            unread.remove(file);
            current = file;
            Path path = temporary.reservePath();
            copy = path;
            FileSystem files = repository.download(file.key(), temporary.fileSystem(), path, false);
            ArchiveFile.Reader opened = new ArchiveFile.Reader(file, files.open(path, OpenMode.READ), temporary);
            reader = opened;
            opened.verifyStart(ownerId);
            while (opened.point().csn() < point.csn()) {
                opened.next();
            }
            if (opened.point().equals(point)) {
                return true;
            }
            close(); // The file belongs to another history.
        }
        return false;
    }

    private @Nullable JournalRecord requireEnd() {
        // Damage counts even in a file with earlier times, because the clock may have been set back.
        if (damage == null && (end == null || end.compareTo(point) <= 0)) {
            return null;
        }
        if (damage != null) {
            throw unreachable("archive is damaged", point).withDetail(damage.primaryMessage());
        }
        throw unreachable("archive has a gap", point)
                .withDetail("The archive ends with " + end + ".")
                .withHint("If the database lost commits and continued, as after a cluster recovery, restore from an"
                        + " earlier backup. A restore to that CSN omits all later work.");
    }

    static TarnException unreachable(String problem, CommitPoint last) {
        return new TarnException(
                        ErrorCode.RECOVERY_TARGET_UNREACHABLE, problem + "; the last reachable commit is " + last)
                .withHint("Restore to that CSN, or from another backup.");
    }

    /** Closes the current file. */
    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
        if (copy != null) {
            temporary.delete(copy);
        }
        reader = null;
        copy = null;
        current = null;
    }
}
