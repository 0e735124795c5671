package org.tarndb.storage.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;

/** A PostgreSQL server for interop tests. It starts on first use and is shared by all tests in the JVM. */
public final class PostgresServer {
    private static final String URL = start();

    private PostgresServer() {}

    /** Returns the superuser's JDBC URL. The calling module must have pgjdbc on its class path. */
    public static String url() {
        return URL;
    }

    private static String start() {
        try {
            Path directory = Files.createTempDirectory("tarn-postgres");
            String data = directory.resolve("data").toString();
            int port = ExternalPrograms.freePort();
            String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
            ExternalPrograms.run(
                    command("initdb", "--username=postgres", "--encoding=UTF8", "--no-locale", "--no-sync", data));
            ExternalPrograms.startServer(
                    command(
                            "postgres",
                            "-D",
                            data,
                            "--port=" + port,
                            "--listen_addresses=127.0.0.1",
                            "--unix_socket_directories=",
                            "--dynamic_shared_memory_type=mmap",
                            // Autovacuum would change statistics and locks at any time. Turning it off changes plans.
                            "--autovacuum_naptime=20d",
                            "--wal_level=logical",
                            "--wal_retrieve_retry_interval=200ms",
                            "--fsync=off"),
                    directory,
                    () -> DriverManager.getConnection(url).close());
            return url;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> command(String program, String... arguments) {
        List<String> command = ExternalPrograms.command(program, arguments);
        if ("root".equals(System.getProperty("user.name"))) {
            // PostgreSQL does not run as root. In a new user namespace, the process is unprivileged.
            command.addAll(0, List.of("unshare", "--user"));
        }
        return command;
    }
}
