package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.DeletePlan;
import org.tarndb.planner.exec.modify.InsertPlan;
import org.tarndb.planner.exec.modify.InsertValuesPlan;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableDefaults;
import org.tarndb.planner.exec.modify.UpdatePlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;

/** The planner for INSERT, UPDATE and DELETE. It expresses the affected rows and their new values as a query. */
public final class DmlPlanner {
    private final QueryPlanner planner;
    private final BindContext context;

    public DmlPlanner(QueryPlanner planner) {
        this.planner = planner;
        this.context = planner.context();
    }

    public DmlPlan plan(Statement statement) {
        if (statement instanceof Insert insert) {
            return insert(insert);
        }
        if (statement instanceof Update update) {
            return update(update);
        }
        if (statement instanceof Delete delete) {
            TableDef table = context.names().requireWritable(delete.table());
            Select rows = select(delete.table(), delete.alias(), List.of(), delete.using(), delete.where());
            return new DeletePlan(
                    table, planner.plan(rows).plan(), context.parameters().toList());
        }
        throw StatementErrors.unsupported("this statement", statement);
    }

    private DmlPlan insert(Insert node) {
        TableDef table = context.names().requireWritable(node.table());
        Query source = node.source() != null
                ? node.source()
                : new Values(List.of(new RowConstructor(List.of(), node.position())), node.position());
        int[] ordinals = node.columns().isEmpty()
                ? IntStream.range(0, node.source() == null ? 0 : table.columns().size())
                        .toArray()
                : ordinals(node.columns(), table);
        List<ColumnDef> columns =
                Arrays.stream(ordinals).mapToObj(table.columns()::get).toList();
        BitSet assigned = new BitSet();
        Arrays.stream(ordinals).forEach(assigned::set);
        RowAssembler assembler = new RowAssembler(table);
        TableDefaults defaults = new TableDefaults(assembler, assigned, column -> DefaultBinder.bind(column, context));
        if (source instanceof Values values) {
            List<List<Expr>> rows =
                    values.rows().stream().map(row -> bindRow(row, columns)).toList();
            if (rows.stream()
                    .flatMap(List::stream)
                    .noneMatch(value -> Exprs.contains(value, Subquery.class::isInstance))) {
                return new InsertValuesPlan(
                        assembler,
                        rows,
                        ordinals,
                        defaults,
                        context.parameters().toList());
            }
        }
        PlannedQuery planned = planner.plan(source, new ArrayList<>(columns));
        checkWidth(planned.columns().size(), columns.size(), node);
        return new InsertPlan(
                assembler,
                planned.plan(),
                ordinals,
                defaults,
                context.parameters().toList());
    }

    private List<Expr> bindRow(RowConstructor row, List<ColumnDef> columns) {
        checkWidth(row.values().size(), columns.size(), row);
        ExpressionBinder binder = planner.binder(new RowScope(), "VALUES");
        return IntStream.range(0, columns.size())
                .mapToObj(i -> binder.bindAssigned(row.values().get(i), columns.get(i)))
                .toList();
    }

    private static void checkWidth(int values, int columns, Node node) {
        if (values != columns) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "number of columns (" + columns + ") does not match number of values (" + values + ")");
        }
    }

    private DmlPlan update(Update node) {
        TableDef table = context.names().requireWritable(node.table());
        int[] ordinals = ordinals(
                node.assignments().stream()
                        .flatMap(assignment -> assignment.columns().stream())
                        .toList(),
                table);
        List<@Nullable ColumnDef> targets = new ArrayList<>(Collections.nCopies(2, null));
        Arrays.stream(ordinals).forEach(ordinal -> targets.add(table.columns().get(ordinal)));
        List<Expression> values = node.assignments().stream()
                .flatMap(assignment -> values(assignment).stream())
                .toList();
        Plan source = planner.plan(select(node.table(), node.alias(), values, node.from(), node.where()), targets)
                .plan();
        return new UpdatePlan(
                new RowAssembler(table), source, ordinals, context.parameters().toList());
    }

    private static List<Expression> values(Assignment assignment) {
        Position position = assignment.position();
        if (assignment.columns().size() > 1 && assignment.value() instanceof ScalarSubquery query) {
            TableReference row = new DerivedTable(
                    false,
                    query.query(),
                    new TableAlias(new Identifier("row", true, position), assignment.columns(), position),
                    position);
            return assignment.columns().stream()
                    .<Expression>map(column -> new ScalarSubquery(
                            select(
                                    List.of(new ColumnReference(QualifiedName.of(column), position)),
                                    List.of(row),
                                    null,
                                    position),
                            position))
                    .toList();
        }
        List<Expression> values =
                assignment.value() instanceof RowConstructor row ? row.values() : List.of(assignment.value());
        checkWidth(values.size(), assignment.columns().size(), assignment);
        return values;
    }

    /** Builds the query for the encoded key and row of each target row, followed by {@code values}. */
    private static Select select(
            QualifiedName table,
            @Nullable Identifier alias,
            List<Expression> values,
            List<TableReference> others,
            @Nullable Expression where) {
        Position position = table.position();
        Identifier name = alias == null ? table.last() : alias;
        List<Expression> items = new ArrayList<>(List.of(HiddenColumns.key(name), HiddenColumns.row(name)));
        items.addAll(values);
        List<TableReference> from = new ArrayList<>(others);
        from.add(
                0,
                new NamedTable(
                        table, null, alias == null ? null : new TableAlias(alias, List.of(), position), position));
        return select(items, from, where, position);
    }

    private static Select select(
            List<Expression> values, List<TableReference> from, @Nullable Expression where, Position position) {
        List<SelectItem> items = values.stream()
                .<SelectItem>map(value -> new SelectItem.SelectExpression(value, null, position))
                .toList();
        return new Select(false, List.of(), items, from, where, null, null, List.of(), null, position);
    }

    private static int[] ordinals(List<Identifier> columns, TableDef table) {
        Set<String> seen = new HashSet<>();
        for (Identifier column : columns) {
            if (!seen.add(column.text())) {
                throw errorAt(column, ErrorCode.DUPLICATE_COLUMN, "column \"" + column + "\" specified more than once");
            }
        }
        return columns.stream()
                .mapToInt(column -> NameResolver.requireColumn(table, column))
                .toArray();
    }
}
