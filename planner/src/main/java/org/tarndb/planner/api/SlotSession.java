package org.tarndb.planner.api;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.Slots;

/**
 * A session's access to replication slots, which requires the REPLICATION attribute. It owns the session's temporary
 * slots and subscriptions. Not thread-safe, except for {@link #awaitListeners}.
 */
public final class SlotSession {
    private final Database database;
    private final int processId;
    private final Supplier<Authorizer> user;
    private final Function<String, SchemaObject> relations;
    private final BooleanSupplier hasWritten;
    private final LockOwner locks;
    private final Cancellation sessionCancellation;
    private final ThreadScope threads;

    /** The position at which each temporary slot was created, which tells it from a later one with the same name. */
    private final Map<String, Long> temporary = new ConcurrentHashMap<>();

    private final Set<SlotSubscription> subscriptions = ConcurrentHashMap.newKeySet();
    private int lastSubscription;

    /**
     * @param relations resolves the SQL name of a relation
     * @param hasWritten tests whether the session's open transaction has written rows
     * @param cancellation ends with the session
     */
    public SlotSession(
            Database database,
            int processId,
            Supplier<Authorizer> user,
            Function<String, SchemaObject> relations,
            BooleanSupplier hasWritten,
            LockOwner locks,
            Cancellation cancellation) {
        this.hasWritten = hasWritten;
        this.locks = locks;
        this.sessionCancellation = cancellation;
        this.database = database;
        this.processId = processId;
        this.user = user;
        this.relations = relations;
        this.threads = new ThreadScope(database.env());
    }

