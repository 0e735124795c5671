package org.tarndb.testcontainers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.server.TestServer;
import org.tarndb.storage.env.Threads;

/**
 * The implementation of {@code pg_ctl start} and {@code stop} for zonky. A script passes its arguments to this JVM
 * through named pipes, in a directory that only the current user can open. One daemon thread serves all requests until
 * the JVM exits, because zonky may stop a server in a shutdown hook.
 */
final class PgCtl {
    private static final String SUPERUSER = "postgres";
    private static final Pattern OPTIONS = Pattern.compile("-p (\\d+) -F(.*)", Pattern.DOTALL);

    private final Path directory;
    private final Map<Path, TestServer> serversByDataDirectory = new HashMap<>();

    private PgCtl(Path directory) {
        this.directory = directory;
    }

    static PgCtl start() throws IOException {
        PgCtl control = new PgCtl(Files.createTempDirectory("tarn-pg_ctl").toAbsolutePath());
        File pipe = control.directory.resolve("requests").toFile();
        control.directory.toFile().deleteOnExit();
        pipe.deleteOnExit();
        try {
            if (new ProcessBuilder("mkfifo", pipe.getPath()).start().waitFor() != 0) {
                throw new IOException("could not create the named pipe " + pipe);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        // In this mode, the pipe opens without a writer and never reports the end of its data.
        RandomAccessFile requests = new RandomAccessFile(pipe, "rw");
        Threads.daemon().start("tarn pg_ctl", () -> control.serve(requests));
        return control;
    }

    /** Returns the program. It prints the reply, which is an error message or empty. */
    String script() {
        return """
                #!/bin/sh
                cd '%s' && request=$(mktemp -d request.XXXXXX) && mkfifo "$request/reply" || exit
                printf '%%s\\0' "$OLDPWD" "$0" "$@" > "$request/arguments"
                exec 3<> "$request/reply"
                echo "$request" > requests
                read -r error <&3
                rm -r "$request"
                [ -z "$error" ] || { echo "$error"; exit 1; }
                """.formatted(directory.toString().replace("'", "'\\''"));
    }

    private void serve(RandomAccessFile requests) {
        try (requests) {
            while (true) {
                Path request = directory.resolve(requests.readLine());
                String error = "";
                try {
                    execute(List.of(
                            Files.readString(request.resolve("arguments")).split("\0", -1)));
                } catch (IOException | RuntimeException | Error e) {
                    error = "tarn: " + e;
                }
                // In this mode, the pipe opens even if the script has been killed.
                try (RandomAccessFile reply =
                        new RandomAccessFile(request.resolve("reply").toFile(), "rw")) {
                    reply.write((error.replace('\n', ' ') + "\n").getBytes(UTF_8));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Executes a request, which consists of the working directory, the program and its arguments. */
    private void execute(List<String> request) {
        Path workingDirectory = Path.of(request.get(0));
        Path data = workingDirectory.resolve(request.get(request.indexOf("-D") + 1));
        if (request.contains("stop")) {
            TestServer server = serversByDataDirectory.remove(data);
            if (server != null) {
                server.close();
            }
            return;
        }
        deleteProgramsOnExit(workingDirectory.resolve(request.get(1)));
        Matcher options = OPTIONS.matcher(request.get(request.indexOf("-o") + 1));
        if (!options.matches()) {
            throw new IllegalArgumentException("unexpected arguments of pg_ctl: " + request);
        }
        // A directory that zonky has named itself is temporary.
        ConnectionSettings database = String.valueOf(data.getFileName()).matches("epg\\d+")
                ? ConnectionSettings.of("mem:")
                : ConnectionSettings.of(data.resolve("tarn").toString()).with("sync", "off");
        serversByDataDirectory.put(
                data,
                TestServer.start(
                        database,
                        new TestServer.Options(
                                Integer.parseInt(options.group(1)), SUPERUSER, null, SUPERUSER, options.group(2))));
    }

    /** Removes the unpacked archive, which zonky would keep although it is valid only for this JVM. */
    private static void deleteProgramsOnExit(Path script) {
        for (String name : List.of("..", "../.exists", ".", "initdb", "pg_ctl")) {
            script.resolveSibling(name).normalize().toFile().deleteOnExit();
        }
    }
}
