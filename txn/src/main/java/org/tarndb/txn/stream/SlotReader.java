package org.tarndb.txn.stream;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.ddl.CatalogChange.ChangeSlot;
import org.tarndb.txn.shared.DatabaseContext;

/**
 * A reader of the confirmed transactions of one slot. It retains no database version between calls, and verifies the
 * slot with each read. Not thread-safe, except for the methods that monitoring uses and {@link #wake}.
 */
public final class SlotReader implements AutoCloseable {
    private static final int BATCH_BYTES = 128 << 10;
    private static final int MAX_CACHED_TABLES = 4096;

    /** The shortest time between two acknowledgments of reported positions, each of which is a commit. */
    private static final long ACKNOWLEDGE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The time for which a busy reader lets commits gather, because waking it would cost more than a short commit. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final ChangeSlot NO_CHANGE = new ChangeSlot("", ChangeSlot.Operation.ADVANCE);

    /** A position that the consumer has processed, and the position before which it cannot start again, or 0. */
    private record Report(long position, long delivered) {}

    final Signal released = new Signal();
    private final Slots slots;
    private final DatabaseContext context;
    private final String name;
    private final List<String> publications;
    private final int processId;
    private final long epoch;

    /** The latest decoder of each table. Earlier ones would retain its definitions from before each migration. */
    private final Map<Long, TableDecoder> decoders = new HashMap<>();

    private Iterator<CapturedCommit> batch = Collections.emptyIterator();
    private volatile Signal changed = new Signal();
    private volatile long position;
    private volatile boolean gathers;
    private volatile @Nullable Report reported;
    private volatile @Nullable Report acknowledged;
    private long acknowledgeNanos;
    private boolean hasFound;
    private long created;
    private @Nullable Predicate<StreamEvent> tracked;

    /** The ends of the first and the last transaction of {@link #onSent}, and the start of the last. */
    private long firstSent;

    private long lastSent;
    private long lastSentBegin;

    SlotReader(Slots slots, String name, List<String> publications, int processId) {
        this.slots = slots;
        this.context = slots.context();
        this.name = name;
        this.publications = List.copyOf(publications);
        this.processId = processId;
        this.epoch = context.pipeline.epoch();
        this.acknowledgeNanos = context.env.clock().nanoTime();
    }

