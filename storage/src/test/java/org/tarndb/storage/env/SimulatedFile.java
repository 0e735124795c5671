package org.tarndb.storage.env;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** A simulated file that tracks its visible contents, its durable contents and the unforced changes. */
final class SimulatedFile {
    private static final int SECTOR_BYTES = 512;

    private sealed interface Change {}

    private record Written(long position, byte[] bytes) implements Change {}

    private record Truncated(long size) implements Change {}

    final SimulatedBytes current;
    private final SimulatedBytes durable;
    private final List<Change> pending;

    int openHandles;

    SimulatedFile() {
        this(new SimulatedBytes(), new SimulatedBytes(), List.of());
    }

    private SimulatedFile(SimulatedBytes current, SimulatedBytes durable, List<Change> pending) {
        this.current = current;
        this.durable = durable;
        this.pending = new ArrayList<>(pending);
    }

    static SimulatedFile ofDurable(SimulatedBytes content) {
        return new SimulatedFile(content, content.copy(), List.of());
    }

    SimulatedFile copy() {
        return new SimulatedFile(current.copy(), durable.copy(), pending);
    }

    void write(long position, byte[] source, int offset, int length) {
        current.write(position, source, offset, length);
        pending.add(new Written(position, Arrays.copyOfRange(source, offset, offset + length)));
    }

    void truncate(long size) {
        current.truncate(size);
        pending.add(new Truncated(size));
    }

    void force() {
        for (Change change : pending) {
            if (change instanceof Written written) {
                durable.write(written.position, written.bytes, 0, written.bytes.length);
            } else if (change instanceof Truncated truncated) {
                durable.truncate(truncated.size);
            }
        }
        pending.clear();
    }

    /** Simulates a failed fsync: pending changes stay visible to reads but never become durable. */
    void loseDirty() {
        pending.clear();
    }

    /**
     * Returns the contents after a crash, in which each unforced change is kept, lost or torn. Half of the crashes also
     * lose everything after the first incomplete change.
     *
     * @param keepPercent the percent probability that a truncation or a written sector survives
     * @param stale contents of deleted files, which can appear in regions that were never written to disk
     */
    SimulatedBytes afterCrash(Random random, int keepPercent, List<byte[]> stale) {
        SimulatedBytes disk = durable.copy();
        if (keepPercent == 0) {
            return disk;
        }
        boolean inOrder = random.nextBoolean();
        for (Change change : pending) {
            boolean complete;
            if (change instanceof Written written) {
                complete = crashWrite(disk, written, random, keepPercent, inOrder, stale);
            } else {
                complete = random.nextInt(100) < keepPercent;
                if (complete) {
                    disk.truncate(((Truncated) change).size);
                }
            }
            if (inOrder && !complete) {
                break;
            }
        }
        return disk;
    }

    /** Applies a random subset of a write's sectors and returns whether the entire write survived. */
    private static boolean crashWrite(
            SimulatedBytes disk, Written written, Random random, int keepPercent, boolean inOrder, List<byte[]> stale) {
        boolean complete = true;
        int length;
        for (int done = 0; done < written.bytes.length && (complete || !inOrder); done += length) {
            long position = written.position + done;
            length = (int) Math.min(SECTOR_BYTES - position % SECTOR_BYTES, written.bytes.length - done);
            int kept = random.nextInt(100) < keepPercent ? length : random.nextBoolean() ? 0 : random.nextInt(length);
            disk.write(position, written.bytes, done, kept);
            if (kept < length && random.nextBoolean()) {
                fillUnwritten(disk, position + kept, position + length, random, stale);
            }
            complete &= kept == length;
        }
        return complete;
    }

    /** Simulates a file that grew without its data reaching the disk, by filling the gap with zeros or stale data. */
    private static void fillUnwritten(SimulatedBytes disk, long from, long to, Random random, List<byte[]> stale) {
        long start = Math.max(from, disk.size());
        if (start >= to) {
            return;
        }
        byte[] filler = new byte[(int) (to - start)];
        if (!stale.isEmpty() && random.nextBoolean()) {
            byte[] old = stale.get(random.nextInt(stale.size()));
            int available = (int) Math.max(0, Math.min(filler.length, old.length - start));
            if (available > 0) {
                System.arraycopy(old, (int) start, filler, 0, available);
            }
        }
        disk.write(start, filler, 0, filler.length);
    }
}
