package org.tarndb.txn.stream;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogChange.ChangeSlot;
import org.tarndb.txn.job.CatalogCommit;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.status.TransactionId;

/** The replication slots of a database. Only the leader can change or read a slot. Thread-safe. */
public final class Slots {
    /** The maximum number of slots in a database. */
    public static final int MAX_SLOTS = 100;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * A monitoring snapshot of a slot.
     *
     * @param reader the reader that is using the slot on this node, or null
     * @param oldestMicros the commit time of the oldest unacknowledged transaction, or null
     */
    public record Status(
            Slot slot,
            @Nullable SlotReader reader,
            long retainedBytes,
            long limitBytes,
            @Nullable Long oldestMicros) {}

    /** A new slot, and the ID of the read snapshot at which its stream starts. Closing it withdraws that snapshot. */
    public record Created(long position, DatabaseVersion version, String snapshotId, Runnable withdraw)
            implements AutoCloseable {
        @Override
        public void close() {
            withdraw.run();
        }
    }

    private final Supplier<DatabaseContext> database;
    private final Lineage lineage;
    private final Map<String, SlotReader> readers = new ConcurrentHashMap<>();

    public Slots(Supplier<DatabaseContext> database, Lineage lineage) {
        this.lineage = lineage;
        this.database = database;
    }

    DatabaseContext context() {
        return database.get();
    }

    /** Ends the waits of the readers. Non-blocking. */
    public void wakeReaders() {
        if (!readers.isEmpty()) {
            readers.values().forEach(SlotReader::wake);
        }
    }

    /** Tells the readers of a new confirmed version. Non-blocking. */
    public void onConfirmed() {
        if (!readers.isEmpty()) {
            readers.values().forEach(SlotReader::onConfirmed);
        }
    }

    /** Returns the position of the newest confirmed version. */
    public long position() {
        try (Pin pin = context().stores.pin()) {
            return ChangeLog.positionOf(context().pipeline.confirmed());
        }
    }

    /** Returns the confirmed slots in name order. */
    public List<Status> list() {
        try (Pin pin = context().stores.pin()) {
            DatabaseVersion version = context().pipeline.confirmed();
            ChangeLog log = ChangeLog.of(version);
            List<Status> all = new ArrayList<>();
            for (Slot slot : log.slots()) {
                List<CapturedCommit> next = slot.lost() ? List.of() : log.commitsAfter(slot.confirmed(), 1);
                all.add(new Status(
                        isCopied(slot) ? slot.invalidate() : slot,
                        readers.get(slot.name()),
                        log.retainedBytes(slot, version),
                        ChangeLog.limitBytes(version.catalog(), slot),
                        next.isEmpty() ? null : next.get(0).commitMicros()));
            }
            all.sort(Comparator.comparing(status -> status.slot.name()));
            return all;
        }
    }

    /** Returns a confirmed slot, or null. */
    public @Nullable Slot find(String name) {
        try (Pin pin = context().stores.pin()) {
            return ChangeLog.of(context().pipeline.confirmed()).slot(name);
        }
    }

