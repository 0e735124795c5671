package org.tarndb.txn.stream;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;

/** The published rows of a version, as a truncation of each table followed by insertions. Requires a pin. */
public final class InitialSnapshot {
    private final DatabaseVersion version;
    private final List<Projection> tables = new ArrayList<>();
    private final Queue<StreamEvent> truncations = new ArrayDeque<>();
    private int index = -1;
    private @Nullable Cursor<byte[]> rows;

    /** Creates the snapshot for a publication without row filters. */
    public InitialSnapshot(Slots.Created slot, String publication) {
        this.version = slot.version();
        for (TableDef table : version.catalog().tables()) {
            StreamedTable streamed = version.catalog().published(table.id());
            Projection projection = streamed == null ? null : Projection.of(streamed, List.of(publication));
            if (projection != null) {
                tables.add(projection);
                if (projection.isTarget()) {
                    truncations.add(StreamEvent.of(StreamEvent.Kind.TRUNCATE, projection.relation, null, null));
                }
            }
        }
    }

    /** Returns the next event, or null after the last. */
    public @Nullable StreamEvent next() {
        if (!truncations.isEmpty()) {
            return truncations.poll();
        }
        while (rows == null || !rows.next()) {
            rows = null;
            if (index + 1 == tables.size()) {
                return null;
            }
            rows = dataOf(tables.get(++index)).rows().uncachedCursor(KeyRange.all());
        }
        Projection table = tables.get(index);
        StreamedRow row = new StreamedRow(rows.value(), dataOf(table).largeValues()::load);
        return StreamEvent.of(StreamEvent.Kind.INSERT, table.relation, null, table.decode(row));
    }

    private TableVersion dataOf(Projection table) {
        return Objects.requireNonNull(version.table(table.source.table().id()));
    }
}
