package org.tarndb.planner.analyzer.simple;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.locking.LockRowsPlan;
import org.tarndb.planner.analyzer.locking.LockedTable;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The fast-path planner for simple single-table statements. It works directly on the syntax tree, without loading
 * Calcite. Stateless and thread-safe.
 */
public final class SimplePlanner {
    private SimplePlanner() {}

    /**
     * Plans a simple query with a locking clause.
     *
     * @param tables the tables to lock
     * @param parameterTypes the known parameter types; null or missing entries are inferred
     * @return the plan, or null if the query needs the Calcite planner
     */
    public static @Nullable StatementPlan planLocking(
            QueryExpression query, List<LockedTable> tables, List<@Nullable SqlType> parameterTypes) {
        boolean simple = query.with() == null && query.orderBy().isEmpty() && query.limit() == null;
        if (!simple || tables.size() != 1 || !(query.body() instanceof Select select)) {
            return null;
        }
        LockedTable table = tables.get(0);
        TableAlias alias = table.reference().alias();
        boolean singleTable = select.from().size() == 1 && select.from().get(0) == table.reference();
        if (!singleTable || (alias != null && !alias.columns().isEmpty())) {
            return null;
        }
        RowsPlan rows = SimpleSelect.planRows(
                select, table.table(), alias == null ? null : alias.name(), new ParameterTypes(parameterTypes));
        return rows == null ? null : LockRowsPlan.of(rows.plan(), tables, rows.columns(), rows.parameterTypes());
    }

    /**
     * Plans a simple statement.
     *
     * @param schema the schema for unqualified names
     * @param parameterTypes the known parameter types; null or missing entries are inferred
     * @return the plan, or null if the Calcite planner must plan the statement or report its error
     * @throws TarnException UNDEFINED_SCHEMA, UNDEFINED_TABLE or UNDEFINED_COLUMN if the table or an assigned column
     *     does not exist
     */
    public static @Nullable StatementPlan plan(
            Statement statement, String schema, Catalog catalog, List<@Nullable SqlType> parameterTypes) {
        if (statement instanceof Select select) {
            return SimpleSelect.plan(select, schema, catalog, new ParameterTypes(parameterTypes));
        }
        if (statement instanceof Insert insert) {
            return SimpleInsert.plan(insert, schema, catalog, new ParameterTypes(parameterTypes));
        }
        if (statement instanceof Update update) {
            return SimpleUpdate.plan(update, schema, catalog, new ParameterTypes(parameterTypes));
        }
        if (statement instanceof Delete delete) {
            return SimpleDelete.plan(delete, schema, catalog, new ParameterTypes(parameterTypes));
        }
        return null;
    }
}
