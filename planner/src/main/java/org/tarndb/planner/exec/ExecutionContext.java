package org.tarndb.planner.exec;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.statement.ScanGate;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.TableView;

/** The state of one execution of a plan, including its read snapshot, parameters and memory budget. Not thread-safe. */
public final class ExecutionContext implements PooledContext {
    /** The number of unreserved copies of a value that a worker may hold while it decodes or computes the value. */
    private static final int COPIES_PER_VALUE = 4;

    private final ReadView view;
    private final Parameters parameters;
    private final Cancellation cancellation;
    private final Instant statementTime;
    private final QueryMemory memory;
    private final Supplier<SessionInfo> session;
    private final Entropy entropy;
    private final VersionResolver versions;
    private final Bindings bindings;
    private final ExecutionContext current;

    /** The statement's own context if this is a worker's, and otherwise null. */
    private final @Nullable ExecutionContext leader;

    /** The tables that have been opened since {@link #prepareWorkers}, or null. */
    private @Nullable IdMap<TableView> openTables;

    /** Whether this worker may be running beside its leader, which it therefore must not call. */
    private boolean isDetached;

    private int unreportedRows;

    /** Mutable state shared by all operators of the execution, including those that read an earlier version. */
    private static final class Bindings {
        private @Nullable Map<Integer, @Nullable Binding> correlations;
        private @Nullable Map<Integer, RowSpool> workTables;
        private long rowGoal = Long.MAX_VALUE;
        private long recheck;
        private long lastRecheck;
        private boolean orderSensitive;
        private boolean onDemand;
        private boolean drained;
        private Predicate<CompiledExpr> deferred = CompiledExpr::canFail;
        private @Nullable Map<Plan, Object> shared;
        private final List<Runnable> sharedCleanup = new ArrayList<>();
        private @Nullable StatementScope scope;
        private Runnable mainStatementEnd = () -> {};
        private @Nullable Profile profile;
        private IntConsumer readListener = rows -> {};
        private SessionActivity activity = SessionActivity.NONE;
        private @Nullable Reservation valueMemory;
        private @Nullable Parallelism parallelism;
        private @Nullable Instant transactionTime;

        /** The results of uncorrelated subqueries. Replaced on each change, because workers share it. */
        private Map<Plan, Optional<Object>> constants = Map.of();
    }

    /**
     * Creates a context that reads {@code view}. AS OF clauses and table snapshots are resolved by {@code versions}.
     */
    public ExecutionContext(
            ReadView view,
            Parameters parameters,
            Cancellation cancellation,
            Instant statementTime,
            QueryMemory memory,
            Supplier<SessionInfo> session,
            Entropy entropy,
            VersionResolver versions) {
        this.view = view;
        this.parameters = parameters;
        this.cancellation = cancellation;
        this.statementTime = statementTime;
        this.memory = memory;
        this.session = session;
        this.entropy = entropy;
        this.versions = versions;
        this.bindings = new Bindings();
        this.current = this;
        this.leader = null;
    }

    private ExecutionContext(ExecutionContext original, ReadView view) {
        this.view = view;
        this.parameters = original.parameters;
        this.cancellation = original.cancellation;
        this.statementTime = original.statementTime;
        this.memory = original.memory;
        this.session = original.session;
        this.entropy = original.entropy;
        this.versions = original.versions;
        this.bindings = original.bindings;
        this.current = original.current;
        this.leader = null;
    }

    private ExecutionContext(ExecutionContext leader, Cancellation cancellation, QueryMemory memory) {
        SessionInfo info = leader.session().withServices(NoServices.INSTANCE);
        this.view = leader.view;
        this.parameters = leader.parameters.copy();
        this.cancellation = cancellation;
        this.statementTime = leader.statementTime;
        this.memory = memory;
        this.session = () -> isDetached ? info : leader.session();
        this.entropy = leader.entropy;
        this.versions = leader.versions;
        this.bindings = new Bindings();
        this.current = this;
        this.leader = leader;
        this.openTables = leader.openTables;
        Bindings shared = leader.bindings;
        bindings.correlations = shared.correlations == null ? null : new HashMap<>(shared.correlations);
        bindings.transactionTime = shared.transactionTime;
        bindings.constants = shared.constants;
        bindings.profile = shared.profile;
        bindings.activity = shared.activity.newPart();
    }

