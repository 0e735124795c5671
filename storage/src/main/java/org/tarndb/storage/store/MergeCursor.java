package org.tarndb.storage.store;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.BlockCursor;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunCursor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.Keys;

/** A cursor that merges layers. For each key, it returns the entry of the newest layer. */
final class MergeCursor implements BlockCursor, DeadRanges.Scan<Representation> {
    /** After this many consecutive entries from one input, the rest of its block is probably next too. */
    private static final int BATCH_STREAK = 2;

    private record Input(Cursor<byte[]> cursor, int age) {}

    private final List<Cursor<byte[]>> cursors;
    private final int direction;
    private final @Nullable Representation store;

    /** The inputs other than the head that have entries left. Their keys are distinct, and the next one is last. */
    private final Input[] waiting;

    private int waitingCount;
    private @Nullable Input head;
    private boolean started;
    private int streak;
    private RunCursor.@Nullable Buffers buffers;
    private @Nullable TarnException failure;

    /**
     * Creates a cursor.
     *
     * @param cursors the inputs, newest first
     * @param store the store whose layers the inputs are, or null to return tombstones
     */
    MergeCursor(List<Cursor<byte[]>> cursors, boolean descending, @Nullable Representation store) {
        this.cursors = cursors;
        this.direction = descending ? -1 : 1;
        this.store = store;
        this.waiting = new Input[cursors.size()];
    }

    @Override
    public boolean next() {
        return move(null);
    }

    /** Moves only the inputs that are before the target. */
    @Override
    public boolean skipTo(byte[] target, boolean descending) {
        return move(target);
    }

    private boolean move(byte @Nullable [] target) {
        if (failure != null) {
            throw failure; // Continuing without the failed input would return wrong entries.
        }
        try {
            return (target == null ? advance() : advanceTo(target))
                    && (store == null || !isDead() || store.stack().deadRanges.skip(this, direction < 0));
        } catch (TarnException e) {
            failure = e;
            throw e;
        }
    }

    @Override
    public boolean isDead() {
        return current() instanceof RunCursor run ? run.isTombstone() : value() == Run.TOMBSTONE;
    }

    @Override
    public Representation state() {
        return Objects.requireNonNull(store);
    }

    @Override
    public void verify(Representation other, DeadRanges.Jump jump) {
        jump.stopAtChange(other, state(), Objects::nonNull);
    }

    @Override
    public boolean advance() {
        Input current = head;
        if (!started) {
            start();
        } else if (current != null && current.cursor.next()) {
            if (waitingCount == 0 || compare(current, waiting[waitingCount - 1]) < 0) {
                streak++;
                return true;
            }
            enqueue(current);
        }
        streak = 0;
        head = waitingCount == 0 ? null : waiting[--waitingCount];
        return head != null;
    }

    private boolean advanceTo(byte[] target) {
        streak = 0;
        for (Input current = head; current != null; current = head) {
            if (current.cursor.skipTo(target, direction < 0)) {
                if (waitingCount == 0 || compare(current, waiting[waitingCount - 1]) < 0) {
                    return true;
                }
                enqueue(current);
            }
            head = waitingCount == 0 ? null : waiting[--waitingCount];
            if (head != null && !head.cursor.isBefore(target, direction < 0)) {
                return true;
            }
        }
        return false;
    }

    private void start() {
        started = true;
        waitingCount = 0;
        for (int age = 0; age < cursors.size(); age++) {
            if (cursors.get(age).next()) {
                enqueue(new Input(cursors.get(age), age));
            }
        }
    }

    /** Inserts an input in key order. Of two inputs with the same key, the older one moves on. */
    private void enqueue(Input input) {
        Input moving = input;
        int position = waitingCount;
        for (; position > 0; position--) {
            Input other = waiting[position - 1];
            int order = compare(moving, other);
            if (order < 0) {
                break;
            }
            if (order == 0 && moving.age < other.age) {
                waiting[position - 1] = moving;
                moving = other;
            }
            if (order == 0 && !moving.cursor.next()) {
                return;
            }
        }
        System.arraycopy(waiting, position, waiting, position + 1, waitingCount++ - position);
        waiting[position] = moving;
    }

    private int compare(Input left, Input right) {
        return direction * left.cursor.compareKey(right.cursor);
    }

    @Override
    public int read(byte @Nullable [][] keys, Object[] values, int offset, int max) {
        int count = 0;
        for (int read; count < max && (read = readSome(keys, values, offset + count, max - count)) > 0; ) {
            count += read;
        }
        return count;
    }

    @Override
    public int readSome(byte @Nullable [][] keys, Object[] values, int offset, int max) {
        if (!next()) {
            return 0;
        }
        if (keys != null) {
            keys[offset] = key();
        }
        values[offset] = value();
        if (streak >= BATCH_STREAK && current() instanceof RunCursor run) {
            byte[] limit = waitingCount == 0 ? null : waiting[waitingCount - 1].cursor.key();
            return 1 + run.readWithinBlock(limit, keys, values, offset + 1, max - 1, buffers);
        }
        return 1;
    }

    /** Adds the entries of the current input that precede those of all others, so that they need no merge. */
    @Override
    public void addTo(RowBatch batch, byte @Nullable [] limit) {
        byte[] end = limit;
        if (waitingCount > 0 && current() instanceof RunCursor) {
            byte[] next = waiting[waitingCount - 1].cursor.key();
            end = limit == null || direction * Keys.compare(next, limit) < 0 ? next : limit;
        }
        batch.add(current(), end);
    }

    @Override
    public void skipOutside(ColumnRanges ranges) {
        byte[] olderLastKey = null;
        for (int i = cursors.size() - 1; i >= 0 && cursors.get(i) instanceof RunCursor run; i--) {
            run.skipOutside(ranges, olderLastKey);
            olderLastKey = Arrays.compareUnsigned(run.lastKey(), olderLastKey) > 0 ? run.lastKey() : olderLastKey;
        }
    }

    @Override
    public void shareCacheBudget(AtomicLong scanBytes) {
        for (Cursor<byte[]> cursor : cursors) {
            if (cursor instanceof BlockCursor blocks) {
                blocks.shareCacheBudget(scanBytes);
            }
        }
    }

    @Override
    public void project(RowReassembler.Projection projection) {
        for (Cursor<byte[]> cursor : cursors) {
            if (cursor instanceof BlockCursor blocks) {
                blocks.project(projection);
            }
        }
    }

    @Override
    public boolean hasSkipped() {
        return cursors.stream().anyMatch(cursor -> cursor instanceof RunCursor run && run.hasSkipped());
    }

    @Override
    public void reuseArrays() {
        buffers = new RunCursor.Buffers();
    }

    @Override
    public void seek(byte[] target) {
        started = false;
        for (int i = 0; i < cursors.size(); i++) {
            cursors.get(i).seek(target);
        }
    }

    private Cursor<byte[]> current() {
        return Objects.requireNonNull(head, "cursor is not positioned on an entry").cursor;
    }

    @Override
    public byte[] key() {
        return current().key();
    }

    @Override
    public byte[] keyBytes() {
        return current().keyBytes();
    }

    @Override
    public int keyStart() {
        return current().keyStart();
    }

    @Override
    public int keyEnd() {
        return current().keyEnd();
    }

    @Override
    public byte[] value() {
        return current().value();
    }
}
