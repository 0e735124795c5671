package org.tarndb.planner.exec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.RuntimeFilter.Offer;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.QueryMemory;

/**
 * An operator that returns the rows of another one morsel by morsel, while workers compute the following morsels. See
 * Leis et al., "Morsel-Driven Parallelism", SIGMOD 2014.
 *
 * <p><b>Invariant: workers affect only the speed.</b> The morsels do not depend on the number of workers, and their
 * rows are returned in order. If a worker fails for any reason, its work is discarded, and the statement's own thread
 * runs that morsel when its turn comes. Only that thread therefore raises errors, spills, or changes the session.
 *
 * <p>A task ends when its output reaches a limit, and the reader computes the rest. Only reading submits new tasks. Each
 * morsel has its own {@link QueryMemory.Part}, whichever thread runs it, so workers do not change when operators spill.
 */
final class Gather implements Operator {
    private static final long MIN_TASK_BYTES = 256 << 10;
    private static final long MAX_OUTPUT_BYTES = 16 << 20;

    /** The pending tasks may hold this fraction of an operator's memory. */
    private static final int MEMORY_DIVISOR = 4;

    private final Plan plan;
    private final Operator operator;
    private final long morselRows;
    private final Parallelism parallelism;
    private final ExecutionContext context;
    private final Cancellation cancellation;
    private final List<Offer> offers = new ArrayList<>();

    /** The submitted morsels, oldest first. */
    private final Deque<Task> pending = new ArrayDeque<>();

    private final boolean mayIdle;

    /** The memory of all pending tasks if the pool can spare it. It does not depend on the workers. */
    private long maxBufferBytes;

    private @Nullable Reducer reducer;
    private boolean isStarted;
    private List<Morsel> morsels = List.of();
    private int nextMorsel;

    /** Halved when a task fails, which leaves more memory for each and limits the wasted work. Grows with each morsel. */
    private long maxPending = Integer.MAX_VALUE;

    private WorkerPool.@Nullable Tasks<Task> tasks;

    /** The source of the current morsel's rows. */
    private @Nullable Operator current;

    Gather(Plan plan, Operator operator, long morselRows, Parallelism parallelism, ExecutionContext context) {
        this.plan = plan;
        this.operator = operator;
        this.morselRows = morselRows;
        this.parallelism = parallelism;
        this.context = context;
        this.cancellation = context.cancellation().newChild();
        this.mayIdle = !context.isDrained();
    }

    @Override
    public void offerFilter(int column, RuntimeFilter filter) {
        offers.add(new Offer(column, filter));
        operator.offerFilter(column, filter);
    }

    @Override
    public void offerReducer(Reducer offered) {
        reducer = offered;
    }

    @Override
    public @Nullable List<Morsel> split(long rows) {
        return operator.split(rows);
    }

    @Override
    public @Nullable Batch next() {
        if (!isStarted) {
            start();
        }
        while (true) {
            Batch batch = current == null ? null : current.next();
            if (batch != null) {
                // A worker may have seen an older state of a filter, which must not show in the rows.
                batch = morsels.isEmpty() ? batch : Offer.applyAll(offers, batch);
                if (batch.size() > 0) {
                    return batch;
                }
                continue;
            }
            closeCurrent();
            context.cancellation().throwIfCancelled();
            if (pending.isEmpty() && nextMorsel == morsels.size()) {
                return null;
            }
            current = advance();
        }
    }

    private void start() {
        isStarted = true;
        List<Morsel> parts = operator.split(morselRows);
        if (parts == null) {
            current = operator;
        } else {
            morsels = parts;
            maxBufferBytes = context.memory().shareBytes() / MEMORY_DIVISOR;
            context.prepareWorkers();
        }
    }

    /** Opens the next morsel. The first has no worker, and so prepares the tables and subqueries that they need. */
    private Operator advance() {
        if (morsels.size() == 1) {
            // Only the statement's own context lets the subqueries of a morsel use workers.
            return context.openInBulk(morsels.get(nextMorsel++));
        }
        long bufferBytes = Math.min(maxBufferBytes, context.memory().freeReadAheadBytes(mayIdle));
        if (tasks == null && nextMorsel > 0) {
            tasks = parallelism.pool().newTasks(parallelism.maxWorkers());
        }
        WorkerPool.Tasks<Task> queue = tasks;
        long window =
                queue == null ? 0 : Math.min(Math.min(queue.window(), maxPending++), bufferBytes / MIN_TASK_BYTES);
        while (queue != null && window > 1 && pending.size() < window && nextMorsel < morsels.size()) {
            Task task = new Task(morsels.get(nextMorsel++));
            pending.add(task);
            queue.submit(task.ahead(bufferBytes / window));
        }
        if (queue == null || pending.isEmpty()) {
            return new Task(morsels.get(nextMorsel++));
        }
        Task task = queue.take();
        if (task.accept()) {
            return pending.remove();
        }
        maxPending = Math.min(maxPending, window) / 2;
        pending.remove().discard();
        return new Task(task.morsel);
    }

