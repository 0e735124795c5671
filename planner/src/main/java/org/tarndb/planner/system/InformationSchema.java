package org.tarndb.planner.system;

import static org.tarndb.storage.type.SqlType.BIGINT;
import static org.tarndb.storage.type.SqlType.INTEGER;
import static org.tarndb.storage.type.SqlType.VARCHAR;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.algebra.VirtualTable.Column;
import org.tarndb.planner.api.TableInfo;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseStatus;
import org.tarndb.txn.backup.Archiver;
import org.tarndb.txn.backup.Backups;
import org.tarndb.txn.history.HistoryStatus;

/**
 * The views of {@code information_schema}: a subset of ISO/IEC 9075-11, plus Tarn's index and monitoring views. The
 * catalog views describe the catalog version that the statement reads.
 */
public final class InformationSchema {
    private static final String YES = "YES";
    private static final String NO = "NO";
    private static final int CACHED_CATALOGS = 4;

    private final Map<String, VirtualTable> tables = new LinkedHashMap<>();
    private final Cache<Catalog, PgObjects> descriptions = Caffeine.newBuilder()
            .maximumSize(CACHED_CATALOGS)
            .executor(Runnable::run)
            .build();

    /**
     * Creates the views.
     *
     * @param database the source for the monitoring views, or null to leave them empty
     */
    public InformationSchema(@Nullable Database database) {
        addSchemataView();
        addTablesView();
        addColumnsView();
        addViewsView();
        addSequencesView();
        addPrivilegesView("table_privileges", true);
        addPrivilegesView("role_table_grants", false);
        DomainViews.all().forEach(view -> tables.put(view.name(), view));
        ConstraintViews.all().forEach(view -> tables.put(view.name(), view));
        addIndexesView();
        addIndexColumnsView();
        new MonitoringViews(database).all().forEach(view -> tables.put(view.name(), view));
        addDatabaseView(database);
        tables.put("pg_stat_activity", ActivityView.create(database));
        tables.replaceAll((name, view) ->
                name.startsWith("tarn_") && !name.startsWith("tarn_job") ? view.forAdministrators() : view);
    }

    /** Looks up a view of either system schema. The views of {@code pg_catalog} are created on first use. */
    public @Nullable VirtualTable find(ObjectName name) {
        VirtualTable view = tables.get(name.name());
        if (view == null && name.schema().equals(Catalog.PG_CATALOG)) {
            view = PgCatalog.VIEWS.get(name.name());
        }
        return view != null && view.qualifiedName().equals(name) ? view : null;
    }

    /** Returns the objects of a catalog, together with the system views, as {@code pg_catalog} presents them. */
    public PgObjects describe(Catalog catalog) {
        PgObjects objects = descriptions.getIfPresent(catalog);
        if (objects == null) {
            Map<ObjectName, List<ColumnDef>> views = new LinkedHashMap<>();
            Stream.concat(PgCatalog.VIEWS.values().stream(), tables.values().stream())
                    .forEach(view -> views.put(
                            view.qualifiedName(),
                            view.columns().stream()
                                    .map(column -> new ColumnDef(column.name(), column.type(), true, null))
                                    .toList()));
            objects = new PgObjects(catalog, views);
            descriptions.put(catalog, objects);
        }
        return objects;
    }

    /** Registers a view. The {@code rows} function appends the view's rows to a list. */
    private void add(String name, List<Column> columns, BiConsumer<ExecutionContext, List<@Nullable Object[]>> rows) {
        tables.put(name, new VirtualTable(name, columns, context -> {
            List<@Nullable Object[]> list = new ArrayList<>();
            rows.accept(context, list);
            return list;
        }));
    }

    /** Returns a string column. One that holds identifiers truncates the literals that it is compared with. */
    static Column text(String name) {
        return new Column(name, name.matches(".*_(catalog|schema|name)|grant(or|ee)") ? SqlType.NAME : VARCHAR);
    }

    static Column number(String name) {
        return new Column(name, INTEGER);
    }

