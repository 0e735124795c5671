package org.tarndb.parser.print;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.GroupingElement;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.NamedTable.AsOf;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.CommonTable;
import org.tarndb.parser.ast.query.QueryExpression.RowLimit;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.QueryVisitor;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.Select.NamedWindow;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.query.TableReferenceVisitor;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.type.TypeName;

/** Printer for queries and FROM items. */
final class QueryPrinter implements QueryVisitor<SqlBuffer>, TableReferenceVisitor<SqlBuffer> {

    private static final int UNION = 1;
    private static final int INTERSECT = 2;
    private static final int PRIMARY = 3;

    private final SqlBuffer out;

    QueryPrinter(SqlBuffer out) {
        this.out = out;
    }

    @Override
    public SqlBuffer visitQueryExpression(QueryExpression node) {
        if (node.with() != null) {
            with(node.with());
        }
        operand(node.body(), UNION);
        out.orderBy(" ORDER BY ", node.orderBy());
        if (node.limit() != null) {
            limit(node.limit());
        }
        node.locks().forEach(this::lock);
        return out;
    }

    @Override
    public SqlBuffer visitModifyingQuery(ModifyingQuery node) {
        return out.statement(node.toStatement());
    }

    private void commonTable(CommonTable table) {
        out.name(table.name())
                .names(table.columns())
                .add(" AS ")
                .addIf(Boolean.FALSE.equals(table.materialized()), "NOT ")
                .addIf(table.materialized() != null, "MATERIALIZED ")
                .subquery(table.query());
    }

    private void limit(RowLimit limit) {
        if (limit.withTies() && limit.count() != null) {
            if (limit.offset() != null) {
                out.add(" OFFSET ").value(limit.offset()).add(" ROWS");
            }
            out.add(" FETCH FIRST ").value(limit.count()).add(" ROWS WITH TIES");
            return;
        }
        if (limit.count() instanceof NullLiteral) {
            out.add(" LIMIT ALL");
        } else if (limit.count() != null) {
            out.add(" LIMIT ").value(limit.count());
        }
        if (limit.offset() != null) {
            out.add(" OFFSET ").value(limit.offset());
        }
    }

    private void lock(LockClause lock) {
        out.add(" FOR " + lock.strength()).clause(" OF ", lock.tables(), out::name);
        switch (lock.policy()) {
            case UNSPECIFIED -> {}
            case NOWAIT -> out.add(" NOWAIT");
            case SKIP_LOCKED -> out.add(" SKIP LOCKED");
            case WAIT -> {
                out.add(" WAIT ");
                if (lock.waitSeconds() != null) {
                    out.value(lock.waitSeconds());
                }
            }
        }
    }

    /** Iterates over the left operands, because recursion could overflow the stack on a long chain. */
    @Override
    public SqlBuffer visitSetOperation(SetOperation node) {
        int precedence = precedence(node);
        Deque<SetOperation> chain = new ArrayDeque<>();
        Query first = node;
        while (first instanceof SetOperation operation && precedence(operation) == precedence) {
            chain.push(operation);
            first = operation.left();
        }
        operand(first, precedence + 1);
        for (SetOperation operation : chain) {
            out.add(" " + operation.operator()).addIf(operation.all(), " ALL").add(" ");
            operand(operation.right(), precedence + 1);
        }
        return out;
    }

    private static int precedence(Query query) {
        if (query instanceof SetOperation operation) {
            return operation.operator() == SetOperation.Operator.INTERSECT ? INTERSECT : UNION;
        }
        return query instanceof QueryExpression ? 0 : PRIMARY;
    }

    private void operand(Query query, int precedence) {
        if (precedence(query) >= precedence) {
            out.query(query);
        } else {
            out.subquery(query);
        }
    }

    @Override
    public SqlBuffer visitValues(Values node) {
        return out.add("VALUES ").list(node.rows(), row -> out.values(row.values()));
    }

    @Override
    public SqlBuffer visitSelect(Select node) {
        out.add(node.distinct() ? "SELECT DISTINCT" : "SELECT")
                .clause(" DISTINCT ON (", node.distinctOn(), out::expression)
                .addIf(!node.distinctOn().isEmpty(), ")")
                .selectItems(" ", node.items())
                .clause(" FROM ", node.from(), out::table)
                .clause(" WHERE ", node.where());
        if (node.groupBy() != null) {
            out.add(node.groupBy().distinct() ? " GROUP BY DISTINCT " : " GROUP BY ")
                    .list(node.groupBy().elements(), this::grouping);
        }
        return out.clause(" HAVING ", node.having())
                .clause(" WINDOW ", node.windows(), this::namedWindow)
                .clause(" QUALIFY ", node.qualify());
    }

    private void namedWindow(NamedWindow window) {
        ExpressionPrinter.windowSpecification(out.name(window.name()).add(" AS "), window.specification());
    }

    SqlBuffer selectItem(SelectItem item) {
        if (item instanceof SelectItem.SelectExpression column) {
            out.expression(column.expression());
            return column.alias() == null ? out : out.add(" AS ").name(column.alias());
        }
        SelectItem.AllColumns all = (SelectItem.AllColumns) item;
        return all.qualifier() == null
                ? out.add("*")
                : out.name(all.qualifier()).add(".*");
    }

