package org.tarndb.txn.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.txn.lock.LockMode.FOR_KEY_SHARE;
import static org.tarndb.txn.lock.LockMode.FOR_NO_KEY_UPDATE;
import static org.tarndb.txn.lock.LockMode.FOR_SHARE;
import static org.tarndb.txn.lock.LockMode.FOR_UPDATE;
import static org.tarndb.txn.lock.LockMode.KEY_WRITE;
import static org.tarndb.txn.lock.LockMode.WRITE;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the conflicts against tables 13.2 and 13.3 of the PostgreSQL manual. */
class LockModeTest {
    @Test
    void tableModesConflictAsInPostgres() {
        assertEquals(
                List.of("       X", "      XX", "    XXXX", "   XXXXX", "  XX XXX", "  XXXXXX", " XXXXXXX", "XXXXXXXX"),
                conflicts(List.of(LockMode.values()).subList(0, 8)));
    }

    @Test
    void rowModesConflictAsInPostgres() {
        List<String> expected = List.of("   X", "  XX", " XXX", "XXXX");
        assertEquals(expected, conflicts(List.of(FOR_KEY_SHARE, FOR_SHARE, FOR_NO_KEY_UPDATE, FOR_UPDATE)));
        assertEquals(expected, conflicts(List.of(FOR_KEY_SHARE, FOR_SHARE, WRITE, KEY_WRITE)));
    }

    @Test
    void escalatedModesDifferOnlyInAdmittingMigrations() {
        Map<LockMode, LockMode> plain = Map.of(
                LockMode.ESCALATED_SHARE, LockMode.SHARE,
                LockMode.ESCALATED_WRITE, LockMode.SHARE_ROW_EXCLUSIVE,
                LockMode.ESCALATED_EXCLUSIVE, LockMode.EXCLUSIVE);
        plain.forEach((escalated, mode) -> {
            for (LockMode other : LockMode.values()) {
                assertEquals(
                        other == LockMode.SHARE_UPDATE_EXCLUSIVE
                                || mode.isCompatibleWith(plain.getOrDefault(other, other)),
                        escalated.isCompatibleWith(other),
                        escalated + ", " + other);
            }
        });
    }

    @Test
    void conflictsAreSymmetric() {
        for (LockMode first : LockMode.values()) {
            for (LockMode second : LockMode.values()) {
                assertEquals(first.isCompatibleWith(second), second.isCompatibleWith(first), first + ", " + second);
            }
        }
    }

    private static List<String> conflicts(List<LockMode> modes) {
        return modes.stream()
                .map(held -> modes.stream()
                        .map(requested -> held.isCompatibleWith(requested) ? " " : "X")
                        .collect(Collectors.joining()))
                .toList();
    }
}
