package org.tarndb.planner.command;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.constraint.CheckCondition;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ObjectName;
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

/** Planner for transaction control, session and maintenance statements. Stateless and thread-safe. */
public final class CommandPlanner {
    private static final List<ResultColumn> CHECK_TABLE_COLUMNS = List.of(
            ListRows.text("status"), ListRows.text("object"), ListRows.number("entries"), ListRows.text("detail"));

    private CommandPlanner() {}

    /**
     * Plans a utility statement other than EXPLAIN.
     *
     * @return the plan, or null for any other kind of statement
     */
    public static @Nullable CommandPlan plan(Statement statement) {
        if (statement instanceof CheckTable node) {
            return checkTable(node);
        }
        if (statement instanceof ShowVariable node) {
            return show(node);
        }
        if (statement instanceof SetVariable node) {
            return setVariable(node);
        }
        if (statement instanceof DoBlock node) {
            return Command.of("DO", DoBlockCompiler.compile(node.code()));
        }
        if (statement instanceof LockTables node) {
            return new LockTablesPlan(node);
        }
        if (statement instanceof SetConstraints node) {
            return setConstraints(node);
        }
        if (statement instanceof Checkpoint) {
            return Command.of("CHECKPOINT", session -> session.database().checkpoint());
        }
        if (statement instanceof Shutdown) {
            return Command.of("SHUTDOWN", SessionControl::shutdown);
        }
        if (statement instanceof SetSchema node) {
            return Command.of(
                    "SET SCHEMA",
                    session -> session.setVariable(
                            "search_path", Identifiers.quote(node.name().text()), false));
        }
        return planTransactionControl(statement);
    }

    private static @Nullable CommandPlan planTransactionControl(Statement statement) {
        if (statement instanceof StartTransaction node) {
            return Command.of("START TRANSACTION", session -> session.begin(node.modes()));
        }
        if (statement instanceof Commit) {
            return Command.of("COMMIT", SessionControl::commit);
        }
        if (statement instanceof Rollback node) {
            Identifier savepoint = node.savepoint();
            return savepoint == null
                    ? Command.of("ROLLBACK", SessionControl::rollback)
                    : Command.of("ROLLBACK TO SAVEPOINT", session -> session.rollbackTo(savepoint.text()));
        }
        if (statement instanceof Savepoint node) {
            return Command.of(
                    "SAVEPOINT", session -> session.setSavepoint(node.name().text()));
        }
        if (statement instanceof ReleaseSavepoint node) {
            return Command.of(
                    "RELEASE SAVEPOINT", session -> session.release(node.name().text()));
        }
        if (statement instanceof SetTransaction node) {
            return Command.of("SET TRANSACTION", session -> {
                if (node.session()) {
                    session.setSessionModes(node.modes());
                } else {
                    session.setNextModes(node.modes());
                }
            });
        }
        return null;
    }

    /**
     * Verifies the latest confirmed version of a table. Returns one row for the table data and one for each index, foreign
     * key and check constraint.
     */
    private static CommandPlan checkTable(CheckTable node) {
        return Command.withResult("CHECK TABLE", CHECK_TABLE_COLUMNS, session -> {
            DatabaseVersion version = session.database().confirmedVersion();
            TableDef table = new NameResolver(version.usableCatalog(), session.searchPath()).requireTable(node.table());
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (CheckResult result : TableCheck.check(version, table, session.cancellation())) {
                rows.add(new @Nullable Object[] {result.status(), result.object(), result.entries(), result.detail()});
            }
            for (CheckDef check : table.checks()) {
                rows.add(verifyCheckConstraint(version, table, check, session.context()));
            }
            return new ListRows(CHECK_TABLE_COLUMNS, rows);
        });
    }

    private static @Nullable Object[] verifyCheckConstraint(
            DatabaseVersion version, TableDef table, CheckDef check, StatementContext context) {
        CheckCondition condition = CheckCondition.compile(new SqlParser().parseExpression(check.sql()), table);
        TableView view = VersionReadView.of(version).table(table);
        RowCursor rows = view.scan(KeyRange.all(), false);
        String firstViolation = null;
        long violations = 0;
        while (rows.next()) {
            context.cancellation().throwIfCancelled();
            if (!condition.isSatisfiedBy(table.layout(), rows.row(), context)) {
                violations++;
                firstViolation = firstViolation == null
                        ? "constraint is violated by row " + table.describeKey(rows.key())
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
    private static CommandPlan show(ShowVariable node) {
        String name = node.name().toString().toLowerCase(Locale.ROOT);
        List<ResultColumn> columns = node.isAll()
                ? List.of(ListRows.text("name"), ListRows.text("value"))
                : List.of(ResultColumn.of(name, SqlType.TEXT));
        return Command.withResult("SHOW", columns, session -> {
            List<@Nullable Object[]> rows = new ArrayList<>();
            if (node.isAll()) {
                for (String variable : session.variables()) {
                    rows.add(new @Nullable Object[] {variable, session.variable(variable)});
                }
                return new ListRows(columns, rows);
            }
            String value = session.variable(name);
            if (value == null) {
                throw errorAt(node, ErrorCode.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"")
                        .withHint(Suggestions.didYouMean(name, session.variables()));
            }
            rows.add(new @Nullable Object[] {value});
            return new ListRows(columns, rows);
        });
    }

    private static CommandPlan setVariable(SetVariable node) {
        return Command.of("SET", session -> {
            String name = node.name().toString().toLowerCase(Locale.ROOT);
            session.setVariable(name, SettingValues.ofList(name, node.values()), node.local());
        });
    }

    /** Sets when deferrable constraints are checked for the rest of the transaction. */
    private static CommandPlan setConstraints(SetConstraints node) {
        return Command.of(
                "SET CONSTRAINTS",
                session -> session.write(scope -> scope.rows()
                        .setConstraints(
                                resolveConstraints(
                                        node, new NameResolver(scope.view().catalog(), session.searchPath())),
                                node.deferred())));
    }

    private static @Nullable List<ForeignKeyDef> resolveConstraints(SetConstraints node, NameResolver names) {
        if (node.names().isEmpty()) {
            return null;
        }
        List<ForeignKeyDef> keys = new ArrayList<>();
        for (QualifiedName name : node.names()) {
            ObjectName resolved = names.resolveIndex(name);
            List<TableDef> tables = names.catalog().tables().stream()
                    .filter(table ->
                            table.name().schema().equals(resolved.schema()) && table.hasConstraint(resolved.name()))
                    .toList();
            if (tables.isEmpty()) {
                throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "constraint \"" + name + "\" does not exist");
            }
            tables.forEach(table -> keys.add(requireDeferrable(resolved, name, table)));
        }
        return keys;
    }

    private static ForeignKeyDef requireDeferrable(ObjectName name, QualifiedName nameNode, TableDef table) {
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.name().equals(name.name()) && key.deferrable()) {
                return key;
            }
        }
        throw errorAt(
                nameNode,
                ErrorCode.WRONG_OBJECT_TYPE,
                "constraint \"" + name.name() + "\" of table \"" + table.name() + "\" is not deferrable");
    }
}
