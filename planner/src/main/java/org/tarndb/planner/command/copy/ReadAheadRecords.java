package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.command.copy.RecordReader.Fields;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.Reservation;

/**
 * The records of COPY FROM, which workers prepare in batches before the caller needs them. An error in the input is
 * thrown only after all earlier records have been returned. Not thread-safe.
 */
final class ReadAheadRecords implements AutoCloseable {
    /** These records are read on demand, so a small COPY starts no thread and never waits for later input. */
    private static final int SERIAL_RECORDS = 1000;

    /** The size of the fields of one batch. */
    private static final int BATCH_BYTES = 256 << 10;

    /** The heap size of a batch, including its prepared values. The caller prepares the records that exceed it. */
    private static final int PREPARED_BYTES = 3 * BATCH_BYTES;

    private final RecordReader reader;
    private final WorkerPool.Tasks<Prepared> tasks;
    private final Supplier<ToLongFunction<Fields>> preparers;
    private final QueryMemory memory;
    private final Reservation reservation;
    private Iterator<Fields> batch = Collections.emptyIterator();
    /** The size of the fields in the pending batches. */
    private long pendingBytes;

    private long count;
    private boolean isAtEnd;
    private @Nullable Exception failure;

    private record Prepared(List<Fields> records, long fieldBytes) {}

    /**
     * @param preparers returns the action for the records of the next batch. It may run on any thread, and returns the
     *     heap size of its result.
     */
    ReadAheadRecords(
            RecordReader reader, Workers workers, Supplier<ToLongFunction<Fields>> preparers, QueryMemory memory) {
        this.reader = reader;
        this.tasks = workers.newTasks(Workers.ALL);
        this.preparers = preparers;
        this.memory = memory;
        this.reservation = memory.newReservation();
    }

    /** Returns the next record, which may or may not have been prepared, or null at the end. */
    @Nullable
    Fields next() throws IOException {
        return batch.hasNext() ? batch.next() : nextOfNewBatch();
    }

    private @Nullable Fields nextOfNewBatch() throws IOException {
        reservation.resize((long) tasks.pendingCount() * PREPARED_BYTES);
        batch = Collections.emptyIterator();
        while (count >= SERIAL_RECORDS && !isAtEnd && hasRoom()) {
            submitBatch();
        }
        if (tasks.pendingCount() > 0) {
            Prepared prepared = tasks.take();
            batch = prepared.records.iterator();
            pendingBytes -= prepared.fieldBytes;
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
        int window = tasks.window();
        return window > 1
                && pendingBytes < (long) window * BATCH_BYTES
                && reservation.bytes() + PREPARED_BYTES <= memory.shareBytes() / 4;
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
            reservation.add(PREPARED_BYTES);
            pendingBytes += bytes;
            Prepared prepared = new Prepared(records, bytes);
            ToLongFunction<Fields> preparer = preparers.get();
            tasks.submit(() -> {
                long used = prepared.fieldBytes;
                for (int i = 0; i < records.size() && used < PREPARED_BYTES; i++) {
                    used += preparer.applyAsLong(records.get(i));
                }
                return prepared;
            });
        }
    }

    @Override
    public void close() {
        tasks.close();
        reservation.release();
    }
}
