package org.tarndb.storage.journal;

import org.junit.jupiter.api.Tag;
import org.tarndb.storage.env.SimulatedFileSystem;

/** Repeats {@link JournalCrashTest} with sealed frames. */
@Tag("slow")
class EncryptedJournalCrashTest extends JournalCrashTest {
    @Override
    SimulatedFileSystem newFiles() {
        return super.newFiles().encrypted(true);
    }
}
