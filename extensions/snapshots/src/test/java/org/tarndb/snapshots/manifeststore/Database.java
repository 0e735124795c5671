package org.tarndb.snapshots.manifeststore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.tarndb.snapshots.testkit.MemoryObjectStore;
import org.tarndb.snapshots.testkit.StorePair;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** The databases that the JDBC manifest store is tested against. */
enum Database {
    TARN {
        @Override
        String newUrl() {
            return "jdbc:tarn:mem:manifests" + COUNT.incrementAndGet();
        }
    },
    H2 {
        @Override
        String newUrl() {
            return "jdbc:h2:mem:manifests" + COUNT.incrementAndGet() + ";DB_CLOSE_DELAY=-1";
        }
    },
    POSTGRESQL {
        @Override
        String newUrl() {
            return PostgresServer.url();
        }
    };

    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Returns the URL of a database in which a test can create its tables. */
    abstract String newUrl();

    /** Returns options with a unique table name, because tests may share a server. */
    static JdbcManifestStoreOptions newTable() {
        return JdbcManifestStoreOptions.defaults().withTable("manifests_" + COUNT.incrementAndGet());
    }

    /** Returns stores backed by PostgreSQL if external programs are enabled, and by Tarn otherwise. */
    static Stream<StorePair> pairs() {
        return Stream.of(ExternalPrograms.ENABLED ? POSTGRESQL : TARN).map(database -> {
            String url = database.newUrl();
            JdbcManifestStoreOptions options = newTable();
            return new StorePair("memory, " + database, MemoryObjectStore::new, () -> {
                try {
                    return JdbcManifestStore.open(url, noProperties(), options);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        });
    }

    static Properties noProperties() {
        return new Properties();
    }
}
