package org.tarndb.snapshots.s3;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** The manifest stores that the S3 tests use. */
enum ManifestDatabase {
    OBJECT_STORE {
        @Override
        String option() {
            return "object_store";
        }
    },
    TARN {
        @Override
        String option() {
            return "jdbc:tarn:mem:s3manifests" + COUNT.incrementAndGet();
        }
    },
    H2 {
        @Override
        String option() {
            return "jdbc:h2:mem:s3manifests" + COUNT.incrementAndGet() + ";DB_CLOSE_DELAY=-1";
        }
    },
    POSTGRESQL {
        @Override
        String option() {
            return PostgresServer.url();
        }
    };

    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Returns the value of a {@code manifest_store.NAME} property. */
    abstract String option();

    /** Returns the stores for the current test tier. */
    static List<ManifestDatabase> inCurrentTier() {
        return ExternalPrograms.ENABLED ? List.of(OBJECT_STORE, POSTGRESQL) : List.of(OBJECT_STORE, TARN, H2);
    }
}
