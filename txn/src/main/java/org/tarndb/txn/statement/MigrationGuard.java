package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockTable;
import org.tarndb.txn.sequence.SequenceAccess;
import org.tarndb.txn.view.VersionReadView;

/**
 * The guard that makes a migration behave as if it ran alone at its commit (invariant M2). A <em>migration</em> is a
 * transaction that has run DDL under {@code online_ddl}, even without effect, unless that concerned a temporary object.
 *
 * <p>Every transaction reports each table, sequence, view and routine that it opens, because it may become a migration
 * later. A migration prevents changes to these objects until it ends. An object that it has read before its first DDL
 * must not have changed in between. Nothing that a migration has read can therefore differ at its commit.
 *
 * <p>The locks have an owner of their own and outlast a rollback to a savepoint, as the results of the reads do. Not
 * thread-safe.
 */
public final class MigrationGuard implements VersionReadView.Guard {
    /**
     * The lock mode for reads. It also excludes other migrations, because two that read and then write a history table
     * would deadlock.
     */
    private static final LockMode READ_MODE = LockMode.SHARE_ROW_EXCLUSIVE;

    private static final long WRITER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** An opened object. A linked list keeps the cost for short transactions low. */
    private static final class Read {
        final SchemaObject object;
        final @Nullable Read older;
        /** For a table, the CSN of the oldest version read. For a sequence, the expected number of changes. */
        long position;

        Read(SchemaObject object, long position, @Nullable Read older) {
            this.object = object;
            this.position = position;
            this.older = older;
        }
    }

    /**
     * A pass of DDL over the rows of a table. Its outcome tells the client about the rows, even if the DDL is undone.
     *
     * @param change the last catalog change of the DDL, or null once the DDL is undone
     * @param csn the CSN of the tip when the DDL was undone
     */
    private record Scan(TableDef table, @Nullable CatalogChange change, long csn) {}

    /** The copy that a cut-over has made of the counter of an altered sequence. */
    private record SequenceCopy(SequenceDef altered, SequenceDef copy) {}

    /** The state that only a transaction with DDL needs. */
    private static final class DdlState {
        /** The tables whose rows the latest DDL statement has checked or converted. */
        final List<TableDef> scanned = new ArrayList<>();
        /** The passes of earlier DDL. */
        final List<Scan> scans = new ArrayList<>();
        /** The copies in the order of their creation. */
        final List<SequenceCopy> sequenceCopies = new ArrayList<>();

        @Nullable
        RunningStatement latestDdl;
        /** The error of that statement, or null. */
        @Nullable
        TarnException ddlError;
        /** The CSN of the tip when that error occurred. */
        long ddlErrorCsn;

        boolean hadSnapshot;
        boolean hasRunDdl;
        boolean watchesWriters;
        long nextPollNanos;
        long startCsn;
    }

    private final TransactionState transaction;
    private @Nullable Read reads;
    /** The committed catalog at the first read of a system view, or null. */
    private @Nullable Catalog catalogRead;

    private boolean enabled;
    private @Nullable Consumer<RunningStatement> cutOver;
    /** The holder of the locks, or null unless the transaction is a migration. */
    private @Nullable TransactionOwner owner;

    private long opens;
    private long lockedReads;
    private @Nullable DdlState ddlState;
    private @Nullable OnlineDraws draws;

    MigrationGuard(TransactionState transaction) {
        this.transaction = transaction;
    }

    /**
     * Sets whether DDL on a shared object makes the transaction a migration.
     *
     * @param cutOver takes the deferred locks
     */
    public void setEnabled(boolean enabled, Consumer<RunningStatement> cutOver) {
        this.enabled = enabled;
        this.cutOver = cutOver;
    }

    private DdlState ddl() {
        if (ddlState == null) {
            ddlState = new DdlState();
        }
        return ddlState;
    }

    public OnlineDraws draws() {
        if (draws == null) {
            draws = new OnlineDraws(transaction);
        }
        return draws;
    }

    public boolean isEnabled() {
        return enabled;
    }

    public boolean isActive() {
        return owner != null;
    }

    private boolean canBegin() {
        DdlRecorder recorder = transaction.recorder();
        return enabled && owner == null && (recorder == null || !recorder.explains());
    }

