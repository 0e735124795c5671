package org.tarndb.parser.print;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.FunctionCall.NullTreatment;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.Window.WindowName;
import org.tarndb.parser.ast.expression.Window.WindowSpecification;
import org.tarndb.parser.ast.expression.WindowFrame;
import org.tarndb.parser.ast.expression.WindowFrame.FrameBound;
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
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.query.TableReferenceVisitor;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.ast.type.TypeName;

/**
 * The printer of syntax trees. It prints one line, which parses to the same tree. Not thread-safe, apart from the static
 * methods.
 *
 * <p>The planner has two subclasses. One prints references in place of names, for the catalog. The other prints
 * PostgreSQL's form, and uses the layout arguments that this class ignores.
 *
 * <p>An identifier is quoted only if {@link Identifier#quoted()} is true. Code that creates identifiers must set that
 * flag for names that need quotes.
 */
public class SqlPrinter implements QueryVisitor<SqlPrinter>, TableReferenceVisitor<SqlPrinter> {
    /** The indentation of a nested query. */
    public static final int STEP = 8;

    private static final int UNION = 1;
    private static final int INTERSECT = 2;
    private static final int PRIMARY = 3;

    protected StringBuilder text = new StringBuilder();

    @SuppressWarnings("this-escape")
    private final ExpressionPrinter expressions = new ExpressionPrinter(this);

    protected SqlPrinter() {}

