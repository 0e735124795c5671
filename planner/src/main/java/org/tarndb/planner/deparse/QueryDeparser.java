package org.tarndb.planner.deparse;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.planner.deparse.Output.STEP;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.GroupingElement;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SelectItem.SelectExpression;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Bindings;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.type.SqlType;

/** The printer of queries and column names. */
final class QueryDeparser {
    /** A FROM item with its name in the stored text, and a name that is unique among the enclosing queries. */
    private record Alias(TableReference item, String stored, String printed, int depth) {}

    /** An item of a select list. */
    private record Target(Expression value, String label) {}

    final ExpressionDeparser expressions;
    private final PgNames names;
    private final BindContext context;
    private final Bindings bindings;
    private final Output out;
    private final @Nullable SchemaObject owner;
    /** The FROM items of the current query and the enclosing ones, outermost first. */
    private final List<Alias> aliases = new ArrayList<>();

    /** The names of the visible common table expressions, which hide tables. */
    private final List<String> commonTables = new ArrayList<>();

    private int depth;

    QueryDeparser(Deparser deparser, BindContext context, Output out, @Nullable SchemaObject owner) {
        this.names = deparser.names();
        this.context = context;
        this.bindings = Objects.requireNonNull(context.bindings());
        this.out = out;
        this.owner = owner;
        this.expressions = new ExpressionDeparser(deparser, context, out, this);
    }

    /** Returns the name of a column, which is qualified unless the whole query has a single FROM item. */
    String column(QualifiedName name, boolean qualified) {
        TableReference source = bindings.sources().get(name);
        String column = quote(name.last().text());
        for (Alias alias : aliases) {
            if (alias.item == source) {
                return (qualified || depth > 1 || owner instanceof RoutineDef || aliases.size() > 1
                                ? quote(alias.printed) + "."
                                : "")
                        + column;
            }
        }
        if (owner instanceof RoutineDef routine
                && !bindings.sources().containsKey(name)
                && aliases.stream().noneMatch(alias -> name.texts().equals(List.of(alias.stored)))) {
            List<String> parts = name.texts();
            parts = parts.subList(
                    parts.size() > 1 && parts.get(0).equals(routine.name().name()) ? 1 : 0, parts.size());
            return parts.size() == 1 ? parameter(parts.get(0)) : "(" + parameter(parts.get(0)) + ")." + column;
        }
        if (name.isSimple() && depth > 0 && !bindings.sources().containsKey(name)) {
            return wholeRow(name);
        }
        return owner instanceof DomainDef
                ? "VALUE"
                : name.texts().stream().map(Identifiers::quote).collect(Collectors.joining("."));
    }

    /** Returns the name of a routine's parameter, which is qualified where a column could hide it. */
    private String parameter(String name) {
        return (aliases.isEmpty()
                        ? ""
                        : quote(Objects.requireNonNull(owner).name().name()) + ".")
                + quote(name);
    }

    String parameter(int index) {
        String name = owner instanceof RoutineDef routine
                ? routine.inputs().get(index).name()
                : "";
        return name.isEmpty() ? "$" + (index + 1) : parameter(name);
    }

    /** Prints a statement of a routine: a query in BEGIN ATOMIC, or else the query that stands for RETURN. */
    void statement(Query query, boolean atomic) {
        if (atomic) {
            out.level = 1;
            query(query, List.of(), List.of(), false);
        } else {
            out.add(expressions.assigned(
                    ((SelectExpression) ((Select) query).items().get(0)).expression(), null));
        }
    }

    String wholeRow(QualifiedName table) {
        String name = table.last().text();
        for (int i = aliases.size() - 1; i >= 0; i--) {
            if (aliases.get(i).stored.equals(name)) {
                boolean isScalar = aliases.get(i).item instanceof TableFunction
                        && columnsOf(aliases.get(i).item).size() == 1;
                return quote(aliases.get(i).printed) + "."
                        + (isScalar
                                ? quote(columnsOf(aliases.get(i).item).get(0).label())
                                : "*");
            }
        }
        return quote(name) + (depth == 0 ? ".*" : "");
    }

    private List<OutputColumn> columnsOf(Node node) {
        return bindings.columns().getOrDefault(node, List.of());
    }

    void subquery(Query query, boolean namesMatter) {
        out.add("(");
        query(query, List.of(), List.of(), namesMatter);
        out.add(")");
    }

