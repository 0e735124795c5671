package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.window.Ordinality;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A total order for the rows of each relation in a backfill's query. A repair runs the plan again for a few rows, and
 * must choose among them as the first run did, whatever order an index or a join produces. Every operator whose result
 * depends on the order of its input therefore sorts by this one. Not thread-safe.
 *
 * <p>Two rows tie only if no expression can tell them apart, and their order does not depend on any other row. It is
 * the order that the query may intend: that of a sorted subquery, the branches of a union, a function's rows, and
 * otherwise the row keys. Subqueries pass its keys on in hidden columns.
 */
final class TieBreaker {
    /** The limit for the keys that a subquery passes on, which can double with each level of WITH queries. */
    private static final int MAX_KEYS = 64;

    /** The number of a function's rows above which a query probably relies on LIMIT to stop it. */
    private static final double LONG_SERIES_ROWS = 10_000;

    private final QueryCompilation compilation;
    private final Map<RelNode, List<OrderKey>> orders = new HashMap<>();
    /** The nodes that {@link #number} has created. */
    private final Set<RelNode> numbered = new HashSet<>();
    /** Those that may not end, or only after very many rows. */
    private final Set<RelNode> endless = new HashSet<>();
    /** The inputs of limits that read such a node. */
    private final Set<RelNode> unsortable = new HashSet<>();

    TieBreaker(QueryCompilation compilation) {
        this.compilation = compilation;
    }

    /** Returns whether some values of a type are equal but distinguishable, as 1.0 and 1.00. */
    static boolean isInexact(SqlType type) {
        return !type.baseType().hasLosslessKey();
    }

    /** Returns whether a call depends on the order of the aggregation's input, even with a complete ORDER BY. */
    static boolean needsSortedInput(AggregateCall call, List<SqlType> inputTypes) {
        boolean choosesAmongEqual = false;
        for (int column : call.stateColumns()) {
            choosesAmongEqual |= isInexact(inputTypes.get(column));
        }
        boolean rounds = call.type().kind().isApproximate() || call.type().kind() == TypeKind.EXTENSION;
        return switch (call.function()) {
            case COUNT_STAR, COUNT, REGR_COUNT, GROUPING -> false;
            case SUM, AVG, STDDEV_POP, STDDEV_SAMP, VAR_POP, VAR_SAMP ->
                rounds || (call.distinct() && choosesAmongEqual);
            default -> call.function().dependsOnOrder() ? call.distinct() : rounds || choosesAmongEqual;
        };
    }

    /** Appends the order of a relation to some sort keys. */
    List<OrderKey> extend(List<OrderKey> order, RelNode rel) {
        List<Expr> sorted = OrderKey.exprs(order);
        return Lists.concat(order, Lists.filter(orderOf(rel), key -> indexOf(key.expr(), sorted) < 0));
    }

    /** Sorts a relation, whose columns keep their positions. */
    RelNode sort(RelNode rel) {
        if (isInOrder(rel)) {
            return rel;
        }
        List<Expr> columns = Rels.columns(rel);
        List<SortKey> keys = addKeys(orderOf(rel), columns);
        return Rels.sort(Rels.project(rel, columns), keys, null, null);
    }

    /** Projects some expressions, followed by the keys of the input's order that are not among them. */
    RelNode project(RelNode input, List<Expr> exprs) {
        RelNode rows = isGenerated(input) ? number(input) : input;
        List<OrderKey> order = orderOf(rows);
        List<Expr> columns = new ArrayList<>(exprs);
        List<SortKey> keys = addKeys(order.subList(0, Math.min(order.size(), MAX_KEYS)), columns);
        RelNode result = compilation.subqueries().project(rows, columns);
        List<OrderKey> passed = toOrder(keys, result);
        orders.put(
                result,
                order.size() <= MAX_KEYS
                        ? passed
                        : Lists.concat(passed, byValues(Rels.columns(result).subList(0, exprs.size()))));
        return result;
    }

