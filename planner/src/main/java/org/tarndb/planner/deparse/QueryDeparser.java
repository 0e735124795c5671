package org.tarndb.planner.deparse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.FunctionCall.NullTreatment;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.expression.Window;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.GroupingElement;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.LockClause.WaitPolicy;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.CommonTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SelectItem.SelectExpression;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.CreateRoutine;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.ResolvedNode;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.deparse.Output.Layout;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.type.SqlType;

/** The differences in PostgreSQL's form of queries, and the names of columns. Expressions go to {@link #expressions}. */
final class QueryDeparser extends Output {
    /**
     * A FROM item with a name that is unique among the enclosing queries.
     *
     * @param item the FROM item, or null for one that only PostgreSQL's form of the query has
     * @param labels the columns in the stored text. A label is empty if the query cannot refer to the column, and has a
     *     unique suffix if it repeats an earlier one.
     * @param columns the names to print for those columns
     */
    private record Alias(
            @Nullable TableReference item, String printed, int depth, List<String> labels, List<String> columns) {
        String column(String label) {
            return labels.contains(label) ? columns.get(labels.indexOf(label)) : label;
        }
    }

    /** An item of a select list. */
    private record Target(Expression value, String label) {}

    /**
     * The query or DML statement that is being printed.
     *
     * @param body null for a DML statement
     * @param targets the outputs, which are empty for a set operation
     * @param results the columns to whose types the untyped outputs are converted
     * @param namesMatter whether anything can refer to the names of the outputs
     */
    private record Block(
            @Nullable Query body,
            List<SortItem> order,
            List<Target> targets,
            List<OutputColumn> results,
            boolean namesMatter) {}

    final ExpressionDeparser expressions;
    final JoinColumns joins;
    final PgNames names;
    final BindContext context;
    private final ResolvedTree tree;
    private final @Nullable SchemaObject owner;
    /** The FROM items of the current query and the enclosing ones, outermost first. */
    private final List<Alias> aliases = new ArrayList<>();

    /** The names of the visible common table expressions, which hide tables. */
    private final List<String> commonTables = new ArrayList<>();

    /** The query of the current INSERT, whose literals remain untyped. */
    private @Nullable Query insertedRows;

    /** The names to print in the USING clause of each join. */
    private final Map<Join, List<String>> usingNames = new IdentityHashMap<>();

    /** The printed names, by label, of the columns that the joins around each FROM item merge. */
    private final Map<TableReference, Map<String, String>> mergedNames = new IdentityHashMap<>();

    /** The USING names that the other columns of each FROM item must avoid. */
    private final Map<TableReference, Set<String>> reservedNames = new IdentityHashMap<>();

    private int depth;

    private boolean omitsQualifiers;

    private Block block = new Block(null, List.of(), List.of(), List.of(), false);

    /** The target of the current DML statement, whose columns EXCLUDED, OLD, NEW and the conflict target also have. */
    private @Nullable Alias modified;

    QueryDeparser(Deparser deparser, BindContext context, Layout layout, @Nullable SchemaObject owner) {
        super(layout);
        this.names = deparser.names();
        this.context = context;
        this.tree = context.tree();

        this.owner = owner;
        this.joins = new JoinColumns(tree);
        this.expressions = new ExpressionDeparser(deparser, context, this);
    }

    @Override
    public SqlPrinter name(Identifier name) {
        return add(names.quote(name.text()));
    }

    @Override
    public SqlPrinter type(TypeName type) {
        return add(expressions.typeName(context.declare(type)));
    }

    @Override
    public SqlPrinter expression(Expression node) {
        return add(expressions.assigned(node));
    }

    @Override
    public SqlPrinter condition(Expression node) {
        return add(expressions.assigned(node, ExpressionDeparser.of(SqlType.BOOLEAN)));
    }

    @Override
    protected SqlPrinter nullTreatment(NullTreatment treatment) {
        return treatment == NullTreatment.IGNORE ? super.nullTreatment(treatment) : this;
    }

    /** Returns the name of a column, which is qualified unless the whole query has a single FROM item. */
    String column(QualifiedName name, boolean qualified) {
        String column = names.quote(columnName(name));
        Alias source = sourceOf(name);
        if (omitsQualifiers || joins.origin(name) instanceof Join) {
            return column;
        }
        if (source != null) {
            return qualifier(source, qualified) + column;
        } else if (modified != null && tree.of(name).isColumn) {
            return names.quote(name.texts().get(0)) + "." + column;
        }
        if (owner instanceof RoutineDef routine && !tree.of(name).isColumn && named(name) == null && !isImage(name)) {
            List<String> all = name.texts();
            List<String> parts = all.subList(
                    all.size() > 1 && all.get(0).equals(routine.name().name()) ? 1 : 0, all.size());
            if (routine.inputs().stream().noneMatch(input -> input.name().equals(parts.get(0)))) {
                return print(new ColumnReference(name, name.position())); // A system column
            }
            return parts.size() == 1 ? parameter(parts.get(0)) : "(" + parameter(parts.get(0)) + ")." + column;
        }
        if (name.isSimple() && depth > 0 && !tree.of(name).isColumn) {
            return wholeRow(name, qualified);
        }
        return owner instanceof DomainDef
                ? "VALUE"
                : name.texts().stream().map(names::quote).collect(Collectors.joining("."));
    }

    private @Nullable Alias sourceOf(QualifiedName name) {
        TableReference source = joins.origin(name);
        return source == null ? null : aliasFor(source);
    }

    private @Nullable Alias aliasFor(TableReference item) {
        return aliases.stream().filter(alias -> alias.item == item).findFirst().orElse(null);
    }

