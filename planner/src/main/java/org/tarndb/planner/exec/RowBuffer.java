package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * An append-only buffer of rows, stored in chunks of column vectors and numbered from 0. Its memory counts against the
 * budget until it is closed. Not thread-safe.
 */
public final class RowBuffer implements AutoCloseable {
    private static final int CHUNK_BITS = 10;
    private static final int CHUNK_ROWS = 1 << CHUNK_BITS;
    private static final int CHUNK_MASK = CHUNK_ROWS - 1;

    private final Representation[] representations;
    private final List<SqlType> types;
    private final MemoryBudget memory;
    private final String operatorName;
    private final List<ColumnVector[]> chunks = new ArrayList<>();
    private int size;
    private long reservedBytes;

    /** Creates an empty buffer. {@code operatorName} is reported in the error if the memory budget is exceeded. */
    public RowBuffer(List<SqlType> types, MemoryBudget memory, String operatorName) {
        this.representations = types.stream().map(SqlType::representation).toArray(Representation[]::new);
        this.types = types;
        this.memory = memory;
        this.operatorName = operatorName;
    }

    public int size() {
        return size;
    }

    /** Appends copies of the selected rows. */
    public void append(Batch batch) {
        for (int row = 0; row < batch.size(); row++) {
            append(batch, batch.position(row));
        }
    }

    /** Appends a copy of one row. */
    public void append(Batch batch, int position) {
        if (size == Integer.MAX_VALUE) {
            memory.reserve(Long.MAX_VALUE / 2, operatorName);
        }
        if ((size & CHUNK_MASK) == 0) {
            addChunk();
        }
        ColumnVector[] chunk = chunks.get(size >> CHUNK_BITS);
        long objectBytes = 0;
        for (int i = 0; i < chunk.length; i++) {
            chunk[i].copy(size & CHUNK_MASK, batch.column(i), position);
            if (representations[i] == Representation.OBJECT) {
                objectBytes += HeapSize.of(types.get(i), chunk[i].get(size & CHUNK_MASK));
            }
        }
        reserve(objectBytes);
        size++;
    }

    private void addChunk() {
        long bytes = 0;
        ColumnVector[] chunk = new ColumnVector[representations.length];
        for (int i = 0; i < chunk.length; i++) {
            bytes += (representations[i] == Representation.BOOLEAN ? 1L : 8L) * CHUNK_ROWS;
        }
        reserve(bytes);
        for (int i = 0; i < chunk.length; i++) {
            chunk[i] = ColumnVector.of(representations[i], CHUNK_ROWS);
        }
        chunks.add(chunk);
    }

    /** Reserves additional memory until {@link #release} or {@link #close} is called. */
    public void reserve(long bytes) {
        memory.reserve(bytes, operatorName);
        reservedBytes += bytes;
    }

    public void release(long bytes) {
        memory.release(bytes);
        reservedBytes -= bytes;
    }

    /** Returns the vector that contains a value. Use {@link #position} to locate the row in the vector. */
    public ColumnVector vector(int row, int column) {
        return chunks.get(row >> CHUNK_BITS)[column];
    }

    public static int position(int row) {
        return row & CHUNK_MASK;
    }

    /** Copies one column of the listed rows into a vector. */
    void gather(int column, int[] rows, int from, int count, ColumnVector destination) {
        for (int i = 0; i < count; i++) {
            int row = rows[from + i];
            destination.copy(i, vector(row, column), position(row));
        }
    }

    /** Copies {@code count} rows, listed from {@code rows[from]} onward, into a new batch. */
    public Batch batch(int[] rows, int from, int count) {
        ColumnVector[] columns = new ColumnVector[representations.length];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = ColumnVector.of(representations[i], count);
            gather(i, rows, from, count, columns[i]);
        }
        return Batch.of(columns, count);
    }

    /** Returns an operator over the current rows. Closing it leaves the buffer open. */
    public Operator scan() {
        Iterator<Batch> batches =
                IntStream.range(0, chunkCount()).mapToObj(this::chunk).iterator();
        return Operator.of(() -> batches.hasNext() ? batches.next() : null, () -> {});
    }

    public int chunkCount() {
        return chunks.size();
    }

    /** Returns a chunk of consecutive rows without copying them. */
    public Batch chunk(int index) {
        int rows = Math.min(CHUNK_ROWS, size - (index << CHUNK_BITS));
        return Batch.of(chunks.get(index), rows);
    }

    @Override
    public void close() {
        memory.release(reservedBytes);
        reservedBytes = 0;
        chunks.clear();
        size = 0;
    }
}