    void start(long requested) {
        position = read(version -> {
            ChangeLog log = ChangeLog.of(version);
            Slot slot = Slots.require(log, name);
            if (slots.isCopied(slot)) {
                throw lost("The database directory has been copied or restored since the slot was created.");
            }
            created = slot.created();
            if (requested != 0) {
                requireOwnHistory(log, slot, requested);
                // A consumer may lose its last start position as long as it has not acknowledged it.
                if (requested < Math.min(slot.delivered(), slot.confirmed())) {
                    throw lost("It has already acknowledged and discarded transactions after the requested position "
                            + SystemType.formatLsn(requested) + ".");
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

    /** Applies a function to the confirmed version, if the slot and the publications are still valid. */
    <T> T read(Function<DatabaseVersion, T> function) {
        context.pipeline.requireWritable();
        if (context.pipeline.epoch() != epoch) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "the leader has changed since the stream started");
        }
        try (Pin pin = context.stores.pin()) {
            DatabaseVersion version = context.pipeline.confirmed();
            Slot slot = Slots.require(ChangeLog.of(version), name);
            if (slot.lost() || (created != 0 && slot.created() != created)) {
                throw lost(slot.lost() ? "Its changes have exceeded max_slot_wal_keep_size." : "It has been dropped.");
            }
            for (String publication : publications) {
                if (!version.catalog().streams().publications().containsKey(publication)) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_OBJECT, "publication \"" + publication + "\" does not exist");
                }
            }
            return function.apply(version);
        }
    }

    private TarnException lost(String reason) {
        return new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "can no longer access " + Slots.describe(name))
                .withDetail(reason)
                .withHint(
                        publications.stream().anyMatch(ChangeStreams::isPublicationOfSlot)
                                ? "Subscribe again for a new snapshot. First drop the slot of a named subscription."
                                : "Drop the slot, create a new one, and copy the tables again.");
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
            gathers = hasFound;
            changed = new Signal();
            if (hasReport() && context.env.clock().nanoTime() - acknowledgeNanos >= 0) {
                acknowledgeNanos = context.env.clock().deadlineAfter(ACKNOWLEDGE_NANOS);
                acknowledgeReport();
            }
            batch = read(version -> ChangeLog.of(version).commitsAfter(position, BATCH_BYTES))
                    .iterator();
            hasFound = batch.hasNext();
            if (!hasFound) {
                return null;
            }
        }
        CapturedCommit commit = batch.next();
        StreamTransaction transaction = decode(commit);
        position = commit.end();
        return transaction;
    }

    private StreamTransaction decode(CapturedCommit commit) {
        if (decoders.size() > MAX_CACHED_TABLES) {
            decoders.clear();
        }
        List<TableDecoder> tables = new ArrayList<>(commit.sections().size());
        for (CapturedCommit.Section section : commit.sections()) {
            TableDecoder decoder = decoders.get(section.tableId());
            if (decoder == null || !decoder.section.equals(section)) {
                decoder = read(version -> new TableDecoder(ChangeLog.of(version), section, publications));
                decoders.put(section.tableId(), decoder);
            }
            tables.add(decoder);
        }
        return new StreamTransaction(this, commit, tables);
    }

    /**
     * Waits, after {@link #next} has returned null, for a commit, a call of {@link #wake} or a timeout. It may return
     * earlier.
     */
    public void await(long timeoutNanos) {
        long nanos = Math.min(timeoutNanos, gathers ? GATHER_NANOS : hasReport() ? ACKNOWLEDGE_NANOS : Long.MAX_VALUE);
        context.env.waits().awaitUninterruptibly(changed, context.env.clock().deadlineAfter(nanos));
    }

    public void wake() {
        changed.set();
    }

    void onConfirmed() {
        if (!gathers) {
            wake();
        }
    }

    /**
     * Notes a position for {@link #next} or {@link #close} to {@link #acknowledge} soon. Thread-safe.
     *
     * @param delivered the position before which the consumer cannot start again without a gap, or 0
     */
    public void report(long processed, long delivered) {
        reported = new Report(processed, delivered);
    }

    /**
     * Makes acknowledgments find the last transaction with changes for a consumer that does not report it.
     *
     * @param isChange tests whether the consumer receives an event and must store its effect
     */
    public void trackChanges(Predicate<StreamEvent> isChange) {
        tracked = isChange;
    }

    /** Notes that the consumer has been sent a change of a transaction. */
    public void onSent(StreamTransaction transaction) {
        firstSent = firstSent == 0 ? transaction.end() : firstSent;
        lastSent = transaction.end();
        lastSentBegin = transaction.begin();
    }

    /** Returns the start of the last sent transaction with a change that ends at or before a position, or 0. */
    private long lastChangeUpTo(long processed, Predicate<StreamEvent> isChange) {
        if (processed >= lastSent) {
            return lastSentBegin;
        }
        long confirmed =
                read(version -> Slots.require(ChangeLog.of(version), name).confirmed());
        for (long end = processed; ; ) {
            long upTo = end;
            CapturedCommit commit = read(version -> ChangeLog.of(version).lastUpTo(upTo));
            if (commit == null || commit.end() <= confirmed || commit.end() < firstSent) {
                return 0;
            }
            StreamTransaction transaction = decode(commit);
            for (StreamEvent event; (event = transaction.next()) != null; ) {
                if (isChange.test(event)) {
                    return transaction.begin();
                }
            }
            end = commit.start();
        }
    }

    private boolean hasReport() {
        return !Objects.equals(reported, acknowledged);
    }

    private void acknowledgeReport() {
        Report report = Objects.requireNonNull(reported);
        acknowledge(report.position, report.delivered);
        acknowledged = report;
    }

    /** Releases the transactions that end at or before a position, which must belong to this history. */
    public void acknowledge(long processed) {
        acknowledge(processed, 0);
    }

    private void acknowledge(long processed, long reportedDelivery) {
        long delivered = tracked == null ? reportedDelivery : lastChangeUpTo(processed, tracked);
        ChangeSlot change = read(version -> {
            ChangeLog log = ChangeLog.of(version);
            Slot slot = Slots.require(log, name);
            if (processed < slot.confirmed()
                    || (processed == slot.confirmed() && slot.acknowledged() && delivered <= slot.delivered())) {
                return NO_CHANGE;
            }
            requireOwnHistory(log, slot, processed);
            CapturedCommit last = log.lastUpTo(processed);
            return new ChangeSlot(
                    name,
                    ChangeSlot.Operation.ADVANCE,
                    last == null ? 0 : last.end(),
                    "",
                    delivered,
                    last == null ? 0 : last.totalBytes());
        });
        if (!change.equals(NO_CHANGE)) {
            slots.advance(change);
        }
    }

    /** Acknowledges the last reported position if the slot is still valid, and releases the slot for other readers. */
    @Override
    public void close() {
        try {
            if (hasReport() && !released.isSet()) {
                acknowledgeReport();
            }
        } catch (TarnException e) {
            // The slot is invalid, or its next reader receives the transactions again.
        } finally {
            slots.release(name, this);
            released.set();
        }
    }
}