    /** Returns the qualified name of a column of a FROM item other than a join. */
    String column(TableReference item, String label) {
        Alias source = Objects.requireNonNull(aliasFor(item));
        return qualifier(source, true) + names.quote(source.column(label));
    }

    private String columnName(QualifiedName name) {
        if (joins.origin(name) instanceof Join join && usingNames.containsKey(join)) {
            return usingNames
                    .get(join)
                    .get(joins.usingOf(join).indexOf(name.last().text()));
        }
        Alias source = sourceOf(name);
        source = source == null && (omitsQualifiers || tree.of(name).isColumn) ? modified : source;
        return source == null ? name.last().text() : source.column(name.last().text());
    }

    void withoutQualifiers(Runnable printer) {
        omitsQualifiers = true;
        printer.run();
        omitsQualifiers = false;
    }

    /** Returns the name of a routine's parameter, which is qualified where a column could hide it. */
    private String parameter(String name) {
        return (aliases.isEmpty()
                        ? ""
                        : names.quote(Objects.requireNonNull(owner).name().name()) + ".")
                + names.quote(name);
    }

    String parameter(int index) {
        String name = owner instanceof RoutineDef routine
                ? routine.inputs().get(index).name()
                : "";
        return name.isEmpty() ? "$" + (index + 1) : parameter(name);
    }

    /** Prints a statement of a routine. */
    void statement(Statement statement, boolean atomic) {
        level = 1;
        if (statement instanceof Select select && (!atomic || CreateRoutine.Body.isReturn(select))) {
            start("RETURN ")
                    .add(expressions.assigned(((SelectExpression) select.items().get(0)).expression(), null));
        } else if (statement instanceof Query query) {
            query(query);
        } else if (statement instanceof WithStatement with) {
            modify(with.with(), (DmlStatement) with.body(), false);
        } else {
            modify(null, (DmlStatement) statement, false);
        }
    }

    /** Prints the condition of the query in which a policy stores it. */
    void policy(Select select) {
        nested(() -> {
            declare(select.from());
            condition(Objects.requireNonNull(select.where()));
        });
    }

    private void modify(QueryExpression.@Nullable With with, DmlStatement statement, boolean namesMatter) {
        TableReference target = Objects.requireNonNull(tree.of(statement).source);
        nested(() -> {
            declare(target);
            declare(DmlDeparser.sources(statement));
            with(with);
            modified = aliasFor(target);
            insertedRows = statement instanceof Insert insert && insert.source() != null
                    ? clausesOf(insert.source()).body()
                    : null;
            block = new Block(
                    null, List.of(), targets(statement.returning(), labelsOf(statement)), List.of(), namesMatter);
            new DmlDeparser(this).print(statement);
            modified = null;
        });
    }

    /** Prints the table that a statement modifies, and its alias after a prefix. */
    void target(String prefix) {
        NamedTable table = (NamedTable) Objects.requireNonNull(Objects.requireNonNull(modified).item);
        List<String> parts = table.name().texts();
        add(names.printRelation(new ObjectName(parts.get(0), parts.get(1))))
                .addIf(
                        writtenNames(table) > 0 || !modified.printed.equals(parts.get(1)),
                        prefix + names.quote(modified.printed));
    }

    private void nested(Runnable printer) {
        int outerLevel = level;
        int outerAliases = aliases.size();
        int outerTables = commonTables.size();
        Block outer = block;
        depth++;
        printer.run();
        block = outer;
        aliases.subList(outerAliases, aliases.size()).clear();
        commonTables.subList(outerTables, commonTables.size()).clear();
        depth--;
        level = outerLevel;
    }

    /** Runs a printer in a subquery that has one FROM item, and passes it a unique name for that item. */
    SqlPrinter withAlias(String name, Consumer<String> printer) {
        nested(() -> printer.accept(names.quote(add(null, name, List.of(), List.of()).printed)));
        return this;
    }

    private List<Target> targets(List<SelectItem> items, List<String> labels) {
        List<Target> targets = new ArrayList<>();
        for (SelectItem item : items) {
            for (Expression value : item instanceof SelectExpression selected
                    ? List.of(selected.expression())
                    : expand((SelectItem.AllColumns) item)) {
                targets.add(new Target(value, labels.get(targets.size())));
            }
        }
        return targets;
    }

    /** Returns the columns of a {@code *}, which stored text has only for an item whose labels repeat. */
    private List<Expression> expand(SelectItem.AllColumns star) {
        Alias source = star.qualifier() == null ? null : named(star.qualifier());
        if (source == null) {
            throw StatementErrors.unsupported("printing a definition that contains an unexpanded *", star);
        }
        return references(source, columnsOf(star), star);
    }

    private List<Expression> references(Alias source, List<OutputColumn> columns, Node place) {
        Iterator<OutputColumn> column = columns.iterator();
        return source.labels.stream()
                .filter(label -> !label.isEmpty())
                .map(label -> reference(source.item, label, column.next(), place))
                .toList();
    }

    /** Adds a reference to a column to the tree. */
    private Expression reference(@Nullable TableReference item, String label, OutputColumn column, Node place) {
        ColumnReference node = new ColumnReference(QualifiedName.of(Identifiers.of(label)), place.position());
        tree.of(node.name()).isColumn = true;
        tree.of(node.name()).source = item;
        tree.of(node).value = column.expr();
        tree.of(node).domain = column.domain();
        return node;
    }

    /** Returns the FROM item that the name of a whole row denotes, or null. */
    private @Nullable Alias named(QualifiedName name) {
        ResolvedNode node = tree.of(name);
        return node.source == null || node.isColumn ? null : aliasFor(node.source);
    }

    String wholeRow(QualifiedName table, boolean qualified) {
        Alias source = named(table);
        if (source == null) {
            return names.quote(table.last().text()) + (depth == 0 || isImage(table) ? ".*" : "");
        }
        return tree.of(table).isScalar
                ? qualifier(source, qualified) + names.quote(source.columns.get(0))
                : names.quote(source.printed) + ".*";
    }

