package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.txn.TestStorage;

/**
 * Runs the schedules of several connections in {@code src/test/schedules} on both engines and, in the extended tier, on
 * PostgreSQL, where {@code -Drecord=true} replaces the expected results. {@code -Dscripts=REGEX} selects files.
 * Those named {@code tarn-*} cover deliberate differences; they run only on Tarn, and their results are written by hand.
 *
 * <p>An empty line separates schedules, each of which starts with an empty database. A step is a line with the name of
 * a connection, a colon, and statements separated by semicolons. The lines after it that start with {@code -->} show
 * whether the step waits, and the last outcome of each step that has ended. An immediate update count of 0 is omitted.
 */
@Tag("both-tiers")
class ScheduleScriptTest {
    private static final String RESULT = "--> ";

    static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/schedules"))) {
            return files.filter(file -> file.getFileName().toString().matches(System.getProperty("scripts", ".*")))
                    .filter(file -> !(ExternalPrograms.ENABLED
                            && file.getFileName().toString().startsWith("tarn-")))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void returnsExpectedResults(Path script) throws IOException, SQLException {
        StringBuilder recorded = new StringBuilder();
        for (String schedule : Files.readString(script).strip().split("\n\n", -1)) {
            if (!ExternalPrograms.ENABLED) {
                assertEquals(schedule, runOnTarn(schedule, TestStorage.MEMORY));
                assertEquals(schedule, runOnTarn(schedule, TestStorage.LSM_ON_DISK));
            } else if (Boolean.getBoolean("record")) {
                recorded.append(runOnPostgres(schedule)).append("\n\n");
            } else {
                assertEquals(schedule, runOnPostgres(schedule));
            }
        }
        if (!recorded.isEmpty()) {
            Files.writeString(script, recorded.toString().strip() + "\n");
        }
    }

    private static String runOnPostgres(String schedule) throws SQLException {
        try (PostgresConnections postgres = new PostgresConnections()) {
            return run(schedule, postgres::turn);
        }
    }

    private static String runOnTarn(String schedule, TestStorage storage) {
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1);
                InMemoryDatabase db =
                        new InMemoryDatabase(InMemoryDatabase.env(scheduler), storage.optionsWithLargeValues())) {
            Map<String, Actor> actors = new HashMap<>();
            Map<String, Client> clients = new HashMap<>();
            return run(schedule, (name, action) -> {
                Client client = clients.computeIfAbsent(name, absent -> db.connect());
                CompletableFuture<String> outcome = new CompletableFuture<>();
                actors.computeIfAbsent(name, scheduler::actor)
                        .submit(() -> outcome.complete(action.apply(client::outcome)));
                scheduler.runUntilIdle();
                return outcome;
            });
        }
    }

    private interface Connections {
        /** Queues an action on a connection, and returns when every connection is idle or waits for a lock. */
        CompletableFuture<String> turn(String name, Function<UnaryOperator<String>, String> action);
    }

    /** Gives each statement its own turn, so that it cannot race with a connection that the previous one has woken. */
    private static CompletableFuture<String> start(String name, String step, Connections connections) {
        CompletableFuture<String> last = CompletableFuture.completedFuture("");
        for (String sql : step.split("; ", -1)) {
            CompletableFuture<String> previous = last;
            last = connections.turn(
                    name,
                    connection -> previous.join().startsWith(Client.ERROR) ? previous.join() : connection.apply(sql));
        }
        return last;
    }

    /** Returns the schedule with its actual results. */
    private static String run(String schedule, Connections connections) {
        StringBuilder text = new StringBuilder();
        Map<String, CompletableFuture<String>> running = new TreeMap<>();
        for (String line :
                schedule.lines().filter(each -> !each.startsWith(RESULT)).toList()) {
            text.append(line).append('\n');
            if (line.startsWith("--")) {
                continue;
            }
            String[] step = line.split(": ", 2);
            CompletableFuture<String> started = start(step[0], step[1], connections);
            running.put(step[0], started);
            text.append(started.isDone() ? "" : RESULT + step[0] + " waits\n");
            for (Map.Entry<String, CompletableFuture<String>> entry : running.entrySet()) {
                CompletableFuture<String> outcome = entry.getValue();
                if (outcome.isDone() && (outcome != started || !outcome.join().equals("0"))) {
                    text.append(RESULT + entry.getKey() + ": " + outcome.join() + "\n");
                }
            }
            running.values().removeIf(CompletableFuture::isDone);
        }
        return text.toString().strip();
    }
}
