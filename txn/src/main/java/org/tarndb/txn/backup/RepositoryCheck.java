package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.txn.recovery.FormatUpgrade;

/** The verification of the backups and the archive in a repository. Not thread-safe. */
final class RepositoryCheck {
    private final BackupJob job;
    private final BackupRepository repository;

    RepositoryCheck(BackupJob job) {
        this.job = job;
        this.repository = job.repository;
    }

    /**
     * Reads all backups and archives, and returns a result for each backup and each part of an archive.
     *
     * @param archiver the archiver of the checking database, which need not own the repository
     * @param otherArchivers returns that of another database of its server, by OID
     */
    List<CheckResult> check(@Nullable Archiver archiver, Function<String, @Nullable Archiver> otherArchivers) {
        List<CheckResult> results = checkDatabase(archiver, true);
        List<BackupInfo> backups = repository.requireBackups();
        BackupInfo newest = backups.get(backups.size() - 1);
        Map<String, String> names = new TreeMap<>();
        statusOf(() -> names.putAll(job.databasesOf(newest))); // A damaged descriptor has already been reported.
        Set<String> oids = new TreeSet<>(names.keySet());
        oids.addAll(repository.databases());
        for (String oid : oids) {
            String database = "database " + (names.containsKey(oid) ? "\"" + names.get(oid) + "\"" : oid);
            try (BackupJob part = job.forDatabase(oid)) {
                if (!part.repository.backups().isEmpty()) {
                    for (CheckResult result :
                            new RepositoryCheck(part).checkDatabase(otherArchivers.apply(oid), false)) {
                        results.add(new CheckResult(
                                result.status(), result.object() + " of " + database, 0, result.detail()));
                    }
                } else if (names.containsKey(oid)
                        || !part.repository.archiveFiles().isEmpty()) {
                    results.add(new CheckResult("no backup exists", database, 0, ""));
                }
            }
        }
        return results;
    }

    private List<CheckResult> checkDatabase(@Nullable Archiver archiver, boolean isMain) {
        List<BackupInfo> backups = repository.requireBackups();
        job.totalBytes.addAndGet(repository.store.list(BackupRepository.RUNS).values().stream()
                .mapToLong(Long::longValue)
                .sum());
        job.totalBytes.addAndGet(repository.archiveBytesAfter(backups.get(0).point()));
        List<CheckResult> results = new ArrayList<>();
        Set<String> intactRuns = new HashSet<>();
        // The owner does not need the key file, but a restore does.
        String keys = isMain ? statusOf(repository::checkKeys) : CheckResult.OK;
        List<UUID> owners = new ArrayList<>();
        for (BackupInfo backup : backups) {
            String content = statusOf(() -> {
                BackupRepository.Descriptor descriptor = repository.read(backup);
                owners.add(descriptor.ownerId());
                if (!descriptor.ownerId().equals(owners.get(0))) {
                    throw FileErrors.corrupted("backup belongs to a different database than the earlier backups");
                }
                checkBackup(descriptor, intactRuns);
            });
            String status = content.equals(CheckResult.OK) ? keys : content;
            results.add(new CheckResult(
                    status, "backup " + backup.id(), 0, backup.point().toString()));
        }
        long firstCsn = repository.archiveFiles().stream()
                .mapToLong(file -> file.previous().csn())
                .min()
                .orElseGet(() -> repository.lastArchived().map(CommitPoint::csn).orElse(-1L));
        if (firstCsn >= 0 && !owners.isEmpty()) {
            checkArchive(backups, owners.get(0), firstCsn, results);
        }
        if (results.stream().anyMatch(result -> !result.status().equals(CheckResult.OK))) {
            job.requireRetained(backups.get(0), "check"); // Retention deletes the oldest descriptor first.
        }
        String stopped = job.stoppedReason(archiver);
        if (stopped != null) {
            results.add(new CheckResult(stopped, "archive", 0, "The latest commits cannot be restored."));
        }
        return results;
    }

    private void checkBackup(BackupRepository.Descriptor backup, Set<String> intactRuns) {
        RunDirectory scratch = job.scratchStores(job.temporary).directory();
        for (Run run : Checkpoint.read(backup.manifest(), scratch, FormatUpgrade::decodeCatalog)
                .runs()) {
            String name = backup.runNames().get(run.number());
            if (!intactRuns.contains(name)) {
                Path file = job.temporary.reservePath();
                try {
                    job.download(backup, run, job.temporary, file, false);
                    intactRuns.add(name);
                } finally {
                    job.temporary.delete(file);
                }
            }
        }
    }

    /**
     * Follows the archive from the first backup that it covers. After a problem, resumes at the next backup. Also
     * follows it from the newest backup, where a restore starts, if that belongs to another history.
     */
    private void checkArchive(List<BackupInfo> backups, UUID ownerId, long firstCsn, List<CheckResult> results) {
        CommitPoint newest = backups.get(backups.size() - 1).point();
        Set<CommitPoint> unvisited = new HashSet<>(Set.of(newest));
        long uncheckedCsn = Math.min(firstCsn, newest.csn());
        for (BackupInfo start : backups) {
            if (start.point().csn() < uncheckedCsn && !unvisited.contains(start.point())) {
                continue;
            }
            try (ArchiveReader archive = new ArchiveReader(repository, job.temporary, ownerId, start.point())) {
                unvisited.remove(start.point());
                String status = statusOf(() -> {
                    for (JournalRecord record; (record = archive.next(Long.MAX_VALUE)) != null; ) {
                        job.pacer.run();
                        job.countRecord(record);
                        unvisited.remove(archive.point());
                    }
                });
                results.add(new CheckResult(status, "archive", 0, "from " + start.point() + " to " + archive.point()));
                boolean isIntact = status.equals(CheckResult.OK);
                if (isIntact && archive.point().isWithin(newest)) {
                    return;
                }
                uncheckedCsn = isIntact ? Long.MAX_VALUE : archive.point().csn() + 1;
            }
        }
    }

    private static String statusOf(Runnable check) {
        try {
            check.run();
            return CheckResult.OK;
        } catch (TarnException e) {
            if (!BackupJob.isDamage(e)) {
                throw e;
            }
            return e.primaryMessage();
        }
    }
}