    /** Returns the constructor for a whole row without a named type, or the node itself if it is another expression. */
    Expression asConstructor(Expression node) {
        Alias source = rowSource(node);
        return source != null
                        && source.item != null
                        && expressions.term(node).base().compositeDef() == null
                ? new RowConstructor(references(source, columnsOf(source.item), node), node.position())
                : node;
    }

    List<OutputColumn> columnsOf(Node node) {
        return tree.of(node).columns;
    }

    @Override
    public SqlPrinter query(Query query) {
        return query(query, List.of(), List.of(), false);
    }

    SqlPrinter subquery(Query query, boolean namesMatter) {
        add("(");
        return query(query, List.of(), List.of(), namesMatter).add(")");
    }

    /**
     * Prints a query.
     *
     * @param labels the names of a view's columns, or an empty list
     * @param results the columns of the enclosing set operation, or an empty list
     * @param namesMatter whether anything can refer to the names of the outputs
     */
    SqlPrinter query(Query query, List<String> labels, List<OutputColumn> results, boolean namesMatter) {
        if (query instanceof ModifyingQuery modifying) {
            modify(modifying.with(), modifying.statement(), namesMatter);
        } else {
            nested(() -> clauses(query, labels, results.isEmpty() ? columnsOf(query) : results, namesMatter));
        }
        return this;
    }

    private void clauses(Query query, List<String> labels, List<OutputColumn> results, boolean namesMatter) {
        int outerAliases = aliases.size();
        QueryExpression clauses = clausesOf(query);
        Query body = clauses.body();
        List<String> shown = labels.isEmpty() ? labelsOf(query) : labels;
        if (body instanceof Select select) {
            declare(select.from());
        }
        with(clauses.with());
        if (body instanceof Select select) {
            block = new Block(body, clauses.orderBy(), targets(select.items(), shown), results, namesMatter);
            group(select);
            visitSelect(select);
        } else if (body instanceof Values values) {
            block = new Block(
                    body, clauses.orderBy(), declareValues(clauses, columnsOf(query), shown), columnsOf(query), true);
            valuesList(values, !shown.equals(labelsOf(query)));
        } else {
            block = new Block(body, clauses.orderBy(), List.of(), results, namesMatter);
            setOperation(body, labels, results, namesMatter);
        }
        if (!block.order.isEmpty()) {
            Set<Integer> sorted = new HashSet<>();
            List<SortItem> keys = distinctKeys(block.order, SortItem::expression).stream()
                    .filter(item -> {
                        int position = tree.of(item.expression()).output;
                        return position < 0 || sorted.add(position);
                    })
                    .toList();
            line(" ORDER BY ", 1).list(keys, item -> {
                int position = tree.of(item.expression()).output;
                if (position >= 0 && block.targets.isEmpty()) {
                    add(Integer.toString(position + 1));
                } else {
                    expressions.sortKey(resolve(item.expression()));
                }
                expressions.direction(item);
            });
        }
        limit(clauses.limit());
        locks(clauses.locks(), aliases.subList(outerAliases, aliases.size()));
    }

    private static QueryExpression clausesOf(Query query) {
        return query instanceof QueryExpression clauses
                ? clauses
                : new QueryExpression(null, query, List.of(), null, List.of(), query.position());
    }

    /** Passes the clauses of a grouped query to {@link JoinColumns#group}. */
    private void group(Select select) {
        List<FunctionCall> aggregates = tree.of(select).aggregates;
        if (aggregates == null) {
            return;
        }
        List<Expression> results = new ArrayList<>(select.distinctOn());
        block.targets.forEach(target -> results.add(target.value));
        Stream.ofNullable(select.having()).forEach(results::add);
        block.order.forEach(item -> results.add(item.expression()));
        for (Select.NamedWindow window : select.windows()) {
            results.addAll(window.specification().partitionBy());
            window.specification().orderBy().forEach(item -> results.add(item.expression()));
        }
        List<Expression> keys = Stream.ofNullable(select.groupBy())
                .flatMap(clause -> clause.elements().stream())
                .flatMap(QueryDeparser::flatten)
                .flatMap(element -> setsOf(element).stream())
                .flatMap(set -> set.expressions().stream())
                .map(this::resolve)
                .toList();
        joins.group(select, aggregates, keys, results);
    }

    /** Returns the sets that are written in an element other than GROUPING SETS. */
    private static List<GroupingElement.GroupingSet> setsOf(GroupingElement element) {
        return element instanceof GroupingElement.GroupingSet set
                ? List.of(set)
                : element instanceof GroupingElement.Rollup rollup
                        ? rollup.sets()
                        : ((GroupingElement.Cube) element).sets();
    }

    /** Returns whether a FROM item contains a computed USING column that no alias can qualify. */
    private boolean hasUnqualifiedColumn(TableReference item) {
        Join join = item instanceof Join plain ? plain : joinOf(item);
        return join != null
                && ((join == item && joins.computesColumn(join))
                        || hasUnqualifiedColumn(join.left())
                        || hasUnqualifiedColumn(join.right()));
    }

