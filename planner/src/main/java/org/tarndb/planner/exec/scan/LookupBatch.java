package org.tarndb.planner.exec.scan;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Profile;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** The rows that several runs of a {@link KeyLookup} find. They are decoded together. Not thread-safe. */
public final class LookupBatch {
    private static final int MAX_SCANNED = 8;

    private final KeyLookup lookup;
    private final ExecutionContext context;
    private final TableView view;
    private final RowDecoder decoder;
    private final Profile.@Nullable Runs runs;
    private final byte[][] keys;

    /** The encoded row at each position, or null for a row of NULLs. */
    private final byte[][] rows;

    /** The positions that have an encoded row. */
    private final int[] found;

    private boolean scans;
    private @Nullable RowCursor cursor;

    private int foundCount;
    private int searches;
    private long bytes;

    /** Creates an empty batch with a number of positions. */
    public LookupBatch(KeyLookup lookup, ExecutionContext context, int capacity) {
        Profile profile = context.profile();
        this.runs = profile == null ? null : profile.startRuns(lookup, context);
        this.lookup = lookup;
        this.context = context;
        this.view = context.table(lookup.table());
        this.decoder = new RowDecoder(lookup.table(), view.largeValues(), lookup.columns());
        this.keys = new byte[capacity][];
        this.rows = new byte[capacity][];
        this.found = new int[capacity];
    }

    /**
     * Evaluates the key, and returns whether it has a row. That row is stored at a position, which must follow those of
     * all earlier rows.
     */
    public boolean find(int position) {
        byte[] key = lookup.encodeKey(context);
        byte[] row = key == null ? null : get(key);
        searches++;
        if (key == null || row == null) {
            return false;
        }
        keys[position] = key;
        rows[position] = row;
        found[foundCount++] = position;
        bytes += row.length + (decoder.readsLargeValues() ? decoder.largeValueBytes(row) : 0);
        return true;
    }

    /** Makes the batch scan instead of searching, for as long as the keys ascend in small steps. */
    public void expectAscendingKeys() {
        scans = true;
    }

    private byte @Nullable [] get(byte[] key) {
        RowCursor open = cursor;
        if (scans && open == null) {
            open = view.scan(new KeyRange(key, true, null, true), false);
            cursor = open;
            if (lookup.columns().stream().allMatch(column -> column >= TableColumns.KEY)) {
                open.project(new RowReassembler.Projection(lookup.table().layout(), lookup.columns()::contains));
            }
        }
        for (int steps = 0; scans && open != null && steps < MAX_SCANNED && open.next(); steps++) {
            int order = Arrays.compareUnsigned(open.key(), key);
            if (order == 0) {
                return open.row();
            } else if (order > 0) {
                break;
            }
        }
        scans = false;
        return view.get(key);
    }

    public boolean isFull() {
        return bytes >= Batch.MAX_BYTES;
    }

    /** Reports the searches, and returns a batch of {@code size} rows. Positions without a row hold NULLs. */
    public Batch build(int size) {
        context.activity().onIndexScan(lookup.table(), null, searches, foundCount, foundCount);
        context.onRowsRead(foundCount);
        ColumnVector[] columns = new ColumnVector[decoder.columnCount()];
        Batch all = Batch.of(columns, size);
        boolean complete = foundCount == size;
        Batch matches = complete ? all : all.select(found, foundCount);
        decoder.begin(keys, complete ? rows : foundRows(), foundCount);
        for (int column = 0; column < columns.length; column++) {
            columns[column] = decoder.decode(column, matches, keys, rows);
            for (int i = 0; !complete && i < size; i++) {
                if (rows[i] == null) {
                    columns[column].setNull(i);
                }
            }
        }
        if (runs != null) {
            runs.end(searches, foundCount);
        }
        return all;
    }

    private byte[][] foundRows() {
        byte[][] compact = new byte[foundCount][];
        Arrays.setAll(compact, i -> rows[found[i]]);
        return compact;
    }
}
