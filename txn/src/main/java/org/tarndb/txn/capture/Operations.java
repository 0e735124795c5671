package org.tarndb.txn.capture;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.txn.status.TransactionId;

/**
 * The {@linkplain Operation operations} of a transaction in order. Immutable, so a savepoint keeps a reference.
 *
 * <p>Full chunks are {@link #entries} of a store, which can spill and which the change log adopts as it is. The latest
 * operations are a list, and become part of the {@link #header}.
 */
public final class Operations {
    public static final Operations NONE =
            new Operations(null, null, 0, new long[0], 0, 0, 0, SortedStore.empty(), SortedStore.empty());

    /** The size of a transaction that has exceeded the limit, and whose operations have been discarded. */
    static final long TOO_LARGE = 1L << 60;

    private static final int CHUNK_BYTES = Operation.MIN_SHARED_BYTES;

    // The low bits of an element of the tables.
    private static final int TRUNCATED = 1;
    private static final int STAGED = 2;
    private static final int FLAG_BITS = 2;

    /** The position of the {@link Fact}s in an element of the tables, which has room for 8. They are not stored. */
    private static final int FIRST_FACT_BIT = 56;

    private static final long STORED_BITS = (1L << FIRST_FACT_BIT) - 1;

    /** What a transaction has done to a table so far. It determines whether a comparison could replace the operations. */
    public enum Fact {
        INSERTED,
        /** A row that may be committed has been updated or removed. */
        CHANGED,
        /** A key no longer tells an inserted row from a committed one. */
        MIXED_KEYS,
        /** An inserted row has been removed. */
        TRANSIENT,
        /** A row has been inserted before the table was attached. */
        INSERTED_BEFORE_ATTACH,
        /** A row has been inserted while the table was a partition. */
        INSERTED_IN_PARTITION,
        /** An inserted row has been removed after that. */
        TRANSIENT_IN_PARTITION,
        /** A row that may have been inserted has been removed, and the operations do not tell a reader of it. */
        UNTRACED_REMOVAL;

        @SuppressWarnings("EnumOrdinal")
        private long bit() {
            return 1L << (FIRST_FACT_BIT + ordinal());
        }
    }

    /** The list of the operations that are in no chunk yet, from the newest. */
    private final @Nullable Operation last;

    private final @Nullable Operations earlier;
    private final long listedBytes;

    /** The IDs and flags of the tables, in the order of their first operation. */
    private final long[] tables;

    private final long count;
    private final long bytes;
    private final int chunks;
    private final SortedStore entries;

    /** The keys of the committed rows that have been removed and inserted again. They are not stored. */
    private final SortedStore reinserted;

    private Operations(
            @Nullable Operation last,
            @Nullable Operations earlier,
            long listedBytes,
            long[] tables,
            long count,
            long bytes,
            int chunks,
            SortedStore entries,
            SortedStore reinserted) {
        this.last = last;
        this.earlier = earlier;
        this.listedBytes = listedBytes;
        this.tables = tables;
        this.count = count;
        this.bytes = bytes;
        this.chunks = chunks;
        this.entries = entries;
        this.reinserted = reinserted;
    }

    public boolean isEmpty() {
        return this == NONE || (bytes == 0 && writtenTables() == 0);
    }

    /** Returns whether an element of the tables has operations or stages, rather than only a fact about its keys. */
    private static boolean isWritten(long table) {
        return (table & (Fact.INSERTED.bit() | Fact.CHANGED.bit())) != 0;
    }

    private int writtenTables() {
        int written = 0;
        for (long table : tables) {
            written += isWritten(table) ? 1 : 0;
        }
        return written;
    }

    public SortedStore entries() {
        return entries;
    }

    public long sizeBytes() {
        return bytes;
    }

    public long heapBytes() {
        return 2 * listedBytes
                + (chunks == 0 ? 0 : entries.heapBytes())
                + (reinserted.isEmpty() ? 0 : reinserted.heapBytes());
    }

    /** Returns a copy with an operation appended. The ID of the transaction makes the keys of its chunks unique. */
    public Operations with(Operation operation, TransactionId id) {
        if (bytes == TOO_LARGE) {
            return this;
        }
        long size = operation.sizeBytes();
        long[] changed = operation.isMessage() ? tables : tablesWith(operation.tableId(), flagsOf(operation));
        Operations next = new Operations(
                operation, this, listedBytes + size, changed, count + 1, bytes + size, chunks, entries, reinserted);
        return next.listedBytes < CHUNK_BYTES ? next : next.withChunk(id);
    }

    private long flagsOf(Operation operation) {
        long id = operation.tableId();
        long removal = (has(id, Fact.INSERTED) ? Fact.TRANSIENT.bit() : 0)
                | (has(id, Fact.INSERTED_IN_PARTITION) ? Fact.TRANSIENT_IN_PARTITION.bit() : 0);
        return switch (operation.kind()) {
            case INSERT -> Fact.INSERTED.bit();
            case DELETE_TRANSIENT, DELETE_CONFLICTING -> removal;
            case TRUNCATE ->
                TRUNCATED
                        | Fact.CHANGED.bit()
                        | removal
                        | (hasFlag(id, STAGED) && has(id, Fact.INSERTED) ? Fact.UNTRACED_REMOVAL.bit() : 0);
            case ATTACH -> Fact.INSERTED_BEFORE_ATTACH.bit();
            default -> Fact.CHANGED.bit();
        };
    }

    /** Returns a copy which states that the stages of a migration have changed a table without operations. */
    public Operations withStagedTable(long tableId) {
        return withTables(tablesWith(tableId, STAGED | Fact.CHANGED.bit() | Fact.MIXED_KEYS.bit()));
    }

