package org.tarndb.txn.lock;

import com.google.errorprone.annotations.Immutable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The identity of a lockable object. Compared by value. */
@Immutable
public sealed class LockKey {
    /** The kind of object, which determines the meaning of the object ID and the key bytes. */
    public enum Kind {
        /** A whole table, or a view, sequence or type, identified by its ID. */
        TABLE,
        /** A row, which need not exist, identified by table ID and row key. */
        ROW,
        /** A unique key, which need not exist, identified by index ID and encoded columns. */
        UNIQUE_KEY,
        /** A catalog name, which need not exist, identified by namespace and UTF-8 name. */
        NAME,
        /** An application-defined key, identified by its text. */
        ADVISORY
    }

    private static final byte[] NO_KEY = {};

    /** Recent table keys by ID, because every statement needs one. A race only repeats the work. */
    private static final @Nullable LockKey[] TABLES = new LockKey[256];

    private final Kind kind;
    private final long objectId;

    @SuppressWarnings("Immutable") // The factory methods forbid modifying the array.
    private final byte[] key;

    private final int hash;

    @SuppressWarnings("EnumOrdinal") // Unlike an enum's hash code, the ordinal is reproducible.
    private LockKey(Kind kind, long objectId, byte[] key) {
        this.kind = kind;
        this.objectId = objectId;
        this.key = key;
        this.hash = (31 * hash(key) + Long.hashCode(objectId)) * 31 + kind.ordinal();
    }

    /** Computes FNV-1a. {@link Arrays#hashCode(byte[])} maps a million consecutive integers to only 23,000 values. */
    private static int hash(byte[] key) {
        int hash = 0x811C9DC5;
        for (byte b : key) {
            hash = (hash ^ (b & 0xFF)) * 0x01000193;
        }
        return hash;
    }

    public static LockKey table(long tableId) {
        int slot = Math.floorMod(tableId, TABLES.length);
        LockKey key = TABLES[slot];
        if (key == null || key.objectId != tableId) {
            key = new LockKey(Kind.TABLE, tableId, NO_KEY);
            TABLES[slot] = key;
        }
        return key;
    }

    /** Returns the key for a row. The array is not copied and must not be modified. */
    public static LockKey row(long tableId, byte[] primaryKey) {
        return new LockKey(Kind.ROW, tableId, primaryKey);
    }

    /**
     * Returns the key for a unique index value.
     *
     * @param indexColumns the encoded columns without the row key; not copied and must not be modified
     */
    public static LockKey uniqueKey(long indexId, byte[] indexColumns) {
        return new LockKey(Kind.UNIQUE_KEY, indexId, indexColumns);
    }

    /** Returns a {@link #uniqueKey} that also conflicts with every key of the index whose interval overlaps its own. */
    public static LockKey range(long indexId, byte[] indexColumns, byte[] from, byte[] toExclusive) {
        return Range.of(indexId, indexColumns, from, toExclusive);
    }

    /** A key with an interval, which the key determines. {@link LockedRanges} grants it, always exclusively. */
    @SuppressWarnings("Immutable")
    static final class Range extends LockKey {
        final byte[] from;
        final byte[] to;

        /** Returns the supertype, so that verifying {@link LockKey} does not load this class. */
        static LockKey of(long indexId, byte[] key, byte[] from, byte[] to) {
            return new Range(indexId, key, from, to);
        }

        private Range(long indexId, byte[] key, byte[] from, byte[] to) {
            super(Kind.UNIQUE_KEY, indexId, key);
            this.from = ByteBuffer.allocate(Long.BYTES + from.length)
                    .putLong(indexId)
                    .put(from)
                    .array();
            this.to = ByteBuffer.allocate(Long.BYTES + to.length)
                    .putLong(indexId)
                    .put(to)
                    .array();
        }
    }

    /** Returns the key for a name. Equal names in different namespaces do not conflict. */
    public static LockKey name(long namespace, String name) {
        return new LockKey(Kind.NAME, namespace, name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the key for an advisory lock. */
    public static LockKey advisory(String key) {
        return new LockKey(Kind.ADVISORY, 0, key.getBytes(StandardCharsets.UTF_8));
    }

    boolean isRange() {
        return getClass() != LockKey.class;
    }

    public final Kind kind() {
        return kind;
    }

    /** Returns the table ID, index ID or namespace, depending on the kind. */
    public final long objectId() {
        return objectId;
    }

    /** Returns the key bytes, which are empty for a table and must not be modified. */
    public byte[] key() {
        return key;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof LockKey that
                        && hash == that.hash
                        && kind == that.kind
                        && objectId == that.objectId
                        && Arrays.equals(key, that.key));
    }

    @Override
    public final int hashCode() {
        return hash;
    }

    /** Returns a debugging representation. Error messages use the lock table's describer instead. */
    @Override
    public String toString() {
        return switch (kind) {
            case TABLE -> "table " + objectId;
            case ROW -> "row " + HexFormat.of().formatHex(key) + " of table " + objectId;
            case UNIQUE_KEY -> "key " + HexFormat.of().formatHex(key) + " of index " + objectId;
            case ADVISORY -> "advisory key " + new String(key, StandardCharsets.UTF_8);
            case NAME -> "name " + new String(key, StandardCharsets.UTF_8);
        };
    }
}