    /** Builds UNION ALL over the projections of some inputs. Hidden columns hold the branch and its order. */
    RelNode unionAll(List<RelNode> inputs, List<List<Expr>> exprs) {
        int width = exprs.get(0).size();
        List<RelNode> branches = Lists.map(Lists.range(inputs.size()), i -> project(inputs.get(i), exprs.get(i)));
        // A branch has nulls for the keys of the others. Keys of the same types and directions share their columns.
        List<OrderKey> nulls = new ArrayList<>(List.of(new OrderKey(Literal.ofNull(SqlType.INTEGER), false, false)));
        Map<List<OrderKey>, Integer> offsets = new HashMap<>();
        List<Integer> branchOffsets = new ArrayList<>();
        for (RelNode branch : branches) {
            List<OrderKey> shape = Lists.map(
                    orderOf(branch),
                    key -> key.withExpr(Literal.ofNull(key.expr().type())));
            branchOffsets.add(offsets.computeIfAbsent(shape, added -> {
                nulls.addAll(added);
                return nulls.size() - added.size();
            }));
        }
        List<RelNode> padded = new ArrayList<>();
        for (int i = 0; i < branches.size(); i++) {
            RelNode branch = branches.get(i);
            List<Expr> columns = new ArrayList<>(Rels.columns(branch).subList(0, width));
            columns.addAll(OrderKey.exprs(nulls));
            columns.set(width, new Literal(SqlType.INTEGER, (long) i));
            int position = width + branchOffsets.get(i);
            for (OrderKey key : orderOf(branch)) {
                columns.set(position++, key.expr());
            }
            padded.add(Rels.project(branch, columns));
        }
        RelNode union = LogicalUnion.create(padded, true);
        List<Expr> columns = Rels.columns(union);
        orders.put(union, Lists.map(Lists.range(nulls.size()), i -> nulls.get(i).withExpr(columns.get(width + i))));
        return union;
    }

    /** Appends the position of each row to a relation that every run returns in the same order. */
    RelNode number(RelNode rel) {
        RelNode result = OperatorRel.blocking(
                        rel, Lists.concat(Rels.types(rel), List.of(SqlType.BIGINT)), List.of(), Ordinality::new)
                .withReadColumns(ImmutableBitSet.of());
        numbered.add(result);
        if (!rel.getInputs().isEmpty()
                || ((OperatorRel) rel).implement(List.of()).estimatedRows() > LONG_SERIES_ROWS) {
            endless.add(result);
        }
        setOrder(result, List.of(new SortKey(Rels.width(rel), false, false)));
        return result;
    }

    /** Records the total order of an operator's result. */
    void setOrder(RelNode rel, List<SortKey> keys) {
        orders.put(rel, toOrder(keys, rel));
    }

    /** Returns whether every run returns the rows of a relation in the same order, so that they need no sort. */
    boolean isInOrder(RelNode rel) {
        return isNumbered(rel) || !compilation.anyQuery(rel, query -> Rels.hasNode(query, TableScan.class));
    }

    private boolean isNumbered(RelNode rel) {
        CommonTableDefinition common = compilation.commonTableOf(rel);
        if (common != null) {
            return isNumbered(common.rel());
        }
        return rel instanceof Project || rel instanceof Filter ? isNumbered(rel.getInput(0)) : numbered.contains(rel);
    }

    /** Notes that a limit without ORDER BY sorts a relation, and therefore reads all of it. */
    void onSortForLimit(RelNode input) {
        if (!endless.isEmpty() && compilation.anyQuery(input, this::hasEndlessNode)) {
            unsortable.add(input);
        }
    }

    private boolean hasEndlessNode(RelNode rel) {
        return endless.contains(rel) || Lists.anyMatch(rel.getInputs(), this::hasEndlessNode);
    }

    /** Returns whether the query may rely on its limit to end the input, which a sort would prevent. */
    boolean sortsEndlessInput(Sort limit) {
        return unsortable.contains(limit.getInput());
    }

    /** Returns whether a node reads no relation, and can have several rows, such as a function or VALUES. */
    private boolean isGenerated(RelNode rel) {
        return rel instanceof OperatorRel leaf
                && leaf.getInputs().isEmpty()
                && compilation.commonTableOf(rel) == null
                && !(leaf.implement(List.of()) instanceof ValuesScan values
                        && values.rows().size() <= 1);
    }

