package org.tarndb.benchmarks.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.cli.support.Commands;

class ComparisonTest {
    @Test
    @Tag("slow")
    void writesTableAndChart(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute(
                        "--suite=file", "--engine=tarn,sqlite", "--rows=1000", "--seconds=0.001", "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("| Read by key, file | rows/s |"));
        assertEquals(
                1400, ImageIO.read(output.resolve("comparison.png").toFile()).getWidth());
    }

    @Test
    @Tag("slow")
    void patternsReturnSameAnswersAsSqlite(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute(
                        "--suite=patterns",
                        "--engine=tarn,sqlite",
                        "--rows=1000",
                        "--seconds=0.001",
                        "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("patterns.md")).contains("| find by id |"));
    }

    @Test
    @Tag("slow")
    void tpccEndsInConsistentState(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();

        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute("--suite=tpcc", "--engine=tarn,sqlite", "--rows=10000", "--seconds=0.5", "--output=" + output);

        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("4 threads | transactions/s |"));
    }

    @Test
    @Tag("slow")
    void searchesReturnSameAnswersAsSqlite(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute(
                        "--suite=search",
                        "--engine=tarn,sqlite",
                        "--rows=5000",
                        "--seconds=0.001",
                        "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("| Phrase |"));
    }

    @Test
    @Tag("slow")
    void measuresShortWrites(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute(
                        "--suite=short",
                        "--engine=tarn,sqlite",
                        "--rows=1000",
                        "--seconds=0.001",
                        "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("| Cold: All transfers | ms |"));
    }

    @Test
    @Tag("slow")
    void answersReportsLikeDuckDb(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute(
                        "--suite=reports",
                        "--engine=tarn,duckdb",
                        "--rows=1000",
                        "--seconds=0.001",
                        "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(
                Files.readString(output.resolve("comparison.md")).contains("| Geometric mean of the queries | ms |"));
    }

    @ParameterizedTest
    @CsvSource({"migrations, Table copy", "undo, 'Overwritten column, undo'"})
    @Tag("slow")
    void measuresDataMigrations(String suite, String workload, @TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute("--suite=" + suite, "--engine=tarn", "--rows=3000", "--seconds=0.001", "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("| " + workload + ", slowest write | ms |"));
    }

    @Test
    @Tag("slow")
    void measuresChangeStreams(@TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute("--suite=streams", "--engine=tarn", "--rows=1000", "--seconds=0.001", "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("256 MB heap | rows/s |"));
    }

    @ParameterizedTest
    @CsvSource({"online_ddl, online_ddl=prefer", "stat_statements, pg_stat_statements"})
    @Tag("slow")
    void measuresCostOfFeature(String suite, String label, @TempDir Path output) throws IOException {
        StringWriter console = new StringWriter();
        int exitCode = Commands.create(new CompareCommand())
                .setOut(new PrintWriter(console))
                .execute("--suite=" + suite, "--rows=1000", "--seconds=0.001", "--output=" + output);
        assertEquals(0, exitCode, console::toString);
        assertTrue(Files.readString(output.resolve("comparison.md")).contains("| Tarn (" + label + ") | Tarn |"));
    }

    @Test
    void summarizesPatterns() {
        Comparison comparison = new Comparison();
        new TreeMap<>(Map.of(Engine.TARN, List.of(10, 100), Engine.H2, List.of(5, 20), Engine.SQLITE, List.of(8, 10)))
                .forEach((engine, times) -> {
                    comparison.add(engine, new Measurement("find" + Patterns.SMALL, "us", times.get(0)));
                    comparison.add(engine, new Measurement("find" + Patterns.LARGE, "us", times.get(1)));
                });
        String table = comparison.patternReport().table();
        assertTrue(table.contains("| find | 100 | 20 | 10 | 2.00x | **10x** | 10x |"), table);
        assertEquals("""
        | Compared with the better peer | Patterns |
        |---|---|
        | Within 3x at both sizes | 0 of 1 |
        | Slower | find (**10x**) |
        | Growing over 3x more with the table | find |
        """, comparison.patternReport().summary());
    }

    @Test
    void comparesFirstColumnOfTarnWithTheOthers() {
        Comparison comparison = new Comparison();
        comparison.add(Engine.TARN_ENCRYPTED, new Measurement("Insert", "rows/s", 10).asCold());
        comparison.add(Engine.TARN_ENCRYPTED, "Insert", "rows/s", 50);
        comparison.add(Engine.TARN, new Measurement("Insert", "rows/s", 20).asCold());
        comparison.add(Engine.TARN, "Insert", "rows/s", 40);
        assertEquals("""
        | Workload | Unit | Tarn (encrypted) | Tarn |
        |---|---|--:|--:|
        | Cold: Insert | rows/s | 10 | 20 (**0.50x**) |
        | Insert | rows/s | 50 | 40 (1.25x) |
        """, comparison.table());
    }

    @Test
    void reportsWrongAnswerAndLoss() {
        Comparison comparison = new Comparison();
        comparison.add(Engine.TARN, new Measurement("Sum", "ms", 20, false, List.of(1.0, 41.0)));
        comparison.add(Engine.H2, new Measurement("Sum", "ms", 40, false, List.of(1.0, 42.0)));
        comparison.add(Engine.SQLITE, new Measurement("Sum", "ms", 10, false, List.of(1.0, 42.0000001)));
        assertFalse(comparison.answersAgree());
        assertTrue(comparison.table().contains("| Sum | ms | 20, different answer | 40 (2.00x) | 10 (**0.50x**) |"));
    }
}
