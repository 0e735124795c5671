package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.provider.Arguments;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Sweep;

/** The base class of protocol tests, which run for every store pair and naming scheme. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ProtocolSuite {
    /** Returns the store pairs to test. */
    protected abstract Stream<StorePair> stores();

    /** A test body that runs in a fresh fixture. */
    @FunctionalInterface
    public interface Scenario {
        void run(ProtocolFixture fixture) throws Exception;
    }

    Stream<Arguments> configurations() {
        return configurations(ManifestNaming.all());
    }

    /** Returns the configurations whose naming scheme supports detached versions. */
    Stream<Arguments> lanceConfigurations() {
        return configurations(ManifestNaming.all().stream()
                .filter(naming -> naming != ManifestNaming.ICEBERG_PATHS)
                .toList());
    }

    private Stream<Arguments> configurations(List<ManifestNaming> namings) {
        return stores().flatMap(pair -> Sweep.sample(namings, pair.remote() ? namings.size() : 1).stream()
                .map(naming -> Arguments.of(pair, naming)));
    }

    static void withFixture(StorePair stores, ManifestNaming naming, Scenario scenario) throws Exception {
        try (ProtocolFixture fixture = new ProtocolFixture(stores, naming)) {
            scenario.run(fixture);
        }
    }

    static void assertError(ErrorCode code, Executable action) {
        assertEquals(code, assertThrows(TarnException.class, action).code());
    }
}
