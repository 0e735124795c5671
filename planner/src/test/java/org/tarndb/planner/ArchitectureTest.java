package org.tarndb.planner;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ArchitectureSuite;

/** Enforces the package layout described in {@code docs/internals/query-processing.md}. */
class ArchitectureTest extends ArchitectureSuite {
    private static final String ROOT = "org.tarndb.planner.";

    /** The layers from top to bottom. A pattern that ends in ".." includes subpackages. */
    private static final List<String> LAYERS = List.of(
            "upgrade",
            "contrib",
            "registry",
            "session",
            "portal",
            "migration",
            "undo",
            "settings",
            "prepare",
            "security",
            "command..",
            "constraint",
            "deparse",
            "analyzer.query",
            "analyzer.dml",
            "analyzer.simple",
            "analyzer",
            "system",
            "optimizer..",
            "algebra",
            "exec..",
            "expr",
            "function..",
            "catalog",
            "vector",
            "api",
            "collect");

    ArchitectureTest() {
        // The registry creates and resolves a directory before any database environment exists.
        super("org.tarndb.planner", "org.tarndb.planner.registry.DatabaseRegistry");
    }

    @Test
    void layersDependOnlyOnLowerLayers() {
        LayeredArchitecture architecture = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitectureIgnoring("org.tarndb.planner");
        for (int i = 0; i < LAYERS.size(); i++) {
            String layer = LAYERS.get(i);
            String[] allowedCallers = LAYERS.subList(0, i + 1).toArray(String[]::new);
            architecture = architecture
                    .layer(layer)
                    .definedBy(ROOT + layer)
                    .whereLayer(layer)
                    .mayOnlyBeAccessedByLayers(allowedCallers);
        }
        architecture.check(classes);
    }

    @Test
    void onlyQueryAnalyzerAndOptimizerUseCalcite() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + "analyzer.query", ROOT + "algebra", ROOT + "optimizer..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.calcite..")
                .check(classes);
    }

    /** {@code WithoutCalciteTest} checks the same property at run time, with a class loader that rejects Calcite. */
    @Test
    void simpleStatementsDoNotReachCalcite() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + "analyzer", ROOT + "analyzer.dml", ROOT + "analyzer.simple", ROOT + "exec..")
                .should()
                .transitivelyDependOnClassesThat()
                .resideInAPackage("org.apache.calcite..")
                .because("simple statements must not pay for loading Calcite")
                .check(classes);
    }

    /** These parts need Commons Math or Jackson Databind, which the POM excludes. */
    @Test
    void doesNotUseCalciteValidatorRuntimeOrJson() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org.apache.calcite.(model.*|plan.visualizer.*|rel.externalize.RelJson.*"
                        + "|rel.type.TimeFrame.*|runtime.(Sql|Json)Functions.*|sql.validate.SqlValidator(Impl)?)")
                .check(classes);
    }

    @Test
    void doesNotUseJdbcAntlrOrCodeGeneration() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.tarndb.jdbc..",
                        "org.tarndb.parser.grammar..",
                        "org.antlr..",
                        "java.sql..",
                        "org.codehaus.janino..",
                        "org.apache.calcite.adapter.enumerable..")
                .because("JDBC is above the planner, and plans run without generated code")
                .check(classes);
    }
}
