package org.tarndb.planner.exec.scan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.EntryColumns.Source;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyReader;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Representation;

/**
 * A decoder for index entries. The {@code keys} of a block hold the index key followed by the row key, and its
 * {@code rows} hold the INCLUDE columns.
 */
final class EntryDecoder implements ScanDecoder {
    private final KeyReader indexKey;
    private final KeyReader rowKey;
    private final int indexParts;
    /** The number of leading key parts that must be parsed to reach the last requested column. */
    private final int parts;

    /** The decoder for INCLUDE columns, or null if the index has none. */
    private final @Nullable RowDecoder included;

    private final @Nullable Source[] sources;
    private final Representation[] representations;
    /** The byte offset of each key part in the current block, indexed by {@code entry * parts + part}. */
    private int[] starts = {};

    /** Creates a decoder. Each column must be covered by the index or be {@link TableColumns#UNUSED}. */
    EntryDecoder(TableDef table, IndexDef index, List<Integer> columns) {
        this.indexKey = new KeyReader(table.indexCodec(index));
        this.rowKey = new KeyReader(table.keyCodec());
        this.indexParts = index.columns().size();
        this.sources = new @Nullable Source[columns.size()];
        this.representations = new Representation[columns.size()];
        Integer[] ordinals = new Integer[columns.size()];
        int partsNeeded = 0;
        for (int i = 0; i < sources.length; i++) {
            int column = columns.get(i);
            Source source = column == TableColumns.UNUSED ? null : EntryColumns.source(table, index, column);
            if (source == null && column != TableColumns.UNUSED) {
                throw TarnException.internal("index \"" + index.name() + "\" does not cover column " + column);
            }
            sources[i] = source;
            ordinals[i] = source == null ? TableColumns.UNUSED : source.position();
            representations[i] = TableColumns.type(table, column).representation();
            partsNeeded = Math.max(partsNeeded, source == null ? 0 : partOf(source) + 1);
        }
        this.parts = partsNeeded;
        RowLayout layout = table.entries(index).includedLayout();
        this.included = layout == null ? null : new RowDecoder(layout, List.of(ordinals));
    }

    /** Returns the part number of a column in the combined index and row key, or -1 for an INCLUDE column. */
    private int partOf(Source source) {
        return switch (source.section()) {
            case INDEX_KEY -> source.position();
            case ROW_KEY -> indexParts + source.position();
            case INCLUDED -> -1;
        };
    }

    @Override
    public boolean needsKeys() {
        return parts > 0;
    }

    @Override
    public void begin(byte[][] keys, byte[][] rows, int count) {
        if (included != null) {
            included.begin(keys, rows, count);
        }
        if (!needsKeys()) {
            return;
        }
        if (starts.length < count * parts) {
            starts = new int[count * parts];
        }
        for (int i = 0; i < count; i++) {
            byte[] entry = keys[i];
            int offset = 0;
            for (int part = 0; part < parts; part++) {
                starts[i * parts + part] = offset;
                if (part < parts - 1) {
                    offset = part < indexParts
                            ? indexKey.next(part, entry, offset)
                            : rowKey.next(part - indexParts, entry, offset);
                }
            }
        }
    }

    @Override
    public int columnCount() {
        return sources.length;
    }

    @Override
    public ColumnVector decode(int output, Batch selected, byte[][] keys, byte[][] rows) {
        Source source = sources[output];
        if (source != null && partOf(source) < 0) {
            return Objects.requireNonNull(included).decode(output, selected, keys, rows);
        }
        ColumnVector destination = ColumnVector.of(representations[output], selected.positions());
        if (source != null) {
            decode(partOf(source) < indexParts ? indexKey : rowKey, source, selected, keys, destination);
        }
        return destination;
    }

    private void decode(KeyReader reader, Source source, Batch selected, byte[][] keys, ColumnVector destination) {
        int entryPart = partOf(source);
        if (destination instanceof LongVector longs) {
            decodeLongs(reader, source.position(), entryPart, selected, keys, longs);
            return;
        }
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            destination.set(i, reader.get(source.position(), keys[i], starts[i * parts + entryPart]));
        }
    }

    private void decodeLongs(
            KeyReader reader, int part, int entryPart, Batch selected, byte[][] keys, LongVector destination) {
        long[] longs = destination.values();
        for (int n = 0; n < selected.size(); n++) {
            int i = selected.position(n);
            int start = starts[i * parts + entryPart];
            if (reader.isNull(part, keys[i], start)) {
                destination.setNull(i);
            } else {
                longs[i] = reader.getLong(part, keys[i], start);
            }
        }
    }
}
