package org.tarndb.planner.portal;

import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Portal;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.RowBuffer;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.RetainedMemory.Footprint;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.statement.RowTracker;
import org.tarndb.txn.view.ReadView;

/** The implementation of {@link Portal}, created by DECLARE or by the protocol's Bind message. */
public final class DefaultPortal implements Portal {
    /** A rough estimate of the operators of an open query. */
    private static final long QUERY_BYTES = 16 << 10;

    /** A running query holds about this many rows in its first batches, whose size is limited. */
    private static final int BATCHED_ROWS = 64;

    private static final long MAX_BATCHED_BYTES = 512 << 10;

    /** The event that closes a portal. */
    public enum Lifetime {
        UNTIL_TRANSACTION_END,
        UNTIL_ROLLBACK,
        UNTIL_CLOSED
    }

    private final PortalStatement statement;
    private final Parameters parameters;
    private final IntPredicate binaryColumns;
    private final Cancellation cancellation;
    private Lifetime lifetime = Lifetime.UNTIL_TRANSACTION_END;
    private String command = "";
    private boolean started;
    private boolean failed;
    private boolean buffered;
    private boolean active;
    private @Nullable Rows rows;
    private long updateCount;
    private LongSupplier effectCount = () -> 0;
    private boolean fetchHadEffects;
    private @Nullable LongConsumer batchMemory;
    private boolean holdsBatches;

    /** The plan of a SELECT, which its statement may since have replaced. Null for other statements. */
    private @Nullable PlannedStatement query;

    /** The rows that have been read so far, if the portal can move backward. */
    private @Nullable RowBuffer history;

    /** The current row with its {@link CursorKeys}, or null. */
    private @Nullable Rows current;

    /** The view of {@link #current} without the keys. Null until the first row, or if there are no keys. */
    private @Nullable ForwardingRows visible;

    private long rowsRead;

    /** The number of the current row. It exceeds {@link #rowsRead} after the last row. */
    private long position;

    public DefaultPortal(
            PortalStatement statement, Parameters parameters, IntPredicate binaryColumns, Cancellation cancellation) {
        this.statement = statement;
        this.parameters = parameters;
        this.binaryColumns = binaryColumns;
        this.cancellation = cancellation;
        query = statement.query();
    }

    /** Returns whether the portal is a query of a table. A cursor that has outlasted its transaction is only a copy. */
    public boolean usesTable(long id) {
        return query != null && !failed && lifetime != Lifetime.UNTIL_CLOSED && query.usesTable(id);
    }

    /** Returns the catalog that determined the columns of a query. Any other statement has locked its table. */
    public Catalog catalog(Catalog current) {
        return query == null ? current : query.catalog(current);
    }

    public Cancellation cancellation() {
        return cancellation;
    }

    Lifetime lifetime() {
        return lifetime;
    }

    public void setLifetime(Lifetime lifetime) {
        this.lifetime = lifetime;
    }

    /**
     * Makes {@link #buffer} fail if a fetch has had side effects. Depending on its plan, PostgreSQL repeats them when it
     * stores a cursor WITH HOLD that may scroll.
     */
    public void watchEffects(LongSupplier count) {
        effectCount = count;
    }

