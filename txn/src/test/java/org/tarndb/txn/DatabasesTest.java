package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Env;

class DatabasesTest {
    private static final long UNLISTED_OID = 99_999;

    @Test
    void keepsMarkerUntilLastStatementHasSettled(@TempDir Path directory) throws IOException {
        Path contents = directory.resolve("databases/" + UNLISTED_OID);
        Path marker = directory.resolve("databases/" + UNLISTED_OID + ".pending");
        try (Database main = Database.open(directory, Env.system(), DatabaseOptions.defaults());
                Databases databases = new Databases(main)) {
            databases.markPending(UNLISTED_OID);
            databases.markPending(UNLISTED_OID);
            Files.createDirectory(contents);

            databases.settle(UNLISTED_OID);
            assertTrue(Files.exists(marker));

            databases.settle(UNLISTED_OID);
            assertFalse(Files.exists(marker));
            assertFalse(Files.exists(contents));
        }
    }
}
