package org.tarndb.txn.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;

class LogEntryTest {
    @Test
    void clusterRejectsEntryOfAnotherClusterWithSameKey() {
        Encryption encryption = Encryption.create(
                new EncryptionKey("a1".repeat(32), null), Env.system().entropy(), keys -> {});
        UUID cluster = new UUID(0, 1);
        byte[] sealed = new LogEntry(1, 6, 1, 0, true, List.of(new LogEntry.Item(7, JournalRecord.of(new byte[1]))))
                .encode(encryption, cluster);

        assertEquals(7, LogEntry.decode(sealed, encryption, cluster).lastCsn());
        assertEquals(
                ErrorCode.FILE_CORRUPTED,
                assertThrows(TarnException.class, () -> LogEntry.decode(sealed, encryption, new UUID(0, 2)))
                        .code());
    }
}