    /** Throws FEATURE_NOT_SUPPORTED for another plugin than {@code pgoutput}, and for two-phase decoding. */
    public static void requireSupported(String plugin, boolean twoPhase) {
        if (twoPhase) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "two-phase decoding is not supported");
        }
        if (!plugin.equals("pgoutput")) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED, "output plugin \"" + plugin + "\" is not supported")
                    .withHint("Use pgoutput.");
        }
    }

    /** Returns the slots of the database. Throws INSUFFICIENT_PRIVILEGE. */
    public Slots authorize() {
        if (!user.get().hasAttribute(UserDef::replicates)) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to use replication slots")
                    .withDetail("Only roles with the REPLICATION attribute may use replication slots.");
        }
        return database.slots();
    }

    /** See {@link Slots#create}. */
    public Slots.Created create(String name, boolean isTemporary) {
        return create(name, isTemporary, sessionCancellation);
    }

    public Slots.Created create(String name, boolean isTemporary, Cancellation cancellation) {
        return create(name, isTemporary, List.of(), cancellation);
    }

    private Slots.Created create(String name, boolean isTemporary, List<ObjectName> tables, Cancellation cancellation) {
        Slots slots = authorize();
        if (hasWritten.getAsBoolean()) {
            throw new TarnException(
                    ErrorCode.ACTIVE_TRANSACTION,
                    "cannot create logical replication slot in transaction that has performed writes");
        }
        Slots.Created created = slots.create(name, isTemporary, tables, locks, cancellation);
        if (isTemporary) {
            temporary.put(name, created.position());
        }
        return created;
    }

    public void drop(String name) {
        requireOwn(name);
        database.slots().drop(name);
        temporary.remove(name);
    }

    /** Opens a slot that no other session owns. See {@link Slots#open}. */
    public SlotReader open(String name, List<String> publications, long position) {
        requireOwn(name);
        return database.slots().open(name, publications, position, processId);
    }

    private void requireOwn(String name) {
        Slot slot = authorize().find(name);
        if (slot != null && slot.temporary() && !Objects.equals(temporary.get(name), slot.created())) {
            throw new TarnException(
                    ErrorCode.OBJECT_IN_USE, "replication slot \"" + name + "\" belongs to another session");
        }
    }

    /** Acknowledges a position, and returns the slot's new one. */
    public long advance(String name, long position) {
        try (SlotReader reader = open(name, List.of(), 0)) {
            reader.acknowledge(position);
            return Objects.requireNonNull(database.slots().find(name)).confirmed();
        }
    }

    /**
     * Starts a subscription on a thread of its own.
     *
     * @param name the name of the slot, or null for a temporary one
     * @param position the last position that the caller has processed, or 0
     * @param converter converts a value that is not NULL for the listener
     */
    public Subscription subscribe(
            @Nullable String name,
            List<String> tables,
            long position,
            ChangeListener listener,
            BiFunction<SqlType, Object, Object> converter) {
        Slots slots = authorize();
        List<ObjectName> names = tables.stream().map(this::resolve).distinct().toList();
        if (names.isEmpty()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "a subscription needs at least one table");
        }
        requireDisjoint(names);
        String slot = name != null ? name : "tarn_subscription_" + processId + "_" + ++lastSubscription;
        String publication = ChangeStreams.publicationOfSlot(slot);
        Slot existing = name == null ? null : slots.find(slot);
        if (existing != null) {
            LogicalPublication own = database.confirmedVersion()
                    .catalog()
                    .streams()
                    .publications()
                    .get(publication);
            if (own == null || !Set.copyOf(own.tableNames()).equals(Set.copyOf(names))) {
                throw new TarnException(
                                ErrorCode.OBJECT_NOT_IN_STATE,
                                "replication slot \"" + slot + "\" does not belong to a subscription to these tables")
                        .withHint("Use another name, or drop the slot with pg_drop_replication_slot.");
            }
            if (position == 0 && !existing.acknowledged()) {
                slots.drop(slot); // The listener has not completed the initial snapshot, which no longer exists.
                existing = null;
            }
        }
        Slots.Created created =
                existing == null && position == 0 ? create(slot, name == null, names, sessionCancellation) : null;
        SlotSubscription subscription;
        try {
            subscription = new SlotSubscription(
                    database,
                    open(slot, List.of(publication), position),
                    created,
                    position,
                    listener,
                    converter,
                    ended -> {
                        subscriptions.remove(ended);
                        dropTemporary(slot);
                    });
        } catch (RuntimeException e) {
            if (created != null) {
                created.close();
            }
            throw e;
        }
        subscriptions.add(subscription);
        subscription.start(threads);
        return subscription;
    }

    /** Rejects a partition beside its ancestor, under whose name alone its rows would arrive. */
    private void requireDisjoint(List<ObjectName> names) {
        Catalog catalog = database.confirmedVersion().catalog();
        for (ObjectName name : names) {
            for (TableDef above = catalog.table(name); (above = catalog.parentOf(above)) != null; ) {
                if (names.contains(above.name())) {
                    throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "cannot subscribe to both " + above.describe() + " and its partition \"" + name.name()
                                    + "\"");
                }
            }
        }
    }

    private ObjectName resolve(String table) {
        SchemaObject found = relations.apply(table);
        if (!LogicalPublication.isPublishable(found)) {
            throw new TarnException(ErrorCode.WRONG_OBJECT_TYPE, "cannot subscribe to " + found.describe())
                    .withDetail("Only permanent tables have change streams.");
        }
        return found.name();
    }

    private void dropTemporary(String name) {
        Long created = temporary.remove(name);
        try {
            Slot slot = created == null ? null : database.slots().find(name);
            if (slot != null && Objects.equals(created, slot.created())) {
                database.slots().drop(name);
            }
        } catch (TarnException e) {
            // The size limit bounds the slot until the next open or the next leader drops it.
        }
    }

    /** Ends the subscriptions without waiting for their listeners, and drops the temporary slots. */
    public void close() {
        subscriptions.forEach(SlotSubscription::finish);
        temporary.keySet().forEach(this::dropTemporary);
    }

    /** Waits a limited time for the listeners after {@link #close}. */
    public void awaitListeners() {
        threads.join();
    }
}
