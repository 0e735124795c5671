package org.tarndb.storage.store;

import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.KeyRange;

/**
 * Estimates of the share of a store's runs that a full compaction would free. They sample entries in proportion to
 * their size, and are zero for a store with a damaged run. Methods throw FILE_CORRUPTED or IO_ERROR.
 */
public final class DeadData {
    private static final int MAX_SAMPLES = 64;

    /** About the size of a compressed block. Closer samples would find the same key. */
    private static final int BYTES_PER_SAMPLE = 2 << 10;

    private interface Measure {
        /** Returns the dead fraction of the entry with a key in a run, given the layers above that run. */
        double of(List<Layer> newer, Run run, byte[] key);
    }

    private DeadData() {}

    /** Returns the share of the entries that have been deleted or replaced, including those by memtables. */
    public static double obsoleteFraction(SortedStore store) {
        long entries = store.representation.layers().stream()
                .mapToLong(layer -> layer.count(KeyRange.all()))
                .sum();
        if (entries <= store.size() || isDamaged(store)) {
            return 0;
        }
        // The count is exact for entries of equal size, whereas a sample can miss a periodic pattern.
        return Math.max(
                1 - (double) store.size() / entries,
                sample(store, (newer, run, key) -> newer.stream().anyMatch(layer -> layer.get(key) != null) ? 1 : 0));
    }

    /** Returns the share of the values that a function removes or sets to zero. */
    public static double trimmedFraction(SortedStore store, UnaryOperator<byte[]> trim) {
        return isDamaged(store)
                ? 0
                : sample(store, (newer, run, key) -> {
                    byte[] value = run.get(key);
                    byte[] trimmed = value == null ? null : trim.apply(value);
                    return value == null || trimmed == null || trimmed == value
                            ? 0
                            : Math.max(1, countNonZero(value) - countNonZero(trimmed))
                                    / (double) (key.length + countNonZero(value));
                });
    }

    private static int countNonZero(byte[] bytes) {
        int count = 0;
        for (byte b : bytes) {
            count += b == 0 ? 0 : 1;
        }
        return count;
    }

    private static boolean isDamaged(SortedStore store) {
        return store.runs().stream().anyMatch(Run::isDamaged);
    }

    /** Returns the mean of a measure over the entries at evenly spaced offsets in the runs. */
    private static double sample(SortedStore store, Measure measure) {
        List<Layer> layers = store.representation.layers();
        long bytes =
                SortedStore.runsOf(layers).stream().mapToLong(Run::sizeBytes).sum();
        long samples = Math.min(MAX_SAMPLES, 1 + bytes / BYTES_PER_SAMPLE);
        double spacing = (double) bytes / samples;
        double offset = spacing / 2;
        double sum = 0;
        for (int i = 0; i < layers.size(); i++) {
            for (Run run : SortedStore.runsOf(layers.subList(i, i + 1))) {
                for (; offset < run.sizeBytes(); offset += spacing) {
                    sum += measure.of(layers.subList(0, i), run, run.keyAt(offset / run.sizeBytes()));
                }
                offset -= run.sizeBytes();
            }
        }
        return sum / samples;
    }
}
