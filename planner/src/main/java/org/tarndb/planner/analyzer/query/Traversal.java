package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.CommonTable;
import org.tarndb.parser.ast.query.QueryExpression.Cycle;
import org.tarndb.parser.ast.query.QueryExpression.Search;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/**
 * The columns that SEARCH and CYCLE add to a recursive query. The recursive term carries the values of the previous row
 * along, and a projection over each term computes the new values from them.
 */
final class Traversal {
    private final CommonTable node;
    private final Environment environment;
    private final BindContext context;
    private final Query recursiveTerm;
    private final List<ResultColumn> declared;
    private final List<ResultColumn> columns = new ArrayList<>();
    private final List<OutputColumn> searchKey;
    private final List<OutputColumn> cycleKey;
    /** The marks of a row with and without a cycle. */
    private List<Expr> marks = List.of(Literal.TRUE, Literal.FALSE);

    Traversal(CommonTable node, SetOperation union, List<ResultColumn> declared, Environment environment) {
        this.node = node;
        this.environment = environment;
        this.context = environment.context();
        this.declared = declared;
        this.recursiveTerm = bodyOf(union.right());
        if (bodyOf(union.left()) instanceof SetOperation || !(recursiveTerm instanceof Select)) {
            throw errorAt(
                    node,
                    recursiveTerm instanceof Select ? ErrorCode.FEATURE_NOT_SUPPORTED : ErrorCode.SYNTAX_ERROR,
                    "with a SEARCH or CYCLE clause, each side of the UNION must be a SELECT");
        }
        Search search = node.search();
        this.searchKey = search == null ? List.of() : key("search", search.columns());
        if (search != null) {
            add(
                    search.sequence(),
                    search.depthFirst()
                            ? SqlType.array(RowScope.rowOf(searchKey).type())
                            : withDepth(new Literal(SqlType.BIGINT, 0L)).type());
        }
        Cycle cycle = node.cycle();
        this.cycleKey = cycle == null ? List.of() : key("cycle", cycle.columns());
        if (cycle != null) {
            if (!cycle.values().isEmpty()) {
                marks = context.coercer()
                        .unify(
                                "CYCLE",
                                environment.binder(new RowScope(), "CYCLE").bindOperands(cycle.values()));
            }
            SqlType type = context.coercer().comparable(marks.get(0), cycle).type();
            add(cycle.mark(), context.names().catalog().collation().passTo(type));
            add(cycle.path(), SqlType.array(RowScope.rowOf(cycleKey).type()));
        }
    }

    private static Query bodyOf(Query query) {
        return query instanceof QueryExpression clauses ? bodyOf(clauses.body()) : query;
    }

    private List<OutputColumn> key(String clause, List<Identifier> names) {
        List<OutputColumn> key = new ArrayList<>();
        for (Identifier name : names) {
            OutputColumn column = RowScope.find(OutputColumn.references(declared, 0), name);
            if (column == null) {
                throw errorAt(
                        name,
                        ErrorCode.SYNTAX_ERROR,
                        clause + " column \"" + name + "\" not in WITH query column list");
            }
            if (Lists.anyMatch(key, other -> other.label().equals(name.text()))) {
                throw errorAt(
                        name, ErrorCode.DUPLICATE_COLUMN, clause + " column \"" + name + "\" specified more than once");
            }
            key.add(OutputColumn.of(
                    name.text(),
                    context.coercer().coerce(column.expr(), column.expr().type().orderType())));
        }
        return key;
    }

    private void add(Identifier name, SqlType type) {
        if (Lists.anyMatch(
                Lists.concat(declared, columns), column -> column.label().equals(name.text()))) {
            throw errorAt(
                    name,
                    ErrorCode.SYNTAX_ERROR,
                    "column name \"" + name + "\" already used in WITH query column list");
        }
        columns.add(ResultColumn.of(name.text(), type));
    }

    /** Returns the added columns. */
    List<ResultColumn> columns() {
        return columns;
    }

    /** Returns the values that the non-recursive term carries. */
    List<OutputColumn> placeholders() {
        return Lists.map(columns, column -> OutputColumn.of(column.label(), Literal.ofNull(column.type())));
    }

    /** Appends the previous row's values to the outputs of a SELECT if it is the recursive term. */
    @SuppressWarnings("ReferenceEquality")
    List<OutputColumn> carry(Select select, RowScope from, NamedTable selfReference, List<OutputColumn> outputs) {
        if (select != recursiveTerm) {
            return outputs;
        }
        List<OutputColumn> previous = from.lastColumns(selfReference, columns.size());
        if (previous.isEmpty()) {
            throw errorAt(
                    selfReference,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "with a SEARCH or CYCLE clause, the recursive reference must be at the top level of its SELECT");
        }
        if (select.distinct() || select.groupBy() != null) {
            throw StatementErrors.unsupported(
                    "SEARCH or CYCLE with DISTINCT or GROUP BY in the recursive term", select);
        }
        return Lists.concat(outputs, previous);
    }

    /** Computes the added columns of both terms. The recursive term omits the successors of a marked row. */
    List<RelNode> apply(RelNode seed, RelNode step) {
        Subqueries subqueries = environment.subqueries();
        List<Expr> row = OutputColumn.exprs(OutputColumn.references(Lists.concat(declared, columns), 0));
        RelNode continued = cycleKey.isEmpty()
                ? step
                : subqueries.filter(step, context.call("<>", List.of(row.get(row.size() - 2), marks.get(0))));
        return List.of(subqueries.project(seed, next(row, true)), subqueries.project(continued, next(row, false)));
    }

    private List<Expr> next(List<Expr> row, boolean isSeed) {
        List<Expr> next = new ArrayList<>(row.subList(0, declared.size()));
        Search search = node.search();
        if (search != null) {
            Expr sequence = row.get(declared.size());
            next.add(
                    search.depthFirst()
                            ? append(sequence, searchKey)
                            : withDepth(
                                    isSeed
                                            ? new Literal(SqlType.BIGINT, 0L)
                                            : context.call(
                                                    "+",
                                                    List.of(
                                                            new RowField(sequence, 0),
                                                            new Literal(SqlType.BIGINT, 1L)))));
        }
        if (!cycleKey.isEmpty()) {
            Expr path = row.get(row.size() - 1);
            Expr visited = context.call("@>", List.of(path, append(Literal.ofNull(path.type()), cycleKey)));
            next.add(new Case(
                    List.of(new Case.When(visited, marks.get(0))),
                    marks.get(1),
                    row.get(next.size()).type()));
            next.add(append(path, cycleKey));
        }
        return context.coercer().coerce(next, Lists.map(row, Expr::type));
    }

    private Expr append(Expr path, List<OutputColumn> key) {
        return context.call("array_append", List.of(path, RowScope.rowOf(key)));
    }

    private Expr withDepth(Expr depth) {
        return RowScope.rowOf(Lists.concat(List.of(OutputColumn.of("*DEPTH*", depth)), searchKey));
    }
}
