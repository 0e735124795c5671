package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.manifest.PutResult;
import org.tarndb.snapshots.manifest.Sha256;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Interleavings;

/** Tests interleaved processes and lost or stale store responses. */
public abstract class ProtocolScenarioSuite extends ProtocolSuite {
    @ParameterizedTest
    @MethodSource("configurations")
    void readerFinalizesBeforeWriterUpdatesRow(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.faults()
                    .before(
                            Operation.ROW_REPLACE,
                            "",
                            1,
                            () -> assertEquals(1, fixture.process("reader").latest()));
            ManifestLocation location = writer.append("one");
            assertEquals(
                    fixture.objects().head(fixture.finalKey(1)).orElseThrow().eTag(), location.eTag());
            assertEquals(List.of("one"), fixture.finalIds(1));
            assertEquals(naming.finalPath(1), fixture.row(1).orElseThrow().path());
            assertEquals(List.of(), fixture.staging());
            assertEquals(List.of(), writer.warnings());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void toleratesChangedETag(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            fixture.objects().put(fixture.finalKey(1), ProtocolFixture.manifest(List.of("one")));
            ManifestLocation again = fixture.process("reader")
                    .log()
                    .getManifestLocation(writer.table(), 1)
                    .orElseThrow();
            assertEquals(
                    fixture.objects().head(fixture.finalKey(1)).orElseThrow().eTag(), again.eTag());
            assertEquals(2, writer.append("two").version());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void concurrentWritersLoseNoCommits(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.realProcess("creator").append("0");
            List<Interleavings.Action> writers = new ArrayList<>();
            for (int i = 1; i <= 5; i++) {
                TestProcess writer = fixture.realProcess("writer " + i);
                String id = String.valueOf(i);
                writers.add(() -> writer.append(id));
            }
            Interleavings.inParallel(writers.toArray(Interleavings.Action[]::new));
            TestProcess reader = fixture.process("reader");
            assertEquals(6, reader.latest());
            assertEquals(Set.of("0", "1", "2", "3", "4", "5"), new HashSet<>(reader.ids()));
            assertEquals(6, reader.ids().size());
            for (long version = 1; version <= 6; version++) {
                assertEquals(reader.ids().subList(0, (int) version), fixture.finalIds(version));
            }
            assertEquals(List.of(), fixture.staging());
            assertEquals(naming.hintPath().isPresent() ? 7 : 6, fixture.paths().size());
        });
    }