    /**
     * Chooses the names of the USING columns in a FROM item.
     *
     * @param outer the printed names, by label, of the columns that the enclosing joins merge
     * @param reserved the USING names to avoid
     * @param global whether the names must be unique in the whole query, so that all items share {@code reserved}
     */
    private void nameUsing(TableReference item, Map<String, String> outer, Set<String> reserved, boolean global) {
        mergedNames.put(item, outer);
        reservedNames.put(item, reserved);
        Join join = item instanceof Join plain ? plain : joinOf(item);
        if (join == null) {
            return;
        }
        Set<String> taken = global ? reserved : new HashSet<>(reserved);
        Map<String, String> own = new HashMap<>(outer);
        Map<String, String> inner = join == item ? own : new HashMap<>();
        List<String> printed = new ArrayList<>();
        Iterator<String> labels = labelsOf(item).iterator();
        for (String column : joins.usingOf(join)) {
            // PostgreSQL moves the name that a join alias gives to the joined items.
            String name = own.computeIfAbsent(labels.next(), label -> unique(label, taken::contains));
            name = unique(name, printed::contains);
            taken.add(name);
            printed.add(name);
            inner.put(column, name);
        }
        usingNames.put(join, printed);
        mergedNames.put(item, own);
        nameUsing(join.left(), inner, taken, global);
        nameUsing(join.right(), inner, taken, global);
    }

    /** Chooses the names of the FROM items of a query. */
    private void declare(List<TableReference> items) {
        boolean global = items.stream().anyMatch(this::hasUnqualifiedColumn);
        Set<String> reserved = new HashSet<>();
        items.forEach(item -> nameUsing(item, Map.of(), reserved, global));
        items.forEach(this::declare);
    }

    private void declare(TableReference item) {
        if (item instanceof Join join) {
            declare(join.left());
            declare(join.right());
            return;
        }
        Map<String, String> using = mergedNames.getOrDefault(item, Map.of());
        int written = writtenNames(item);
        List<String> labels = new ArrayList<>(labelsOf(item));
        Join join = joinOf(item);
        if (join != null) {
            declare(join);
            // The query cannot refer to the columns that the joined tables have gained.
            List<Expr> selected = selectedBy((DerivedTable) item);
            Iterator<OutputColumn> column = columnsOf(join).iterator();
            List<String> all = columnNames(join, false);
            for (int i = 0; i < all.size(); i++) {
                if (all.get(i).isEmpty() || !selected.contains(column.next().expr())) {
                    labels.add(i, "");
                }
            }
        }
        // A name that the user has not written follows a rename, unless a join needs it.
        List<String> columns = new ArrayList<>(ownColumns(item));
        for (int i = 0, position = 1; i < columns.size(); i++) {
            String label = labels.get(i);
            if (!label.isEmpty() && (position++ < written || using.containsKey(label))) {
                columns.set(i, using.getOrDefault(label, label));
            }
        }
        makeUnique(columns, labels, using, reservedNames.getOrDefault(item, Set.of()));
        add(
                item,
                written > 0 || item instanceof TableFunction ? ColumnLabels.visibleName(item) : ColumnLabels.of(item),
                labels,
                columns);
    }

    private static int writtenNames(TableReference item) {
        return item.alias() == null ? 0 : item.alias().written();
    }

    private Alias add(@Nullable TableReference item, String name, List<String> labels, List<String> columns) {
        Set<String> taken = aliases.stream().map(Alias::printed).collect(Collectors.toSet());
        aliases.add(new Alias(item, unique(name, taken::contains), depth, labels, columns));
        return aliases.get(aliases.size() - 1);
    }

    /** Numbers the repeated labels, and the names that repeat or that an unqualified name in the query would denote. */
    private void makeUnique(
            List<String> columns, List<String> labels, Map<String, String> using, Set<String> reserved) {
        // After a rename, a column of a subquery could capture the name of an outer computed column.
        Map<String, String> outer = new HashMap<>();
        tree.find(ColumnReference.class).forEach(column -> {
            if (tree.of(column).value instanceof CorrelationRef
                    && joins.origin(column.name()) instanceof Join join
                    && usingNames.containsKey(join)) {
                outer.put(columnName(column.name()), column.name().last().text());
            }
        });
        Set<String> taken = new HashSet<>(reserved);
        taken.addAll(using.values());
        Set<String> seen = new HashSet<>();
        for (int i : IntStream.range(0, columns.size())
                .boxed()
                .sorted(Comparator.comparing(j -> labels.get(j).isEmpty()))
                .toList()) {
            String label = labels.get(i);
            boolean repeats = !label.isEmpty() && !seen.add(label);
            if (repeats || !using.containsKey(label)) {
                columns.set(
                        i,
                        unique(
                                columns.get(i),
                                name -> taken.contains(name)
                                        || !outer.getOrDefault(name, label).equals(label)));
            }
            taken.add(columns.get(i));
            labels.set(i, repeats ? label + "\0" + i : label);
        }
    }

    /** Returns the columns of a table, view or join without their aliases. Other FROM items keep their aliases. */
    private List<String> ownColumns(TableReference item) {
        Join join = joinOf(item);
        if (join != null) {
            return columnNames(join, true);
        }
        return isRelation(item)
                ? columnsOf(item).stream().map(column -> column.column().name()).toList()
                : labelsOf(item);
    }

    /** Returns the stored or printed column names of a declared FROM item, in the order of {@code *}. */
    private List<String> columnNames(TableReference item, boolean printed) {
        if (!(item instanceof Join join)) {
            Alias alias = Objects.requireNonNull(aliasFor(item));
            return printed ? alias.columns : alias.labels;
        }
        List<String> using = printed ? Objects.requireNonNull(usingNames.get(join)) : joins.usingOf(join);
        List<String> columns = new ArrayList<>(using);
        for (TableReference side : List.of(join.left(), join.right())) {
            columnNames(side, printed).stream()
                    .filter(name -> !using.contains(name))
                    .forEach(columns::add);
        }
        return columns;
    }

    /** Returns whether a FROM item is a table or view, rather than a WITH query. */
    private static boolean isRelation(TableReference item) {
        return item instanceof NamedTable table && !table.name().isSimple();
    }

