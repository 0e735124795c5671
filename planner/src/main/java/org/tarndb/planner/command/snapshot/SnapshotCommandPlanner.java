package org.tarndb.planner.command.snapshot;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateTag;
import org.tarndb.parser.ast.statement.DropPublication;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.Retention;
import org.tarndb.parser.ast.statement.ShowSnapshots;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.SnapshotLocationParser;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.PublicationSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.SnapshotInfo;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;
import org.tarndb.txn.snapshot.Snapshots;
import org.tarndb.txn.snapshot.VersionSelector;

/** Planner for the statements that manage table snapshots and publications. Stateless and thread-safe. */
public final class SnapshotCommandPlanner {
    private static final List<ResultColumn> EXPIRE_SNAPSHOTS_COLUMNS = List.of(
            ListRows.number("versions"),
            ListRows.number("files"),
            ListRows.number("bytes"),
            ListRows.number("orphans"));
    private static final String TAKEOVER = "takeover";
    private static final String ORPHANS_OLDER_THAN = "orphans_older_than";
    private static final List<ResultColumn> SHOW_SNAPSHOTS_COLUMNS = List.of(
            ListRows.number("version"),
            new ResultColumn("published", "published", SqlType.TIMESTAMP_TZ, true, null),
            ListRows.number("csn"),
            ListRows.text("publication_id"),
            ListRows.number("files"),
            ListRows.number("rows"),
            ListRows.number("bytes"),
            ListRows.text("tags"));
    private static final List<ResultColumn> PUBLISH_COLUMNS = List.of(
            ListRows.text("table"),
            ListRows.text("uri"),
            ListRows.number("version"),
            ListRows.number("files"),
            ListRows.number("rows"),
            ListRows.number("bytes"));

    private SnapshotCommandPlanner() {}

    /** Publishes the latest confirmed version of the tables and returns one row per table. */
    public static CommandPlan publish(PublishTables node) {
        SnapshotLocation parsed = SnapshotLocationParser.of(node.location(), node.options());
        Map<String, String> options = new TreeMap<>(parsed.options());
        boolean takeover =
                SettingValues.parseBoolean(TAKEOVER, Objects.requireNonNullElse(options.remove(TAKEOVER), "false"));
        SnapshotLocation location = new SnapshotLocation(parsed.uri(), options);
        return Command.withResult(PUBLISH_COLUMNS, session -> {
            session.requireWritable("PUBLISH TABLE");
            requireNoChanges(session);
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (PublishedTable table : publishLatest(node, location, takeover, session)) {
                rows.add(new @Nullable Object[] {
                    table.table(), table.uri(), table.version(), table.files(), table.rows(), table.bytes()
                });
            }
            return new ListRows(PUBLISH_COLUMNS, rows);
        });
    }

    private static List<PublishedTable> publishLatest(
            PublishTables node, SnapshotLocation location, boolean takeover, SessionControl session) {
        Function<Catalog, List<TableDef>> tables =
                catalog -> resolveTables(node.tables(), new NameResolver(catalog, session.searchPath()), location);
        String takeoverId = null;
        if (takeover) {
            // An invalid statement must not fence the current owner.
            Catalog catalog = session.database().confirmedVersion().catalog();
            Snapshots.provider().check(session.context().externalAccess(), tables.apply(catalog), location);
            takeoverId = recordTakeover(session);
        }
        return session.database()
                .publications()
                .publish(tables, location, takeoverId, session.context().snapshotCall());
    }

    /**
     * Durably records a new takeover and returns its ID. This uses a separate transaction, because a rollback does not
     * undo the takeover at the location.
     */
    private static String recordTakeover(SessionControl session) {
        String id = session.database().env().entropy().nextUuid().toString();
        Transaction transaction = session.database().begin(IsolationLevel.READ_COMMITTED, false);
        try {
            transaction.execute("PUBLISH TABLE", session.cancellation(), scope -> {
                scope.schema().addTakeover(id);
                return id;
            });
            transaction.commit();
        } finally {
            transaction.rollback();
        }
        return id;
    }

    /** Rejects a transaction with uncommitted changes, because the table snapshot would silently omit them. */
    private static void requireNoChanges(SessionControl session) {
        if (session.hasChanges()) {
            throw new TarnException(
                            ErrorCode.ACTIVE_TRANSACTION,
                            "PUBLISH TABLE cannot run in a transaction with uncommitted changes")
                    .withHint("Commit or roll back the transaction first.");
        }
    }

