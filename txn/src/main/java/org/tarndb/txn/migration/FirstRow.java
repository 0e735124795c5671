package org.tarndb.txn.migration;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.TableVersion;

/** The row with the lowest key among those of a table that have a value for a link. Not thread-safe. */
final class FirstRow {
    private final LinkIndex link;
    private @Nullable TableVersion searched;
    private byte @Nullable [] key;

    FirstRow(LinkIndex link) {
        this.link = link;
    }

    /** Returns the row's key in a version, or null. Searches only where that can differ from the previous version. */
    byte @Nullable [] keyIn(Round round, TableVersion data) {
        byte[] first = null;
        if (searched == null || key != null) {
            Cursor<byte[]> row = data.rows().cursor(new KeyRange(key, true, null, true));
            while (first == null && row.next()) {
                round.countRow();
                first = matches(data, row.value()) ? row.key() : null;
            }
        }
        byte[] @Nullable [] lowest = {first};
        if (searched != null) {
            round.forEachChange(searched, data, change -> {
                if ((lowest[0] == null || Arrays.compareUnsigned(change.key(), lowest[0]) < 0)
                        && matches(data, change.after())) {
                    lowest[0] = change.key();
                }
            });
        }
        searched = data;
        key = lowest[0];
        return key;
    }

    private boolean matches(TableVersion data, byte @Nullable [] row) {
        byte[] value = link.valueOf(data, row);
        return value != null && !Arrays.equals(value, DataStatement.Link.FAILS);
    }
}
