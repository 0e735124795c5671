package org.tarndb.storage.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;

/**
 * The division of a key range into parts that threads can scan independently. Every layer contributes its own split
 * keys, so the parts are balanced even if the layers cover different keys.
 */
public final class KeySplitter {
    /** A data block may be larger than a part with fewer entries, so the keys of such parts are read. */
    private static final int MIN_ENTRIES_BY_BLOCK = 1024;

    private KeySplitter() {}

    /**
     * Returns adjacent ranges in ascending order that together equal a range. Each has at most about {@code entries}
     * entries of each layer. Every part but the first includes its lower bound, and every part but the last excludes its
     * upper bound. Requires a pin.
     */
    public static List<KeyRange> split(List<SortedStore> stores, KeyRange range, long entries) {
        NavigableSet<byte[]> lastKeys = new TreeSet<>(Keys::compare);
        for (SortedStore store : stores) {
            for (Layer layer : store.representation.layers()) {
                if (layer instanceof Memtable memtable) {
                    memtable.tree().forEveryNthKey(range, entries, lastKeys::add);
                } else if (layer.count(range) > entries) {
                    sample((RunLayer) layer, range, entries, lastKeys::add);
                }
            }
        }
        List<KeyRange> parts = new ArrayList<>();
        byte[] from = range.from();
        byte[] to = range.to();
        for (byte[] last : lastKeys) {
            byte[] next = Arrays.copyOf(last, last.length + 1);
            if ((from == null || Keys.compare(from, next) < 0) && (to == null || Keys.compare(next, to) < 0)) {
                parts.add(new KeyRange(from, !parts.isEmpty() || range.fromInclusive(), next, false));
                from = next;
            }
        }
        parts.add(parts.isEmpty() ? range : new KeyRange(from, true, to, range.toInclusive()));
        return parts;
    }

    private static void sample(RunLayer layer, KeyRange range, long entries, Consumer<byte[]> lastKeys) {
        if (entries < MIN_ENTRIES_BY_BLOCK) {
            Cursor<byte[]> cursor = layer.cursor(range, false);
            for (long count = 1; cursor.next(); count++) {
                if (count % entries == 0) {
                    lastKeys.accept(cursor.key());
                }
            }
            return;
        }
        byte[] from = range.from();
        byte[] to = range.to();
        long missing = entries;
        for (Run run : layer.runs) {
            long first = from == null ? 0 : rank(run, from);
            long end = to == null ? run.entries() : rank(run, to);
            long rank = first + missing;
            for (; rank < end; rank += entries) {
                lastKeys.accept(run.keyAt((double) rank / run.entries()));
            }
            missing = rank - end;
        }
    }

    private static long rank(Run run, byte[] key) {
        return Keys.compare(run.lastKey(), key) < 0 ? run.entries() : run.rank(key, false);
    }
}
