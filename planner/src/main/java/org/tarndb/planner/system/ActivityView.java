package org.tarndb.planner.system;

import static org.tarndb.planner.system.InformationSchema.number;
import static org.tarndb.planner.system.InformationSchema.row;
import static org.tarndb.planner.system.InformationSchema.text;
import static org.tarndb.planner.system.MonitoringViews.time;
import static org.tarndb.planner.system.MonitoringViews.timestamp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.function.ClientConnection;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.txn.Database;
import org.tarndb.txn.LockStatus;

/** The view {@code pg_stat_activity}, which lists the network connections. */
final class ActivityView {

    private static final List<VirtualTable.Column> COLUMNS = List.of(
            text("datname"),
            number("pid"),
            text("usename"),
            text("application_name"),
            text("backend_type"),
            text("query"),
            text("state"),
            text("wait_event_type"),
            text("wait_event"),
            text("client_addr"),
            number("client_port"),
            timestamp("backend_start"),
            timestamp("xact_start"),
            timestamp("query_start"),
            timestamp("state_change"));
    /** The number of leading columns that every user may see. */
    private static final int PUBLIC_COLUMNS = 5;

    private ActivityView() {}

    static VirtualTable create(@Nullable Database database) {
        return new VirtualTable("pg_stat_activity", COLUMNS, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            List<LockStatus> waits = database == null
                    ? List.of()
                    : database.lockStatuses().stream()
                            .filter(lock -> !lock.granted())
                            .toList();
            context.session()
                    .services()
                    .connections()
                    .forEach(connection -> rows.add(describe(connection, waits, context.session())));
            return rows;
        });
    }

    private static @Nullable Object[] describe(
            ClientConnection connection, List<LockStatus> waits, SessionInfo reader) {
        ClientConnection.Activity activity = connection.activity();
        boolean idle = activity.state().startsWith("idle");
        String lock = waits.stream()
                .filter(wait -> connection.includes(wait.owner()))
                .map(wait -> wait.kind().name().toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse(null);
        @Nullable
        Object[] row = row(
                reader.catalog(),
                (long) connection.processId(),
                connection.user(),
                activity.applicationName(),
                "client backend",
                Passwords.redact(activity.query()),
                activity.state(),
                idle ? "Client" : lock == null ? null : "Lock",
                idle ? "ClientRead" : lock,
                activity.client().getAddress().getHostAddress(),
                (long) activity.client().getPort(),
                time(activity.connected()),
                time(activity.transactionStart()),
                time(activity.queryStart()),
                time(activity.stateChange()));
        Authorizer user = reader.services().authorizer();
        if (connection.userId() != user.userId() && !user.isAdministrator()) {
            Arrays.fill(row, PUBLIC_COLUMNS, row.length, null);
            row[PUBLIC_COLUMNS] = "<insufficient privilege>";
        }
        return row;
    }
}
