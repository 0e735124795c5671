package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.ScanRel;
import org.tarndb.planner.algebra.SnapshotRelation;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for projections and filters. It pushes conditions down to scans, where they can become key bounds, and
 * limits scans to the columns that are used.
 */
final class ProjectFilterPlanner {
    private static final TableTerms COLUMNS_ONLY = TableTerms.ofColumns(List.of());

    private final PhysicalPlanner planner;

    ProjectFilterPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(RelNode rel, RequiredProperties required) {
        if (rel instanceof Project project) {
            return project(project, required);
        }
        List<RexNode> conjuncts = new ArrayList<>(1);
        RelNode source = collectFilters(rel, conjuncts);
        if (source instanceof TableScan scan) {
            List<Integer> all = Lists.range(Rels.width(scan));
            return scan(scan, Rexes.toExpr(conjuncts), all, ScanPlanner.Request.fieldSet(all), required);
        }
        return filter(rel, source, conjuncts, required);
    }

    /**
     * Combines the conjuncts of a filter so that stored functions run for as few rows as possible. Only a conjunct that
     * cannot fail moves forward, so the new order raises no new error and reveals nothing that a policy hides.
     */
    static Expr inEvaluationOrder(List<Expr> conjuncts) {
        for (int i = 0; i < conjuncts.size() - 1; i++) {
            if (Exprs.contains(conjuncts.get(i), Exprs::isStoredCall)
                    && Exprs.usesColumns(conjuncts.get(i))
                    && Lists.noneMatch(conjuncts, Exprs::isVolatile)) {
                List<Expr> ordered = new ArrayList<>(conjuncts);
                ordered.subList(i, ordered.size()).sort(Comparator.comparing(Exprs::canFail));
                return Logical.and(ordered);
            }
        }
        return Logical.and(conjuncts);
    }

    /** Collects the conjuncts of consecutive filters and returns the first node that is not a filter. */
    static RelNode collectFilters(RelNode rel, List<RexNode> conjuncts) {
        RelNode node = rel;
        while (node instanceof org.apache.calcite.rel.core.Filter filter) {
            conjuncts.addAll(0, Rexes.conjuncts(filter.getCondition()));
            node = filter.getInput();
        }
        return node;
    }

    private Candidate filter(RelNode rel, RelNode source, List<RexNode> conjuncts, RequiredProperties required) {
        if (source instanceof Project project
                && Rels.isSingleTable(project)
                && Lists.noneMatch(conjuncts, Rexes::isVolatile)) {
            List<RexNode> below = Rels.pushPast(conjuncts, project);
            if (below != null) {
                return planner.plan(
                        project.copy(project.getTraitSet(), List.of(Rels.filter(project.getInput(), below))), required);
            }
        }
        double rows = planner.estimator().rows(rel);
        double inputRows = planner.estimator().rows(source);
        double fraction = inputRows <= 0 ? 1 : Math.max(rows / inputRows, 1e-9);
        Candidate input = planner.plan(source, required.with(required.order(), required.rows() / fraction));
        Expr condition = inEvaluationOrder(Rexes.toExpr(conjuncts));
        Plan plan = new Filter(input.plan(), ExprCompiler.compile(condition), Math.min(rows, input.rows()));
        return new Candidate(
                plan, input.cost() + input.rowsRead(required.rows() / fraction) * Cost.EVALUATE, input.ordered());
    }

    /**
     * Plans a filtered scan.
     *
     * @param fields the table fields to output, in order
     * @param used the fields that the parent reads; the others are needed only by the conjuncts
     * @param required the required properties, with the order expressed in {@link TableTerms} numbers
     */
    private Candidate scan(
            TableScan scan, List<Expr> conjuncts, List<Integer> fields, BitSet used, RequiredProperties required) {
        ScanRel.Source source = Objects.requireNonNull(ScanRel.source(scan));
        if (source instanceof CatalogTable table) {
            return planner.scans().plan(planner.scans().request(scan, table, conjuncts, fields, used, required));
        }
        return source instanceof VirtualTable view
                ? SystemViewPlanner.plan(planner.estimator(), scan, view, Rexes.toRex(conjuncts), fields, required)
                : new SnapshotPlanner(planner.estimator())
                        .plan(scan, (SnapshotRelation) source, Rexes.toRex(conjuncts), fields, required);
    }

    /** Returns the cost of a candidate, plus the cost of sorting if it lacks the required order. */
    static double costWithSort(Candidate candidate, RequiredProperties required) {
        return candidate.cost() + (candidate.ordered() ? 0 : Cost.sort(candidate.rows(), required.rows()));
    }

    /** Projects a plan to the specified columns. */
    static Plan selectColumns(Plan plan, List<Integer> columns) {
        List<SqlType> types = plan.outputTypes();
        List<Expr> outputs = Lists.map(columns, column -> new ColumnRef(column, types.get(column), true));
        return Exprs.isIdentity(outputs, types.size()) ? plan : org.tarndb.planner.exec.Project.of(plan, outputs);
    }

