package org.tarndb.planner.exec.scan;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.DoublePredicate;
import org.tarndb.planner.exec.sort.ApproximateTopN;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.index.InvertedKeys;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * A cursor over rows in nearly ascending order of their distance. It reads the rows in the order of the lower bounds that
 * their sketches yield, and returns a row once no unread one has a smaller bound (G. Hjaltason and H. Samet, "Distance
 * Browsing in Spatial Databases", TODS 1999). A row whose bound is too high comes late, but is not lost.
 *
 * <p>The cursor scans the lists of the index from the nearest on. Before it reads a row, it scans some lists beyond
 * that row's list. The order of the rows does not depend on how many the caller wants.
 *
 * <p>The index only proposes row keys. Rows and distances come from the read snapshot, so an obsolete entry costs time
 * but cannot change a result.
 */
final class NearestCursor implements RowCursor {
    /** Reading a greater part of a table by key takes about as long as the exact search. */
    private static final int MAX_READ_DIVISOR = 12;

    private static final int MIN_READ_ROWS = 1000;
    private static final int GROWTH = 8;
    private static final int SAMPLE_SIZE = 256;
    private static final int OVERHEAD_BYTES = 120;

    /** The number of candidates whose lists decide how far to scan before the first row is read. */
    private static final int LOOKAHEAD = 10;

    /** An entry with its lower bound, or a row key with its distance, and the rank of its list. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Ranked(double distance, byte[] key, int list) implements Comparable<Ranked> {
        @Override
        public int compareTo(Ranked other) {
            // Equal vectors must have the same order for every limit, or pages would overlap.
            int order = Double.compare(distance, other.distance);
            return order != 0 ? order : Arrays.compareUnsigned(key, other.key);
        }
    }

    private final TableView view;
    private final IndexEntries index;
    private final DoublePredicate isInRange;
    private final Runnable cancellationCheck;
    private final Reservation memory;
    private final long maxRead;

    private final Set<ByteBuffer> readKeys = new HashSet<>();
    private final PriorityQueue<Ranked> readRows = new PriorityQueue<>();

    /** The unread entries that the last pass selected, in descending order. */
    private final List<Ranked> candidates = new ArrayList<>();

    /** The least bound that an unread entry of the scanned lists can have if it is not a candidate. */
    private double floor = Double.NEGATIVE_INFINITY;

    private DistanceClass.Search search;
    private boolean isThorough;
    private long passSize;
    private int scannedLists;
    private int reservedEntries;
    private byte[] key = {};

    /**
     * @param passSize the number of candidates that the first pass over the index selects
     * @param isInRange returns false for a distance at which the cursor ends
     */
    NearestCursor(
            TableView view,
            IndexEntries index,
            DistanceClass.Search search,
            long passSize,
            DoublePredicate isInRange,
            Runnable cancellationCheck,
            Reservation memory) {
        this.view = view;
        this.index = index;
        this.search = search;
        this.isInRange = isInRange;
        this.cancellationCheck = cancellationCheck;
        this.memory = memory;
        this.maxRead = Math.max(MIN_READ_ROWS, view.estimate() / MAX_READ_DIVISOR);
        this.passSize = Math.min(passSize, maxRead);
    }

    /** @throws ApproximateTopN.Abandoned instead of reaching the rows without a sketch, or exceeding the budget */
    @Override
    public boolean next() {
        while (true) {
            Ranked nearest = readRows.peek();
            if (!isInRange.test(nearest == null ? nextBound() : Math.min(nearest.distance, nextBound()))) {
                if (isThorough) {
                    return false;
                }
                // No farther row would replace a missed one, so search again with bounds that hardly ever fail.
                isThorough = true;
                search = search.thorough();
                candidates.clear();
                floor = Double.NEGATIVE_INFINITY;
            } else if (nearest != null && nearest.distance <= nextBound()) {
                key = readRows.remove().key;
                return true;
            } else if (candidates.size() < lookahead() && floor < Double.POSITIVE_INFINITY) {
                passSize *= scannedLists == 0 ? 1 : GROWTH;
                requireBudget(passSize <= GROWTH * maxRead);
                scannedLists = Math.max(scannedLists, search.listsToScan(0));
                select(0, floor, Double.POSITIVE_INFINITY);
            } else if (scannedLists < requiredLists()) {
                int first = scannedLists;
                scannedLists = requiredLists();
                select(first, Double.NEGATIVE_INFINITY, floor);
            } else {
                requireBudget(!candidates.isEmpty() && readKeys.size() < maxRead);
                cancellationCheck.run();
                read(candidates.remove(candidates.size() - 1));
            }
        }
    }

    private void requireBudget(boolean remains) {
        if (!remains || memory.isExhausted()) {
            throw new ApproximateTopN.Abandoned();
        }
    }

    private double nextBound() {
        return candidates.isEmpty() ? floor : candidates.get(candidates.size() - 1).distance;
    }

    private int lookahead() {
        return Math.max(1, LOOKAHEAD - readKeys.size());
    }

    /** Returns the number of lists to scan before the next candidate is read. */
    private int requiredLists() {
        int first = candidates.size() - lookahead();
        int rank = first < 0 ? scannedLists : 0;
        for (int i = Math.max(0, first); i < candidates.size(); i++) {
            rank = Math.max(rank, candidates.get(i).list);
        }
        return search.listsToScan(rank);
    }

    private void read(Ranked entry) {
        byte[] rowKey = index.rowKey(entry.key);
        byte[] row = readKeys.add(ByteBuffer.wrap(rowKey)) ? view.get(rowKey) : null;
        Object value = row == null ? null : index.firstPart(view.largeValues().attach(index, row));
        double distance = value == null ? Double.NaN : search.distance(value);
        if (!Double.isNaN(distance)) {
            readRows.add(new Ranked(distance, rowKey, entry.list));
        }
    }

    /** Scans the lists up to {@link #scannedLists}, and adds the nearest entries with bounds in {@code [from, to)}. */
    private void select(int firstList, double from, double to) {
        DistanceClass.Search current = search;
        Cursor.KeyTest test = (bytes, start) -> current.mayBeWithin(bytes, start + InvertedKeys.KEY_OFFSET);
        floor = to;
        search.restrict(floor);
        for (int list = firstList; list < scannedLists; list++) {
            for (Cursor<byte[]> layer : view.scanLayers(index.index(), InvertedKeys.entries(0, search.list(list)))) {
                while (layer.next(test)) {
                    cancellationCheck.run();
                    double bound = search.lowerBound(layer.keyBytes(), layer.keyStart() + InvertedKeys.KEY_OFFSET);
                    if (bound >= from && bound < floor) {
                        add(new Ranked(bound, layer.key(), list));
                    }
                }
            }
        }
        candidates.sort(Comparator.reverseOrder());
    }

    private void add(Ranked candidate) {
        candidates.add(candidate);
        if (candidates.size() + readKeys.size() > reservedEntries) {
            reservedEntries++;
            memory.add(candidate.key.length + OVERHEAD_BYTES);
            requireBudget(true);
        }
        if (candidates.size() > passSize + passSize / 2) {
            floor = dropFarthest();
            search.restrict(floor);
        }
    }

    /** Removes about a third of the candidates, which is cheaper than maintaining a heap. Returns their least bound. */
    private double dropFarthest() {
        double[] sample = new double[Math.min(candidates.size(), SAMPLE_SIZE)];
        Arrays.setAll(sample, i -> candidates.get((int) ((long) i * candidates.size() / sample.length)).distance);
        Arrays.sort(sample);
        double limit = sample[sample.length * 2 / 3];
        candidates.removeIf(candidate -> candidate.distance >= limit);
        return limit;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public byte[] row() {
        return Objects.requireNonNull(view.get(key));
    }
}