    static Column bigint(String name) {
        return new Column(name, BIGINT);
    }

    static @Nullable Object[] row(@Nullable Object... values) {
        return values;
    }

    private static Catalog catalog(ExecutionContext context) {
        return context.view().catalog();
    }

    /** Returns the objects of one class, if the user owns them or has a privilege on them. */
    static <T extends SchemaObject> List<T> objects(ExecutionContext context, Class<T> type) {
        return catalog(context).objects(type).stream()
                .filter(object ->
                        context.session().searchPath().canAccess(object.name().schema()))
                .filter(object -> authorizer(context).canSee(ObjectAddress.of(object)))
                .toList();
    }

    static Authorizer authorizer(ExecutionContext context) {
        return context.session().services().authorizer();
    }

    private static String database(ExecutionContext context) {
        return context.session().catalog();
    }

    static String yesNo(boolean value) {
        return value ? YES : NO;
    }

    private void addSchemataView() {
        add("schemata", List.of(text("catalog_name"), text("schema_name")), (context, rows) -> {
            rows.add(row(database(context), Catalog.INFORMATION_SCHEMA));
            for (String schema : catalog(context).schemas()) {
                if (context.session().searchPath().canAccess(schema)) {
                    rows.add(row(database(context), schema));
                }
            }
        });
    }

    private void addTablesView() {
        List<Column> columns =
                List.of(text("table_catalog"), text("table_schema"), text("table_name"), text("table_type"));
        add("tables", columns, (context, rows) -> {
            for (TableDef table : objects(context, TableDef.class)) {
                rows.add(row(
                        database(context),
                        table.name().schema(),
                        table.name().name(),
                        table.name().isTemporary() ? "LOCAL TEMPORARY" : "BASE TABLE"));
            }
            for (ViewDef view : objects(context, ViewDef.class)) {
                rows.add(
                        row(database(context), view.name().schema(), view.name().name(), "VIEW"));
            }
            for (VirtualTable view : tables.values()) {
                rows.add(row(database(context), view.qualifiedName().schema(), view.name(), "VIEW"));
            }
        });
    }

    private void addViewsView() {
        List<Column> columns = List.of(
                text("table_catalog"),
                text("table_schema"),
                text("table_name"),
                text("view_definition"),
                text("check_option"),
                text("is_updatable"),
                text("is_insertable_into"));
        add("views", columns, (context, rows) -> {
            for (ViewDef view : objects(context, ViewDef.class)) {
                rows.add(
                        row(database(context), view.name().schema(), view.name().name(), view.sql(), "NONE", NO, NO));
            }
        });
    }

    private void addPrivilegesView(String name, boolean includesPublic) {
        List<Column> columns = List.of(
                text("grantor"),
                text("grantee"),
                text("table_catalog"),
                text("table_schema"),
                text("table_name"),
                text("privilege_type"),
                text("is_grantable"));
        add(name, columns, (context, rows) -> {
            Set<String> users = new HashSet<>(Set.of(context.session().user()));
            if (includesPublic) {
                users.add(TableInfo.Grant.PUBLIC);
            }
            for (SchemaObject table : objects(context, SchemaObject.class)) {
                for (TableInfo.Grant grant : grants(catalog(context), table)) {
                    if (authorizer(context).isAdministrator()
                            || users.contains(grant.grantor())
                            || users.contains(grant.grantee())) {
                        rows.add(row(
                                grant.grantor(),
                                grant.grantee(),
                                database(context),
                                table.name().schema(),
                                table.name().name(),
                                grant.privilege(),
                                yesNo(grant.grantable())));
                    }
                }
            }
        });
    }

