package org.tarndb.replication;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.PinnedWaits;

/** Enforces the rule about monitors in CONTRIBUTING.md. */
class ArchitectureTest {
    @Test
    @Tag("strict")
    void virtualThreadsDoNotWaitWhilePinned() throws IOException {
        PinnedWaits.assertNone("org.tarndb.replication");
    }
}
