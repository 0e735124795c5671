package org.tarndb.benchmarks.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.tarndb.cli.cluster.Endpoint;
import org.tarndb.cli.cluster.LocalCluster;
import org.tarndb.cli.workload.Target;
import picocli.CommandLine.Option;

/** A launcher for PostgreSQL's programs, with the option that locates them. */
public final class PostgresPrograms {
    private static final String PASSWORD = UUID.randomUUID().toString();

    @Option(
            names = "--programs",
            paramLabel = "DIRECTORY",
            description = "PostgreSQL's programs (default: those of testing/install-programs).")
    Path programs = Path.of(
            System.getenv().getOrDefault("TARN_PROGRAMS", System.getProperty("user.home") + "/.cache/tarn/programs"),
            "bin");

    /** A server process and its libpq address. */
    public record RunningServer(Process process, String address) implements Endpoint, AutoCloseable {
        @Override
        public Connection connect() throws SQLException {
            return DriverManager.getConnection(url());
        }

        Connection connect(String database) throws SQLException {
            return DriverManager.getConnection(url().replace("/postgres?", "/" + database + "?"));
        }

        /** Returns the target for the workload driver. */
        public Target target(boolean sync) {
            String options = "&reWriteBatchedInserts=true&options=-csynchronous_commit%3D" + sync;
            return new Target(Engine.POSTGRESQL.label(), url() + options, false);
        }

        private String url() {
            String user = URI.create(address).getUserInfo();
            return "jdbc:" + address.replace(user + "@", "") + "?user=" + user + "&password=" + PASSWORD;
        }

        @Override
        public void close() {
            process.destroy();
            process.onExit().join();
        }
    }

    public boolean areInstalled() {
        return Files.isExecutable(programs.resolve("pgbench"));
    }

    public RunningServer startPrimary(Path directory, String... settings) throws IOException, InterruptedException {
        Path password = Files.writeString(directory.resolveSibling("password"), PASSWORD);
        finish(start(
                "initdb",
                "-Upostgres",
                "-Ascram-sha-256",
                "--pwfile=" + password,
                "-EUTF8",
                "--no-locale",
                "--no-sync",
                directory.toString()));
        return startServer(directory, settings);
    }

    RunningServer startStandby(Path directory, RunningServer primary) throws IOException, InterruptedException {
        finish(start(
                "pg_basebackup",
                "-D" + directory,
                "-d" + primary.address,
                "--write-recovery-conf",
                "--checkpoint=fast",
                "--no-sync"));
        return startServer(directory);
    }

    private RunningServer startServer(Path directory, String... settings) throws IOException {
        int port = LocalCluster.freePort();
        List<String> arguments = new ArrayList<>(List.of(
                "-D" + directory,
                "-p" + port,
                "-h127.0.0.1",
                "--unix_socket_directories=",
                "--dynamic_shared_memory_type=mmap",
                "--shared_buffers=512MB"));
        arguments.addAll(List.of(settings));
        Process process = start("postgres", arguments.toArray(String[]::new));
        awaitLine(process, "ready to accept");
        return new RunningServer(process, "postgresql://postgres@127.0.0.1:" + port + "/postgres");
    }

    static String awaitLine(Process process, String text) throws IOException {
        StringBuilder output = new StringBuilder();
        for (String line;
                (line = process.inputReader().readLine()) != null;
                output.append('\n').append(line)) {
            if (line.contains(text)) {
                return line;
            }
        }
        throw new IOException("the server did not start:" + output);
    }

    Process start(String program, String... arguments) throws IOException {
        // PostgreSQL does not run as root. In a new user namespace, the process is unprivileged.
        List<String> command = new ArrayList<>(
                "root".equals(System.getProperty("user.name")) ? List.of("unshare", "--user") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return start(command);
    }

    static Process start(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of("TARN_PASSWORD", PASSWORD, "PGPASSWORD", PASSWORD));
        Process process = builder.start();
        // A terminated benchmark would otherwise leave its servers running.
        Runtime.getRuntime().addShutdownHook(new Thread(process.toHandle()::destroy));
        return process;
    }

    static String finish(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
        return output;
    }
}