    /**
     * Creates a slot durably. As in PostgreSQL, this waits for the transactions that have already written rows, which
     * may not have recorded them. The caller must not be one of these, and must close the result.
     *
     * @param temporary whether a restart or an election drops the slot
     * @param tables the tables of the slot's {@linkplain ChangeStreams#publicationOfSlot own publication}, if any
     * @throws TarnException INVALID_NAME, DUPLICATE_OBJECT, LIMIT_EXCEEDED, or DEADLOCK_DETECTED if one of those
     *     transactions waits for a lock of the session
     */
    public Created create(
            String name, boolean temporary, List<ObjectName> tables, LockOwner session, Cancellation cancellation) {
        if (!name.matches("[a-z0-9_]{1,63}")) {
            throw new TarnException(ErrorCode.INVALID_NAME, "invalid replication slot name \"" + name + "\"")
                    .withHint("A name consists of at most 63 lower case letters, digits and underscores.");
        }
        DatabaseContext context = context();
        context.pipeline.requireWritable();
        String stamp = temporary ? "" : lineage.issue();
        long maxBytes = ChangeLog.maxBytes(context.stores.hasDirectory());
        long reserved = reserve(name, tables, maxBytes);
        try {
            awaitWriters(session, cancellation);
            ChangeSlot.Operation operation =
                    temporary ? ChangeSlot.Operation.CREATE_TEMPORARY : ChangeSlot.Operation.CREATE;
            return start(new ChangeSlot(name, operation, 0, stamp, 0, maxBytes), reserved);
        } catch (RuntimeException e) {
            try {
                commit(Durability.OFF, tip -> ChangeLog.removal(tip, slot -> slot.created() == reserved));
            } catch (TarnException failure) {
                e.addSuppressed(failure); // The next open or the next leader drops the slot.
            }
            throw e;
        }
    }

