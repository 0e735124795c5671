package org.tarndb.planner.function;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.lock.LockOwner;

/** A network connection as other sessions see it. Thread-safe. */
public interface ClientConnection {
    /** A row of {@code pg_stat_activity}. */
    record Activity(
            String applicationName,
            InetSocketAddress client,
            InetSocketAddress server,
            Instant connected,
            @Nullable Instant transactionStart,
            @Nullable Instant queryStart,
            Instant stateChange,
            String state,
            String query) {}

    int processId();

    /** Returns the entry that the database had when the client connected. */
    DatabaseDef database();

    /** Returns the kind of lock that the connection is waiting for, or null. */
    @Nullable
    String awaitedLock();

    /** Returns the user that logged in. */
    String user();

    /** Returns the ID of that user, whose name may since have been given to another. */
    long userId();

    /** Samples the current activity. The values may be slightly inconsistent with each other. */
    Activity activity();

    /** Returns whether a lock owner belongs to this connection. */
    boolean includes(LockOwner owner);

    /** Returns the owners of the locks and lock requests that the connection is waiting for. */
    List<LockOwner> blockers();

    /** Throws INSUFFICIENT_PRIVILEGE unless a user may cancel or terminate this connection. */
    default void requireSignalableBy(Authorizer user) {
        if (!user.inherits(userId()) || new Authorizer(user.catalog(), userId()).isAdministrator()) {
            user.requireAdministrator("signal the connections of other users");
        }
    }

    /** Cancels the running statement, if there is one. */
    void cancel();

    /** Reports an error to the client and closes the connection, without waiting for either. */
    void terminate(TarnException reason);
}
