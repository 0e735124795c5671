package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The policies to which one reference to a table is subject. Their conditions refer to the table's columns by ordinal.
 * Not thread-safe. See docs/internals/query-processing.md.
 */
public final class RowPolicies {
    private final TableDef table;
    private final List<PolicyDef> definitions;
    private final QueryPlanner planner;
    /** The view whose owner is subject to the policies, or null for the current user. */
    private final @Nullable SchemaObject view;

    private final Map<StoredSql, Expr> bound = new IdentityHashMap<>();
    private Consumer<Expr> scan = condition -> {};

    /** A condition on a row. {@code policy} is its restrictive policy, or null for the permissive ones. */
    public record Condition(@Nullable PolicyDef policy, Expr test) {}

    RowPolicies(TableDef table, List<PolicyDef> definitions, QueryPlanner planner) {
        this.table = table;
        this.definitions = definitions;
        this.planner = planner;
        this.view = planner.context().privileges().view();
    }

    List<PolicyDef> definitions() {
        return definitions;
    }

    /** Returns the conditions on the existing rows or the new rows of a command, starting with the permissive one. */
    public List<Condition> conditions(PolicyDef.Command command, boolean newRows) {
        List<Expr> alternatives = new ArrayList<>();
        List<Condition> conditions = new ArrayList<>();
        for (PolicyDef policy : definitions) {
            StoredSql sql = newRows && policy.check() != null ? policy.check() : policy.using();
            if (sql != null && (policy.command() == command || policy.command() == PolicyDef.Command.ALL)) {
                Expr test = bound.computeIfAbsent(sql, unused -> bind(policy, sql));
                if (policy.permissive()) {
                    alternatives.add(test);
                } else {
                    conditions.add(new Condition(policy, test));
                }
            }
        }
        conditions.add(0, new Condition(null, alternatives.isEmpty() ? Literal.FALSE : Logical.or(alternatives)));
        return conditions;
    }

    /** Returns the condition for the existing rows that all of some commands may use. */
    public Expr filter(List<PolicyDef.Command> commands) {
        return Logical.and(commands.stream()
                .flatMap(command -> conditions(command, false).stream())
                .map(Condition::test)
                .distinct()
                .toList());
    }

    /** Sets the action that applies {@link #restrictScan}. */
    public void setScan(Consumer<Expr> restriction) {
        scan = restriction;
    }

    /** Filters the scan of a statement's target, once it is known whether the statement reads the target's columns. */
    public void restrictScan(Expr condition) {
        scan.accept(condition);
    }

    private Expr bind(PolicyDef policy, StoredSql sql) {
        BindContext context = planner.context();
        Catalog catalog = context.names().catalog();
        TableDef current = catalog.table(table.id());
        if (current == null
                || sql.uses().stream()
                        .anyMatch(used -> (used.kind().hasRows() || used.kind() == ObjectKind.COLUMN)
                                && !catalog.contains(used.as(used.kind())))) {
            throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED, "could not serialize access due to a concurrent schema change")
                    .withDetail("Policy \"" + policy.name()
                            + "\" uses a table or column that is newer than the read snapshot.");
        }
        Select select = (Select) SyntaxCache.query(sql.resolve(catalog).text());
        Expression where = Objects.requireNonNull(select.where());
        RowScope row = RowScope.of((NamedTable) select.from().get(0), current);
        Expr test = context.privileges()
                .inPolicy(
                        table,
                        view,
                        !SqlPrinter.find(TableReference.class, where).isEmpty(),
                        () -> context.inStoredSql(
                                sql,
                                () -> planner.binder(row, "policy expressions").bindCondition(where)));
        return current == table
                ? test
                : Exprs.replaceColumns(test, column -> inEarlierVersion(column, current, policy));
    }

    private Expr inEarlierVersion(ColumnRef column, TableDef current, PolicyDef policy) {
        int ordinal = table.ordinalOfSameColumn(current, column.index());
        if (ordinal < 0 || !table.columns().get(ordinal).type().equals(column.type())) {
            throw Authorizer.denied(current)
                    .withDetail("Policy \"" + policy.name()
                            + "\" uses a column that did not exist in this form at that point.");
        }
        return new ColumnRef(ordinal, column.type(), true);
    }
}
