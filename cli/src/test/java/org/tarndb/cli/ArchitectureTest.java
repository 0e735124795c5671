package org.tarndb.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("org.tarndb.cli");

    @Test
    void packagesHaveNoCycles() {
        slices().matching("org.tarndb.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void onlyFileCommandsAndFaultInjectionUseEngineInternals() {
        noClasses()
                .that()
                .haveNameNotMatching(
                        ".*\\.(DumpCommand|MigrateCommand|CheckCommand|SalvageCommand|FaultyJournal|ParquetRecords)")
                .should()
                .dependOnClassesThat(resideInAPackage("org.tarndb..")
                        .and(resideOutsideOfPackages(
                                "org.tarndb.cli..",
                                "org.tarndb.console",
                                "org.tarndb.importer",
                                "org.tarndb.jdbc",
                                "org.tarndb.jdbc.error",
                                "org.tarndb.storage.error",
                                "org.tarndb.parser..",
                                "org.tarndb.planner.api")))
                .check(CLASSES);
    }
}
