package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreTransitions;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.recovery.Recovery;

/** The creation of one backup. Not thread-safe. */
final class BackupWriter {
    /** Smaller memtables are stored in the descriptor, which saves an object for each. */
    private static final long MAX_INLINE_BYTES = 16 << 10;

    private static final long MAX_TOTAL_INLINE_BYTES = 4 << 20;

    private final BackupJob job;
    private final BackupRepository repository;

    private long copiedBytes;

    BackupWriter(BackupJob job) {
        this.job = job;
        this.repository = job.repository;
    }

    /** Returns a version without temporary rows, whose stores keep their layers during dumps and compactions. */
    static DatabaseVersion withFixedLayers(DatabaseVersion version) {
        return NamedStore.replaceAll(
                version,
                named -> named.table().name().isTemporary()
                        ? SortedStore.empty()
                        : StoreTransitions.fork(named.store()));
    }

    static long inlineBytes(int storeCount) {
        return Math.min(MAX_INLINE_BYTES, MAX_TOTAL_INLINE_BYTES / Math.max(1, storeCount));
    }

    /**
     * Adds a backup of a pinned state. Requires the repository's lock.
     *
     * @param others the backups of the server's other databases, whose sizes this one includes
     */
    BackupInfo backUp(ConfirmedState state, UUID ownerId, long createdMicros, Collection<BackupInfo> others) {
        DatabaseVersion version = withFixedLayers(state.version());
        List<NamedStore> stores = NamedStore.allOf(version);
        long lastNumber = stores.stream()
                .flatMap(named -> named.store().runs().stream())
                .mapToLong(Run::number)
                .max()
                .orElse(0);
        long inlineBytes = inlineBytes(stores.size());
        StoreManager scratch = job.scratchStores(
                repository.store instanceof DirectoryStore directory ? directory.temporaryFiles() : job.temporary);
        Set<String> intactRuns = new HashSet<>();
        try {
            scratch.directory().reserveNumber(lastNumber);
            DatabaseVersion exported = NamedStore.replaceAll(version, named -> {
                repository.renewLock();
                return scratch.diskSpaceOf(named).export(named.store(), inlineBytes, job.pacer);
            });
            Checkpoint checkpoint = Checkpoint.of(exported, Recovery.standaloneProperties(version, state.outcomes()));
            Map<Long, String> names = new TreeMap<>();
            checkpoint.runs().forEach(run -> names.put(run.number(), nameOf(run, run.number() > lastNumber)));
            repository.repeatUntilLocked(() -> upload(checkpoint.runs(), names, intactRuns));
            long id = repository.backups().stream()
                            .mapToLong(BackupInfo::id)
                            .max()
                            .orElse(0)
                    + 1;
            ByteWriter out = new ByteWriter();
            checkpoint.write(out);
            byte[] manifest = out.toBytes();
            BackupInfo backup = new BackupInfo(
                    id,
                    createdMicros,
                    CommitPoint.of(version),
                    checkpoint.sizeBytes()
                            + manifest.length
                            + others.stream().mapToLong(BackupInfo::sizeBytes).sum(),
                    copiedBytes
                            + manifest.length
                            + others.stream().mapToLong(BackupInfo::copiedBytes).sum());
            repository.putDescriptor(backup, ownerId, names, manifest);
            return backup;
        } finally {
            scratch.directory().close(List.of());
        }
    }

    /** Names a temporary run by its content, because its number says nothing. Naming other runs reads no file. */
    private String nameOf(Run run, boolean isTemporary) {
        if (!isTemporary) {
            return repository.runName(
                    String.format(Locale.ROOT, "%010d-%d-%08x", run.number(), run.sizeBytes(), run.checksum()));
        }
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            DirectoryStore.readFile(job.env.files(), run.path(), job.cancellation, digest::update);
            return repository.runName(HexFormat.of().formatHex(digest.digest()));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JVM provides SHA-256", e);
        }
    }

    /** Uploads the runs of which the repository has no intact copy. That also repairs the earlier backups. */
    private void upload(List<Run> runs, Map<Long, String> names, Set<String> intactRuns) {
        Set<String> stored = repository.store.list(BackupRepository.RUNS).keySet();
        intactRuns.retainAll(stored);
        Map<String, Run> remaining = new TreeMap<>();
        for (Run run : runs) {
            String name = Objects.requireNonNull(names.get(run.number()));
            if (!intactRuns.contains(name) && remaining.put(name, run) == null) {
                job.totalBytes.addAndGet(run.sizeBytes());
            }
        }
        remaining.forEach((name, run) -> {
            repository.renewLock();
            String key = BackupRepository.RUNS + "/" + name;
            if (!stored.contains(name) || !isIntact(key, run)) {
                run.verify(null, job.pacer);
                repository.store.putFile(key, run.path());
                copiedBytes += run.sizeBytes();
            }
            intactRuns.add(name);
            job.doneBytes.addAndGet(run.sizeBytes());
        });
    }

    /** Reads the repository's copy of a run. Its checksums suffice, because the upload has verified the structure. */
    private boolean isIntact(String key, Run run) {
        try {
            if (repository.store instanceof DirectoryStore directory) {
                run.verifyChecksumsOf(directory.pathOf(key), job.pacer);
                return true;
            }
            Path copy = job.temporary.reservePath();
            try {
                repository.download(key, job.temporary.fileSystem(), copy, false);
                run.verifyChecksumsOf(copy, job.pacer);
                return true;
            } finally {
                job.temporary.delete(copy);
            }
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DISK_FULL && e.code() != ErrorCode.FILE_FORMAT_UNKNOWN) {
                FileErrors.requireDamage(e);
            }
            return false; // Uploading is also the way out if there is no room for the download.
        }
    }
}
