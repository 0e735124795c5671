package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.PutResult;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Tests dropping, recreating and unregistering tables, deleting versions, detached versions and multi-table commits.
 */
public abstract class TableLifecycleSuite extends ProtocolSuite {
    @ParameterizedTest
    @MethodSource("configurations")
    void recreatedTableRejectsStaleWriter(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess old = fixture.process("old");
            old.append("old one");
            old.append("old two");
            ManifestDraft late = old.draft("late");
            old.log().delete(old.table());
            old.log().delete(old.table());
            assertEquals(List.of(), fixture.paths());
            assertEquals(List.of(), fixture.rows().list(fixture.base("a")));
            assertEquals(0, old.latest());
            assertError(ErrorCode.PUBLICATION_TARGET_REPLACED, () -> old.put(late));
            TestProcess creator = fixture.process("recreated");
            assertEquals(1, creator.append("new one").version());
            assertError(ErrorCode.PUBLICATION_TARGET_REPLACED, () -> old.put(late));
            creator.append("new two"); // same size as the old manifest
            assertRejectedAsReplaced(old, late);
            assertEquals(List.of("new one", "new two"), creator.ids());
            assertEquals(List.of(), fixture.staging());
        });
    }

    /** Asserts rejection of a draft whose predecessor has the right version number but different content. */
    private static void assertRejectedAsReplaced(TestProcess old, ManifestDraft late) {
        assertNotEquals(null, late.predecessor());
        assertError(ErrorCode.PUBLICATION_TARGET_REPLACED, () -> old.put(late));
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void rejectsWriterWhenTableIsRecreatedBeforeClaim(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess old = fixture.process("old");
            old.append("old one");
            old.faults().before(Operation.ROW_ADD, "", 1, () -> {
                TestProcess other = fixture.process("other");
                other.log().delete(other.table());
                other.append("new one");
            });
            assertError(ErrorCode.PUBLICATION_TARGET_REPLACED, () -> old.append("late"));
            assertEquals(List.of("new one"), old.ids());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void claimOfExpiredVersionConflicts(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess late = fixture.process("late");
            late.append("one");
            late.faults().before(Operation.ROW_ADD, "", 1, () -> {
                TestProcess other = fixture.process("other");
                other.append("two");
                other.append("three");
                other.log().deleteVersion(other.table(), 2); // version 1 stays, as if tagged
            });
            assertEquals(4, late.append("four").version());
            assertEquals(List.of("one", "two", "three", "four"), late.ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void interruptedDropNeverExposesOlderVersion(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            for (int call = 0; ; call++) {
                TestProcess writer = fixture.process("writer");
                writer.append("one");
                writer.append("two");
                TestProcess dropper = fixture.process("dropper");
                dropper.faults().crashAt(call, true);
                boolean completed = tryDrop(dropper);
                try {
                    assertTrue(Set.of(0L, 2L).contains(fixture.process("reader").latest()));
                } catch (TarnException e) {
                    assertEquals(ErrorCode.SNAPSHOT_NOT_FOUND, e.code());
                }
                writer.log().delete(writer.table());
                assertEquals(List.of(), fixture.paths());
                assertEquals(0, writer.latest());
                if (completed) {
                    return;
                }
            }
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void unregisterPreservesHistoryAcrossCrashes(StorePair stores, ManifestNaming naming) throws Exception {
        for (boolean pending : List.of(false, true)) {
            withFixture(stores, naming, fixture -> {
                List<String> expected = new ArrayList<>();
                for (int call = 0; ; call++) {
                    publish(fixture, expected, pending);
                    TestProcess process = fixture.process("unregistering");
                    process.faults().crashAt(call, call % 2 == 0);
                    boolean completed = tryUnregister(process);
                    String context = "call " + call + (pending ? ", pending" : "");
                    assertEquals(expected, fixture.process("reader").ids(), context);
                    assertEquals(expected.size(), fixture.process("reader").latest(), context);
                    if (completed) {
                        assertEquals(List.of(), fixture.rows().list(fixture.base("a")), context);
                    }
                    TestProcess retry = fixture.process("again");
                    retry.log().unregister(retry.table());
                    assertEquals(List.of(), fixture.rows().list(fixture.base("a")), context);
                    assertEquals(expected.size(), fixture.latestFinal(), context);
                    assertEquals(expected, fixture.finalIds(expected.size()), context);
                    if (completed) {
                        assertTrue(call >= 4, "steps");
                        return;
                    }
                }
            });
        }
    }

    /** Adds a version. If {@code pending} is set, the writer crashes after its claim. */
    private static void publish(ProtocolFixture fixture, List<String> expected, boolean pending) {
        String id = "version " + (expected.size() + 1);
        TestProcess writer = fixture.process("writer");
        if (pending) {
            writer.faults().before(Operation.PUT_IF_ABSENT, "", 1, () -> {
                throw new SimulatedCrash("before the final write");
            });
            assertThrows(SimulatedCrash.class, () -> writer.append(id));
        } else {
            assertEquals(expected.size() + 1, writer.append(id).version());
        }
        expected.add(id);
    }

    private static boolean tryUnregister(TestProcess process) {
        try {
            process.log().unregister(process.table());
            return true;
        } catch (SimulatedCrash e) {
            return false;
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void unregisterPreservesHistoryAcrossStoreFailures(StorePair stores, ManifestNaming naming) throws Exception {
        for (Operation operation : List.of(Operation.ROW_DELETE, Operation.ROW_LIST, Operation.ROW_GET)) {
            withFixture(stores, naming, fixture -> {
                List<String> expected = new ArrayList<>();
                publish(fixture, expected, false);
                publish(fixture, expected, true);
                TestProcess process = fixture.process("unregistering");
                process.faults().fail(operation, "", 1);
                assertError(ErrorCode.MANIFEST_STORE_FAILED, () -> process.log().unregister(process.table()));
                assertEquals(expected, fixture.process("reader").ids());
                process.faults().loseResponse(operation, "", 1);
                assertError(ErrorCode.MANIFEST_STORE_FAILED, () -> process.log().unregister(process.table()));
                assertEquals(expected, fixture.process("reader").ids());
                process.log().unregister(process.table());
                assertEquals(List.of(), fixture.rows().list(fixture.base("a")));
                assertEquals(expected, fixture.process("reader").ids());
                assertEquals(3, fixture.process("writer").append("three").version());
            });
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void unregisterPreservesConcurrentClaim(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            List<String> expected = new ArrayList<>();
            publish(fixture, expected, false);
            TestProcess process = fixture.process("unregistering");
            process.faults().before(Operation.ROW_DELETE, "", 1, () -> publish(fixture, expected, true));
            process.log().unregister(process.table());
            assertEquals(expected, fixture.process("reader").ids());
            assertEquals(List.of("version 1", "version 2"), expected);
            assertEquals(3, fixture.process("writer").append("three").version());
        });
    }

    private static boolean tryDrop(TestProcess dropper) {
        try {
            dropper.log().delete(dropper.table());
            return true;
        } catch (SimulatedCrash e) {
            return false;
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void rejectsDeletingLatestVersion(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess process = fixture.process("process");
            process.append("one");
            assertThrows(IllegalArgumentException.class, () -> process.log().deleteVersion(process.table(), 1));
            process.append("two");
            process.log().deleteVersion(process.table(), 1);
            process.log().deleteVersion(process.table(), 1);
            assertTrue(process.log().getManifestLocation(process.table(), 1).isEmpty());
            assertFalse(fixture.row(1).isPresent());
            assertEquals(List.of(2L), process.log().versions(process.table()));
            assertEquals(3, process.append("three").version());
        });
    }

    @ParameterizedTest
    @MethodSource("lanceConfigurations")
    void detachedVersionsDoNotAffectSequence(StorePair stores, ManifestNaming naming) throws Exception {

        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            long version = Long.MIN_VALUE + 77;
            ManifestDraft draft =
                    ManifestDraft.detached(writer.table(), version, ProtocolFixture.manifest(List.of("beside")));
            writer.faults().loseResponse(Operation.ROW_ADD, "", 1);
            PutResult.Undecided undecided = assertInstanceOf(PutResult.Undecided.class, writer.put(draft));
            assertInstanceOf(PutResult.Committed.class, writer.verify(draft, undecided));
            assertEquals(0, writer.latest());
            assertInstanceOf(
                    PutResult.Conflict.class,
                    writer.put(ManifestDraft.detached(
                            writer.table(), version, ProtocolFixture.manifest(List.of("another")))));
            assertEquals(1, writer.append("one").version());
            ManifestLocation found = fixture.process("reader")
                    .log()
                    .getManifestLocation(writer.table(), version)
                    .orElseThrow();
            assertEquals("_versions/d" + Long.toUnsignedString(version) + ".manifest", found.path());
            assertEquals(List.of(1L), writer.log().versions(writer.table()));
            writer.log().delete(writer.table());
            assertEquals(List.of(), fixture.paths());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void multiTableCommitIsAtomic(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            assertTrue(fixture.rows().maxTables() > 1);
            TestProcess writer = fixture.process("writer");
            assertEquals(2, writer.appendToBoth("one").size());
            fixture.process("other").append("a alone");
            List<ManifestLocation> locations = writer.appendToBoth("two");
            assertEquals(3, locations.get(0).version());
            assertEquals(2, locations.get(1).version());
            writer.faults()
                    .before(
                            Operation.ROW_ADD,
                            "",
                            1,
                            () -> fixture.process("faster").appendToBoth("three"));
            writer.appendToBoth("four");
            assertEquals(List.of("one", "a alone", "two", "three", "four"), writer.ids());
            assertEquals(List.of("one", "two", "three", "four"), idsOfB(fixture));
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void multiTableCommitIsAtomicAcrossCrashes(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            assertTrue(fixture.rows().maxTables() > 1);
            fixture.process("creator").appendToBoth("first");
            for (int call = 0; ; call++) {
                TestProcess victim = fixture.process("victim");
                victim.faults().crashAt(call, call % 2 == 0);
                boolean completed = false;
                try {
                    victim.appendToBoth("call " + call);
                    completed = true;
                } catch (SimulatedCrash e) {
                    // Expected. The state is verified below.
                }
                assertEquals(fixture.process("reader").ids(), idsOfB(fixture), "call " + call);
                if (completed) {
                    assertTrue(call > 20, "steps");
                    return;
                }
            }
        });
    }

    private static List<String> idsOfB(ProtocolFixture fixture) {
        TestProcess reader = fixture.process("reader of b");
        ManifestLocation location =
                reader.log().getLatestManifestLocation(reader.table("b")).orElseThrow();
        return ProtocolFixture.ids(
                reader.log().read(reader.table("b"), location).content());
    }
}
