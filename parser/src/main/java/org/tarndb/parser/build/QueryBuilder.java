package org.tarndb.parser.build;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.query.GroupingElement;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.CommonTable;
import org.tarndb.parser.ast.query.QueryExpression.RowLimit;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.Select.GroupBy;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParser.CommonTableContext;
import org.tarndb.parser.grammar.TarnParser.CycleClauseContext;
import org.tarndb.parser.grammar.TarnParser.DataStatementContext;
import org.tarndb.parser.grammar.TarnParser.DistinctOnContext;
import org.tarndb.parser.grammar.TarnParser.ExpressionContext;
import org.tarndb.parser.grammar.TarnParser.FetchContext;
import org.tarndb.parser.grammar.TarnParser.GroupByContext;
import org.tarndb.parser.grammar.TarnParser.GroupingElementContext;
import org.tarndb.parser.grammar.TarnParser.GroupingSetContext;
import org.tarndb.parser.grammar.TarnParser.LockClauseContext;
import org.tarndb.parser.grammar.TarnParser.LockWaitContext;
import org.tarndb.parser.grammar.TarnParser.OrderByContext;
import org.tarndb.parser.grammar.TarnParser.OrderedQueryContext;
import org.tarndb.parser.grammar.TarnParser.ParenthesizedContext;
import org.tarndb.parser.grammar.TarnParser.QueryBodyContext;
import org.tarndb.parser.grammar.TarnParser.QueryContext;
import org.tarndb.parser.grammar.TarnParser.QueryPrimaryContext;
import org.tarndb.parser.grammar.TarnParser.QueryTermContext;
import org.tarndb.parser.grammar.TarnParser.RowLimitContext;
import org.tarndb.parser.grammar.TarnParser.SearchClauseContext;
import org.tarndb.parser.grammar.TarnParser.SelectContext;
import org.tarndb.parser.grammar.TarnParser.SelectItemContext;
import org.tarndb.parser.grammar.TarnParser.SetQuantifierContext;
import org.tarndb.parser.grammar.TarnParser.SortItemContext;
import org.tarndb.parser.grammar.TarnParser.SubqueryContext;
import org.tarndb.parser.grammar.TarnParser.ValuesContext;
import org.tarndb.parser.grammar.TarnParser.ValuesRowContext;
import org.tarndb.parser.grammar.TarnParser.WithContext;

/** Builder for queries and their clauses, except FROM. */
final class QueryBuilder {
    /** The non-reserved words that are a column alias only after AS. */
    private static final Set<Integer> LABELS_WITH_AS = Set.of(
            TarnLexer.CHAR,
            TarnLexer.CHARACTER,
            TarnLexer.DAY,
            TarnLexer.FILTER,
            TarnLexer.HOUR,
            TarnLexer.MINUTE,
            TarnLexer.MONTH,
            TarnLexer.OVER,
            TarnLexer.PRECISION,
            TarnLexer.SECOND,
            TarnLexer.VARYING,
            TarnLexer.WITHIN,
            TarnLexer.WITHOUT,
            TarnLexer.YEAR);

    private final AstBuilder builders;

    QueryBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Query query(QueryContext context) {
        return query(context.with(), context.orderedQuery(), false);
    }

    /** Builds the source of an INSERT. DEFAULT is allowed if the source is a single VALUES list. */
    Query insertSource(QueryContext context) {
        return query(context.with(), context.orderedQuery(), true);
    }

    Query subquery(SubqueryContext context) {
        return query(context.query());
    }

    Query query(@Nullable WithContext with, OrderedQueryContext context, boolean defaultAllowed) {
        Query body = body(context.queryBody(), defaultAllowed);
        boolean plain = with == null
                && context.orderBy() == null
                && context.rowLimit() == null
                && context.lockClause().isEmpty();
        if (plain) {
            return body;
        }
        QueryExpression outer = new QueryExpression(
                with == null ? null : with(with),
                body,
                orderBy(context.orderBy()),
                context.rowLimit() == null ? null : limit(context.rowLimit()),
                AstBuilder.each(context.lockClause(), this::lock),
                builders.source.position(with == null ? context : with));
        return body instanceof QueryExpression inner ? merge(inner, outer) : outer;
    }

    /** Combines the clauses inside and outside parentheses. As in PostgreSQL, each may appear only once. */
    private static QueryExpression merge(QueryExpression inner, QueryExpression outer) {
        if (!inner.orderBy().isEmpty() && !outer.orderBy().isEmpty()) {
            throw repeated("ORDER BY", outer.orderBy().get(0));
        }
        return new QueryExpression(
                either(inner.with(), outer.with(), "WITH"),
                inner.body(),
                outer.orderBy().isEmpty() ? inner.orderBy() : outer.orderBy(),
                merge(inner.limit(), outer.limit()),
                Stream.concat(inner.locks().stream(), outer.locks().stream()).toList(),
                outer.position());
    }

