package org.tarndb.snapshots.publication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.publication.PublicationWorker.Backoff;
import org.tarndb.snapshots.publication.Publisher.RunHistory;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.PublicationService.Source;
import org.tarndb.txn.snapshot.PublicationStatus;
import org.tarndb.txn.snapshot.PublishPhase;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;

/** Tests publication scheduling with a virtual clock and a scripted backend. */
class PublicationSchedulerTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "t"))
            .columns(List.of(new ColumnDef("x", SqlType.INTEGER, false, null)))
            .build();

    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final Env env = new Env(FileSystem.local(), scheduler, scheduler, scheduler, () -> 0);
    private final ScriptedBackend backend = new ScriptedBackend();
    private DatabaseVersion version = DatabaseVersion.empty()
            .withCatalog(DatabaseVersion.empty().catalog().withTable(TABLE))
            .withTable(1, TableVersion.empty());
    private final PublicationScheduler publications = new PublicationScheduler(
            new Source(
                    "test",
                    () -> new UUID(0, 0),
                    env,
                    ExternalAccess.NONE,
                    null,
                    Lineage.NONE,
                    Path.of("tmp"),
                    0,
                    () -> version,
                    () -> version.csn(),
                    new MemoryAccount(1 << 20),
                    StoreManager.HEAP),
            backend);

    /** A backend that records its calls. */
    private final class ScriptedBackend implements PublicationBackend {
        final List<Long> published = new ArrayList<>();
        final List<RetentionPolicy> policies = new ArrayList<>();
        final List<String> unregistered = new ArrayList<>();

        List<String> warnings = List.of();
        int collections;
        int attempts;
        Runnable onPublish = () -> {};

        @Nullable
        TarnException failure;
        /** If not null, publishing blocks until this signal is set. */
        @Nullable
        Signal gate;

        @Override
        public List<PublishedTable> publish(PublishRequest request) {
            attempts++;
            onPublish.run();
            reportProgress(request, 0, 0);
            Signal currentGate = gate;
            if (currentGate != null) {
                env.waits().awaitUninterruptibly(currentGate, env.clock().nanoTime() + 2 * SECOND);
                reportProgress(request, 1000, 50);
                env.waits().awaitUninterruptibly(currentGate);
            }
            request.call().cancellation().throwIfCancelled();
            TarnException reason = failure;
            if (reason != null) {
                throw reason;
            }
            published.add(request.version().csn());
            backend.warnings.forEach(request.call().warnings());
            return List.of(new PublishedTable("t", request.location().uri(), published.size(), 1, 10, 100));
        }

        private static void reportProgress(PublishRequest request, long rows, long bytes) {
            request.listener().onProgress(new PublishProgress(1, PublishPhase.WRITING, rows, 4000, bytes));
        }

        @Override
        public ExpiredSnapshots expire(
                SnapshotCall call,
                SnapshotLocation location,
                RetentionPolicy policy,
                @Nullable Duration orphansOlderThan,
                @Nullable TableOwner owner) {
            policies.add(policy);
            if (orphansOlderThan != null) {
                assertEquals(SnapshotProvider.ORPHAN_AGE, orphansOlderThan);
                collections++;
            }
            return new ExpiredSnapshots(0, 0, 0, 0);
        }

        @Override
        public void unregister(SnapshotCall call, SnapshotLocation to, List<TableDef> tables) {
            TarnException reason = failure;
            if (reason != null) {
                throw reason;
            }
            tables.forEach(table -> unregistered.add(to.uri() + " " + table.name()));
        }
    }

    @AfterEach
    void close() {
        publications.close();
        scheduler.runUntilIdle();
        scheduler.close();
    }

    private static PublicationDef everyMinute(boolean paused) {
        return new PublicationDef(2, "p", List.of(1L), "file:///t", false, new TreeMap<>(), 60_000, 3, 0, paused);
    }

    private void confirm(DatabaseVersion next) {
        version = next.withCsn(version.csn() + 1);
        publications.onConfirmed(version);
        scheduler.runUntilIdle();
    }

    private void define(PublicationDef publication) {
        confirm(version.withCatalog(version.catalog().withPublication(publication)));
    }

    /** Commits a change to the table. */
    private void write() {
        confirm(version.withTable(
                1, TableVersion.empty().withRows(TableVersion.empty().rows().put(new byte[] {1}, new byte[] {
                    (byte) version.csn()
                }))));
    }

    private void advance(long nanos) {
        scheduler.advance(nanos);
        scheduler.runUntilIdle();
    }

    private PublicationStatus status() {
        List<PublicationStatus> all = publications.statuses();
        assertEquals(1, all.size());
        return all.get(0);
    }

    @Test
    void publishesImmediatelyThenOnScheduleIfChanged() {
        define(everyMinute(false));
        assertEquals(1, backend.published.size());
        write();
        assertEquals(1, backend.published.size(), "not due yet");
        advance(MINUTE - 1);
        assertEquals(1, backend.published.size());
        advance(1);
        assertEquals(2, backend.published.size());
        assertEquals(version.csn(), backend.published.get(1));
        advance(3 * MINUTE);
        assertEquals(2, backend.published.size(), "nothing has changed");
        assertEquals(PublicationStatus.State.WAITING, status().state());
        assertEquals(
                List.of(3, 3),
                backend.policies.stream().map(RetentionPolicy::versions).toList());
    }

    @Test
    void expiresVersionsOfUnchangedTables() {
        define(everyMinute(false));
        define(new PublicationDef(
                2, "p", List.of(1L), "file:///t", false, new TreeMap<>(), 60_000, 1, 1_200_000, false));
        for (int minute = 0; minute < 6; minute++) {
            advance(MINUTE);
        }
        assertEquals(1, backend.published.size());
        assertEquals(
                List.of(3, 1, 1, 1),
                backend.policies.stream().map(RetentionPolicy::versions).toList());
    }

    @Test
    void retriesWithExponentialBackoff() {
        backend.failure = new TarnException(ErrorCode.OBJECT_STORE_FAILED, "no response");
        define(everyMinute(false));
        PublicationStatus failed = status();
        assertEquals(PublicationStatus.State.RETRYING, failed.state());
        assertEquals(1, failed.failures());
        assertNotNull(failed.error());
        assertEquals(ErrorCode.OBJECT_STORE_FAILED, failed.error().code());
        // The entropy source returns 0, so each delay is half of the nominal delay.
        for (int failures = 1; failures <= 12; failures++) {
            long nanos = Math.min(Backoff.MAX_NANOS, Backoff.FIRST_NANOS << (failures - 1)) / 2;
            advance(nanos - 1);
            assertEquals(failures, status().failures());
            advance(1);
            assertEquals(failures + 1, status().failures());
        }
        backend.failure = null;
        advance(Backoff.MAX_NANOS);
        assertEquals(0, status().failures());
        assertNull(status().error());
        assertEquals(1, backend.published.size());
    }

    private void failRepeatedly() {
        backend.failure = new TarnException(ErrorCode.OBJECT_STORE_FAILED, "no response");
        define(everyMinute(false));
        for (int i = 0; i < 12; i++) {
            advance(Backoff.MAX_NANOS);
        }
        assertTrue(status().failures() > 12, "failures");
    }

    @Test
    void retriesAfterHeapWasExhausted() {
        backend.onPublish = () -> {
            throw new OutOfMemoryError("injected");
        };
        define(everyMinute(false));
        assertEquals(1, status().failures());
        backend.onPublish = () -> {};
        advance(Backoff.MAX_NANOS);
        assertEquals(1, backend.published.size());
    }

    @Test
    void changingOptionsResetsBackoff() {
        failRepeatedly();
        backend.failure = null;
        define(everyMinute(false).withSchedule(120_000, 3, 0));
        assertTrue(backend.published.isEmpty(), "a schedule change does not reset the backoff");
        define(everyMinute(false).withOptions(new TreeMap<>(Map.of("sort_by", "x"))));
        assertEquals(1, backend.published.size());
    }

    @Test
    void resumeResetsBackoff() {
        failRepeatedly();
        define(everyMinute(true));
        assertTrue(status().failures() > 12, "pausing does not reset the failure count");
        define(everyMinute(false));
        assertEquals(1, status().failures(), "retried with a reset failure count");
        define(everyMinute(true));
        backend.failure = null;
        define(everyMinute(false));
        assertEquals(1, backend.published.size());
        assertEquals(0, status().failures());
    }

    @Test
    void pauseCancelsRunUntilResumed() {
        Signal gate = new Signal();
        backend.gate = gate;
        define(everyMinute(false));
        assertEquals(PublicationStatus.State.PUBLISHING, status().state());
        define(everyMinute(true));
        gate.set();
        scheduler.runUntilIdle();
        assertEquals(PublicationStatus.State.PAUSED, status().state());
        assertEquals(0, status().failures(), "pausing is not a failure");
        assertTrue(backend.published.isEmpty());
        advance(10 * MINUTE);
        assertTrue(backend.published.isEmpty());
        backend.gate = null;
        define(everyMinute(false));
        assertEquals(1, backend.published.size());
    }

    private RunStatus run() {
        List<RunStatus> all = publications.runs();
        return all.get(all.size() - 1);
    }

    @Test
    void reportsRunProgress() {
        Signal gate = new Signal();
        backend.gate = gate;
        define(everyMinute(false));
        RunStatus started = run();
        assertEquals("p", started.publication());
        assertEquals(new ObjectName("public", "t"), started.table());
        assertEquals("file:///t", started.location());
        assertEquals(PublishPhase.WRITING, started.phase());
        assertEquals(List.of(0L, 4000L, 0L), List.of(started.rowsDone(), started.rowsTotal(), started.rowsPerSecond()));
        assertNull(started.estimatedEnd(), "no speed, no estimate");
        advance(2 * SECOND);
        RunStatus halfWay = run();
        assertEquals(500, halfWay.rowsPerSecond());
        assertEquals(50, halfWay.bytesWritten());
        assertEquals(env.clock().now().plusSeconds(6), halfWay.estimatedEnd());
        assertNull(halfWay.ended());
        gate.set();
        scheduler.runUntilIdle();
        RunStatus done = run();
        assertEquals(PublishPhase.DONE, done.phase());
        assertEquals(env.clock().now(), done.ended());
        assertEquals(500, done.rowsPerSecond(), "over the whole run");
        assertNull(done.estimatedEnd());
        assertEquals(started.runId(), done.runId());
    }

    @Test
    void reportsReasonOfFailedOrCanceledRun() {
        backend.failure = new TarnException(ErrorCode.OBJECT_STORE_FAILED, "no response");
        define(everyMinute(false));
        RunStatus failed = run();
        assertEquals(PublishPhase.FAILED, failed.phase());
        assertEquals(backend.failure, failed.failure());
        backend.failure = null;
        Signal gate = new Signal();
        backend.gate = gate;
        advance(Backoff.MAX_NANOS);
        define(everyMinute(true));
        gate.set();
        scheduler.runUntilIdle();
        RunStatus canceled = run();
        assertEquals(PublishPhase.CANCELED, canceled.phase());
        assertNotNull(canceled.failure());
        assertEquals(ErrorCode.QUERY_CANCELED, canceled.failure().code());
    }

    @Test
    void limitsRunHistory() {
        define(everyMinute(false));
        for (int i = 0; i < RunHistory.MAX_FINISHED_RUNS + 5; i++) {
            write();
            advance(MINUTE);
        }
        List<RunStatus> runs = publications.runs();
        assertEquals(RunHistory.MAX_FINISHED_RUNS, runs.size());
        assertEquals(7, runs.get(0).runId());
        assertEquals(RunHistory.MAX_FINISHED_RUNS + 6, run().runId());
    }

    @Test
    void reportsWarningsWithoutBackoff() {
        backend.warnings = List.of("first warning", "second warning");
        define(everyMinute(false));
        assertEquals(0, status().failures());
        assertEquals(2, status().warnings());
        assertEquals("second warning", status().lastWarning());
        backend.warnings = List.of();
        write();
        advance(MINUTE);
        assertEquals(2, backend.published.size());
        assertEquals(2, status().warnings());
        assertEquals("second warning", status().lastWarning());
    }

    @Test
    void repeatsCanceledRunImmediatelyOnResume() {
        define(everyMinute(false));
        write();
        Signal gate = new Signal();
        backend.gate = gate;
        advance(MINUTE);
        assertEquals(PublicationStatus.State.PUBLISHING, status().state());
        define(everyMinute(true));
        gate.set();
        scheduler.runUntilIdle();
        backend.gate = null;
        advance(SECOND);
        assertEquals(1, backend.published.size());
        define(everyMinute(false));
        assertEquals(2, backend.published.size(), "the overdue run starts immediately");
        write();
        advance(MINUTE - 1);
        assertEquals(2, backend.published.size());
        advance(1);
        assertEquals(3, backend.published.size(), "one minute after the completed run");
    }

    @Test
    void stopsPublishingAfterDrop() {
        define(everyMinute(false));
        drop();
        assertTrue(publications.statuses().isEmpty());
        write();
        advance(10 * MINUTE);
        assertEquals(1, backend.published.size());
        assertEquals(List.of("file:///t t"), backend.unregistered);
    }

    private void drop() {
        confirm(version.withCatalog(version.catalog().withoutPublication("p")));
    }

    @Test
    void deletesOrphansDaily() {
        define(everyMinute(false));
        assertEquals(1, backend.collections);
        for (long passed = 0; passed < TimeUnit.DAYS.toNanos(1); passed += TimeUnit.HOURS.toNanos(1)) {
            assertEquals(1, backend.collections);
            write();
            advance(TimeUnit.HOURS.toNanos(1));
        }
        assertEquals(2, backend.collections);
        assertEquals(25, backend.policies.size());
    }

    /** Manifest rows must not be deleted while a run could still claim a version. */
    @Test
    void dropUnregistersAfterActiveRunEnds() {
        Signal gate = new Signal();
        backend.gate = gate;
        define(everyMinute(false));
        drop();
        assertTrue(backend.unregistered.isEmpty());
        gate.set();
        scheduler.runUntilIdle();
        assertTrue(backend.published.isEmpty(), "canceled");
        assertEquals(1, backend.unregistered.size());
        assertTrue(publications.statuses().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsDroppingWhileRunEnds(boolean isPaused) {
        Signal gate = new Signal();
        backend.gate = gate;
        backend.failure = new TarnException(ErrorCode.MANIFEST_STORE_FAILED, "no response");
        define(everyMinute(false));
        assertEquals(PublicationStatus.State.PUBLISHING, status().state());
        if (isPaused) {
            define(everyMinute(true));
        }
        drop();
        assertEquals(PublicationStatus.State.DROPPING, status().state());
        assertNull(status().due());
        gate.set();
        scheduler.runUntilIdle();
        assertEquals(PublicationStatus.State.DROPPING, status().state());
    }

    @Test
    void dropRetriesUntilStoreRecovers() {
        define(everyMinute(false));
        backend.failure = new TarnException(ErrorCode.MANIFEST_STORE_FAILED, "no response");
        drop();
        assertEquals(PublicationStatus.State.DROPPING, status().state());
        assertEquals(1, status().failures());
        assertNotNull(status().due());
        advance(Backoff.FIRST_NANOS);
        assertEquals(2, status().failures());
        backend.failure = null;
        advance(Backoff.MAX_NANOS);
        assertTrue(publications.statuses().isEmpty());
        assertEquals(1, backend.unregistered.size());
    }

    @Test
    void closeStopsPendingDrop() {
        define(everyMinute(false));
        backend.failure = new TarnException(ErrorCode.MANIFEST_STORE_FAILED, "no response");
        drop();
        publications.close();
        backend.failure = null;
        advance(10 * MINUTE);
        assertTrue(backend.unregistered.isEmpty());
        assertTrue(publications.statuses().isEmpty());
    }

    @Test
    void unregistersPublicationDroppedBeforeWorkerStarts() {
        DatabaseVersion defined = version.withCatalog(version.catalog().withPublication(everyMinute(false)))
                .withCsn(1);
        publications.onConfirmed(defined);
        confirm(defined.withCatalog(defined.catalog().withoutPublication("p")));
        assertEquals(List.of("file:///t t"), backend.unregistered);
        assertTrue(publications.statuses().isEmpty());
    }

    /** After DROP TABLE ... CASCADE, the catalog contains neither the publication nor the table. */
    @Test
    void unregistersTablesDroppedWithPublication() {
        define(everyMinute(false));
        confirm(version.withCatalog(version.catalog().withoutPublication("p").withoutObject(1))
                .withoutTable(1));
        assertEquals(List.of("file:///t t"), backend.unregistered);
    }

    @Test
    void terminationWaitsForThreads() {
        define(everyMinute(false));
        publications.close();
        publications.awaitTermination();
        assertTrue(scheduler.background("tarn-publication-p").isIdle());
        assertTrue(scheduler.background("tarn-publications").isIdle());
    }

    @Test
    void closeGivesUpOnUnresponsiveStore() {
        Signal gate = new Signal();
        backend.gate = gate;
        define(everyMinute(false));
        publications.close();
        publications.awaitTermination();
        assertFalse(gate.isSet(), "the store has not answered, and close has returned");
        gate.set();
        scheduler.runUntilIdle();
        assertTrue(backend.published.isEmpty());
    }

    @Test
    void statementRetriesWithNewerVersionAsOneRun() {
        backend.onPublish = () -> {
            if (backend.attempts <= 3) {
                write();
                throw outdated();
            }
        };
        publishByStatement();
        assertEquals(List.of(version.csn()), backend.published);
        assertEquals(4, backend.attempts);
        assertEquals(List.of(PublishPhase.DONE), phases());
    }

    @Test
    void statementRetriesAreBoundedAndRequireNewerVersion() {
        backend.failure = outdated();
        assertEquals(
                "40001",
                assertThrows(TarnException.class, this::publishByStatement)
                        .code()
                        .sqlState());
        assertEquals(1, backend.attempts, "must not retry without a newer version");
        backend.onPublish = this::write;
        assertEquals(backend.failure, assertThrows(TarnException.class, this::publishByStatement));
        assertEquals(21, backend.attempts, "retries must be bounded");
        assertEquals(List.of(PublishPhase.FAILED, PublishPhase.FAILED), phases());
        assertEquals(backend.failure, run().failure());
    }

    private void publishByStatement() {
        publications.publish(
                catalog -> List.of(TABLE),
                new SnapshotLocation("file:///t", Map.of()),
                null,
                new SnapshotCall(env, ExternalAccess.allowing("*"), warning -> {}, Cancellation.never()));
    }

    private List<PublishPhase> phases() {
        return publications.runs().stream().map(RunStatus::phase).toList();
    }

    private static TarnException outdated() {
        return new TarnException(ErrorCode.PUBLICATION_OUTDATED, "a newer version is already published");
    }
}
