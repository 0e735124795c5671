package org.tarndb.planner.exec.statement;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Parallelism;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.exec.PooledContext;
import org.tarndb.planner.exec.Profile;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.BlockCounter;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.activity.SessionActivity;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.snapshot.Snapshots;
import org.tarndb.txn.snapshot.VersionSelector;
import org.tarndb.txn.statement.StackDepth;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;

/**
 * The state of one execution of a plan. It is reused if the statement is restarted. Confined to the executing thread.
 */
public final class StatementContext implements PooledContext, VersionResolver {
    /** The services that all statements of a session share. */
    public record Host(
            Database database,
            Supplier<SessionInfo> session,
            SessionMemory memory,
            Supplier<Parallelism> parallelism,

            IntConsumer readListener,
            SessionActivity activity,
            CopyStreams copyStreams,
            Function<StatementContext, NestedStatements> nesting) {}

    /** The tables that a plan names. */
    public interface Tables {
        boolean usesTable(long id);
    }

    /** The client's STDIN and STDOUT for COPY, which nested statements cannot use. */
    public static final class CopyStreams {
        public @Nullable Reader input;
        public @Nullable Writer output;
        public @Nullable InputStream inputBytes;
        public @Nullable OutputStream outputBytes;
        public @Nullable BinaryCopyStream binary;
    }

    private final Host host;
    private final Parameters parameters;
    private final Cancellation cancellation;
    private final ExternalAccess externalAccess;
    private @Nullable SessionInfo frozenSession;
    private @Nullable Instant statementTime;
    private @Nullable Profile profile;
    private @Nullable QueryMemory memory;
    private @Nullable Reservation valueMemory;
    private @Nullable Map<Integer, ColumnDef> parameterTargets;
    private @Nullable Set<String> zoneConversions;
    private @Nullable Map<PointInTime, ReadView> versions;
    /** The open table snapshots. Each source resolves to a single version for the whole execution. */
    private @Nullable Map<SnapshotSource, SnapshotTable> snapshots;

    private boolean copyInputTaken;
    private int depth;
    private short maxRows;
    private boolean inReadOnlyCall;
    private @Nullable StatementContext caller;

    private Tables tables = id -> false;
    private @Nullable ReadView view;
    private @Nullable Catalog startCatalog;

    public StatementContext(
            Host host, Parameters parameters, Cancellation cancellation, ExternalAccess externalAccess) {
        this.host = host;
        this.parameters = parameters;
        this.cancellation = cancellation;
        this.externalAccess = externalAccess;
    }

    private Env env() {
        return host.database.env();
    }

    /** Returns the session's policy for files and stores outside the database. */
    public ExternalAccess externalAccess() {
        return externalAccess;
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
    public SessionInfo session() {
        return frozenSession != null ? frozenSession : host.session.get();
    }

    /**
     * Stops following the session's settings, so that later statements do not affect the rows that are still unread.
     *
     * @param services the replacement for the session's services, or null to keep them
     */
    public void freezeSession(@Nullable SessionServices services) {
        frozenSession = services == null ? session() : session().withServices(services);
    }

    /** Returns the statement timestamp, which is fixed by the first call. */
    @Override
    public Instant statementTime() {
        Instant time = statementTime;
        if (time == null) {
            time = env().clock().now();
            statementTime = time;
        }
        return time;
    }

    @Override
    public int maxRows() {
        return maxRows;
    }

    /** Tells the planner how many rows the caller reads, or 0 for all. Only limits up to 32,767 affect the plan. */
    public void setMaxRows(long rows) {
        maxRows = rows > Short.MAX_VALUE ? 0 : (short) rows;
    }

    public void setStatementTime(Instant time) {
        statementTime = time;
    }

    @Override
    public Entropy entropy() {
        return env().entropy();
    }

    /** Always fails, because correlation variables exist only inside an operator tree. */
    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        throw TarnException.internal("correlation variable " + correlationId + " is used outside a plan");
    }