    private static @Nullable RowLimit merge(@Nullable RowLimit inner, @Nullable RowLimit outer) {
        if (inner == null || outer == null) {
            return inner == null ? outer : inner;
        }
        return new RowLimit(
                either(inner.offset(), outer.offset(), "OFFSET"),
                either(inner.count(), outer.count(), "LIMIT"),
                outer.withTies(), // PostgreSQL also discards an inner WITH TIES.
                inner.position());
    }

    private static <T extends Node> @Nullable T either(@Nullable T inner, @Nullable T outer, String keyword) {
        if (inner != null && outer != null) {
            throw repeated(keyword, outer);
        }
        return outer == null ? inner : outer;
    }

    private static ParseException repeated(String keyword, Node node) {
        return new ParseException(node.position(), "multiple " + keyword + " clauses not allowed", null);
    }

    With with(WithContext context) {
        List<CommonTable> tables = AstBuilder.each(context.commonTable(), this::commonTable);
        return new With(context.RECURSIVE() != null, tables, builders.source.position(context));
    }

    private CommonTable commonTable(CommonTableContext context) {
        return new CommonTable(
                builders.names.identifier(context.identifier()),
                builders.names.list(context.identifierList()),
                context.MATERIALIZED() == null ? null : context.NOT() == null,
                context.orderedQuery() == null
                        ? modifyingQuery(context)
                        : query(context.with(), context.orderedQuery(), false),
                context.searchClause() == null ? null : search(context.searchClause()),
                context.cycleClause() == null ? null : cycle(context.cycleClause()),
                builders.source.position(context));
    }

    private QueryExpression.Search search(SearchClauseContext context) {
        List<Identifier> names = AstBuilder.each(context.identifier(), builders.names::identifier);
        int count = names.size() - 1;
        return new QueryExpression.Search(
                context.DEPTH() != null, names.subList(0, count), names.get(count), builders.source.position(context));
    }

    private QueryExpression.Cycle cycle(CycleClauseContext context) {
        List<Identifier> names = AstBuilder.each(context.identifier(), builders.names::identifier);
        int count = names.size() - 2;
        List<Expression> values = AstBuilder.each(context.expression(), builders.expressions::expression);
        if (!values.stream()
                .allMatch(value -> (value instanceof Cast cast ? cast.operand() : value) instanceof Literal)) {
            throw builders.source.error(context, "the values of a cycle mark must be constants", null);
        }
        return new QueryExpression.Cycle(
                names.subList(0, count),
                names.get(count),
                values,
                names.get(count + 1),
                builders.source.position(context));
    }

    private Query modifyingQuery(CommonTableContext context) {
        if (!(context.getParent().getParent() instanceof DataStatementContext)) {
            throw builders.source.unsupported(context, "a data-modifying statement in a nested WITH clause");
        }
        DmlStatement statement = (DmlStatement)
                context.getChild(context.children.indexOf(context.RPAREN()) - 1).accept(builders.statements);
        return new ModifyingQuery(
                context.with() == null ? null : with(context.with()), statement, statement.position());
    }

    private Query body(QueryBodyContext context, boolean defaultAllowed) {
        return context.getChildCount() == 1
                ? term(context.queryTerm(0), defaultAllowed)
                : chain(context, term -> term((QueryTermContext) term, false));
    }

    private Query term(QueryTermContext context, boolean defaultAllowed) {
        return context.getChildCount() == 1
                ? primary(context.queryPrimary(0), defaultAllowed)
                : chain(context, primary -> primary((QueryPrimaryContext) primary, false));
    }

    private interface Operand {
        Query build(ParseTree context);
    }

    /** Builds a left-deep tree from operands separated by set operators, each with an optional ALL or DISTINCT. */
    private Query chain(ParserRuleContext context, Operand operand) {
        Query left = operand.build(context.getChild(0));
        builders.expressions.checkChain(context, context.getChildCount() / 2);
        int next = 1;
        while (next < context.getChildCount()) {
            String operator = context.getChild(next++).getText();
            boolean all = false;
            if (context.getChild(next) instanceof SetQuantifierContext quantifier) {
                all = quantifier.ALL() != null;
                next++;
            }
            left = new SetOperation(
                    operator(operator), all, left, operand.build(context.getChild(next++)), left.position());
        }
        return left;
    }