    /** Returns a string literal with the given value. */
    public static String quoteLiteral(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /** Returns the SQL text of an expression, a type name, a query or a DML statement, without a semicolon. */
    public static String print(Node node) {
        return new SqlPrinter().node(node).toString();
    }

    /**
     * Returns the expressions, queries, types or FROM items of one kind in a tree, including its root and its subqueries. Each precedes
     * its operands, and may be repeated.
     */
    public static <T> List<T> find(Class<T> kind, Node root) {
        List<Node> nodes = new ArrayList<>();
        new SqlPrinter() {
            @Override
            public SqlPrinter expression(Expression node) {
                nodes.add(node);
                // The printer does not visit the inner links of a chain of operators.
                for (Expression link = node; link instanceof BinaryExpression binary; link = binary.left()) {
                    nodes.add(binary.left());
                }
                return super.expression(node);
            }

            @Override
            public SqlPrinter table(TableReference item) {
                nodes.add(item);
                return super.table(item);
            }

            @Override
            public SqlPrinter query(Query query) {
                nodes.add(query);
                return super.query(query);
            }

            @Override
            public SqlPrinter type(TypeName type) {
                nodes.add(type);
                return super.type(type);
            }
        }.node(root);
        List<T> found = new ArrayList<>();
        for (Node node : nodes) {
            if (kind.isInstance(node)) {
                found.add(kind.cast(node));
            }
        }
        return found;
    }

    protected final SqlPrinter node(Node root) {
        if (root instanceof Expression node) {
            return expression(node);
        } else if (root instanceof TypeName node) {
            return type(node);
        } else if (root instanceof Query node) {
            return query(node);
        } else if (root instanceof WithStatement node) {
            return with(node.with()).node(node.body());
        } else if (root instanceof DmlStatement node) {
            return new DmlPrinter(this).print(node);
        } else if (root instanceof OnlineDml node) {
            return node(node.body())
                    .add(node.online().nowait() ? " ONLINE NOWAIT" : " ONLINE")
                    .enclosed(
                            " WITH (",
                            node.online().options(),
                            option -> name(option.name()).add(" = ").value(option.value()));
        }
        throw new IllegalArgumentException("only queries and DML statements can be printed");
    }

    @Override
    public String toString() {
        return text.toString();
    }

    // Text and layout

    public final SqlPrinter add(String sql) {
        text.append(sql);
        return this;
    }

    public final SqlPrinter add(Runnable printer) {
        printer.run();
        return this;
    }

    public final SqlPrinter addIf(boolean condition, String sql) {
        return condition ? add(sql) : this;
    }

    public final SqlPrinter parenthesizeIf(boolean condition, Runnable printer) {
        return addIf(condition, "(").add(printer).addIf(condition, ")");
    }

    public final <T> SqlPrinter list(List<T> elements, String separator, Consumer<T> printer) {
        for (int i = 0; i < elements.size(); i++) {
            addIf(i > 0, separator);
            printer.accept(elements.get(i));
        }
        return this;
    }

    public final <T> SqlPrinter list(List<T> elements, Consumer<T> printer) {
        return list(elements, ", ", printer);
    }

    /** Appends the keywords and the list, or nothing if the list is empty. */
    public final <T> SqlPrinter clause(String keywords, List<T> elements, Consumer<T> printer) {
        return addIf(!elements.isEmpty(), keywords).list(elements, printer);
    }

    /** Appends a clause whose keywords open a parenthesis, and closes it. */
    public final <T> SqlPrinter enclosed(String keywords, List<T> elements, Consumer<T> printer) {
        return clause(keywords, elements, printer).addIf(!elements.isEmpty(), ")");
    }

    /** Appends the keywords and the expression, or nothing if the expression is null. */
    public final SqlPrinter clause(String keywords, @Nullable Expression expression) {
        return expression == null ? this : add(keywords).expression(expression);
    }

    /** Appends the first keywords of a query or statement, whose clauses are one {@link #STEP} deeper. */
    public SqlPrinter start(String keywords) {
        return add(keywords);
    }

    /** Appends keywords that may start a line, at some distance from the start of their query. */
    public SqlPrinter line(String keywords, int indent) {
        return add(keywords);
    }

    /** Appends keywords that may start a line. The indentation changes by {@code before} and {@code after}. */
    public SqlPrinter line(String keywords, int before, int after) {
        return add(keywords);
    }

    // Names and expressions

    public SqlPrinter name(Identifier name) {
        return add(name.quoted() ? Identifiers.alwaysQuote(name.text()) : name.text());
    }

    public final SqlPrinter name(QualifiedName name) {
        name.parts()
                .subList(0, name.parts().size() - 1)
                .forEach(part -> name(part).add("."));
        return add(name.signature() instanceof QualifiedName.RoutineId id ? id.toString() : "")
                .name(name.last());
    }

    protected SqlPrinter column(QualifiedName name) {
        return name(name);
    }

    protected SqlPrinter function(QualifiedName name) {
        return name(name);
    }

    protected SqlPrinter relation(QualifiedName name) {
        return name(name);
    }

    /** Appends the schema in {@code OPERATOR(schema.symbol)}. */
    protected SqlPrinter operatorSchema(String schema, String symbol) {
        return add(Identifiers.alwaysQuote(schema));
    }

    protected SqlPrinter literal(String value) {
        return add(quoteLiteral(value));
    }

    public SqlPrinter type(TypeName type) {
        return typeName(type)
                .addIf(type.interval() != null, " " + type.interval())
                .enclosed("(", type.modifiers(), modifier -> add(modifier.toString()))
                .addIf(type.array(), "[]")
                .collation(type.collation());
    }

    /** Appends a COLLATE clause, unless the name is null. */
    protected SqlPrinter collation(@Nullable QualifiedName name) {
        return name == null ? this : add(" COLLATE ").name(name);
    }

    /** Appends the name of a type without its modifiers. A built-in type has its standard spelling. */
    protected SqlPrinter typeName(TypeName type) {
        String standard = type.name().last().quoted() ? null : standardName(type);
        return standard == null ? name(type.name()) : add(standard);
    }

    private static @Nullable String standardName(TypeName type) {
        String name = type.name().toString();
        return switch (name) {
            case "bool" -> "BOOLEAN";
            case "int2" -> "SMALLINT";
            case "int4" -> "INTEGER";
            case "int8" -> "BIGINT";
            case "float4" -> "REAL";
            case "float8" -> "DOUBLE PRECISION";
            case "bit" -> type.modifiers().isEmpty() ? "\"bit\"" : "BIT"; // BIT means BIT(1).
            case "bpchar" -> type.modifiers().isEmpty() ? null : "CHAR";
            case "numeric", "varchar", "text", "date", "time", "timestamp", "timestamptz", "interval", "uuid" ->
                name.toUpperCase(Locale.ROOT);
            default -> null;
        };
    }

    public SqlPrinter expression(Expression expression) {
        return expression.accept(expressions);
    }

    /** Appends an expression, in parentheses if its precedence is lower than {@code precedence}. */
    final SqlPrinter expression(Expression expression, int precedence) {
        return Precedence.of(expression) >= precedence
                ? expression(expression)
                : add("(").expression(expression).add(")");
    }

    /** Appends an expression for the grammar's {@code value} rule, where predicates need parentheses. */
    final SqlPrinter value(Expression expression) {
        return expression(expression, Precedence.OTHER);
    }

    /** Appends the text that precedes a value of a row constructor, or that ends the row if there is no such value. */
    protected SqlPrinter delimiter(RowConstructor row, int index) {
        int size = row.values().size(); // Parentheses alone do not make a row of fewer than two values.
        return addIf(index == 0, size < 2 ? "ROW(" : "(").add(index == size ? ")" : index > 0 ? ", " : "");
    }

    /** Appends the brackets of a subscript or a slice. */
    public final SqlPrinter subscript(Expression step) {
        return step instanceof Slice slice
                ? add("[").clause("", slice.lower())
                        .add(":")
                        .clause("", slice.upper())
                        .add("]")
                : add("[").expression(((Subscript) step).index()).add("]");
    }

    /** Appends a row of VALUES. */
    public SqlPrinter values(List<Expression> row) {
        return add("(").list(row, this::expression).add(")");
    }

    /** Returns the column list of an INSERT, or of the INSERT action of a MERGE. */
    protected List<ColumnTarget> insertedColumns(Node insert, List<ColumnTarget> listed) {
        return listed;
    }

    // Windows and sort keys

    /** Appends the FILTER clause of a call and those that follow it. */
    public final SqlPrinter aggregateClauses(FunctionCall call) {
        if (call.filter() != null) {
            add(" FILTER (WHERE ").condition(call.filter()).add(")");
        }
        nullTreatment(call.nullTreatment());
        if (call.over() instanceof WindowName window) {
            return add(" OVER ").name(window.name());
        }
        return call.over() instanceof WindowSpecification window ? add(" OVER ").window(window) : this;
    }

    protected SqlPrinter nullTreatment(NullTreatment treatment) {
        return addIf(treatment != NullTreatment.UNSPECIFIED, " " + treatment + " NULLS");
    }

    private SqlPrinter window(WindowSpecification window) {
        int start = add("(").text.length();
        if (window.base() != null) {
            name(window.base());
        }
        partitionBy(text.length() > start ? " PARTITION BY " : "PARTITION BY ", window.partitionBy());
        orderBy(text.length() > start ? " ORDER BY " : "ORDER BY ", window.orderBy());
        WindowFrame frame = window.frame();
        if (frame != null) {
            List<FrameBound> bounds =
                    frame.end() == null ? List.of(frame.start()) : List.of(frame.start(), frame.end());
            addIf(text.length() > start, " ").add(frame.unit() + (bounds.size() > 1 ? " BETWEEN " : " "));
            list(bounds, " AND ", bound -> {
                if (bound.offset() != null) {
                    frameOffset(window, bound.offset()).add(" ");
                }
                add(words(bound.kind()));
            });
            addIf(frame.exclusion() != WindowFrame.Exclusion.NO_OTHERS, " EXCLUDE " + words(frame.exclusion()));
        }
        return add(")");
    }

    /** Returns the keywords for a constant whose name consists of them. */
    static String words(Enum<?> constant) {
        return constant.name().replace('_', ' ');
    }

    protected SqlPrinter frameOffset(WindowSpecification window, Expression offset) {
        return value(offset);
    }

    protected SqlPrinter partitionBy(String keywords, List<Expression> keys) {
        return clause(keywords, keys, this::expression);
    }

    public SqlPrinter orderBy(String keywords, List<SortItem> items) {
        return clause(
                keywords,
                items,
                item -> expression(item.expression())
                        .addIf(item.descending(), " DESC")
                        .addIf(item.nullOrder() != NullOrder.UNSPECIFIED, " NULLS " + item.nullOrder()));
    }

    // Queries

    public SqlPrinter query(Query query) {
        return query.accept(this);
    }

    public final SqlPrinter subquery(Query query) {
        return add("(").query(query).add(")");
    }

    /** Appends a clause with a condition, or nothing if the condition is null. */
    public final SqlPrinter condition(String keywords, int indent, @Nullable Expression condition) {
        return condition == null ? this : line(keywords, indent).condition(condition);
    }

    public SqlPrinter condition(Expression condition) {
        return expression(condition);
    }

    @Override
    public SqlPrinter visitQueryExpression(QueryExpression node) {
        if (node.with() != null) {
            with(node.with());
        }
        operand(node.body(), UNION);
        orderBy(" ORDER BY ", node.orderBy());
        if (node.limit() != null) {
            limit(node.limit());
        }
        node.locks().forEach(this::lock);
        return this;
    }

    @Override
    public SqlPrinter visitModifyingQuery(ModifyingQuery node) {
        return node(node.toStatement());
    }

    private void commonTable(CommonTable table) {
        name(table.name())
                .enclosed(" (", table.columns(), this::name)
                .add(materialization(table))
                .subquery(table.query());
        searchAndCycle(table);
    }

    /** Appends the clauses that follow the text of a WITH query. */
    protected final void searchAndCycle(CommonTable table) {
        QueryExpression.Search search = table.search();
        if (search != null) {
            add(search.depthFirst() ? " SEARCH DEPTH FIRST BY " : " SEARCH BREADTH FIRST BY ")
                    .list(search.columns(), this::name)
                    .add(" SET ")
                    .name(search.sequence());
        }
        QueryExpression.Cycle cycle = table.cycle();
        if (cycle != null) {
            add(" CYCLE ").list(cycle.columns(), this::name).add(" SET ").name(cycle.mark());
            if (!cycle.values().isEmpty()) {
                add(" TO ")
                        .expression(cycle.values().get(0))
                        .add(" DEFAULT ")
                        .expression(cycle.values().get(1));
            }
            add(" USING ").name(cycle.path());
        }
    }

    /** Returns the words between the name of a WITH query and its text. */
    protected static String materialization(CommonTable table) {
        return table.materialized() == null
                ? " AS "
                : table.materialized() ? " AS MATERIALIZED " : " AS NOT MATERIALIZED ";
    }

    private void limit(RowLimit limit) {
        if (limit.withTies() && limit.count() != null) {
            if (limit.offset() != null) {
                add(" OFFSET ").value(limit.offset()).add(" ROWS");
            }
            add(" FETCH FIRST ").value(limit.count()).add(" ROWS WITH TIES");
            return;
        }
        if (limit.count() instanceof NullLiteral) {
            add(" LIMIT ALL");
        } else if (limit.count() != null) {
            add(" LIMIT ").value(limit.count());
        }
        if (limit.offset() != null) {
            add(" OFFSET ").value(limit.offset());
        }
    }

    private void lock(LockClause lock) {
        add(" FOR " + lock.strength()).clause(" OF ", lock.tables(), this::name);
        switch (lock.policy()) {
            case UNSPECIFIED -> {}
            case NOWAIT -> add(" NOWAIT");
            case SKIP_LOCKED -> add(" SKIP LOCKED");
            case WAIT -> {
                add(" WAIT ");
                if (lock.waitSeconds() != null) {
                    value(lock.waitSeconds());
                }
            }
        }
    }

    /** Iterates over the left operands, because recursion could overflow the stack on a long chain. */
    @Override
    public SqlPrinter visitSetOperation(SetOperation node) {
        int precedence = precedence(node);
        Deque<SetOperation> chain = new ArrayDeque<>();
        Query first = node;
        while (first instanceof SetOperation operation && precedence(operation) == precedence) {
            chain.push(operation);
            first = operation.left();
        }
        operand(first, precedence + 1);
        for (SetOperation operation : chain) {
            add(" " + operation.operator()).addIf(operation.all(), " ALL").add(" ");
            operand(operation.right(), precedence + 1);
        }
        return this;
    }

    private static int precedence(Query query) {
        if (query instanceof SetOperation operation) {
            return operation.operator() == SetOperation.Operator.INTERSECT ? INTERSECT : UNION;
        }
        return query instanceof QueryExpression ? 0 : PRIMARY;
    }

    private void operand(Query query, int precedence) {
        parenthesizeIf(precedence(query) < precedence, () -> query(query));
    }

    @Override
    public SqlPrinter visitValues(Values node) {
        return add("VALUES ").list(node.rows(), row -> values(row.values()));
    }

    @Override
    public SqlPrinter visitSelect(Select node) {
        start(node.distinct() ? "SELECT DISTINCT" : "SELECT")
                .distinctOn(node.distinctOn())
                .selectItems(node.items())
                .from(" FROM ", node.from())
                .condition(" WHERE ", 1, node.where());
        if (node.groupBy() != null) {
            line(node.groupBy().distinct() ? " GROUP BY DISTINCT " : " GROUP BY ", 1)
                    .groupBy(node.groupBy().elements());
        }
        condition(" HAVING ", 0, node.having());
        if (!node.windows().isEmpty()) {
            line(" WINDOW ", 1)
                    .list(
                            node.windows(),
                            named -> name(named.name()).add(" AS ").window(named.specification()));
        }
        return condition(" QUALIFY ", 0, node.qualify());
    }

    protected SqlPrinter distinctOn(List<Expression> keys) {
        return enclosed(" DISTINCT ON (", keys, this::expression);
    }

    /** Appends a select list or the items of RETURNING, after a space. */
    protected SqlPrinter selectItems(List<SelectItem> items) {
        return clause(" ", items, item -> {
            if (item instanceof SelectItem.SelectExpression selected) {
                expression(selected.expression()).label(selected);
            } else {
                QualifiedName table = ((SelectItem.AllColumns) item).qualifier();
                (table == null ? this : name(table).add(".")).add("*");
            }
        });
    }

    protected SqlPrinter label(SelectItem.SelectExpression item) {
        return item.alias() == null ? this : add(" AS ").name(item.alias());
    }

    protected SqlPrinter groupBy(List<GroupingElement> elements) {
        return list(elements, this::grouping);
    }

    private void grouping(GroupingElement element) {
        if (element instanceof GroupingElement.GroupingSet set) {
            parenthesizeIf(
                    set.expressions().size() != 1,
                    () -> list(
                            set.expressions(),
                            key -> addIf(
                                            key instanceof RowConstructor row
                                                    && row.values().size() > 1,
                                            "ROW")
                                    .expression(key)));
        } else if (element instanceof GroupingElement.Rollup rollup) {
            add("ROLLUP (").list(rollup.sets(), this::grouping).add(")");
        } else if (element instanceof GroupingElement.Cube cube) {
            add("CUBE (").list(cube.sets(), this::grouping).add(")");
        } else if (element instanceof GroupingElement.GroupingSets sets) {
            add("GROUPING SETS (").list(sets.elements(), this::grouping).add(")");
        }
    }

    // FROM items

    protected SqlPrinter from(String keyword, List<TableReference> items) {
        return clause(keyword, items, this::table);
    }

    public SqlPrinter table(TableReference item) {
        return item.accept(this);
    }

    @Override
    public SqlPrinter visitNamedTable(NamedTable node) {
        addIf(node.only(), "ONLY ").relation(node.name());
        if (node.asOf() instanceof AsOf.SystemTime time) {
            add(" FOR SYSTEM_TIME AS OF ").value(time.time());
        } else if (node.asOf() instanceof AsOf.AtCsn csn) {
            add(" AS OF CSN ").value(csn.csn());
        }
        return alias(node);
    }

    @Override
    public SqlPrinter visitDerivedTable(DerivedTable node) {
        addIf(node.lateral(), "LATERAL ")
                .addIf(node.join() != null, DerivedTable.MARK)
                .subquery(node.query());
        return alias(node);
    }

    @Override
    public SqlPrinter visitJsonTable(JsonTable node) {
        new JsonPrinter(this).table(node);
        return alias(node);
    }

    @Override
    public SqlPrinter visitTableFunction(TableFunction node) {
        addIf(node.lateral(), "LATERAL ");
        Expression value = node.expression();
        if (value != null) {
            expression(value);
        } else if (node.rowsFrom().isEmpty()) {
            call(node);
        } else {
            add("ROWS FROM (")
                    .list(node.rowsFrom(), item -> {
                        call(item);
                        columnDefinitions(item, false);
                    })
                    .add(")");
        }
        addIf(node.withOrdinality(), " WITH ORDINALITY");
        return node.columnTypes().isEmpty() ? alias(node) : columnDefinitions(node, true);
    }

    private void call(TableFunction node) {
        function(node.name()).add("(").list(node.arguments(), this::expression).add(")");
    }

    /** Appends the column definition list of a call, if it has one. */
    protected final SqlPrinter columnDefinitions(TableFunction node, boolean named) {
        TableAlias alias = node.alias();
        if (alias == null) {
            return this;
        }
        Iterator<TypeName> types = node.columnTypes().iterator();
        return (named ? add(" AS ").name(alias.name()) : add(" AS"))
                .enclosed(" (", alias.columns(), column -> name(column).add(" ").type(types.next()));
    }

    protected SqlPrinter alias(TableReference item) {
        TableAlias alias = item.alias();
        if (alias == null) {
            return this;
        }
        add(" AS ").addIf(alias.written() == 0, TableAlias.MARK).name(alias.name());
        for (int i = 0; i < alias.columns().size(); i++) {
            add(i == 0 ? " (" : ", ")
                    .addIf(Math.max(1, alias.written()) == i + 1, TableAlias.MARK)
                    .name(alias.columns().get(i));
        }
        return addIf(!alias.columns().isEmpty(), ")");
    }

    /** Iterates over the left operands, because recursion could overflow the stack on a long chain. */
    @Override
    public SqlPrinter visitJoin(Join node) {
        Deque<Join> chain = new ArrayDeque<>();
        TableReference first = node;
        while (first instanceof Join join) {
            chain.push(join);
            first = join.left();
        }
        table(first);
        chain.forEach(this::join);
        return this;
    }

    private void join(Join join) {
        add(join.natural() ? " NATURAL " : " ");
        addIf(join.type() != Join.Type.INNER, join.type() + " ").add("JOIN ");
        parenthesizeIf(join.right() instanceof Join, () -> table(join.right()));
        clause(" ON ", join.on()).enclosed(" USING (", join.using(), this::name);
    }

    protected SqlPrinter with(With with) {
        return start(with.recursive() ? "WITH RECURSIVE " : "WITH ")
                .list(with.tables(), this::commonTable)
                .add(" ");
    }
}