    /** Guards the request count, because object stores charge per request. */
    @ParameterizedTest
    @MethodSource("configurations")
    void commitUsesFixedNumberOfCalls(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.process("creator").append("one");
            TestProcess writer = fixture.process("writer");
            writer.append("two");
            int hint = naming.hintPath().isPresent() ? 1 : 0;
            int schemes = naming.alternatives().size(); // one HEAD per naming scheme
            assertEquals(1 + hint, writer.faults().count(Operation.PUT));
            assertEquals(1, writer.faults().count(Operation.PUT_IF_ABSENT));
            assertEquals(1, writer.faults().count(Operation.DELETE));
            assertEquals(1, writer.faults().count(Operation.GET));
            assertEquals(3 + schemes, writer.faults().count(Operation.HEAD));
            assertEquals(1, writer.faults().count(Operation.LIST));
            assertEquals(1, writer.faults().count(Operation.ROW_ADD));
            assertEquals(1, writer.faults().count(Operation.ROW_REPLACE));
            TestProcess reader = fixture.process("reader");
            reader.ids();
            assertEquals(
                    List.of(Operation.LIST, Operation.ROW_LATEST, Operation.HEAD, Operation.GET),
                    reader.faults().calls().stream().map(StoreCall::operation).toList());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void recognizesOwnClaimReportedAsDuplicate(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            for (boolean finalized : new boolean[] {false, true}) {
                TestProcess writer = fixture.process("writer");
                // Simulate a client retry: the first request succeeds and the second finds its row.
                writer.faults().before(Operation.ROW_ADD, "", 1, () -> {
                    ManifestRow row = pendingRow(fixture, finalized ? 2 : 1);
                    assertTrue(fixture.rows().putIfNotExists(List.of(ManifestClaim.of(row))));
                    if (finalized) {
                        fixture.process("finalizing reader").latest();
                    }
                });
                writer.append(finalized ? "two" : "one");
            }
            assertEquals(List.of("one", "two"), fixture.process("reader").ids());
            assertEquals(List.of(), fixture.staging());
        });
    }

    private static ManifestRow pendingRow(ProtocolFixture fixture, long version) throws IOException {
        String path = fixture.staging().get(0);
        byte[] content = fixture.objects().get(fixture.key(path));
        return new ManifestRow(fixture.base("a"), version, path, content.length, Sha256.of(content));
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void unknownOutcomeDeletesNothing(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            writer.append("one");
            long deletions = writer.faults().count(Operation.DELETE);
            writer.faults().after(Operation.ROW_ADD, "", () -> {
                for (Operation operation : Operation.values()) {
                    writer.faults().fail(operation, "", ScriptedFaults.ALWAYS);
                }
            });
            assertError(ErrorCode.PUBLICATION_OUTCOME_UNKNOWN, () -> writer.append("two"));
            assertEquals(deletions, writer.faults().count(Operation.DELETE));
            assertEquals(List.of("one", "two"), fixture.process("later").ids());
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void verificationFindsDelayedClaim(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            TestProcess writer = fixture.process("writer");
            ManifestDraft draft = writer.draft("one");
            writer.faults().fail(Operation.ROW_ADD, "", 1);
            PutResult.Undecided undecided = assertInstanceOf(PutResult.Undecided.class, writer.put(draft));
            ManifestRow late = pendingRow(fixture, 1);
            List<StoreCall> reads = new ArrayList<>();
            writer.faults().before(Operation.ROW_GET, "@1", ScriptedFaults.ALWAYS, () -> {
                reads.add(new StoreCall(Operation.ROW_GET, "@1"));
                if (reads.size() == 3) { // the delayed claim finally arrives
                    fixture.rows().putIfNotExists(List.of(ManifestClaim.of(late)));
                }
            });
            assertInstanceOf(PutResult.Committed.class, writer.verify(draft, undecided));
            assertEquals(3, reads.size());
            assertEquals(List.of("one"), fixture.finalIds(1));
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void staleLatestRowEndsRetries(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            fixture.process("creator").append("one");
            TestProcess writer = fixture.process("writer");
            List<Integer> attempts = new ArrayList<>();
            TestProcess stuck =
                    new TestProcess(fixture, "stuck", writer.env(), rows -> new StaleLatest(rows, writer.faults()));
            writer.faults().before(Operation.ROW_ADD, "", ScriptedFaults.ALWAYS, () -> attempts.add(1));
            writer.faults()
                    .before(
                            Operation.ROW_ADD,
                            "",
                            1,
                            () -> fixture.process("other").append("two"));
            assertError(ErrorCode.MANIFEST_STORE_BYPASSED, () -> stuck.append("three"));
            assertEquals(1, attempts.size());
        });
    }

    /** A store that keeps returning the first latest row that it read. */
    private static final class StaleLatest extends FaultyManifestStore {
        private Optional<ManifestRow> first = Optional.empty();

        StaleLatest(ExternalManifestStore rows, StoreFaults faults) {
            super(rows, faults);
        }

        @Override
        public Optional<ManifestRow> getLatestVersion(String base) throws IOException {
            if (first.isEmpty()) {
                first = super.getLatestVersion(base);
            }
            return first;
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void cancellationAtAnyStepIsAtomic(StorePair stores, ManifestNaming naming) throws Exception {
        withFixture(stores, naming, fixture -> {
            int committed = 0;
            int canceled = 0;
            TestProcess counting = fixture.process("counting");
            counting.append("first");
            int steps = counting.faults().calls().size() + 1;
            for (int step = 0; step < steps; step++) {
                TestProcess writer = fixture.process("writer");
                Cancellation cancellation = new Cancellation();
                cancelAt(writer, step, cancellation);
                long before = fixture.process("reader").latest();
                try {
                    writer.append("step " + step, cancellation);
                    committed++;
                    assertEquals(before + 1, fixture.process("reader").latest());
                } catch (TarnException e) {
                    assertEquals(ErrorCode.QUERY_CANCELED, e.code());
                    canceled++;
                    assertEquals(before, fixture.process("reader").latest());
                }
                assertEquals(List.of(), fixture.staging());
            }
            assertTrue(committed > 0 && canceled > 0, committed + " and " + canceled);
        });
    }

    private static void cancelAt(TestProcess process, int step, Cancellation cancellation) {
        for (Operation operation : Operation.values()) {
            process.faults().before(operation, "", ScriptedFaults.ALWAYS, () -> {
                if (process.faults().calls().size() == step + 1) {
                    cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "canceled by test"));
                }
            });
        }
    }
}
