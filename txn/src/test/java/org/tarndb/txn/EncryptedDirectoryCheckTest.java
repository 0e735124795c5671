package org.tarndb.txn;

import org.junit.jupiter.api.Tag;

/** Repeats {@link DirectoryCheckTest} with encrypted databases. */
@Tag("slow")
class EncryptedDirectoryCheckTest extends DirectoryCheckTest {
    @Override
    boolean encrypted() {
        return true;
    }
}