    /**
     * Prints a query.
     *
     * @param labels the names of a view's columns, or an empty list
     * @param results the columns of the enclosing set operation, or an empty list
     * @param namesMatter whether anything can refer to the names of the outputs
     */
    void query(Query query, List<String> labels, List<OutputColumn> results, boolean namesMatter) {
        int level = out.level;
        int outerAliases = aliases.size();
        int outerTables = commonTables.size();
        depth++;
        QueryExpression clauses = clausesOf(query);
        List<OutputColumn> columns = columnsOf(query);
        List<Target> targets = new ArrayList<>();
        if (clauses.body() instanceof Select select) {
            select.from().forEach(this::declare);
        }
        with(clauses.with());
        if (clauses.body() instanceof Select select) {
            for (SelectItem item : select.items()) {
                if (!(item instanceof SelectExpression selected)) {
                    throw StatementErrors.unsupported("printing a query with repeated column names", item);
                }
                targets.add(new Target(
                        selected.expression(), columns.get(targets.size()).label()));
            }
            select(select, targets, labels, results.isEmpty() ? columns : results, namesMatter);
        } else if (clauses.body() instanceof SetOperation operation) {
            setOperation(operation, labels, results.isEmpty() ? columns : results, namesMatter);
        } else if (clauses.body() instanceof Values values) {
            values(values, labels, columns);
        } else {
            out.level += STEP;
            out.add(" SELECT *")
                    .clause(" FROM ", 2)
                    .add("(")
                    .add(() -> query(clauses.body(), labels, results, true))
                    .add(") unnamed_subquery");
        }
        if (!clauses.orderBy().isEmpty()) {
            out.clause(" ORDER BY ", 1).list(clauses.orderBy(), ", ", item -> {
                int position = position(
                        item.expression(),
                        columns.stream().map(OutputColumn::label).toList());
                if (position >= 0 && targets.isEmpty()) {
                    out.add(Integer.toString(position + 1));
                } else {
                    sortKey(position < 0 ? item.expression() : targets.get(position).value, targets, labels);
                }
                expressions.direction(item);
            });
        }
        limit(clauses.limit());
        clauses.locks().forEach(lock -> lock(lock, aliases.subList(outerAliases, aliases.size())));
        aliases.subList(outerAliases, aliases.size()).clear();
        commonTables.subList(outerTables, commonTables.size()).clear();
        depth--;
        out.level = level;
    }

    /** Combines the clauses inside and outside parentheses, unless one is repeated. */
    private static QueryExpression clausesOf(Query query) {
        if (!(query instanceof QueryExpression outer)) {
            return new QueryExpression(null, query, List.of(), null, List.of(), query.position());
        }
        QueryExpression merged = outer.merged();
        return merged == null ? outer : clausesOf(merged);
    }

    private void declare(TableReference item) {
        if (item instanceof Join join) {
            declare(join.left());
            declare(join.right());
            return;
        }
        if (item instanceof JsonTable) {
            throw StatementErrors.unsupported("printing SQL/JSON syntax", item);
        }
        String stored = aliasOf(item) != null
                ? Objects.requireNonNull(aliasOf(item)).name().text()
                : ownName(item);
        Set<String> taken = aliases.stream().map(Alias::printed).collect(Collectors.toSet());
        String printed = stored;
        for (int i = 1; taken.contains(printed); i++) {
            printed = Identifier.truncate(stored, Identifier.MAX_BYTES - ("_" + i).length()) + "_" + i;
        }
        aliases.add(new Alias(item, stored, printed, depth));
    }

    private static TableReference.@Nullable TableAlias aliasOf(TableReference item) {
        return item instanceof NamedTable table
                ? table.alias()
                : item instanceof DerivedTable derived ? derived.alias() : ((TableFunction) item).alias();
    }

    private static String ownName(TableReference item) {
        return item instanceof NamedTable table
                ? table.name().last().text()
                : item instanceof TableFunction function
                        ? function.name().last().text()
                        : "unnamed_subquery";
    }

