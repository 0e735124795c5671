package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;

/** The model of a statement of a {@link ModelWriter}. It can block partway through a row change and resume there. */
final class ModelStatement {
    private record Key(Object value) {}

    private final ModelWriter writer;
    private final List<Op> ops;
    private final NavigableMap<Long, @Nullable Row> writeSetBefore;
    private ModelVersion version;
    private NavigableMap<Long, Row> view;
    private int nextOp;
    private boolean rowStarted;
    /** Whether the current row is locked and validated, leaving only its unique keys to be locked. */
    private boolean rowLocked;

    private List<Object> locksBeforeRow = List.of();
    /** The new primary key of the current row, if another transaction has changed it. */
    private @Nullable Long movedTo;

    private @Nullable ModelVersion indexVersion;
    private final List<Row> insertions = new ArrayList<>();
    private final ModelKeyChecks checks;
    private final ModelWait commitWait;
    private @Nullable Object awaitedLock;

    ModelStatement(ModelWriter writer, List<Op> ops) {
        this.writer = writer;
        this.ops = ops;
        this.checks = new ModelKeyChecks(writer);
        this.commitWait = new ModelWait(writer);
        this.writeSetBefore = new TreeMap<>(writer.writeSet());
        this.version = writer.versionToRead();
        this.view = ModelPipeline.apply(version.rows, writeSetBefore);
    }

    NavigableMap<Long, @Nullable Row> writeSetBefore() {
        return writeSetBefore;
    }

    /** Runs or resumes the statement. Returns true if it finished and false if it is blocked. */
    boolean run() {
        if (writer.isAborted() && nextOp == 0 && !rowStarted) {
            throw new StatementSignal.Failure(ErrorCode.DEPENDENCY_ROLLED_BACK);
        }
        try {
            while (true) {
                try {
                    runRemaining();
                    return true;
                } catch (StatementSignal.Restart e) {
                    restart();
                }
            }
        } catch (StatementSignal.Blocked e) {
            return false;
        }
    }

    private void restart() {
        if (writer.isAborted()) {
            throw new StatementSignal.Failure(ErrorCode.DEPENDENCY_ROLLED_BACK);
        }
        writer.setWriteSet(new TreeMap<>(writeSetBefore));
        version = writer.tip();
        view = ModelPipeline.apply(version.rows, writeSetBefore);
        nextOp = 0;
        rowStarted = false;
        insertions.clear();
        checks.clear();
    }

    private void runRemaining() {
        for (; nextOp < ops.size(); nextOp++) {
            change(ops.get(nextOp));
            rowStarted = false;
        }
        for (; !insertions.isEmpty(); insertions.remove(0)) {
            insert(insertions.get(0));
            rowStarted = false;
        }
        checks.run();
    }

    /** Starts a row change, which uses the indexes that the tip has at this point. */
    private void begin() {
        if (!rowStarted) {
            rowStarted = true;
            rowLocked = false;
            locksBeforeRow = writer.locks.keysOf(writer);
            movedTo = null;
            indexVersion = writer.tip();
            commitWait.clear();
        }
    }

    private void change(Op op) {
        if (op instanceof Op.Insert insert) {
            insert(new Row(insert.a(), insert.b(), 0));
        } else if (op instanceof Op.Update update) {
            Row old = lockUnchanged(update.a());
            if (old != null) {
                put(old, old.update(old.a, update.b(), old.c));
            }
        } else if (op instanceof Op.Touch touch) {
            Row old = lockUnchanged(touch.a());
            if (old != null) {
                put(old, old.update(old.a, old.b, old.c + 1));
            }
        } else if (op instanceof Op.Delete delete) {
            Row old = lockUnchanged(delete.a());
            if (old != null) {
                remove(old);
            }
        } else if (op instanceof Op.Move move) {
            Row old = lockUnchanged(move.a());
            if (old != null) {
                remove(old);
                insertions.add(old.update(move.to(), old.b, old.c));
            }
        }
    }

