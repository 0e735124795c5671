package org.tarndb.planner.command.plpgsql;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.planner.exec.PooledContext;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.statement.StackDepth;
import org.tarndb.txn.view.ReadView;

/** The state of one call of a PL/pgSQL routine, and the context of its simple expressions. Not thread-safe. */
final class Frame implements PooledContext, NestedStatements.Activation {
    /** The slot of FOUND. */
    static final int FOUND = 0;

    /** Smaller variables do not count against the memory pool. The depth limit bounds their total size. */
    private static final long UNCOUNTED_BYTES = 2048;

    private static final int MAX_QUOTED_LENGTH = 300;
    private static final Parameters NO_PARAMETERS = new Parameters(0);

    final @Nullable Object[] values;

    /** The type of each value, which is UNKNOWN for a record that is not assigned yet. */
    final SqlType[] types;

    final RoutineLanguage.Invocation call;
    private final BlockScope.Unit unit;

    /** The type of the value that a {@link Fragment} has just returned. */
    SqlType lastType = SqlType.UNKNOWN;

    /** The domain of that value, or null. */
    SqlType.@Nullable Domain lastDomain;

    /**
     * The catalog with which that value, or the row that is being stored, was computed. The fields of a destination must
     * come from the same catalog, because they are assigned by position.
     */
    @Nullable
    Catalog lastCatalog;

    /** The domain of the subject of the CASE statement whose conditions are being tested, or null. */
    SqlType.@Nullable Domain caseDomain;

    /** The pending conversion of the value of RETURN, or null. */
    @Nullable
    Supplier<@Nullable Object> returned;

    /** The variables of the simple expression that is being evaluated. */
    Parameters arguments = NO_PARAMETERS;

    /** The running statement, such as {@code line 3 at RAISE}. */
    String location = "during function entry";

    /** The text of the running SQL statement, or null. */
    @Nullable
    String sql;

    long rowCount;

    @Nullable
    Object result;

    /** The error of the innermost running handler, or null. */
    @Nullable
    Caught caught;

    private final String routine;
    private final boolean readsRowCount;
    private final PooledContext caller;
    private final NestedStatements statements;

    /** Whether the routine cannot end the transaction. */
    private final boolean atomic;

    private final List<LoopRows> loops = new ArrayList<>(0);
    /** The enum that {@link #afterRollback} has found, or null. */
    private @Nullable SqlType lostLabel;

    private long @Nullable [] sizes;
    private long totalBytes;
    private @Nullable Reservation variableMemory;
    private @Nullable Reservation valueMemory;

    /** An error, and the place in this routine that it has reached. */
    record Caught(
            TarnException error, String location, @Nullable String sql) {}

    /** The rows of a running FOR loop. */
    final class LoopRows implements AutoCloseable {
        private static final int FIRST_PREFETCH = 10;
        private static final int LATER_PREFETCH = 50;

        private final Rows source;
        private final boolean isSelect;
        private final NestedStatements.@Nullable Cursor cursor;
        private final @Nullable Catalog catalog = lastCatalog;

        /** The number of rows to read ahead next, or 0. As in PostgreSQL, an EXIT does not undo their effects. */
        private int prefetch;

        private @Nullable ResultBuffer buffer;
        private boolean exhausted;

        LoopRows(Rows source, boolean isSelect, NestedStatements.@Nullable Cursor cursor) {
            this.cursor = cursor;
            this.source = source;
            this.isSelect = isSelect;
            this.prefetch = cursor == null && atomic && source.isStreaming() ? FIRST_PREFETCH : 0;
            loops.add(this);
        }

        List<ResultColumn> columns() {
            return source.columns();
        }

        /** Returns a cursor that is positioned on the next row, or null at the end. */
        @Nullable
        Rows next() {
            lastCatalog = catalog;
            if (buffer != null && buffer.next()) {
                return buffer;
            } else if (exhausted || prefetch == 0) {
                return !exhausted && source.next() ? source : null;
            }
            readAhead(prefetch);
            prefetch = LATER_PREFETCH;
            return next();
        }

        private void readAhead(long count) {
            if (buffer != null) {
                buffer.close();
            }
            ResultBuffer rows = new ResultBuffer(source.columns(), memory());
            buffer = rows;
            while (rows.size() < count && source.next()) {
                rows.add(source.toArray());
            }
            exhausted = rows.size() < count;
        }

        @Override
        public void close() {
            loops.remove(loops.size() - 1);
            source.close();
            if (buffer != null) {
                buffer.close();
            }
        }
    }

    /** Creates a frame in which all variables are NULL. {@code types} has their declared types. */
    Frame(
            String routine,
            SqlType[] types,
            BlockScope.Unit unit,
            boolean readsRowCount,
            RoutineLanguage.Invocation call) {
        this.readsRowCount = readsRowCount;
        this.routine = routine;
        this.values = new @Nullable Object[types.length];
        this.types = types.clone();
        this.unit = unit;
        this.call = call;
        this.caller = (PooledContext) call.context();
        this.statements = caller.statements();
        this.atomic = !statements.canEndTransaction();
        values[FOUND] = false;
    }

    /** Runs the outermost block, and adds this routine to the context of an error. */
    @Nullable
    Object run(Step body) {
        Deque<NestedStatements.Activation> stack = statements.activations();
        stack.push(this);
        try {
            body.run(this);
            requireCurrentTypes(null);
            return result;
        } catch (TarnException e) {
            requireCurrentTypes(e);
            throw e.withContext(describe());
        } catch (StackOverflowError e) {
            throw StackDepth.exceeded();
        } finally {
            stack.pop();
            if (variableMemory != null) {
                variableMemory.release();
            }
        }
    }

