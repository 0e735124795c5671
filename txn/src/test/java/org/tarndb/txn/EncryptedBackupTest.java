package org.tarndb.txn;

import org.junit.jupiter.api.Tag;

/** Repeats {@link BackupTest} with encrypted databases. */
@Tag("slow")
class EncryptedBackupTest extends BackupTest {
    @Override
    boolean encrypted() {
        return true;
    }
}
