package org.tarndb.server;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.storage.error.TarnException;

/** The way into a database, which differs between network connections and in-process connections. Thread-safe. */
interface Gateway {
    /** Returns the TLS configuration, or null if encryption is not offered. */
    @Nullable
    Tls tls();

    /**
     * Authenticates a client and opens its session.
     *
     * @param onTerminate a non-blocking callback that receives the reason when any thread ends the session
     */
    RemoteSession logIn(Handshake.Startup startup, Transport transport, Consumer<TarnException> onTerminate)
            throws IOException;
}
