package org.tarndb.txn.check;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.TreeRef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalEnd;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.run.EntrySource;
import org.tarndb.storage.run.RunReader;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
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
        CheckpointStore[] found = new CheckpointStore[1];
        if (!attempt(() -> found[0] = CheckpointStore.open(env, files.checkpointDirectory(), files.databaseId()))) {
            return; // Without the checkpoint's CSN, the journal cannot be checked.
        }
        CheckpointStore checkpoints = found[0];
        checkpoints
                .obsoleteFiles()
                .forEach(path -> report.note("obsolete file, deleted when the database is next opened: " + path));
        if (checkCheckpoint(checkpoints.latest())) {
            attempt(() -> checkRecovery(files, checkpoints));
        } else {
            long csn = checkpoints.latest().map(Checkpoint::csn).orElse(0L);
            attempt(() -> checkJournal(files, csn));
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
        for (TreeRef tree : checkpoint.trees()) {
            intact &= attempt(() -> checkRun(checkpoint, tree));
            entries += checkpoint.entries(tree);
        }
        if (intact) {
            report.checked("checkpoint: CSN " + checkpoint.csn() + ", "
                    + checkpoint.trees().size() + " runs, " + entries + " entries");
        }
        return intact;
    }

    /** Verifies the block checksums, key order and entry count of a run file. */
    private static void checkRun(Checkpoint checkpoint, TreeRef tree) {
        Path path = checkpoint.file(tree);
        try (RunReader run = checkpoint.open(tree)) {
            long count = 0;
            byte[] last = null;
            for (EntrySource entries = run.cursor(); entries.next(); count++) {
                if (last != null && Arrays.compareUnsigned(last, entries.key()) >= 0) {
                    throw FileErrors.corruptedAt(path, 0, "key of entry " + count + " is out of order");
                }
                last = entries.key();
            }
            if (count != run.summary().entries()) {
                throw FileErrors.corruptedAt(
                        path,
                        0,
                        "found " + count + " entries, expected " + run.summary().entries());
            }
            if (last != null && !Arrays.equals(last, run.lastKey())) {
                throw FileErrors.corruptedAt(path, 0, "last key does not match the block index");
            }
        }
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
        report.checked("journal: " + records + " records after the checkpoint, up to CSN " + end.lastCsn());
        end.tornTail().ifPresent(tail -> report.note(tail.describe()));
    }

    /** Returns a line such as {@code index "i" on table "t": 2 entries}. */
    private static String describe(TableDef table, CheckResult result) {
        String kind = result.detail().split("[,;]", 2)[0];
        String remarks = result.detail().substring(kind.length());
        String subject = (kind.equals("rows") ? "" : kind + " \"" + result.object() + "\" on ") + "table \""
                + table.name() + "\"";
        return subject + ": "
                + (kind.endsWith("index")
                        ? count(result.entries(), "entry", "entries")
                        : count(result.entries(), "row", "rows"))
                + remarks;
    }

    private static String count(long number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }

    private void checkRecovery(DatabaseFiles files, CheckpointStore checkpoints) {
        Recovery.RecoveredState recovered = Recovery.run(
                env, files, checkpoints, SortFiles.inSystemDirectory(env.files(), env.entropy()::nextUuid));
        reportJournalEnd(recovered.journalEnd(), recovered.records());
        DatabaseVersion version = recovered.state().version();
        for (TableDef table : version.catalog().tables()) {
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
