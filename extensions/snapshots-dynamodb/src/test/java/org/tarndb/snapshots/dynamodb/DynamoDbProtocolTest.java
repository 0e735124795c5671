package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.testkit.AdoptionSuite;
import org.tarndb.snapshots.testkit.CrashSuite;
import org.tarndb.snapshots.testkit.FailureTableSuite;
import org.tarndb.snapshots.testkit.ManifestStoreContract;
import org.tarndb.snapshots.testkit.MemoryObjectStore;
import org.tarndb.snapshots.testkit.ProtocolScenarioSuite;
import org.tarndb.snapshots.testkit.StorePair;
import org.tarndb.snapshots.testkit.TableLifecycleSuite;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Runs the manifest store contract and the protocol suites against the fake server or, in the extended tier, moto. */
@Tag("both-tiers")
class DynamoDbProtocolTest {
    private static final FakeDynamoDb FAKE = new FakeDynamoDb();
    private static String endpoint = FAKE.endpoint();

    @BeforeAll
    static void startMoto() throws IOException {
        if (ExternalPrograms.ENABLED) {
            int port = ExternalPrograms.freePort();
            endpoint = "http://127.0.0.1:" + port;
            String script =
                    Path.of("src/test/python/serial_moto.py").toAbsolutePath().toString();
            ExternalPrograms.startServer(
                    ExternalPrograms.command("python", script, String.valueOf(port)),
                    Files.createTempDirectory("tarn-moto"),
                    () -> FakeDynamoDb.open(newTable()).close());
        }
    }

    @AfterAll
    static void stopFake() {
        FAKE.close();
    }

    private static DynamoDbOptions newTable() {
        return DynamoDbOptions.of("manifests-" + UUID.randomUUID() + "?create=true&endpoint=" + endpoint);
    }

    private static StorePair newStores() {
        DynamoDbOptions options = newTable();
        return new StorePair("memory, dynamodb", MemoryObjectStore::new, () -> FakeDynamoDb.open(options), true);
    }

    @Nested
    class Contract extends ManifestStoreContract {
        private DynamoDbOptions options = newTable();

        @Override
        protected ExternalManifestStore openEmpty() {
            options = newTable();
            return FakeDynamoDb.open(options);
        }

        @Override
        protected ExternalManifestStore openAgain() {
            return FakeDynamoDb.open(options);
        }
    }

    @Nested
    @Tag("slow")
    class Adoption extends AdoptionSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(newStores());
        }
    }

    @Nested
    @Tag("slow")
    class Crash extends CrashSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(newStores());
        }
    }

    @Nested
    class FailureTable extends FailureTableSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(newStores());
        }
    }

    @Nested
    class ProtocolScenario extends ProtocolScenarioSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(newStores());
        }
    }

    @Nested
    @Tag("slow")
    class TableLifecycle extends TableLifecycleSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(newStores());
        }
    }
}
