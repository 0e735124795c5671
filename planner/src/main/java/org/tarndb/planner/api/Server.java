package org.tarndb.planner.api;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.tarndb.storage.error.TarnException;

/** A network server that starts when its main database opens with the {@code listen} property. Thread-safe. */
public interface Server extends AutoCloseable {
    /** Returns the bound address, with the actual port. */
    InetSocketAddress address();

    /** Returns the messages for the operator, such as the location of a generated password. */
    List<String> startupWarnings();

    /** Releases the port and terminates all connections, which rolls back their transactions. */
    @Override
    void close();

    /** The service that the server extension registers with {@link java.util.ServiceLoader}. */
    interface Provider {
        Server start(ServerSettings settings, Host host);
    }

    /** The database behind a server. These sessions do not keep it open. Thread-safe. */
    interface Host {
        /** Opens a trusted session. */
        Session openSession();

        /**
         * Opens a session for an authenticated user.
         *
         * @param database the name of a database, or an empty string for the main one
         * @param onTerminate a non-blocking callback that receives the reason when any thread ends the session
         */
        RemoteSession openRemoteSession(
                String user,
                String database,
                InetSocketAddress client,
                InetSocketAddress server,
                Consumer<TarnException> onTerminate);
    }
}
