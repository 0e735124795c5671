package org.tarndb.planner.system;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.Database;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.shared.RestorePoints;

/** The view {@code information_schema.tarn_migrations}. Only its user and administrators see a migration's text. */
final class MigrationsView {
    /** The SQLSTATEs whose messages can quote rows or locks that the migration's user may not see. */
    private static final Pattern QUOTING = Pattern.compile("(22|38|XX)...|54000|55P03");

    private record Row(
            MigrationEntry entry,
            boolean showsText,
            boolean showsError,
            @Nullable Long untilMicros,
            @Nullable Long bytes) {}

    private MigrationsView() {}

    static ViewBuilder<?> create(@Nullable Database database) {
        return ViewBuilder.<Row>view(
                        "tarn_migrations", scan -> database == null ? Stream.empty() : list(database, scan.services()))
                .bigint("id", m -> m.entry.id())
                .text("user_name", m -> m.entry.origin().userName())
                .column("application_name text", m -> m.entry.origin().applicationName())
                .timestamp("started", m -> m.entry.startedMicros())
                .timestamp("ended", m -> m.entry.isRunning() ? null : m.entry.endedMicros())
                .text(
                        "outcome",
                        m -> m.entry.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .text("error_code", m -> m.entry.sqlState().isEmpty() ? null : m.entry.sqlState())
                .text("error_message", m -> m.showsError && !m.entry.error().isEmpty() ? m.entry.error() : null)
                .column("statements text[]", m -> m.showsText ? m.entry.origin().statements() : null)
                .column("writers_waited interval", m -> Interval.ofMicros(m.entry.waitedMicros()))
                .bigint("csn_before", m -> m.entry.csn() == 0 ? null : m.entry.csnBefore())
                .bigint("csn_after", m -> m.entry.csn() == 0 ? null : m.entry.csn())
                .timestamp("restore_point_until", Row::untilMicros)
                .bigint("restore_point_bytes", Row::bytes);
    }

    private static Stream<Row> list(Database database, SessionServices reader) {
        List<MigrationEntry> entries = database.migrations().entries();
        DatabaseVersion version = database.confirmedVersion();
        Map<Long, Long> sizes = RestorePoints.sizes(version);
        Map<Long, Long> ends = new HashMap<>();
        for (RestorePoint point : database.migrations().restorePoints(version.catalog())) {
            ends.put(point.migrationId(), RestorePoints.untilMicros(point, version.catalog()));
        }
        Authorizer user = reader.authorizer();
        return entries.stream().map(entry -> {
            long userId = entry.origin().userId();
            boolean isOwn = user.inherits(userId) || reader.sessionUser().id() == userId;
            boolean showsError = user.isAdministrator()
                    || (isOwn && !QUOTING.matcher(entry.sqlState()).matches());
            Long until = entry.isRunning() ? null : ends.get(entry.id());
            return new Row(entry, isOwn, showsError, until, until == null ? null : sizes.get(entry.id()));
        });
    }
}