    /** Places this execution on the session's stack, above its caller if it has one. Throws STATEMENT_TOO_COMPLEX. */
    public void enter(@Nullable StatementContext caller, boolean readOnly) {
        this.caller = caller;
        if (caller != null) {
            depth = caller.depth + 1;
            statementTime = caller.statementTime();
            inReadOnlyCall = readOnly || caller.inReadOnlyCall;
            view = readOnly ? caller.view : null;
            StackDepth.check(depth);
        }
    }

    public boolean isOutermost() {
        return caller == null;
    }

    /** Returns the committed catalog at the start of the outermost statement, or null if it is unknown. */
    public @Nullable Catalog startCatalog() {
        return caller == null ? startCatalog : caller.startCatalog();
    }

    public void setStartCatalog(Catalog catalog) {
        if (caller == null) {
            startCatalog = catalog;
        } else {
            caller.setStartCatalog(catalog);
        }
    }

    public void setTables(Tables ids) {
        tables = ids;
    }

    /** Returns whether the plan of one of this statement's callers names a table. */
    public boolean isUsedByCaller(long tableId) {
        for (StatementContext outer = caller; outer != null; outer = outer.caller) {
            if (outer.tables.usesTable(tableId)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this statement or one of its callers is a read-only nested statement. */
    public boolean isInReadOnlyCall() {
        return inReadOnlyCall;
    }

    @Override
    public NestedStatements statements() {
        return host.nesting.apply(this);
    }

    /**
     * Returns the data that the statement reads, which its read-only nested statements share, or null if it reads none.
     */
    public @Nullable ReadView view() {
        return view;
    }

    @Override
    public @Nullable ReadView readView() {
        return view;
    }

    public void setView(@Nullable ReadView view) {
        this.view = view;
    }

    public SessionActivity activity() {
        return host.activity;
    }

    /** Creates an operator context. */
    public ExecutionContext execution(ReadView view) {
        ExecutionContext execution = new ExecutionContext(
                view, parameters, cancellation, statementTime(), memory(), this::session, env().entropy(), this);
        execution.setProfile(profile);
        execution.setReadListener(host.readListener);
        execution.setActivity(host.activity);
        execution.setParallelism(host.parallelism.get());
        return execution;
    }

    /** Creates an operator context that reads the view of a writing statement and can lock rows. */
    public ExecutionContext execution(StatementScope scope) {
        ExecutionContext execution = execution(scope.view());
        execution.setScope(scope);
        return execution;
    }

    public boolean isProfiled() {
        return profile != null;
    }

    /** Counts rows that the statement has read without operators. */
    public void onRowsRead(int rows) {
        host.readListener.accept(rows);
    }

    /** Starts measuring the operators that this execution opens. The caller must close the profile. */
    public Profile startProfile() {
        StoreManager stores = host.database.stores();
        profile = new Profile(
                env().clock()::nanoTime, stores.hasDirectory() ? new BlockCounter(stores.directory()) : null);
        return profile;
    }

    /** Resolves an AS OF point on first use and returns the same version for the rest of the execution. */
    @Override
    public ReadView at(PointInTime point, ReadView current) {
        if (!point.hasAllParameters(parameters)) {
            return current;
        }
        Map<PointInTime, ReadView> resolved = versions;
        if (resolved == null) {
            resolved = new IdentityHashMap<>();
            versions = resolved;
        }
        ReadView view = resolved.get(point);
        if (view == null) {
            long value = point.evaluate(execution(current));
            view = point.kind() == PointInTime.Kind.CSN
                    ? host.database.migrations().viewAt(value)
                    : VersionReadView.of(host.database.history().atTime(value));
            resolved.put(point, view);
        }
        return view;
    }

    /** Returns the map in which planning records the target types of parameters. */
    public Map<Integer, ColumnDef> parameterTargets() {
        if (parameterTargets == null) {
            parameterTargets = new HashMap<>();
        }
        return parameterTargets;
    }

    /** Returns the set in which planning records the conversions between instants and local times. */
    public Set<String> zoneConversions() {
        if (zoneConversions == null) {
            zoneConversions = new HashSet<>();
        }
        return zoneConversions;
    }

    /** Returns the file system for COPY, whose files other programs read and write. */
    public FileSystem files() {
        return env().files().plain();
    }

    /** Returns STDIN. Fails if the statement has been restarted, because the data cannot be read again. */
    public Reader takeCopyInput() {
        requireFirstCopyAttempt();
        return requireStream(host.copyStreams.input, "FROM STDIN");
    }

    /** Returns STDIN as bytes. Fails like {@link #takeCopyInput}. */
    public InputStream takeCopyInputStream() {
        requireFirstCopyAttempt();
        return requireStream(host.copyStreams.inputBytes, "FROM STDIN");
    }

    /** Returns STDOUT as bytes. Fails like {@link #takeCopyInput}. */
    public OutputStream takeCopyOutputStream() {
        requireFirstCopyAttempt();
        return requireStream(host.copyStreams.outputBytes, "TO STDOUT");
    }

    /** Returns the binary STDIN or STDOUT. Fails like {@link #takeCopyInput}. */
    public BinaryCopyStream takeBinaryCopy() {
        requireFirstCopyAttempt();
        if (host.copyStreams.binary == null || !isOutermost()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "COPY format binary is supported only on network connections");
        }
        return host.copyStreams.binary;
    }

    private void requireFirstCopyAttempt() {
        if (copyInputTaken) {
            throw new TarnException(ErrorCode.OBJECT_IN_USE, "could not complete COPY due to a concurrent change")
                    .withHint("Retry the statement.");
        }
        copyInputTaken = true;
        session().services().onSideEffect(false);
    }

    public Writer copyOutput() {
        return requireStream(host.copyStreams.output, "TO STDOUT");
    }

    private <T> T requireStream(@Nullable T stream, String direction) {
        if (stream == null || !isOutermost()) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "no stream is set for COPY " + direction)
                    .withHint("Set one with connection.unwrap(CopyStreams.class).");
        }
        return stream;
    }

