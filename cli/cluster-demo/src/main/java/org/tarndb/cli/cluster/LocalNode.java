package org.tarndb.cli.cluster;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.TarnCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.TemporaryDirectory;

/** A {@code tarn server} process of a {@link LocalCluster}. Any thread may connect; one thread does everything else. */
public final class LocalNode implements Endpoint {
    private static final int STOP_SECONDS = 60;

    private final LocalCluster cluster;
    private final String name;
    private final Path directory;
    private final int clientPort = LocalCluster.freePort();
    private final int peerPort = LocalCluster.freePort();
    private final List<String> jvmOptions;
    private final Map<String, String> environment = new HashMap<>();
    private volatile @Nullable Process process;
    private @Nullable Connection monitor;

    LocalNode(LocalCluster cluster, String name, Path directory, List<String> jvmOptions) {
        this.cluster = cluster;
        this.name = name;
        this.directory = directory;
        this.jvmOptions = new ArrayList<>(jvmOptions);
    }

    String name() {
        return name;
    }

    Path directory() {
        return directory;
    }

    int peerPort() {
        return peerPort;
    }

    String peerAddress() {
        return "localhost:" + peerPort;
    }

    String clientAddress() {
        return "127.0.0.1:" + clientPort;
    }

    /** Adds options for later starts. */
    void addJvmOptions(String... options) {
        jvmOptions.addAll(List.of(options));
    }

    /** Adds environment variables for later starts. */
    void addEnvironment(Map<String, String> variables) {
        environment.putAll(variables);
    }

    /** Returns a URL that runs this node in the calling JVM instead of in a process. */
    public String embeddedUrl() {
        return "jdbc:tarn:" + database() + ";node=" + name + ";peers=" + cluster.peers();
    }

    private String database() {
        return directory + ";peer_bind=127.0.0.1:" + peerPort + cluster.properties();
    }

    private Path logFile() {
        return directory.resolveSibling(name + ".log");
    }

    /** Starts the process, without waiting for it to accept connections. */
    public void start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Commands.javaCommand());
        builder.command().add("-XX:+ExitOnOutOfMemoryError");
        builder.command().addAll(jvmOptions);
        builder.command()
                .addAll(List.of(
                        Child.class.getName(),
                        "server",
                        database(),
                        "--port=" + clientPort,
                        "--node=" + name,
                        "--peers=" + cluster.peers()));
        builder.environment().putAll(environment);
        builder.environment().put("TARN_PASSWORD", cluster.password());
        process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                .start();
    }

    boolean isStarted() {
        return process != null;
    }

    /** Returns whether the process has ended without being asked to. */
    boolean hasCrashed() {
        Process current = process;
        return current != null && !current.isAlive();
    }

    long pid() {
        return Objects.requireNonNull(process).pid();
    }

    /** Ends the process, if there is one, with SIGKILL. */
    public void kill() {
        Process current = process;
        process = null;
        if (current != null) {
            current.destroyForcibly().onExit().join();
        }
    }

    /** Ends the process with SIGTERM, and checks that it shuts down cleanly. */
    void stop() throws InterruptedException {
        Process current = Objects.requireNonNull(process);
        current.toHandle().destroy(); // Process.destroy would also close the standard input.
        if (!current.waitFor(STOP_SECONDS, TimeUnit.SECONDS) || current.exitValue() != 0) {
            throw new IllegalStateException("node " + name + " did not stop cleanly:\n" + recentOutput());
        }
        process = null;
    }

    /** Kills the process and deletes its database. */
    void wipe() throws IOException {
        kill();
        new TemporaryDirectory(directory).close();
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(cluster.url(List.of(this)));
    }

    /** Runs a statement on a connection that is kept until an error, because a login is too slow for polling. */
    @Override
    public List<String> run(String sql, Object... parameters) throws SQLException {
        if (monitor == null || !monitor.isValid(STOP_SECONDS)) {
            disconnect();
            monitor = connect();
        }
        return Endpoint.run(monitor, sql, parameters);
    }

    void disconnect() throws SQLException {
        if (monitor != null) {
            monitor.close();
        }
    }

    /** Returns the node's role in its own view. */
    String role() {
        try {
            return run("SELECT role FROM information_schema.tarn_cluster WHERE is_local = 'YES'")
                    .get(0);
        } catch (SQLException e) {
            return "UNREACHABLE";
        }
    }

    /** Returns a digest of a table's rows, followed by the result of {@code CHECK TABLE} for the table and each index. */
    List<String> fingerprint(String table) throws SQLException {
        Hasher digest = Hashing.murmur3_128().newHasher();
        run("SELECT * FROM " + table + " ORDER BY 1")
                .forEach(row -> digest.putUnencodedChars(row).putChar('\n'));
        List<String> result = new ArrayList<>(List.of(digest.hash().toString()));
        for (String finding : run("CHECK TABLE " + table)) {
            if (!finding.startsWith("OK ")) {
                throw new IllegalStateException("CHECK TABLE failed on node " + name + ": " + finding);
            }
            result.add(finding);
        }
        return result;
    }

    String recentOutput() {
        try {
            List<String> lines = Files.readAllLines(logFile());
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** The {@code tarn} command in a process that cannot outlive its parent, whose end closes the standard input. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) throws IOException {
            new Thread(() -> TarnCommand.main(args), "tarn").start();
            System.in.transferTo(OutputStream.nullOutputStream());
            Runtime.getRuntime().halt(1);
        }
    }
}
