package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.txn.recovery.FormatUpgrade;

/** The resources and the progress of one backup, restore or check. Other threads may read the progress. */
final class BackupJob implements AutoCloseable {

    final BackupRepository repository;
    final AtomicLong doneBytes;
    final AtomicLong totalBytes;
    final Env env;
    final SortFiles temporary;
    final Cancellation cancellation;
    final Runnable pacer;

    private final Consumer<BackupJob> onClose;

    /** @param timeSlice shares the processor with statements */
    BackupJob(
            BackupRepository repository,
            SortFiles temporary,
            TimeSlice timeSlice,
            Cancellation cancellation,
            Consumer<BackupJob> onClose) {
        this.repository = repository;
        this.env = repository.env;
        this.temporary = temporary;
        this.cancellation = cancellation;
        this.onClose = onClose;
        this.doneBytes = new AtomicLong();
        this.totalBytes = new AtomicLong();
        this.pacer = () -> {
            cancellation.throwIfCancelled();
            timeSlice.yieldIfDue();
        };
    }

    /** Starts the part of a restore or check that concerns another database of the server. */
    BackupJob forDatabase(String oid) {
        return new BackupJob(repository.openDatabase(oid), this);
    }

    private BackupJob(BackupRepository repository, BackupJob server) {
        this.repository = repository;
        this.env = server.env;
        this.temporary = server.temporary;
        this.cancellation = server.cancellation;
        this.onClose = job -> {};
        this.pacer = server.pacer;
        this.doneBytes = server.doneBytes;
        this.totalBytes = server.totalBytes;
    }

    /** Creates storage whose new runs are temporary files. The caller must close its directory. */
    StoreManager scratchStores(SortFiles files) {
        return StoreManager.inDirectory(env.files(), StorageOptions.defaults(), Path.of(""), files);
    }

    /** Throws BACKUP_NOT_FOUND if retention has deleted a backup, which readers would otherwise report as damage. */
    void requireRetained(BackupInfo backup, String operation) {
        if (repository.backups().stream().noneMatch(other -> other.id() == backup.id())) {
            throw new TarnException(
                            ErrorCode.BACKUP_NOT_FOUND,
                            "backup " + backup.id() + " was deleted during the " + operation)
                    .withHint("Repeat the " + operation + ".");
        }
    }

    void download(BackupRepository.Descriptor backup, Run run, SortFiles staging, Path file, boolean force) {
        String key = BackupRepository.RUNS + "/" + backup.runNames().get(run.number());
        try {
            FileSystem files = staging.fileSystem();
            if (repository.isEncrypted()) {
                Path stored = staging.reservePath();
                try {
                    FileSystem source = repository.download(key, files, stored, false);
                    DirectoryStore.copyFile(source, stored, files, file, force, cancellation);
                } finally {
                    staging.delete(stored);
                }
            } else {
                repository.download(key, files, file, force);
            }
            run.verifyCopy(file, pacer);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            throw e.wrap(e.code(), "file \"" + key + "\" in \"" + repository.address + "\" is missing or corrupted")
                    .withHint("Restore from another backup. A new backup replaces the file if the database has it.");
        }
        doneBytes.addAndGet(run.sizeBytes());
    }

    void countRecord(JournalRecord record) {
        doneBytes.addAndGet(ArchiveFile.HEADER_BYTES + record.sizeBytes());
    }

    /** Returns the names of the other databases that a backup of a main database includes, by OID. */
    Map<String, String> databasesOf(BackupInfo backup) {
        Catalog catalog = Checkpoint.read(
                        repository.read(backup).manifest(),
                        scratchStores(temporary).directory(),
                        FormatUpgrade::decodeCatalog)
                .version()
                .catalog();
        Map<String, String> names = new TreeMap<>();
        for (DatabaseDef other : catalog.access().shared().databases().values()) {
            if (catalog.access().database().isMain() && DatabaseFiles.hasDirectory(catalog, other)) {
                names.put(Long.toString(other.oid()), other.name());
            }
        }
        return names;
    }

    /** Returns why a database has stopped archiving to the repository, or null. */
    @Nullable
    String stoppedReason(@Nullable Archiver archiver) {
        TarnException failure = archiver == null ? null : archiver.failureAt(repository);
        return failure != null
                ? "archiving has failed: " + failure.primaryMessage()
                : repository
                        .stoppedDatabase()
                        .map(directory -> "archiving has failed: the database in \"" + directory
                                + "\" has commits that it could not upload")
                        .orElse(null);
    }

    static boolean isDamage(TarnException error) {
        return error.code() == ErrorCode.FILE_CORRUPTED || error.code() == ErrorCode.RECOVERY_TARGET_UNREACHABLE;
    }

    @Override
    public void close() {
        onClose.accept(this);
        repository.close();
    }
}