    /** Makes the transaction a migration. Throws SERIALIZATION_FAILURE if one of its earlier reads is stale. */
    private void begin(Cancellation cancellation) {
        RunningStatement statement = newStatement(cancellation);
        TransactionOwner holder = new TransactionOwner(transaction, transaction.startNanos());
        holder.join(transaction.owner());
        holder.setMigrating(true);
        owner = holder;
        boolean done = false;
        try {
            for (Read read = reads; read != null; read = read.older) {
                lock(statement, read.object);
                if (isStale(read, statement)) {
                    throw staleError(read.object, "before the first schema change")
                            .withHint("Retry the transaction, and start it with LOCK TABLE or with the schema change.");
                }
            }
            done = true;
        } finally {
            if (!done) {
                release();
            }
        }
        ddl().startCsn = statement.tip().csn();
        ddl().hasRunDdl = false;
        ddl().hadSnapshot = transaction.isolation() != IsolationLevel.READ_COMMITTED;
        transaction.readNewestVersions();
    }

    /** Returns whether another transaction has changed a locked object since it was opened. */
    private boolean isStale(Read read, RunningStatement statement) {
        long id = read.object.id();
        if (read.object instanceof SequenceDef sequence) {
            return transaction.context().sequences.changeCount(sequence) != read.position;
        }
        if (read.object instanceof TableDef table) {
            TableDef newest = statement.tip().catalog().table(id);
            return newest == null
                    || !newest.hasSameDefinition(table)
                    || statement.tip().rowsCsn(id) > read.position;
        }
        return !read.object.equals(statement.tip().catalog().object(id));
    }

    /** Returns whether an object has data, and not only a definition. */
    private static boolean hasData(@Nullable SchemaObject object) {
        return object instanceof TableDef || object instanceof SequenceDef;
    }