    private void closeCurrent() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    @Override
    public void close() {
        if (tasks != null) {
            cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "the rows are no longer needed"));
            tasks.close();
        }
        for (Task task; (task = pending.poll()) != null; ) {
            task.discard();
        }
        Profile profile = context.profile();
        if (profile != null && morsels.size() > 1) {
            profile.onGather(plan, morsels.size(), tasks == null ? 0 : tasks.peakWorkers());
        }
        isStarted = true;
        morsels = List.of();
        nextMorsel = 0;
        tasks = null;
        closeCurrent();
        operator.close();
    }

    /** The work on one morsel. As an operator, it returns the rows that it has stored, and then any remaining ones. */
    private final class Task implements Operator {
        private final Morsel morsel;
        private final QueryMemory.Part memory = context.memory().newPart(maxBufferBytes / 2);
        private final ExecutionContext worker = context.newWorker(cancellation, memory);
        private final Deque<Batch> stored = new ArrayDeque<>();
        private Reducer.@Nullable Summary summary;
        private boolean isOpen;
        private @Nullable Operator rest;
        private boolean isUsable;

        Task(Morsel morsel) {
            this.morsel = morsel;
        }

        /** Returns the work that any thread may do ahead of the morsel's turn. */
        Supplier<Task> ahead(long maxBytes) {
            memory.runAhead(maxBytes, mayIdle);
            summary = reducer == null ? null : reducer.newSummary(worker);
            return () -> {
                try {
                    worker.runDetached(maxBytes, () -> compute(maxBytes));
                    isUsable = true;
                } catch (RuntimeException | VirtualMachineError e) {
                    stored.clear(); // The statement's thread repeats the morsel, and reports the error if it recurs.
                }
                return this;
            };
        }

        /** Takes over the work that was done ahead. Returns false if the morsel must be repeated. */
        boolean accept() {
            if (!isUsable || (summary != null && !summary.merge())) {
                return false;
            }
            memory.takeTurn();
            worker.reportRowsRead();
            return true;
        }

        private Operator open() {
            isOpen = true;
            rest = morsel.open(worker);
            return rest;
        }

        private void compute(long maxBytes) {
            Operator rows = open();
            List<SqlType> types = plan.outputTypes();

            for (long bytes = 0; bytes < Math.min(MAX_OUTPUT_BYTES, maxBytes / 2); ) {
                Batch batch = rows.next();
                if (batch == null) {
                    rest = null;
                    rows.close();
                    return;
                }
                if (summary != null) {
                    bytes = summary.add(batch);
                    continue;
                }
                batch = Offer.applyAll(offers, batch);
                if (batch.size() > 0) {
                    batch = batch.size() < batch.positions() / 2 ? compact(batch) : batch;
                    stored.add(batch);
                    long added = heapBytes(batch, types);
                    memory.addRows(added);
                    bytes += added;
                }
            }
        }

        @Override
        public @Nullable Batch next() {
            if (!isOpen) {
                return open().next();
            }
            Batch batch = stored.poll();
            return batch != null || rest == null ? batch : rest.next();
        }

        @Override
        public void close() {
            discard();
            worker.reportStatistics();
        }

        void discard() {
            if (rest != null) {
                rest.close();
                rest = null;
            }
            memory.close();
        }
    }

    private static Batch compact(Batch batch) {
        int[] sources = new int[batch.size()];
        Arrays.setAll(sources, batch::position);
        Batch dense = Batch.of(new ColumnVector[batch.columnCount()], batch.size());
        Arrays.setAll(dense.columns(), column -> batch.column(column).gather(sources, dense));
        return dense;
    }

    private static long heapBytes(Batch batch, List<SqlType> types) {
        long bytes = (long) Long.BYTES * (batch.positions() + 4) * (batch.columnCount() + 1);
        for (int column = 0; column < types.size(); column++) {
            if (batch.column(column) instanceof ObjectVector objects) {
                for (int row = 0; row < batch.size(); row++) {
                    Object value = objects.get(batch.position(row));
                    bytes += value == null ? 0 : types.get(column).heapBytes(value);
                }
            }
        }
        return bytes;
    }
}
