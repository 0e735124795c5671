package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The SQL expressions that the catalog stores for check constraints and indexes. They refer to columns by name, so
 * ALTER TABLE must inspect and rewrite them.
 */
final class ColumnChecks {
    private ColumnChecks() {}

    /** Returns the names of the check constraints that reference a column. */
    static List<String> using(TableDef table, int ordinal) {
        String column = table.columns().get(ordinal).name();
        return table.checks().stream()
                .filter(check -> columnsOf(check).contains(column))
                .map(CheckDef::name)
                .toList();
    }

    private static List<String> columnsOf(CheckDef check) {
        List<String> names = new ArrayList<>();
        print(check, name -> {
            names.add(name.text());
            return name;
        });
        return names;
    }

    /** Returns the check constraints whose text changes when a column is renamed, with the new text. */
    static List<CheckDef> withName(TableDef table, int ordinal, Identifier newName) {
        String column = table.columns().get(ordinal).name();
        return rewriteChecks(table, name -> name.text().equals(column) ? newName : name);
    }

    /** Returns the check constraints that have qualified column references, with the qualifiers removed. */
    static List<CheckDef> withoutQualifiers(TableDef table) {
        return rewriteChecks(table, UnaryOperator.identity());
    }

    private static List<CheckDef> rewriteChecks(TableDef table, UnaryOperator<Identifier> names) {
        List<CheckDef> changed = new ArrayList<>();
        for (CheckDef check : table.checks()) {
            String sql = print(check, names);
            if (!sql.equals(check.sql())) {
                changed.add(new CheckDef(check.name(), sql));
            }
        }
        return changed;
    }

    private static String print(CheckDef check, UnaryOperator<Identifier> names) {
        return SqlPrinter.print(new SqlParser().parseExpression(check.sql()), names);
    }

    static TarnException dependent(TableDef table, int ordinal, List<String> checks, String hint) {
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS,
                        "cannot alter or drop column \""
                                + table.columns().get(ordinal).name() + "\" of table \"" + table.name()
                                + "\" because other objects depend on it")
                .withDetail("Dependent check constraints: " + String.join(", ", checks) + ".")
                .withHint(hint);
    }
}