    private Candidate project(Project project, RequiredProperties required) {

        List<RexNode> conjuncts = new ArrayList<>(1);
        RelNode source = collectFilters(project.getInput(), conjuncts);
        if (source instanceof TableScan scan) {
            return planProjectedScan(project, scan, Rexes.toExpr(conjuncts), required);
        }
        RelNode pushed = required.approximate()
                ? NearestPlanner.pushDown(project, required.order().get(0).column())
                : null;
        if (pushed != null) {
            return planner.plan(pushed, required);
        }
        List<SortKey> order = required.hasOrder() ? orderBelow(project, source, required.order()) : List.of();
        Candidate input = planner.plan(project.getInput(), below(required, order));
        boolean ordered = !required.hasOrder() || (input.ordered() && !order.isEmpty());
        List<Integer> plainColumns = projectedColumns(input.plan(), project);
        if (plainColumns == null) {
            return addProjection(project, input, null, ordered, required);
        }
        Candidate below = new Candidate(input.plan().inputs().get(0), input.cost(), input.ordered());
        return addProjection(project, below, plainColumns::get, ordered, required);
    }

    /** Returns the properties for a projection's input. If it cannot provide the order, a sort reads all of it. */
    private static RequiredProperties below(RequiredProperties required, List<SortKey> order) {
        return required.hasOrder() && order.isEmpty() ? RequiredProperties.NONE : required.withOrder(order);
    }

    /**
     * Returns the input columns if the plan is a projection of plain column references, otherwise null. The projection
     * may also have literals that its parent does not read, such as the placeholders of unused columns. They map to -1.
     */
    private static @Nullable List<Integer> projectedColumns(Plan plan, Project parent) {
        if (!(plan instanceof org.tarndb.planner.exec.Project project)) {
            return null;
        }
        BitSet used = Rexes.fieldsOf(parent.getProjects());
        List<Integer> columns = new ArrayList<>(project.expressions().size());
        for (CompiledExpr expression : project.expressions()) {
            if (expression.source() instanceof ColumnRef column) {
                columns.add(column.index());
            } else if (expression.source() instanceof Literal && !used.get(columns.size())) {
                columns.add(-1);
            } else {
                return null;
            }
        }
        return columns;
    }

    /** Plans a projection of the rows of a scan that satisfy some conjuncts. */
    Candidate planProjectedScan(Project project, TableScan scan, List<Expr> conjuncts, RequiredProperties required) {
        BitSet used = Rexes.fieldsOf(project.getProjects());
        BitSet read = new BitSet();
        read.or(used);
        for (int i = 0; i < conjuncts.size(); i++) {
            Exprs.collectColumns(conjuncts.get(i), read);
        }
        // The scan can output the columns directly if they are distinct and include those that the conjuncts use.
        int width = project.getProjects().size();
        boolean direct = Rels.selectsColumns(project) && used.cardinality() == width && read.cardinality() == width;
        List<Integer> scanFields =
                direct ? Lists.map(project.getProjects(), output -> ((RexInputRef) output).getIndex()) : Lists.of(read);
        CatalogTable table = required.approximate() ? CatalogTable.of(scan) : null;
        if (table != null) {
            Expr distance = Rexes.toExpr(
                    project.getProjects().get(required.order().get(0).column()));
            Candidate nearest = planner.scans()
                    .nearest(planner.scans().request(scan, table, conjuncts, scanFields, used, required), distance);
            if (nearest != null) {
                return addProjection(project, nearest, scanFields::indexOf, true, required);
            }
        }
        List<SortKey> order = required.hasOrder() ? orderBelow(project, scan, required.order()) : List.of();
        Candidate input = scan(scan, conjuncts, scanFields, used, below(required, order));
        boolean ordered = !required.hasOrder() || (input.ordered() && !order.isEmpty());
        if (direct) {
            return new Candidate(input.plan(), input.cost(), ordered);
        }
        return addProjection(project, input, scanFields::indexOf, ordered, required);
    }

    /** Maps an order to the terms of a projection's source. Returns an empty list if a key is not a term. */
    private List<SortKey> orderBelow(Project project, RelNode source, List<SortKey> order) {
        CatalogTable table = CatalogTable.of(source);
        TableTerms terms = table == null ? COLUMNS_ONLY : planner.scans().terms(table);
        List<SortKey> below = new ArrayList<>(order.size());
        for (SortKey key : order) {
            Expr value = Rexes.toExpr(project.getProjects().get(key.column()));
            while (terms.term(value) == TableTerms.NONE && value instanceof CastExpr cast && keepsOrder(cast)) {
                value = cast.operand();
            }
            if (terms.term(value) != TableTerms.NONE) {
                below.add(new SortKey(terms.term(value), key.descending(), key.nullsFirst()));
            } else if (!(value instanceof Literal)) {
                return List.of();
            }
        }
        return below;
    }

    /** Returns whether a cast only widens the type or applies a collation with the same order. */
    private static boolean keepsOrder(CastExpr cast) {
        SqlType from = cast.operand().type();
        return Collation.haveSameOrder(from, cast.type())
                && (Casts.isIdentity(from, cast.type()) || cast.isCollation());
    }

    private static Candidate addProjection(
            Project project,
            Candidate input,
            @Nullable IntUnaryOperator columns,
            boolean ordered,
            RequiredProperties required) {
        List<Expr> expressions =
                columns == null ? Rexes.toExpr(project.getProjects()) : Rexes.toExpr(project.getProjects(), columns);
        Plan plan = input.plan() instanceof ValuesScan values && values.rows().equals(List.of(List.of()))
                ? ValuesScan.of(List.of(expressions), Rels.types(project))
                : org.tarndb.planner.exec.Project.of(input.plan(), expressions);
        return new Candidate(
                plan, input.cost() + Cost.batched(input.rowsRead(required.rows())) * Cost.EVALUATE, ordered);
    }
}
