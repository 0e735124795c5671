package org.tarndb.planner.exec;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * An in-memory hash table that assigns consecutive numbers, starting at 0, to distinct keys. NULL is treated as an
 * ordinary value. Not thread-safe.
 */
public final class KeyTable {
    public static final int ABSENT = -1;

    private static final int INITIAL_SLOTS = 16;
    private static final int SLOT_BYTES_PER_KEY = 4 * Long.BYTES;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final SqlType[] types;
    private final BatchBuilder keys;
    private final Reservation memory;
    /** Slots for linear probing: 0, or a hash code in the high half and the key number plus 1 in the low half. */
    private long[] slots = new long[INITIAL_SLOTS];
    /** Whether the keys are ascending longs that {@link #slots} does not contain yet. */
    private boolean isAscending;

    /** Creates a table that adds its growth to a reservation, which the caller releases. */
    public KeyTable(List<SqlType> types, Reservation memory) {
        this.types = new SqlType[types.size()];
        for (int i = 0; i < this.types.length; i++) {
            this.types[i] = ComparisonType.of(types.get(i), types.get(i)).target();
        }
        this.keys = new BatchBuilder(types);
        this.memory = memory;
    }

    public int size() {
        return keys.size();
    }
    /** Returns the keys, each at the position of its number. */
    public ColumnVector[] keys() {
        return keys.columns();
    }
    /** Adds the key at a vector position if it is absent, and returns its number. */
    public int add(ColumnVector[] key, int position) {
        index();
        int hash = hash(key, position);
        int slot = slotOf(key, position, hash);
        return slots[slot] == 0 ? insert(key, position, hash, slot) : (int) slots[slot] - 1;
    }
    /**
     * Adds the keys in some rows of a batch, and stores their numbers by position.
     *
     * @param batch rows that consist of the key columns
     */
    public void addAll(Batch batch, int fromRow, int toRow, int[] numbers) {
        ColumnVector[] key = batch.columns();
        int row = fromRow;
        if (key.length == 1 && key[0] instanceof LongVector longs && !longs.mayHaveNulls()) {
            isAscending |= size() == 0;
            row = isAscending ? addAscending(batch, row, toRow, numbers) : row;
            if (row < toRow && !keys()[0].mayHaveNulls()) {
                addLongs(batch, row, toRow, numbers);
                return;
            }
        }
        for (; row < toRow; row++) {
            numbers[batch.position(row)] = add(key, batch.position(row));
        }
    }

    /** Adds keys without hashing them, as long as they ascend. Returns the row at which that ends. */
    private int addAscending(Batch batch, int fromRow, int toRow, int[] numbers) {
        long[] values = ((LongVector) batch.column(0)).values();
        int[] added = new int[toRow - fromRow];
        int count = 0;
        int size = size();
        long last = size == 0 ? Long.MIN_VALUE : ((LongVector) keys()[0]).values()[size - 1];
        int row = fromRow;
        for (; row < toRow && values[batch.position(row)] >= last; row++) {
            int position = batch.position(row);
            added[count] = position;
            count += values[position] > last || size + count == 0 ? 1 : 0;
            last = values[position];
            numbers[position] = size + count - 1;
        }
        if (count > 0) {
            long before = keys.bytes();
            keys.addAll(batch.select(added, count), 0, Long.MAX_VALUE);
            memory.add(keys.bytes() - before + (long) count * SLOT_BYTES_PER_KEY);
        }
        return row;
    }

    /** Repeats {@link #add} for a single column of longs without NULLs. */
    private void addLongs(Batch batch, int fromRow, int toRow, int[] numbers) {
        index();
        long[] values = ((LongVector) batch.column(0)).values();
        long[] stored = ((LongVector) keys()[0]).values();
        for (int row = fromRow; row < toRow; row++) {
            int position = batch.position(row);
            int hash = finish(mix(0, values[position]));
            int slot = hash & (slots.length - 1);
            long entry;
            while ((entry = slots[slot]) != 0
                    && ((int) (entry >>> Integer.SIZE) != hash || stored[(int) entry - 1] != values[position])) {
                slot = (slot + 1) & (slots.length - 1);
            }
            if (entry == 0) {
                numbers[position] = insert(batch.columns(), position, hash, slot);
                stored = ((LongVector) keys()[0]).values();
            } else {
                numbers[position] = (int) entry - 1;
            }
        }
    }

