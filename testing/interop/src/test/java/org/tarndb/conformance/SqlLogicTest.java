package org.tarndb.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.conformance.DatabasePair.Outcome;

/**
 * Runs a sample of SQLite's sqllogictest corpus. Tarn must return PostgreSQL's result for every record that PostgreSQL
 * accepts. The results stored in the scripts are not used, because they follow SQLite's typing rules.
 *
 * <p>All statements run, but only every n-th query. Use {@code -Dstride=1} to run every query.
 */
@Tag("interop")
class SqlLogicTest {
    private static final int STRIDE = Integer.getInteger("stride", 23);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select1",
                "select2",
                "select3",
                "select4",
                "select5",
                "index/between/10/slt_good_0",
                "index/commute/10/slt_good_0",
                "index/delete/10/slt_good_0",
                "index/in/10/slt_good_0",
                "index/orderby/10/slt_good_0",
                "index/random/10/slt_good_0",
                "index/view/10/slt_good_1",
                "random/aggregates/slt_good_0",
                "random/expr/slt_good_0",
                "random/groupby/slt_good_0",
                "random/select/slt_good_0"
            })
    void matchesPostgres(String script) throws Exception {
        List<String> failures = new ArrayList<>();
        int queries = 0;
        int compared = 0;
        try (DatabasePair databases = new DatabasePair("mem:")) {
            for (String record : read(script).split("\n\n+", -1)) {
                List<String> lines = record.lines()
                        .filter(line -> !line.matches("(#|skipif|onlyif).*"))
                        .takeWhile(line -> !line.equals("----"))
                        .toList();
                if (lines.size() < 2
                        || record.lines().anyMatch(SqlLogicTest::excludesPostgres)
                        || (lines.get(0).startsWith("query") && queries++ % STRIDE != 0)) {
                    continue;
                }
                String sql = String.join(" ", lines.subList(1, lines.size()));
                Outcome expected = databases.onPostgres(sql);
                if (expected.succeeded()) {
                    compared++;
                    Outcome actual = databases.onTarn(sql);
                    if (!expected.hasSameRows(actual, lines.get(0).contains("nosort") && sql.contains("ORDER BY"))) {
                        failures.add(sql + "\n  PostgreSQL: " + expected + "\n  Tarn: " + actual);
                    }
                }
            }
        }
        assertTrue(queries > 0 && compared > 0, "no records were compared");
        String summary = script + ": " + failures.size() + " of " + compared + " records differ";
        System.out.println(summary);
        assertTrue(failures.isEmpty(), () -> summary + "\n" + String.join("\n", failures));
    }

    private static boolean excludesPostgres(String line) {
        return line.matches("(skipif postgresql|onlyif (?!postgresql)).*");
    }

    private static String read(String script) throws IOException {
        try (InputStream in = SqlLogicTest.class.getResourceAsStream("/test/" + script + ".test")) {
            return new String(Objects.requireNonNull(in, script).readAllBytes(), UTF_8).replace("\r", "");
        }
    }
}