    /** Returns the privileges on a table or view, without MAINTAIN, which PostgreSQL's views also omit. */
    public static List<TableInfo.Grant> grants(Catalog catalog, SchemaObject object) {
        AccessControl access = catalog.access();
        Acl acl = access.acl(ObjectAddress.of(object));
        return acl.entries().stream()
                .filter(entry -> object.kind() != ObjectKind.SEQUENCE && entry.privilege() != Privilege.MAINTAIN)
                .map(entry -> new TableInfo.Grant(
                        access.nameOf(entry.grantor()),
                        entry.grantee() == UserDef.PUBLIC_ID ? TableInfo.Grant.PUBLIC : access.nameOf(entry.grantee()),
                        entry.privilege().name(),
                        entry.grantable() || entry.grantee() == acl.owner()))
                .toList();
    }

    private void addSequencesView() {
        List<Column> columns = List.of(
                text("sequence_catalog"),
                text("sequence_schema"),
                text("sequence_name"),
                text("data_type"),
                text("start_value"),
                text("increment"),
                text("maximum_value"),
                text("minimum_value"),
                text("cycle_option"));
        add("sequences", columns, (context, rows) -> {
            for (SequenceDef sequence : objects(context, SequenceDef.class)) {
                if (!sequence.isIdentityIn(catalog(context))) {
                    rows.add(withOptions(
                            sequence,
                            database(context),
                            sequence.name().schema(),
                            sequence.name().name(),
                            sequence.options().type().toString()));
                }
            }
        });
    }

    /** Creates a row that ends with a sequence's start, increment, maximum, minimum and cycle option. */
    private static @Nullable Object[] withOptions(@Nullable SequenceDef sequence, @Nullable Object... values) {
        @Nullable Object[] row = Arrays.copyOf(values, values.length + 5);
        if (sequence != null) {
            SequenceOptions options = sequence.options();
            int column = values.length;
            for (long value : List.of(options.start(), options.increment(), options.max(), options.min())) {
                row[column++] = Long.toString(value);
            }
        }
        row[row.length - 1] = yesNo(sequence != null && sequence.options().cycle());
        return row;
    }

    private static List<Column> columnsOfColumnsView() {
        return List.of(
                text("table_catalog"),
                text("table_schema"),
                text("table_name"),
                text("column_name"),
                number("ordinal_position"),
                text("column_default"),
                text("is_nullable"),
                text("data_type"),
                number("character_maximum_length"),
                number("numeric_precision"),
                number("numeric_precision_radix"),
                number("numeric_scale"),
                number("datetime_precision"),
                text("domain_catalog"),
                text("domain_schema"),
                text("domain_name"),
                text("udt_schema"),
                text("udt_name"),
                text("is_generated"),
                text("generation_expression"),
                text("is_identity"),
                text("identity_generation"),
                text("identity_start"),
                text("identity_increment"),
                text("identity_maximum"),
                text("identity_minimum"),
                text("identity_cycle"));
    }

    /** Returns a property of the first column of a table, by its name in the view {@code columns}. */
    static @Nullable Object describeColumn(ExecutionContext context, TableDef table, String property) {
        return columnRow(context, table, 0)[
                columnsOfColumnsView().stream().map(Column::name).toList().indexOf(property)];
    }

    private void addColumnsView() {
        add("columns", columnsOfColumnsView(), (context, rows) -> {
            for (SchemaObject table : objects(context, SchemaObject.class)) {
                for (int i = 0; i < table.columns().size(); i++) {
                    rows.add(columnRow(context, table, i));
                }
            }
        });
    }

