package org.tarndb.planner.registry;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.session.DefaultRemoteSession;
import org.tarndb.planner.session.DefaultSession;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;

/** The link between a database and the server extension. */
record ServerHost(SqlEngine engine, ExternalAccess access, Map<String, String> sessionDefaults) implements Server.Host {

    /** Starts the server, and returns its startup warnings. */
    List<String> listen(ServerSettings settings) {
        Server server = ServiceLoader.load(Server.Provider.class, Server.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TarnException(
                                ErrorCode.INVALID_PROPERTY,
                                "connection property \"listen\" requires the server extension")
                        .withHint("Add org.tarndb:tarn-server to the class path."))
                .start(settings, this);
        engine.setServer(server, settings);
        return server.startupWarnings();
    }

    @Override
    public DefaultSession openSession() {
        return engine.openSession(access, List.of(), () -> {});
    }

    @Override
    public RemoteSession openRemoteSession(
            String user,
            String database,
            InetSocketAddress client,
            InetSocketAddress server,
            Consumer<TarnException> onTerminate) {
        return engine.server().logIn(database, target -> {
            DefaultSession session = target.openSession(access, List.of(), () -> {});
            try {
                session.settings().setDefaults(sessionDefaults, "command line");
                session.logIn(user);
                return DefaultRemoteSession.attach(session, client, server, onTerminate);
            } catch (RuntimeException | Error e) {
                session.close();
                throw e;
            }
        });
    }
}
