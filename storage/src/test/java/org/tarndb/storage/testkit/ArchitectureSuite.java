package org.tarndb.storage.testkit;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.FileOutputStream;
import java.io.FileWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tarndb.storage.env.Env;

/** Architecture rules for all modules. Each module extends this class and adds its own dependency rules. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ArchitectureSuite {
    private static final String ENVIRONMENT = "org.tarndb.storage.env..";
    private static final String[] ENGINE = {
        "org.tarndb.storage..", "org.tarndb.txn..", "org.tarndb.parser..", "org.tarndb.planner..", "org.tarndb.jdbc.."
    };

    private static final String[] PLAIN_FILE_USERS = {
        // These write sealed messages, or copy encrypted files.
        "KeyFile|FileJournal|SegmentReader|SegmentSequence|SegmentWriter|BackupRepository",
        // These write no user data.
        "DatabaseFiles|DiskReserve|SortFiles|Preloader",
        // These choose the environment of a database, of COPY and of published tables.
        "DatabaseRegistry|StatementContext|DatabaseRuntime"
    };

    /** The module's classes, excluding tests. */
    protected final JavaClasses classes;

    private final String root;
    private final Set<String> exempt;

    /**
     * Imports a module.
     *
     * @param root the module's root package
     * @param exempt the names of classes that may use JDK threads and files directly
     */
    protected ArchitectureSuite(String root, String... exempt) {
        this.root = root;
        this.exempt = Set.of(exempt);
        this.classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(root);
    }

    /** Forbids every Tarn package outside the engine, so the rule also covers future extensions. */
    @Test
    void engineDoesNotDependOnExtensionsOrCli() {
        noClasses()
                .that()
                .resideInAnyPackage(ENGINE)
                .should()
                .dependOnClassesThat(resideInAPackage("org.tarndb..").and(resideOutsideOfPackages(ENGINE)))
                .because("the engine must work without the optional modules")
                .allowEmptyShould(true)
                .check(classes);
    }

    /**
     * Calcite's loader is exempt: no other thread can use the cache that it locks until it has finished. So is
     * {@code RowExpr.TRUE}, which compiles only a literal and never reaches the subqueries in the call graph.
     */
    @Test
    @Tag("strict")
    void virtualThreadsDoNotWaitWhilePinned() throws IOException {
        PinnedWaits.assertNone(root, "CalciteLoader.<clinit>", "RowExpr.<clinit>");
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching(root + ".(**)")
                .should()
                .beFreeOfCycles()
                .allowEmptyShould(true)
                .check(classes);
    }

    @Test
    void usesEnvForTimeWaitsAndRandomness() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ENVIRONMENT)
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(UUID.class, "randomUUID")
                .orShould()
                .callConstructor(Random.class)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class, int.class)
                .orShould()
                .callMethod(Object.class, "wait")
                .orShould()
                .callMethod(Object.class, "wait", long.class)
                .because("a test replaces org.tarndb.storage.env to replay a schedule from its seed")
                .check(classes);
    }

    /** See docs/internals/encryption.md for why each of these classes may write without the encrypting file system. */
    @Test
    void onlyListedClassesBypassEncryption() {
        noClasses()
                .that()
                .resideInAnyPackage(ENGINE)
                .and()
                .resideOutsideOfPackage(ENVIRONMENT)
                .and()
                .haveNameNotMatching(".*\\.(" + String.join("|", PLAIN_FILE_USERS) + ")")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "is a plain file system",
                        access -> access.getTargetOwner().getPackageName().equals(Env.class.getPackageName())
                                && (access.getName().matches("plain|local")
                                        || (access.getName().equals("system")
                                                && access.getTargetOwner().isEquivalentTo(Env.class)))))
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(FileOutputStream.class, FileWriter.class, RandomAccessFile.class, Cipher.class)
                .allowEmptyShould(true)
                .check(classes);
    }

    @Test
    void usesEnvForThreadsAndFiles() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ENVIRONMENT)
                .and(DescribedPredicate.describe("are not exempt", type -> !exempt.contains(type.getName())))
                .should()
                .callConstructorWhere(target(owner(assignableTo(Thread.class))))
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(
                        Files.class,
                        FileChannel.class,
                        LockSupport.class,
                        Condition.class,
                        Semaphore.class,
                        CountDownLatch.class,
                        Executor.class,
                        Executors.class,
                        CompletableFuture.class,
                        Timer.class,
                        ThreadLocalRandom.class)
                .because("tests must control thread scheduling and file system faults")
                .check(classes);
    }
}
