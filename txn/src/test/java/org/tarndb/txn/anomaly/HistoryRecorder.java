package org.tarndb.txn.anomaly;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A thread-safe collector of transaction histories. Each {@link Recording} is confined to one thread. */
public final class HistoryRecorder {
    private final AtomicLong logicalClock = new AtomicLong();
    private final AtomicInteger ids = new AtomicInteger();
    private final AtomicInteger values = new AtomicInteger();
    private final Queue<HistoryTransaction> ended = new ConcurrentLinkedQueue<>();

    /** A transaction in progress. */
    public final class Recording {
        private final int id = ids.incrementAndGet();
        private final long began = logicalClock.incrementAndGet();
        private final List<Step> steps = new ArrayList<>();

        public int id() {
            return id;
        }

        /** Records an append and returns the unique value to write. */
        public int append(int key) {
            int value = values.incrementAndGet();
            steps.add(new Step.Append(key, value));
            return value;
        }

        public void read(int key, List<Integer> found) {
            steps.add(new Step.Read(key, found));
        }

        public void end(Outcome outcome) {
            ended.add(new HistoryTransaction(id, steps, outcome, began, logicalClock.incrementAndGet()));
        }
    }

    public Recording begin() {
        return new Recording();
    }

    /** Returns the completed transactions. */
    public List<HistoryTransaction> history() {
        return List.copyOf(ended);
    }
}