    /** Session services that make a worker leave its morsel to the statement's thread. */
    private static final class NoServices {
        static final SessionServices INSTANCE = (SessionServices) Proxy.newProxyInstance(
                SessionServices.class.getClassLoader(),
                new Class<?>[] {SessionServices.class},
                (proxy, method, arguments) -> {
                    throw Speculation.abandon();
                });
    }

    /** Returns the source of workers, or null if plans that open in this context must not use any. */
    @Nullable
    Parallelism parallelism() {
        return bindings.parallelism;
    }

    public void setParallelism(Parallelism parallelism) {
        bindings.parallelism = parallelism;
    }

    /** See {@link Parallelism#canSplitInput}. */
    public boolean canSplitInput(Plan input) {
        return bindings.parallelism != null && bindings.parallelism.canSplitInput(input, this);
    }

    /** Runs an action for each number below a count, on several threads. The action must not use this context. */
    public void forEachInParallel(int count, IntConsumer action) {
        Parallelism workers = bindings.parallelism;
        if (workers == null) {
            IntStream.range(0, count).forEach(action);
            return;
        }
        try (WorkerPool.Tasks<Integer> tasks = workers.pool().newTasks(workers.maxWorkers())) {
            IntStream.range(0, count)
                    .forEach(number -> tasks.submit(() -> {
                        action.accept(number);
                        return number;
                    }));
            while (tasks.pendingCount() > 0) {
                tasks.take();
            }
        }
    }

    /** Starts to record the tables that this context opens, which later workers may then read. */
    void prepareWorkers() {
        openTables = openTables == null ? IdMap.empty() : openTables;
    }

    /** Creates the context for one morsel. It shares only immutable or thread-safe state with this one. */
    ExecutionContext newWorker(Cancellation workerCancellation, QueryMemory.Part part) {
        return new ExecutionContext(this, workerCancellation, part);
    }

    /**
     * Runs a worker's task in any thread. The task fails if it needs anything that the leader had not prepared when it
     * created this context. Afterwards, only the leader's thread may use the context.
     */
    void runDetached(long memoryLimitBytes, Runnable task) {
        isDetached = true;

        try (Profile own = bindings.profile == null ? null : bindings.profile.forWorker()) {
            bindings.profile = own;
            Speculation.run(memoryLimitBytes / COPIES_PER_VALUE, task);
        } finally {
            isDetached = false;
        }
    }

    /** Leaves the current morsel to the statement's thread, which runs it after all earlier ones have ended. */
    public void requireTurn() {
        if (isDetached) {
            throw Speculation.abandon();
        }
    }

    private ExecutionContext requireLeader() {
        if (isDetached || leader == null) {
            throw Speculation.abandon();
        }
        return leader;
    }

    /** Passes the count of {@link #onRowsRead} from a worker to its leader. */
    void reportRowsRead() {
        requireLeader().onRowsRead(unreportedRows);
    }

    /** Adds a finished worker's activity and profile to those of its leader. */
    void reportStatistics() {
        Bindings target = requireLeader().bindings;
        target.activity.addPart(bindings.activity);
        if (target.profile != null && bindings.profile != null && bindings.profile != target.profile) {
            target.profile.add(bindings.profile);
        }
    }

    /** Opens a morsel in the state in which its plan was opened. */
    Operator openInBulk(Morsel morsel) {
        boolean onDemand = bindings.onDemand;
        long goal = bindings.rowGoal;
        bindings.onDemand = false;
        bindings.rowGoal = Long.MAX_VALUE;
        try {
            return morsel.open(this);
        } finally {
            bindings.onDemand = onDemand;
            bindings.rowGoal = goal;
        }
    }

