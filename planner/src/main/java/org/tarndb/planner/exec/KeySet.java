package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.sort.SpillSet;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * A set of keys that answers each lookup immediately. Keys that do not fit in memory go to a hash table on disk. Not
 * thread-safe.
 */
public final class KeySet implements AutoCloseable {
    private final ExecutionContext context;
    private final Reservation memory;
    private final KeyTable table;
    private final RowCodec codec;
    private @Nullable SpillSet overflow;

    public KeySet(List<SqlType> types, ExecutionContext context) {
        this.context = context;
        this.memory = context.memory().newReservation();
        this.table = new KeyTable(types, memory);
        this.codec = new RowCodec(types);
    }
    /** Adds the key at a vector position and returns whether it was absent. */
    public boolean add(ColumnVector[] key, int position) {
        if (overflow == null) {
            if (!memory.isExhausted()) {
                return table.addIfAbsent(key, position);
            }
            overflow = new SpillSet(context.memory().files(), context.cancellation()::throwIfCancelled);
        }
        return table.find(key, position) == KeyTable.ABSENT && overflow.add(encode(key, position));
    }

    public boolean contains(ColumnVector[] key, int position) {
        return table.find(key, position) != KeyTable.ABSENT
                || (overflow != null && overflow.contains(encode(key, position)));
    }

    private byte[] encode(ColumnVector[] key, int position) {
        KeyWriter writer = new KeyWriter();
        for (int i = 0; i < key.length; i++) {
            codec.writeKey(writer, codec.keyPart(i, false, false), i, key[i].get(position));
        }
        return writer.toBytes();
    }
    /** Removes all keys, and releases their memory and file. */
    public void clear() {
        if (overflow != null) {
            overflow.close();
            overflow = null;
        }
        table.clear();
        memory.release();
    }

    @Override
    public void close() {
        clear();
    }
}
