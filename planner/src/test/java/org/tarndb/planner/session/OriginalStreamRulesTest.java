package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;

/** Tests the replay of records without the mark of the revised stream rules, as an earlier release has written them. */
class OriginalStreamRulesTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final String CONVERT = "ALTER TABLE t ALTER v TYPE int USING v + 1";
    private static final String MESSAGE_TYPES = "SELECT string_agg(chr(get_byte(data, 0)), '')"
            + " FROM pg_logical_slot_peek_binary_changes('s', NULL, NULL, 'proto_version', '1',"
            + " 'publication_names', 'p') WHERE chr(get_byte(data, 0)) <> 'R'";

    // See docs/internals/file-format.md.
    private static final int FRAME_MAGIC = 0x5446726D;
    private static final int FRAME_HEADER_BYTES = 32;
    private static final int COMMIT_FLAGS_OFFSET = FRAME_HEADER_BYTES + 2;
    private static final int REVISED_RULES = 16;

    /** The messages for the original rules are those of the release that had them, unless they could be wrong. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ALTER TABLE t RENAME TO x; ALTER TABLE u RENAME TO t; ALTER TABLE x RENAME TO u | BTIIC | 55000",
                "DROP TABLE t; ALTER TABLE u RENAME TO t | BDIC | 55000",
                "ALTER TABLE t RENAME TO x; CREATE TABLE t AS SELECT 5 AS id | BTIC | 55000",
                "ALTER TABLE t RENAME TO x; INSERT INTO x VALUES (7, 7) | BIC | 55000",
                "TRUNCATE r; INSERT INTO r VALUES (2); ALTER TABLE r DETACH PARTITION r1 | BTIC | 55000",
                "TRUNCATE r; INSERT INTO r VALUES (2) | BTIC | BTIC",
                "ALTER TABLE r DETACH PARTITION r1 | BDTIC | BDC",
                "DROP TABLE r1 | BDC | BDC",
                "INSERT INTO t VALUES (7, 7); DROP TABLE t | BIC | BIC",
                "ALTER TABLE t RENAME v TO w; INSERT INTO t VALUES (7, 7) | BIC | BIC",
                "DROP TABLE t; CREATE TABLE t AS SELECT 5 AS id | BDIC | BDIC",
                "INSERT INTO t VALUES (7, 7); DELETE FROM t WHERE id = 7; " + CONVERT + " | BIDUC | BIDUC",
                "INSERT INTO t VALUES (7, 7); " + CONVERT + " | BUIC | BUIC",
                "INSERT INTO t VALUES (7, 7), (8, 8); DELETE FROM t WHERE id = 7; " + CONVERT + " | BIDUIC | 55000",
                "INSERT INTO t VALUES (7, 7); TRUNCATE t; " + CONVERT + " | BTIDC | 55000"
            })
    void derivesLogByRulesOfRecord(String transaction, String revised, String original) {
        SimulatedFileSystem image = imageAfter("publish_via_partition_root", "BEGIN; " + transaction + "; COMMIT");
        assertEquals(revised, messageTypes(image.crash(0)));
        removeMarks(image);
        assertEquals(original, messageTypes(image));
        assertEquals(original, messageTypes(image), "from a checkpoint");
    }

    @Test
    void streamsRenameToReaderWithoutUpdates() {
        SimulatedFileSystem image = imageAfter(
                "publish = 'insert'", "BEGIN; ALTER TABLE t RENAME TO x; INSERT INTO x VALUES (7, 7); COMMIT");
        removeMarks(image);
        assertEquals("BIC", messageTypes(image));
    }

    @Test
    void namesPositionAfterRejectedCommit() {
        SimulatedFileSystem image = imageAfter(
                "publish_via_partition_root",
                "BEGIN; DROP TABLE t; ALTER TABLE u RENAME TO t; COMMIT; INSERT INTO t VALUES (3)");
        removeMarks(image);
        try (Database database = open(image);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            String hint = assertThrows(TarnException.class, () -> client.text(MESSAGE_TYPES))
                    .hint();
            String position = String.valueOf(hint).replaceAll(".* (\\w+/\\w+)\\.", "$1");
            client.run("SELECT * FROM pg_replication_slot_advance('s', '" + position + "')");
        }
        assertEquals("BIC", messageTypes(image));
    }

    /** Returns the files after a crash, in which only the journal has the statements. */
    private static SimulatedFileSystem imageAfter(String publicationOptions, String statements) {
        SimulatedFileSystem files = new SimulatedFileSystem();
        try (Database database = open(files);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            List.of(
                            "SET online_ddl = off",
                            "CREATE TABLE t (id int PRIMARY KEY, v int)",
                            "CREATE TABLE u AS SELECT 2 AS id",
                            "CREATE TABLE r (id int PRIMARY KEY) PARTITION BY RANGE (id)",
                            "CREATE TABLE r1 PARTITION OF r DEFAULT",
                            "INSERT INTO t VALUES (1, 1)",
                            "INSERT INTO r VALUES (1)",
                            "CREATE PUBLICATION p FOR ALL TABLES WITH (" + publicationOptions + ")",
                            "SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')")
                    .forEach(client::run);
            List.of(statements.split("; ")).forEach(client::run);
            return files.crash(0);
        }
    }

    private static void removeMarks(SimulatedFileSystem image) {
        image.list(DIRECTORY.resolve("journal"))
                .forEach(segment -> image.setContents(segment, withoutMarks(image.contents(segment))));
    }

    private static Database open(SimulatedFileSystem files) {
        return Database.open(DIRECTORY, Env.system().withFiles(files), TestStorage.MEMORY.options());
    }

    private static String messageTypes(SimulatedFileSystem files) {
        try (Database database = open(files);
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            client.run("CHECKPOINT");
            return client.text(MESSAGE_TYPES).replaceAll("\\W", "");
        } catch (TarnException e) {
            return e.code().sqlState();
        }
    }

    /** Clears the mark in each frame. A CRC is linear, so the correction does not depend on the segment's salt. */
    private static byte[] withoutMarks(byte[] segment) {
        ByteBuffer bytes = ByteBuffer.wrap(segment);
        for (int frame = 0; frame + COMMIT_FLAGS_OFFSET < segment.length; frame += Long.BYTES) {
            if (bytes.getInt(frame) == FRAME_MAGIC && (segment[frame + COMMIT_FLAGS_OFFSET] & REVISED_RULES) != 0) {
                byte[] change = new byte[(FRAME_HEADER_BYTES + bytes.getInt(frame + 8) + 7) & -Long.BYTES];
                int unchanged = Crc32c.of(change, 0, change.length);
                change[COMMIT_FLAGS_OFFSET] = REVISED_RULES;
                segment[frame + COMMIT_FLAGS_OFFSET] ^= REVISED_RULES;
                bytes.putInt(frame + 4, bytes.getInt(frame + 4) ^ unchanged ^ Crc32c.of(change, 0, change.length));
            }
        }
        return segment;
    }
}
