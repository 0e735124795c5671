package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.BackupFixture.REPOSITORY;
import static org.tarndb.txn.TestDatabase.DIRECTORY;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.backup.Backups.EncryptionChange;
import org.tarndb.txn.backup.RecoveryTarget;
import org.tarndb.txn.backup.Salvage;
import org.tarndb.txn.check.DirectoryCheck;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitRecord;
import org.tarndb.txn.commit.Preparation;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.recovery.RecoveredDatabase;

/** Tests that every reader rejects the data of a later release as unsupported, and changes no file. */
class LaterReleaseTest {
    /** An unknown number at an offset of a record that drops a schema. */
    enum Extension {
        RECORD_KIND(1, 63, "record kind 63"),
        FLAG(2, 66, "commit flags 66"),
        COMMIT_FIELD(11, 126, "field 63 of CommitFields"),
        CHANGE_KIND(13, 127, "kind 127 of CatalogChange"),
        CHANGE_FIELD(14, 126, "field 63 of DropSchema");

        final int offset;
        final int value;
        final String feature;

        Extension(int offset, int value, String feature) {
            this.offset = offset;
            this.value = value;
            this.feature = feature;
        }

        void commit(TestDatabase db) {
            JournalRecord record = CommitRecord.encode(Changes.ofCatalog(new CatalogChange.DropSchema("s")));
            record.parts().get(0)[offset] = (byte) value;
            Preparation preparation = new Preparation() {
                @Override
                public DatabaseVersion applyTo(DatabaseVersion tip) {
                    return tip;
                }

                @Override
                public JournalRecord record() {
                    return record;
                }
            };
            db.pipeline()
                    .prepare(preparation, null)
                    .awaitConfirmed(db.database.env().waits());
        }
    }

    private static final String CATALOG_FIELD = "field 63 of StoredCatalog";

    private static void assertUnsupported(ErrorCode code, String feature, Executable action) {
        TarnException error = assertThrows(TarnException.class, action);
        assertEquals(code, error.code(), error::toString);
        assertTrue(error.primaryMessage().endsWith("requires an unsupported feature: " + feature), error::toString);
    }

    /** Returns the contents of all files except the lock file, which names its last holder. */
    private static Map<Path, String> contents(SimulatedFileSystem files, Path directory) {
        Map<Path, String> contents = new TreeMap<>();
        for (Path path : files.list(directory)) {
            if (files.isDirectory(path)) {
                contents.putAll(contents(files, path));
            } else if (!path.endsWith("tarn.lock")) {
                contents.put(path, HexFormat.of().formatHex(files.contents(path)));
            }
        }
        return contents;
    }

    private static void assertEveryReaderRejects(SimulatedFileSystem files, String feature) {
        // A later release may need the files that look like the remains of a crash.
        files.createDirectories(DIRECTORY.resolve("tmp"));
        files.open(DIRECTORY.resolve("tmp/1.sort"), OpenMode.CREATE).close();
        files.open(DIRECTORY.resolve("checkpoint/0000009999.run"), OpenMode.CREATE)
                .close();
        Map<Path, String> before = contents(files, DIRECTORY);
        Path target = BackupFixture.newDirectory();
        for (Executable reader : new Executable[] {
            () -> TestDatabase.onFiles(1, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> false),
            () -> RecoveredDatabase.openMember(files.env(2), DIRECTORY, StorageOptions.defaults(), true),
            () -> DirectoryCheck.run(files.env(3), DIRECTORY),
            () -> Salvage.run(files.env(4), DIRECTORY, target)
        }) {
            assertUnsupported(ErrorCode.FILE_FORMAT_UNKNOWN, feature, reader);
            assertEquals(before, contents(files, DIRECTORY));
        }
        assertNoDatabase(files, target);
    }

    private static void assertNoDatabase(SimulatedFileSystem files, Path directory) {
        Map<Path, String> remains = contents(files, directory);
        remains.remove(directory.resolve("tarn.unfinished"));
        assertEquals(Map.of(), remains);
    }

