package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.tarndb.storage.format.Stored;

/**
 * What has happened since a migration to the primary keys of a table with its partitions, or to a key that the
 * migration's tables reference. Immutable. See docs/internals/migrations.md.
 *
 * @param changes the changes in commit order
 * @param last the last change of each key, except of keys that only migrations have changed, which may be undone
 * @param weight the sum of the {@linkplain Change#weight weights}
 */
public record KeyLog(List<Change> changes, Map<String, Change> last, int weight) {
    public static final KeyLog EMPTY = new KeyLog(List.of(), Map.of(), 0);

    /** The weight at which a log stops growing. */
    public static final int MAX_WEIGHT = 1000;

    /** The share of one later migration. */
    private static final int MAX_MIGRATION_WEIGHT = 50;

    private static final int CHARS_PER_WEIGHT = 256;

    public enum Kind {
        /** Any number of changes that the log omits. */
        UNLISTED,
        /** Any row may have got another key. */
        REKEYED,
        /** A row has left a key. A deletion counts only for a referenced key. */
        LEFT,
        /** A row has taken a primary key. */
        TAKEN,
        /** No referenced key exceeded this one at the time of the migration. Only the first entry can have this kind. */
        CEILING
    }

    /**
     * An entry of a log. Keys are in hexadecimal, and a primary key is {@linkplain Partitions#qualify qualified}.
     *
     * @param logId the ID of the root table, or {@link ReferencedColumns#logId}
     * @param from the key that the row has left for this one, or an empty string
     * @param migrationId the migration that has made the change or that the change undoes, or 0
     */
    public record Change(
            @Stored(1) long logId,
            @Stored(2) Kind kind,
            @Stored(3) String key,
            @Stored(4) String from,
            @Stored(5) long migrationId) {
        /** Creates a change that names no key. */
        public Change(long logId, Kind kind) {
            this(logId, kind, kind.name(), "", 0);
        }

        /** Returns 1, or more for long keys. A short ceiling weighs nothing. */
        public int weight() {
            return (kind == Kind.CEILING ? 0 : 1) + (key.length() + from.length()) / CHARS_PER_WEIGHT;
        }

        private Change by(long migration) {
            return new Change(logId, kind, key, from, migration);
        }
    }

    public static String encode(byte[] key) {
        return HexFormat.of().formatHex(key);
    }

    public static byte[] decode(String key) {
        return HexFormat.of().parseHex(key);
    }

    static KeyLog of(List<Change> changes) {
        Map<String, Change> last = new HashMap<>();
        int weight = 0;
        for (Change change : changes) {
            weight += change.weight();
            if (change.kind == Kind.CEILING) {
                continue;
            }
            if (change.migrationId == 0 || last.containsKey(change.key)) {
                last.put(change.key, change);
            }
        }
        return new KeyLog(List.copyOf(changes), last, weight);
    }

    /** Returns whether the log is permanently incomplete, so that writers need not report to it. */
    public boolean isClosed() {
        return last.containsKey(Kind.UNLISTED.name());
    }

    /** Returns whether a key cannot have existed at the time of the migration, so that no earlier row references it. */
    public boolean exceedsCeiling(String key) {
        return !changes.isEmpty() && changes.get(0).kind == Kind.CEILING && key.compareTo(changes.get(0).key) > 0;
    }

    /** Returns the log with the changes of a commit, as far as it has room. */
    KeyLog with(List<Change> committed, long migrationId) {
        List<Change> result = new ArrayList<>(changes);
        int limit = migrationId == 0 ? MAX_WEIGHT : Math.min(MAX_WEIGHT, weight + MAX_MIGRATION_WEIGHT);
        int total = weight;
        boolean isCut = false;
        for (Change change : isClosed() ? List.<Change>of() : committed) {
            total += change.weight();
            if (total <= limit || change.kind == Kind.REKEYED) {
                result.add(change.by(migrationId));
            }
            if (total > limit && !isCut) {
                isCut = true;
                result.add(new Change(change.logId, Kind.UNLISTED).by(limit == MAX_WEIGHT ? 0 : migrationId));
            }
        }
        return of(result);
    }
}
