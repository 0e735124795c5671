package org.tarndb.storage.journal;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import org.tarndb.storage.error.TarnException;

/**
 * The payload of a journal record, split into parts so that large records need no contiguous array. Part boundaries are
 * not significant and may differ when the record is read back. The arrays must not be modified.
 */
public final class JournalRecord {
    public static final int MAX_PART_BYTES = JournalLayout.MAX_PAYLOAD_BYTES;

    private final List<byte[]> parts;
    private final long sizeBytes;

    private JournalRecord(List<byte[]> parts, long sizeBytes) {
        this.parts = parts;
        this.sizeBytes = sizeBytes;
    }

    private JournalRecord(List<byte[]> parts) {
        long size = 0;
        for (int i = 0; i < parts.size(); i++) {
            byte[] part = parts.get(i);
            if (part.length > MAX_PART_BYTES) {
                throw TarnException.internal("journal record part is too large: " + part.length + " bytes");
            }
            size += part.length;
        }
        this.parts = parts;
        this.sizeBytes = size;
    }

    /** Creates a record that takes ownership of the arrays, each of at most {@link #MAX_PART_BYTES} bytes. */
    public static JournalRecord ofParts(List<byte[]> parts) {
        return new JournalRecord(parts.isEmpty() ? List.of(new byte[0]) : List.copyOf(parts));
    }

    /** Creates a record from one array, which is copied only if it must be split. */
    public static JournalRecord of(byte[] bytes) {
        if (bytes.length <= MAX_PART_BYTES) {
            return new JournalRecord(List.of(bytes));
        }
        List<byte[]> parts = new ArrayList<>();
        for (int from = 0; from < bytes.length; from += MAX_PART_BYTES) {
            parts.add(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + MAX_PART_BYTES)));
        }
        return new JournalRecord(parts);
    }

    /** Creates a record whose parts stay in a file and are read on each access. */
    static JournalRecord ofFile(List<Long> offsets, long sizeBytes, LongFunction<byte[]> reader) {
        return new JournalRecord(
                new AbstractList<>() {
                    @Override
                    public byte[] get(int index) {
                        return reader.apply(offsets.get(index));
                    }

                    @Override
                    public int size() {
                        return offsets.size();
                    }
                },
                sizeBytes);
    }

    /** Returns a record with another first part of the same size. */
    public JournalRecord withFirstPart(byte[] first) {
        return new JournalRecord(
                new AbstractList<>() {
                    @Override
                    public byte[] get(int index) {
                        return index == 0 ? first : parts.get(index);
                    }

                    @Override
                    public int size() {
                        return parts.size();
                    }
                },
                sizeBytes);
    }

    /** Returns at least one part. A large record reads a part on each access, which can fail with IO_ERROR. */
    public List<byte[]> parts() {
        return parts;
    }

    public long sizeBytes() {
        return sizeBytes;
    }
}
