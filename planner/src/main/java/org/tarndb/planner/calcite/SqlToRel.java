package org.tarndb.planner.calcite;

import java.util.List;
import java.util.Properties;
import org.apache.calcite.config.CalciteConnectionConfigImpl;
import org.apache.calcite.config.CalciteConnectionProperty;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.prepare.CalciteCatalogReader;
import org.apache.calcite.rel.RelRoot;
import org.apache.calcite.rel.metadata.DefaultRelMetadataProvider;
import org.apache.calcite.rel.metadata.ProxyingMetadataHandlerProvider;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql2rel.SqlToRelConverter;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.TarnTypeSystem;
import org.tarndb.storage.error.TarnException;

/** Calcite's validator and SQL-to-algebra converter, configured for Tarn. Each instance handles one statement. */
final class SqlToRel {
    private static final CalciteConnectionConfigImpl CONFIG = new CalciteConnectionConfigImpl(config());
    private static final SqlToRelConverter.Config CONVERTER = SqlToRelConverter.config()
            .withExpand(false)
            .withTrimUnusedFields(false)
            .withInSubQueryThreshold(Integer.MAX_VALUE)
            .withRelBuilderConfigTransform(builder -> builder.withSimplify(false)
                    .withSimplifyLimit(false)
                    .withSimplifyValues(false)
                    .withPruneInputOfAggregate(false));

    private final TarnValidator validator;
    private final SqlToRelConverter converter;

    SqlToRel(CatalogSchema schema, String defaultSchema, ParameterInference parameters) {
        RelDataTypeFactory factory = new SqlTypeFactoryImpl(new TarnTypeSystem());
        CalciteCatalogReader catalog = new TarnCatalogReader(schema.root(), List.of(defaultSchema), factory, CONFIG);
        this.validator = new TarnValidator(catalog, factory, parameters);
        this.converter = new SqlToRelConverter(
                (type, sql, schemaPath, viewPath) -> {
                    throw TarnException.internal("unexpected view expansion");
                },
                validator,
                catalog,
                cluster(factory),
                TarnConvertlets.INSTANCE,
                CONVERTER);
    }

    private static Properties config() {
        Properties properties = new Properties();
        properties.setProperty(CalciteConnectionProperty.CASE_SENSITIVE.camelName(), "true");
        return properties;
    }

    private static RelOptCluster cluster(RelDataTypeFactory factory) {
        RelOptPlanner planner = new HepPlanner(HepProgram.builder().build());
        // Disable Calcite's constant folding, which generates code and has different arithmetic semantics.
        planner.setExecutor((rexBuilder, constants, reduced) -> reduced.addAll(constants));
        RelOptCluster cluster = RelOptCluster.create(planner, new RexBuilder(factory));
        // The default provider generates and compiles Java code at run time.
        cluster.setMetadataQuerySupplier(
                () -> new RelMetadataQuery(new ProxyingMetadataHandlerProvider(DefaultRelMetadataProvider.INSTANCE)));
        return cluster;
    }

    SqlNode validate(SqlNode query) {
        return validator.validate(query);
    }

    RelRoot toRel(SqlNode validated) {
        return converter.convertQuery(validated, false, true);
    }

    /** Returns the source of each result column as {@code [..., schema, table, column]}, or null if it is computed. */
    List<@Nullable List<String>> origins(SqlNode validated) {
        return validator.getFieldOrigins(validated);
    }
}
