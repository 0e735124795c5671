package org.tarndb.planner.command.copy;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.dml.TargetTable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;

/** Planner for COPY. */
public final class CopyPlanner {
    private CopyPlanner() {}

    /** Plans a statement. {@code queries} plans the source of COPY TO. */
    public static StatementPlan plan(Copy node, BindContext context, Function<Query, StatementPlan> queries) {
        QualifiedName name = node.table();
        if (name == null) {
            return copyTo(node, queries.apply(Objects.requireNonNull(node.query())));
        }
        ViewDef view = node.from()
                        && context.names().find(name) instanceof ViewDef found
                        && found.hasInsteadOf(TriggerDef.Event.INSERT)
                ? found
                : null;
        TableDef table = view != null
                ? view.asTable()
                : node.from()
                        ? context.names().requireTable(name)
                        : context.names().requireStored(name);
        if (!table.isPopulated()) {
            throw StatementErrors.unsupported("COPY from a materialized view that is not populated", name);
        }
        if (!node.from() && table.isPartitioned()) {
            throw errorAt(
                            name,
                            ErrorCode.WRONG_OBJECT_TYPE,
                            "cannot copy from partitioned table \"" + name.last() + "\"")
                    .withHint("Try the COPY (SELECT ...) TO variant.");
        }
        TargetTable target = new TargetTable(table, context);
        List<Integer> ordinals = target.ordinals(node.columns()).stream()
                .filter(ordinal -> !table.columns().get(ordinal).isGenerated())
                .toList();
        if (ordinals.size() < node.columns().size()) {
            throw errorAt(node, ErrorCode.INVALID_COLUMN_REFERENCE, "generated columns cannot be used in COPY");
        }
        List<String> columns = ordinals.stream()
                .map(ordinal -> table.columns().get(ordinal).name())
                .toList();
        if (node.from()) {
            List<ResultColumn> assigned = Lists.map(ordinals, RowScope.columnsOf(table)::get);
            context.privileges().add(view != null ? view : table, Privilege.INSERT, assigned, null);
            RowExpr filter = filter(node.where(), table, context);
            return new CopyFromPlan(
                    target.assembler(),
                    ordinals,
                    target.ordinals(List.of()).stream().map(target::defaultOf).toList(),
                    filter,
                    node.file(),
                    new CopyOptions(node, columns),
                    context.parameters().toList());
        }
        List<Expression> values = columns.stream()
                .<Expression>map(column -> new ColumnReference(
                        QualifiedName.of(new Identifier(column, true, name.position())), name.position()))
                .toList();
        return copyTo(
                node,
                queries.apply(Select.of(
                        values, List.of(new NamedTable(name, null, null, name.position())), null, name.position())));
    }

    private static StatementPlan copyTo(Copy node, StatementPlan source) {
        return new CopyToPlan(
                source,
                node.file(),
                new CopyOptions(
                        node, source.columns().stream().map(ResultColumn::label).toList()));
    }

    private static RowExpr filter(@Nullable Expression where, TableDef table, BindContext context) {
        if (where == null) {
            return RowExpr.TRUE;
        }
        Expr condition =
                new ExpressionBinder(context, RowScope.of(table), "COPY FROM WHERE conditions").bindCondition(where);
        if (Exprs.contains(
                condition,
                part -> part instanceof ColumnRef column
                        && table.columns().get(column.index()).isGenerated())) {
            throw StatementErrors.unsupported("a generated column in a COPY FROM WHERE condition", where);
        }
        return new RowExpr(condition);
    }
}