    /** Creates a temporary slot, which makes statements record their operations, and returns its position. */
    private long reserve(String name, List<ObjectName> tables, long maxBytes) {
        DatabaseContext context = context();
        List<CatalogChange> creation = ChangeLog.creation(context.nextObjectId(), context.nextObjectId());
        try (Pin pin = context.stores.pin()) {
            return ChangeLog.positionOf(commit(Durability.OFF, tip -> {
                ChangeLog log = ChangeLog.of(tip);
                if (log.slot(name) != null) {
                    throw new TarnException(ErrorCode.DUPLICATE_OBJECT, describe(name) + " already exists");
                }
                if (log.slots().size() >= MAX_SLOTS) {
                    throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "all replication slots are in use");
                }
                List<CatalogChange> changes =
                        new ArrayList<>(tip.catalog().streams().hasLog() ? List.of() : creation);
                if (!tables.isEmpty()) {
                    changes.add(new CatalogChange.PutLogicalPublication(
                            ChangeStreams.publicationOfSlot(name), LogicalPublication.ofNames(tables)));
                }
                changes.add(new ChangeSlot(name, ChangeSlot.Operation.CREATE_TEMPORARY, 0, "", 0, maxBytes));
                return changes;
            }));
        }
    }

    private void awaitWriters(LockOwner session, Cancellation cancellation) {
        DatabaseContext context = context();
        List<ActiveTransaction> writers = new ArrayList<>(context.pipeline.activeTransactions());
        writers.removeIf(transaction -> !transaction.hasWrittenRows());
        while (!writers.isEmpty()) {
            for (ActiveTransaction writer : writers) {
                if (writer instanceof TransactionState state && context.locks.waitsFor(state.owner(), session)) {
                    throw new TarnException(ErrorCode.DEADLOCK_DETECTED, "deadlock detected")
                            .withDetail("The new replication slot waits for "
                                    + state.owner().name() + ", which waits for a lock of this session.");
                }
            }
            await(new Signal(), cancellation);
            context.pipeline.requireWritable();
            writers.retainAll(new HashSet<>(context.pipeline.activeTransactions()));
        }
    }

    /** Waits a short time for a signal. */
    private void await(Signal signal, Cancellation cancellation) {
        cancellation.throwIfCancelled();
        try {
            context().env.waits().await(signal, context().env.clock().deadlineAfter(POLL_NANOS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.QUERY_CANCELED, "canceling statement due to an interrupt", e);
        }
    }

    /** Waits until a slot has no reader, or the one that it has now has ended. */
    public void awaitRelease(String name, Cancellation cancellation) {
        SlotReader reader = readers.get(name);
        while (reader != null && !reader.released.isSet()) {
            await(reader.released, cancellation);
        }
    }

    private Created start(ChangeSlot change, long reserved) {
        DatabaseContext context = context();
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion version = commit(Durability.SYNC, tip -> {
                Slot slot = require(ChangeLog.of(tip), change.name());
                if (slot.lost() || slot.created() != reserved) {
                    throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            describe(change.name()) + " was invalidated while it waited for open transactions");
                }
                return List.of(change);
            });
            long position = ChangeLog.of(version).head();
            TransactionId exporter = context.nextTransactionId();
            Pin kept = pin.copy();
            return new Created(position, version, context.exportedSnapshots.add(exporter, version, kept), () -> {
                context.exportedSnapshots.removeAll(exporter);
                kept.close();
            });
        }
    }

    /** Drops a slot. Throws UNDEFINED_OBJECT or OBJECT_IN_USE. */
    public void drop(String name) {
        releaseDiskReserve();
        commit(Durability.SYNC, tip -> {
            require(ChangeLog.of(tip), name);
            if (readers.containsKey(name)) {
                throw inUse(name);
            }
            return ChangeLog.removal(tip, slot -> slot.name().equals(name));
        });
    }

    /** Makes room for the record on a disk that the backlog has filled. */
    private void releaseDiskReserve() {
        long logId = context().pipeline.tip().catalog().streams().logId();
        context().releaseDiskReserveFor(Changes.ofCatalog(new CatalogChange.DropTable(logId)));
    }

    /** Commits an acknowledgment. A crash can undo it. */
    void advance(ChangeSlot change) {
        releaseDiskReserve();
        commit(Durability.OFF, tip -> List.of(change));
    }

    private DatabaseVersion commit(Durability durability, Function<DatabaseVersion, List<CatalogChange>> changes) {
        DatabaseContext context = context();
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion before = context.pipeline.confirmed();
            PendingCommit commit = context.pipeline.prepare(new CatalogCommit(changes, durability), null);
            commit.awaitConfirmed(context.env.waits());
            context.afterCommitsSince(before, 0);
            return commit.version();
        }
    }

    /** Commits a message that belongs to no transaction. */
    public void emitMessage(String prefix, byte[] content) {
        DatabaseContext context = context();
        context.pipeline.requireWritable();
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion before = context.pipeline.confirmed();
            if (before.catalog().streams().capturing()) {
                TransactionId id = context.nextTransactionId();
                Operation message = Operation.message(false, prefix.getBytes(StandardCharsets.UTF_8), content);
                Changes changes = Changes.NONE.withOperations(Operations.NONE.with(message, id), id);
                context.awaitWriteCapacity(Cancellation.never());
                context.pipeline.prepare(changes, Durability.DEFAULT, null).awaitConfirmed(context.env.waits());
                context.afterCommit(changes, before);
            }
        }
    }

    /**
     * Opens the only reader of a slot.
     *
     * @param position the last position that the consumer has processed, or 0 for the acknowledged one
     * @param processId the session, for monitoring
     * @throws TarnException UNDEFINED_OBJECT, OBJECT_IN_USE, or OBJECT_NOT_IN_STATE if the stream would have a gap
     */
    public SlotReader open(String name, List<String> publications, long position, int processId) {
        context().pipeline.requireWritable();
        SlotReader reader = new SlotReader(this, name, publications, processId);
        if (readers.putIfAbsent(name, reader) != null) {
            throw inUse(name);
        }
        try {
            reader.start(position);
            return reader;
        } catch (RuntimeException | Error e) {
            reader.close();
            throw e;
        }
    }

    /** Returns whether the slot comes from a copy of the directory, whose original may have streamed other commits. */
    boolean isCopied(Slot slot) {
        return !lineage.isOfFamily(slot.stamp());
    }

    void release(String name, SlotReader reader) {
        readers.remove(name, reader);
    }

    static Slot require(ChangeLog log, String name) {
        Slot slot = log.slot(name);
        if (slot == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, describe(name) + " does not exist");
        }
        return slot;
    }

    private static TarnException inUse(String name) {
        return new TarnException(ErrorCode.OBJECT_IN_USE, describe(name) + " is active");
    }

    static String describe(String name) {
        return "replication slot \"" + name + "\"";
    }
}
