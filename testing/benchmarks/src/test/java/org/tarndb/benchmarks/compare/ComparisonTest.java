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
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

class ComparisonTest {
    @Test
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
    void reportsWrongAnswerAndLoss() {
        Comparison comparison = new Comparison(List.of(Engine.TARN, Engine.H2, Engine.SQLITE));
        comparison.add(Engine.TARN, new Measurement("Sum", "ms", 20, false, List.of(1.0, 41.0)));
        comparison.add(Engine.H2, new Measurement("Sum", "ms", 40, false, List.of(1.0, 42.0)));
        comparison.add(Engine.SQLITE, new Measurement("Sum", "ms", 10, false, List.of(1.0, 42.0000001)));
        assertFalse(comparison.answersAgree());
        assertTrue(comparison.table().contains("| Sum | ms | 20, different answer | 40 (2.00x) | 10 (**0.50x**) |"));
    }
}
