package org.tarndb.cli.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
    private static final Orders ORDERS = new Orders(0.001);
    private static final OrderValues FIRST = new OrderValues("R1", 7, 'O', 100, 1);
    private static final OrderValues SECOND = new OrderValues("R2", 8, 'F', 250, 0);

    @TempDir
    Path directory;

    @Test
    void replaysCommittedAbortedAndPendingWrites() throws IOException {
        Path file = directory.resolve("ledger");
        try (OutputStream log = Files.newOutputStream(file)) {
            Ledger ledger = new Ledger(ORDERS, log);
            ledger.begin(1, FIRST);
            ledger.commit(1);
            ledger.begin(2, null);
            ledger.commit(2);
            ledger.begin(3, null);
            ledger.abort(3);
            ledger.begin(1, SECOND);
        }
        Ledger replayed = Ledger.replay(ORDERS, file);
        assertEquals(2, replayed.commitCount());
        assertEquals(FIRST, replayed.get(1));
        assertTrue(replayed.allows(1, SECOND));
        assertNull(replayed.get(2));
        assertFalse(replayed.allows(3, null));
    }

    @Test
    void ignoresIncompleteLastLine() throws IOException {
        Ledger replayed =
                Ledger.replay(ORDERS, Files.writeString(directory.resolve("ledger"), "DELETE 1\nCOMMIT 1\nDELETE 2"));
        assertNull(replayed.get(1));
        assertFalse(replayed.allows(2, null));
    }

    @Test
    void rejectsUnknownLine() throws IOException {
        Path file = Files.writeString(directory.resolve("ledger"), "UNKNOWN 3\n");
        assertThrows(IOException.class, () -> Ledger.replay(ORDERS, file));
    }
}
