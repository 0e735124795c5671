package org.tarndb.txn.matrix;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;

/**
 * The reference model of a transaction. It predicts the transaction's locks, waits and errors, and whether a cascading
 * rollback aborts it.
 */
final class ModelWriter {
    enum State {
        IDLE,
        IN_STATEMENT,
        /** Waiting for the outcome of {@link #commit}. */
        PREPARED,
        /** Rolled back by a conflict, and waiting for the outcome of {@link #conflict} before reporting it. */
        CONFLICTED,
        ENDED
    }

    final String name;
    final ModelPipeline pipeline;
    final ModelLocks locks;
    final KeyKind kind;
    final boolean unique;
    final boolean repeatableRead;

    private State state = State.IDLE;
    private NavigableMap<Long, @Nullable Row> writeSet = new TreeMap<>();
    private NavigableMap<Long, @Nullable Row> atSavepoint = new TreeMap<>();
    private List<Object> locksAtSavepoint = List.of();
    private @Nullable ModelStatement statement;
    private Deque<List<Op>> pending = new ArrayDeque<>();
    private @Nullable ModelVersion commit;
    private @Nullable ModelVersion conflict;
    private @Nullable ModelVersion snapshot;
    private @Nullable ModelVersion baseVersion;
    private long newestOrdinal = -1;
    private boolean aborted;
    private boolean readOnly;
    private @Nullable ErrorCode error;

    ModelWriter(
            String name,
            ModelPipeline pipeline,
            ModelLocks locks,
            KeyKind kind,
            boolean unique,
            boolean repeatableRead) {
        this.name = name;
        this.pipeline = pipeline;
        this.locks = locks;
        this.kind = kind;
        this.unique = unique;
        this.repeatableRead = repeatableRead;
    }

    State state() {
        return state;
    }

    /** Returns the error of the last statement or the commit, or null if it succeeded. */
    @Nullable
    ErrorCode error() {
        return error;
    }

    @Nullable
    ModelVersion commit() {
        return commit;
    }

    /** Returns whether the transaction changed rows and its commit is confirmed. */
    boolean isCommitted() {
        ModelVersion version = commit;
        return version != null && !readOnly && version.confirmed;
    }

    boolean isAborted() {
        return aborted;
    }

    NavigableMap<Long, @Nullable Row> writeSet() {
        return writeSet;
    }

    /** Returns the row's unique key, or null if uniqueness does not apply to the row. */
    @Nullable
    Object uniqueKey(Row row) {
        return unique ? kind.uniqueKey(row) : null;
    }

    /** Returns the tip and records the transaction's dependency on it. */
    ModelVersion tip() {
        newestOrdinal = Math.max(newestOrdinal, pipeline.tip().ordinal);
        return pipeline.tip();
    }

    /** Returns the version for the next statement, taking the {@code REPEATABLE READ} snapshot on first use. */
    ModelVersion versionToRead() {
        if (!repeatableRead) {
            return newestToRead();
        }
        ModelVersion version = snapshot == null ? pipeline.confirmed() : snapshot;
        snapshot = version;
        return version;
    }

    private ModelVersion newestToRead() {
        ModelVersion prepared = baseVersion;
        return prepared != null && prepared.ordinal > pipeline.confirmed().ordinal ? prepared : pipeline.confirmed();
    }

    void dependOn(ModelVersion version) {
        if (!repeatableRead && version.ordinal > newestToRead().ordinal) {
            baseVersion = version;
        }
    }

    /** Returns whether the transaction is in progress and holds a lock on the table. */
    boolean isWriting() {
        return state == State.IN_STATEMENT || (state == State.IDLE && newestOrdinal >= 0);
    }

    void execute(List<List<Op>> statements) {
        error = null;
        pending = new ArrayDeque<>(statements);
        beginNext();
    }

    private void beginNext() {
        state = State.IN_STATEMENT;
        statement = new ModelStatement(this, pending.remove());
        proceed();
    }

    /** Runs the current statement or commit until it blocks or ends. */
    void proceed() {
        if (state == State.IN_STATEMENT) {
            try {
                if (Objects.requireNonNull(statement).run()) {
                    endStatement();
                    if (!pending.isEmpty()) {
                        beginNext();
                    }
                }
            } catch (StatementSignal.Failure e) {
                error = e.code();
                pending.clear();
                writeSet = Objects.requireNonNull(statement).writeSetBefore();
                endStatement();
                if (e.code().sqlState().startsWith("40")) {
                    end();
                }
                if (e.code() == ErrorCode.SERIALIZATION_FAILURE
                        && !pipeline.limbo().isEmpty()) {
                    conflict = pipeline.tip();
                    state = State.CONFLICTED;
                }
            }
        } else if (state == State.CONFLICTED
                && !Objects.requireNonNull(conflict).isPending()) {
            state = State.ENDED;
        } else if (state == State.PREPARED) {
            ModelVersion awaited = Objects.requireNonNull(commit);
            if (!awaited.isPending()) {
                error = awaited.confirmed
                        ? null
                        : readOnly ? ErrorCode.DEPENDENCY_ROLLED_BACK : ErrorCode.COMMIT_ROLLED_BACK;
                state = State.ENDED;
            }
        }
    }