    /** Creates the context for a call to the snapshot provider. */
    public SnapshotCall snapshotCall() {
        return new SnapshotCall(env().plain(), externalAccess, session().services()::warn, cancellation);
    }

    @Override
    public SnapshotTable tableSnapshot(SnapshotSource source) {
        snapshots = snapshots == null ? new LinkedHashMap<>() : snapshots;
        SnapshotTable table = snapshots.get(source);
        if (table == null) {
            VersionSelector version = source.selector(session().zone());
            List<SnapshotTable> others = snapshots.entrySet().stream()
                    .filter(open -> open.getKey().selector(session().zone()).equals(version))
                    .map(Map.Entry::getValue)
                    .toList();
            table = Snapshots.provider().open(snapshotCall(), source.location(), version, others);
            snapshots.put(source, table);
        }
        return table;
    }

    @Override
    public @Nullable Reservation swapValueMemory(@Nullable Reservation reservation) {
        Reservation previous = valueMemory;
        valueMemory = reservation;
        return previous;
    }

    @Override
    public void onComputed(SqlType type, Object value) {
        if (valueMemory != null) {
            valueMemory.add(type.heapBytes(value));
        }
    }

    @Override
    public QueryMemory memory() {
        if (memory == null) {
            memory = host.memory.newQuery();
        }
        return memory;
    }
    /** Returns whether the execution may hold memory, files or table snapshots that {@link #close} must release. */
    public boolean holdsResources() {
        return memory != null || snapshots != null;
    }

    /** Returns the table snapshots that this execution has opened so far. */
    public List<SnapshotSource> snapshotSources() {
        return snapshots == null ? List.of() : List.copyOf(snapshots.keySet());
    }

    /** Releases the memory, temporary files and table snapshots of this execution. Idempotent. */
    public void close() {
        if (memory != null) {
            memory.close();
        }
        if (snapshots != null) {
            Iterator<SnapshotTable> open = snapshots.values().iterator();
            snapshots = null;
            closeAll(open);
        }
    }

    /** Closes the remaining table snapshots even if one fails. */
    private static void closeAll(Iterator<SnapshotTable> tables) {
        if (tables.hasNext()) {
            try (SnapshotTable table = tables.next()) {
                closeAll(tables);
            }
        }
    }
}
