package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ChildJvm;

/**
 * Limits the classes that the first statements of a JVM load, which determine their time. The budgets include lambdas,
 * but not the classes of the JDK, whose number depends on its version.
 */
class StartupTest {
    private static final int FIRST_ROW_CLASSES = 1_675;
    private static final int FIRST_JOIN_CLASSES = 3_250;

    static final class Program {
        /** A class whose loading marks the first row in the log. */
        static final class FirstRow {}

        public static void main(String[] args) throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:startup");
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE a (id int PRIMARY KEY, name varchar(20) NOT NULL)");
                statement.execute("CREATE TABLE b (id int PRIMARY KEY, a int REFERENCES a (id), n numeric(9, 2))");
                statement.execute("INSERT INTO a VALUES (1, 'x')");
                statement.execute("INSERT INTO b VALUES (1, 1, 2.5)");
                statement.executeQuery("SELECT name FROM a WHERE id = 1").next();
                Object unused = new FirstRow();
                statement
                        .executeQuery("SELECT name, sum(n) FROM a JOIN b ON b.a = a.id GROUP BY name ORDER BY 1")
                        .next();
            }
        }
    }

    /** Everyday statements of a migration and an ORM. */
    static final class Application {
        /** A class whose loading marks the end of the migration in the log. */
        static final class Migrated {}

        public static void main(String[] args) throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:startup");
                    Statement statement = connection.createStatement()) {
                statement.execute("""
                        CREATE TABLE a (id int PRIMARY KEY, name text, n int);
                        CREATE TABLE b (id int PRIMARY KEY, a int, code text);
                        CREATE VIEW v AS SELECT a.id, name, code FROM a JOIN b ON b.a = a.id;
                        CREATE FUNCTION f() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM v'
                        """);
                Object unused = new Migrated();
                statement.execute("""
                        SELECT * FROM v WHERE name = 'x';
                        SELECT a FROM b GROUP BY a HAVING count(*) > 1 AND a > 0;
                        SELECT * FROM (SELECT * FROM a ORDER BY n LIMIT 5) x WHERE name = 'x';
                        SELECT * FROM a LEFT JOIN b ON lower(name) = code AND n > 0;
                        SELECT * FROM a JOIN b ON b.a = a.id WHERE (n = 1 AND code = 'x') OR name = 'y';
                        SELECT * FROM a WHERE n = 1 AND EXISTS (SELECT FROM b WHERE b.a = a.id) ORDER BY name;
                        SELECT * FROM (SELECT id FROM a UNION ALL SELECT id FROM b) x WHERE id = 1;
                        SELECT * FROM a, generate_series(1, n) i WHERE id = 1 AND i > 1;
                        SELECT * FROM a JOIN b ON n = b.a OR (n IS NULL AND b.a IS NULL);
                        DELETE FROM a WHERE id IN (SELECT a FROM b WHERE code = 'x')
                        """);
            }
        }
    }

    /** Many statements that do not need the optimizer. */
    static final class Migration {
        /** A class whose loading marks the end of the first statements in the log. */
        static final class Started {}

        public static void main(String[] args) throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                    Statement statement = connection.createStatement()) {
                for (int i = 0; i < 32; i++) {
                    Object unused = i == 20 ? new Started() : null;
                    statement.execute("CREATE TABLE t" + i + " (id int)");
                }
            }
        }
    }

    /** Runs a program with assertions, as Surefire does, and returns its classes in the order of loading. */
    private static List<String> loadedClasses(Class<?> program, int processors)
            throws IOException, InterruptedException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !new File(entry).getName().matches("(h2|postgresql)-.*"))
                .collect(Collectors.joining(File.pathSeparator));
        // With one processor, no other thread loads classes.
        Process process = ChildJvm.of(
                        "-XX:ActiveProcessorCount=" + processors,
                        "-ea",
                        "-Xlog:class+load:stdout:tags",
                        "-cp",
                        classPath,
                        program.getName())
                .redirectErrorStream(true)
                .start();
        List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();

        // The JVM's own messages start with a tag, or report options from the environment.
        assertEquals(
                List.of(),
                lines.stream()
                        .filter(line -> !line.matches("(\\[|(NOTE: )?Picked up ).*"))
                        .toList());
        assertEquals(0, process.waitFor());
        return lines.stream()
                .filter(line -> line.matches("\\[class,load *] (org|com\\.google)\\..*"))
                .map(line -> line.replaceFirst(".*?] (\\S+).*", "$1"))
                .toList();
    }

    @Test
    void definitionsDoNotLoadOptimizer() throws IOException, InterruptedException {
        List<String> classes = loadedClasses(Application.class, 1);
        assertTrue(
                classes.indexOf("org.tarndb.planner.optimizer.PhysicalPlanner")
                        > classes.indexOf(Application.Migrated.class.getName()),
                "A definition has been optimized.");
    }

    @Test
    void firstStatementsLoadFewClassesAndPrintNothing() throws IOException, InterruptedException {
        List<String> classes = loadedClasses(Program.class, 1);
        List<String> firstRow = classes.subList(0, classes.indexOf(Program.FirstRow.class.getName()));
        assertEquals(
                List.of(),
                firstRow.stream()
                        .filter(name -> name.startsWith("org.apache.calcite.rel."))
                        .toList());
        assertTrue(
                firstRow.size() < FIRST_ROW_CLASSES && classes.size() < FIRST_JOIN_CLASSES,
                firstRow.size() + " classes for the first row, and " + classes.size() + " for the first join");
    }

    /** The JVM exits right after the last statement, so Calcite is complete only if closing the database waits. */
    @Test
    void loadsCalciteInBackgroundAfterFirstStatements() throws IOException, InterruptedException {
        List<String> classes = loadedClasses(Migration.class, 2);
        int started = classes.indexOf(Migration.Started.class.getName());
        assertTrue(classes.indexOf("org.apache.calcite.plan.RelOptCluster") > started);
        assertTrue(classes.contains("org.tarndb.planner.algebra.Rexes"));
    }
}
