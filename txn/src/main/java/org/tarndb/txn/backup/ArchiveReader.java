package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.sort.SortFiles;

/**
 * A reader for the archived records that follow a commit. At each commit it continues with the file that ends latest
 * among the intact files that contain the commit. It rejects a fork, unless the repository's owner has itself abandoned
 * the other history. Not thread-safe.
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

    /** The files that would be a fork if the reader does not pass their last commit, by the CSN of that commit. */
    private final NavigableMap<Long, Set<ArchiveFile>> rivals = new TreeMap<>();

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
        CommitPoint guarded = repository.guardedSince();
        for (ArchiveFile file : unread) {
            CommitPoint last = file.last();
            boolean isSuperseded = guarded != null
                    && last.compareTo(guarded) > 0
                    && archived.filter(later -> later.compareTo(last) > 0).isPresent();
            if (!isSuperseded && last.csn() > start.csn() && last.micros() > start.micros()) {
                rivals.computeIfAbsent(last.csn(), csn -> new HashSet<>()).add(file);
            }
        }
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
                    if (!isAtLimit || damage != null) {
                        requireEnd();
                    }
                    requireNoFork(file -> file.last().micros() <= limitMicros);
                    return null;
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
                Set<ArchiveFile> ending = rivals.get(point.csn());
                if (ending != null) {
                    ending.removeIf(file -> file.last().equals(point));
                }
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
            if (open(file)) {
                return true;
            }
        }
        return false;
    }

    /** Positions the reader at the current commit of a file. Returns false if the file belongs to another history. */
    private boolean open(ArchiveFile file) {
        close();
        current = file;
        Path path = temporary.reservePath();
        copy = path;
        FileSystem files = repository.download(file.key(), temporary.fileSystem(), path, false);
        ArchiveFile.Reader opened = new ArchiveFile.Reader(file, files.open(path, OpenMode.READ), temporary);
        reader = opened;
        if (opened.seek(ownerId, point)) {
            return true;
        }
        close();
        return false;
    }

    /** Ends the reading before the end of the archive. Throws if another history has also reached the current CSN. */
    void stop() {
        ArchiveFile own = current;
        requireNoFork(file -> file.last().csn() <= point.csn()
                || (!file.equals(own) && file.spans(point.csn()) && isOtherHistory(file)));
    }

    private boolean isOtherHistory(ArchiveFile file) {
        try {
            return !open(file);
        } catch (TarnException e) {
            FileErrors.requireDamage(e);
            return false; // The records up to here came from an intact file.
        }
    }

    private void requireNoFork(Predicate<ArchiveFile> isFork) {
        List<String> keys = rivals.values().stream()
                .flatMap(Set::stream)
                .filter(isFork)
                .map(ArchiveFile::key)
                .toList();
        if (!keys.isEmpty()) {
            throw new TarnException(
                            ErrorCode.RECOVERY_TARGET_UNREACHABLE,
                            "archive has a fork; file \"" + keys.get(0) + "\" does not lead to " + point)
                    .withDetail("Two copies of the database have written to the archive.")
                    .withHint("Restore to a time before the second copy's first commit, or move the files of the"
                            + " unwanted history out of the archive.");
        }
    }

    private void requireEnd() {
        // Damage counts even in a file with earlier times, because the clock may have been set back.
        if (damage == null && (end == null || end.compareTo(point) <= 0)) {
            return;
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
