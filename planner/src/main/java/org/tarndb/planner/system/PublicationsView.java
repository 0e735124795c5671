package org.tarndb.planner.system;

import static org.tarndb.storage.type.SqlType.BIGINT;
import static org.tarndb.storage.type.SqlType.TIMESTAMP_TZ;
import static org.tarndb.storage.type.SqlType.VARCHAR;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.VirtualTable;
import org.tarndb.planner.calcite.schema.VirtualTable.Column;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.publication.PublicationStatus;

/** TARN_PUBLICATIONS: the tables that are published again and again, and how that goes. Each query reads the live state. */
final class PublicationsView {
    static final String NAME = "tarn_publications";

    private static final List<Column> COLUMNS = List.of(
            new Column("publication_name", VARCHAR),
            new Column("tables", VARCHAR),
            new Column("location", VARCHAR),
            new Column("every_millis", BIGINT),
            new Column("retain_versions", BIGINT),
            new Column("retain_millis", BIGINT),
            new Column("state", VARCHAR),
            new Column("due", TIMESTAMP_TZ),
            new Column("last_published", TIMESTAMP_TZ),
            new Column("last_csn", BIGINT),
            new Column("last_files", BIGINT),
            new Column("last_rows", BIGINT),
            new Column("last_bytes", BIGINT),
            new Column("failures", BIGINT),
            new Column("error_code", BIGINT),
            new Column("sql_state", VARCHAR),
            new Column("error", VARCHAR),
            new Column("warnings", BIGINT),
            new Column("last_warning", VARCHAR));

    private PublicationsView() {}

    /** Creates the view of scheduled publications and their latest results. */
    static VirtualTable of(@Nullable Database database) {
        return new VirtualTable(NAME, COLUMNS, context -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (database != null) {
                Catalog catalog = database.confirmedVersion().catalog();
                ZoneId zone = context.session().zone();
                database.publications().statuses().forEach(status -> rows.add(row(status, catalog, zone)));
            }
            return rows;
        });
    }

    private static @Nullable Object[] row(PublicationStatus status, Catalog catalog, ZoneId zone) {
        PublicationDef publication = status.definition();
        PublicationStatus.Last last = status.last();
        TarnException error = status.error();
        return new @Nullable Object[] {
            publication.name(),
            tables(publication, catalog),
            publication.location(),
            publication.everyMillis(),
            publication.keepVersions() == 0 ? null : (long) publication.keepVersions(),
            publication.keepMillis() == 0 ? null : publication.keepMillis(),
            status.state().name(),
            time(status.due(), zone),
            last == null ? null : time(last.time(), zone),
            last == null ? null : last.csn(),
            last == null ? null : last.files(),
            last == null ? null : last.rows(),
            last == null ? null : last.bytes(),
            (long) status.failures(),
            error == null ? null : (long) error.code().number(),
            error == null ? null : error.code().sqlState(),
            error == null ? null : error.getMessage(),
            status.warnings(),
            status.lastWarning()
        };
    }

    private static String tables(PublicationDef publication, Catalog catalog) {
        return publication.tableIds().stream()
                .map(catalog::table)
                .filter(Objects::nonNull)
                .map(TableDef::name)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
    }

    private static @Nullable OffsetDateTime time(@Nullable Instant instant, ZoneId zone) {
        return instant == null ? null : instant.atZone(zone).toOffsetDateTime();
    }
}
