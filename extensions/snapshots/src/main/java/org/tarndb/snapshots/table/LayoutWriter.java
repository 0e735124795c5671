package org.tarndb.snapshots.table;

import java.util.function.BiConsumer;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.layout.FileLayout;
import org.tarndb.snapshots.layout.LayoutKeys;
import org.tarndb.snapshots.layout.Partitioner;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortOptions;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.txn.snapshot.PublishPhase;

/**
 * A writer that arranges rows in the table's layout. Unless the layout is plain key order, rows go through an external
 * sort so that only one file is open at a time. Not thread-safe.
 */
final class LayoutWriter {
    /** A source of (key, row) pairs in key order. */
    interface Source {
        void forEach(BiConsumer<byte[], byte[]> action);
    }

    private final SourceTable sourceTable;
    private final FileLayout layout;
    private final Partitioner partitioner;
    private final DataFileWriter files;
    private final SortOptions sorting;
    private final TableProgress progress;

    /** Creates a writer for an Iceberg table to which the layout has already been applied. */
    LayoutWriter(
            SourceTable sourceTable,
            FileLayout layout,
            Table table,
            DataFileWriter files,
            SortOptions sorting,
            TableProgress progress) {
        this.sourceTable = sourceTable;
        this.layout = layout;
        this.partitioner = new Partitioner(table.spec(), sourceTable.converter().schema());
        this.files = files;
        this.sorting = sorting;
        this.progress = progress;
        files.setLayout(table.spec(), table.sortOrder());
    }

    /** Writes {@code count} rows and finishes the last file. */
    void writeAll(long count, Source source) {
        if (layout.isPartitioned() || !layout.isInKeyOrder()) {
            progress.begin(PublishPhase.SORTING, count);
            writeSorted(count, source);
        } else {
            progress.begin(PublishPhase.WRITING, count);
            source.forEach(this::writeCounted);
        }
        files.endFile();
    }

    private void writeSorted(long count, Source source) {
        LayoutKeys keys = new LayoutKeys(layout, partitioner);
        try (EntrySorter sorter = new EntrySorter(sorting, count, true)) {
            source.forEach((key, row) -> {
                progress.countRow();
                byte[] entry = keys.of(key, sourceTable.converter().convert(key, row));
                sorter.add(entry, 0, entry.length, key);
            });
            SortedEntries sorted = sorter.sort();
            progress.begin(PublishPhase.WRITING, count);
            while (sorted.next()) {
                byte[] key = sorted.value();
                byte[] row = key == null ? null : sourceTable.rows().get(key);
                if (key == null || row == null) {
                    throw TarnException.internal("sorted row is missing from the published version");
                }
                writeCounted(key, row);
            }
        }
    }

    private void writeCounted(byte[] key, byte[] row) {
        progress.countRow();
        write(key, row);
    }

    /** Writes one row. Rows must arrive in layout order. */
    void write(byte[] key, byte[] row) {
        @Nullable Object[] values = sourceTable.converter().convert(key, row);
        if (layout.isPartitioned()) {
            files.setPartition(partitioner.of(values));
        }
        files.write(sourceTable.converter().schema().columns(), values);
    }
}
