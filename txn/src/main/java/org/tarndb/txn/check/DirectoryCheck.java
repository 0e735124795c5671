package org.tarndb.txn.check;

import java.nio.file.Path;
import java.util.Optional;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.Plurals;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalEnd;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.recovery.FormatUpgrade;
import org.tarndb.txn.recovery.Recovery;

/**
 * An integrity check of a closed database. Verifies the individual files, then recovers the database in memory and
 * checks its tables. Modifies only the lock file.
 */
public final class DirectoryCheck {
    private final Env env;
    private final CheckReport.Builder report;

    private DirectoryCheck(Env env, CheckReport.Builder report) {
        this.env = env;
        this.report = report;
    }

    /**
     * Checks a database directory. Corruption is returned in the report rather than thrown.
     *
     * @throws TarnException DATABASE_IN_USE if the database is open, CANNOT_CONNECT if there is none,
     *     FILE_FORMAT_UNKNOWN if a file has an unsupported format version, or IO_ERROR
     */
    public static CheckReport run(Env env, Path directory) {
        CheckReport.Builder report = new CheckReport.Builder();
        DirectoryCheck check = new DirectoryCheck(env, report);
        check.attempt(() -> {
            try (DatabaseFiles files = DatabaseFiles.openExisting(env, directory)) {
                check.checkFiles(files);
            }
        });
        return report.build();
    }

    /** Runs a step and returns whether it passed. Adds any corruption error to the report. */
    private boolean attempt(Runnable step) {
        try {
            step.run();
            return true;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            report.problem(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void checkFiles(DatabaseFiles files) {
        report.checked("identity: database " + files.databaseId());
        attempt(() -> files.verifyOpenCounter(env.files()));
        attempt(() -> KeyFile.verify(env.files(), files.directory()));
        SortFiles temporary = SortFiles.inSystemDirectory(env.files(), env.entropy()::nextUuid);
        StoreManager stores = StoreManager.inDirectory(
                env.files(), StorageOptions.defaults(), files.checkpointDirectory(), temporary);
        // A corrupted manifest ends the check: without its CSN, the journal cannot be checked.
        CheckpointStore checkpoints =
                CheckpointStore.open(env.files(), stores.directory(), files.databaseId(), FormatUpgrade::decodeCatalog);
        checkpoints
                .obsoleteFiles()
                .forEach(path -> report.note("obsolete file, deleted when the database is next opened: " + path));
        try (StoreMaintenance maintenance = new StoreMaintenance(stores, checkpoints)) {
            if (checkCheckpoint(checkpoints.latest())) {
                attempt(() -> checkRecovery(files, maintenance, temporary));
            } else {
                long csn = checkpoints.latest().map(Checkpoint::csn).orElse(0L);
                attempt(() -> checkJournal(files, csn));
            }
        }
    }

    /** Returns whether all run files of the checkpoint are intact. */
    private boolean checkCheckpoint(Optional<Checkpoint> newest) {
        if (newest.isEmpty()) {
            report.checked("checkpoint: none");
            return true;
        }
        Checkpoint checkpoint = newest.get();
        boolean intact = true;
        long entries = 0;
        for (Run run : checkpoint.runs()) {
            intact &= attempt(() -> run.verify(null, () -> {}));
            entries += run.entries();
        }
        if (intact) {
            report.checked("checkpoint: CSN " + checkpoint.csn() + ", "
                    + Plurals.count(checkpoint.runs().size(), "run") + ", " + Plurals.count(entries, "entry"));
        }
        return intact;
    }

    private void checkJournal(DatabaseFiles files, long afterCsn) {
        long records = 0;
        try (JournalReader journal = JournalReader.open(env.files(), files.journalFiles(), afterCsn)) {
            while (journal.next()) {
                records++;
            }
            reportJournalEnd(journal.end(), records);
        }
    }

    private void reportJournalEnd(JournalEnd end, long records) {
        report.checked(
                "journal: " + Plurals.count(records, "record") + " after the checkpoint, up to CSN " + end.lastCsn());
        end.tornTail().ifPresent(tail -> report.note(tail.describe()));
    }

    /** Returns a line such as {@code index "i" on table "t": 2 entries}. */
    private static String describe(TableDef table, CheckResult result) {
        String kind = result.detail().split("[,;]", 2)[0];
        String remarks = result.detail().substring(kind.length());
        String subject = (kind.equals("rows") ? "" : kind + " \"" + result.object() + "\" on ") + "table \""
                + table.name() + "\"";
        return subject + ": " + Plurals.count(result.entries(), kind.endsWith("index") ? "entry" : "row") + remarks;
    }

    private void checkRecovery(DatabaseFiles files, StoreMaintenance maintenance, SortFiles temporary) {
        boolean former = Recovery.requireSupported(env, files, maintenance.latestCheckpoint());
        if (former) {
            report.note(
                    "earlier format, upgraded when the database is next opened; checking the result of that upgrade");
        }
        Recovery.RecoveredState recovered = Recovery.run(env, files, maintenance, temporary, former, () -> {});
        reportJournalEnd(recovered.journalEnd(), recovered.records());
        DatabaseVersion version = recovered.state().version();
        DatabaseFiles.missingDatabases(env.files(), files.directory(), version.catalog())
                .forEach((name, path) -> report.problem(
                        "database \"" + name + "\" is missing; restore it to \"" + path + "\", or drop it"));
        for (TableDef table : version.usableCatalog().tables()) {
            for (CheckResult result : TableCheck.check(version, table, Cancellation.never())) {
                String line = describe(table, result);
                if (result.isOk()) {
                    report.checked(line);
                } else {
                    report.problem(line + ": " + result.status());
                }
            }
        }
    }
}
