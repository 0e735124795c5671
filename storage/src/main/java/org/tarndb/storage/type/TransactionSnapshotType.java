package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The types PG_SNAPSHOT and TXID_SNAPSHOT. Files store PostgreSQL's binary format. */
final class TransactionSnapshotType extends SqlType {
    TransactionSnapshotType(TypeKind kind) {
        super(kind);
    }

    @Override
    Object input(String text, ZoneId zone) {
        String[] parts = text.split(":", -1);
        TransactionSnapshot snapshot = null;
        if (parts.length == 3) {
            String list = parts[2].endsWith(",") ? parts[2].substring(0, parts[2].length() - 1) : parts[2];
            List<Long> running = parts[2].isEmpty()
                    ? List.of()
                    : Arrays.stream(list.split(",", -1))
                            .map(TransactionSnapshotType::parseId)
                            .toList();
            snapshot = validated(parseId(parts[0]), parseId(parts[1]), running);
        }
        if (snapshot == null) {
            throw invalidInput(text);
        }
        return snapshot;
    }

    /** Returns 0, which no snapshot can contain, for an invalid number. */
    private static long parseId(String text) {
        try {
            return Long.parseUnsignedLong(text.stripLeading());
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the snapshot without repeated IDs, or null if the IDs are out of order. */
    private static @Nullable TransactionSnapshot validated(long xmin, long xmax, List<Long> running) {
        if (xmin == 0 || Long.compareUnsigned(xmin, xmax) > 0) {
            return null;
        }
        long last = xmin;
        for (long id : running) {
            if (Long.compareUnsigned(id, last) < 0 || Long.compareUnsigned(id, xmax) >= 0) {
                return null;
            }
            last = id;
        }
        return new TransactionSnapshot(xmin, xmax, running.stream().distinct().toList());
    }

    @Override
    public String format(Object value, ZoneId zone) {
        TransactionSnapshot snapshot = (TransactionSnapshot) value;
        return Long.toUnsignedString(snapshot.xmin()) + ":" + Long.toUnsignedString(snapshot.xmax()) + ":"
                + snapshot.running().stream().map(Long::toUnsignedString).collect(Collectors.joining(","));
    }

    @Override
    public boolean isComparable() {
        return false;
    }

    @Override
    public int compare(Object a, Object b) {
        return Arrays.compareUnsigned(encode(a), encode(b));
    }

    @Override
    public long heapBytes(Object value) {
        return (2L + ((TransactionSnapshot) value).running().size()) * OBJECT_BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        TransactionSnapshot snapshot = (TransactionSnapshot) value;
        int count = snapshot.running().size();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + (2 + count) * Long.BYTES);
        bytes.putInt(count).putLong(snapshot.xmin()).putLong(snapshot.xmax());
        snapshot.running().forEach(bytes::putLong);
        return bytes.array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return read(ByteBuffer.wrap(bytes, from, to - from));
    }

    private static TransactionSnapshot read(ByteBuffer data) {
        int count = data.getInt();
        long xmin = data.getLong();
        long xmax = data.getLong();
        List<Long> running = new ArrayList<>();
        for (long i = Integer.toUnsignedLong(count); i > 0; i--) {
            running.add(data.getLong());
        }
        return new TransactionSnapshot(xmin, xmax, running);
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        TransactionSnapshot given = read(data);
        TransactionSnapshot snapshot = validated(given.xmin(), given.xmax(), given.running());
        if (snapshot == null) {
            throw new TarnException(ErrorCode.INVALID_BINARY_REPRESENTATION, "invalid external pg_snapshot data");
        }
        return snapshot;
    }
}