    private void endStatement() {
        statement = null;
        state = State.IDLE;
    }

    /** Cancels the blocked statement and undoes its changes. */
    void cancelStatement() {
        ModelStatement running = Objects.requireNonNull(statement);
        running.cancelLockRequest();
        error = ErrorCode.QUERY_CANCELED;
        pending.clear();
        writeSet = running.writeSetBefore();
        endStatement();
    }

    void setWriteSet(NavigableMap<Long, @Nullable Row> changed) {
        writeSet = changed;
    }

    void setSavepoint() {
        atSavepoint = new TreeMap<>(writeSet);
        locksAtSavepoint = locks.keysOf(this);
    }

    void rollbackToSavepoint() {
        writeSet = new TreeMap<>(atSavepoint);
        locks.releaseAllExcept(this, locksAtSavepoint);
    }

    void rollback() {
        error = null;
        end();
    }

    private void end() {
        state = State.ENDED;
        locks.releaseAll(this);
    }

    void prepare() {
        error = null;
        ModelVersion last = lastRead();
        if (aborted) {
            error = ErrorCode.DEPENDENCY_ROLLED_BACK;
        } else if (writeSet.isEmpty()) {
            readOnly = true;
            commit = last;
        } else if (isDuplicate()) {
            error = ErrorCode.UNIQUE_VIOLATION;
        } else {
            commit = pipeline.addRows(writeSet, this::uniqueKey);
        }
        end();
        if (error == null && commit != null) {
            state = State.PREPARED;
            proceed();
        }
    }

    /** Returns the newest prepared version that the transaction depends on. A read-only commit waits for it. */
    private @Nullable ModelVersion lastRead() {
        ModelVersion last = null;
        for (ModelVersion version : pipeline.limbo()) {
            if (version.ordinal <= newestOrdinal) {
                last = version;
            }
        }
        return last;
    }

    /** Checks uniqueness at prepare time against the tip's index, its written keys and the hints. */
    private boolean isDuplicate() {
        ModelVersion tip = pipeline.tip();
        if (!tip.hasIndex()) {
            return false;
        }
        NavigableMap<Long, Row> rows = ModelPipeline.apply(tip.rows, writeSet);
        for (Row row : rows.values()) {
            Object key = uniqueKey(row);
            if (writeSet.get(row.a) != row || key == null || hadKey(tip, row.a, key)) {
                continue;
            }
            boolean indexed = rows.values().stream()
                    .filter(other -> other.a != row.a && key.equals(uniqueKey(other)))
                    .anyMatch(other -> tip.cursor.covers(other.a) || !hadKey(tip, other.a, key));
            if (indexed || unindexedHolder(tip, key, row.a, other -> keepsKey(other, key)) != null) {
                return true;
            }
        }
        return false;
    }

    private boolean hadKey(ModelVersion version, long a, Object key) {
        Row row = version.rows.get(a);
        return row != null && key.equals(uniqueKey(row));
    }

    private boolean keepsKey(Row row, Object key) {
        Row own = writeSet.containsKey(row.a) ? writeSet.get(row.a) : row;
        return own != null && key.equals(uniqueKey(own));
    }

    /**
     * Returns another row with this key that an incomplete index finds without an entry, or null. The written keys are
     * searched before the hints.
     */
    @Nullable
    Row unindexedHolder(ModelVersion version, Object key, long a, Predicate<Row> counts) {
        if (!version.hasIndex() || version.cursor.isEnd()) {
            return null;
        }
        return version.rows.values().stream()
                .filter(row -> row.a != a && key.equals(uniqueKey(row)) && counts.test(row))
                .filter(row -> version.writtenKeys.contains(row.a) || pipeline.isHinted(key, row.a))
                .min(Comparator.comparing(row -> !version.writtenKeys.contains(row.a)))
                .orElse(null);
    }

    /** Aborts the transaction if it depends on {@code first} or a later version, which were rolled back. */
    void onRollback(ModelVersion first) {
        aborted |= (state == State.IDLE || state == State.IN_STATEMENT) && newestOrdinal >= first.ordinal;
    }

    @Override
    public String toString() {
        return name + " " + state + (aborted ? ", aborted" : "") + (error == null ? "" : ", " + error) + " "
                + writeSet.keySet() + writeSet.values();
    }
}