    private static @Nullable Object[] columnRow(ExecutionContext context, SchemaObject table, int ordinal) {
        ColumnDef column = table.declaredColumns().get(ordinal);
        SqlType type = column.type();
        TypeKind kind = type.kind();

        boolean decimal = kind == TypeKind.DECIMAL;
        Long precision = type.precision() == SqlType.UNSPECIFIED || type.equals(SqlType.NAME)
                ? null
                : Long.valueOf(type.precision());
        DomainDef domain = column.scalarDomain();
        // The underlying type is the immediate base of a domain, which may be another domain.
        DomainDef.Use underlying =
                domain == null ? column.domain() : domain.value().domain();
        String identity = column.generation() == ColumnDef.Generation.IDENTITY_ALWAYS ? "ALWAYS" : "BY DEFAULT";
        return withOptions(
                column.isIdentity() ? catalog(context).sequenceOf(table, column.name()) : null,
                database(context),
                table.name().schema(),
                table.name().name(),
                column.name(),
                (long) table.columnNumber(ordinal),
                column.displayedDefault(),
                yesNo(column.isReportedNullable()),
                underlying != null && !underlying.array() ? "USER-DEFINED" : kind.sqlName(),
                kind.isCharacter() ? precision : null,
                decimal ? precision : binaryPrecision(kind),
                kind.isNumeric() ? Long.valueOf(decimal ? 10 : 2) : null,
                kind.isInteger() || (decimal && precision != null) ? Long.valueOf(type.scale()) : null,
                datetimePrecision(type),
                domain == null ? null : database(context),
                domain == null ? null : domain.name().schema(),
                domain == null ? null : domain.name().name(),
                underlying != null
                        ? underlying.definition().name().schema()
                        : type.baseType().kind() == TypeKind.ENUM
                                ? type.baseType().enumDef().schema()
                                : Catalog.PG_CATALOG,
                underlying == null
                        ? type.shortName()
                        : (underlying.array() ? "_" : "")
                                + underlying.definition().name().name(),
                column.isGenerated() ? "ALWAYS" : "NEVER",
                column.isGenerated() ? column.defaultSql() : null,
                yesNo(column.isIdentity()),
                column.isIdentity() ? identity : null);
    }

    private static @Nullable Long binaryPrecision(TypeKind kind) {
        return switch (kind) {
            case SMALLINT -> 16L;
            case INTEGER -> 32L;
            case BIGINT -> 64L;
            case REAL -> 24L;
            case DOUBLE_PRECISION -> 53L;
            default -> null;
        };
    }

    private static @Nullable Long datetimePrecision(SqlType type) {
        if (type.kind().hasFractionalSeconds()) {
            return (long) (type.precision() == SqlType.UNSPECIFIED ? SqlType.MAX_TIME_PRECISION : type.precision());
        }
        return type.kind() == TypeKind.DATE ? Long.valueOf(0) : null;
    }

    private void addIndexesView() {
        List<Column> columns = List.of(
                text("table_catalog"),
                text("table_schema"),
                text("table_name"),
                text("index_name"),
                text("is_unique"),
                text("is_primary"),
                text("state"),
                text("nulls_distinct"),
                text("filter_condition"));
        add("indexes", columns, (context, rows) -> {
            for (TableDef table : objects(context, TableDef.class)) {
                if (table.hasPrimaryKey()) {
                    rows.add(indexRow(
                            context, table, table.primaryKeyName(), new IndexShape(List.of(), true), true, "ACTIVE"));
                }
                for (IndexDef index : visibleIndexes(table)) {
                    rows.add(indexRow(
                            context,
                            table,
                            index.name(),
                            index.shape(),
                            false,
                            index.state().name()));
                }
            }
        });
    }

    /** Returns a table's indexes, excluding the unnamed replacements that REINDEX ONLINE is building. */
    private static List<IndexDef> visibleIndexes(TableDef table) {
        return table.indexes().stream().filter(index -> !index.isReplacement()).toList();
    }

    private static @Nullable Object[] indexRow(
            ExecutionContext context, TableDef table, String name, IndexShape shape, boolean primary, String state) {
        return row(
                database(context),
                table.name().schema(),
                table.name().name(),
                name,
                yesNo(shape.unique()),
                yesNo(primary),
                state,
                shape.unique() ? yesNo(shape.nullsDistinct()) : null,
                shape.predicate());
    }

