package org.tarndb.benchmarks.soak;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.benchmarks.soak.Timeline.Metric;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;

@Tag("slow")
class SoakTest {
    @TempDir
    Path directory;

    private final StringWriter output = new StringWriter();
    private final PrintWriter out = new PrintWriter(output, true);

    @Test
    void verifiesDataAfterOneCycleAndKill() throws IOException {
        Path csv = directory.resolve("soak.csv");
        Path plot = directory.resolve("soak.png");
        int exitCode = Commands.create(new SoakCommand())
                .setOut(out)
                .setErr(out)
                .execute(
                        "--minutes=0.01",
                        "--kills=1",
                        "--seed=0",
                        "--rows=200",
                        "--rate=20",
                        "--cycle=0",
                        "--csv=" + csv,
                        "--plot=" + plot);
        assertEquals(0, exitCode, output::toString);
        assertTrue(Files.readAllLines(csv).size() > 1);
        assertEquals(1400, ImageIO.read(plot.toFile()).getWidth());
    }

    @Test
    void oracleDetectsLostCommitsAndWrongRows() throws SQLException, IOException {
        Bank bank = new Bank(Files.createDirectory(directory.resolve("bank")), 100);
        bank.create();
        try (Connection connection = bank.connect(bank.database())) {
            Teller teller = new Teller(bank, 0, new SplittableRandom(1));
            for (int number = 1; number <= 5; number++) {
                teller.commit(connection, number);
            }
            assertArrayEquals(new long[] {5, 0, 0, 0}, verify(bank, connection, 5));
            assertArrayEquals(new long[] {5, 0, 0, 0}, verify(bank, connection, 4), "commit in doubt");
            assertThrows(IllegalStateException.class, () -> verify(bank, connection, 6), "lost commit");
            assertThrows(IllegalStateException.class, () -> verify(bank, connection, 3), "unknown commit");
            for (String damage : List.of(
                    "UPDATE account SET balance = balance + 1 WHERE id = 7",
                    "UPDATE branch SET volume = volume + 1 WHERE id = 7",
                    "UPDATE payment SET memo = '' WHERE id = 1000000003",
                    "DELETE FROM payment WHERE id = 4000000000",
                    "UPDATE writer SET commits = 1 WHERE id = 2")) {
                Bank.execute(connection, damage);
                assertThrows(IllegalStateException.class, () -> verify(bank, connection, 5), damage);
                connection.rollback();
            }
        }
    }

    private static long[] verify(Bank bank, Connection connection, long commits) throws SQLException {
        long[] acknowledged = {commits, 0, 0, 0};
        return new Oracle(bank).verify("the database", connection, table -> table, acknowledged, acknowledged);
    }

    @Test
    void toleratesWarmUpAndSpikesButNotGrowth() {
        for (Metric metric : Metric.values()) {
            assertTrue(isLevel(metric, minute -> minute < 10 ? minute : minute % 7 == 0 ? 1000 : 50), metric::name);
            assertFalse(isLevel(metric, minute -> minute * minute), metric::name);
        }
    }

    private boolean isLevel(Metric varied, IntToDoubleFunction valueAtMinute) {
        Timeline timeline = new Timeline();
        for (int minute = 0; minute < 40; minute++) {
            Map<Metric, Double> values = new EnumMap<>(Metric.class);
            for (Metric metric : Metric.values()) {
                values.put(metric, metric == varied ? valueAtMinute.applyAsDouble(minute) : 1);
            }
            timeline.addSample(minute, values);
        }
        return timeline.judge(0, new Console(out, false));
    }
}