    /** Locks a row and checks that it is unchanged since it was read. Returns null if there is no row to change. */
    private @Nullable Row lockUnchanged(long a) {
        Row read = view.get(a);
        if (read == null) {
            return null;
        }
        begin();
        if (rowLocked) {
            return read;
        }
        if (movedTo != null) {
            throw lockNewestVersion(read, movedTo);
        }
        lock(a);
        NavigableMap<Long, @Nullable Row> writeSet = writer.writeSet();
        if (writeSet.containsKey(a) != writeSetBefore.containsKey(a) || writeSet.get(a) != writeSetBefore.get(a)) {
            return null; // This statement has already changed the row.
        }
        Row current =
                writeSet.containsKey(a) ? writeSet.get(a) : writer.tip().rows.get(a);
        if (current != read) {
            throw writer.repeatableRead
                    ? new StatementSignal.Failure(ErrorCode.SERIALIZATION_FAILURE)
                    : lockNewestVersion(read, a);
        }
        rowLocked = true;
        indexVersion = writer.tip();
        return read;
    }

    /**
     * Follows a changed row from the key {@code a}, and keeps a lock only on its newest version, if any (rule S6).
     * Returns the restart with which {@link org.tarndb.txn.TestRows} replaces the recheck.
     */
    private StatementSignal lockNewestVersion(Row read, long a) {
        lock(a);
        ModelVersion tip = writer.tip();
        writer.dependOn(tip);
        Row newest = tip.find(read);
        if (newest == null || newest.a != a) {
            writer.locks.releaseAllExcept(writer, locksBeforeRow);
            if (newest != null) {
                movedTo = newest.a;
                return lockNewestVersion(read, newest.a);
            }
        }
        return StatementSignal.Restart.INSTANCE;
    }

    private void put(@Nullable Row old, Row row) {
        lockKeys(old, row);
        writer.writeSet().put(row.a, row);
    }

    private void remove(Row old) {
        lockKeys(old, null);
        writer.writeSet().put(old.a, null);
    }

    private void insert(Row row) {
        begin();
        if (!rowLocked) {
            lock(row.a);
            requireAbsent(row);
            rowLocked = true;
        }
        put(null, row);
    }

    private void requireAbsent(Row row) {
        if (writer.writeSet().get(row.a) != null) {
            throw new StatementSignal.Failure(ErrorCode.UNIQUE_VIOLATION);
        }
        while (!writer.writeSet().containsKey(row.a)) {
            commitWait.await();
            ModelVersion tip = writer.tip();
            Row current = tip.rows.get(row.a);
            Row confirmed = writer.pipeline.confirmed().rows.get(row.a);
            if (current == null) {
                if (writer.repeatableRead && version.rows.containsKey(row.a)) {
                    throw new StatementSignal.Failure(ErrorCode.SERIALIZATION_FAILURE);
                }
                if (confirmed != null) {
                    writer.dependOn(tip);
                }
                break;
            }
            if (current == confirmed) {
                throw new StatementSignal.Failure(ErrorCode.UNIQUE_VIOLATION);
            }
            commitWait.setTarget(tip);
        }
    }

    private void lockKeys(@Nullable Row old, @Nullable Row row) {
        ModelVersion seen = indexVersion;
        Object oldKey = old == null ? null : writer.uniqueKey(old);
        Object newKey = row == null ? null : writer.uniqueKey(row);
        if (seen == null || !seen.hasIndex() || Objects.equals(oldKey, newKey)) {
            return;
        }
        if (oldKey != null) {
            lock(new Key(oldKey));
        }
        if (newKey != null && row != null) {
            lock(new Key(newKey));
            checks.add(newKey, row.a);
        }
    }

    private void lock(Object key) {
        if (writer.locks.acquire(writer, key)) {
            awaitedLock = null;
            return;
        }
        awaitedLock = key;
        if (writer.isAborted()) {
            cancelLockRequest();
            throw new StatementSignal.Failure(ErrorCode.DEPENDENCY_ROLLED_BACK);
        }
        if (writer.locks.isInCycle(writer)) {
            cancelLockRequest();
            throw new StatementSignal.Failure(ErrorCode.DEADLOCK_DETECTED);
        }
        throw StatementSignal.Blocked.INSTANCE;
    }

    void cancelLockRequest() {
        Object key = awaitedLock;
        if (key != null) {
            writer.locks.cancelRequest(writer, key);
        }
    }
}
