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
import org.tarndb.storage.checkpoint.Lineage;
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
            return change(catalog -> ClusterLineage.recovered(version), epoch + 1000);
        }

        State found(DirectoryLineage founder) {
            return change(catalog -> ClusterLineage.founded(catalog, founder), 0);
        }

        State commit() {
            return new State(version.withCsn(version.csn() + 1), epoch);
        }

        Lineage lineage() {
            return new ClusterLineage(() -> version);
        }

        String issue() {
            return lineage().issue();
        }

        boolean hasIssued(String stamp) {
            return lineage().hasIssued(stamp);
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
    }

    @Test
    void cloneNeverRecognizesLaterStampsOfOriginal() {
        State cloned = empty().elect(2);
        for (State original : new State[] {cloned.commit(), cloned.elect(1)}) {
            for (State clone : new State[] {
                cloned.elect(3), cloned.recover(), cloned.recover().elect(3), cloned.elect(Lineage.MAX_ISSUERS + 5)
            }) {
                assertFalse(clone.hasIssued(original.issue()));
            }
        }
    }

    @Test
    void clusterOfClonedDirectoryRejectsLaterStampOfOriginal() throws IOException {
        open("a").issue();
        Path file = directory.resolve("a/tarn.lineage");
        byte[] snapshot = Files.readAllBytes(file);
        String original = open("a").issue();
        Files.write(file, snapshot);
        open("a").issue();
        assertFalse(empty().found(open("a")).elect(1).hasIssued(original));
    }

    @Test
    void copyOfDirectoryStaysForeignAfterManyOpens() throws IOException {
        String original = open("original").issue();
        String first = open("copy").issue();
        for (int i = 0; i < Lineage.MAX_ISSUERS; i++) {
            open("copy").issue();
        }
        assertFalse(open("copy").hasIssued(original));
        assertFalse(open("copy").isOfFamily(original));
        assertTrue(open("copy").isOfFamily(first));
    }

    @Test
    void familyOutlastsTheRememberedLeaders() throws IOException {
        String stamp = open("a").issue();
        State old = empty().found(open("a")).elect(Lineage.MAX_ISSUERS + 5).recover();
        assertTrue(old.elect(1).lineage().isOfFamily(stamp));
        assertFalse(old.copy().elect(1).lineage().isOfFamily(stamp));
    }

    /** The founder's entry has the ID 0 or its family, and a recovery has added an entry with the cluster's family. */
    @Test
    void continuesHistoryOfEarlierRelease() {
        long leader = 0x7_0000_0005L;
        long family = 0x7_0000_0000L;
        for (long founder : new long[] {0, family}) {
            String leaders = "0:" + founder + ":4,1:" + leader + ":9,1001:" + family + ":" + Long.MAX_VALUE;
            State old = new State(DatabaseVersion.empty().withCsn(9), 0)
                    .change(catalog -> catalog.withProperty("lineage", leaders), 1001);
            String slot = founder == 0 ? "4-300000001" : "4-700000001";
            for (State upgraded : new State[] {old, old.elect(1), old.recover().elect(1)}) {
                assertTrue(upgraded.hasIssued("9-700000005-1"));
                assertTrue(upgraded.hasIssued(old.issue()));
                assertFalse(upgraded.hasIssued("9-700000003-2"), "a leader of a clone");
                assertTrue(upgraded.lineage().isOfFamily(slot));
                assertFalse(upgraded.lineage().isOfFamily("5-300000001"));
                assertFalse(upgraded.copy().elect(1).lineage().isOfFamily(slot));
            }
        }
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