    private void addIndexColumnsView() {
        List<Column> columns = List.of(
                text("table_catalog"),
                text("table_schema"),
                text("table_name"),
                text("index_name"),
                text("column_name"),
                number("ordinal_position"),
                text("ordering"),
                text("null_ordering"),
                text("expression"),
                text("is_included"));
        add("index_columns", columns, (context, rows) -> {
            for (TableDef table : objects(context, TableDef.class)) {
                List<IndexColumn> key = table.primaryKey().stream()
                        .map(ordinal -> new IndexColumn(ordinal, false, false))
                        .toList();
                addIndexColumnRows(context, table, table.primaryKeyName(), new IndexShape(key, true), rows);
                visibleIndexes(table)
                        .forEach(index -> addIndexColumnRows(context, table, index.name(), index.shape(), rows));
            }
        });
    }

    private static void addIndexColumnRows(
            ExecutionContext context, TableDef table, String index, IndexShape shape, List<@Nullable Object[]> rows) {
        long position = 0;
        for (IndexColumn column : shape.columns()) {
            rows.add(indexColumnRow(
                    context,
                    table,
                    index,
                    column.isExpression()
                            ? null
                            : table.columns().get(column.ordinal()).name(),
                    ++position,
                    column));
        }
        for (int ordinal : shape.included()) {
            rows.add(indexColumnRow(
                    context, table, index, table.columns().get(ordinal).name(), ++position, null));
        }
    }

    /** Creates a row of {@code index_columns}. For an included column, {@code part} is null. */
    private static @Nullable Object[] indexColumnRow(
            ExecutionContext context,
            TableDef table,
            String index,
            @Nullable String name,
            long position,
            @Nullable IndexColumn part) {
        return row(
                database(context),
                table.name().schema(),
                table.name().name(),
                index,
                name,
                position,
                part == null ? null : part.descending() ? "DESC" : "ASC",
                part == null ? null : part.nullsFirst() ? "FIRST" : "LAST",
                part == null ? null : part.expression(),
                yesNo(part == null));
    }

    private void addDatabaseView(@Nullable Database database) {
        List<Column> columns = List.of(
                text("name"),
                text("directory"),
                bigint("tip_csn"),
                bigint("confirmed_csn"),
                bigint("prepared_commits"),
                new Column("retention", SqlType.INTERVAL),
                bigint("history_versions"),
                bigint("history_oldest_csn"),
                new Column("history_oldest_time", SqlType.TIMESTAMP_TZ),
                bigint("history_bytes"),
                bigint("transaction_bytes"),
                bigint("memory_limit_bytes"),
                bigint("journal_bytes"),
                bigint("journal_records"),
                bigint("journal_forces"),
                text("checkpoint_error"),
                bigint("backup_bytes_done"),
                bigint("backup_bytes_total"),
                bigint("archived_csn"),
                bigint("archive_pending_bytes"),
                text("archive_error"));
        add("tarn_database", columns, (context, rows) -> {
            if (database != null) {
                rows.add(statusRow(database.status(), database.backups()));
            }
        });
    }

    private static @Nullable Object[] statusRow(DatabaseStatus status, Backups backups) {
        Archiver archiver = backups.archiver();
        TarnException archiveError = archiver == null ? null : archiver.lastError();
        HistoryStatus history = status.history();
        TarnException checkpointError = status.checkpointError();
        boolean empty = history.versions() == 0;
        return row(
                status.name(),
                status.directory() == null ? null : status.directory().toString(),
                status.tipCsn(),
                status.confirmedCsn(),
                (long) status.prepared(),
                Interval.ofMicros(history.retentionMicros()),
                (long) history.versions(),
                empty ? null : history.oldestCsn(),
                empty ? null : history.oldestMicros(),
                history.bytes(),
                status.transactionBytes(),
                status.memoryLimitBytes(),
                status.journalBytes(),
                status.journal().records(),
                status.journal().forces(),
                checkpointError == null ? null : checkpointError.primaryMessage(),
                backups.doneBytes(),
                backups.totalBytes(),
                archiver == null ? null : archiver.archivedCsn(),
                archiver == null ? 0L : archiver.pendingBytes(),
                archiveError == null ? null : archiveError.primaryMessage());
    }
}
