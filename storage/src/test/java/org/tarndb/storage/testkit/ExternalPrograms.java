package org.tarndb.storage.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the programs that {@code testing/install-programs} installs. A missing program fails the test.
 *
 * <p>Tests tagged "interop" run only with {@code -Pextended}. Tests tagged "both-tiers" also run in the default build,
 * and use {@link #ENABLED} to choose between a real server and an in-process one.
 */
public final class ExternalPrograms {
    /** Whether the tests are running in the extended tier. */
    public static final boolean ENABLED = Boolean.getBoolean("tarn.test.extended");

    private static final long TIMEOUT_SECONDS = 180;
    private static final Set<DatagramSocket> PORT_CLAIMS = ConcurrentHashMap.newKeySet();

    private ExternalPrograms() {}

    /** A request that throws until a server is ready. */
    public interface ReadinessProbe {
        void run() throws Exception;
    }

    /** Returns the command line that runs an installed program. The list is mutable. */
    public static List<String> command(String program, String... arguments) {
        if (!ENABLED) {
            throw new IllegalStateException("a test that needs " + program + " must run with -Pextended");
        }
        String prefix = System.getenv().getOrDefault("TARN_PROGRAMS", System.getenv("HOME") + "/.cache/tarn/programs");
        Path executable = Path.of(prefix, "bin", program);
        if (!Files.isExecutable(executable)) {
            throw new IllegalStateException(executable + " is missing; run testing/install-programs");
        }
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, executable.toString());
        return command;
    }

    /** Runs an installed program and returns the lines of its standard output. Fails on a nonzero exit status. */
    public static List<String> run(String program, String... arguments) throws IOException {
        return run(command(program, arguments));
    }

    static List<String> run(List<String> command) throws IOException {
        return run(command, Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    /** Runs a command that may take longer than most. */
    public static List<String> run(List<String> command, Duration timeout) throws IOException {
        Path directory = Files.createTempDirectory("tarn-program");
        Process process = new ProcessBuilder(command)
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile())
                .start();
        try {
            if (!awaitExit(process, timeout.toMillis()) || process.exitValue() != 0) {
                throw new IOException(command + " failed: " + Files.readString(directory.resolve("err")));
            }
            return Files.readAllLines(directory.resolve("out"));
        } finally {
            killAndDelete(process, directory);
        }
    }

    /** Starts a server and waits until it is ready. At JVM exit, the server is killed and its directory is deleted. */
    public static void startServer(List<String> command, Path directory, ReadinessProbe probe) throws IOException {
        Path log = directory.resolve("server.log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> killAndDelete(process, directory)));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (true) {
            try {
                probe.run();
                return;
            } catch (Exception e) {
                if (awaitExit(process, 200) || System.nanoTime() - deadline > 0) {
                    throw new IOException(command + " did not start: " + Files.readString(log), e);
                }
            }
        }
    }

    /**
     * Returns an unused loopback port. It is below the ephemeral range, so no outgoing connection can take it. The UDP
     * port with the same number stays bound, which keeps this JVM and parallel ones from choosing it again.
     */
    public static int freePort() throws IOException {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(10_000, 30_000);
            try {
                PORT_CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (BindException inUse) {
                // Try another port.
            }
        }
    }

    private static boolean awaitExit(Process process, long timeoutMillis) throws IOException {
        try {
            return process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + process, e);
        }
    }

    private static void killAndDelete(Process process, Path directory) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