    /** Throws MIGRATION_CONFLICT if the type of a declaration or of a value has become outdated during the call. */
    private void requireCurrentTypes(@Nullable TarnException failure) {
        for (int i = 0; i < unit.namedTypes().size(); i++) {
            session().services().onLookup(unit.namedTypes().get(i).name());
        }
        ConcurrentDdl ddl = statements.concurrentDdl();
        if (ddl != null) {
            unit.namedTypes().forEach(declared -> declared.requireCurrent(ddl, failure));
            for (int slot = 0; slot < values.length; slot++) {
                if (values[slot] != null) {
                    ddl.requireCurrent(types[slot], failure);
                }
            }
        }
    }

    /** Stores a value without converting it. Throws OUT_OF_MEMORY if the pool is full. */
    void set(int slot, @Nullable Object value, SqlType type) {
        if (type.representation() == Representation.OBJECT || sizes != null) {
            resize(slot, value == null ? 0 : type.heapBytes(value));
        }
        values[slot] = value;
        types[slot] = type;
    }

    /** Returns the type of a variable. A row keeps its fields, whereas NULL and an empty array get the current ones. */
    SqlType typeOf(int slot) {
        Object value = values[slot];
        if (types[slot].baseType().compositeDef() != null
                && (value == null
                        || (types[slot].kind() == TypeKind.ARRAY
                                && SqlType.elements(value).isEmpty()))) {
            Catalog current = statements.catalog();
            if (current != unit.names().catalog()) {
                types[slot] = TypeDef.refresh(types[slot], current);
            }
        }
        return types[slot];
    }

    /**
     * Notes whether a rollback has removed a label from an enum whose values this routine can hold. The next
     * label that is added could take over the key of such a value.
     *
     * @param undone the catalog before the rollback
     * @param returned the type of the rows that the routine has returned so far, or null
     */
    @SuppressWarnings("ReferenceEquality") // Catalogs are compared by identity.
    void afterRollback(Catalog undone, @Nullable SqlType returned) {
        Catalog current = statements.catalog();
        if (current != undone) {
            List<SqlType> held = Stream.concat(Stream.of(types), Stream.ofNullable(returned))
                    .map(type -> TypeDef.refresh(type, undone))
                    .toList();
            for (TypeDef used : TypeDef.usedBy(held)) {
                if (undone.object(used.id()) instanceof TypeDef before
                        && current.object(used.id()) instanceof TypeDef after
                        && !after.definition()
                                .keys()
                                .containsAll(before.definition().keys())) {
                    lostLabel = after.type();
                }
            }
        }
    }

    /** Throws FEATURE_NOT_SUPPORTED if the routine must not continue, because it may hold a label that is lost. */
    void requireLabels() {
        if (lostLabel != null) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "a routine with a variable or result of type " + lostLabel
                                    + " cannot continue after rolling back a new label")
                    .withHint("Commit a new label before using it.");
        }
    }

    private void resize(int slot, long bytes) {
        if (sizes == null) {
            sizes = new long[values.length];
        }
        long total = totalBytes + bytes - sizes[slot];
        if (variableMemory == null && total > UNCOUNTED_BYTES) {
            variableMemory = memory().newReservation();
        }
        if (variableMemory != null) {
            variableMemory.resize(total);
        }
        totalBytes = total;
        sizes[slot] = bytes;
    }

    void setFound(long rows) {
        values[FOUND] = rows > 0;
    }

    String format(Object value, SqlType type) {
        return type.format(value, session().zone(), session().style());
    }

    @Override
    public String describe() {
        return describe(location, sql);
    }

    String describe(String place, @Nullable String statement) {
        String line = "PL/pgSQL function " + routine + " " + place;
        if (statement == null) {
            return line;
        }
        String text = Passwords.redact(statement);
        String quoted = Identifier.truncate(text, MAX_QUOTED_LENGTH);
        return "SQL statement \"" + quoted + (quoted.length() < text.length() ? "...\"\n" : "\"\n") + line;
    }

    /** Appends the routines that have called this one to a context. */
    String withCallers(String context) {
        return Stream.concat(
                        Stream.of(context),
                        statements.activations().stream().skip(1).map(NestedStatements.Activation::describe))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public boolean readsRowCount() {
        return readsRowCount;
    }

    @Override
    public void beforeTransactionEnd() {
        requireCurrentTypes(null);
        for (LoopRows loop : loops) {
            if (!loop.isSelect) {
                throw new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE,
                        "cannot end the transaction inside a loop over a statement that is not read-only");
            }
            if (loop.cursor != null) {
                loop.cursor.hold();
            } else if (!loop.exhausted && loop.source.isStreaming()) {
                loop.readAhead(Long.MAX_VALUE);
            }
        }
    }

    // The context of simple expressions

    @Override
    public Parameters parameters() {
        return arguments;
    }

    @Override
    public Instant statementTime() {
        return caller.statementTime();
    }

    @Override
    public SessionInfo session() {
        return statements.session();
    }

    @Override
    public @Nullable ReadView readView() {
        return unit.readOnly() ? caller.readView() : null;
    }

    @Override
    public Entropy entropy() {
        return caller.entropy();
    }

    @Override
    public Cancellation cancellation() {
        return caller.cancellation();
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        throw TarnException.internal("correlation variable " + correlationId + " is used outside a plan");
    }

    @Override
    public NestedStatements statements() {
        return statements;
    }

    @Override
    public QueryMemory memory() {
        return caller.memory();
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
}
