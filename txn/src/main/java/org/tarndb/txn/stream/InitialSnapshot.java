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

/** The published rows of a version, as a truncation of each table followed by insertions. Requires a pin. */
public final class InitialSnapshot {
    private final DatabaseVersion version;
    private final long position;
    private final List<Projection> tables = new ArrayList<>();
    private final Queue<StreamEvent> truncations = new ArrayDeque<>();
    private int index = -1;
    private @Nullable Cursor<byte[]> rows;

    /** Creates the snapshot for a publication without row filters. */
    public InitialSnapshot(Slots.Created slot, String publication) {
        this.version = slot.version();
        this.position = slot.position();
        for (TableDef table : version.catalog().tables()) {
            StreamedTable streamed = version.catalog().published(table.id());
            Projection projection = streamed == null ? null : Projection.of(streamed, List.of(publication));
            if (projection != null) {
                tables.add(projection);
                if (projection.isTarget()) {
                    truncations.add(
                            StreamEvent.of(StreamEvent.Kind.TRUNCATE, position, projection.relation, null, null));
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
            TableDef table = tables.get(++index).source.table();
            rows = Objects.requireNonNull(version.table(table.id()))
                    .rows(table, ordinal -> true)
                    .uncachedCursor(KeyRange.all());
        }
        Projection table = tables.get(index);
        return StreamEvent.of(StreamEvent.Kind.INSERT, position, table.relation, null, table.decode(rows.value()));
    }
}