    /**
     * Returns the result of a subquery that is the same for the whole execution.
     *
     * @param evaluation computes and caches the result. It always receives the statement's own context.
     */
    public @Nullable Object constant(Plan subquery, Function<ExecutionContext, @Nullable Object> evaluation) {
        Optional<Object> known = bindings.constants.get(subquery);
        if (leader != null) {
            return known != null ? known.orElse(null) : requireLeader().constant(subquery, evaluation);
        }
        Object result = evaluation.apply(this);
        if (openTables != null && (known == null || known.orElse(null) != result)) {
            Map<Plan, Optional<Object>> constants = new IdentityHashMap<>(bindings.constants);
            constants.put(subquery, Optional.ofNullable(result));
            bindings.constants = constants;
        }
        return result;
    }

    @Override
    public Instant transactionTime() {
        Instant time = bindings.transactionTime;
        if (time == null || !isDetached) {
            // The leader passes the time on to later workers.
            time = leader == null
                    ? PooledContext.super.transactionTime()
                    : requireLeader().transactionTime();
            bindings.transactionTime = time;
        }
        return time;
    }

    /** Returns a context for the same execution that reads the database at an earlier point in time. */
    public ExecutionContext at(PointInTime point) {
        return new ExecutionContext(this, versions.at(point, view));
    }

    /** Opens a table snapshot. See {@link VersionResolver#tableSnapshot}. */
    public SnapshotTable tableSnapshot(SnapshotSource source) {
        return versions.tableSnapshot(source);
    }

    /** Sets an action that precedes the unread data-modifying statements in WITH. It may run several times. */
    public void onMainStatementEnd(Runnable action) {
        bindings.mainStatementEnd = action;
    }

    public void endMainStatement() {
        bindings.mainStatementEnd.run();
    }

    /** See {@link StatementScope#scanGate}. */
    public @Nullable ScanGate scanGate() {
        return bindings.scope == null ? null : bindings.scope.scanGate();
    }

    public void setReadListener(IntConsumer listener) {
        bindings.readListener = listener;
    }

    /** Reports rows that an operator has read from a table, before any filter. Throws if they exceed a limit. */
    public void onRowsRead(int rows) {
        if (isDetached) {
            unreportedRows += rows;
        } else {
            (leader == null ? this : leader).bindings.readListener.accept(rows);
        }
    }

    public SessionActivity activity() {
        return bindings.activity;
    }

    public void setActivity(SessionActivity activity) {
        bindings.activity = activity;
    }

    public ReadView view() {
        return view;
    }

    /**
     * Returns the contents of a table in this execution's read snapshot.
     *
     * @throws TarnException SCHEMA_CHANGED if the row layout or the indexes differ from those used for planning
     */
    public TableView table(TableDef table) {
        if (table.isPartitioned()) {
            throw TarnException.internal(table.describe() + " has no rows of its own");
        }
        IdMap<TableView> known = openTables;
        TableView opened = known == null ? null : known.get(table.id());
        if (leader != null) {
            return opened != null ? opened : requireLeader().table(table);
        }
        TableView rows = table(view, table);
        if (known != null && opened == null) {
            openTables = known.with(table.id(), rows);
        }
        return rows;
    }

    /** Prepares to read some partitions of a table. A statement that has locked the table also locks them. */
    public void openPartitions(TableDef table, List<Long> ids) {
        table(view, table); // A serializable transaction has now read the set of partitions.
        if (bindings.scope != null && current == this) {
            for (int i = 0; i < ids.size(); i++) {
                bindings.scope.lockPartition(table, ids.get(i), ids.size() > 1);
            }
        }
    }