    private static SetOperation.Operator operator(String word) {
        return SetOperation.Operator.valueOf(word.toUpperCase(Locale.ROOT));
    }

    private Query primary(QueryPrimaryContext context, boolean defaultAllowed) {
        if (context.select() != null) {
            requireTopLevel(context.select().into());
            return select(context.select());
        }
        if (context.values() != null) {
            return values(context.values(), defaultAllowed);
        }
        return context.subquery() != null
                ? subquery(context.subquery())
                : Select.allFrom(new NamedTable(
                        builders.names.qualified(context.qualifiedName()),
                        context.ONLY() != null,
                        null,
                        null,
                        builders.source.position(context)));
    }

    /** Returns the INTO clause of the first SELECT of a query, or null. */
    static TarnParser.@Nullable IntoContext into(OrderedQueryContext context) {
        QueryPrimaryContext first = context.queryBody().queryTerm(0).queryPrimary(0);
        if (first.subquery() != null) {
            return into(first.subquery().query().orderedQuery());
        }
        return first.select() == null ? null : first.select().into();
    }

    private void requireTopLevel(TarnParser.@Nullable IntoContext into) {
        if (into == null) {
            return;
        }
        ParserRuleContext parent = into;
        while (parent != null && !(parent instanceof DataStatementContext)) {
            parent = parent.getParent();
        }
        if (!(parent instanceof DataStatementContext statement)
                || statement.getParent() instanceof TarnParser.AtomicStatementContext
                || statement.orderedQuery() == null
                || into(statement.orderedQuery()) != into) {
            throw builders.source.error(into, "SELECT ... INTO is not allowed here", null);
        }
        if (statement.getParent() instanceof TarnParser.PrepareContext) {
            throw builders.source.unsupported(into, "SELECT INTO in PREPARE");
        }
    }

    private Query values(ValuesContext context, boolean defaultAllowed) {
        List<RowConstructor> rows = AstBuilder.each(context.valuesRow(), row -> row(row, defaultAllowed));
        return new Values(rows, builders.source.position(context));
    }

    private RowConstructor row(ValuesRowContext context, boolean defaultAllowed) {
        List<Expression> values = context.subquery() == null
                ? AstBuilder.each(context.assignable(), builders.expressions::assignable)
                : List.of(builders.primaries.visitSubquery(context.subquery()));
        for (Expression value : values) {
            if (value instanceof DefaultValue && !defaultAllowed) {
                throw new ParseException(
                        value.position(),
                        "DEFAULT is not allowed in this context",
                        "Use DEFAULT in INSERT ... VALUES or UPDATE ... SET.");
            }
        }
        return new RowConstructor(values, builders.source.position(context));
    }

    List<SortItem> orderBy(@Nullable OrderByContext context) {
        return context == null ? List.of() : sortItems(context.sortItem());
    }

    List<SortItem> sortItems(List<SortItemContext> contexts) {
        return AstBuilder.each(contexts, this::sortItem);
    }

    private SortItem sortItem(SortItemContext context) {
        NullOrder nulls = NullOrder.UNSPECIFIED;
        if (context.NULLS() != null) {
            nulls = context.FIRST() != null ? NullOrder.FIRST : NullOrder.LAST;
        }
        return new SortItem(
                builders.expressions.expression(context.expression()),
                context.DESC() != null || context.GREATER() != null,
                nulls,
                builders.source.position(context));
    }

    private RowLimit limit(RowLimitContext context) {
        FetchContext fetch = context.fetch();
        Expression count = context.ALL() != null
                ? new Literal.NullLiteral(builders.source.position(context))
                : builders.expressions.optional(context.limit);
        if (fetch != null) {
            // The count defaults to 1, as in FETCH FIRST ROW ONLY.
            count = fetch.count == null ? defaultFetchCount(fetch) : builders.expressions.value(fetch.count);
        }
        return new RowLimit(
                builders.expressions.optional(context.offset),
                count,
                fetch != null && fetch.TIES() != null,
                builders.source.position(context));
    }

    private Expression defaultFetchCount(ParserRuleContext context) {
        return new Literal.ExactNumber(BigDecimal.ONE, true, builders.source.position(context));
    }

    private LockClause lock(LockClauseContext context) {
        LockWaitContext wait = context.lockWait();
        return new LockClause(
                strength(context),
                builders.names.qualified(context.qualifiedName()),
                policy(wait),
                wait == null ? null : builders.expressions.optional(wait.value()),
                builders.source.position(context));
    }

