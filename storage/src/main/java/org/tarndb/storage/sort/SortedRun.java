package org.tarndb.storage.sort;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Varint;

/**
 * A temporary file of sorted entries, encoded as in {@link SortBuffer}. It is written once and then read once. Not
 * thread-safe.
 */
final class SortedRun implements SortedEntries {
    private static final byte[] EMPTY = {};

    private final SpillFile file;
    private final int blockBytes;
    private final boolean withValues;
    private final Runnable cancellationCheck;
    private byte[] block = EMPTY;
    private long nextBlock;
    /** The offset of the next entry in the block. */
    private int next;

    private int start;
    private int end;
    private int valueStart;
    /** Negative if the entry has no value. */
    private int valueLength = -1;
    /** Creates an empty run. A block exceeds {@code blockBytes} only if a single entry does. */
    SortedRun(SortOptions options, int blockBytes, boolean withValues) {
        this.file = new SpillFile(options.files());
        this.blockBytes = blockBytes;
        this.withValues = withValues;
        this.cancellationCheck = options.cancellationCheck();
    }
    /** Writes the entries and returns the file size in bytes. */
    long write(SortedEntries entries) {
        while (entries.next()) {
            add(entries.bytes(), entries.start(), entries.end() - entries.start(), entries.value());
        }
        flush();
        block = EMPTY;
        file.finish();
        return file.size();
    }

    private void add(byte[] bytes, int from, int length, byte @Nullable [] value) {
        int needed = Math.addExact(length + 2 * Varint.MAX_INT_BYTES, value == null ? 0 : value.length);
        if (needed > blockBytes - next) {
            flush();
        }
        if (needed > block.length) {
            block = new byte[Math.max(blockBytes, needed)];
        }
        next = Varint.put(block, next, length);
        System.arraycopy(bytes, from, block, next, length);
        next += length;
        if (withValues) {
            next = Varint.put(block, next, value == null ? 0 : value.length + 1);
        }
        if (value != null) {
            System.arraycopy(value, 0, block, next, value.length);
            next += value.length;
        }
    }

    private void flush() {
        if (next > 0) {
            cancellationCheck.run();
            file.append(block, 0, next);
            next = 0;
        }
    }

    @Override
    public boolean next() {
        if (next == block.length) {
            if (nextBlock == file.size()) {
                return false;
            }
            cancellationCheck.run();
            block = file.read(nextBlock);
            nextBlock += SpillFile.HEADER_BYTES + block.length;
            next = 0;
        }
        start = Varint.end(block, next);
        end = start + Varint.getInt(block, next);
        next = end;
        if (withValues) {
            valueLength = Varint.getInt(block, end) - 1;
            valueStart = Varint.end(block, end);
            next = valueStart + Math.max(0, valueLength);
        }
        return true;
    }

    @Override
    public byte[] bytes() {
        return block;
    }

    @Override
    public int start() {
        return start;
    }

    @Override
    public int end() {
        return end;
    }

    @Override
    public byte @Nullable [] value() {
        return valueLength < 0 ? null : Arrays.copyOfRange(block, valueStart, valueStart + valueLength);
    }

    void delete() {
        file.close();
    }
}