    private static void assertRestoreRejects(BackupFixture source, String feature) {
        Map<Path, String> before = contents(source.files, REPOSITORY);
        Path target = BackupFixture.newDirectory();
        assertUnsupported(
                ErrorCode.FILE_FORMAT_UNKNOWN,
                feature,
                () -> source.db
                        .database
                        .backups()
                        .restore(
                                BackupFixture.LOCATION,
                                RecoveryTarget.LATEST,
                                target.toString(),
                                EncryptionChange.KEEP,
                                warning -> {},
                                BackupFixture.ALL,
                                Cancellation.never()));
        assertEquals(before, contents(source.files, REPOSITORY));
        assertNoDatabase(source.files, target);
    }

    /** Renumbers the first field of the catalog in a file that consists of identical sections. */
    private static void extendCatalog(BackupFixture source, SimulatedFileSystem files, Path file, int sections) {
        byte[] catalog =
                CatalogCodec.encode(source.db.database.confirmedVersion().catalog());
        byte[] bytes = files.contents(file);
        byte[] section = Arrays.copyOf(bytes, bytes.length / sections);
        int start = 0;
        while (!Arrays.equals(section, start, start + catalog.length, catalog, 0, catalog.length)) {
            start++;
        }
        section[start + 1] = 126;
        CRC32C checksum = new CRC32C();
        checksum.update(section, 0, section.length - Integer.BYTES);
        ByteBuffer.wrap(section).putInt(section.length - Integer.BYTES, (int) checksum.getValue());
        for (int i = 0; i < sections; i++) {
            System.arraycopy(section, 0, bytes, i * section.length, section.length);
        }
        files.setContents(file, bytes);
    }

    @ParameterizedTest
    @EnumSource(Extension.class)
    void rejectsLastJournalRecord(Extension extension) {
        try (BackupFixture source = new BackupFixture(1, TestStorage.LSM.options())) {
            source.write(20, 60);
            source.checkpoint();
            source.write(2, 60);
            source.run(() -> extension.commit(source.db));
            assertEveryReaderRejects(source.files.crash(1), extension.feature);
        }
    }

    @Test
    void rejectsCheckpoint() {
        try (BackupFixture source = new BackupFixture(1, TestStorage.LSM.options())) {
            source.write(20, 60);
            source.checkpoint();
            SimulatedFileSystem image = source.files.crash(1);
            image.list(DIRECTORY.resolve("checkpoint")).stream()
                    .filter(file -> file.toString().endsWith(".manifest"))
                    .forEach(file -> extendCatalog(source, image, file, 2));
            assertEveryReaderRejects(image, CATALOG_FIELD);
        }
    }

    @Test
    void rejectsBackup() {
        try (BackupFixture source = new BackupFixture(1, TestStorage.LSM.options())) {
            source.write(20, 60);
            source.backUp(null);
            extendCatalog(
                    source,
                    source.files,
                    source.files.list(REPOSITORY.resolve("backups")).get(0),
                    1);
            assertRestoreRejects(source, CATALOG_FIELD);
        }
    }

    @ParameterizedTest
    @EnumSource(Extension.class)
    void rejectsArchivedRecordButRestoresEarlierOnes(Extension extension) {
        try (BackupFixture source = new BackupFixture(1, TestStorage.LSM.options())) {
            source.setArchive(REPOSITORY.toString());
            source.backUp(null);
            source.write(20, 60);
            long csn = source.csn();
            source.run(() -> extension.commit(source.db));
            source.pass(100);
            assertRestoreRejects(source, extension.feature);
            assertEquals(csn, source.restore(BackupFixture.atCsn(csn)));
        }
    }

    @ParameterizedTest
    @EnumSource(Extension.class)
    void stopsFollowerBeforeRecord(Extension extension) {
        try (SimulatedCluster cluster = new SimulatedCluster(JobOptions.DEFAULT)) {
            SimulatedCluster.Node follower = cluster.nodes.get(1);
            cluster.leader().client(() -> extension.commit(cluster.leader().db));
            assertTrue(cluster.append());
            cluster.commit();
            cluster.leader().catchUp();
            Map<Path, String> before = contents(follower.files, DIRECTORY);
            long applied = follower.replica().appliedIndex();
            SimulatedCluster.Entry entry = cluster.log.get((int) applied);
            follower.run(() -> assertUnsupported(
                    ErrorCode.NODE_STOPPED,
                    extension.feature,
                    () -> follower.replica().apply(entry.term(), applied + 1, entry.content())));
            assertEquals(applied, follower.replica().appliedIndex());
            assertEquals(before, contents(follower.files, DIRECTORY));
        }
    }
}
