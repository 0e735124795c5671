package org.tarndb.txn.stream;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.shared.DatabaseContext;

/**
 * A reader of the confirmed transactions of one slot. It retains no database version between calls, and verifies the
 * slot with each read. Not thread-safe, except for the methods that monitoring uses and {@link #wake}.
 */
public final class SlotReader implements AutoCloseable {
    private static final int BATCH_BYTES = 128 << 10;
    private static final int MAX_CACHED_TABLES = 4096;

    private final Slots slots;
    private final DatabaseContext context;
    private final String name;
    private final List<String> publications;
    private final int processId;
    private final long epoch;
    private final Map<CapturedCommit.Section, TableDecoder> decoders = new HashMap<>();
    private Iterator<CapturedCommit> batch = Collections.emptyIterator();
    private volatile Signal changed = new Signal();
    private volatile long position;
    private long created;

    SlotReader(Slots slots, String name, List<String> publications, int processId) {
        this.slots = slots;
        this.context = slots.context();
        this.name = name;
        this.publications = List.copyOf(publications);
        this.processId = processId;
        this.epoch = context.pipeline.epoch();
    }

    void start(long requested) {
        position = read(log -> {
            Slot slot = Slots.require(log, name);
            if (slots.isCopied(slot)) {
                throw lost("The database directory has been copied or restored since the slot was created.");
            }
            created = slot.created();
            if (requested != 0) {
                requireOwnHistory(log, slot, requested);
                if (requested < slot.delivered()) {
                    throw lost("It has already acknowledged and discarded transactions after the requested position.");
                }
            }
            return Math.max(requested, slot.confirmed());
        });
    }

    /** Rejects a position that precedes the slot, or that no commit of this database has. */
    private void requireOwnHistory(ChangeLog log, Slot slot, long requested) {
        if (requested >= slot.created()
                && (requested <= slot.confirmed()
                        || log.commitsAfter(requested - 1, 1).stream()
                                .anyMatch(commit -> commit.start() < requested))) {
            return;
        }
        throw new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE,
                        "position " + SystemType.formatLsn(requested) + " is not in the history of "
                                + Slots.describe(name))
                .withDetail(
                        requested >= 0 && requested < slot.created()
                                ? "The slot was created later, at " + SystemType.formatLsn(slot.created()) + "."
                                : "The database has been restored or has lost commits, or the position belongs to another database.")
                .withHint("Create a new slot, and copy the tables again.");
    }

    /** Applies a function to the confirmed log, if the slot and the publications are still valid. */
    <T> T read(Function<ChangeLog, T> function) {
        context.pipeline.requireWritable();
        if (context.pipeline.epoch() != epoch) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "the leader has changed since the stream started");
        }
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion version = context.pipeline.confirmed();
            ChangeLog log = ChangeLog.of(version);
            Slot slot = Slots.require(log, name);
            if (slot.lost() || (created != 0 && slot.created() != created)) {
                throw lost(
                        slot.lost()
                                ? "Its changes have exceeded max_slot_wal_keep_size, or a row has exceeded 16 MB."
                                : "It has been dropped.");
            }
            for (String publication : publications) {
                if (!version.catalog().streams().publications().containsKey(publication)) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_OBJECT, "publication \"" + publication + "\" does not exist");
                }
            }
            return function.apply(log);
        }
    }

    private TarnException lost(String reason) {
        return new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "can no longer access " + Slots.describe(name))
                .withDetail(reason)
                .withHint("Drop the slot, create a new one, and copy the tables again.");
    }

    public String name() {
        return name;
    }

    public int processId() {
        return processId;
    }

    /** Returns the position up to which {@link #next} has returned all transactions. */
    public long position() {
        return position;
    }

    /** Returns the next transaction, which may have no events for this reader, or null if there is none yet. */
    public @Nullable StreamTransaction next() {
        if (!batch.hasNext()) {
            changed = new Signal();
            batch = read(log -> log.commitsAfter(position, BATCH_BYTES)).iterator();
            if (!batch.hasNext()) {
                return null;
            }
        }
        CapturedCommit commit = batch.next();
        if (decoders.size() > MAX_CACHED_TABLES) {
            decoders.clear();
        }
        List<TableDecoder> tables = new ArrayList<>(commit.sections().size());
        for (CapturedCommit.Section section : commit.sections()) {
            tables.add(decoders.computeIfAbsent(
                    section, same -> read(log -> new TableDecoder(log, section, publications))));
        }
        StreamTransaction transaction = new StreamTransaction(this, commit, tables);
        position = commit.end();
        return transaction;
    }

    /** Waits, after {@link #next} has returned null, for a commit, a call of {@link #wake} or a timeout. */
    public void await(long timeoutNanos) {
        context.env.waits().awaitUninterruptibly(changed, context.env.clock().deadlineAfter(timeoutNanos));
    }

    public void wake() {
        changed.set();
    }

    /** Releases the transactions that end at or before a position, which must belong to this history. */
    public void acknowledge(long processed) {
        acknowledge(processed, 0);
    }

    /** Also records the last of these transactions that the consumer has received, before which it cannot start again. */
    public void acknowledge(long processed, long delivered) {
        if (read(log -> {
            Slot slot = Slots.require(log, name);
            if (processed > slot.confirmed()) {
                requireOwnHistory(log, slot, processed);
            }
            return processed > slot.confirmed() || (processed == slot.confirmed() && !slot.acknowledged());
        })) {
            slots.advance(name, processed, delivered);
        }
    }

    /** Releases the slot for other readers. */
    @Override
    public void close() {
        slots.release(name, this);
    }
}
