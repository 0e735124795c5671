package org.tarndb.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests that no caller waits forever when the journal thread dies unexpectedly. */
@Timeout(60)
class JournalThreadFailureTest {
    /** A CSN above any that the tests append. The number of appends depends on thread scheduling. */
    private static final long UNUSED_CSN = 1L << 40;

    private static final String INJECTED = "injected error";

    /** A {@link Waits} implementation that throws an injected error at the end of a wait. */
    private static final class FailingWaits implements Waits {
        private final Waits real = Waits.parking(Clock.system());
        private final AtomicReference<@Nullable Error> next = new AtomicReference<>();

        @Override
        public boolean await(Signal signal, long deadlineNanos) throws InterruptedException {
            boolean set = real.await(signal, deadlineNanos);
            Error error = next.getAndSet(null);
            if (error != null) {
                throw error;
            }
            return set;
        }
    }

    /** A listener that throws from a configurable number of calls. */
    private static final class ThrowingListener implements Journal.Listener {
        private final RecordingListener recorder = new RecordingListener();
        private final Error error;
        private int durablesToThrow;
        private int failuresToThrow;

        ThrowingListener(Error error, int durablesToThrow, int failuresToThrow) {
            this.error = error;
            this.durablesToThrow = durablesToThrow;
            this.failuresToThrow = failuresToThrow;
        }

        @Override
        public void durable(long csn) {
            recorder.durable(csn);
            if (csn > 1 && durablesToThrow-- > 0) {
                throw error;
            }
        }

        @Override
        public void failed(long fromCsn, boolean permanent, TarnException cause) {
            if (failuresToThrow-- > 0) {
                throw error;
            }
            recorder.failed(fromCsn, permanent, cause);
        }
    }

    private static List<Error> errors() {
        return List.of(new OutOfMemoryError(INJECTED), new StackOverflowError(INJECTED), new AssertionError(INJECTED));
    }

    /** Starts a thread that does not print a stack trace when an injected error terminates it. */
    private static Threads.Handle startQuietly(String name, Runnable body) {
        return Threads.daemon().start(name, () -> {
            try {
                body.run();
            } catch (Error e) {
                if (!INJECTED.equals(e.getMessage())) {
                    throw e;
                }
            }
        });
    }

    private static FileJournal open(SimulatedFileSystem files, Env env, Journal.Listener listener) {
        Env quietEnv = new Env(files, env.clock(), env.waits(), JournalThreadFailureTest::startQuietly, env.entropy());
        JournalEnd end = JournalFixture.read(files, 0).end();
        FileJournal journal = FileJournal.open(quietEnv, JournalFixture.LOCATION, JournalFixture.ONE_SEGMENT, end);
        journal.start(listener);
        return journal;
    }

    @Test
    void errorWhileWaitingRejectsQueuedAndLaterRecords() throws InterruptedException {
        for (Error error : List.of(new StackOverflowError(INJECTED), new AssertionError(INJECTED))) {
            SimulatedFileSystem files = JournalFixture.newFiles();
            FailingWaits waits = new FailingWaits();
            Env env = new Env(files, Clock.system(), waits, Threads.daemon(), new Random(1)::nextLong);
            RecordingListener recorder = new RecordingListener();
            FileJournal journal = open(files, env, recorder);
            JournalFixture.enqueue(journal, 1, new byte[10]);
            assertTrue(recorder.awaitDurable(1));
            waits.next.set(error);
            // The thread can pick up a record without waiting, so keep appending until it hits the error.
            for (long csn = 2; recorder.failures().isEmpty(); csn++) {
                if (!tryAppend(journal, csn)) {
                    break;
                }
                boolean durable = recorder.awaitDurable(csn);
                assertTrue(durable || recorder.awaitFailure(0).fromCsn() == csn);
            }
            assertTrue(recorder.awaitFailure(0).permanent());
            assertTerminated(journal, recorder, files);
        }
    }

    @Test
    void survivesExhaustedHeapWhileWaiting() throws InterruptedException {
        SimulatedFileSystem files = JournalFixture.newFiles();
        FailingWaits waits = new FailingWaits();
        Env env = new Env(files, Clock.system(), waits, Threads.daemon(), new Random(1)::nextLong);
        RecordingListener recorder = new RecordingListener();
        try (FileJournal journal = open(files, env, recorder)) {
            waits.next.set(new OutOfMemoryError(INJECTED));
            // The thread can pick up a record without waiting, so keep appending until it hits the error.
            for (long csn = 1; waits.next.get() != null; csn++) {
                JournalFixture.enqueue(journal, csn, new byte[10]);
                assertTrue(recorder.awaitDurable(csn));
            }
        }
        assertEquals(List.of(), recorder.failures());
    }

    /** Later appends must fail instead of waiting. After an exhausted heap, the listener must still be notified. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void errorInFailureCallbackTerminatesJournal(int throwCount) throws InterruptedException {
        for (Error error : errors()) {
            SimulatedFileSystem files = JournalFixture.newFiles();
            ThrowingListener listener = new ThrowingListener(error, 0, throwCount);
            FileJournal journal = open(files, files.env(1), listener);
            JournalFixture.enqueue(journal, 1, new byte[10]);
            assertTrue(listener.recorder.awaitDurable(1));
            files.fail(Operation.FORCE, "**/journal/*", 0, 1, Fault.IO_ERROR);
            JournalFixture.enqueue(journal, 2, new byte[10]);
            if (throwCount == 1 || error instanceof OutOfMemoryError) {
                RecordingListener.Failure failure = listener.recorder.awaitFailure(0);
                assertEquals(2, failure.fromCsn());
                assertEquals(ErrorCode.IO_ERROR, failure.cause().code());
            }
            assertTerminated(journal, listener.recorder, files);
            assertEquals(1, JournalFixture.read(files.crash(1), 0).records().size());
        }
    }

    @Test
    void errorInDurableCallbackFailsJournal() throws InterruptedException {
        for (Error error : List.of(new StackOverflowError(INJECTED), new AssertionError(INJECTED))) {
            SimulatedFileSystem files = JournalFixture.newFiles();
            ThrowingListener listener = new ThrowingListener(error, 1, 0);
            FileJournal journal = open(files, files.env(1), listener);
            JournalFixture.enqueue(journal, 1, new byte[10]);
            JournalFixture.enqueue(journal, 2, new byte[10]);
            RecordingListener.Failure failure = listener.recorder.awaitFailure(0);
            assertEquals(Long.MAX_VALUE, failure.fromCsn(), "both are durable");
            assertTrue(failure.permanent());
            JournalFixture.enqueue(journal, 3, new byte[10]);
            assertEquals(3, listener.recorder.awaitFailure(1).fromCsn());
            journal.close();
            assertEquals(2, JournalFixture.read(files.crash(1), 0).records().size());
        }
    }

    /** Closes the journal, which joins its thread, and asserts that appends fail and no files remain open. */
    private static void assertTerminated(FileJournal journal, RecordingListener recorder, SimulatedFileSystem files) {
        journal.close();
        int failures = recorder.failures().size();
        assertThrows(TarnException.class, () -> JournalFixture.enqueue(journal, UNUSED_CSN, new byte[1]));
        assertEquals(failures, recorder.failures().size());
        assertEquals(0, files.openHandles());
        assertFalse(recorder.durableCsn() >= UNUSED_CSN);
    }

    private static boolean tryAppend(FileJournal journal, long csn) {
        try {
            JournalFixture.enqueue(journal, csn, new byte[10]);
            return true;
        } catch (TarnException e) {
            return false;
        }
    }
}
