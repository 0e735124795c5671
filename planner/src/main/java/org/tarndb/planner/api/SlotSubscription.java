package org.tarndb.planner.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.stream.InitialSnapshot;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.Slots;
import org.tarndb.txn.stream.StreamEvent;
import org.tarndb.txn.stream.StreamTransaction;

/** The thread that passes the transactions of a slot to a listener. Thread-safe. */
final class SlotSubscription implements Subscription {
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Database database;
    private final SlotReader reader;
    private final ChangeListener listener;
    private final BiFunction<SqlType, Object, Object> converter;
    private final Consumer<SlotSubscription> onEnd;
    private final AtomicBoolean finished = new AtomicBoolean();
    private final Signal released = new Signal();
    private Slots.@Nullable Created snapshot;
    private volatile @Nullable ThreadScope thread;
    private volatile boolean stopped;
    private volatile @Nullable Throwable failure;

    /** The position up to which the listener has returned, or 0 before the end of the initial snapshot. */
    private volatile long processed;

    /** The position of the last transaction that had changes for the listener. */
    private long delivered;

    private volatile Signal progress = new Signal();

    SlotSubscription(
            Database database,
            SlotReader reader,
            Slots.@Nullable Created snapshot,
            long position,
            ChangeListener listener,
            BiFunction<SqlType, Object, Object> converter,
            Consumer<SlotSubscription> onEnd) {
        this.database = database;
        this.reader = reader;
        this.snapshot = snapshot;
        this.listener = listener;
        this.converter = converter;
        this.onEnd = onEnd;
        this.delivered = position;
        this.processed = snapshot == null ? reader.position() : 0;
        reader.report(processed, delivered);
    }

    void start(ThreadScope owner) {
        ThreadScope own = new ThreadScope(database.env(), owner);
        thread = own;
        own.start("tarn-subscription-" + reader.name(), this::run);
    }

    private void run() {
        try {
            deliverSnapshot();
            deliverChanges();
        } catch (Exception | Error e) {
            if (!stopped) {
                failure = e;
                finish();
                listener.onError(e);
            }
        }
    }

    private void deliverSnapshot() throws Exception {
        try (Slots.Created slot = snapshot) {
            snapshot = null;
            if (slot != null) {
                InitialSnapshot rows = new InitialSnapshot(slot, ChangeStreams.publicationOfSlot(reader.name()));
                deliver(new Delivery(rows::next, slot.position(), slot.version().commitMicros(), true));
            }
        }
    }

    private void deliverChanges() throws Exception {
        while (!stopped) {
            StreamTransaction next = reader.next();
            if (next != null) {
                deliver(new Delivery(next::next, next.end(), next.commitMicros(), false));
            } else if (!stopped) {
                reader.await(WAIT_NANOS);
            }
        }
    }

    private void deliver(Delivery transaction) throws Exception {
        boolean hasChanges = transaction.hasNext();
        try {
            if (hasChanges) {
                listener.onTransaction(transaction);
            }
        } finally {
            transaction.ended = true;
        }
        if (transaction.error != null) {
            throw transaction.error; // The listener has caught it, but lacks the rest of the transaction.
        }
        delivered = hasChanges ? transaction.position : delivered;
        reader.report(transaction.position, delivered);
        processed = transaction.position;
        Signal reached = progress;
        progress = new Signal();
        reached.set();
    }

    @Override
    public boolean awaitCurrent(Duration timeout) throws InterruptedException {
        long target = stopped ? Long.MAX_VALUE : database.slots().position();
        long deadline = database.env().clock().deadlineAfter(TimeUnit.NANOSECONDS.convert(timeout));
        for (Signal next = progress; processed < target; next = progress) {
            if (finished.get()) {
                Throwable cause = failure;
                throw cause == null
                        ? new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "subscription is closed")
                        : new TarnException(
                                ErrorCode.OBJECT_NOT_IN_STATE, "subscription has failed: " + cause.getMessage(), cause);
            }
            if (!database.env().waits().await(next, deadline)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        stopped = true;
        reader.wake();
        Objects.requireNonNull(thread).join();
        finish();
    }

    /** Acknowledges what the listener has processed, and releases the slot. */
    void finish() {
        stopped = true;
        if (finished.getAndSet(true)) {
            database.env().waits().awaitUninterruptibly(released);
            return;
        }
        try {
            reader.close();
        } finally {
            try {
                onEnd.accept(this);
            } finally {
                reader.wake();
                progress.set();
                released.set();
            }
        }
    }

    /** One transaction on its way to the listener. */
    @SuppressWarnings("IterableAndIterator") // It can be iterated only once.
    private final class Delivery implements CommittedTransaction, Iterator<RowChange> {
        private final Supplier<@Nullable StreamEvent> events;
        private final long position;
        private final long micros;
        private final boolean isSnapshot;
        private @Nullable RowChange next;
        private @Nullable RuntimeException error;
        private boolean iterated;
        private volatile boolean ended;

        Delivery(Supplier<@Nullable StreamEvent> events, long position, long micros, boolean isSnapshot) {
            this.events = events;
            this.position = position;
            this.micros = micros;
            this.isSnapshot = isSnapshot;
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public Instant commitTime() {
            return DateTimes.toInstant(micros);
        }

        @Override
        public boolean isSnapshot() {
            return isSnapshot;
        }

        @Override
        public Iterator<RowChange> iterator() {
            if (iterated) {
                throw new IllegalStateException("the changes of a transaction can be iterated only once");
            }
            iterated = true;
            return this;
        }

        @Override
        public boolean hasNext() {
            if (ended) {
                throw new IllegalStateException("the changes of a transaction are available only to the listener");
            }
            try {
                for (StreamEvent event; next == null && (event = events.get()) != null; ) {
                    next = event.relation() == null ? null : convert(event, event.relation());
                }
            } catch (RuntimeException e) {
                error = e;
                throw e;
            }
            return next != null;
        }

        @Override
        public RowChange next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            RowChange change = Objects.requireNonNull(next);
            next = null;
            return change;
        }
    }

    private RowChange convert(StreamEvent event, StreamEvent.Relation table) {
        List<String> columns = Lists.map(table.columns(), ColumnDef::name);
        List<SqlType> types = Lists.map(table.columns(), ColumnDef::type);
        List<SqlType> oldTypes = Objects.requireNonNullElse(event.beforeTypes(), types);
        boolean isDefinition = event.kind() == StreamEvent.Kind.DEFINITION;
        Map<String, String> previousNames = isDefinition ? new LinkedHashMap<>() : Map.of();
        for (int i = 0; isDefinition && i < columns.size(); i++) {
            if (Objects.requireNonNull(event.before())[i] instanceof String previous) {
                previousNames.put(columns.get(i), previous);
            }
        }
        return new RowChange(
                RowChange.Kind.valueOf(event.kind().name()),
                table.name().schema(),
                table.name().name(),
                columns,
                convert(columns, oldTypes, isDefinition ? null : event.before()),
                convert(columns, types, event.after()),
                Collections.unmodifiableMap(previousNames));
    }

    private Map<String, @Nullable Object> convert(
            List<String> columns, List<SqlType> types, @Nullable Object @Nullable [] values) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        for (int i = 0; values != null && i < values.length; i++) {
            Object value = values[i];
            row.put(columns.get(i), value == null ? null : converter.apply(types.get(i), value));
        }
        return Collections.unmodifiableMap(row);
    }
}
