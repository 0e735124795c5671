package org.tarndb.txn.ddl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the entries of earlier releases in the history of migrations. */
class MigrationEntryTest {
    @Test
    void takesMissingUndoneIdFromTextAndKeepsItAfterPurge() {
        List<String> statements = List.of("BEGIN", "-- A comment.\nSELECT tarn_undo_start(12, ARRAY[?]::text[])");
        MigrationEntry.Origin origin = new MigrationEntry.Origin(1, "user", "", statements, false);
        MigrationEntry entry = new MigrationEntry(
                13, origin, 0, 1, 2, MigrationEntry.Outcome.COMMITTED, "", "", 0, 99, false, Map.of(), null);
        assertEquals(12, entry.withoutText().undoneId());
    }
}
