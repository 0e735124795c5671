package org.tarndb.txn.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

class CapturedCommitTest {
    @Test
    void rejectsFlagsAndKindsOfLaterRelease() {
        List<CapturedCommit.Section> sections = List.of(new CapturedCommit.Section(1, 3, 3, null));
        byte[] entry = new CapturedCommit(1, 2, 3, 4, 5, sections, new byte[0], StreamRules.REVISED).encode();
        assertEquals(sections, CapturedCommit.decode(entry).sections());
        for (int flags : new int[] {0, entry.length - 11}) {
            byte[] later = entry.clone();
            later[flags] |= 4;
            assertUnknown(() -> CapturedCommit.decode(later));
        }
        assertUnknown(() -> Operation.read(ChangeLog.reader(new byte[] {12, 1, 0, 0, 0}), number -> new byte[0]));
    }

    private static void assertUnknown(Executable read) {
        assertEquals(
                ErrorCode.FILE_FORMAT_UNKNOWN,
                assertThrows(TarnException.class, read).code());
    }
}
