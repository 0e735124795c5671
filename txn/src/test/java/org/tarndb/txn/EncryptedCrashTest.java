package org.tarndb.txn;

import org.junit.jupiter.api.Tag;

/** Repeats {@link CrashTest} with encrypted databases. */
@Tag("slow")
class EncryptedCrashTest extends CrashTest {
    @Override
    boolean encrypted() {
        return true;
    }
}
