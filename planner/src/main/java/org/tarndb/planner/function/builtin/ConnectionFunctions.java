package org.tarndb.planner.function.builtin;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.function.SessionSummary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Inet;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.activity.DatabaseActivity;

/** Functions that identify, notify, cancel and terminate connections, and that reset their activity counters. */
final class ConnectionFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        d.scalar("pg_notify(channel text, payload text) -> void", "Sends a notification like `NOTIFY`.", a -> {
                    SystemFunctions.services(a)
                            .sendNotification(a.isNull(0) ? "" : a.text(0), a.isNull(1) ? "" : a.text(1));
                    return "";
                })
                .acceptsNulls()
                .volatileResult();
        d.setReturning(
                        "pg_listening_channels() -> text",
                        "The channels that the session listens to.",
                        a -> SystemFunctions.services(a).listeningChannels().stream()
                                .map(channel -> new Object[] {channel})
                                .iterator())
                .stable();
        d.scalar(
                        "pg_notification_queue_usage() -> float8",
                        "Used fraction of the notification queue.",
                        a -> SystemFunctions.services(a)
                                .database()
                                .notifications()
                                .usage())
                .volatileResult();
        d.scalar("pg_backend_pid() -> integer", "ID of this session.", a ->
                        (long) SystemFunctions.services(a).processId())
                .stable();
        d.scalar(
                        "pg_postmaster_start_time pg_conf_load_time() -> timestamptz",
                        "Time at which the main database was opened.",
                        a -> DateTimes.toMicros(SystemFunctions.services(a).startTime()))
                .stable();
        declareEndpoint(d, "client", ClientConnection.Activity::client);
        declareEndpoint(d, "server", ClientConnection.Activity::server);
        d.scalar(
                        "pg_cancel_backend(pid integer) -> boolean",
                        "Cancels the statement of a network connection.",
                        a -> signal(a, ClientConnection::cancel))
                .volatileResult();
        d.scalar(
                        "pg_terminate_backend(pid integer, timeout bigint = 0) -> boolean",
                        "Closes a connection. The timeout must be 0.",
                        a -> {
                            if (!a.value(1).equals(0L)) {
                                throw new TarnException(
                                        ErrorCode.FEATURE_NOT_SUPPORTED,
                                        "pg_terminate_backend with a timeout is not supported");
                            }
                            return signal(a, connection -> connection.terminate(terminated())) || terminateEmbedded(a);
                        })
                .volatileResult();
        d.scalar(
                        "pg_blocking_pids(pid integer) -> integer[]",
                        "Sessions whose locks a session is waiting for.",
                        ConnectionFunctions::blockingPids)
                .volatileResult();
        d.scalar(
                        "pg_isolation_test_session_is_blocked(pid integer, others integer[]) -> boolean",
                        "Whether a connection is waiting for one of the others, for PostgreSQL's isolation tester.",
                        a -> !Collections.disjoint(blockingPids(a), (List<?>) a.value(1)))
                .volatileResult();
        d.scalar("pg_is_in_recovery() -> boolean", "Whether this node is a follower.", ConnectionFunctions::isFollower)
                .volatileResult();
        d.scalar("pg_is_wal_replay_paused() -> boolean", "False on a follower, and an error elsewhere.", a -> {
                    if (!isFollower(a)) {
                        throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "recovery is not in progress");
                    }
                    return false;
                })
                .volatileResult();
        d.scalar("pg_stat_reset() -> void", "Resets the activity counters of the database. For administrators.", a -> {
                    activityToReset(a).reset();
                    return "";
                })
                .volatileResult();
        d.scalar(
                        "pg_stat_reset_single_table_counters(oid) -> void",
                        "Resets the activity counters of a table or an index. For administrators.",
                        ConnectionFunctions::resetRelation)
                .volatileResult();
    }

    private static boolean isFollower(Arguments a) {
        return "on".equals(SystemFunctions.services(a).setting("in_hot_standby"));
    }

    private static DatabaseActivity activityToReset(Arguments a) {
        SessionServices services = SystemFunctions.services(a);
        services.authorizer().requireAdministrator("reset statistics");
        return services.database().activity();
    }

    private static String resetRelation(Arguments a) {
        DatabaseActivity activity = activityToReset(a);
        SessionCatalog catalog = SystemFunctions.services(a).catalog();
        PgRelation relation = catalog.describe(catalog.catalog()).relation(a.integer(0));
        if (relation != null && relation.index() != null) {
            activity.resetIndex(relation.table(), relation.requireIndex());
        } else if (relation != null && relation.isStored()) {
            activity.resetTable(relation.table());
        }
        return "";
    }

    private static void declareEndpoint(
            Declarations d, String side, Function<ClientConnection.Activity, InetSocketAddress> endpoint) {
        d.scalar(
                        "inet_" + side + "_addr() -> inet; inet_" + side + "_port() -> integer",
                        "Address and port of the " + side + ", or NULL in an embedded session.",
                        a -> SystemFunctions.services(a).connections().stream()
                                .filter(connection -> connection.processId()
                                        == SystemFunctions.services(a).processId())
                                .map(connection -> endpoint.apply(connection.activity()))
                                .<Object>map(socket -> a.resultType().kind().isNetwork()
                                        ? Inet.of(socket.getAddress())
                                        : (Object) (long) socket.getPort())
                                .findAny()
                                .orElse(null))
                .mayReturnNull()
                .stable();
    }

    private static List<Long> blockingPids(Arguments a) {
        return SystemFunctions.services(a).lockStatuses().values().stream()
                .flatMap(List::stream)
                .filter(lock -> a.value(0).equals(SessionLocks.sessionOf(lock.owner())))
                .flatMap(lock -> lock.waitsFor().stream())
                .flatMap(owner -> Stream.ofNullable(SessionLocks.sessionOf(owner)))
                .distinct()
                .sorted()
                .toList();
    }

    private static TarnException terminated() {
        return new TarnException(ErrorCode.ADMIN_SHUTDOWN, "terminating connection due to administrator command");
    }

    /** Embedded connections are the application's own, so only an administrator who may write can end them. */
    private static boolean terminateEmbedded(Arguments a) {
        SessionServices services = SystemFunctions.services(a);
        SessionSummary session = services.sessions().get((Long) a.value(0));
        Consumer<TarnException> terminator = session == null ? null : session.terminator();
        if (terminator == null) {
            return false;
        }
        services.authorizer().requireAdministrator("terminate an embedded connection");
        if ("on".equals(services.setting("transaction_read_only"))) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION,
                    "cannot terminate an embedded connection in a read-only transaction");
        }
        terminator.accept(terminated());
        a.context().cancellation().throwIfCancelled();
        return true;
    }

    private static boolean signal(Arguments a, Consumer<ClientConnection> action) {
        SessionServices services = SystemFunctions.services(a);
        for (ClientConnection connection : services.connections()) {
            if (connection.processId() == (Long) a.value(0)) {
                connection.requireSignalableBy(services.authorizer());
                action.accept(connection);
                a.context().cancellation().throwIfCancelled();
                return true;
            }
        }
        return false;
    }
}