    private void index() {
        if (isAscending) {
            isAscending = false;
            slots = new long[Math.max(INITIAL_SLOTS, Math.multiplyExact(Integer.highestOneBit(size()), 4))];
            for (int number = 0; number < size(); number++) {
                place(((long) hash(keys(), number) << Integer.SIZE) | (number + 1));
            }
        }
    }

    /** Adds a key and returns whether it was absent. */
    public boolean addIfAbsent(ColumnVector[] key, int position) {
        int next = size();
        return add(key, position) == next;
    }

    private int insert(ColumnVector[] key, int position, int hash, int slot) {
        long before = keys.bytes();
        keys.add(key, position);
        memory.add(keys.bytes() - before + SLOT_BYTES_PER_KEY);
        slots[slot] = ((long) hash << Integer.SIZE) | size();
        if (size() > slots.length / 2) {
            grow();
        }
        return size() - 1;
    }
    /**
     * Returns the number of the key at a vector position, or {@link #ABSENT}. Threads may search concurrently if the
     * table no longer changes, and {@link #addAll} has not been used.
     */
    public int find(ColumnVector[] key, int position) {
        index();
        return (int) slots[slotOf(key, position, hash(key, position))] - 1;
    }
    /** Returns a hash code that is the same for equal keys. */
    public int hash(ColumnVector[] key, int position) {
        long hash = 0;
        for (int i = 0; i < key.length; i++) {
            long value = key[i].isNull(position)
                    ? GOLDEN_RATIO
                    : key[i] instanceof LongVector longs
                            ? longs.values()[position]
                            : types[i].hashKey(Objects.requireNonNull(value(key[i], position)))
                                    .hashCode();
            hash = mix(hash, value);
        }
        return finish(hash);
    }

    private static long mix(long hash, long value) {
        long product = (hash + value) * GOLDEN_RATIO;
        return product ^ (product >>> Integer.SIZE);
    }

    private static int finish(long hash) {
        return (int) ((hash * GOLDEN_RATIO) >>> Integer.SIZE);
    }

    /** Returns the slot that contains the key, or the empty slot where it would be inserted. */
    private int slotOf(ColumnVector[] key, int position, int hash) {
        int mask = slots.length - 1;
        for (int slot = hash & mask; ; slot = (slot + 1) & mask) {
            long entry = slots[slot];
            if (entry == 0
                    || ((int) (entry >>> Integer.SIZE) == hash
                            && areEqual(key, position, keys.columns(), (int) entry - 1))) {
                return slot;
            }
        }
    }

    /** Compares two keys of this table's types. Like {@link #hash}, it is thread-safe. */
    public boolean areEqual(ColumnVector[] key, int position, ColumnVector[] stored, int number) {
        for (int i = 0; i < key.length; i++) {
            boolean equal = key[i] instanceof LongVector longs && !longs.isNull(position) && !stored[i].isNull(number)
                    ? longs.values()[position] == ((LongVector) stored[i]).values()[number]
                    : areEqual(types[i], value(key[i], position), value(stored[i], number));
            if (!equal) {
                return false;
            }
        }
        return true;
    }

    /** Reads a value, without a virtual call in the common case. */
    private static @Nullable Object value(ColumnVector vector, int position) {
        return vector instanceof ObjectVector objects && !objects.isNull(position)
                ? objects.values()[position]
                : vector.get(position);
    }

    private static boolean areEqual(SqlType type, @Nullable Object a, @Nullable Object b) {
        return (!(a instanceof List) && Objects.equals(a, b)) || (a != null && b != null && type.compare(a, b) == 0);
    }

    private void grow() {
        long[] old = slots;
        slots = new long[Math.multiplyExact(old.length, 2)];
        for (long entry : old) {
            if (entry != 0) {
                place(entry);
            }
        }
    }

    private void place(long entry) {
        int mask = slots.length - 1;
        int slot = (int) (entry >>> Integer.SIZE) & mask;
        while (slots[slot] != 0) {
            slot = (slot + 1) & mask;
        }
        slots[slot] = entry;
    }

    public void clear() {
        if (size() > 0) {
            keys.clear();
            isAscending = false;
            slots = new long[INITIAL_SLOTS];
        }
    }
}
