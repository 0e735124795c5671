package org.tarndb.planner.command;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.constraint.CompiledRowExpression;
import org.tarndb.planner.constraint.TableChecks;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;
import org.tarndb.txn.view.VersionReadView;

/** Planner for SHOW, SET CONSTRAINTS and CHECK TABLE. Stateless and thread-safe. */
public final class CommandPlanner {
    private static final List<ResultColumn> CHECK_TABLE_COLUMNS = List.of(
            ListRows.text("status"), ListRows.text("object"), ListRows.number("entries"), ListRows.text("detail"));

    private CommandPlanner() {}

    /**
     * Verifies the latest confirmed version of a table. Returns one row for the table data and one for each index, foreign
     * key and check constraint.
     */
    public static CommandPlan checkTable(CheckTable node) {
        return Command.reading(CHECK_TABLE_COLUMNS, session -> {
            DatabaseVersion version = session.database().confirmedVersion();
            TableDef named =
                    new NameResolver(version.usableCatalog(), session.searchPath()).requireStored(node.table());
            if (version.usableCatalog().withPartitions(named).stream()
                    .anyMatch(level -> session.authorizer().policiesOf(level) != null
                            || !session.authorizer().owns(ObjectAddress.of(level)))) {
                throw Authorizer.denied(named)
                        .withDetail(
                                "CHECK TABLE reads all rows, despite row-level security and the privileges on partitions.");
            }
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (TableDef table : version.usableCatalog().leavesOf(named)) {
                for (CheckResult result : TableCheck.check(version, table, session.cancellation())) {
                    rows.add(new @Nullable Object[] {result.status(), result.object(), result.entries(), result.detail()
                    });
                }
                for (CheckDef check : table.checks()) {
                    if (check.validated() && !check.notNull()) {
                        // The owner's functions must not run with the privileges of an administrator.
                        session.runAs(
                                version.catalog().ownerOf(table),
                                Map.of(),
                                session.cancellation(),
                                context -> rows.add(verifyCheckConstraint(version, table, check, context)));
                    }
                }
            }
            return new ListRows(CHECK_TABLE_COLUMNS, rows);
        });
    }

    private static @Nullable Object[] verifyCheckConstraint(
            DatabaseVersion version, TableDef table, CheckDef check, StatementContext context) {
        CompiledRowExpression condition = TableChecks.compile(check.condition(), table, context);
        TableView view = VersionReadView.of(version).table(table);
        RowCursor rows = view.scan(KeyRange.all(), false);
        String firstViolation = null;
        long violations = 0;
        while (rows.next()) {
            context.cancellation().throwIfCancelled();
            if (!condition.isSatisfiedBy(
                    table.layout(),
                    view.largeValues().attach(table, rows.row(), condition.columns()::contains),
                    context)) {
                violations++;
                firstViolation = firstViolation == null
                        ? "constraint is violated by row " + RowText.key(table, rows.key())
                        : firstViolation;
            }
        }
        return new @Nullable Object[] {
            firstViolation == null ? CheckResult.OK : firstViolation,
            check.name(),
            view.count(),
            "check" + (violations == 0 ? "" : "; " + violations + " violations")
        };
    }

    /** Returns the value of one session variable, or the names and values of all variables. */
    public static CommandPlan show(ShowVariable node) {
        String name = node.name().toString().toLowerCase(Locale.ROOT);
        List<ResultColumn> columns = node.isAll()
                ? List.of(ListRows.text("name"), ListRows.text("setting"), ResultColumn.of("description", SqlType.TEXT))
                : List.of(ResultColumn.of(name, SqlType.TEXT));
        return Command.reading(columns, session -> {
            SessionServices settings = session.services();
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (node.isAll()) {
                for (SessionServices.SettingInfo info : settings.settings()) {
                    rows.add(new @Nullable Object[] {info.name(), info.shown(), info.description()});
                }
                return new ListRows(columns, rows);
            }
            rows.add(new Object[] {settings.requireSetting(name)});
            return new ListRows(columns, rows);
        });
    }

    /** Sets when deferrable constraints are checked for the rest of the transaction. */
    public static CommandPlan setConstraints(SetConstraints node) {
        return Command.of(session -> session.write(scope -> scope.rows()
                .lateChecks()
                .setConstraints(
                        resolveConstraints(node, new NameResolver(scope.view().catalog(), session.searchPath())),
                        node.deferred())));
    }

    private static @Nullable List<Deferral.Constraint> resolveConstraints(SetConstraints node, NameResolver names) {
        if (node.names().isEmpty()) {
            return null;
        }
        List<Deferral.Constraint> keys = new ArrayList<>();
        for (QualifiedName name : node.names()) {
            ObjectName resolved = names.resolveIndex(name);
            List<TableDef> tables = names.catalog().tables().stream()
                    .filter(table ->
                            table.name().schema().equals(resolved.schema()) && table.hasConstraint(resolved.name()))
                    .toList();
            if (tables.isEmpty()) {
                throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "constraint \"" + name + "\" does not exist");
            }
            for (TableDef table : tables) {
                long id = Objects.requireNonNull(
                                names.catalog().findPart(table.id(), Namespace.CONSTRAINT, resolved.name()))
                        .part();
                Deferral.Constraint found = table.deferralOf(id);
                if (found != null && found.deferral().isDeferrable()) {
                    for (ObjectAddress copy :
                            names.catalog().withCopies(ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), id))) {
                        keys.add(Objects.requireNonNull(
                                names.catalog().requireTable(copy.id()).deferralOf(copy.part())));
                    }
                } else if (node.deferred()) {
                    throw errorAt(
                            name,
                            ErrorCode.WRONG_OBJECT_TYPE,
                            "constraint \"" + resolved.name() + "\" of " + table.describe() + " is not deferrable");
                }
            }
        }
        return keys;
    }
}