    /** Returns the join for which a FROM item is the alias, or null. */
    private @Nullable Join joinOf(TableReference item) {
        if (!(item instanceof DerivedTable derived) || derived.join() == null) {
            return null;
        }
        List<Expr> selected = selectedBy(derived);
        return OutputColumn.exprs(columnsOf(derived.join())).stream()
                        .filter(selected::contains)
                        .toList()
                        .equals(selected)
                ? derived.join()
                : null;
    }

    private List<Expr> selectedBy(DerivedTable join) {
        return ((Select) join.query())
                .items().stream()
                        .flatMap(item -> item instanceof SelectExpression selected
                                ? Stream.of(selected.alias() == null ? tree.of(selected.expression()).value : null)
                                : OutputColumn.exprs(columnsOf(item)).stream())
                        .toList();
    }

    private static String unique(String name, Predicate<String> isTaken) {
        String unique = name;
        for (int i = 1; isTaken.test(unique); i++) {
            unique = Identifier.truncate(name, Identifier.MAX_BYTES - ("_" + i).length()) + "_" + i;
        }
        return unique;
    }

    @Override
    protected SqlPrinter with(QueryExpression.@Nullable With with) {
        if (with == null) {
            return this;
        }
        with.tables().forEach(table -> commonTables.add(table.name().text()));
        start(with.recursive() ? "WITH RECURSIVE " : "WITH ").list(ordered(with), table -> {
            name(table.name())
                    .enclosed("(", table.columns(), this::name)
                    .add(materialization(table) + "(")
                    .line("", 0, 0);
            query(table.query(), List.of(), List.of(), true).line(")", 0, 0);
            searchAndCycle(table);
        });
        return add(" ").line("", -STEP, 0);
    }

    /** Sorts a recursive WITH list by dependency, in the same order as PostgreSQL. */
    private List<CommonTable> ordered(QueryExpression.With with) {
        List<CommonTable> tables = new ArrayList<>(with.tables());
        for (int i = 0; with.recursive() && i < tables.size(); i++) {
            List<CommonTable> rest = tables.subList(i, tables.size());
            IntStream.range(0, rest.size())
                    .filter(j -> rest.stream().noneMatch(other -> other != rest.get(j) && reads(rest.get(j), other)))
                    .findFirst()
                    .ifPresent(j -> Collections.swap(rest, 0, j));
        }
        return tables;
    }

    private boolean reads(CommonTable reader, CommonTable other) {
        return find(NamedTable.class, reader.query()).stream().anyMatch(table -> tree.of(table).commonTable == other);
    }

    /** Declares a VALUES list as a FROM item, which is how PostgreSQL stores it, and returns its columns. */
    private List<Target> declareValues(QueryExpression clauses, List<OutputColumn> columns, List<String> shown) {
        List<String> labels = columns.stream().map(OutputColumn::label).toList();
        DerivedTable item = new DerivedTable(false, clauses.body(), null, null, clauses.position());
        add(item, "*VALUES*", labels, labels);
        for (SortItem key : clauses.orderBy()) {
            for (ColumnReference column : find(ColumnReference.class, key.expression())) {
                ResolvedNode name = tree.of(column.name());
                if (column.name().isSimple()
                        && labels.contains(column.name().last().text())
                        && name.source == null) {
                    name.isColumn = true;
                    name.source = item;
                }
            }
        }
        return IntStream.range(0, columns.size())
                .mapToObj(i -> new Target(reference(item, labels.get(i), columns.get(i), item), shown.get(i)))
                .toList();
    }

    private void valuesList(Values values, boolean renamed) {
        boolean selects = renamed || block.order.stream().anyMatch(item -> !isColumn(resolve(item.expression())));
        String name = aliases.get(aliases.size() - 1).printed;
        if (selects) {
            start("SELECT");
            selectItems(List.of()).line(" FROM ", 2).add("(VALUES ");
        } else {
            start("VALUES ");
        }
        list(
                values.rows(),
                row -> values(row.values(), ",", (value, i) -> expressions.assigned(value, typeOf(block.results, i))));
        addIf(selects, ") " + names.quote(name));
    }

    @Override
    public SqlPrinter values(List<Expression> row) {
        return values(row, ", ");
    }

    SqlPrinter values(List<Expression> row, String separator) {
        return values(row, separator, (value, i) -> expressions.assigned(value));
    }

    private SqlPrinter values(
            List<Expression> row, String separator, BiFunction<Expression, Integer, Runnable> printers) {
        add("(");
        for (int i = 0; i < row.size(); i++) {
            addIf(i > 0, separator).add(expressions.selected(row.get(i), printers.apply(row.get(i), i)));
        }
        return add(")");
    }

    private static @Nullable ColumnDef typeOf(List<OutputColumn> columns, int position) {
        return position < columns.size()
                        && !Coercer.isUnknown(columns.get(position).expr())
                ? ExpressionDeparser.of(ParameterTypes.withoutModifiers(
                                columns.get(position).expr().type()))
                        .withDomain(columns.get(position).domain())
                : null;
    }

    /** Prints the keys of DISTINCT ON in the order in which the query sorts by them. */
    @Override
    protected SqlPrinter distinctOn(List<Expression> written) {
        List<String> sorted = Lists.map(block.order, item -> keyText(resolve(item.expression())));
        List<Expression> keys = distinctKeys(written, key -> key).stream()
                .map(this::resolve)
                .sorted(Comparator.comparing(
                        key -> sorted.contains(keyText(key)) ? sorted.indexOf(keyText(key)) : sorted.size()))
                .toList();
        return enclosed(" DISTINCT ON (", keys, expressions::sortKey);
    }

