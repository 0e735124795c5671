package org.tarndb.planner.exec;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.sort.SpillFile;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.Reservation;

/**
 * An append-only sequence of rows that can be read repeatedly and in any order. Rows are grouped into pages, which move
 * to a temporary file when memory runs short. Not thread-safe.
 */
public final class RowSpool implements AutoCloseable {
    private static final int PAGE_INDEX_BYTES = 3 * Long.BYTES;

    private final List<SqlType> types;
    private final QueryMemory query;
    private final Reservation memory;
    private final long pageBytes;
    private final int readers;
    /** The last page, which is still being filled. */
    private final BatchBuilder tail;
    /** All complete pages until the spool spills, and afterward the most recently used ones. */
    private final Map<Integer, Page> resident = new LinkedHashMap<>(4, 0.75f, true);
    /** The first row of each complete page and of the tail. */
    private long[] firstRows = new long[1];

    private long[] offsets = new long[1];
    private int pages;
    private long residentBytes;
    private @Nullable SpillFile file;
    private @Nullable Page current;
    /** Consecutive rows of a spool. A page remains valid after other pages are read. */
    public record Page(long firstRow, Batch rows, long bytes) {
        /** Returns the vector position of a row. */
        public int position(long row) {
            return (int) (row - firstRow);
        }
    }

    public RowSpool(List<SqlType> types, QueryMemory query) {
        this(types, query, 1);
    }
    /** Creates a spool that caches enough pages for the given number of interleaved sequential readers. */
    public RowSpool(List<SqlType> types, QueryMemory query, int readers) {
        this.types = types;
        this.query = query;
        this.readers = readers;
        this.memory = query.newReservation();
        this.pageBytes = Math.min(Batch.MAX_BYTES, query.operatorLimitBytes()) / 4;
        this.tail = new BatchBuilder(types);
    }

    public long size() {
        return firstRows[pages] + tail.size();
    }
    /** Appends the remaining rows of an operator. */
    public void addAll(Operator input) {
        for (Batch batch; (batch = input.next()) != null; ) {
            addAll(batch);
        }
    }

    public void addAll(Batch batch) {
        for (int row = 0; row < batch.size(); row++) {
            add(batch.columns(), batch.position(row));
        }
    }

    public void add(ColumnVector[] columns, int position) {
        tail.add(columns, position);
        onAdded();
    }

    public void add(@Nullable Object[] row) {
        tail.add(row);
        onAdded();
    }

    private void onAdded() {
        updateMemory();
        if (tail.isFull() || tail.bytes() >= pageBytes) {
            completePage();
            updateMemory();
        }
    }

    private void completePage() {
        if (pages + 1 == firstRows.length) {
            firstRows = Arrays.copyOf(firstRows, 2 * firstRows.length);
            offsets = Arrays.copyOf(offsets, firstRows.length);
        }
        firstRows[pages + 1] = size();
        if (file == null && memory.isExhausted()) {
            file = new SpillFile(query.files());
            resident.forEach((number, page) -> write(number, page.rows));
            resident.clear();
            residentBytes = 0;
        }
        if (file == null) {
            keep(pages, tail);
        } else {
            write(pages, tail.view());
        }
        tail.clear();
        pages++;
    }

    private void write(int number, Batch rows) {
        byte[] bytes = new RowCodec(types).encode(rows.columns(), 0, rows.size());
        offsets[number] = Objects.requireNonNull(file).append(bytes, 0, bytes.length);
    }

    private Page keep(int number, BatchBuilder rows) {
        Page page = new Page(firstRows[number], rows.view(), rows.bytes());
        resident.put(number, page);
        residentBytes += page.bytes;
        return page;
    }

    private void updateMemory() {
        memory.resize(residentBytes + tail.bytes() + (long) PAGE_INDEX_BYTES * pages);
    }
    /** Returns the page that contains a row. Rows are numbered from 0. */
    public Page page(long row) {
        Page page = current;
        if (page == null || row < page.firstRow || row >= page.firstRow + page.rows.size()) {
            int found = Arrays.binarySearch(firstRows, 0, pages + 1, row);
            page = load(found >= 0 ? found : -found - 2);
            current = page;
        }
        return page;
    }

    private Page load(int number) {
        Page page = number == pages ? new Page(firstRows[pages], tail.view(), tail.bytes()) : resident.get(number);
        if (page != null) {
            return page;
        }
        Iterator<Page> oldest = resident.values().iterator();
        while (resident.size() > readers || residentBytes > 2 * readers * pageBytes) {
            residentBytes -= oldest.next().bytes;
            oldest.remove();
        }
        BatchBuilder rows = new BatchBuilder(types);
        new RowCodec(types)
                .decode(
                        Objects.requireNonNull(file).read(offsets[number]),
                        (int) (firstRows[number + 1] - firstRows[number]),
                        rows);
        page = keep(number, rows);
        updateMemory();
        return page;
    }
    /** Returns a batch that starts at a row, or null if there is no such row. */
    public @Nullable Batch read(long from) {
        if (from >= size()) {
            return null;
        }
        Page page = page(from);
        return page.rows.slice(page.position(from), page.rows.size() - page.position(from));
    }
    /** Returns an operator over the rows. Closing it leaves the spool open. */
    public Operator scan(Cancellation cancellation) {
        return new Operator() {
            private long nextRow;

            @Override
            public @Nullable Batch next() {
                cancellation.throwIfCancelled();
                Batch batch = read(nextRow);
                nextRow += batch == null ? 0 : batch.size();
                return batch;
            }

            @Override
            public void close() {}
        };
    }
    /** Removes all rows, and releases their memory and file. */
    public void clear() {
        if (file != null) {
            file.close();
            file = null;
        }
        tail.clear();
        resident.clear();
        current = null;
        pages = 0;
        residentBytes = 0;
        memory.release();
    }

    @Override
    public void close() {
        clear();
    }
}
