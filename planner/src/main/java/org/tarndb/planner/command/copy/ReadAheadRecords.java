package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.command.copy.RecordReader.Fields;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.memory.Reservation;

/**
 * The records of COPY FROM, which workers prepare in batches before the caller needs them. An error in the input is
 * thrown only after all earlier records have been returned. Not thread-safe.
 */
final class ReadAheadRecords implements AutoCloseable {
    /** These records are read on demand, so a small COPY starts no thread and never waits for later input. */
    static final int SERIAL_RECORDS = 1000;

    /** The size of the fields of one batch. */
    private static final int BATCH_BYTES = 256 << 10;

    /** The converted values and the encoded row take about as much heap as the fields. */
    private static final int PREPARED_SIZE_FACTOR = 2;

    private final RecordReader reader;
    private final WorkerPool.Tasks<Prepared> tasks;
    private final Supplier<Consumer<Fields>> preparers;
    private final Reservation memory;
    private Iterator<Fields> batch = Collections.emptyIterator();
    private long batchBytes;
    private long count;
    private boolean isAtEnd;
    private @Nullable Exception failure;

    private record Prepared(List<Fields> records, long heapBytes) {}

    /** @param preparers returns the action for the records of the next batch, which may run on any thread */
    ReadAheadRecords(
            RecordReader reader, WorkerPool workers, Supplier<Consumer<Fields>> preparers, Reservation memory) {
        this.reader = reader;
        this.tasks = workers.newTasks(Integer.MAX_VALUE);
        this.preparers = preparers;
        this.memory = memory;
    }

    /** Returns the next record, which may or may not have been prepared, or null at the end. */
    @Nullable
    Fields next() throws IOException {
        return batch.hasNext() ? batch.next() : nextOfNewBatch();
    }

    private @Nullable Fields nextOfNewBatch() throws IOException {
        memory.add(-batchBytes);
        batchBytes = 0;
        batch = Collections.emptyIterator();
        while (count >= SERIAL_RECORDS && !isAtEnd && hasRoom()) {
            submitBatch();
        }
        if (tasks.pendingCount() > 0) {
            Prepared prepared = tasks.take();
            batch = prepared.records.iterator();
            batchBytes = prepared.heapBytes;
            return batch.next();
        }
        if (failure instanceof IOException error) {
            throw error;
        }
        if (failure != null) {
            throw (TarnException) failure;
        }
        count++;
        return isAtEnd ? null : reader.next();
    }

    private boolean hasRoom() {
        return tasks.window() > 1 && tasks.pendingCount() < tasks.window() && !memory.isExhausted();
    }

    private void submitBatch() {
        List<Fields> records = new ArrayList<>();
        long bytes = 0;
        try {
            while (bytes < BATCH_BYTES && !isAtEnd) {
                Fields fields = reader.next();
                isAtEnd = fields == null;
                if (fields != null) {
                    records.add(fields);
                    bytes += fields.heapBytes;
                }
            }
        } catch (IOException | TarnException e) {
            failure = e;
            isAtEnd = true;
        }
        if (!records.isEmpty()) {
            // A single large record is not charged when it is read on demand either.
            Prepared prepared = new Prepared(records, PREPARED_SIZE_FACTOR * Math.min(bytes, 2L * BATCH_BYTES));
            memory.add(prepared.heapBytes);
            Consumer<Fields> preparer = preparers.get();
            tasks.submit(() -> {
                records.forEach(preparer);
                return prepared;
            });
        }
    }

    @Override
    public void close() {
        tasks.close();
        memory.release();
    }
}
