package org.tarndb.planner.command.snapshot;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.statement.AlterPublication;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.SnapshotLocationParser;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.Snapshots;

/**
 * The plan for ALTER PUBLICATION, which pauses or resumes a publication or changes its schedule, retention or file
 * layout.
 */
public record AlterPublicationPlan(
        String name, AlterPublication.Action action, List<Setting> settings, List<LayoutChange> layout)
        implements CommandPlan {
    /** A schedule or retention setting. A null value restores the default. */
    record Setting(Kind kind, @Nullable CommandArgument value) {}

    enum Kind {
        EVERY,
        RETAIN_VERSIONS,
        RETAIN_AGE
    }

    public static AlterPublicationPlan of(AlterPublication node) {
        SnapshotLocationParser.rejectDuplicateOptions(node.options());
        return new AlterPublicationPlan(
                node.name().text(),
                node.action(),
                node.options().stream()
                        .filter(option -> !LayoutChange.isLayoutOption(option))
                        .map(AlterPublicationPlan::setting)
                        .toList(),
                node.options().stream()
                        .filter(LayoutChange::isLayoutOption)
                        .map(LayoutChange::of)
                        .toList());
    }

    private static Setting setting(Option option) {
        Kind kind = kind(option);
        if (option.value() instanceof DefaultValue) {
            return new Setting(kind, null);
        }
        return new Setting(
                kind,
                switch (kind) {
                    case EVERY -> ScheduleArguments.every(option.value());
                    case RETAIN_VERSIONS -> ScheduleArguments.versions(option.value());
                    case RETAIN_AGE -> ScheduleArguments.age(option.value());
                });
    }

    private static Kind kind(Option option) {
        String name = option.name().text().toUpperCase(Locale.ROOT);
        for (Kind kind : Kind.values()) {
            if (kind.name().equals(name)) {
                return kind;
            }
        }
        throw errorAt(
                        option,
                        ErrorCode.INVALID_PARAMETER_VALUE,
                        "unrecognized publication option \"" + option.name() + "\"")
                .withHint("Valid options are every, retain_versions, retain_age, partition_by and sort_by.");
    }

    @Override
    public List<SqlType> parameterTypes() {
        List<@Nullable CommandArgument> values = new ArrayList<>();
        settings.forEach(setting -> values.add(setting.value()));
        return CommandArgument.parameterTypes(values.toArray(new @Nullable CommandArgument[0]));
    }

    @Override
    public @Nullable Rows run(SessionControl session) {

        session.write(scope -> scope.schema()
                .publications().alter(
                        name,
                        publication -> apply(
                                publication, session.context(), scope.view().catalog())));
        return null;
    }

    private PublicationDef apply(PublicationDef publication, StatementContext context, Catalog catalog) {
        List<TableDef> tables = publication.tableIds().stream()
                .map(catalog::table)
                .filter(Objects::nonNull)
                .toList();
        ExternalAccess access = context.externalAccess();
        if (action != AlterPublication.Action.PAUSE) {
            // The other actions make the publication write or delete files.
            Snapshots.provider().authorize(access, tables, SnapshotLocation.of(publication));
        }
        return switch (action) {
            case PAUSE -> publication.withPaused(true);
            case RESUME -> publication.withPaused(false);
            case SET -> LayoutChange.apply(layout, applySettings(publication, context.parameters()), tables, access);
        };
    }

    private PublicationDef applySettings(PublicationDef publication, Parameters parameters) {
        long every = publication.everyMillis();
        int versions = publication.keepVersions();
        long millis = publication.keepMillis();
        for (Setting setting : settings) {
            CommandArgument value = setting.value();
            switch (setting.kind()) {
                case EVERY ->
                    every = ScheduleArguments.everyMillis(
                            value == null ? ScheduleArguments.DEFAULT_INTERVAL : value.interval(parameters));
                case RETAIN_VERSIONS ->
                    versions = value == null ? 0 : ScheduleArguments.clampToInt(value.number(parameters));
                case RETAIN_AGE ->
                    millis = value == null ? 0 : value.interval(parameters).toMillis();
            }
        }
        if (versions > 0 || millis > 0) {
            Snapshots.provider().checkExpirable(new SnapshotLocation(publication.location(), publication.options()));
        }
        return publication.withSchedule(every, versions, millis);
    }

    /**
     * A change to a file layout option of a publication.
     *
     * @param option the option name in lower case
     * @param value the new value, or null to remove the option
     */
    record LayoutChange(String option, @Nullable String value) {
        private static final List<String> OPTIONS = List.of("partition_by", "sort_by");

        /** Returns whether an option is a layout option, including the per-table form {@code "sort_by.orders"}. */
        static boolean isLayoutOption(Option option) {
            String name = nameOf(option);
            return OPTIONS.stream().anyMatch(prefix -> name.equals(prefix) || name.startsWith(prefix + "."));
        }

        static LayoutChange of(Option option) {
            return new LayoutChange(nameOf(option), SettingValues.of(nameOf(option), option.value()));
        }

        private static String nameOf(Option option) {
            return option.name().text().toLowerCase(Locale.ROOT);
        }

        /** Applies the changes and has the snapshot provider validate the resulting layout. */
        static PublicationDef apply(
                List<LayoutChange> changes, PublicationDef publication, List<TableDef> tables, ExternalAccess access) {
            if (changes.isEmpty()) {
                return publication;
            }
            TreeMap<String, String> options = new TreeMap<>(publication.options());
            for (LayoutChange change : changes) {
                if (change.value == null) {
                    options.remove(change.option);
                } else {
                    options.put(change.option, change.value);
                }
            }
            PublicationDef changed = publication.withOptions(options);
            Snapshots.provider().check(access, tables, SnapshotLocation.of(changed));
            return changed;
        }
    }
}
