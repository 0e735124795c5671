package org.tarndb.storage.run;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/** The pin counts for epoch-based reclamation (K. Fraser, "Practical Lock-Freedom", 2004). Any thread may pin. */
final class Epochs {
    private static final int STRIPES = 8;
    /** Keeps the counters in separate cache lines. */
    private static final int STRIDE = 16;

    /** The time between two dumps. Its readers share the memtables that the second dump writes. */
    private static final class DumpInterval {
        long heapBytes;
    }

    private record Epoch(long number, DumpInterval interval, AtomicIntegerArray pins) {
        Epoch(long number, DumpInterval interval) {
            this(number, interval, new AtomicIntegerArray(STRIPES * STRIDE));
        }

        boolean isDrained() {
            return IntStream.range(0, STRIPES).allMatch(stripe -> pins.get(stripe * STRIDE) == 0);
        }
    }

    private final Runnable onDrained;
    /** Oldest first. Confined to the sweeping thread. */
    private final List<Epoch> ended = new ArrayList<>();

    private volatile Epoch current = new Epoch(0, new DumpInterval());
    private volatile long retainedHeapBytes;

    /** Creates the first epoch. The callback runs when the last pin of an ended epoch is released. */
    Epochs(Runnable onDrained) {
        this.onDrained = onDrained;
    }

    Pin pin() {
        int counter = (System.identityHashCode(Thread.currentThread()) & (STRIPES - 1)) * STRIDE;
        while (true) {
            Epoch epoch = current;
            Pin pin = new CountedPin(epoch, counter);
            epoch.pins.incrementAndGet(counter);
            if (epoch == current) {
                return pin;
            }
            pin.close();
        }
    }

    long current() {
        return current.number;
    }

    void advance() {
        advance(current.interval);
    }

    private void advance(DumpInterval interval) {
        Epoch last = current;
        ended.add(last);
        current = new Epoch(last.number + 1, interval);
    }

    void endDumpInterval(long heapBytes) {
        current.interval.heapBytes = heapBytes;
        advance(new DumpInterval());
        removeDrained();
    }

    long retainedHeapBytes() {
        return retainedHeapBytes;
    }

    /** Returns the oldest epoch that may have pins. */
    long oldest() {
        removeDrained();
        return ended.isEmpty() ? current() : ended.get(0).number;
    }

    private void removeDrained() {
        ended.removeIf(Epoch::isDrained);
        retainedHeapBytes = ended.stream()
                .map(Epoch::interval)
                .distinct()
                .mapToLong(interval -> interval.heapBytes)
                .sum();
    }

    private final class CountedPin implements Pin {
        private final Epoch epoch;
        private final int counter;

        /** 1 once closed. AtomicBoolean uses a VarHandle, which is slow until it is compiled. */
        private final AtomicInteger closed = new AtomicInteger();

        CountedPin(Epoch epoch, int counter) {
            this.epoch = epoch;
            this.counter = counter;
        }

        @Override
        public Pin copy() {
            Pin copy = new CountedPin(epoch, counter);
            epoch.pins.incrementAndGet(counter);
            return copy;
        }

        @Override
        public void close() {
            if (closed.compareAndSet(0, 1)
                    && epoch.pins.decrementAndGet(counter) == 0
                    && epoch != current
                    && epoch.isDrained()) {
                onDrained.run();
            }
        }
    }
}
