package org.tarndb.storage.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnGroupWriter;
import org.tarndb.storage.codec.PackedInts;
import org.tarndb.storage.codec.PackedOutput;
import org.tarndb.storage.codec.PackedStringsWriter;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.StoredSchema;

/**
 * A reusable encoder for a {@link ColumnBlock}. It accepts any values: those that are not rows of a known schema are
 * stored whole. Not thread-safe.
 */
final class ColumnBlockBuilder {
    /** Bounds the buffers that a table with many schemas retains. */
    private static final int MAX_IDLE_WRITERS = 8;

    /** The encoded block. */
    final PackedOutput block = new PackedOutput();

    /** The ranges of the block's columns, or nothing if some values are stored whole. */
    final PackedOutput ranges = new PackedOutput();

    private final RowLayout layout;
    private final ColumnGroupWriter whole = new ColumnGroupWriter(null);
    private final Map<Integer, ColumnGroupWriter> writers = new HashMap<>();
    private final List<ColumnGroupWriter> groups = new ArrayList<>();
    private final PackedOutput keyBytes = new PackedOutput();
    private final PackedStringsWriter keys = new PackedStringsWriter();
    private int[] keyEnds = new int[16];
    private long[] groupNumbers = new long[16];
    private int size;
    private int lastSchemaId = -1;
    private @Nullable ColumnGroupWriter lastWriter;

    ColumnBlockBuilder(RowLayout layout) {
        this.layout = layout;
    }

    /** Adds some entries of a batch, copying the keys but not the values. */
    void add(EntryBatch batch, int from, int to) {
        for (int i = from; i < to; i++) {
            add(batch.keys, batch.keyOffsets[i], batch.keyOffsets[i + 1], batch.values[i]);
        }
    }

    void add(byte[] key, int start, int end, byte[] value) {
        if (size == keyEnds.length) {
            keyEnds = Arrays.copyOf(keyEnds, 2 * size);
            groupNumbers = Arrays.copyOf(groupNumbers, 2 * size);
        }
        keyBytes.putRaw(key, start, end - start);
        keyEnds[size] = keyBytes.length();
        groupNumbers[size++] = value == Run.TOMBSTONE ? ColumnBlock.DELETED : addToGroup(value) + 1;
    }

    private int addToGroup(byte[] value) {
        ColumnGroupWriter writer = writerFor(ColumnGroupWriter.schemaId(value));
        if (writer == null || !writer.tryAdd(value)) {
            writer = whole;
            whole.tryAdd(value);
        }
        if (writer.size() == 1) {
            groups.add(writer);
        }
        return groups.indexOf(writer);
    }

    private @Nullable ColumnGroupWriter writerFor(int schemaId) {
        if (schemaId != lastSchemaId) {
            StoredSchema schema = schemaId < 0 ? null : layout.storedSchema(schemaId);
            lastSchemaId = schemaId;
            lastWriter = schema == null ? null : writers.computeIfAbsent(schemaId, id -> new ColumnGroupWriter(schema));
        }
        return lastWriter;
    }

    /** Encodes the block and starts a new one. Returns false instead if the entries are better stored row by row. */
    boolean finish(int contentBytes) {
        boolean isColumnar = size > 1 && whole.size() <= size / 2;
        block.clear();
        ranges.clear();
        if (isColumnar) {
            encode(contentBytes);
        }
        groups.forEach(ColumnGroupWriter::clear);
        groups.clear();
        if (writers.size() > MAX_IDLE_WRITERS) {
            writers.clear();
        }
        keyBytes.clear();
        size = 0;
        return isColumnar;
    }

    private void collectKeys() {
        for (int i = 0; i < size; i++) {
            keys.add(keyBytes.bytes(), i == 0 ? 0 : keyEnds[i - 1], keyEnds[i]);
        }
    }

    private void encode(int contentBytes) {
        block.putVarint(size);
        block.putVarint(contentBytes);
        collectKeys();
        keys.write(false, contentBytes, block);
        PackedInts.write(groupNumbers, size, block);
        block.putVarint(groups.size());
        groups.forEach(group -> group.write(block, ranges));
        block.pad();
        if (whole.size() > 0) {
            ranges.clear();
        }
    }
}
