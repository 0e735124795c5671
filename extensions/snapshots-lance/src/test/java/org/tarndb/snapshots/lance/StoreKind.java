package org.tarndb.snapshots.lance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifeststore.DirectoryManifestStore;
import org.tarndb.snapshots.manifeststore.JdbcManifestStore;
import org.tarndb.snapshots.manifeststore.JdbcManifestStoreOptions;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** The manifest stores under test. Each call opens an empty store. */
enum StoreKind {
    DIRECTORY {
        @Override
        ExternalManifestStore open(Path directory) {
            return new DirectoryManifestStore(Env.system(), directory.resolve("rows"));
        }
    },
    TARN {
        @Override
        ExternalManifestStore open(Path directory) throws IOException {
            return jdbc("jdbc:tarn:" + directory.resolve("db"), "manifests");
        }
    },
    POSTGRESQL {
        @Override
        ExternalManifestStore open(Path directory) throws IOException {
            return jdbc(PostgresServer.url(), "manifests_" + COUNT.incrementAndGet());
        }
    };

    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Opens a store that keeps its files, if any, under the directory. */
    abstract ExternalManifestStore open(Path directory) throws IOException;

    static List<StoreKind> inCurrentTier() {
        return ExternalPrograms.ENABLED ? List.of(POSTGRESQL) : List.of(DIRECTORY, TARN);
    }

    private static ExternalManifestStore jdbc(String url, String table) throws IOException {
        return JdbcManifestStore.open(
                url, new Properties(), JdbcManifestStoreOptions.defaults().withTable(table));
    }
}
