package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.type.Inet;
import org.tarndb.txn.SessionLocks;

/** The views that list the network connections, such as {@code pg_stat_activity}. */
final class ActivityView {

    /**
     * A connection.
     *
     * @param lock the kind of lock that it waits for, or null
     * @param visible whether the reader may see more than the columns that identify it
     */
    private record Backend(
            ClientConnection connection,
            ClientConnection.Activity activity,
            @Nullable String lock,
            boolean visible) {
        boolean isIdle() {
            return activity.state().startsWith("idle");
        }
    }

    private ActivityView() {}

    static ViewBuilder<?> create() {
        return view("pg_stat_activity", scan -> list(scan.services()))
                .column("datid", b -> b.connection.database().oid())
                .text("datname", b -> b.connection.database().name())
                .column("pid", b -> b.connection.processId())
                .column("usesysid", b -> PgObjects.userOid(b.connection.userId()))
                .text("usename", b -> b.connection.user())
                .text("application_name", b -> b.activity.applicationName())
                .text("backend_type", b -> "client backend")
                .text("query", b -> b.visible ? Passwords.redact(b.activity.query()) : "<insufficient privilege>")
                .text("state", restricted(b -> b.activity.state()))
                .text("wait_event_type", restricted(b -> b.isIdle() ? "Client" : b.lock == null ? null : "Lock"))
                .text("wait_event", restricted(b -> b.isIdle() ? "ClientRead" : b.lock))
                .column(
                        "client_addr",
                        restricted(b -> Inet.of(b.activity.client().getAddress())))
                .column("client_port", restricted(b -> b.activity.client().getPort()))
                .timestamp("backend_start", restricted(b -> b.activity.connected()))
                .timestamp("xact_start", restricted(b -> b.activity.transactionStart()))
                .timestamp("query_start", restricted(b -> b.activity.queryStart()))
                .timestamp("state_change", restricted(b -> b.activity.stateChange()));
    }

    static ViewBuilder<?> encryption() {
        return view("pg_stat_ssl", scan -> list(scan.services()))
                .column("pid", b -> b.connection.processId())
                .column("ssl", restricted(b -> b.connection.tls() != null))
                .column("version", restricted(ViewBuilder.optional(b -> b.connection.tls(), SSLSession::getProtocol)))
                .column("cipher", restricted(ViewBuilder.optional(b -> b.connection.tls(), SSLSession::getCipherSuite)))
                .column(
                        "bits",
                        restricted(ViewBuilder.optional(
                                b -> b.connection.tls(),
                                (SSLSession tls) -> tls.getCipherSuite().contains("_128_") ? 128 : 256)));
    }

    static ViewBuilder<?> gssapi() {
        return view("pg_stat_gssapi", scan -> list(scan.services())).column("pid", b -> b.connection.processId());
    }

    private static ViewBuilder.Property<Backend> restricted(ViewBuilder.Property<Backend> property) {
        return backend -> backend.visible ? property.of(backend) : null;
    }

    private static Stream<Backend> list(SessionServices reader) {
        Authorizer user = reader.authorizer();
        Map<Long, String> waits = new HashMap<>();
        reader.lockStatuses().values().stream()
                .flatMap(List::stream)
                .filter(lock -> !lock.granted())
                .forEach(lock -> waits.put(SessionLocks.sessionOf(lock.owner()), SessionViews.lockType(lock)));
        return reader.connections().stream()
                .map(connection -> new Backend(
                        connection,
                        connection.activity(),
                        waits.get((long) connection.processId()),
                        user.inherits(connection.userId()) || user.inherits(PredefinedRole.READ_ALL_STATS.id())));
    }
}