    /** Returns one row per published version, oldest first. */
    public static CommandPlan showSnapshots(ShowSnapshots node) {
        SnapshotLocation location = SnapshotLocationParser.of(node.location(), node.options());
        return Command.reading(SHOW_SNAPSHOTS_COLUMNS, session -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (SnapshotInfo info : Snapshots.provider().list(session.context().snapshotCall(), location)) {
                rows.add(snapshotRow(info));
            }
            return new ListRows(SHOW_SNAPSHOTS_COLUMNS, rows);
        });
    }

    private static @Nullable Object[] snapshotRow(SnapshotInfo info) {
        return new @Nullable Object[] {
            info.version(),
            DateTimes.toMicros(info.published()),
            info.csn(),
            info.publicationId(),
            info.files(),
            info.rows(),
            info.bytes(),
            info.tags().isEmpty() ? null : String.join(", ", info.tags())
        };
    }

    /** Tags a published version, by default the latest. */
    public static CommandPlan createTag(CreateTag node) {
        SnapshotLocation location = SnapshotLocationParser.of(node.location(), node.options());
        CommandArgument version = node.version() == null ? null : CommandArgument.number("tag version", node.version());
        return Command.of(CommandArgument.parameterTypes(version), session -> {
            session.requireWritable("CREATE TAG");
            VersionSelector selector = version == null
                    ? new VersionSelector.Latest()
                    : new VersionSelector.Number(
                            version.number(session.context().parameters()));
            Snapshots.provider()
                    .tag(session.context().snapshotCall(), location, node.name().text(), selector);
        });
    }

    /** Drops a tag. IF EXISTS covers only the tag; the published table must exist. */
    public static CommandPlan dropTag(DropTag node) {
        SnapshotLocation location = SnapshotLocationParser.of(node.location(), node.options());
        return Command.of(session -> {
            session.requireWritable("DROP TAG");
            Snapshots.provider()
                    .untag(
                            session.context().snapshotCall(),
                            location,
                            node.name().text(),
                            node.ifExists());
        });
    }

    /** Deletes versions outside the retention policy and old orphan files. Returns one summary row. */
    public static CommandPlan expireSnapshots(ExpireSnapshots node) {
        SnapshotLocationParser.rejectDuplicateOptions(node.options());
        List<Option> locationOptions = new ArrayList<>(node.options());
        locationOptions.removeIf(SnapshotCommandPlanner::isOrphanAge);
        SnapshotLocation location = SnapshotLocationParser.of(node.location(), locationOptions);
        Retention retain = node.retain();
        CommandArgument versions = ScheduleArguments.versions(retain.versions());
        CommandArgument age = ScheduleArguments.age(retain.age());
        CommandArgument orphansOlderThan = orphanAge(node.options());
        return Command.withResult(
                EXPIRE_SNAPSHOTS_COLUMNS, CommandArgument.parameterTypes(versions, age, orphansOlderThan), session -> {
                    session.requireWritable("EXPIRE SNAPSHOTS");
                    Parameters parameters = session.context().parameters();
                    ExpiredSnapshots expired = Snapshots.provider()
                            .expire(
                                    session.context().snapshotCall(),
                                    location,
                                    ScheduleArguments.retentionPolicy(versions, age, parameters),
                                    orphansOlderThan == null
                                            ? SnapshotProvider.ORPHAN_AGE
                                            : orphansOlderThan.interval(parameters));
                    List<@Nullable Object[]> rows = new ArrayList<>();
                    rows.add(new @Nullable Object[] {
                        expired.versions(), expired.files(), expired.bytes(), expired.orphans()
                    });
                    return new ListRows(EXPIRE_SNAPSHOTS_COLUMNS, rows);
                });
    }

    private static boolean isOrphanAge(Option option) {
        return option.name().text().equalsIgnoreCase(ORPHANS_OLDER_THAN);
    }

    private static @Nullable CommandArgument orphanAge(List<Option> options) {
        for (Option option : options) {
            if (isOrphanAge(option) && !(option.value() instanceof DefaultValue)) {
                return CommandArgument.interval("option \"" + ORPHANS_OLDER_THAN + "\"", option.value());
            }
        }
        return null;
    }

    /** Creates a publication. Publishing starts when the transaction commits. */
    public static CommandPlan createPublication(CreatePublication node) {
        String name = node.name().text();
        SnapshotLocation location = SnapshotLocationParser.of(node.location(), node.options());
        if (location.options().containsKey(TAKEOVER)) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "option \"" + TAKEOVER + "\" is not allowed in a publication")
                    .withHint("Take over the location once with PUBLISH TABLE.");
        }
        CommandArgument every = ScheduleArguments.every(node.every());
        Retention retain = node.retain();
        CommandArgument versions = retain == null ? null : ScheduleArguments.versions(retain.versions());
        CommandArgument age = retain == null ? null : ScheduleArguments.age(retain.age());
        return Command.of(CommandArgument.parameterTypes(every, versions, age), session -> {
            // Load the provider now, so that a missing module fails the statement, not the background task.
            SnapshotProvider provider = Snapshots.provider();
            Parameters parameters = session.context().parameters();
            long everyMillis = ScheduleArguments.everyMillis(
                    every == null ? ScheduleArguments.DEFAULT_INTERVAL : every.interval(parameters));
            int keepVersions = versions == null ? 0 : ScheduleArguments.clampToInt(versions.number(parameters));
            Duration retainAge = age == null ? Duration.ZERO : age.interval(parameters);
            session.write(scope -> {
                Catalog catalog = scope.view().catalog();
                if (node.ifNotExists() && catalog.publications().containsKey(name)) {
                    return;
                }
                List<TableDef> published =
                        resolveTables(node.tables(), new NameResolver(catalog, session.searchPath()), location);
                provider.check(session.context().externalAccess(), published, location);
                authorizeBackgroundRuns(session, published, location);
                if (versions != null || age != null) {
                    provider.checkExpirable(location);
                }
                scope.schema()
                        .publications()
                        .create(new PublicationSpec(
                                name,
                                published,
                                // The database may be reopened from another working directory.
                                UserPath.hasScheme(location.uri())
                                        ? location.uri()
                                        : UserPath.of(location.uri())
                                                .toAbsolutePath()
                                                .normalize()
                                                .toString(),
                                new TreeMap<>(location.options()),
                                everyMillis,
                                keepVersions,
                                retainAge.toMillis()));
            });
        });
    }

    /**
     * Drops a publication. Its table snapshots remain readable.
     *
     * <p>The manifest store cannot take part in the transaction, so its entries are deleted after the commit. Unless FORCE
     * is specified, the store must first complete its pending work, which also shows that it is reachable.
     */
    public static CommandPlan dropPublication(DropPublication node) {
        String name = node.name().text();
        return Command.of(session -> {
            session.requireWritable("DROP PUBLICATION");
            Catalog catalog = session.view().catalog();
            PublicationDef publication = catalog.publications().get(name);
            if (publication != null && !node.force()) {
                finishPendingCommits(name, session, publication, catalog);
            }
            session.write(scope -> {
                if (scope.schema().publications().lockLogical(name) != null) {
                    scope.schema().publications().putLogical(name, null);
                } else if (!node.ifExists()
                        || scope.view().catalog().publications().containsKey(name)) {
                    scope.schema().publications().drop(name);
                }
            });
        });
    }

    private static void authorizeBackgroundRuns(
            SessionControl session, List<TableDef> tables, SnapshotLocation location) {
        try {
            Snapshots.provider().authorize(session.database().externalAccess(), tables, location);
        } catch (TarnException e) {
            throw e.withDetail("Publications run with the properties of the connection that opened the database.");
        }
    }

    private static void finishPendingCommits(
            String name, SessionControl session, PublicationDef publication, Catalog catalog) {
        List<TableDef> tables = publication.tableIds().stream()
                .map(catalog::table)
                .filter(Objects::nonNull)
                .toList();
        try {
            Snapshots.provider()
                    .finalizePending(session.context().snapshotCall(), SnapshotLocation.of(publication), tables);
        } catch (TarnException e) {
            if (session.cancellation().isCancelled()) {
                throw e;
            }
            if (e.code() == ErrorCode.INSUFFICIENT_PRIVILEGE) {
                throw e.withDetail("Only DROP PUBLICATION ... FORCE works without access to the publication's stores.");
            }
            throw e.wrap(e.code(), "could not drop publication \"" + name + "\": " + e.primaryMessage())
                    .withHint("Retry when the manifest store is available, or use DROP PUBLICATION " + name
                            + " FORCE, which may leave entries in the store.");
        }
    }

    /**
     * Resolves the tables to publish. Each table is stored below the location under its lower-case name.
     *
     * @throws TarnException UNDEFINED_TABLE for an unknown table; WRONG_OBJECT_TYPE for a system view;
     *     INVALID_PARAMETER_VALUE if two tables would share a location
     */
    private static List<TableDef> resolveTables(
            List<QualifiedName> tables, NameResolver resolver, SnapshotLocation location) {
        List<TableDef> resolved = new ArrayList<>();
        Map<String, ObjectName> tablesByDirectory = new HashMap<>();
        for (QualifiedName name : tables) {
            TableDef table = resolver.requireTable(name);
            if (table.name().isTemporary()) {
                throw StatementErrors.unsupported("publishing a temporary table", name);
            }
            ObjectName other = tablesByDirectory.put(table.name().name().toLowerCase(Locale.ROOT), table.name());
            if (table.name().equals(other)) {
                throw errorAt(
                        name, ErrorCode.INVALID_PARAMETER_VALUE, "table \"" + other + "\" specified more than once");
            }
            if (other != null) {
                throw errorAt(
                                name,
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "tables \"" + other + "\" and \"" + table.name()
                                        + "\" would be published to the same location under \"" + location.uri() + "\"")
                        .withHint("Publish them to different locations with separate statements.");
            }
            resolved.add(table);
        }
        return resolved;
    }
}
