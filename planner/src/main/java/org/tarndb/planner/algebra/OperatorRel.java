package org.tarndb.planner.algebra;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.type.SqlType;

/**
 * A relational node with exactly one implementation, such as a window, a row lock or a recursive union. By default no rule
 * moves anything across it, and it keeps all columns of its inputs. The {@code with} methods declare exceptions.
 */
public final class OperatorRel extends AbstractRelNode {
    private final List<RelNode> inputs;
    private final List<Expr> expressions;
    private final boolean streaming;
    private final Function<List<Plan>, Plan> implementation;

    // These fields are assigned only in a new copy.
    private ImmutableBitSet partition = ImmutableBitSet.of();
    private @Nullable ImmutableBitSet readColumns;
    private @Nullable Numbering numbering;
    private boolean repeatable = true;
    private boolean barrier;
    private boolean groupsRows;

    /** The order in which rows are numbered. With ties, a row may have the number of its first peer. */
    public record Numbering(List<SortKey> order, boolean withTies) {}

    /**
     * Creates a node.
     *
     * @param expressions the expressions that the operator evaluates, which may hold subqueries and outer references
     * @param streaming whether the operator reads only about as many rows as its consumer does
     */
    public OperatorRel(
            RelOptCluster cluster,
            List<RelNode> inputs,
            RelDataType rowType,
            List<Expr> expressions,
            boolean streaming,
            Function<List<Plan>, Plan> implementation) {
        super(cluster, cluster.traitSetOf(Convention.NONE));
        this.inputs = new ArrayList<>(inputs);
        this.rowType = rowType;
        this.expressions = expressions;
        this.streaming = streaming;
        this.implementation = implementation;
    }

    public static OperatorRel leaf(RelOptCluster cluster, Plan plan, List<Expr> expressions) {
        return new OperatorRel(
                cluster, List.of(), TypeMapping.rowType(plan.outputTypes()), expressions, false, inputs -> plan);
    }

    /** Creates a node that reads its whole input. */
    public static OperatorRel blocking(
            RelNode input, List<SqlType> types, List<Expr> expressions, UnaryOperator<Plan> operator) {
        return new OperatorRel(
                input.getCluster(),
                List.of(input),
                TypeMapping.rowType(types),
                expressions,
                false,
                inputs -> operator.apply(inputs.get(0)));
    }

    /** Creates a node that passes on some of its input rows as it reads them. */
    public static OperatorRel streaming(RelNode input, UnaryOperator<Plan> operator) {
        return new OperatorRel(
                input.getCluster(),
                List.of(input),
                input.getRowType(),
                List.of(),
                true,
                inputs -> operator.apply(inputs.get(0)));
    }

    /** Creates a node without an operator, below which only conditions that reveal nothing about a row can move. */
    public static OperatorRel barrier(RelNode input) {
        OperatorRel rel = streaming(input, plan -> plan);
        rel.barrier = true;
        rel.readColumns = ImmutableBitSet.of();
        return rel;
    }

    public boolean isBarrier() {
        return barrier;
    }

    /**
     * Returns a copy that lets conditions on some columns move below it. The columns must have the same indexes in the
     * input, and rows that differ in them must not affect each other's results.
     */
    public OperatorRel withPartition(ImmutableBitSet columns) {
        OperatorRel copy = copy(getTraitSet(), inputs);
        copy.partition = columns;
        return copy;
    }

    /** Like {@link #withPartition}, for an operator in which the rows with equal values do affect each other. */
    public OperatorRel withGroups(ImmutableBitSet columns) {
        OperatorRel copy = withPartition(columns);
        copy.groupsRows = true;
        return copy;
    }

    public boolean groupsRows() {
        return groupsRows;
    }

    /**
     * Returns a copy that reads only some input columns, and passes the others on at the same indexes. If the operator
     * appends columns, it must do nothing else.
     */
    public OperatorRel withReadColumns(ImmutableBitSet columns) {
        OperatorRel copy = copy(getTraitSet(), inputs);
        copy.readColumns = columns;
        return copy;
    }

    /** Returns a copy whose appended columns are known to number the rows of each partition in the given order. */
    public OperatorRel withNumbering(@Nullable Numbering order) {
        OperatorRel copy = copy(getTraitSet(), inputs);
        copy.numbering = order;
        return copy;
    }

    /** Returns a copy that locks rows, or whose rows depend on more than its inputs and expressions. */
    public OperatorRel asNonRepeatable() {
        OperatorRel copy = copy(getTraitSet(), inputs);
        copy.repeatable = false;
        return copy;
    }

    /** Returns a copy that also evaluates a condition, which {@code extend} adds to the plan. */
    public OperatorRel withCondition(Expr condition, UnaryOperator<Plan> extend) {
        List<Expr> all = new ArrayList<>(expressions);
        all.add(condition);
        return copy(inputs, all, implementation.andThen(extend));
    }

    /** Returns whether this is a row lock below which conditions can move. Its expressions are those conditions. */
    public boolean isFilterableLock() {
        return !repeatable && !partition.isEmpty() && readColumns == null; // Unlike WITH, a lock reads all columns.
    }

    public ImmutableBitSet partition() {
        return partition;
    }

    /** Returns the input columns that the operator reads, or null if it needs all. */
    public @Nullable ImmutableBitSet readColumns() {
        return readColumns;
    }

    public @Nullable Numbering numbering() {
        return numbering;
    }

    public boolean isRepeatable() {
        return repeatable;
    }

    public List<Expr> expressions() {
        return expressions;
    }

    public boolean isStreaming() {
        return streaming;
    }

    public Plan implement(List<Plan> inputPlans) {
        return implementation.apply(inputPlans);
    }

    @Override
    public List<RelNode> getInputs() {
        return inputs;
    }

    @Override
    public void replaceInput(int ordinal, RelNode input) {
        inputs.set(ordinal, input);
        recomputeDigest();
    }

    @Override
    public OperatorRel copy(RelTraitSet traits, List<RelNode> newInputs) {
        return copy(newInputs, expressions, implementation);
    }

    private OperatorRel copy(List<RelNode> newInputs, List<Expr> evaluated, Function<List<Plan>, Plan> operator) {
        OperatorRel copy = new OperatorRel(getCluster(), newInputs, getRowType(), evaluated, streaming, operator);
        copy.partition = partition;
        copy.readColumns = readColumns;
        copy.numbering = numbering;
        copy.repeatable = repeatable;
        copy.barrier = barrier;
        copy.groupsRows = groupsRows;
        return copy;
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        inputs.forEach(input -> writer.input("input", input));
        return writer.item("operator", implementation);
    }
}
