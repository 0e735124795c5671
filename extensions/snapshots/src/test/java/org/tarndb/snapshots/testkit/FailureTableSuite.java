package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ProtocolListener.Step;
import org.tarndb.snapshots.manifest.PutResult;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.error.ErrorCode;

/**
 * Tests a failure at each commit step: staging, claim, final write, row update, staging deletion and hint. See the
 * failure table in docs/internals/manifest-protocol.md.
 */
public abstract class FailureTableSuite extends ProtocolSuite {
    /** A substring of every staging path and of no final path. */
    private static final String STAGING = "-";

    @ParameterizedTest
    @MethodSource("configurations")
    void successfulCommitLeavesOnlyManifests(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            assertEquals(naming.finalPath(1), writer.append("one").path());
            assertEquals(2, writer.append("two").version());
            assertEquals(List.of("one", "two"), fixture.process("reader").ids());
            assertEquals(List.of("one"), fixture.finalIds(1));
            assertEquals(naming.finalPath(2), fixture.row(2).orElseThrow().path());
            assertEquals(naming.hintPath().isPresent() ? 3 : 2, fixture.paths().size());
            assertEquals(List.of(), writer.warnings());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void stagingFailureIsDefinite(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            writer.faults().fail(Operation.PUT, STAGING, 1);
            assertError(ErrorCode.OBJECT_STORE_FAILED, () -> writer.append("two"));
            assertEquals(1, writer.latest());
            assertEquals(List.of(), fixture.staging());
            assertEquals(2, writer.append("three").version());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void lostStagingResponseLeavesOnlyOrphan(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().loseResponse(Operation.PUT, STAGING, 1);
            assertError(ErrorCode.OBJECT_STORE_FAILED, () -> writer.append("one"));
            assertEquals(1, fixture.staging().size());
            assertEquals(0, writer.latest());
            assertTrue(fixture.row(1).isEmpty());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void losingClaimConflictsAndCleansUp(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess loser = fixture.process("loser");
            ManifestDraft draft = loser.draft("loser");
            loser.faults()
                    .before(
                            Operation.ROW_ADD,
                            "",
                            1,
                            () -> fixture.process("winner").append("winner"));
            PutResult.Conflict conflict = assertInstanceOf(PutResult.Conflict.class, loser.put(draft));
            assertEquals(1, conflict.version());
            assertEquals(List.of(), fixture.staging());
            assertEquals(List.of("winner"), fixture.finalIds(1));
            assertEquals(0, loser.faults().count(Operation.PUT_IF_ABSENT), "a loser touches no final path");
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void claimConflictsWithPendingVersion(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess winner = fixture.process("winner");
            winner.faults().fail(Operation.PUT_IF_ABSENT, "", ScriptedFaults.ALWAYS);
            TestProcess loser = fixture.process("loser");
            loser.faults()
                    .before(
                            Operation.ROW_ADD,
                            "@1",
                            1,
                            () -> assertInstanceOf(PutResult.Undecided.class, winner.put(winner.draft("winner"))));
            assertEquals(2, loser.append("loser").version());
            assertEquals(List.of("winner", "loser"), loser.ids());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void rejectedClaimIsDefiniteAndCleansUp(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().reject(Operation.ROW_ADD, "", 1);
            assertError(ErrorCode.MANIFEST_STORE_FAILED, () -> writer.append("one"));
            assertEquals(List.of(), fixture.staging());
            assertEquals(0, writer.latest());
            assertEquals(1, writer.append("two").version());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void ambiguousClaimFailureKeepsStagingObject(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().fail(Operation.ROW_ADD, "", 1);
            assertError(ErrorCode.PUBLICATION_OUTCOME_UNKNOWN, () -> writer.append("one"));
            assertEquals(1, fixture.staging().size());
            assertEquals(0, writer.faults().count(Operation.DELETE));
            assertEquals(0, writer.latest());
            assertEquals(1, writer.append("two").version());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void unverifiableClaimIsVisibleToLaterReaders(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().loseResponse(Operation.ROW_ADD, "", 1);
            writer.faults().fail(Operation.ROW_GET, "", ScriptedFaults.ALWAYS);
            assertError(ErrorCode.PUBLICATION_OUTCOME_UNKNOWN, () -> writer.append("one"));
            assertEquals(0, writer.faults().count(Operation.DELETE));
            assertEquals(List.of("one"), fixture.process("reader").ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void lostClaimResponseCommitsExactlyOnce(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            ManifestDraft draft = writer.draft("one");
            writer.faults().loseResponse(Operation.ROW_ADD, "", 1);
            PutResult.Undecided undecided = assertInstanceOf(PutResult.Undecided.class, writer.put(draft));
            assertEquals(fixture.staging().get(0), fixture.row(1).orElseThrow().path());
            assertInstanceOf(PutResult.Committed.class, writer.verify(draft, undecided));
            assertEquals(List.of("one"), fixture.finalIds(1));
            assertEquals(List.of(), fixture.staging());
            writer.faults().loseResponse(Operation.ROW_ADD, "", 1);
            assertEquals(2, writer.append("two").version());
            assertEquals(List.of("one", "two"), writer.ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void lostClaimResponseSucceedsAfterReaderFinalizes(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults()
                    .after(
                            Operation.ROW_ADD,
                            "",
                            () -> assertEquals(
                                    1, fixture.process("finalizing reader").latest()));
            writer.faults().loseResponse(Operation.ROW_ADD, "", 1);
            assertEquals(1, writer.append("one").version());
            assertEquals(List.of("one"), writer.ids());
            assertEquals(0, writer.faults().count(Operation.DELETE), "the reader cleaned up");
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void lostClaimResponseSucceedsAfterLaterCommit(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults()
                    .after(Operation.ROW_ADD, "", () -> fixture.process("other").append("two"));
            writer.faults().loseResponse(Operation.ROW_ADD, "", 1);
            assertEquals(1, writer.append("one").version());
            assertEquals(List.of("one", "two"), writer.ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void readerFinalizesClaimOfCrashedWriter(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            crashAfterClaim(fixture);
            assertFalse(fixture.isFinal(1));
            assertEquals(List.of("one"), fixture.process("reader").ids());
            assertTrue(fixture.isFinal(1));
            assertEquals(naming.finalPath(1), fixture.row(1).orElseThrow().path());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void writerFinalizesClaimOfCrashedWriter(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            crashAfterClaim(fixture);
            assertEquals(2, fixture.process("writer").append("two").version());
            assertEquals(List.of("one"), fixture.finalIds(1));
            assertEquals(List.of("one", "two"), fixture.finalIds(2));
            assertEquals(List.of(), fixture.staging());
        });
    }

    private static void crashAfterClaim(ProtocolFixture fixture) {
        TestProcess victim = fixture.process("victim");
        victim.faults().after(Operation.ROW_ADD, "", () -> {
            throw new SimulatedCrash("after the claim");
        });
        assertThrows(SimulatedCrash.class, () -> victim.append("one"));
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void verificationCompletesFailedFinalWrite(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            ManifestDraft draft = writer.draft("one");
            writer.faults().fail(Operation.PUT_IF_ABSENT, "", 1);
            PutResult.Undecided undecided = assertInstanceOf(PutResult.Undecided.class, writer.put(draft));
            assertEquals(1, fixture.staging().size());
            assertFalse(fixture.isFinal(1));
            assertInstanceOf(PutResult.Committed.class, writer.verify(draft, undecided));
            assertEquals(List.of("one"), writer.ids());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void lostFinalWriteResponseCommitsExactlyOnce(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().loseResponse(Operation.PUT_IF_ABSENT, "", 1);
            assertEquals(1, writer.append("one").version());
            assertEquals(List.of("one"), writer.ids());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void readerFailsRatherThanReturningOlderVersion(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.process("writer").append("zero");
            crashAfterClaim(fixture);
            TestProcess reader = fixture.process("reader");
            reader.faults().fail(Operation.PUT_IF_ABSENT, "", 1);
            assertError(ErrorCode.OBJECT_STORE_FAILED, reader::latest);
            assertEquals(List.of("zero", "one"), reader.ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void repairsRowWhenOnlyFinalManifestExists(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            crashAfterClaim(fixture);
            moveStaging(fixture, "one");
            assertEquals(List.of("one"), fixture.process("reader").ids());
            assertEquals(naming.finalPath(1), fixture.row(1).orElseThrow().path(), "the row is repaired");
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void finalManifestWithWrongSizeIsCorruption(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            crashAfterClaim(fixture);
            moveStaging(fixture, "other");
            assertError(
                    ErrorCode.SNAPSHOT_CORRUPTED,
                    () -> fixture.process("reader").latest());
            assertError(
                    ErrorCode.SNAPSHOT_CORRUPTED,
                    () -> fixture.process("writer").append("two"));
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void missingStagingAndFinalManifestIsNotFound(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.process("writer").append("zero");
            crashAfterClaim(fixture);
            fixture.objects().delete(fixture.key(fixture.staging().get(0)));
            assertError(
                    ErrorCode.SNAPSHOT_NOT_FOUND,
                    () -> fixture.process("reader").latest());
            assertError(
                    ErrorCode.SNAPSHOT_NOT_FOUND,
                    () -> fixture.process("writer").append("two"));
        });
    }

    private static void moveStaging(ProtocolFixture fixture, String id) throws Exception {
        fixture.objects().delete(fixture.key(fixture.staging().get(0)));
        fixture.objects().put(fixture.finalKey(1), ProtocolFixture.manifest(List.of(id)));
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void readerToleratesConcurrentFinalization(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            crashAfterClaim(fixture);
            TestProcess reader = fixture.process("reader");
            reader.faults()
                    .before(
                            Operation.GET,
                            STAGING,
                            1,
                            () -> fixture.process("finalizing reader").latest());
            assertEquals(1, reader.latest());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void differentContentAtFinalPathIsCorruption(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            for (String foreignId : List.of("longer content", "eno")) {
                TestProcess writer = fixture.process("writer");
                writer.faults()
                        .after(
                                Operation.ROW_ADD,
                                "",
                                () -> fixture.objects()
                                        .put(fixture.finalKey(1), ProtocolFixture.manifest(List.of(foreignId))));
                assertError(ErrorCode.SNAPSHOT_CORRUPTED, () -> writer.append("one"));
                assertError(
                        ErrorCode.SNAPSHOT_CORRUPTED,
                        () -> fixture.process("reader").ids());
                assertEquals(0, writer.faults().count(Operation.DELETE));
                writer.log().delete(writer.table());
            }
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void rowUpdateFailureIsWarning(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().fail(Operation.ROW_REPLACE, "", 1);
            assertEquals(naming.finalPath(1), writer.append("one").path());
            assertEquals(List.of(Step.UPDATE_ROW), writer.warnings());
            assertEquals(fixture.staging().get(0), fixture.row(1).orElseThrow().path(), "staging is kept");
            assertEquals(List.of("one"), fixture.process("reader").ids());
            assertEquals(naming.finalPath(1), fixture.row(1).orElseThrow().path());
            assertEquals(List.of(), fixture.staging());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void lostRowUpdateResponseKeepsStagingObject(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().loseResponse(Operation.ROW_REPLACE, "", 1);
            writer.append("one");
            assertEquals(List.of(Step.UPDATE_ROW), writer.warnings());
            assertEquals(1, fixture.staging().size());
            assertEquals(2, fixture.process("other").append("two").version());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void stagingDeletionFailureIsWarning(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults().fail(Operation.DELETE, STAGING, 1);
            assertEquals(1, writer.append("one").version());
            assertEquals(List.of(Step.DELETE_STAGING), writer.warnings());
            assertEquals(1, fixture.staging().size());
            assertEquals(List.of("one"), fixture.process("reader").ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void toleratesAlreadyDeletedStagingObject(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults()
                    .before(
                            Operation.DELETE,
                            STAGING,
                            1,
                            () -> fixture.objects()
                                    .delete(fixture.key(fixture.staging().get(0))));
            assertEquals(1, writer.append("one").version());
            assertEquals(List.of(), writer.warnings());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void hintFailureIsWarning(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            writer.faults().fail(Operation.PUT, "version-hint.text", 1);
            assertEquals(2, writer.append("two").version());
            assertEquals(naming.hintPath().isPresent() ? List.of(Step.WRITE_HINT) : List.of(), writer.warnings());
            assertEquals(List.of("one", "two"), fixture.process("reader").ids());
        });
    }
}
