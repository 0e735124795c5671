package org.tarndb.planner.function;

import java.net.InetSocketAddress;
import java.time.Instant;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.error.TarnException;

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

    /** Returns the encryption of the connection, or null. */
    @Nullable
    SSLSession tls();

    /** Returns the user that logged in. */
    String user();

    /** Returns the ID of that user, whose name may since have been given to another. */
    long userId();

    /** Samples the current activity. The values may be slightly inconsistent with each other. */
    Activity activity();

    /** Throws INSUFFICIENT_PRIVILEGE unless a user may cancel or terminate this connection. */
    default void requireSignalableBy(Authorizer user) {
        if (!(user.inherits(userId()) || user.inherits(PredefinedRole.SIGNAL_BACKEND.id()))
                || new Authorizer(user.catalog(), userId()).isAdministrator()) {
            user.requireAdministrator("signal the connections of other users");
        }
    }

    /** Cancels the running statement, if there is one. */
    void cancel();

    /** Reports an error to the client and closes the connection, without waiting for either. */
    void terminate(TarnException reason);
}