    private void with(QueryExpression.@Nullable With with) {
        if (with == null) {
            return;
        }
        with.tables().forEach(table -> commonTables.add(table.name().text()));
        out.level += STEP;
        out.add(with.recursive() ? " WITH RECURSIVE " : " WITH ").list(with.tables(), ", ", table -> {
            out.add(quote(table.name().text()) + (table.columns().isEmpty() ? "" : identifiers(table.columns())))
                    .add(
                            table.materialized() == null
                                    ? " AS ("
                                    : table.materialized() ? " AS MATERIALIZED (" : " AS NOT MATERIALIZED (")
                    .line("", 0, 0, 0);
            query(table.query(), List.of(), List.of(), true);
            out.line(")", 0, 0, 0);
        });
        out.line("", -STEP, 0, 0);
    }

    private static String identifiers(List<Identifier> names) {
        return names.stream().map(name -> quote(name.text())).collect(Collectors.joining(", ", "(", ")"));
    }

    private void values(Values values, List<String> labels, List<OutputColumn> columns) {
        out.level += STEP;
        boolean renamed = !labels.isEmpty()
                && !labels.equals(columns.stream().map(OutputColumn::label).toList());
        if (renamed) {
            out.add(" SELECT");
            for (int i = 0; i < labels.size(); i++) {
                String item = columns.get(i).label() + " AS " + quote(labels.get(i));
                out.add(i == 0 ? " " : ", ").item(i == 0, () -> out.add(item));
            }
            out.clause(" FROM ", 2);
        }
        out.add(renamed ? "(VALUES " : " VALUES ").list(values.rows(), ", ", row -> {
            out.add("(");
            for (int i = 0; i < row.values().size(); i++) {
                out.add(i == 0 ? "" : ",").add(expressions.assigned(row.values().get(i), typeOf(columns, i)));
            }
            out.add(")");
        });
        out.add(renamed ? ") \"*VALUES*\"" : "");
    }

    private static @Nullable ColumnDef typeOf(List<OutputColumn> columns, int position) {
        return position < columns.size()
                        && !Coercer.isUnknown(columns.get(position).expr())
                ? ExpressionDeparser.of(columns.get(position).expr().type().unconstrained())
                : null;
    }

    private void select(
            Select select, List<Target> targets, List<String> labels, List<OutputColumn> results, boolean namesMatter) {
        List<String> own = targets.stream().map(Target::label).toList();
        out.level += STEP;
        out.add(select.distinct() ? " SELECT DISTINCT" : " SELECT");
        if (!select.distinctOn().isEmpty()) {
            out.add(" DISTINCT ON (")
                    .list(
                            select.distinctOn(),
                            ", ",
                            key -> sortKey(
                                    position(key, own) < 0 ? key : targets.get(position(key, own)).value,
                                    targets,
                                    labels))
                    .add(")");
        }
        for (int i = 0; i < targets.size(); i++) {
            Expression value = targets.get(i).value;
            String label = (labels.isEmpty() ? own : labels).get(i);
            String implied = value instanceof ColumnReference column
                            && bindings.sources().containsKey(column.name())
                    ? column.name().last().text()
                    : namesMatter ? null : "?column?";
            Runnable printer = expressions.selected(value, typeOf(results, i));
            out.add(i == 0 ? " " : ", ")
                    .item(i == 0, () -> out.add(printer).add(label.equals(implied) ? "" : " AS " + quote(label)));
        }
        for (int i = 0; i < select.from().size(); i++) {
            TableReference item = select.from().get(i);
            if (i == 0) {
                out.clause(" FROM ", 2);
                from(item);
            } else {
                out.add(", ").item(false, () -> from(item));
            }
        }
        condition(" WHERE ", 1, select.where());
        if (select.groupBy() != null) {
            out.clause(select.groupBy().distinct() ? " GROUP BY DISTINCT " : " GROUP BY ", 1)
                    .list(select.groupBy().elements(), ", ", element -> grouping(element, targets, true));
        }
        condition(" HAVING ", 0, select.having());
        if (!select.windows().isEmpty()) {
            out.clause(" WINDOW ", 1).list(select.windows(), ", ", window -> {
                out.add(quote(window.name().text()) + " AS ");
                expressions.window(window.specification());
            });
        }
        condition(" QUALIFY ", 0, select.qualify());
    }

    private void condition(String keyword, int extra, @Nullable Expression condition) {
        if (condition != null) {
            out.clause(keyword, extra).add(expressions.assigned(condition, ExpressionDeparser.of(SqlType.BOOLEAN)));
        }
    }

    /** Returns the position of the output that a number or a name denotes, or -1. */
    private static int position(Expression key, List<String> labels) {
        return key instanceof Literal.ExactNumber number && number.integer()
                ? number.value().intValue() - 1
                : key instanceof ColumnReference column && column.name().isSimple()
                        ? labels.indexOf(column.name().last().text())
                        : -1;
    }

