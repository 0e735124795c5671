package org.tarndb.snapshots.publication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.TransactionMemory;

class PublishedVersionCacheTest {
    @TempDir
    Path directory;

    private DatabaseVersion version = DatabaseVersion.empty()
            .withTable(1, TableVersion.empty())
            .withTable(2, TableVersion.empty())
            .withCsn(10);

    private PublishedVersionCache open(long csn) {
        return PublishedVersionCache.open(
                new PublicationStateFile(FileSystem.local(), directory.resolve("tarn.published")), csn);
    }

    private void write(long tableId) {
        TableVersion table = version.table(tableId);
        assertNotNull(table);
        long csn = version.csn() + 1;
        version = version.withTable(tableId, table.withRows(table.rows().put(new byte[] {1}, new byte[] {(byte) csn})))
                .withCsn(csn);
    }

    @Test
    void recognizesUnchangedTableAfterReopen() {
        open(10).put("location", 77, 1, version);
        PublishedVersionCache cache = open(10);
        assertTrue(cache.isUnchanged("location", 77, 1, version));
        write(2);
        assertTrue(cache.isUnchanged("location", 77, 1, version), "only another table changed");
        assertFalse(cache.isUnchanged("location", 78, 1, version), "another snapshot");
        assertFalse(cache.isUnchanged("elsewhere", 77, 1, version));
        assertFalse(cache.isUnchanged("location", 77, 2, version));
        write(1);
        assertFalse(cache.isUnchanged("location", 77, 1, version));
        assertNull(cache.cachedRows("location", 77), "rows are not cached across restarts");
    }

    /** New commits reuse the CSNs of lost commits, so the entry must not reappear. */
    @Test
    void permanentlyDiscardsEntryOfLostCommit() {
        open(10).put("location", 77, 1, version);
        assertFalse(open(9).isUnchanged("location", 77, 1, version));
        assertFalse(open(10).isUnchanged("location", 77, 1, version));
    }

    @Test
    void replacesLeftoverTemporaryFile() throws IOException {
        Files.writeString(directory.resolve("tarn.published.tmp"), "left by a crash");
        open(10).put("location", 77, 1, version);
        assertTrue(open(10).isUnchanged("location", 77, 1, version));
    }

    @Test
    void discardsCorruptedFile() throws IOException {
        open(10).put("location", 77, 1, version);
        Path file = directory.resolve("tarn.published");
        byte[] bytes = Files.readAllBytes(file);
        for (int i = 0; i < bytes.length; i++) {
            byte[] corrupted = bytes.clone();
            corrupted[i] ^= 0x10;
            Files.write(file, corrupted);
            assertFalse(open(10).isUnchanged("location", 77, 1, version), "byte " + i);
            assertFalse(Files.exists(file));
        }
        Files.write(file, bytes);
        assertTrue(open(10).isUnchanged("location", 77, 1, version));
    }

    @Test
    void keepsNoRowsAfterClose() {
        PublishedVersionCache cache = open(10);
        cache.put("location", 77, 1, version);
        cache.close();
        cache.put("late", 78, 1, version);
        assertTrue(cache.stores().isEmpty());
    }

    @Test
    void evictsRowsUnderMemoryPressure() {
        MemoryAccount account = new MemoryAccount(1 << 20);
        PublishedVersionCache cache = open(10);
        account.setCache(cache);
        cache.put("location", 77, 1, version);
        assertEquals(version.table(1), cache.cachedRows("location", 77));
        new TransactionMemory(account).ensureReserved(1000);
        assertNotNull(cache.cachedRows("location", 77), "no memory pressure yet");
        new TransactionMemory(account).ensureReserved((1 << 20) - 200_000);
        assertNotNull(cache.cachedRows("location", 77));
        account.setHistoryBytes(200_000);
        account.setHistory(bytes -> {
            account.setHistoryBytes(0);
            return true;
        });
        new TransactionMemory(account).ensureReserved(60_000);
        assertNull(cache.cachedRows("location", 77));
        assertTrue(cache.isUnchanged("location", 77, 1, version), "the check works without cached rows");
    }

    @Test
    void evictsOldestLocationAtCapacity() {
        PublishedVersionCache cache = PublishedVersionCache.inMemory();
        for (int i = 0; i <= PublishedVersionCache.MAX_ENTRIES; i++) {
            cache.put("location" + i, i, 1, version);
        }
        assertFalse(cache.isUnchanged("location0", 0, 1, version));
        assertTrue(cache.isUnchanged("location1", 1, 1, version));
        assertNull(cache.cachedRows("location0", 0));
    }
}
