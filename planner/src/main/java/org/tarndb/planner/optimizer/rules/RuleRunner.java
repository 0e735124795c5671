package org.tarndb.planner.optimizer.rules;

import java.util.List;
import org.apache.calcite.plan.Context;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptCost;
import org.apache.calcite.plan.RelOptCostImpl;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.hep.HepMatchOrder;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.metadata.MetadataHandler;
import org.apache.calcite.rel.metadata.MetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.rules.AggregateJoinTransposeRule;
import org.apache.calcite.rel.rules.HyperGraph;
import org.apache.calcite.rel.rules.JoinExpandOrToUnionRule;
import org.apache.calcite.rel.rules.JoinToHyperGraphRule;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlExplainLevel;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.RelMap;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.type.SqlType;

/**
 * One run of Calcite's planner. The caller builds a small tree of the nodes that a rule may change, over opaque {@link
 * #input inputs}. The runner answers the rule's questions from Tarn's statistics, and converts the result back.
 */
final class RuleRunner {
    /** Calcite's simplifier has other arithmetic, and the rewrites rely on the shape of the results. */
    private static final Context CONTEXT = Contexts.of(
            RelBuilder.Config.DEFAULT
                    .withSimplify(false)
                    .withSimplifyValues(false)
                    .withBloat(-1)
                    .withAggregateUnique(true)
                    .withPruneInputOfAggregate(false)
                    .withDedupAggregateCalls(false),
            (RelFactories.JoinFactory)
                    (left, right, hints, condition, variables, type, done) -> Rels.join(left, right, condition, type),
            (RelFactories.ProjectFactory)
                    (input, hints, nodes, names, variables) -> Rels.project(input, Lists.map(nodes, Rexes::toExpr)));

    static final RelBuilderFactory BUILDERS = (cluster, schema) -> new RelBuilder(CONTEXT, cluster, schema) {
        /**
         * JoinExpandOrToUnionRule negates the earlier operands of an OR, which would lose the rows where one is NULL.
         */
        @Override
        public RexNode not(RexNode operand) {
            return Rexes.toRex(Call.of(Intrinsic.IS_NOT_TRUE, SqlType.BOOLEAN, Rexes.toExpr(operand)));
        }
    };

    // The classes of a rule initialize in a cycle, so only the lock of this class may start that.
    static final RelOptRule TO_HYPERGRAPH = JoinToHyperGraphRule.Config.DEFAULT.toRule();
    static final RelOptRule AGGREGATE_BELOW_JOIN = AggregateJoinTransposeRule.Config.EXTENDED
            .withOperandFor(LogicalAggregate.class, Join.class, true)
            .withRelBuilderFactory(BUILDERS)
            .toRule();
    static final RelOptRule OR_TO_UNION = JoinExpandOrToUnionRule.Config.DEFAULT
            .withRelBuilderFactory(BUILDERS)
            .toRule();

    /** {@link Metadata} overrides what the rules ask for, so no handler is generated, by Janino or by reflection. */
    private static final MetadataHandlerProvider NO_HANDLERS = new MetadataHandlerProvider() {
        @Override
        public <H extends MetadataHandler<?>> @Nullable H handler(Class<H> type) {
            return null;
        }
    };

    /** The conversion of the nodes that a rewrite treats in its own way. */
    interface Conversion {
        /** Returns Tarn's form of a join of converted inputs. */
        default RelNode join(RelNode left, RelNode right, Expr condition, JoinRelType type) {
            return Rels.join(left, right, condition, type);
        }

        /** Returns Tarn's form of an aggregation of a converted input. */
        default RelNode aggregate(Aggregate aggregate, RelNode input) {
            throw new IllegalStateException("unexpected aggregation");
        }

        /** Returns the cost of a converted relation, for a rule that compares alternatives. */
        default double cost(RelNode rel) {
            return 0;
        }
    }

    private final RowEstimator estimator;
    private final Conversion conversion;
    private final RelMap<RelNode> converted = new RelMap<>();
    private final Metadata metadata = new Metadata();

