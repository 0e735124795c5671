package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the application query patterns of {@code patterns.sql} at two table sizes, in CPU time of the calling thread.
 *
 * <p>The file starts with the schema. Each pattern follows a line {@code -- pattern: NAME}. A name that ends in "N
 * times" repeats its statements within one transaction. A pattern that writes is rolled back, unless it ends with
 * COMMIT. A statement that starts with a comment runs only on the engines that the comment lists. {@code :name} is a
 * JDBC parameter, whose value {@link #nextValue} chooses.
 */
final class Patterns {
    static final String SMALL = ", small";
    static final String LARGE = ", large";

    private static final Pattern PARAMETER = Pattern.compile("(?<=[ (]):(\\w+)");
    private static final Pattern REPETITIONS = Pattern.compile("(\\d+) times$");
    private static final LocalDateTime START = LocalDateTime.of(2020, 1, 1, 0, 0, 1);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int CHECKED_EXECUTIONS = 3;
    private static final int ROUNDS = 4;

    private final Trial trial;
    private final Connection connection;
    private final int orders;
    private SplittableRandom random = new SplittableRandom(0);
    private Object lastValue = 0;
    private long lastMinute;
    private long lastId;

    private Patterns(Trial trial, Connection connection, int orders) {
        this.trial = trial;
        this.connection = connection;
        this.orders = orders;
    }

    static void run(Trial trial) throws SQLException, IOException {
        String[] sections;
        try (InputStream in = Objects.requireNonNull(Patterns.class.getResourceAsStream("patterns.sql"))) {
            sections = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("-- pattern: ", -1);
        }
        Map<String, List<String>> patterns = new LinkedHashMap<>();
        for (int i = 1; i < sections.length; i++) {
            String[] nameAndText = sections[i].split("\n", 2);
            List<String> statements = statements(nameAndText[1], trial.engine);
            if (trial.patternFilter.matcher(nameAndText[0]).find() && !statements.isEmpty()) {
                patterns.put(nameAndText[0], statements);
            }
        }
        Trial large = trial.withNewDatabase("large");
        try (Connection smallConnection = trial.target.connect();
                Connection largeConnection = large.target.connect()) {
            int orders = Math.max(10_000, trial.rows / 10);
            Map<String, Patterns> sizes = new LinkedHashMap<>();
            sizes.put(SMALL, new Patterns(trial, smallConnection, orders / 10));
            sizes.put(LARGE, new Patterns(large, largeConnection, orders));
            for (Patterns size : sizes.values()) {
                size.load(statements(sections[0], trial.engine));
            }
            measure(trial, patterns, sizes);
        }
    }

    /** Alternates between the patterns and the sizes, so that the JIT compiler treats all of them alike. */
    private static void measure(Trial trial, Map<String, List<String>> patterns, Map<String, Patterns> sizes)
            throws SQLException {
        Map<String, Prepared> all = new LinkedHashMap<>();
        for (Map.Entry<String, List<String>> pattern : patterns.entrySet()) {
            for (Map.Entry<String, Patterns> size : sizes.entrySet()) {
                all.put(
                        pattern.getKey() + size.getKey(),
                        size.getValue().new Prepared(pattern.getKey(), pattern.getValue()));
            }
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Prepared pattern : all.values()) {
                pattern.runRound(round == 0);
            }
        }
        all.forEach((name, pattern) ->
                trial.report(new Measurement(name, "us", pattern.bestMicros, pattern.timedOut, pattern.answer)));
    }

    private static List<String> statements(String text, Engine engine) {
        return Arrays.stream(text.replaceAll("(?m)^--.*", "").split(";", -1))
                .map(String::strip)
                .filter(sql -> !sql.isEmpty())
                .filter(sql -> !sql.startsWith("/*")
                        || sql.substring(0, sql.indexOf("*/")).contains(engine.name()))
                .map(sql -> sql.replaceFirst("^/\\*.*?\\*/ ", ""))
                .toList();
    }

    private void load(List<String> schema) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE numbers (n BIGINT PRIMARY KEY, moment TIMESTAMP)");
            try (Loader loader = new Loader(trial.target, "numbers", 2)) {
                for (long n = 1; n <= orders; n++) {
                    loader.add(List.of(n, START.plusMinutes(n)));
                }
            }
            for (String sql : schema) {
                statement.execute(sql.replace("KEY_TYPE", trial.target.keyType())
                        .replace("ORDERS", String.valueOf(orders))
                        .replace("CUSTOMERS", String.valueOf(orders / 4))
                        .replace("PRODUCTS", String.valueOf(orders / 10)));
            }
        }
    }

    private Object nextValue(String parameter) {
        return switch (parameter) {
            case "same" -> lastValue;
            case "new" -> ++lastId;
            case "previous" -> lastId - 1;
            case "order" -> randomId(orders);
            case "customer" -> randomId(orders / 4);
            case "product" -> randomId(orders / 10);
            case "tenant" -> randomId(orders / 200);
            case "email" -> "user" + randomId(orders / 4) + "@example.com";
            case "phone" -> "555-" + randomId(orders / 4);
            case "name" -> "Last" + randomId(orders / 20) + "son";
            case "prefix" -> "Last" + randomId(orders / 20) + "s%";
            case "tag" -> "tag" + randomId(orders / 10);
            case "moment" -> {
                lastMinute = randomId(orders);
                yield START.plusMinutes(lastMinute);
            }
            case "later" -> START.plusMinutes(lastMinute + 20);
            case "early" -> START.plusMinutes(200 + randomId(100));
            case "recent" -> START.plusMinutes(orders - 10 - randomId(20));
            case "open", "shipped", "cancelled" -> parameter;
            default -> Integer.valueOf(parameter);
        };
    }

    private long randomId(int count) {
        return 1 + random.nextLong(count);
    }

    /** The prepared statements of one pattern, and its results so far. Closing the connection closes the statements. */
    private final class Prepared {
        final List<Double> answer = new ArrayList<>();
        double bestMicros = Double.MAX_VALUE;
        boolean timedOut;
        private final List<PreparedStatement> statements = new ArrayList<>();
        private final List<List<String>> parameters = new ArrayList<>();
        private final int repetitions;
        private final boolean writes;
        private final boolean commits;
        private final SplittableRandom values = new SplittableRandom(42);
        private long id = 1_000_000_000;
        private double remainingMillis;

        Prepared(String name, List<String> texts) throws SQLException {
            Matcher times = REPETITIONS.matcher(name);
            repetitions = times.find() ? Integer.parseInt(times.group(1)) : 1;
            writes = texts.stream().anyMatch(sql -> !sql.startsWith("SELECT") && !sql.startsWith("WITH"));
            commits = texts.contains("COMMIT");
            for (String sql : texts.subList(0, texts.size() - (commits ? 1 : 0))) {
                statements.add(
                        connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?")));
                parameters.add(PARAMETER
                        .matcher(sql)
                        .results()
                        .map(match -> match.group(1))
                        .toList());
            }
        }

        /** Repeats the pattern for its share of the time. A slow pattern skips the rounds whose time it has used. */
        void runRound(boolean first) throws SQLException {
            remainingMillis += trial.millis / 10 / ROUNDS;
            if (timedOut || remainingMillis <= 0) {
                return;
            }
            random = values;
            lastId = id;
            connection.setAutoCommit(!writes);
            long start = System.nanoTime();
            long startCpu = THREADS.getCurrentThreadCpuTime();
            int[] executions = {0};
            timedOut = !trial.runWithTimeout(remainingMillis, statements, () -> {
                do {
                    execute(++executions[0] <= CHECKED_EXECUTIONS && first);
                } while (Trial.millisSince(start) < remainingMillis || (first && executions[0] < CHECKED_EXECUTIONS));
            });
            bestMicros = Math.min(bestMicros, (THREADS.getCurrentThreadCpuTime() - startCpu) / 1e3 / executions[0]);
            // The first round is also the warm-up, so a slow start must not cancel all the others.
            remainingMillis = first ? 0 : remainingMillis - Trial.millisSince(start);
            id = lastId;
            if (timedOut && first) {
                answer.clear();
            }
            connection.setAutoCommit(false);
            connection.rollback();
        }

        private void execute(boolean checked) throws SQLException {
            for (int i = 0; i < repetitions * statements.size(); i++) {
                PreparedStatement statement = statements.get(i % statements.size());
                int position = 0;
                for (String parameter : parameters.get(i % statements.size())) {
                    lastValue = nextValue(parameter);
                    statement.setObject(++position, lastValue);
                }
                if (statement.execute()) {
                    read(statement, checked);
                } else if (checked) {
                    answer.add((double) statement.getUpdateCount());
                }
            }
            if (commits) {
                connection.commit();
            } else if (writes) {
                connection.rollback();
            }
        }

        private void read(Statement statement, boolean checked) throws SQLException {
            try (ResultSet rows = statement.getResultSet()) {
                if (checked) {
                    answer.addAll(Measurement.digest(rows));
                    return;
                }
                int columns = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    for (int column = 1; column <= columns; column++) {
                        rows.getObject(column);
                    }
                }
            }
        }
    }
}