    public void buffer(SessionMemory memory) {
        if (fetchHadEffects && !failed) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot hold a cursor without NO SCROLL after a fetch with side effects")
                    .withHint("Declare the cursor NO SCROLL, or close it before the commit.");
        }
        buffered = true;
        releaseBatches();
        if (rows != null && !failed) {
            failed = true;
            current = null;
            active = true;
            try {
                rows = ResultBuffer.copyOf(rows, 0, memory);
            } finally {
                active = false;
            }
            failed = false;
        }
    }

    boolean isBuffered() {
        return buffered;
    }

    /** Returns whether the portal is computing rows, so that the caller is a routine in its query. */
    public boolean isActive() {
        return active;
    }

    public boolean hasFailed() {
        return failed;
    }

    /** Sets a callback that receives the estimated bytes of the query's batches at its first row, and 0 at its end. */
    void reportBatchesTo(LongConsumer receiver) {
        batchMemory = receiver;
    }

    private void reserveBatches(Rows row, LongConsumer receiver) {
        long bytes = 0;
        List<ResultColumn> columns = row.columns();
        for (int i = 0; i < columns.size(); i++) {
            Object value = row.get(i);
            bytes += value == null ? 0 : columns.get(i).type().heapBytes(value);
        }
        try {
            receiver.accept(Math.max(bytes, Math.min(MAX_BATCHED_BYTES, BATCHED_ROWS * bytes)));
            holdsBatches = true;
        } catch (TarnException e) {
            failed = true;
            current = null;
            closeRows();
            throw e;
        }
    }

    private void releaseBatches() {
        if (holdsBatches) {
            holdsBatches = false;
            Objects.requireNonNull(batchMemory).accept(0);
        }
    }

    public Footprint footprint() {
        long bytes = QUERY_BYTES;
        for (int i = 0; i < parameters.count(); i++) {
            Object value = parameters.value(i);
            boolean isTable = value instanceof Iterable && SqlType.UNKNOWN.equals(parameters.type(i));
            bytes += value == null || isTable
                    ? 0
                    : Objects.requireNonNull(parameters.type(i)).heapBytes(value);
        }
        return statement.footprint().plus(bytes);
    }

    /**
     * Executes the statement on the first call. Later calls only check that more rows can be fetched.
     *
     * @param onDemand whether the caller may stop reading at any row
     */
    public void run(boolean onDemand) {
        if (failed || (started && !command.isEmpty() && !statement.returnsRows())) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "portal cannot be run");
        }
        if (started && lifetime == Lifetime.UNTIL_CLOSED) {
            statement.requireCurrentTypes();
        }
        if (!started) {
            skip(statement.command());
            failed = true;
            Result result = execute(onDemand);
            failed = false;
            query = statement.query();
            rows = result.rows();
            updateCount = Math.max(0, result.updateCount());
            command = Objects.requireNonNullElse(result.tag(), command);
        }
    }

    private Result execute(boolean onDemand) {
        active = query != null;
        try {
            return statement.execute(parameters, cancellation, onDemand);
        } finally {
            active = false;
        }
    }

    /** Starts the portal with the result of a routine's query. It can move backward if it has a buffer. */
    public void start(Rows result, @Nullable RowBuffer buffer) {
        skip(statement.command());
        query = statement.query();
        rows = result;
        history = buffer;
    }

    /** Completes the portal with a command tag, without executing its statement. */
    public void skip(String tag) {
        started = true;
        command = tag;
    }

    @Override
    public PortalStatement statement() {
        return statement;
    }

    @Override
    public boolean isBinary(int column) {
        return binaryColumns.test(column);
    }

    @Override
    public @Nullable Rows nextRow() {
        current = null;
        current = readRow();
        if (batchMemory != null && !holdsBatches && !buffered && current != null && current.isStreaming()) {
            reserveBatches(current, batchMemory);
        }
        RowTracker tracker = statement.tracker();
        if (tracker != null) {
            tracker.afterFetch();
        }
        return current == null ? null : withoutKeys(current);
    }

    private Rows withoutKeys(Rows row) {
        if (statement.tracker() == null) {
            return row;
        }
        if (visible == null) {
            List<ResultColumn> columns = statement.columns();
            visible = new ForwardingRows(row) {
                @Override
                public List<ResultColumn> columns() {
                    return columns;
                }

                @Override
                public boolean next() {
                    throw new UnsupportedOperationException("only the portal can move");
                }

                @Override
                public void close() {}
            };
        }
        visible.source = row;
        return visible;
    }

    /** See {@link NestedStatements.Cursor#currentKey}. */
    byte @Nullable [] currentKey(String name, TableDef table, ReadView view) {
        if (query == null) {
            throw invalidState(name, "is not a SELECT query");
        }
        if (lifetime == Lifetime.UNTIL_CLOSED) {
            throw invalidState(name, "is held from a previous transaction");
        }
        Catalog catalog = query.catalog();
        List<ResultColumn> columns = query.plan().columns();
        int[] keys = IntStream.range(statement.columns().size(), columns.size())
                .filter(i ->
                        catalog.object(Objects.requireNonNull(columns.get(i).table())) instanceof TableDef read
                                && read.id() == table.id())
                .toArray();
        RowTracker tracker = statement.tracker();
        Statement syntax = Objects.requireNonNull(statement.syntax());
        if (keys.length == 0
                && query.usesTable(table.id())
                && (CursorKeys.isIndirect(syntax, table)
                        || query.targets().stream().anyMatch(locked -> locked.id() == table.id())
                        || (tracker == null && CursorKeys.selectOf(syntax) != null))) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "WHERE CURRENT OF is not supported for cursor \"" + name + "\"")
                    .withHint("Use DECLARE or OPEN, with a query that selects directly from the table.");
        }
        if (keys.length != 1 || tracker == null) {
            throw invalidState(
                    name,
                    CursorKeys.locks(syntax)
                            ? "does not lock " + table.describe() + " exactly once"
                            : "is not a simply updatable scan of " + table.describe());
        }
        if (current == null) {
            throw invalidState(name, "is not positioned on a row");
        }
        byte[] key = (byte[]) current.get(keys[0]);
        return key == null ? null : tracker.follow(table, key, view);
    }

    private static TarnException invalidState(String name, String problem) {
        return new TarnException(ErrorCode.INVALID_CURSOR_STATE, "cursor \"" + name + "\" " + problem);
    }

    private @Nullable Rows readRow() {
        if (history != null && position < rowsRead) {
            history.moveTo(position++);
            return history;
        }
        if (rows != null) {
            failed = true;
            if (rows.isStreaming() || !statement.isCommand()) {
                cancellation.throwIfCancelled();
            }
            if (advance(rows)) {
                rowsRead++;
                if (history != null) {
                    history.add(rows.toArray());
                }
            } else {
                closeRows();
            }
            failed = false;
        }
        position = rows == null ? rowsRead + 1 : rowsRead;
        return rows;
    }

    boolean isScrollable() {
        return history != null;
    }

    public long position() {
        return position;
    }

    /** See {@link NestedStatements.Cursor#moveTo}. */
    public @Nullable Rows moveTo(long row) {
        run(true);
        if (history != null) {
            position = row <= 0 ? 0 : Math.min(row - 1, rowsRead);
            current = null;
        } else if (row <= position && position > 0) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "cursor can only scan forward");
        }
        Rows found = null;
        while (position < row && (found = nextRow()) != null) {
            cancellation.throwIfCancelled();
        }
        return found;
    }

    private boolean advance(Rows source) {
        long effectsBefore = effectCount.getAsLong();
        active = true;
        try {
            return source.next();
        } catch (TarnException e) {
            throw statement.redact(e);
        } finally {
            fetchHadEffects |= effectCount.getAsLong() != effectsBefore;
            active = false;
        }
    }

    @Override
    public String tag(long fetchedRows) {
        return switch (command) {
            case "SELECT", "INSERT 0", "UPDATE", "DELETE", "MERGE", "COPY", "FETCH", "MOVE" ->
                command + " " + (updateCount + fetchedRows);
            default -> command;
        };
    }

    /** Returns a view of the rows that {@code fetch} takes from this portal. Closing it leaves the portal open. */
    public Rows remainingRows(Supplier<@Nullable Rows> fetch) {
        return new ForwardingRows(rows == null ? new ListRows(statement.columns(), List.of()) : withoutKeys(rows)) {
            @Override
            public boolean next() {
                Rows row = fetch.get();
                source = row == null ? source : row;
                return row != null;
            }

            @Override
            public void close() {}
        };
    }

    public void close() {
        try (Rows fetched = history) {
            history = null;
            closeRows();
        }
    }

    private void closeRows() {
        try (Rows open = rows) {
            rows = null;
            releaseBatches();
        }
    }
}
