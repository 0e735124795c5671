package org.tarndb.planner.optimizer.rewrite;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.calcite.plan.AbstractRelOptPlanner;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptCostImpl;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexLiteral;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.TypeMapping;

/**
 * A factory for Calcite clusters without a metadata provider or an expression factory.
 *
 * <p>The constructor of {@link RelOptCluster} cannot be overridden, and installs the default provider. That loads about
 * 700 classes, including Calcite's whole runtime library and a signed jar, none of which Tarn uses. This class instead
 * creates the object as deserialization would. It falls back to the constructor if the JVM does not allow that, or if
 * another version of Calcite has other fields.
 */
final class Clusters {
    private static final List<String> FIELDS =
            List.of("planner", "typeFactory", "emptyTraitSet", "nextCorrel", "mapCorrelToRel");
    /** The number of instance fields in the tested version of Calcite. The others may be null. */
    private static final int FIELD_COUNT = 12;
    /** Later versions print a warning when reflection sets a final field (JEP 500). */
    private static final int LAST_JDK = 25;

    private static final Field[] SETTERS = new Field[FIELDS.size()];
    private static final @Nullable Constructor<?> ALLOCATOR = findAllocator();

    private static final RelOptPlanner PLANNER = new IdlePlanner();

    private Clusters() {}

    private static @Nullable Constructor<?> findAllocator() {
        int count = 0;
        for (Field field : RelOptCluster.class.getDeclaredFields()) {
            count += field.isSynthetic() ? 0 : 1;
        }
        if (count != FIELD_COUNT || Runtime.version().feature() > LAST_JDK) {
            return null;
        }
        try {
            for (int i = 0; i < SETTERS.length; i++) {
                SETTERS[i] = RelOptCluster.class.getDeclaredField(FIELDS.get(i));
                SETTERS[i].setAccessible(true);
            }
            // The module jdk.unsupported exports this class to serialization libraries (JEP 260).
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(
                            factory.getMethod("getReflectionFactory").invoke(null),
                            RelOptCluster.class,
                            Object.class.getConstructor());
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return null;
        }
    }

    static RelOptCluster create() {
        RelOptCluster cluster = allocate();
        cluster.setMetadataQuerySupplier(
                () -> new RelMetadataQuery(new ProxyingMetadataHandlerProvider(DefaultRelMetadataProvider.INSTANCE)));
        return cluster;
    }

    /** Calcite's table of operators initializes in cycles, so only the lock of this class may start that. */
    private static final class BuilderHolder {
        static final RexBuilder BUILDER = new RexBuilder(TypeMapping.FACTORY) {
            /** Calcite's constructor creates this literal for each cluster, with a slow check of the character set. */
            private final RexLiteral placeholder = super.makeLiteral("?");

            @Override
            public RexLiteral makeLiteral(String text) {
                return text.equals("?") ? placeholder : super.makeLiteral(text);
            }
        };
    }

    private static RelOptCluster allocate() {
        if (ALLOCATOR == null) {
            return RelOptCluster.create(PLANNER, BuilderHolder.BUILDER);
        }
        Object[] values = {PLANNER, TypeMapping.FACTORY, PLANNER.emptyTraitSet(), new AtomicInteger(), new HashMap<>()};
        try {
            RelOptCluster cluster = (RelOptCluster) ALLOCATOR.newInstance();
            for (int i = 0; i < SETTERS.length; i++) {
                SETTERS[i].set(cluster, values[i]);
            }
            return cluster;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("could not create a cluster", e);
        }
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