    RuleRunner(RowEstimator estimator, Conversion conversion) {
        this.estimator = estimator;
        this.conversion = conversion;
    }

    /** Returns a leaf that stands for a relation. */
    static RelNode input(RelNode rel) {
        return new Input(rel);
    }

    RelMetadataQuery metadata() {
        return metadata;
    }

    /** Applies a rule from the leaves upward, at most a number of times. Returns null if it changes nothing. */
    @Nullable
    RelNode run(RelOptRule rule, RelNode root, int limit) {
        HepProgram program = HepProgram.builder()
                .addMatchOrder(HepMatchOrder.BOTTOM_UP)
                .addMatchLimit(limit)
                .addRuleInstance(rule)
                .build();
        // Digests do not distinguish Tarn's opaque operators, so equal-looking nodes must not be merged.
        HepPlanner planner = new HepPlanner(program, null, true, null, RelOptCostImpl.FACTORY);
        root.getCluster().setMetadataQuerySupplier(() -> metadata);
        root.getCluster().invalidateMetadataQuery();
        planner.setRoot(root);
        RelNode before = planner.getRoot();
        RelNode result = planner.findBestExp();
        return planner.getRoot() == before ? null : result;
    }

    /** Returns Tarn's form of a rule's result. */
    RelNode convert(RelNode node) {
        RelNode rel = node.stripped();
        RelNode result = rel instanceof Input input ? input.rel : converted.get(rel);
        if (result == null) {
            result = convert(rel, Lists.map(rel.getInputs(), this::convert));
            converted.put(rel, result);
        }
        return result;
    }

    private RelNode convert(RelNode rel, List<RelNode> inputs) {
        if (rel instanceof Join join) {
            return conversion.join(inputs.get(0), inputs.get(1), Rexes.toExpr(join.getCondition()), join.getJoinType());
        }
        if (rel instanceof Project project) {
            return Rels.project(inputs.get(0), Rexes.toExpr(project.getProjects()));
        }
        return rel instanceof Union union
                ? LogicalUnion.create(inputs, union.all)
                : conversion.aggregate((Aggregate) rel, inputs.get(0));
    }

    private static final class Input extends AbstractRelNode {
        final RelNode rel;

        Input(RelNode rel) {
            super(rel.getCluster(), rel.getCluster().traitSet());
            this.rel = rel;
            this.rowType = rel.getRowType();
        }

        @Override
        public RelWriter explainTerms(RelWriter writer) {
            return writer.item("relation", rel.getId());
        }
    }

    /** Tarn's statistics, keys and costs in the form of Calcite's metadata. */
    private final class Metadata extends RelMetadataQuery {
        Metadata() {
            super(NO_HANDLERS);
        }

        @Override
        public Double getRowCount(RelNode rel) {
            return hasTarnForm(rel) ? estimator.rows(convert(rel)) : 1;
        }

        @Override
        public @Nullable RelOptCost getCumulativeCost(RelNode rel) {
            return hasTarnForm(rel) ? new RelOptCostImpl(conversion.cost(convert(rel))) : null;
        }

        /** Calcite's trace log also asks about the nodes of an unfinished search. */
        private boolean hasTarnForm(RelNode rel) {
            return converted.get(rel) != null
                    || (!(rel.stripped() instanceof HyperGraph)
                            && Lists.allMatch(rel.stripped().getInputs(), this::hasTarnForm));
        }

        @Override
        public Boolean areColumnsUnique(RelNode rel, ImmutableBitSet columns, boolean ignoreNulls) {
            return ColumnFacts.isUnique(convert(rel), columns.asList());
        }

        @Override
        public RelOptPredicateList getPulledUpPredicates(RelNode rel) {
            return RelOptPredicateList.EMPTY;
        }

        @Override
        public @Nullable Double getMaxRowCount(RelNode rel) {
            return null;
        }

        @Override
        public Boolean isVisibleInExplain(RelNode rel, SqlExplainLevel level) {
            return true;
        }
    }
}
