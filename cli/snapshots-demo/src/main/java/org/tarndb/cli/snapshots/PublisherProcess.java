package org.tarndb.cli.snapshots;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.tarndb.cli.support.Commands;

/**
 * A {@link Publisher} in a child JVM. The parent sends the connection properties, an empty line, the location, and then
 * one {@code BATCH [KILL_POINT]} line per publication. The child replies with {@code result OUTCOME VERSION} and exits
 * when its input is closed.
 */
final class PublisherProcess implements AutoCloseable {
    private final Process process;
    private final PrintWriter requests;
    private final BufferedReader replies;

    PublisherProcess(Path database, Destination destination) throws IOException {
        process = Commands.startJvm(PublisherProcess.class, List.of(database.toString()));
        requests = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        replies = process.inputReader(StandardCharsets.UTF_8);
        // The properties may contain a password, so keep them off the command line.
        destination.properties().store(requests, null);
        requests.println();
        requests.println(CrashingObjectStore.SCHEME_PREFIX + destination.location(""));
    }

    void startPublishing(int batch) {
        requests.println(batch);
    }

    Publisher.Result awaitResult() throws IOException {
        for (String line; (line = replies.readLine()) != null; ) {
            String[] fields = line.split(" ", -1);
            if (fields[0].equals("result")) {
                return new Publisher.Result(Publisher.Outcome.valueOf(fields[1]), Long.parseLong(fields[2]));
            }
        }
        throw new IllegalStateException("publisher process exited unexpectedly");
    }

    /** Starts a publication and waits until the process has died at the kill point. */
    void publishAndCrash(int batch, KillPoint point) throws InterruptedException {
        requests.println(batch + " " + point.name());
        requests.close();
        if (process.waitFor() != CrashingObjectStore.EXIT_CODE) {
            throw new IllegalStateException("publisher process did not reach kill point " + point);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Runs the child process. The only argument is the database directory. */
    public static void main(String[] args) throws SQLException, IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Properties properties = new Properties();
        for (String line; (line = input.readLine()) != null && !line.isEmpty(); ) {
            properties.load(new StringReader(line));
        }
        try (Publisher publisher =
                new Publisher(Path.of(args[0]), Objects.requireNonNull(input.readLine()), properties)) {
            for (String line; (line = input.readLine()) != null; ) {
                String[] fields = line.split(" ", -1);
                if (fields.length > 1) {
                    CrashingObjectStore.crashAt(KillPoint.valueOf(fields[1]));
                }
                Publisher.Result result = publisher.publish(Integer.parseInt(fields[0]));
                System.out.println("result " + result.outcome() + " " + result.version());
            }
        }
    }
}