    private static LockClause.Strength strength(LockClauseContext context) {
        if (context.UPDATE() != null) {
            return context.KEY() != null ? LockClause.Strength.NO_KEY_UPDATE : LockClause.Strength.UPDATE;
        }
        return context.KEY() != null ? LockClause.Strength.KEY_SHARE : LockClause.Strength.SHARE;
    }

    private static LockClause.WaitPolicy policy(@Nullable LockWaitContext context) {
        if (context == null) {
            return LockClause.WaitPolicy.UNSPECIFIED;
        }
        if (context.NOWAIT() != null) {
            return LockClause.WaitPolicy.NOWAIT;
        }
        return context.LOCKED() != null ? LockClause.WaitPolicy.SKIP_LOCKED : LockClause.WaitPolicy.WAIT;
    }

    private Select select(SelectContext context) {
        return new Select(
                isDistinct(context.setQuantifier()),
                distinctOn(context.distinctOn()),
                selectItems(context.selectItem()),
                builders.tables.tables(context.tableReference()),
                builders.expressions.optional(context.where),
                groupBy(context.groupBy()),
                builders.expressions.optional(context.having),
                AstBuilder.each(context.namedWindow(), builders.calls::namedWindow),
                builders.expressions.optional(context.qualify),
                builders.source.position(context));
    }

    private List<Expression> distinctOn(@Nullable DistinctOnContext context) {
        if (context == null) {
            return List.of();
        }
        return context.subquery() == null
                ? builders.expressions.list(context.expressionList())
                : List.of(builders.primaries.visitSubquery(context.subquery()));
    }

    private static boolean isDistinct(@Nullable SetQuantifierContext context) {
        return context != null && context.DISTINCT() != null;
    }

    List<SelectItem> selectItems(List<SelectItemContext> contexts) {
        return AstBuilder.each(contexts, this::selectItem);
    }

    private SelectItem selectItem(SelectItemContext context) {
        Position position = builders.source.position(context);
        if (context.STAR() != null) {
            return new SelectItem.AllColumns(null, position);
        }
        Expression expression = builders.expressions.expression(context.expression());
        if (context.bareLabel() != null
                && LABELS_WITH_AS.contains(context.getStop().getType())) {
            throw builders.source.error(
                    context.getStop(),
                    "syntax error at or near \"" + context.getStop().getText() + "\"",
                    "Write AS before this column alias.");
        }
        Identifier alias = context.getChildCount() == 1 ? null : builders.names.identifier(context.getStop());
        return expression instanceof WholeRow row
                ? new SelectItem.AllColumns(row.table(), position)
                : new SelectItem.SelectExpression(expression, alias, position);
    }

    private @Nullable GroupBy groupBy(@Nullable GroupByContext context) {
        return context == null
                ? null
                : new GroupBy(
                        isDistinct(context.setQuantifier()),
                        groupingElements(context.groupingElement()),
                        builders.source.position(context));
    }

    private List<GroupingElement> groupingElements(List<GroupingElementContext> contexts) {
        return AstBuilder.each(contexts, this::groupingElement);
    }

    private GroupingElement groupingElement(GroupingElementContext context) {
        Position position = builders.source.position(context);
        if (context.ROLLUP() != null) {
            return new GroupingElement.Rollup(groupingSets(context.groupingSet()), position);
        }
        if (context.CUBE() != null) {
            return new GroupingElement.Cube(groupingSets(context.groupingSet()), position);
        }
        return context.SETS() != null
                ? new GroupingElement.GroupingSets(groupingElements(context.groupingElement()), position)
                : groupingSet(context.expression(), position);
    }

    private List<GroupingElement.GroupingSet> groupingSets(List<GroupingSetContext> contexts) {
        return AstBuilder.each(
                contexts, groupingSet -> groupingSet(groupingSet.expression(), builders.source.position(groupingSet)));
    }

    /** Builds a grouping set. Unlike {@code ROW(a, b)}, {@code (a, b)} is a list of keys. */
    private GroupingElement.GroupingSet groupingSet(@Nullable ExpressionContext context, Position position) {
        List<Expression> keys = new ArrayList<>();
        if (context != null) {
            flatten(context, keys);
        }
        return new GroupingElement.GroupingSet(keys, position);
    }

    private void flatten(ExpressionContext context, List<Expression> keys) {
        ParseTree tree = context;
        while (tree.getChildCount() == 1) {
            tree = tree.getChild(0);
        }
        if (tree instanceof ParenthesizedContext list) {
            list.expressionList().expression().forEach(item -> flatten(item, keys));
        } else {
            keys.add(builders.expressions.expression(context));
        }
    }
}