    private static TarnException staleError(SchemaObject object, String when) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail(
                        "Another transaction has changed " + object.describe() + ", which this one read " + when + ".");
    }

    /** Reports a change to the catalog. */
    void beforeChange(CatalogChange change, RunningStatement statement) {
        if (!enabled || owner != null) {
            return;
        }
        if (change.isTemporary(statement.catalog())) {
            statement.onTemporaryObject();
        } else {
            beforeLock(statement.cancellation());
        }
    }

    /** Returns whether the migration has run DDL on a shared object, and not only data statements. */
    public boolean hasRunDdl() {
        return ddl().hasRunDdl;
    }

    /** Reports that DDL is about to lock a shared object, or to defer that lock, even if it then changes nothing. */
    public void beforeLock(Cancellation cancellation) {
        if (canBegin()) {
            begin(cancellation);
        }
    }

    /** Runs a DDL statement, which starts a migration at the latest when it ends, even if it has skipped its work. */
    public void runDdl(RunningStatement statement, Runnable work) {
        runStep(statement, work);
        DdlRecorder recorder = statement.recorder();
        ddl().hasRunDdl |= !statement.definesTemporaryObject() && (recorder == null || !recorder.explains());
    }

    /** Runs DDL or the first round of a data statement. */
    public void runStep(RunningStatement statement, Runnable work) {
        ddl().scanned.clear();
        ddl().ddlError = null;
        ddl().latestDdl = statement;
        TransactionState.Mark before = transaction.mark();
        draws().runStep(work);
        if (!statement.definesTemporaryObject()) {
            beforeLock(statement.cancellation());
        }
        DdlRecorder recorder = statement.recorder();
        List<CatalogChange> changes = transaction.changes().catalogChanges();
        if (owner != null && (recorder == null || !recorder.explains()) && !changes.isEmpty()) {
            protectUndoneScans(statement, before);
            addScans(changes.get(changes.size() - 1));
        }
    }

    private void addScans(@Nullable CatalogChange change) {
        if (enabled) {
            ddl().scanned
                    .forEach(table -> ddl().scans
                            .add(new Scan(
                                    table,
                                    change,
                                    transaction.context().pipeline.tip().csn())));
        }
    }

    /** Reports that changes have been undone. Their jobs and locks must still be in force. */
    public void onUndo() {
        if (ddlState != null && !ddl().scans.isEmpty()) {
            long csn = transaction.context().pipeline.tip().csn();
            Set<CatalogChange> kept = Collections.newSetFromMap(new IdentityHashMap<>());
            kept.addAll(transaction.changes().catalogChanges());
            ddl().scans
                    .replaceAll(scan ->
                            scan.change == null || kept.contains(scan.change) ? scan : new Scan(scan.table, null, csn));
        }
    }

    private boolean hasChange(Predicate<CatalogChange> condition) {
        return transaction.changes().catalogChanges().stream().anyMatch(condition);
    }

    /**
     * Counts the passes of undone DDL as reads once the migration discards values. Until then, a stale outcome cannot
     * lose a write, and a migration that merely retries its DDL stays online.
     */
    private void protectUndoneScans(RunningStatement statement, TransactionState.Mark before) {
        if (ddl().scans.stream().allMatch(scan -> scan.change != null) || !discardsValues(statement, before)) {
            return;
        }
        for (Scan scan : ddl().scans) {
            long id = scan.table.id();
            if (scan.change == null && isShared(scan.table, statement.tip())) {
                lock(statement, scan.table);
                if (statement.tip().rowsCsn(id) > scan.csn) {
                    throw staleError(scan.table, "in a statement that was undone")
                            .withHint("Retry the transaction, and start it with LOCK TABLE.");
                }
                addRead(id, statement.tip());
            }
        }
        ddl().scans.removeIf(scan -> scan.change == null);
    }

    /** Returns whether the DDL since a mark drops or overwrites values that writers can still store. */
    private boolean discardsValues(RunningStatement statement, TransactionState.Mark before) {
        DeferredDdl deferred = transaction.deferred();
        Catalog committed = statement.tip().catalog();
        Catalog earlier = transaction.withChangesUpTo(before, committed);
        for (long id : deferred.locks().keySet()) {
            TableDef old = committed.table(id) == null ? null : earlier.table(id);
            TableDef own = statement.catalog().table(id);
            if (old == null) {
                continue;
            }
            // A step that computes a new column overwrites nothing.
            List<Integer> columns = columnNumbers(old);
            if (own == null
                    || !columnNumbers(own).containsAll(columns)
                    || deferred.rewritesOf(id).stream()
                            .skip(before.deferred().rewritesOf(id).size())
                            .anyMatch(step ->
                                    !step.preservesValues() && columns.stream().anyMatch(step::rewrites))) {
                return true;
            }
        }
        return false;
    }

    private static List<Integer> columnNumbers(TableDef table) {
        return IntStream.range(0, table.columns().size())
                .mapToObj(table::columnNumber)
                .toList();
    }

    /** Reports that DDL is about to check or convert the rows of a table, itself or in a job. */
    public void beforeScan(TableDef table) {

        ddl().scanned.add(table);
    }

    /** Reports the failure of a statement. */
    public void onError(RunningStatement statement, TarnException error) {
        if (statement == ddl().latestDdl) {
            ddl().ddlError = statement.definesTemporaryObject() ? null : error;
            ddl().ddlErrorCsn = transaction.context().pipeline.tip().csn();
            if (RowConversion.isRowError(error)) {
                addScans(null);
            }
        } else if (error != ddl().ddlError) {
            ddl().ddlError = null;
        }
    }

    /**
     * Reports an error that a handler is about to act on. Failed DDL then counts as skipped, and as a read of its tables
     * if a row has caused the error. Throws SERIALIZATION_FAILURE if such a table has changed since.
     */
    public void onErrorCaught(TarnException error, Cancellation cancellation) {
        if (ddl().ddlError != null && error.code() == ddl().ddlError.code()) {
            ddl().ddlError = null;
            beforeLock(cancellation);
            if (RowConversion.isRowError(error)) {
                for (TableDef table : ddl().scanned) {
                    lockToRead(table, cancellation);
                    if (isActive() && transaction.newestToRead().rowsCsn(table.id()) > ddl().ddlErrorCsn) {
                        throw staleError(table, "in a schema change that failed (" + error.primaryMessage() + ")")
                                .withHint("Retry the transaction, and start it with LOCK TABLE.");
                    }
                }
            }
        }
    }

    /** Reports a read of a system view. */
    public void onCatalogRead() {
        if (catalogRead == null) {
            catalogRead = Objects.requireNonNullElseGet(transaction.snapshot(), transaction::newestToRead)
                    .catalog();
        }
    }

    /** Fails a migration that uses an object whose definition has changed since it read the system views. */
    void requireDefinitionAsRead(long objectId) {
        if (owner == null || catalogRead == null) {
            return;
        }
        Catalog committed = transaction.context().pipeline.tip().catalog();
        SchemaObject newest = committed.object(objectId);
        if (newest != null && !isUnchanged(catalogRead, committed, newest)) {
            throw staleError(newest, "in the system catalogs").withHint("Retry the transaction.");
        }
    }

    private static boolean isUnchanged(Catalog before, Catalog after, SchemaObject object) {
        SchemaObject read = before.object(object.id());
        ObjectAddress address = ObjectAddress.of(object);
        if (read == null
                || !before.access().acl(address).equals(after.access().acl(address))
                || !before.commentsOf(object.id()).equals(after.commentsOf(object.id()))) {
            return false;
        }
        if (!(object instanceof TableDef table)) {
            return object.equals(read);
        }
        TableDef old = ((TableDef) read).afterJobs(0);
        TableDef now = table.afterJobs(0);
        return now.hasSameDefinition(old)
                && now.indexes().equals(old.indexes())
                && now.foreignKeys().equals(old.foreignKeys());
    }

    /**
     * Opens a table. For a migration, the result has the rows that the table had when it was locked.
     *
     * @throws TarnException SCHEMA_CHANGED if the table has been altered since {@code version}, or a lock error
     */
    @Override
    public DatabaseVersion open(TableDef table, DatabaseVersion version) {
        long id = table.id();
        opens++;
        if (transaction.isInSandbox()) {
            transaction.checkSandbox(table, false);
            return version;
        }
        if (owner == null) {
            Read read = find(id);
            if (read != null) {
                read.position = Math.min(read.position, version.csn());
            } else if (!transaction.isReadOnly() && isShared(table, version)) {
                addRead(id, version);
            }
            return version;
        }

        return openInMigration(table, version);
    }

    private DatabaseVersion openInMigration(TableDef table, DatabaseVersion version) {
        long id = table.id();
        StatementFrame frame = transaction.frame();
        Cancellation cancellation = frame == null ? Cancellation.never() : frame.cancellation;
        if (!isShared(table, version)) {
            beforeRowAccess(id, cancellation);
            return version;
        }
        lockToRead(table, cancellation);
        DatabaseVersion newest = transaction.newestToRead();
        if (newest.rowsCsn(id) <= version.csn()) {
            return version;
        }
        TableDef before = Objects.requireNonNull(version.catalog().table(id));
        TableDef after = newest.catalog().table(id);
        if (after == null
                || !after.hasSameDefinition(before)
                || !after.indexes().containsAll(before.indexes())) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, table.describe() + " was altered concurrently")
                    .withHint("Retry the transaction.");
        }
        return newest;
    }

    /**
     * Counts the tables that a cut-over has locked as read. The client may now see the results of the stages, which
     * depend on these tables, and then roll back to a savepoint that precedes the cut-over.
     */
    public void onStagesFinished(RunningStatement statement) {
        DatabaseVersion tip = statement.tip();
        for (long id : transaction.deferred().locks().keySet()) {
            TableDef table = tip.catalog().table(id);
            if (owner != null && table != null && isShared(table, tip) && find(id) == null) {
                statement.lock(owner, LockKey.table(id), READ_MODE);
                addRead(id, tip);
            }
        }
    }

    /** Records the committed definition, because the transaction's own changes may be rolled back. */
    private void addRead(long tableId, DatabaseVersion version) {
        TableDef committed = version.catalog().table(tableId);
        if (committed != null) {
            reads = new Read(committed, version.csn(), reads);
        }
    }

    private static boolean isShared(TableDef table, DatabaseVersion version) {
        return version.table(table.id()) != null && !table.name().isTemporary();
    }

    /** Takes the locks that a migration needs to read a table. */
    public void lockToRead(TableDef table, Cancellation cancellation) {
        transaction.checkSandbox(table, false);
        beforeRowAccess(table.id(), cancellation);
        if (owner == null || !isShared(table, transaction.newestToRead())) {
            return;
        }
        lockedReads++;
        if (find(table.id()) == null) {
            RunningStatement statement = newStatement(cancellation);
            lockOrCutOver(statement, table, statement.tip().rowsCsn(table.id()) > ddl().startCsn);
            addRead(table.id(), transaction.newestToRead());
        }
    }

    /** Opens a sequence, and returns the definition to use, which a cut-over may have replaced. */
    public SequenceDef open(SequenceDef planned, SequenceAccess access, Cancellation cancellation) {
        TransactionContext context = transaction.context();
        SequenceDef sequence = planned;
        long id = sequence.id();
        if (transaction.isInSandbox()) {
            transaction.checkSandboxDraw(sequence, access);
            return sequence;
        }
        opens++;
        if (owner != null) {
            if (context.sequences.isUsedByJob(sequence) || !draws().tryClaim(sequence)) {
                cutOver(cancellation); // Fills and repairs draw values without locking it.
            }
            beforeRowAccess(id, cancellation);
            if (!ddl().sequenceCopies.isEmpty()
                    && newStatement(cancellation).catalog().object(id) instanceof SequenceDef own) {
                sequence = own;
            }
            if (access == SequenceAccess.SET && awaitsOwnCounter(sequence)) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "cannot set altered " + sequence.describe() + " while a job draws from it")
                        .withDetail("A rollback could not restore its position.")
                        .withHint("Use ALTER SEQUENCE ... RESTART, or call setval in a separate transaction.");
            }
        }
        Read read = find(id);
        if (read == null) {
            if (sequence.name().isTemporary()
                    || !(context.pipeline.tip().catalog().object(id) instanceof SequenceDef committed)) {
                return sequence;
            }
            if (owner != null) {
                boolean isInUse = sequence.owner() != null
                        && transaction.deferred().covers(sequence.owner().id());
                lockOrCutOver(newStatement(cancellation), sequence, isInUse);
            }
            read = new Read(committed, context.sequences.changeCount(committed), reads);
            reads = read;
        }
        boolean changes = access != SequenceAccess.READ;
        read.position += changes && sequence.counterId() == ((SequenceDef) read.object).counterId() ? 1 : 0;
        return sequence;
    }

    /**
     * Returns the copy of a sequence that the migration used before it rolled back to a savepoint, or null if there is
     * none or that also undid the ALTER SEQUENCE. The next cut-over must continue from that copy, because such a rollback
     * does not undo {@code nextval}.
     */
    public @Nullable SequenceDef usedCopyOf(SequenceDef sequence) {
        SequenceCopy used = usedCopy(sequence.id());
        return used == null ? null : used.copy;
    }

    /** Returns whether a sequence has the committed counter, but must continue in a copy that a rollback discards. */
    public boolean awaitsOwnCounter(SequenceDef sequence) {
        SequenceDef committed = committedWithCounterOf(sequence);
        return committed != null
                && (!committed.options().equals(sequence.options()) || usedCopy(sequence.id()) != null);
    }

    private @Nullable SequenceDef committedWithCounterOf(SequenceDef sequence) {
        return transaction.context().pipeline.tip().catalog().object(sequence.id()) instanceof SequenceDef committed
                        && committed.counterId() == sequence.counterId()
                ? committed
                : null;
    }

    /** Returns a number that grows whenever the transaction opens a table or sequence. */
    public long opens() {
        return opens;
    }

    /** Returns whether the migration has read a table, and so excludes its writers. */
    public boolean hasLocked(long tableId) {
        return owner != null && find(tableId) != null;
    }

    public ReadMark markReads() {
        return new ReadMark();
    }

    /** A position in the transaction's reads. */
    public final class ReadMark {
        private final @Nullable Read earlier = reads;

        private ReadMark() {}

        /** Forgets the later reads. Their statements must have been undone. */
        public void forgetLater() {
            reads = earlier;
        }

        /** Returns the tables and sequences that the transaction had read at this position, newest first. */
        public Stream<SchemaObject> earlierObjects() {
            return Stream.iterate(earlier, Objects::nonNull, read -> read.older)
                    .map(read -> read.object)
                    .filter(MigrationGuard::hasData);
        }
    }

    private @Nullable SequenceCopy usedCopy(long id) {
        SequenceCopy newest = null;
        if (find(id) != null) {
            for (SequenceCopy copy : ddl().sequenceCopies) {
                if (copy.altered.id() == id
                        && hasChange(change ->
                                change instanceof CatalogChange.PutObject put && put.object() == copy.altered)) {
                    newest = copy;
                }
            }
        }
        return newest;
    }

    /** Returns the copy of an altered sequence to which a cut-over switches. */
    public SequenceDef copyOf(SequenceDef altered, Supplier<SequenceDef> newCopy) {
        SequenceCopy copy = usedCopy(altered.id());
        if (copy == null || copy.altered != altered) {
            copy = new SequenceCopy(altered, newCopy.get());

            ddl().sequenceCopies.add(copy);
        }
        return copy.copy;
    }

    /**
     * Opens the definition of a view or routine, and ignores other objects.
     *
     * @param isUsed false if the caller will look the object up again, and so only needs the lock
     * @throws TarnException SERIALIZATION_FAILURE if a migration uses an outdated definition, or a lock error
     */
    public void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {
        if (hasData(object)
                || (owner == null && (!isUsed || transaction.isReadOnly()))
                || find(object.id()) != null
                || object.name().isTemporary()) {
            return;
        }
        DatabaseVersion newest = transaction.newestToRead();
        SchemaObject committed = newest.catalog().object(object.id());
        if (committed == null) {
            return;
        }
        // The transaction's own change derives from the committed definition, and may be rolled back.
        boolean isNewest =
                Objects.equals(object, transaction.viewCatalog(newest).object(object.id()));
        Read read = new Read(isNewest ? committed : object, 0, reads);
        if (owner != null) {
            RunningStatement statement = newStatement(cancellation);
            lock(statement, object);
            if (isUsed && isStale(read, statement)) {
                throw staleError(object, "in the running statement").withHint("Retry the transaction.");
            }
        }
        if (isUsed) {
            reads = read;
        }
    }

    private @Nullable Read find(long objectId) {
        Read read = reads;
        while (read != null && read.object.id() != objectId) {
            read = read.older;
        }
        return read;
    }

    /** Cuts over if the migration has deferred its lock on an object that it is about to read or write. */
    void beforeRowAccess(long objectId, Cancellation cancellation) {
        if (owner != null && transaction.deferred().covers(objectId)) {
            cutOver(cancellation);
        }
    }

    /**
     * Locks an object that the migration is about to read. If other transactions are writing it, the migration cuts
     * over at the same time: they would otherwise wait with locks that the cut-over needs, and have to yield. An idle
     * object, such as a tool's history table, does not end the online phase.
     */
    private void lockOrCutOver(RunningStatement statement, SchemaObject object, boolean isInUse) {
        LockTable locks = transaction.context().locks;
        LockKey key = LockKey.table(object.id());
        if (!transaction.deferred().isEmpty()
                && transaction.recorder() == null
                && !locks.holds(transaction.owner(), key, LockMode.SHARE)
                && (isInUse || !locks.tryAcquire(Objects.requireNonNull(owner), key, READ_MODE))) {
            try {
                statement.lockTables(
                        transaction.deferred().withLock(object.id(), READ_MODE).locks());
            } catch (TarnException e) {
                throw e.asDeferred();
            }
            cutOver(statement.cancellation());
        }
        lock(statement, object);
    }

    /** Prevents changes to an object, and waits for the outcome of those that have prepared. */
    private void lock(RunningStatement statement, SchemaObject object) {
        LockMode mode = hasData(object) ? READ_MODE : LockMode.ACCESS_SHARE;
        statement.lock(Objects.requireNonNull(owner), LockKey.table(object.id()), mode);
        if (mode.excludesWriters()) {
            transaction.addExclusiveTable(object.id());
        }
        statement.awaitConfirmed(transaction.context().pipeline.tip());
        requireDefinitionAsRead(object.id());
    }

    private void cutOver(Cancellation cancellation) {
        DdlRecorder recorder = transaction.recorder();
        if (recorder != null) {
            recorder.requireBlocking("The statement evaluates an expression that reads an altered object.");
        } else if (!transaction.deferred().isEmpty()) {
            TransactionState.Mark before = transaction.mark();
            try {
                Objects.requireNonNull(cutOver).accept(newStatement(cancellation));
            } catch (RuntimeException e) {
                transaction.restore(before);
                throw e;
            }
        }
    }

    private RunningStatement newStatement(Cancellation cancellation) {
        return new RunningStatement(transaction, transaction.newestToRead(), cancellation);
    }

    /** Returns how often the migration has opened a table whose writers it therefore excludes. */
    public long lockedReads() {
        return lockedReads;
    }

    /** Throws FEATURE_NOT_SUPPORTED if another transaction waits for a table or sequence that the migration has read. */
    public void requireNoWaitingWriter() {
        TransactionOwner holder = owner;
        LockTable locks = transaction.context().locks;
        if (holder != null
                && markReads().earlierObjects().anyMatch(read -> locks.isAwaited(holder, LockKey.table(read.id())))) {
            throw BlockingRequiredException.wouldBlock(
                    "A writer is waiting for a table or sequence that the transaction has read.");
        }
    }

    /** Enables or disables {@link #pollWriters}. */
    public void watchWriters(boolean watches) {
        ddl().watchesWriters = watches;
        ddl().nextPollNanos = transaction.context().env.clock().nanoTime();
    }

    /** Calls {@link #requireNoWaitingWriter} at intervals, because a writer can time out before long work ends. */
    public void pollWriters() {
        Clock clock = transaction.context().env.clock();
        if (ddl().watchesWriters && reads != null && clock.nanoTime() - ddl().nextPollNanos >= 0) {
            requireNoWaitingWriter();
            ddl().nextPollNanos = clock.deadlineAfter(WRITER_POLL_NANOS);
        }
    }

    /** Announces the routines that the commit replaces. It must be a migration's, and not yet part of the tip. */
    void beforeVisible(Set<Long> lockedIds) {
        Catalog before = transaction.context().pipeline.tip().catalog();
        Set<Long> tableIds =
                lockedIds.stream().filter(id -> hasData(before.object(id))).collect(Collectors.toSet());
        for (long id : lockedIds) {
            if (before.object(id) instanceof RoutineDef) {
                transaction.context().exclusiveCommits.addReplaced(id, tableIds);
            }
        }
    }

    /**
     * Throws MIGRATION_CONFLICT if a migration has replaced a routine during its call, and the transaction uses one of
     * that migration's tables. The old body would otherwise write to a table after its rows were moved or converted.
     *
     * @param failure the error of the call, which the new schema may have caused, or null
     */
    public void afterCall(RoutineDef routine, @Nullable TarnException failure) {
        TransactionContext context = transaction.context();
        String state = failure == null ? null : failure.code().sqlState();
        if (state != null && state.matches("(08|40|5.|XX)...")) {
            return; // The routine's definition has not caused the error.
        }
        boolean lacksObject = state != null && state.matches("(42|3F)...");
        // A transaction with a read snapshot runs the newest body, but lacks the tables that were created for it.
        DatabaseVersion snapshot = lacksObject ? transaction.snapshot() : null;
        Catalog tip = context.pipeline.tip().catalog();
        if ((isIn(transaction.withOwnChanges(tip), routine) && (snapshot == null || isIn(snapshot.catalog(), routine)))
                // Otherwise, the transaction may have replaced the routine itself.
                || context.locks.holds(
                        transaction.owner(), LockKey.table(routine.id()), LockMode.SHARE_UPDATE_EXCLUSIVE)) {
            return;
        }
        for (long id : context.exclusiveCommits.tablesReplacedWith(routine.id())) {
            if (lacksObject || context.locks.holds(transaction.owner(), LockKey.table(id), LockMode.ACCESS_SHARE)) {
                throw TarnException.migrationConflict(failure)
                        .withDetail("The migration has replaced " + routine.describe() + " while it was in use.")
                        .withHint("Retry the transaction.");
            }
        }
    }

    private static boolean isIn(Catalog catalog, RoutineDef routine) {
        return Objects.equals(catalog.object(routine.id()), routine);
    }

    /** Ends a migration whose DDL has all been rolled back, unless it would have to return to a read snapshot. */
    public void onDdlUndone() {
        if (!ddl().hadSnapshot) {
            release();
        }
    }

    /** Releases the locks, if any. */
    public void release() {
        TransactionOwner holder = owner;
        if (holder != null) {
            owner = null;
            transaction.context().locks.releaseAll(holder);
            holder.setMigrating(false);
        }
    }
}
