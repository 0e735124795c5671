package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.RowBuffer;
import org.tarndb.planner.api.Rows;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.SessionMemory;

/** A result that is complete before the client reads it. It spills to disk if necessary. Not thread-safe. */
public final class ResultBuffer implements RowBuffer {
    private final List<ResultColumn> columns;
    private final RowSpool rows;
    private final Runnable onClose;
    private long index = -1;
    /** Creates an empty result that lives no longer than the statement that owns {@code memory}. */
    public ResultBuffer(List<ResultColumn> columns, QueryMemory memory) {
        this(columns, memory, () -> {});
    }

    private ResultBuffer(List<ResultColumn> columns, QueryMemory memory, Runnable onClose) {
        this.columns = columns;
        this.rows = new RowSpool(columns.stream().map(ResultColumn::type).toList(), memory);
        this.onClose = onClose;
    }
    /** Runs a plan to completion. */
    public static ResultBuffer of(Plan plan, List<ResultColumn> columns, ExecutionContext context) {
        ResultBuffer result = new ResultBuffer(columns, context.memory());
        try (Operator input = plan.open(context)) {
            result.rows.addAll(input);
            return result;
        } catch (RuntimeException | Error e) {
            result.close();
            throw e;
        }
    }
    /** Reads up to {@code maxRows} rows, or all rows for 0, into a result that outlives its statement. Closes the source. */
    public static ResultBuffer copyOf(Rows source, long maxRows, SessionMemory session) {
        ResultBuffer result = inSession(source.columns(), session);
        try (source) {
            while ((maxRows == 0 || result.size() < maxRows) && source.next()) {
                result.add(source.toArray());
            }
            return result;
        } catch (RuntimeException | Error e) {
            result.close();
            throw e;
        }
    }

    /** Creates an empty result that outlives the current statement. */
    public static ResultBuffer inSession(List<ResultColumn> columns, SessionMemory session) {
        QueryMemory memory = session.newQuery();
        return new ResultBuffer(columns, memory, memory::close);
    }

    @Override
    public void add(@Nullable Object[] row) {
        rows.add(row);
    }

    @Override
    public List<ResultColumn> columns() {
        return columns;
    }

    @Override
    public long size() {
        return rows.size();
    }

    @Override
    public boolean next() {
        return moveTo(index + 1);
    }

    @Override
    public boolean moveTo(long row) {
        index = Math.max(-1, Math.min(row, size()));
        boolean exists = index >= 0 && index < size();
        if (exists) {
            rows.page(index); // Reports a read error here instead of in a getter.
        }
        return exists;
    }

    @Override
    public @Nullable Object get(int column) {
        RowSpool.Page page = rows.page(index);
        return page.rows().column(column).get(page.position(index));
    }

    @Override
    public void close() {
        rows.close();
        onClose.run();
    }
}
