package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.checkpoint.DirectoryLineage;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.version.DatabaseVersion;

class ClusterLineageTest {
    private final Random random = new Random(1);

    @TempDir
    Path directory;

    /** The state of a cluster at one moment. */
    private final class State {
        private final DatabaseVersion version;
        private final long epoch;

        State(DatabaseVersion version, long epoch) {
            this.version = version;
            this.epoch = epoch;
        }

        State change(UnaryOperator<Catalog> change, long newEpoch) {
            return new State(version.withCatalog(change.apply(version.catalog())), newEpoch);
        }

        State elect(int times) {
            DatabaseVersion next = version;
            for (int i = 1; i <= times; i++) {
                Catalog catalog = ClusterLineage.promotion(next, epoch + i, random.nextLong())
                        .applyTo(next.catalog());
                next = next.withCatalog(catalog).withCsn(next.csn() + 1);
            }
            return new State(next, epoch + times);
        }

        State copy() {
            return change(catalog -> ClusterLineage.copied(catalog, epoch), epoch);
        }

        State recover() {
            return change(catalog -> ClusterLineage.recovered(catalog, epoch + 1000), epoch + 1000);
        }

        State found(DirectoryLineage founder) {
            return change(catalog -> ClusterLineage.founded(catalog, founder), 0);
        }

        String issue() {
            return new ClusterLineage(() -> version).issue();
        }

        boolean hasIssued(String stamp) {
            return new ClusterLineage(() -> version).hasIssued(stamp);
        }
    }

    private State empty() {
        return new State(DatabaseVersion.empty(), 0);
    }

    private DirectoryLineage open(String name) throws IOException {
        Path path = Files.createDirectories(directory.resolve(name));
        if (!Files.exists(path.resolve("tarn.identity"))) {
            Files.createFile(path.resolve("tarn.identity"));
        }
        return new DirectoryLineage(Env.system(), path);
    }

    @Test
    void keepsStampsThroughFoundingElectionsAndRecovery() throws IOException {
        String standalone = open("a").issue();
        open("a").issue();
        State founded = empty().found(open("a"));
        State first = founded.elect(1);
        assertTrue(founded.hasIssued(standalone));
        for (State later :
                new State[] {first.elect(2), first.elect(250), first.recover().elect(1)}) {
            assertTrue(later.hasIssued(standalone));
            assertTrue(later.hasIssued(first.issue()));
        }
        assertTrue(first.recover().hasIssued(first.elect(3).issue()), "a leader that the survivor has missed");
        assertFalse(first.elect(3).hasIssued(first.elect(1).issue()), "a clone");
    }

    @Test
    void copyStaysForeignAfterRecovery() {
        State original = empty().elect(1);
        assertFalse(original.copy().recover().elect(1).hasIssued(original.issue()));
        assertFalse(original.copy().elect(1).recover().elect(1).hasIssued(original.issue()));
    }

    @Test
    void copyStaysForeignAfterManyElections() {
        State original = empty().elect(1);
        assertFalse(original.copy().elect(250).hasIssued(original.issue()));
    }

    @Test
    void clusterOfCopyRejectsOriginalsStampWithItsOwnNumber() throws IOException {
        String original = open("original").issue();
        open("copy").issue();
        assertFalse(empty().found(open("copy")).elect(1).hasIssued(original));
    }

    @Test
    void databaseRestoredFromCopyKeepsItsStampsInNewCluster() throws IOException {
        String stamp = open("restored").issue();
        State restored = empty().elect(5).copy().elect(1);
        assertTrue(restored.found(open("restored")).elect(1).hasIssued(stamp));
    }
}
