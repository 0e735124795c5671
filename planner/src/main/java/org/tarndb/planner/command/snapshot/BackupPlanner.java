package org.tarndb.planner.command.snapshot;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.Retention;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.SnapshotLocationParser;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.backup.BackupInfo;
import org.tarndb.txn.backup.BackupLocation;
import org.tarndb.txn.backup.Backups.EncryptionChange;
import org.tarndb.txn.backup.CommitPoint;
import org.tarndb.txn.backup.RecoveryTarget;
import org.tarndb.txn.snapshot.RetentionPolicy;

/** Planner for the statements that create, list, check and restore backups. Stateless and thread-safe. */
public final class BackupPlanner {
    private static final String OBJECT_STORE = "object_store";
    private static final String ENCRYPTION = "encryption";
    private static final List<ResultColumn> BACKUP_COLUMNS = List.of(
            ListRows.number("backup"),
            ResultColumn.of("created", SqlType.TIMESTAMP_TZ),
            ListRows.number("csn"),
            ListRows.number("bytes"),
            ListRows.number("copied_bytes"));
    private static final List<ResultColumn> CHECK_COLUMNS =
            List.of(ListRows.text("status"), ListRows.text("object"), ListRows.text("detail"));
    private static final List<ResultColumn> RESTORE_COLUMNS =
            List.of(ListRows.number("csn"), ResultColumn.of("committed", SqlType.TIMESTAMP_TZ));

    private BackupPlanner() {}

    /** Plans a statement without accessing its location. Throws INVALID_PARAMETER_VALUE for an invalid option. */
    public static CommandPlan plan(Backup node) {
        Map<String, String> options = options(node);
        BackupLocation location = new BackupLocation(node.location(), options.get(OBJECT_STORE));
        return switch (node.kind()) {
            case BACKUP_TO -> backup(location, node.retain());
            case SHOW_BACKUPS_FROM -> show(location);
            case CHECK_BACKUPS_FROM -> check(location);
            case RESTORE_FROM -> restore(location, Objects.requireNonNull(node.directory()), options);
        };
    }

    private static Map<String, String> options(Backup node) {
        List<String> known = node.kind() == Backup.Kind.RESTORE_FROM
                ? List.of(OBJECT_STORE, "backup", "csn", "time", ENCRYPTION)
                : List.of(OBJECT_STORE);
        SnapshotLocationParser.rejectDuplicateOptions(node.options());
        Map<String, String> options = new HashMap<>();
        for (Option option : node.options()) {
            String name = option.name().text().toLowerCase(Locale.ROOT);
            if (!known.contains(name)) {
                throw errorAt(option, ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized option \"" + name + "\"")
                        .withHint("Valid options: " + String.join(", ", known) + ".");
            }
            if (option.value() instanceof Cast) {
                throw errorAt(
                        option,
                        ErrorCode.INVALID_PARAMETER_VALUE,
                        "option \"" + name + "\" must be a plain string or number");
            }
            String value = SettingValues.of(name, option.value());
            if (value != null) {
                options.put(name, value);
            }
        }
        return options;
    }

    private static CommandPlan backup(BackupLocation location, @Nullable Retention retain) {
        CommandArgument versions = retain == null ? null : ScheduleArguments.versions(retain.versions());
        CommandArgument age = retain == null ? null : ScheduleArguments.age(retain.age());
        return Command.withResult(BACKUP_COLUMNS, CommandArgument.parameterTypes(versions, age), session -> {
            RetentionPolicy retention = retain == null
                    ? null
                    : ScheduleArguments.retentionPolicy(
                            versions, age, session.context().parameters());
            return rowsOf(List.of(session.database()
                    .backups()
                    .create(location, retention, session.context().externalAccess(), session.cancellation())));
        });
    }

    private static CommandPlan show(BackupLocation location) {
        return Command.reading(
                BACKUP_COLUMNS,
                session -> rowsOf(session.database()
                        .backups()
                        .list(location, session.context().externalAccess(), session.cancellation())));
    }

    private static ListRows rowsOf(List<BackupInfo> backups) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (BackupInfo backup : backups) {
            boolean known = backup.sizeBytes() >= 0;
            rows.add(new @Nullable Object[] {
                backup.id(),
                backup.createdMicros(),
                backup.point().csn(),
                known ? backup.sizeBytes() : null,
                known ? backup.copiedBytes() : null
            });
        }
        return new ListRows(BACKUP_COLUMNS, rows);
    }

    private static CommandPlan check(BackupLocation location) {
        return Command.withResult(CHECK_COLUMNS, session -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (CheckResult result : session.database()
                    .backups()
                    .check(location, session.context().externalAccess(), session.cancellation())) {
                rows.add(new @Nullable Object[] {result.status(), result.object(), result.detail()});
            }
            return new ListRows(CHECK_COLUMNS, rows);
        });
    }

    private static CommandPlan restore(BackupLocation location, String directory, Map<String, String> options) {
        EncryptionChange change = switch (options.getOrDefault(ENCRYPTION, "keep")
                .toLowerCase(Locale.ROOT)) {
            case "keep" -> EncryptionChange.KEEP;
            case "add" -> EncryptionChange.ADD;
            case "remove" -> EncryptionChange.REMOVE;
            default -> // The value may be a key.
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid value for option \"encryption\"")
                        .withHint("Valid values: keep, add, remove.");
        };
        return Command.withResult(RESTORE_COLUMNS, session -> {
            ZoneId zone = session.context().session().zone();
            RecoveryTarget target = new RecoveryTarget(
                    parse(options.get("backup"), SqlType.BIGINT, zone),
                    parse(options.get("csn"), SqlType.BIGINT, zone),
                    parse(options.get("time"), SqlType.TIMESTAMP_TZ, zone));
            CommitPoint point = session.database()
                    .backups()
                    .restore(
                            location,
                            target,
                            directory,
                            change,
                            session.context().session().services()::warn,
                            session.context().externalAccess(),
                            session.cancellation());
            List<@Nullable Object[]> rows = new ArrayList<>();
            rows.add(new @Nullable Object[] {point.csn(), point.micros()});
            return new ListRows(RESTORE_COLUMNS, rows);
        });
    }

    private static @Nullable Long parse(@Nullable String text, SqlType type, ZoneId zone) {
        return text == null ? null : (Long) type.parse(text, zone);
    }
}
