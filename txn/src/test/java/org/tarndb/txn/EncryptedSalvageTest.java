package org.tarndb.txn;

import org.junit.jupiter.api.Tag;

/** Repeats {@link SalvageTest} with encrypted databases. */
@Tag("slow")
class EncryptedSalvageTest extends SalvageTest {
    @Override
    boolean encrypted() {
        return true;
    }
}