    /** Prints the targets of the current block, in which each {@code *} has been expanded. */
    @Override
    protected SqlPrinter selectItems(List<SelectItem> written) {
        boolean untyped = block.body != null && block.body == insertedRows;
        for (int i = 0; i < block.targets.size(); i++) {
            Expression value = joins.shown(block.targets.get(i).value);
            String label = block.targets.get(i).label;
            String implied =
                    value instanceof ColumnReference column && isColumn(value) && tree.of(column.name()).isColumn
                            ? columnName(column.name())
                            : block.namesMatter ? null : "?column?";
            String printed = value instanceof FieldSelection field ? columnOf(field, false) : null;
            boolean isBare =
                    label.equals(implied) || (printed != null && ("." + printed).endsWith("." + names.quote(label)));
            Runnable printer = expressions.selected(
                    value,
                    expressions.typed(
                            value, untyped ? ExpressionDeparser.of(SqlType.UNKNOWN) : typeOf(block.results, i)));
            item(i == 0, () -> add(printer).addIf(!isBare, " AS " + names.quote(label)));
        }
        return this;
    }

    @Override
    protected SqlPrinter from(String keyword, List<TableReference> items) {
        if (!items.isEmpty()) {
            line(keyword, 2).table(items.get(0));
            items.stream().skip(1).forEach(next -> item(false, () -> table(next)));
        }
        return this;
    }

    @Override
    public SqlPrinter orderBy(String keywords, List<SortItem> items) {
        return clause(keywords, distinct(items, SortItem::expression), item -> expressions.sortItem(item, null));
    }

    @Override
    protected SqlPrinter partitionBy(String keywords, List<Expression> keys) {
        return clause(keywords, distinct(keys, key -> key), expressions::sortKey);
    }

    @Override
    protected SqlPrinter frameOffset(Window.WindowSpecification window, Expression offset) {
        return add(
                expressions.frameOffset(Objects.requireNonNull(window.frame()).unit(), offset, orderOf(window)));
    }

    /** Returns the select list expression that a key refers to by name or position, or else the key itself. */
    private Expression resolve(Expression key) {
        int position = tree.of(key).output;
        return position < 0 || position >= block.targets.size() ? key : block.targets.get(position).value;
    }

    /** Removes the repeated keys of a clause that can refer to the select list. */
    private <T> List<T> distinctKeys(List<T> items, Function<T, Expression> keys) {
        return distinct(items, keys.andThen(this::resolve), block.targets);
    }

    /** Removes the items whose key repeats an earlier one. */
    <T> List<T> distinct(List<T> items, Function<T, Expression> keys) {
        return distinct(items, keys, List.of());
    }

    /** Removes repeated keys. Two outputs remain different keys even if they have the same expression. */
    private <T> List<T> distinct(List<T> items, Function<T, Expression> keys, List<Target> targets) {
        List<String> texts =
                targets.stream().map(target -> keyText(target.value)).toList();
        Set<Object> seen = new HashSet<>();
        List<T> kept = new ArrayList<>();
        for (T item : items) {
            Expression key = keys.apply(item);
            String text = keyText(key);
            int output = IntStream.range(0, targets.size())
                    .filter(i -> targets.get(i).value == key)
                    .findFirst()
                    .orElse(texts.indexOf(text));
            if (seen.add(output < 0 ? text : output)) {
                kept.add(item);
            }
        }
        return kept;
    }

    private String keyText(Expression key) {
        Expression shown = joins.shown(key);
        return isColumn(shown) ? columnText(shown, true) : print(shown);
    }

    private String columnText(Expression node, boolean qualified) {
        return node instanceof ColumnReference column
                ? column(column.name(), qualified)
                : Objects.requireNonNull(columnOf((FieldSelection) node, qualified));
    }

    /** Returns a column as a sort key, which is qualified if another output has its name. */
    String sortColumn(Expression key) {
        String text = keyText(key);
        return columnText(
                key,
                block.targets.stream()
                        .anyMatch(output ->
                                text.endsWith("." + names.quote(output.label)) && !text.equals(keyText(output.value))));
    }

    /** Returns the sort keys of a window, which may be those of the named window that it extends. */
    private List<SortItem> orderOf(Window.WindowSpecification window) {
        Identifier base = window.base();
        return base != null && window.orderBy().isEmpty() && block.body instanceof Select select
                ? select.windows().stream()
                        .filter(named -> named.name().sameName(base))
                        .flatMap(named -> orderOf(named.specification()).stream())
                        .toList()
                : window.orderBy();
    }

    /** Returns the column that a field of a FROM item's whole row denotes, or null for a field of another value. */
    @Nullable
    String columnOf(FieldSelection node, boolean qualified) {
        Alias source = rowSource(node.operand());
        if (source == null || node.field() == null) {
            return null;
        }
        return qualifier(source, qualified)
                + names.quote(source.column(node.field().text()));
    }

    boolean isWholeRow(Expression node) {
        return node instanceof WholeRow
                || rowSource(node) != null
                || (node instanceof ColumnReference column && isImage(column.name()));
    }

    /** Returns whether a name denotes the whole row EXCLUDED, OLD or NEW of a DML statement. */
    private boolean isImage(QualifiedName name) {
        return tree.of(name).isRow && tree.of(name).source == null && modified != null;
    }

    /** Returns the FROM item whose whole row an expression is, or null. */
    private @Nullable Alias rowSource(Expression node) {
        return node instanceof WholeRow whole
                ? named(whole.table())
                : node instanceof ColumnReference column && !tree.of(column.name()).isScalar
                        ? named(column.name())
                        : null;
    }

    /** Returns whether a name denotes a parameter of a routine or the value of a domain. */
    boolean isVariable(QualifiedName name) {
        return owner instanceof DomainDef
                || (owner instanceof RoutineDef
                        && !tree.of(name).isColumn
                        && !column(name, false).startsWith("("));
    }

