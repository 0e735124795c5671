package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.view.WriteSet;

/**
 * The mode in which a DDL statement changes only the catalog. It leaves the passes over rows to jobs, and the locks
 * that exclude writers to the cut-over. Not thread-safe.
 */
public final class WorkRecorder {
    /** A rewrite, with the function that converts a row in the transaction's session. */
    public record Rewrite(RowConversion.Step step, UnaryOperator<byte[]> converter) {}

    /** The default of a new column, which rows that are written later must evaluate again because it reads the time. */
    public record TimedDefault(long tableId, int columnNumber, Supplier<@Nullable Object> value) {}

    private final RunningStatement statement;
    private final TransactionState transaction;
    private final boolean explains;

    /** The only version that explained DDL sees, because it takes no locks that would keep its objects stable. */
    public final DatabaseVersion startVersion;

    private final SortedMap<Long, LockMode> locks = new TreeMap<>();
    private final List<DdlPlan.Work> work = new ArrayList<>();
    private final List<Rewrite> rewrites = new ArrayList<>();
    private final List<TimedDefault> timedDefaults = new ArrayList<>();
    private final Map<Long, List<RowCheck>> conditions = new HashMap<>();
    private final Set<Long> validatedKeyIds = new HashSet<>();
    private final Set<Long> truncatedIds = new HashSet<>();
    private @Nullable String blockingReason;
    private boolean allowsStages;
    private boolean needsStages;

    WorkRecorder(RunningStatement statement, boolean explains) {
        this.statement = statement;
        this.transaction = statement.transaction();
        this.explains = explains;
        this.startVersion = statement.tip();
    }

    /** Returns whether the statement is only being explained, and therefore takes no locks and reads no rows. */
    public boolean explains() {
        return explains;
    }

    /** Returns the strongest lock that the statement has requested on each schema object. */
    public SortedMap<Long, LockMode> locks() {
        return locks;
    }

    /** Records a lock request, and returns whether it needs no further action now. */
    boolean intercept(LockKey key, LockMode mode) {
        if (key.kind() != LockKey.Kind.TABLE) {
            return explains;
        }
        statement.throwIfCancelled(); // DDL can record the changes of thousands of partitions without waiting.
        long id = key.objectId();
        locks.merge(id, mode, DeferredWork::stronger);
        if (mode.excludesWriters() && isShared(id)) {
            transaction.migration().beforeLock(id, statement.cancellation());
        }
        if (!mode.excludesWriters() || !canDefer(id)) {
            return explains;
        }
        statement.locks().requireNotWrittenByOuter(id);
        statement.locks().lock(key, LockMode.SHARE_UPDATE_EXCLUSIVE);
        statement.locks().lockDependents(id, LockMode.EXCLUSIVE);
        transaction.migration().afterLock(id, true);
        transaction.setDeferred(transaction.deferred().withLock(id, mode));
        return true;
    }

    /** Leaves the lock on an object to the cut-over, or returns false if the transaction is already using it. */
    public boolean deferLock(SchemaObject object, LockMode mode) {
        long id = object.id();
        if (!isShared(id)) {
            transaction.setDeferred(transaction.deferred().withLock(id, mode));
        } else if (canDefer(id)) {
            statement.locks().lock(LockKey.table(id), mode);
        }
        return transaction.deferred().covers(id);
    }

    private boolean canDefer(long id) {
        return transaction.deferred().covers(id)
                || (isShared(id)
                        && !statement.locks().isInUse(id)
                        && !transaction.changes().writeSet().contains(id)
                        && !transaction.context().locks.holds(transaction.owner(), LockKey.table(id), LockMode.SHARE));
    }

    /** Returns whether other transactions can use an object. */
    private boolean isShared(long id) {
        SchemaObject object = statement.tip().catalog().object(id);
        return object != null && !object.name().isTemporary();
    }

    /** Records a pass over the rows of a locked table. Returns false if the caller must make it now. */
    public boolean defer(TableDef table, DdlPlan.Work.Kind kind, String name) {
        if (!isShared(table.id()) && !transaction.deferred().isStaged(table.id())) {
            return explains;
        }
        WriteSet written = transaction.changes().writeSet();
        if (written.isTruncated(table.id())
                && written.writesOf(table.id()).isEmpty()
                && !transaction.deferred().covers(table.id())) {
            return explains; // No rows are left to read.
        }
        work.add(new DdlPlan.Work(table.id(), kind, name));
        if (!transaction.deferred().covers(table.id())) {
            requireBlocking("The transaction has already written or locked " + table.describe() + ".");
        }
        return true;
    }

    /** Lets stages do the work that jobs cannot. They belong to a transaction, so an ONLINE statement has none. */
    public void allowStages() {
        allowsStages = true;
    }

    public boolean allowsStages() {
        return allowsStages;
    }

    /** Reports that no job can do the statement's work. Acts like {@link #requireBlocking} unless stages are allowed. */
    public void requireStages(String reason) {
        needsStages = true;
        if (!allowsStages) {
            requireBlocking(reason);
        }
    }

    /** Returns whether stages must do the work, as is the case for all work that follows from earlier stages. */
    public boolean needsStages() {
        DeferredWork deferred = transaction.deferred();
        return allowsStages
                && (needsStages
                        || locks.keySet().stream().anyMatch(deferred::isStaged)
                        || !(validatedKeyIds.isEmpty() || deferred.stages().isEmpty()));
    }

    public void addRewrite(Rewrite rewrite) {
        rewrites.add(rewrite);
    }

    public List<Rewrite> rewritesOf(long tableId) {
        return rewrites.stream()
                .filter(rewrite -> rewrite.step.after().id() == tableId)
                .toList();
    }

    public void addTimedDefault(long tableId, int columnNumber, Supplier<@Nullable Object> value) {
        needsStages = true;
        timedDefaults.add(new TimedDefault(tableId, columnNumber, value));
    }

    public List<TimedDefault> timedDefaults() {
        return timedDefaults;
    }

    /** Records a check of all rows that the table's definition does not express. */
    public void addCondition(long tableId, RowCheck condition) {
        conditions.computeIfAbsent(tableId, id -> new ArrayList<>()).add(condition);
    }

    public List<RowCheck> conditionsOf(long tableId) {
        return conditions.getOrDefault(tableId, List.of());
    }

    /** Records that a table loses all its rows. */
    public void addTruncation(TableDef table) {
        requireStages("TRUNCATE needs its locks at once.");
        truncatedIds.add(table.id());
    }

    public boolean truncates(long tableId) {
        return truncatedIds.contains(tableId);
    }

    /** Records that a foreign key has yet to be validated. */
    public void addValidation(ForeignKeyDef key) {
        validatedKeyIds.add(key.id());
    }

    public boolean validates(ForeignKeyDef key) {
        return validatedKeyIds.contains(key.id());
    }

    /** Throws {@link BlockingRequiredException}, unless the statement is being explained. */
    public void requireBlocking(String reason) {
        if (!explains) {
            throw new BlockingRequiredException(reason);
        }
        if (blockingReason == null) {
            blockingReason = reason;
        }
    }

    /** Records a pass over the rows of a table that needs no job, because it excludes no writers. */
    public void scan(TableDef table, DdlPlan.Work.Kind kind, String name) {
        if (isShared(table.id())) {
            work.add(new DdlPlan.Work(table.id(), kind, name));
        }
    }

    public DdlPlan plan() {
        return new DdlPlan(locks, work, statement.catalog(), blockingReason, statement.definesTemporaryObject());
    }
}
