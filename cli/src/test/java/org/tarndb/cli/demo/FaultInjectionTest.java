package org.tarndb.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.workload.Faults;
import org.tarndb.cli.workload.Ledger;
import org.tarndb.cli.workload.Orders;
import org.tarndb.cli.workload.RunResult;
import org.tarndb.cli.workload.Target;
import org.tarndb.cli.workload.Workload;
import org.tarndb.cli.workload.WorkloadOptions;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;

class FaultInjectionTest {
    @Test
    void failedSyncRollsBackWritesAndJournalRemainsUsable() throws Exception {
        FaultInjector injector = new FaultInjector(2, 0);
        FaultyJournal.install("fault-injection", injector);
        WorkloadOptions options = new WorkloadOptions();
        options.seconds = 0;
        Console silent = new Console(new PrintWriter(Writer.nullWriter()), false);
        try (Workload workload = new Workload(
                Target.tarn("jdbc:tarn:mem:fault-injection"),
                options,
                new Ledger(new Orders(0.001)),
                injector,
                silent)) {
            // No index is being built, so the failure must affect a writer.
            RunResult result = workload.measure("await failure", progress -> {
                while (injector.counts().total() == 0) {
                    Thread.sleep(1);
                }
            });
            assertEquals(new Faults.Counts(1, 0), result.faults());
            assertTrue(Objects.requireNonNull(result.writes()).rollbackCount() > 0);
            assertEquals(List.of(), result.problems());
        }
    }

    @Test
    void closedJournalRejectsRecords() {
        Journal journal = new FaultyJournal(() -> false);
        journal.close();
        assertThrows(TarnException.class, () -> journal.append(1, JournalRecord.of(new byte[1]), Durability.SYNC));
    }

    @Test
    void reservesHalfOfFailuresForBuildSteps() {
        FaultInjector injector = new FaultInjector.Converter().convert("4");
        assertFalse(injector.shouldFail(true));
        injector.enable();
        for (int sync = 1; sync <= 12; sync++) {
            assertEquals(sync == 1 || sync == 4, injector.shouldFail(false));
        }
        for (int step = 1; step <= 3; step++) {
            assertEquals(step <= 2, injector.shouldFail(true));
        }
        assertEquals(new Faults.Counts(4, 2), injector.disable());
        assertFalse(injector.shouldFail(true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"25%", "0.25"})
    void failsRequestedFractionOfSyncs(String fraction) {
        FaultInjector injector = new FaultInjector.Converter().convert(fraction);
        injector.enable();
        int failures = (int) IntStream.range(0, 10_000)
                .filter(sync -> injector.shouldFail(false))
                .count();
        assertEquals(2_500.0, failures, 300.0);
        assertEquals(new Faults.Counts(failures, 0), injector.disable());
    }
}