    /** Opens a table of a plan in a view. Throws SCHEMA_CHANGED if the plan is outdated. */
    public static TableView table(ReadView view, TableDef table) {
        TableDef stored = view.catalog().table(table.id());
        // Above READ COMMITTED, the plan can have newer enum labels and domain constraints than the read snapshot.
        if (stored != table
                && (stored == null
                        || stored.layout().schemaId() != table.layout().schemaId()
                        || !hasIndexes(stored, table.indexes()))) {
            throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED,
                            "table \"" + table.name() + "\" changed after the statement was planned")
                    .withHint("Run the statement again.");
        }
        return view.table(table);
    }

    /** Compares the indexes of a table with those of a plan, which may have ignored some. */
    private static boolean hasIndexes(TableDef table, List<IndexDef> planned) {
        List<IndexDef> stored = table.indexes();
        return stored.size() == planned.size()
                && IntStream.range(0, stored.size()).allMatch(i -> hasEntries(stored.get(i), planned.get(i)));
    }

    /** A fill determines the entries, even if the plan has newer names for the routines and types of the index. */
    private static boolean hasEntries(IndexDef stored, IndexDef planned) {
        IndexFill fill = stored.shape().fill();
        IndexFill plannedFill = planned.shape().fill();
        IndexDef comparable = fill != null && plannedFill != null && fill.id() == plannedFill.id()
                ? stored.withShape(planned.shape())
                : stored;
        return planned.equals(comparable) || planned.equals(comparable.withState(IndexState.BUILDING));
    }

    @Override
    public Parameters parameters() {
        return parameters;
    }

    @Override
    public Cancellation cancellation() {
        return cancellation;
    }

    @Override
    public Instant statementTime() {
        return statementTime;
    }

    /** Returns the number of rows that an enclosing LIMIT needs. Scans use it as a read-ahead hint when they open. */
    public long rowGoal() {
        return bindings.rowGoal;
    }

    public void setRowGoal(long rows) {
        bindings.rowGoal = rows;
    }

    /**
     * Returns how many rows an operator may evaluate some expressions for at a time. PostgreSQL passes each row through
     * the whole plan before it starts the next. Where a volatile function can reveal this, the limit is one row.
     * The same applies to an expression that can fail for a row that the caller may never ask for.
     */
    public int batchRows(List<CompiledExpr> expressions) {
        for (int i = 0; i < expressions.size(); i++) {
            CompiledExpr expression = expressions.get(i);
            if (expression.isOrderSensitive(this) || (bindings.onDemand && bindings.deferred.test(expression))) {
                setOrderSensitive();
                return 1;
            }
        }
        return Batch.CAPACITY;
    }

    /** Returns whether the reader of an operator that opens now may stop at any row, and must not see later errors. */
    public boolean isOnDemand() {
        return bindings.onDemand;
    }

    /** Returns whether a limit, a cursor or the caller's maximum may leave rows of an operator that opens now unread. */
    public boolean mayStopEarly() {
        return bindings.rowGoal != Long.MAX_VALUE
                || bindings.onDemand
                || (!bindings.drained && versions instanceof EvaluationContext statement && statement.maxRows() > 0);
    }

    /** Selects the expressions that an on-demand plan evaluates row by row, instead of all that can fail. */
    void setDeferred(Predicate<CompiledExpr> test) {
        bindings.deferred = test;
    }

    void setOnDemand(boolean onDemand) {
        bindings.onDemand = onDemand;
    }

    /** Returns whether an operator that opens now is read to its end before the statement returns a row. */
    boolean isDrained() {
        return bindings.drained;
    }

    void setDrained(boolean drained) {
        bindings.drained = drained;
    }

    /** Returns whether some operator works row by row, so that others must not read ahead to fill a batch. */
    public boolean isOrderSensitive() {
        return bindings.orderSensitive;
    }

    public void setOrderSensitive() {
        bindings.orderSensitive = true;
    }

    @Override
    public QueryMemory memory() {
        return memory;
    }

    @Override
    public @Nullable Reservation swapValueMemory(@Nullable Reservation reservation) {
        Reservation previous = bindings.valueMemory;
        bindings.valueMemory = reservation;
        return previous;
    }

    @Override
    public void onComputed(SqlType type, Object value) {
        if (bindings.valueMemory != null) {
            bindings.valueMemory.add(type.heapBytes(value));
        }
    }

    @Override
    public SessionInfo session() {
        return session.get();
    }

    @Override
    public NestedStatements statements() {
        if (leader != null) {
            return requireLeader().statements();
        }
        return versions instanceof EvaluationContext statement
                ? statement.statements()
                : PooledContext.super.statements();
    }

    @Override
    public @Nullable ReadView readView() {
        return current.view;
    }

    @Override
    public Entropy entropy() {
        return entropy;
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        return binding(correlationId).value(index);
    }

    /** The row to which a correlation variable is bound. */
    public interface Binding {
        @Nullable
        Object value(int index);

        /** Returns a number that changes whenever this object moves to another row. */
        default long rowNumber() {
            return 0;
        }
    }

    public Binding binding(int correlationId) {
        Binding row = bindings.correlations == null ? null : bindings.correlations.get(correlationId);
        if (row == null) {
            throw TarnException.internal("correlation variable " + correlationId + " is not bound");
        }
        return row;
    }

    /**
     * Binds a correlation variable to a row while an action runs. The copies of an inlined query share their variables,
     * and one copy can run inside another, so the previous binding is restored afterwards.
     */
    public <T extends @Nullable Object> T withBinding(int correlationId, Binding row, Supplier<T> action) {
        if (bindings.correlations == null) {
            bindings.correlations = new HashMap<>();
        }
        Map<Integer, @Nullable Binding> rows = bindings.correlations;
        Binding previous = rows.put(correlationId, row);
        try {
            return action.get();
        } finally {
            rows.put(correlationId, previous);
        }
    }

    /** Evaluates an expression again for a row that another transaction has changed. */
    public <T extends @Nullable Object> T inRecheck(Supplier<T> evaluation) {
        long outer = bindings.recheck;
        bindings.recheck = ++bindings.lastRecheck;
        try {
            return evaluation.get();
        } finally {
            bindings.recheck = outer;
        }
    }

    /** Returns a number that identifies the running call of {@link #inRecheck}, or 0 if there is none. */
    public long recheck() {
        return bindings.recheck;
    }

    public void setWorkTable(int id, RowSpool rows) {
        if (bindings.workTables == null) {
            bindings.workTables = new HashMap<>();
        }
        bindings.workTables.put(id, rows);
    }

    public RowSpool workTable(int id) {
        RowSpool rows = bindings.workTables == null ? null : bindings.workTables.get(id);
        if (rows == null) {
            throw TarnException.internal("work table " + id + " is read outside its recursion");
        }
        return rows;
    }

    /** Returns the context that reads the statement's own snapshot, undoing {@link #at}. */
    public ExecutionContext current() {
        return current;
    }

    /** Returns the state that all users of a subplan share, creating it on first use. */
    public <T> T shared(Plan subPlan, Class<T> type, Supplier<T> factory) {
        if (bindings.shared == null) {
            bindings.shared = new IdentityHashMap<>();
        }
        Map<Plan, Object> shared = bindings.shared;
        Object state = shared.get(subPlan);
        if (state == null) {
            state = factory.get();
            shared.put(subPlan, state);
        }
        return type.cast(state);
    }

    /** Registers an action for {@link #closeShared}. */
    public void onCloseShared(Runnable cleanup) {
        bindings.sharedCleanup.add(cleanup);
    }

    /** Releases the state of all subplans. */
    public void closeShared() {
        bindings.sharedCleanup.forEach(Runnable::run);
        bindings.sharedCleanup.clear();
        bindings.shared = null;
        bindings.constants = Map.of();
    }

    /** Returns the scope in which rows are locked. Throws FEATURE_NOT_SUPPORTED if the statement has none. */
    public StatementScope scope() {
        if (bindings.scope == null) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "locking rows is not supported in this statement");
        }
        return bindings.scope;
    }

    public void setScope(StatementScope scope) {
        bindings.scope = scope;
    }

    public @Nullable Profile profile() {
        return bindings.profile;
    }

    public void setProfile(@Nullable Profile profile) {
        bindings.profile = profile;
    }
}
