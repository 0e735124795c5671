package org.tarndb.storage.store;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunCursor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;

/** A layer on disk: a non-empty list of runs with ascending, disjoint key ranges. */
final class RunLayer implements Layer {
    final List<Run> runs;
    final long entries;
    final long sizeBytes;

    /** The value that a tombstone in the runs stands for. See {@link StoreSpace#forChanges}. */
    final byte[] deletion;

    private RunLayer(List<Run> runs, byte[] deletion) {
        this.deletion = deletion;
        long entrySum = 0;
        long byteSum = 0;
        for (Run run : runs) {
            entrySum += run.entries();
            byteSum += run.sizeBytes();
        }
        this.runs = List.copyOf(runs);
        this.entries = entrySum;
        this.sizeBytes = byteSum;
    }

    /** Returns one layer with the runs, or no layer if there are none. */
    static List<RunLayer> of(List<Run> runs) {
        return of(runs, Run.TOMBSTONE);
    }

    static List<RunLayer> of(List<Run> runs, byte[] deletion) {
        return runs.isEmpty() ? List.of() : List.of(new RunLayer(runs, deletion));
    }

    private @Nullable Run runFor(byte[] key) {
        if (Keys.compare(key, lastKey()) > 0) {
            return null; // The usual case for an insert.
        }
        Run run = runs.get(Run.countBefore(runs, key));
        return Keys.compare(run.firstKey(), key) <= 0 ? run : null;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        Run run = runFor(key);
        byte[] value = run == null ? null : run.get(key);
        return value == Run.TOMBSTONE ? deletion : value;
    }

    @Override
    public boolean mayContain(byte[] key) {
        return runFor(key) != null;
    }

    boolean mayContainIndexKey(byte[] indexKey) {
        int number = Run.countBefore(runs, indexKey);
        return number < runs.size() && runs.get(number).mayContainIndexKey(indexKey);
    }

    @Override
    public Cursor<byte[]> cursor(KeyRange range, boolean descending) {
        return new RunCursor(runs, range, descending, true, deletion);
    }

    Cursor<byte[]> uncachedCursor(KeyRange range, boolean descending) {
        return new RunCursor(runs, range, descending, false, deletion);
    }

    @Override
    public long count(KeyRange range) {
        byte[] from = range.from();
        byte[] to = range.to();
        long upTo = to == null ? entries : rank(to, range.toInclusive());
        return Math.max(0, upTo - (from == null ? 0 : rank(from, !range.fromInclusive())));
    }

    private long rank(byte[] key, boolean orEqual) {
        int number = Run.countBefore(runs, key);
        long rank = number < runs.size() ? runs.get(number).rank(key, orEqual) : 0;
        for (int i = 0; i < number; i++) {
            rank += runs.get(i).entries();
        }
        return rank;
    }

    @Override
    public byte[] lastKey() {
        return runs.get(runs.size() - 1).lastKey();
    }

    boolean isBefore(RunLayer other) {
        return Keys.compare(lastKey(), other.runs.get(0).firstKey()) < 0;
    }

    /** Returns whether a run of this store has tombstones that a compaction can drop. */
    boolean hidesKeys(Run run) {
        return deletion == Run.TOMBSTONE && run.tombstones() > 0;
    }

    boolean isDamaged() {
        for (int i = 0; i < runs.size(); i++) {
            if (runs.get(i).isDamaged()) {
                return true;
            }
        }
        return false;
    }
}
