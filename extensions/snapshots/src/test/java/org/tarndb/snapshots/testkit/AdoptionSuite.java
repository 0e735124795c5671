package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.Sha256;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Tests tables whose objects and manifest rows disagree: created without the manifest store, bypassed, corrupted or
 * unavailable.
 */
public abstract class AdoptionSuite extends ProtocolSuite {
    @ParameterizedTest
    @MethodSource("configurations")
    void objectStoreLagsByAtMostOneVersion(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            for (int version = 1; version <= 6; version++) {
                int before = version - 1;
                writer.faults().after(Operation.ROW_ADD, "", () -> assertEquals(before, fixture.latestFinal()));
                writer.append("v" + version);
                assertEquals(version, fixture.latestFinal());
            }
            // Recreate the state in which version 6 is claimed but not finalized.
            String staging = naming.stagingPath(6, new UUID(1, 2));
            byte[] content = fixture.objects().get(fixture.finalKey(6));
            fixture.objects().put(fixture.key(staging), content);
            fixture.objects().delete(fixture.finalKey(6));
            ManifestRow row = fixture.row(6).orElseThrow();
            fixture.rows().putIfExists(new ManifestRow(row.base(), 6, staging, content.length, null), row.path());
            assertEquals(5, fixture.latestFinal());
            assertEquals(6, fixture.process("reader").latest());
            assertEquals(6, fixture.latestFinal());
            fixture.rows().delete(row.base(), 6, naming.finalPath(6));
            TestProcess reader = fixture.process("reader of versions");
            assertTrue(reader.log().getManifestLocation(reader.table(), 6).isPresent());
            assertTrue(reader.log().getManifestLocation(reader.table(), 7).isEmpty());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void bypassedStoreBlocksWritersUntilAdoption(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            fixture.objects().put(fixture.finalKey(2), ProtocolFixture.manifest(List.of("one", "bypassed")));
            assertError(ErrorCode.MANIFEST_STORE_BYPASSED, () -> writer.append("two"));
            assertEquals(List.of("one", "bypassed"), fixture.finalIds(2));
            assertEquals(List.of(), fixture.staging());
            assertTrue(fixture.row(2).isEmpty());
            assertError(ErrorCode.MANIFEST_STORE_BYPASSED, fixture.process("reader")::latest);
            assertTrue(writer.log().getManifestLocation(writer.table(), 2).isPresent(), "reading adopts the version");
            assertEquals(3, writer.append("three").version());
            assertEquals(List.of("one", "bypassed", "three"), writer.ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void unregistersRowsWhoseManifestsWereDeleted(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            for (int version = 1; version <= 2; version++) {
                writer.append("commit " + version);
            }
            fixture.objects().delete(fixture.finalKey(1));
            fixture.objects().delete(fixture.finalKey(2));
            writer.log().unregister(writer.table());
            assertEquals(List.of(), writer.log().recordedPaths(writer.table()));
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void readingLatestDoesNotRegisterTable(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.putObjects(12); // as text, 9 sorts after 12
            TestProcess reader = fixture.process("reader");
            assertEquals(12, reader.latest());
            assertEquals(12, reader.ids().size());
            assertEquals(List.of(), fixture.rows().list(fixture.base("a")));
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void writerAdoptsUnregisteredTable(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.putObjects(3);
            TestProcess writer = fixture.process("writer");
            assertEquals(4, writer.append("four").version());
            assertEquals(
                    List.of("v1", "v2", "v3", "four"), fixture.process("reader").ids());
            assertEquals(
                    List.of(3L, 4L),
                    fixture.rows().list(fixture.base("a")).stream()
                            .map(ManifestRow::version)
                            .toList());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void readerAdoptsOlderVersionsOnlyAfterLatest(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.putObjects(3);
            TestProcess reader = fixture.process("reader");
            assertTrue(reader.log().getManifestLocation(reader.table(), 2).isPresent());
            assertTrue(fixture.row(2).isEmpty(), "adopting only version 2 would make it the latest");
            assertEquals(3, reader.latest());
            assertTrue(reader.log().getManifestLocation(reader.table(), 3).isPresent());
            ManifestRow row = fixture.row(3).orElseThrow();
            byte[] content = fixture.objects().get(fixture.finalKey(3));
            assertEquals(
                    new ManifestRow(fixture.base("a"), 3, naming.finalPath(3), content.length, Sha256.of(content)),
                    row);
            assertTrue(reader.log().getManifestLocation(reader.table(), 2).isPresent());
            assertTrue(fixture.row(2).isPresent());
            assertEquals(3, reader.latest());
            assertTrue(reader.log().getManifestLocation(reader.table(), 4).isEmpty());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void failedAdoptionWarnsReaderAndFailsWriter(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.putObjects(1);
            TestProcess reader = fixture.process("reader");
            reader.faults().fail(Operation.ROW_ADD, "", 1);
            assertTrue(reader.log().getManifestLocation(reader.table(), 1).isPresent());
            assertEquals(1, reader.warnings().size());
            TestProcess writer = fixture.process("writer");
            writer.faults().fail(Operation.ROW_ADD, "@1", 1);
            assertError(ErrorCode.MANIFEST_STORE_FAILED, () -> writer.append("two"));
            assertEquals(2, writer.append("two").version());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void fallsBackToAlternativeSchemeButNotOlderVersion(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            writer.append("two");
            byte[] content = fixture.objects().get(fixture.finalKey(2));
            fixture.objects().delete(fixture.finalKey(2));
            assertError(ErrorCode.SNAPSHOT_NOT_FOUND, writer::latest);
            assertError(ErrorCode.SNAPSHOT_NOT_FOUND, () -> writer.log().getManifestLocation(writer.table(), 2));
            if (naming.alternatives().size() > 1) {
                String other = naming.alternatives().get(1).finalPath(2);
                fixture.objects().put(fixture.key(other), content);
                assertEquals(
                        other,
                        writer.log()
                                .getLatestManifestLocation(writer.table())
                                .orElseThrow()
                                .path());
                assertEquals(3, writer.append("three").version());
                assertEquals(List.of("one", "two", "three"), writer.ids());
            }
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void detectsSizeMismatch(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess process = fixture.process("process");
            process.append("one");
            ManifestRow row = fixture.row(1).orElseThrow();
            ManifestRow mismatched = new ManifestRow(row.base(), 1, row.path(), row.sizeBytes() + 1, row.sha256());
            assertTrue(fixture.rows().putIfExists(mismatched, row.path()));
            TarnException e = assertThrows(TarnException.class, process::latest);
            assertEquals(ErrorCode.SNAPSHOT_CORRUPTED, e.code());
            assertTrue(String.valueOf(e.getMessage()).contains("manifest size mismatch"), e::toString);
            assertError(ErrorCode.SNAPSHOT_CORRUPTED, () -> process.append("two"));
            ManifestRow unknown = new ManifestRow(row.base(), 1, row.path(), -1, null);
            assertTrue(fixture.rows().putIfExists(unknown, row.path()));
            assertEquals(
                    row.sizeBytes(),
                    process.log()
                            .getLatestManifestLocation(process.table())
                            .orElseThrow()
                            .sizeBytes(),
                    "an unknown size is taken from the object");
            assertEquals(2, process.append("two").version());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void detectsHashMismatchOnRead(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess process = fixture.process("process");
            process.append("one");
            fixture.objects().put(fixture.finalKey(1), ProtocolFixture.manifest(List.of("eno")));
            assertEquals(1, process.latest());
            assertError(ErrorCode.SNAPSHOT_CORRUPTED, process::ids);
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void doesNotFinalizeCorruptedStagingObject(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess victim = fixture.process("victim");
            victim.faults().fail(Operation.PUT_IF_ABSENT, "", ScriptedFaults.ALWAYS);
            assertError(ErrorCode.PUBLICATION_OUTCOME_UNKNOWN, () -> victim.append("one"));
            fixture.objects().put(fixture.key(fixture.staging().get(0)), ProtocolFixture.manifest(List.of("eno")));
            assertError(
                    ErrorCode.SNAPSHOT_CORRUPTED,
                    () -> fixture.process("reader").latest());
            assertEquals(0, fixture.latestFinal());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void ignoresUnclaimedStagingObjects(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.objects()
                    .put(fixture.key(naming.stagingPath(9, new UUID(3, 4))), ProtocolFixture.manifest(List.of("x")));
            TestProcess process = fixture.process("process");
            assertEquals(0, process.latest());
            assertEquals(List.of(), process.log().versions(process.table()));
            fixture.putObjects(1);
            assertEquals(1, process.latest());
            assertTrue(process.log().getManifestLocation(process.table(), 9).isEmpty());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void outageIsErrorRatherThanMissingTable(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            for (boolean withRows : new boolean[] {false, true}) {
                if (withRows) {
                    fixture.process("writer").append("two");
                } else {
                    fixture.putObjects(1);
                }
                int calls = 0;
                while (true) {
                    TestProcess reader = fixture.process("reader");
                    reader.faults().crashAt(calls, false);
                    try {
                        assertEquals(withRows ? 2 : 1, reader.latest());
                        break;
                    } catch (SimulatedCrash e) {
                        assertOutageIsAnError(fixture, calls++);
                    }
                }
                assertTrue(calls >= 2);
            }
        });
    }

    private static void assertOutageIsAnError(ProtocolFixture fixture, int call) {
        TestProcess reader = fixture.process("reader");
        for (Operation operation : Operation.values()) {
            reader.faults().before(operation, "", ScriptedFaults.ALWAYS, () -> {
                if (reader.faults().calls().size() > call) {
                    throw new IOException("outage");
                }
            });
        }
        ErrorCode code = assertThrows(TarnException.class, reader::latest).code();
        assertTrue(Set.of(ErrorCode.OBJECT_STORE_FAILED, ErrorCode.MANIFEST_STORE_FAILED)
                .contains(code));
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void rejectsTableOfDifferentFormat(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            ManifestRow row = fixture.row(1).orElseThrow();
            ManifestNaming other =
                    naming == ManifestNaming.ICEBERG_PATHS ? ManifestNaming.LANCE_V2 : ManifestNaming.ICEBERG_PATHS;
            ManifestTable otherTable =
                    new ManifestTable(fixture.base("a"), fixture.objects(), fixture.prefix("a"), other);
            for (String path : List.of(row.path(), naming.stagingPath(1, new UUID(1, 2)))) {
                fixture.objects().put(fixture.key(path), fixture.objects().get(fixture.finalKey(1)));
                fixture.rows()
                        .putIfExists(
                                new ManifestRow(row.base(), 1, path, row.sizeBytes(), row.sha256()),
                                fixture.row(1).orElseThrow().path());
                List<String> paths = fixture.paths();
                ManifestLog log = fixture.process("other format").log();
                assertError(ErrorCode.OBJECT_NOT_IN_STATE, () -> log.getLatestManifestLocation(otherTable));
                assertError(ErrorCode.OBJECT_NOT_IN_STATE, () -> log.getManifestLocation(otherTable, 1));
                ManifestDraft draft = ManifestDraft.next(otherTable, null, ProtocolFixture.manifest(List.of("other")));
                assertError(ErrorCode.OBJECT_NOT_IN_STATE, () -> log.put(List.of(draft), Cancellation.never()));
                assertEquals(paths, fixture.paths());
            }
        });
    }
}
