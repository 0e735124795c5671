package org.tarndb.txn.stream;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.CapturedItem;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogChange.ChangeSlot;
import org.tarndb.txn.job.CatalogCommit;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/** The replication slots of a database. Only the leader can change or read a slot. Thread-safe. */
public final class Slots {
    /** The maximum number of slots in a database. */
    public static final int MAX_SLOTS = 100;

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
            long limitBytes = ChangeLog.limitBytes(version.catalog(), context().stores);
            List<Status> all = new ArrayList<>();
            for (Slot slot : log.slots()) {
                List<CapturedCommit> next = slot.lost() ? List.of() : log.commitsAfter(slot.confirmed(), 1);
                all.add(new Status(
                        isCopied(slot) ? slot.invalidate() : slot,
                        readers.get(slot.name()),
                        log.retainedBytes(slot),
                        limitBytes,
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
     * Creates a slot durably, without waiting for open transactions. The caller must close the result.
     *
     * @param temporary whether a restart or an election drops the slot
     * @param tables the tables of the slot's {@linkplain ChangeStreams#publicationOfSlot own publication}, if any
     * @throws TarnException INVALID_NAME, DUPLICATE_OBJECT or LIMIT_EXCEEDED
     */
    public Created create(String name, boolean temporary, List<ObjectName> tables) {
        if (!name.matches("[a-z0-9_]{1,63}")) {
            throw new TarnException(ErrorCode.INVALID_NAME, "invalid replication slot name \"" + name + "\"")
                    .withHint("A name consists of at most 63 lower case letters, digits and underscores.");
        }
        DatabaseContext context = context();
        context.pipeline.requireWritable();
        String stamp = temporary ? "" : lineage.issue();
        long logId = context.nextObjectId();

        try (Pin pin = context.stores.pin()) {
            DatabaseVersion version = commit(Durability.SYNC, tip -> {
                ChangeLog log = ChangeLog.of(tip);
                if (log.slot(name) != null) {
                    throw new TarnException(ErrorCode.DUPLICATE_OBJECT, describe(name) + " already exists");
                }
                if (log.slots().size() >= MAX_SLOTS) {
                    throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "all replication slots are in use");
                }
                List<CatalogChange> changes =
                        new ArrayList<>(tip.catalog().streams().hasLog() ? List.of() : ChangeLog.creation(logId));
                if (!tables.isEmpty()) {
                    changes.add(new CatalogChange.PutLogicalPublication(
                            ChangeStreams.publicationOfSlot(name), LogicalPublication.ofNames(tables)));
                }
                changes.add(new ChangeSlot(
                        name,
                        temporary ? ChangeSlot.Operation.CREATE_TEMPORARY : ChangeSlot.Operation.CREATE,
                        0,
                        stamp,
                        0));
                return changes;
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
        long logId = context().pipeline.tip().catalog().streams().logId();
        context().releaseDiskReserveFor(Changes.ofCatalog(new CatalogChange.DropTable(logId)));
        commit(Durability.SYNC, tip -> {
            require(ChangeLog.of(tip), name);
            if (readers.containsKey(name)) {
                throw inUse(name);
            }
            return ChangeLog.removal(tip, slot -> slot.name().equals(name));
        });
        trim();
    }

    /** Acknowledges the transactions that end at or before a position. A crash can undo this. */
    void advance(String name, long position, long delivered) {
        commitAdvance(name, position, delivered);
        trim();
    }

    private void commitAdvance(String name, long position, long delivered) {
        try (Pin pin = context().stores.pin()) {
            ChangeLog.of(context().pipeline.tip()).prefetch(position);
            commit(
                    Durability.OFF,
                    tip -> List.of(new ChangeSlot(name, ChangeSlot.Operation.ADVANCE, position, "", delivered)));
        }
    }

    private void trim() {
        try (Pin pin = context().stores.pin()) {
            while (ChangeLog.of(context().pipeline.tip()).hasObsoleteCommits()) {
                commitAdvance("", 0, 0);
            }
        }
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
            if (before.catalog().streams().hasLog()) {
                byte[] note = new CapturedItem(
                                CapturedItem.Kind.NONTRANSACTIONAL_MESSAGE,
                                0,
                                prefix.getBytes(StandardCharsets.UTF_8),
                                content)
                        .toNote();
                Changes changes = Changes.ofRows(WriteSet.EMPTY.with(
                        ChangeStreams.NOTES_ID, SortedStore.empty().put(KeyCodec.ROW_ID.encode(0L), note)));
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
        return !lineage.hasIssued(slot.stamp());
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
