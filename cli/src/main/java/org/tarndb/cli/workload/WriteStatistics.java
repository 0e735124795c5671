package org.tarndb.cli.workload;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

/** The latencies, counters and errors of all writers in one measurement. Thread-safe. */
public final class WriteStatistics {
    final Latencies latencies = new Latencies();
    final LongAdder duplicatesRejected = new LongAdder();
    final LongAdder duplicatesCommitted = new LongAdder();

    /** Duplicates that no index prohibited yet and that the writer therefore rolled back. */
    final LongAdder duplicatesRolledBack = new LongAdder();

    /** Writes that the database rolled back, for example after a journal failure. */
    final LongAdder rollbacks = new LongAdder();

    /** Writes that were scheduled but had not started when the measurement ended. */
    final LongAdder overdue = new LongAdder();

    final List<String> errors = new CopyOnWriteArrayList<>();

    public Latencies latencies() {
        return latencies;
    }

    public long rollbackCount() {
        return rollbacks.sum();
    }
}
