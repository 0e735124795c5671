package org.tarndb.planner.optimizer.rewrite;

import org.apache.calcite.plan.AbstractRelOptPlanner;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptCostImpl;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.JaninoRelMetadataProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexLiteral;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.TypeMapping;

/** A factory for Calcite clusters. Thread-safe. */
final class Clusters {
    private static final RelOptPlanner PLANNER = new IdlePlanner();

    /** Calcite's table of operators initializes in cycles, so only the lock of this class may start that. */
    private static final RexBuilder BUILDER = new RexBuilder(TypeMapping.FACTORY) {
        /** Calcite's constructor creates this literal for each cluster, with a slow check of the character set. */
        private final RexLiteral placeholder = super.makeLiteral("?");

        @Override
        public RexLiteral makeLiteral(String text) {
            return text.equals("?") ? placeholder : super.makeLiteral(text);
        }
    };

    private Clusters() {}

    static RelOptCluster create() {
        // The constructor sets a thread-local provider, which would keep Tarn's class loader reachable from the thread.
        JaninoRelMetadataProvider provider = RelMetadataQuery.THREAD_PROVIDERS.get();
        RelOptCluster cluster = RelOptCluster.create(PLANNER, BUILDER);
        RelMetadataQuery.THREAD_PROVIDERS.set(provider);
        cluster.setMetadataQuerySupplier(
                () -> new RelMetadataQuery(new ProxyingMetadataHandlerProvider(DefaultRelMetadataProvider.INSTANCE)));
        return cluster;
    }

    /** The planner that each cluster needs, although it never runs or changes. */
    private static final class IdlePlanner extends AbstractRelOptPlanner {
        /** Calcite would create a set with a cache for each cluster. No trait is ever added, so that cache stays empty. */
        private final RelTraitSet noTraits = RelTraitSet.createEmpty();

        IdlePlanner() {
            super(RelOptCostImpl.FACTORY, null);
        }

        @Override
        public RelTraitSet emptyTraitSet() {
            return noTraits;
        }

        @Override
        public void setRoot(RelNode rel) {}

        @Override
        public @Nullable RelNode getRoot() {
            return null;
        }

        @Override
        public RelNode changeTraits(RelNode rel, RelTraitSet traits) {
            return rel;
        }

        @Override
        public RelNode findBestExp() {
            throw new UnsupportedOperationException();
        }

        @Override
        public RelNode register(RelNode rel, @Nullable RelNode equivalent) {
            return rel;
        }

        @Override
        public RelNode ensureRegistered(RelNode rel, @Nullable RelNode equivalent) {
            return rel;
        }

        @Override
        public boolean isRegistered(RelNode rel) {
            return true;
        }
    }
}