    /** Returns whether an expression is a column, which may be written as a field of a whole row. */
    boolean isColumn(Expression node) {
        return (node instanceof ColumnReference && !joins.isExpanded(node))
                || (node instanceof FieldSelection field && columnOf(field, false) != null);
    }

    private String qualifier(Alias source, boolean required) {
        return required || depth > 1 || owner instanceof RoutineDef || aliases.size() > 1
                ? names.quote(source.printed) + "."
                : "";
    }

    @Override
    protected SqlPrinter groupBy(List<GroupingElement> elements) {
        return list(groupingElements(elements), element -> grouping(element, true));
    }

    /** Removes repeated GROUP BY keys, and flattens the clause if it has a single grouping set. */
    private List<GroupingElement> groupingElements(List<GroupingElement> elements) {
        List<Expression> keys = new ArrayList<>();
        for (GroupingElement element : elements) {
            List<GroupingElement> sets = flatten(element).toList();
            if (sets.size() != 1
                    || !(sets.get(0) instanceof GroupingElement.GroupingSet set)
                    || set.expressions().isEmpty()) {
                Set<String> seen = new HashSet<>();
                return elements.stream()
                        .filter(other -> !(other instanceof GroupingElement.GroupingSet key)
                                || key.expressions().size() != 1
                                || seen.add(keyText(resolve(key.expressions().get(0)))))
                        .toList();
            }
            keys.addAll(set.expressions());
        }
        return distinctKeys(keys, key -> key).stream()
                .<GroupingElement>map(key -> new GroupingElement.GroupingSet(List.of(key), key.position()))
                .toList();
    }

    private static Stream<GroupingElement> flatten(GroupingElement element) {
        return element instanceof GroupingElement.GroupingSets sets
                ? sets.elements().stream().flatMap(QueryDeparser::flatten)
                : Stream.of(element);
    }

    private void grouping(GroupingElement element, boolean mayOmitParentheses) {
        if (element instanceof GroupingElement.GroupingSet set) {
            List<Expression> keys = distinctKeys(set.expressions(), key -> key);
            parenthesizeIf(
                    !mayOmitParentheses || keys.size() != 1, () -> list(keys, key -> expressions.key(resolve(key))));
        } else if (element instanceof GroupingElement.GroupingSets sets) {
            enclosed("GROUPING SETS (", flatten(sets).toList(), inner -> grouping(inner, false));
        } else {
            enclosed(
                    element instanceof GroupingElement.Rollup ? "ROLLUP(" : "CUBE(",
                    setsOf(element),
                    set -> grouping(set, true));
        }
    }

    @Override
    protected SqlPrinter relation(QualifiedName name) {
        List<String> parts = name.texts();
        return name.isSimple() || commonTables.contains(parts.get(1))
                ? name(name)
                : add(names.printRelation(new ObjectName(parts.get(0), parts.get(1))));
    }

    @Override
    public SqlPrinter visitDerivedTable(DerivedTable item) {
        Join join = joinOf(item);
        if (join == null) {
            addIf(item.lateral(), "LATERAL ");
            subquery(item.query(), true);
        } else {
            addIf(pretty, "(").table(join).addIf(pretty, ")");
        }
        return alias(item);
    }

    @Override
    public SqlPrinter visitJsonTable(JsonTable item) {
        Stream<JsonExpression.Input> arguments = Stream.concat(
                Stream.of(item.document()), item.passing().stream().map(JsonExpression.Variable::input));
        addIf(arguments.anyMatch(argument -> isLateral(argument.value())), "LATERAL ");
        new JsonDeparser(this, null, ExpressionDeparser.of(SqlType.UNKNOWN)).table(item);
        return alias(item);
    }

    @Override
    public SqlPrinter visitTableFunction(TableFunction item) {
        List<TableFunction> calls = calls(item);
        addIf(
                item.lateral()
                        || calls.stream()
                                .flatMap(call -> call.arguments().stream())
                                .anyMatch(this::isLateral),
                "LATERAL ");
        if (calls.size() > 1 || item.rowsFrom().size() == 1) {
            enclosed("ROWS FROM(", calls, call -> {
                expressions.tableFunction(call);
                columnDefinitions(call, false);
            });
        } else {
            expressions.tableFunction(calls.get(0));
        }
        addIf(item.withOrdinality(), " WITH ORDINALITY");
        return alias(item);
    }

    @Override
    protected SqlPrinter alias(TableReference item) {
        Alias declared = Objects.requireNonNull(aliasFor(item));
        boolean listsColumns = !declared.columns.equals(ownColumns(item))
                || item instanceof TableFunction
                || (!isRelation(item)
                        && joinOf(item) == null
                        && item.alias() != null
                        && !item.alias().columns().isEmpty());
        if (listsColumns
                || writtenNames(item) > 0
                || item instanceof DerivedTable
                || !declared.printed.equals(ColumnLabels.of(item))) {
            add(" " + names.quote(declared.printed));
        }
        Iterator<TypeName> types = item instanceof TableFunction function
                ? function.columnTypes().iterator()
                : Collections.emptyIterator();
        return !listsColumns
                ? this
                : add("(").list(declared.columns, column -> {
                            add(names.quote(column));
                            if (types.hasNext()) {
                                add(" ").type(types.next());
                            }
                        })
                        .add(")");
    }

    /** Returns whether an expression uses another FROM item of the current query. */
    private boolean isLateral(Expression argument) {
        return find(Expression.class, argument).stream().anyMatch(node -> {
            TableReference source = node instanceof ColumnReference column
                    ? tree.of(column.name()).source
                    : node instanceof WholeRow row ? tree.of(row.table()).source : null;
            while (source instanceof Join join) {
                source = join.left();
            }
            Alias item = source == null ? null : aliasFor(source);
            return item != null && item.depth == depth;
        });
    }