    public Operations with(long tableId, Fact fact) {
        return withTables(tablesWith(tableId, fact.bit()));
    }

    private Operations withTables(long[] changed) {
        return changed == tables || bytes == TOO_LARGE
                ? this
                : new Operations(last, earlier, listedBytes, changed, count, bytes, chunks, entries, reinserted);
    }

    public SortedStore reinserted() {
        return reinserted;
    }

    public Operations withReinserted(SortedStore keys) {
        return bytes == TOO_LARGE
                ? this
                : new Operations(last, earlier, listedBytes, tables, count, bytes, chunks, entries, keys);
    }

    public boolean has(long tableId, Fact fact) {
        return hasFlag(tableId, fact.bit());
    }

    public boolean truncates(long tableId) {
        return hasFlag(tableId, TRUNCATED);
    }

    private boolean hasFlag(long tableId, long flag) {
        int position = positionOf(tableId);
        return position >= 0 && (tables[position] & flag) != 0;
    }

    /** Returns whether the transaction has truncated a table. */
    boolean truncates() {
        return anyTableHas(TRUNCATED);
    }

    /** Returns whether stages have changed a table. */
    public boolean hasStages() {
        return anyTableHas(STAGED);
    }

    private boolean anyTableHas(long flag) {
        for (long table : tables) {
            if ((table & flag) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the part of the header that describes the tables. */
    Header summary() {
        return new Header(
                Arrays.stream(tables)
                        .filter(Operations::isWritten)
                        .map(table -> table & STORED_BITS)
                        .toArray(),
                count,
                bytes,
                0,
                0,
                0);
    }

    /** Returns the operations of a transaction whose commit invalidates all slots. */
    public static Operations tooLarge() {
        return new Operations(null, null, 0, NONE.tables, 0, TOO_LARGE, 0, SortedStore.empty(), SortedStore.empty());
    }

    private int positionOf(long tableId) {
        int position = tables.length - 1;
        while (position >= 0 && (tables[position] & STORED_BITS) >>> FLAG_BITS != tableId) {
            position--;
        }
        return position;
    }

    private long[] tablesWith(long tableId, long flags) {
        int position = positionOf(tableId);
        if (position >= 0 && (tables[position] & flags) == flags) {
            return tables;
        }
        long[] changed = Arrays.copyOf(tables, tables.length + (position < 0 ? 1 : 0));
        changed[position < 0 ? tables.length : position] |= tableId << FLAG_BITS | flags;
        return changed;
    }

    private Operations withChunk(TransactionId id) {
        List<byte[]> shared = new ArrayList<>(0);
        ByteWriter out = new ByteWriter();
        writeListed(out, shared);
        StoreEditor editor = entries.edit();
        editor.insert(key(id.epoch(), id.number(), chunks, 0), out.toBytes());
        for (int i = 0; i < shared.size(); i++) {
            editor.insert(key(id.epoch(), id.number(), chunks, i + 1), shared.get(i));
        }
        return new Operations(null, null, 0, tables, count, bytes, chunks + 1, editor.build(), reinserted);
    }

    private void writeListed(ByteWriter out, List<byte[]> shared) {
        int size = 0;
        for (Operations node = this; node.earlier != null; node = node.earlier) {
            size++;
        }
        Operation[] listed = new Operation[size];
        for (Operations node = this; node.earlier != null; node = node.earlier) {
            listed[--size] = Objects.requireNonNull(node.last);
        }
        for (Operation operation : listed) {
            operation.write(out, shared);
        }
        out.putByte(0);
    }

    private static byte[] key(long epoch, long number, int chunk, int array) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES + 2 * Integer.BYTES)
                .put(ChangeLog.CHUNK)
                .putLong(epoch)
                .putLong(number)
                .putInt(chunk)
                .putInt(array)
                .array();
    }

    /** Returns the {@link Header} followed by the last chunk, which has no large arrays. */
    public byte[] header(TransactionId id) {
        ByteWriter out = new ByteWriter(ByteWriter.DEFAULT_PART_BYTES, listedBytes + 16).putVarint(writtenTables());
        for (long table : tables) {
            if (isWritten(table)) {
                out.putVarint(table & STORED_BITS);
            }
        }
        out.putVarint(count).putVarint(bytes).putVarint(chunks);
        if (chunks > 0) {
            out.putVarint(id.epoch()).putVarint(id.number());
        }
        writeListed(out, List.of());
        return out.toBytes();
    }

    /** The summary of a transaction's operations. */
    @SuppressWarnings("ArrayRecordComponent") // Headers are never compared.
    public record Header(long[] tables, long count, long bytes, int chunks, long epoch, long number) {
        static final byte[] EMPTY = NONE.header(new TransactionId(1, 1));

        /** Reads a header, and leaves the reader at the last chunk. */
        public static Header read(ByteReader in) {
            long[] tables = new long[in.getCount()];
            for (int i = 0; i < tables.length; i++) {
                tables[i] = in.getVarint();
            }
            long count = in.getVarint();
            long bytes = in.getVarint();
            int chunks = in.getInt();
            return new Header(
                    tables, count, bytes, chunks, chunks == 0 ? 0 : in.getVarint(), chunks == 0 ? 0 : in.getVarint());
        }

        int tableCount() {
            return tables.length;
        }

        long tableId(int position) {
            return tables[position] >>> FLAG_BITS;
        }

        boolean isTruncated(int position) {
            return (tables[position] & TRUNCATED) != 0;
        }

        boolean isStaged(int position) {
            return (tables[position] & STAGED) != 0;
        }

        /** Returns the key of a chunk if {@code array} is 0, and otherwise that of one of its large arrays. */
        public byte[] entryKey(int chunk, int array) {
            return key(epoch, number, chunk, array);
        }
    }
}
