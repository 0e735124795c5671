package org.tarndb.txn.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.memory.MemoryAccount;

/** Tests the engine without a snapshot provider on the class path. */
class SnapshotsTest {
    @TempDir
    Path directory;

    private PublicationService attach(DatabaseVersion version) {
        return Snapshots.attach(new PublicationService.Source(
                "test",
                () -> new UUID(0, 0),
                Env.system(),
                ExternalAccess.NONE,
                directory.resolve("state"),
                Lineage.NONE,
                directory,
                version.csn(),
                () -> version,
                version::csn,
                new MemoryAccount(1 << 20),
                StoreManager.HEAP));
    }

    @Test
    void deletesStateThatCannotBeValidated() throws IOException {
        Path stateFile = Files.createFile(directory.resolve("state"));
        attach(DatabaseVersion.empty()).close();
        assertFalse(Files.exists(stateFile));
    }

    @Test
    void reportsExistingPublicationAsFailing() {
        DatabaseVersion empty = DatabaseVersion.empty();
        PublicationDef publication =
                new PublicationDef(2, "p", List.of(1L), "file:///t", false, new TreeMap<>(), 60_000, 0, 0, false);
        try (PublicationService service =
                attach(empty.withCatalog(empty.catalog().withPublication(publication)))) {
            TarnException error = service.statuses().get(0).error();
            assertNotNull(error);
            assertEquals(ErrorCode.FEATURE_NOT_SUPPORTED, error.code());
        }
    }
}