    /** Qualifies a column if another output has its name. */
    private void sortKey(Expression key, List<Target> targets, List<String> labels) {
        if (!(key instanceof ColumnReference column)) {
            expressions.key(key);
            return;
        }
        String name = column.name().last().text();
        out.add(column(
                column.name(),
                IntStream.range(0, targets.size())
                        .anyMatch(i -> name.equals(labels.isEmpty() ? targets.get(i).label : labels.get(i))
                                && !(targets.get(i).value instanceof ColumnReference other
                                        && other.name().last().text().equals(name)))));
    }

    private void grouping(GroupingElement element, List<Target> targets, boolean mayOmitParentheses) {
        if (element instanceof GroupingElement.GroupingSet set) {
            boolean bare = mayOmitParentheses && set.expressions().size() == 1;
            out.add(bare ? "" : "(")
                    .list(set.expressions(), ", ", key -> {
                        int position = key instanceof ColumnReference column
                                        && bindings.sources().containsKey(column.name())
                                ? -1
                                : position(
                                        key, targets.stream().map(Target::label).toList());
                        expressions.key(position < 0 ? key : targets.get(position).value);
                    })
                    .add(bare ? "" : ")");
        } else if (element instanceof GroupingElement.GroupingSets sets) {
            out.add("GROUPING SETS (")
                    .list(sets.elements(), ", ", inner -> grouping(inner, targets, false))
                    .add(")");
        } else {
            out.add(element instanceof GroupingElement.Rollup ? "ROLLUP(" : "CUBE(")
                    .list(
                            element instanceof GroupingElement.Rollup rollup
                                    ? rollup.sets()
                                    : ((GroupingElement.Cube) element).sets(),
                            ", ",
                            set -> grouping(set, targets, true))
                    .add(")");
        }
    }

    private void from(TableReference item) {
        if (item instanceof Join join) {
            join(join);
            return;
        }
        String printed =
                aliases.stream().filter(alias -> alias.item == item).findFirst().orElseThrow().printed;
        TableReference.TableAlias alias = aliasOf(item);
        List<TypeName> types = List.of();
        if (item instanceof NamedTable table) {
            List<String> parts = table.name().texts();
            out.add(
                    parts.size() == 1
                            ? quote(parts.get(0))
                            : commonTables.contains(parts.get(1))
                                    ? quote(parts.get(0)) + "." + quote(parts.get(1))
                                    : names.printRelation(new ObjectName(parts.get(0), parts.get(1))));
        } else if (item instanceof DerivedTable derived) {
            out.add(derived.lateral() ? "LATERAL " : "");
            subquery(derived.query(), true);
        } else if (item instanceof TableFunction function) {
            boolean[] lateral = {function.lateral()};
            function.items().stream()
                    .flatMap(call -> call.arguments().stream())
                    .forEach(argument -> SqlPrinter.rewrite(argument, new SqlRewriter() {
                        @Override
                        public QualifiedName column(QualifiedName name) {
                            lateral[0] |= aliases.stream()
                                    .anyMatch(other -> other.depth == depth
                                            && other.item == bindings.sources().get(name));
                            return name;
                        }
                    }));
            out.add(lateral[0] ? "LATERAL " : "")
                    .add(function.rowsFrom().isEmpty() ? "" : "ROWS FROM(")
                    .list(function.items(), ", ", call -> {
                        out.add(expressions.assigned(call.call(), null));
                        TableReference.TableAlias columns = call.alias();
                        if (columns != null && !function.rowsFrom().isEmpty()) {
                            Iterator<TypeName> declared = call.columnTypes().iterator();
                            out.add(" AS (")
                                    .list(
                                            columns.columns(),
                                            ", ",
                                            column -> out.add(quote(column.text()) + " "
                                                    + expressions.typeName(context.declare(declared.next()))))
                                    .add(")");
                        }
                    })
                    .add(function.rowsFrom().isEmpty() ? "" : ")")
                    .add(function.withOrdinality() ? " WITH ORDINALITY" : "");
            types = function.columnTypes();
        }
        if (alias != null || !(item instanceof NamedTable) || !printed.equals(ownName(item))) {
            out.add(" " + quote(printed));
        }
        if (item instanceof TableFunction || (alias != null && !alias.columns().isEmpty())) {
            Iterator<TypeName> declared = types.iterator();
            out.add("(")
                    .list(
                            columnsOf(item),
                            ", ",
                            column -> out.add(quote(column.label())
                                    + (declared.hasNext()
                                            ? " " + expressions.typeName(context.declare(declared.next()))
                                            : "")))
                    .add(")");
        }
    }