    private void grouping(GroupingElement element) {
        if (element instanceof GroupingElement.GroupingSet set) {
            groupingSet(set);
        } else if (element instanceof GroupingElement.Rollup rollup) {
            out.add("ROLLUP (").list(rollup.sets(), this::groupingSet).add(")");
        } else if (element instanceof GroupingElement.Cube cube) {
            out.add("CUBE (").list(cube.sets(), this::groupingSet).add(")");
        } else if (element instanceof GroupingElement.GroupingSets sets) {
            out.add("GROUPING SETS (").list(sets.elements(), this::grouping).add(")");
        }
    }

    private void groupingSet(GroupingElement.GroupingSet set) {
        List<Expression> expressions = set.expressions();
        if (expressions.size() == 1) {
            out.expression(expressions.get(0));
        } else {
            out.add("(").list(expressions, out::expression).add(")");
        }
    }

    SqlBuffer sortItem(SortItem item) {
        return out.expression(item.expression())
                .addIf(item.descending(), " DESC")
                .addIf(item.nullOrder() != NullOrder.UNSPECIFIED, " NULLS " + item.nullOrder());
    }

    @Override
    public SqlBuffer visitNamedTable(NamedTable node) {
        out.addIf(node.only(), "ONLY ").name(node.name());
        if (node.asOf() instanceof AsOf.SystemTime time) {
            out.add(" FOR SYSTEM_TIME AS OF ").value(time.time());
        } else if (node.asOf() instanceof AsOf.AtCsn csn) {
            out.add(" AS OF CSN ").value(csn.csn());
        }
        return alias(node.alias());
    }

    @Override
    public SqlBuffer visitDerivedTable(DerivedTable node) {
        out.addIf(node.lateral(), "LATERAL ")
                .addIf(node.join() != null, DerivedTable.MARK)
                .subquery(node.query());
        return alias(node.alias());
    }

    @Override
    public SqlBuffer visitJsonTable(JsonTable node) {
        new JsonPrinter(out).table(node);
        return alias(node.alias());
    }

    @Override
    public SqlBuffer visitTableFunction(TableFunction node) {
        out.addIf(node.lateral(), "LATERAL ");
        Expression value = node.expression();
        if (value != null) {
            out.expression(value);
        } else if (node.rowsFrom().isEmpty()) {
            call(node);
        } else {
            out.add("ROWS FROM (")
                    .list(node.rowsFrom(), item -> {
                        call(item);
                        columnDefinitions(item, false);
                    })
                    .add(")");
        }
        out.addIf(node.withOrdinality(), " WITH ORDINALITY");
        return node.columnTypes().isEmpty() ? alias(node.alias()) : columnDefinitions(node, true);
    }

    private void call(TableFunction node) {
        out.function(node.name())
                .add("(")
                .list(node.arguments(), out::expression)
                .add(")");
    }

    private SqlBuffer columnDefinitions(TableFunction node, boolean named) {
        TableAlias alias = node.alias();
        if (alias == null) {
            return out;
        }
        Iterator<TypeName> types = node.columnTypes().iterator();
        return (named ? out.add(" AS ").name(alias.name()) : out.add(" AS"))
                .clause(
                        " (",
                        alias.columns(),
                        column -> out.name(column).add(" ").type(types.next()))
                .add(")");
    }

    private SqlBuffer alias(@Nullable TableAlias alias) {
        if (alias == null) {
            return out;
        }
        out.add(" AS ").addIf(alias.written() == 0, TableAlias.MARK).name(alias.name());
        for (int i = 0; i < alias.columns().size(); i++) {
            out.add(i == 0 ? " (" : ", ")
                    .addIf(Math.max(1, alias.written()) == i + 1, TableAlias.MARK)
                    .name(alias.columns().get(i));
        }
        return out.addIf(!alias.columns().isEmpty(), ")");
    }

    /** Iterates over the left operands, because recursion could overflow the stack on a long chain. */
    @Override
    public SqlBuffer visitJoin(Join node) {
        Deque<Join> chain = new ArrayDeque<>();
        TableReference first = node;
        while (first instanceof Join join) {
            chain.push(join);
            first = join.left();
        }
        out.table(first);
        chain.forEach(this::join);
        return out;
    }

    private void join(Join join) {
        out.add(join.natural() ? " NATURAL " : " ");
        out.addIf(join.type() != Join.Type.INNER, join.type() + " ").add("JOIN ");
        if (join.right() instanceof Join) {
            out.add("(").table(join.right()).add(")");
        } else {
            out.table(join.right());
        }
        out.clause(" ON ", join.on()).addIf(!join.using().isEmpty(), " USING").names(join.using());
    }

    SqlBuffer with(With with) {
        return out.add(with.recursive() ? "WITH RECURSIVE " : "WITH ")
                .list(with.tables(), this::commonTable)
                .add(" ");
    }
}
