package org.tarndb.snapshots.manifeststore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

class ManifestStoresTest {
    private static final ManifestRow ROW = new ManifestRow("file:///t/", 1, "p", 1, null);

    @TempDir
    Path directory;

    @Test
    void opensDirectoryStore() throws IOException {
        assertPersistent("Directory:" + directory.resolve("rows: 1"), DirectoryManifestStore.class);
    }

    @Test
    void opensJdbcStore() throws IOException {
        assertPersistent("jdbc:h2:" + directory.resolve("db"), JdbcManifestStore.class);
    }

    private static void assertPersistent(String name, Class<?> store) throws IOException {
        try (ExternalManifestStore opened = ManifestStores.open(name, Env.system())) {
            assertInstanceOf(store, opened);
            assertTrue(opened.putIfNotExists(List.of(ManifestClaim.of(ROW))));
        }
        try (ExternalManifestStore reopened = ManifestStores.open(name, Env.system())) {
            assertEquals(List.of(ROW), reopened.list(ROW.base()));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:tarn:mem:",
                "JDBC:tarn:mem:;sync=off",
                "jdbc:h2:mem:",
                "jdbc:h2:mem:;DB_CLOSE_DELAY=-1",
                "jdbc:sqlite::memory:",
                "jdbc:duckdb:",
                "directory:",
                "directory: ",
                "directory:a\0b"
            })
    void rejectsUnnamedDatabaseOrInvalidDirectory(String name) {
        for (Executable use :
                List.<Executable>of(() -> ManifestStores.check(name), () -> ManifestStores.open(name, Env.system()))) {
            assertEquals(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    assertThrows(TarnException.class, use).code());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:tarn:mem:rows", "jdbc:h2:mem:rows;DB_CLOSE_DELAY=-1", "jdbc:postgresql://nowhere/x"})
    void validatesNameWithoutConnecting(String name) {
        ManifestStores.check(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nothing known", "/a/path", "etcd:host", ":", "postgres://user:hunter2@host/db"})
    void rejectsUnknownStoreType(String name) {
        TarnException error = assertThrows(TarnException.class, () -> ManifestStores.open(name, Env.system()));
        assertEquals(ErrorCode.INVALID_PARAMETER_VALUE, error.code());
        assertTrue(String.valueOf(error.getMessage()).contains("[directory, jdbc"), error::toString);
        assertTrue(String.valueOf(error.getMessage()).contains("object_store"), error::toString);
        assertFalse(String.valueOf(error.getMessage()).contains("hunter2"), error::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:postgresql://host/db, true",
        "jdbc:h2:tcp://host/db, true",
        "jdbc:oracle:thin:@//host:1521/db, true",
        "dynamodb:table, true",
        "jdbc:h2:mem:db, false",
        "jdbc:h2:file:///a/db, false",
        "jdbc:tarn:/a/db, false",
        "jdbc:tarn://a/db, false",
        "jdbc:sqlite:/a/db, false",
        "directory:/a, false"
    })
    void distinguishesRemoteFromLocalStores(String name, boolean remote) {
        assertEquals(remote, ManifestStores.isRemote(name));
    }
}