    /** Returns the calls of a FROM item. Those of {@code unnest} are combined if there are no others, or else split. */
    private List<TableFunction> calls(TableFunction function) {
        Predicate<TableFunction> isUnnest = call -> call.name().last().text().equals("unnest")
                && call.alias() == null
                && tree.routineOf(call.name()) == null;
        if (function.rowsFrom().isEmpty()) {
            return function.items();
        }
        BiFunction<TableFunction, List<Expression>, TableFunction> with = (call, arguments) ->
                new TableFunction(false, call.name(), arguments, List.of(), false, null, List.of(), call.position());
        return function.items().stream().allMatch(isUnnest)
                ? List.of(with.apply(
                        function,
                        function.items().stream()
                                .flatMap(call -> call.arguments().stream())
                                .toList()))
                : function.items().stream()
                        .flatMap(call -> isUnnest.test(call)
                                ? call.arguments().stream().map(array -> with.apply(call, List.of(array)))
                                : Stream.of(call))
                        .toList();
    }

    @Override
    public SqlPrinter visitJoin(Join join) {
        boolean nested = pretty && join.right() instanceof Join;
        List<String> using = Objects.requireNonNull(usingNames.get(join));
        boolean inner = join.type() == Join.Type.INNER || join.type() == Join.Type.CROSS;
        boolean cross = inner && join.on() == null && using.isEmpty();
        return strict(() -> {
            table(join.left()).line(cross ? " CROSS JOIN " : inner ? " JOIN " : " " + join.type() + " JOIN ", STEP / 2);
            addIf(nested, "(").table(join.right()).addIf(nested, ")");
            Expression on = join.on();
            if (on != null) {
                add(" ON ");
                strict(() -> condition(on));
            } else {
                addIf(!cross && using.isEmpty(), " ON TRUE")
                        .enclosed(" USING (", using, name -> add(names.quote(name)));
            }
        });
    }

    private List<String> labelsOf(Node node) {
        return columnsOf(node).stream().map(OutputColumn::label).toList();
    }

    private void setOperation(Query query, List<String> labels, List<OutputColumn> results, boolean namesMatter) {
        if (!(query instanceof SetOperation last)) {
            parenthesizeIf(query instanceof QueryExpression, () -> query(query, labels, results, namesMatter));
            return;
        }
        // Recursion could overflow the stack on a long chain.
        Deque<Query> rights = new ArrayDeque<>();
        Deque<List<OutputColumn>> steps = new ArrayDeque<>();
        List<OutputColumn> step = results;
        Query first = last;
        while (first instanceof SetOperation link && link.operator() == last.operator() && link.all() == last.all()) {
            rights.push(link.right());
            // A step has no columns of its own if their types are those of the next one.
            step = columnsOf(link).isEmpty() ? step : columnsOf(link);
            steps.push(step);
            first = link.left();
        }
        int indent = first instanceof SetOperation ? STEP : 0;
        if (indent > 0) {
            add("(").line("", indent, 0);
        }
        setOperation(first, labels, step, namesMatter);
        for (Query right : rights) {
            addIf(indent == 0, " ")
                    .line(indent > 0 ? ") " : "", -indent, 0)
                    .add(last.operator() + (last.all() ? " ALL " : " "));
            indent = right instanceof SetOperation ? STEP : 0;
            add(indent > 0 ? "(" : "").line("", indent, 0);
            setOperation(right, labels, steps.pop(), false);
            if (indent > 0) {
                line(")", -indent, 0);
            }
            indent = 0;
        }
    }

    private void limit(QueryExpression.@Nullable RowLimit limit) {
        if (limit == null) {
            return;
        }
        ColumnDef type = ExpressionDeparser.of(SqlType.BIGINT);
        if (limit.offset() != null) {
            line(" OFFSET ", 0).add(expressions.assigned(limit.offset(), type));
        }
        if (limit.count() != null && !limit.withTies() && expressions.isUnlimited(limit.count())) {
            line(" LIMIT ALL", 0);
        } else if (limit.count() != null) {
            line(limit.withTies() ? " FETCH FIRST (" : " LIMIT ", 0)
                    .add(expressions.assigned(limit.count(), type))
                    .add(limit.withTies() ? ") ROWS WITH TIES" : "");
        }
    }

    /** Prints one clause for each locked item, with the strongest mode and policy that apply to it. */
    private void locks(List<LockClause> clauses, List<Alias> items) {
        Map<Alias, List<LockClause>> locked = new LinkedHashMap<>();
        for (LockClause lock : clauses) {
            (lock.tables().isEmpty()
                            ? items.stream()
                                    .filter(alias -> !(alias.item instanceof TableFunction
                                            || alias.item instanceof JsonTable
                                            || (alias.item != null && joinOf(alias.item) != null)
                                            || (alias.item != null && tree.of(alias.item).commonTable != null)))
                            : lock.tables().stream()
                                    .flatMap(name -> items.stream()
                                            .filter(alias -> alias.item != null
                                                    && ColumnLabels.visibleName(alias.item)
                                                            .equals(name.last().text()))
                                            .limit(1)))
                    .forEach(alias -> locked.computeIfAbsent(alias, unused -> new ArrayList<>())
                            .add(lock));
        }
        locked.forEach((alias, locks) -> {
            var strength = Collections.max(Lists.map(locks, LockClause::strength));
            List<WaitPolicy> policies = Lists.map(locks, LockClause::policy);
            boolean nowait = policies.contains(WaitPolicy.NOWAIT);
            line(" FOR " + strength + " OF " + names.quote(alias.printed), 0)
                    .add(nowait ? " NOWAIT" : policies.contains(WaitPolicy.SKIP_LOCKED) ? " SKIP LOCKED" : "");
        });
    }
}
