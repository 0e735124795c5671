package org.tarndb.server;

import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;

/** The entry point through which the engine starts the server. */
public final class ServerProvider implements Server.Provider {
    @Override
    public Server start(ServerSettings settings, Server.Host host) {
        return Listener.start(settings, host, Listener.Authentication.INITIAL_PASSWORD);
    }
}