    private List<OrderKey> orderOf(RelNode rel) {
        List<OrderKey> order = orders.get(rel);
        if (order == null) {
            order = derive(rel);
            orders.put(rel, order);
        }
        return order;
    }

    private List<OrderKey> derive(RelNode rel) {
        List<Expr> columns = Rels.columns(rel);
        CatalogTable stored = CatalogTable.of(rel);
        if (stored != null) {
            TableDef table = stored.table();
            return table.hasPrimaryKey() && stored.hasValidKeys()
                    ? ascending(Lists.map(table.primaryKey(), columns::get))
                    : ascending(List.of(columns.get(table.columns().size())));
        }
        CommonTableDefinition common = compilation.commonTableOf(rel);
        if (common != null) {
            return orderOf(common.rel());
        }
        if (rel instanceof Sort sort && !Rels.sortKeys(sort).isEmpty()) {
            return toOrder(Rels.sortKeys(sort), rel); // The analyzer has extended every sort.
        }
        if (rel instanceof Aggregate groups) {
            return ascending(columns.subList(0, groups.getGroupCount()));
        }
        if (rel instanceof BiRel join) {
            int offset = Rels.width(join.getLeft());
            List<OrderKey> right = columns.size() > offset ? orderOf(join.getRight()) : List.of();
            return Lists.concat(
                    orderOf(join.getLeft()),
                    Lists.map(right, key -> key.withExpr(Exprs.remapColumns(key.expr(), i -> offset + i))));
        }
        if (rel instanceof Project project) {
            List<Expr> exprs = new ArrayList<>(Rexes.toExpr(project.getProjects()));
            List<SortKey> keys = addKeys(orderOf(project.getInput()), exprs);
            List<OrderKey> kept = toOrder(Lists.filter(keys, key -> key.column() < columns.size()), rel);
            return kept.size() == keys.size() ? kept : Lists.concat(kept, byValues(columns));
        }
        if (rel instanceof Filter || rel instanceof Sort || (rel instanceof OperatorRel step && step.isStreaming())) {
            return orderOf(rel.getInput(0));
        }
        boolean isOneRow = rel instanceof OperatorRel && rel.getInputs().isEmpty() && !isGenerated(rel);
        return isOneRow ? List.of() : byValues(columns);
    }

    /** Returns an order that needs no keys. The text of a value tells it from the equal ones. */
    private static List<OrderKey> byValues(List<Expr> columns) {
        List<Expr> keys =
                new ArrayList<>(Lists.filter(columns, column -> column.type().isComparable()));
        for (Expr column : columns) {
            if (!column.type().isComparable() || isInexact(column.type())) {
                keys.add(new CastExpr(column, SqlType.TEXT));
            }
        }
        return ascending(keys);
    }

    private static List<OrderKey> ascending(List<Expr> exprs) {
        return Lists.map(exprs, expr -> new OrderKey(expr, false, false));
    }

    private static List<OrderKey> toOrder(List<SortKey> keys, RelNode rel) {
        List<Expr> columns = Rels.columns(rel);
        return Lists.map(keys, key -> new OrderKey(columns.get(key.column()), key.descending(), key.nullsFirst()));
    }

    /** Appends the keys of an order to a list of expressions unless they are in it, and returns their positions. */
    private static List<SortKey> addKeys(List<OrderKey> order, List<Expr> exprs) {
        return OrderKey.toSortKeys(order, key -> {
            if (indexOf(key, exprs) < 0) {
                exprs.add(key);
            }
            return indexOf(key, exprs);
        });
    }

    /** Finds an expression. References to the same column can differ in their nullability. */
    private static int indexOf(Expr key, List<Expr> exprs) {
        for (int i = 0; i < exprs.size(); i++) {
            if (key instanceof ColumnRef column && exprs.get(i) instanceof ColumnRef other
                    ? column.index() == other.index()
                    : Objects.equals(key, exprs.get(i))) {
                return i;
            }
        }
        return -1;
    }
}