    private void join(Join join) {
        boolean nested = out.pretty && join.right() instanceof Join;
        List<Identifier> using = join.using();
        if (join.natural()) {
            using = labelsOf(join.left())
                    .filter(labelsOf(join.right()).toList()::contains)
                    .map(Identifiers::of)
                    .toList();
        }
        boolean cross = join.on() == null
                && using.isEmpty()
                && (join.type() == Join.Type.INNER || join.type() == Join.Type.CROSS);
        out.strict("(").add(() -> from(join.left()));
        out.clause(
                cross ? " CROSS JOIN " : join.type() == Join.Type.INNER ? " JOIN " : " " + join.type() + " JOIN ",
                STEP / 2);
        out.add(nested ? "(" : "").add(() -> from(join.right())).add(nested ? ")" : "");
        if (join.on() != null) {
            out.add(" ON ")
                    .strict("(")
                    .add(expressions.assigned(join.on(), ExpressionDeparser.of(SqlType.BOOLEAN)))
                    .strict(")");
        } else if (!cross) {
            out.add(using.isEmpty() ? " ON TRUE" : " USING " + identifiers(using));
        }
        out.strict(")");
    }

    private Stream<String> labelsOf(TableReference item) {
        return columnsOf(item).stream().map(OutputColumn::label);
    }

    private void setOperation(Query query, List<String> labels, List<OutputColumn> results, boolean namesMatter) {
        if (!(query instanceof SetOperation last)) {
            boolean hasClauses = query instanceof QueryExpression;
            out.add(hasClauses ? "(" : "")
                    .add(() -> query(query, labels, results, namesMatter))
                    .add(hasClauses ? ")" : "");
            return;
        }
        // Recursion could overflow the stack on a long chain.
        Deque<Query> rights = new ArrayDeque<>();
        Query first = last;
        while (first instanceof SetOperation link && link.operator() == last.operator() && link.all() == last.all()) {
            rights.push(link.right());
            first = link.left();
        }
        int indent = first instanceof SetOperation ? STEP : 0;
        if (indent > 0) {
            out.add("(").line("", indent, 0, 0);
        }
        setOperation(first, labels, results, namesMatter);
        for (Query right : rights) {
            out.line(indent > 0 ? ") " : "", -indent, 0, 0).add(last.operator() + (last.all() ? " ALL " : " "));
            indent = right instanceof SetOperation ? STEP : 0;
            out.add(indent > 0 ? "(" : "").line("", indent, 0, 0);
            setOperation(right, labels, results, false);
            if (indent > 0) {
                out.line(")", -indent, 0, 0);
            }
            indent = 0;
        }
    }

    private void limit(QueryExpression.@Nullable RowLimit limit) {
        ColumnDef type = ExpressionDeparser.of(SqlType.BIGINT);
        if (limit != null && limit.offset() != null) {
            out.clause(" OFFSET ", 0).add(expressions.assigned(limit.offset(), type));
        }
        if (limit != null && limit.count() != null) {
            out.clause(limit.withTies() ? " FETCH FIRST (" : " LIMIT ", 0)
                    .add(expressions.assigned(limit.count(), type))
                    .add(limit.withTies() ? ") ROWS WITH TIES" : "");
        } else if (limit != null && limit.offset() == null) {
            out.clause(" LIMIT ALL", 0);
        }
    }

    private void lock(LockClause lock, List<Alias> items) {
        for (Alias alias : items) {
            if (lock.tables().isEmpty()
                    ? !(alias.item instanceof TableFunction)
                    : lock.tables().stream().anyMatch(name -> name.last().text().equals(alias.stored))) {
                out.clause(" FOR " + lock.strength() + " OF " + quote(alias.printed), 0)
                        .add(
                                lock.policy() == LockClause.WaitPolicy.NOWAIT
                                        ? " NOWAIT"
                                        : lock.policy() == LockClause.WaitPolicy.SKIP_LOCKED ? " SKIP LOCKED" : "");
            }
        }
    }
}
