package org.tarndb.testcontainers;

import com.github.dockerjava.api.model.PortBinding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.server.TestServer;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * The server behind a container, shared by the two container classes because their superclasses are unrelated.
 *
 * <p>Nothing here may resolve the container's image or use its Docker client. Either would search for a Docker daemon.
 */
final class ContainerServer {
    private static final int POSTGRESQL_PORT = 5432;

    private record Running(String id, TestServer server) {}

    private final DockerImageName image;
    private final List<Map.Entry<Transferable, String>> files = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();

    /** Written under the lock. */
    private volatile @Nullable Running running;

    ContainerServer(DockerImageName image) {
        this.image = image;
    }

    static UnsupportedOperationException requiresDocker() {
        return new UnsupportedOperationException(
                "this method requires Docker, but Tarn runs in the JVM; use JDBC or an init script instead");
    }

    void addFile(Transferable file, String containerPath) {
        files.add(Map.entry(file, containerPath));
    }

    /** Starts the server between two of the container's protected callbacks. A failure leaves nothing running. */
    void start(JdbcDatabaseContainer<?> container, Runnable configure, Runnable onStarted) {
        lock.lock();
        try {
            if (running != null) {
                return;
            }
            if (!container.getDependencies().isEmpty()) {
                Startables.deepStart(container.getDependencies()).join();
            }
            configure.run();
            InitScripts scripts = initScripts(container);
            String id = UUID.randomUUID().toString();
            TestServer server = TestServer.start(ConnectionSettings.parse("mem:container-" + id), options(container));
            running = new Running(id, server);
            scripts.run(server, container.getUsername(), container.getDatabaseName());
            onStarted.run();
        } catch (IOException | RuntimeException e) {
            stop();
            throw new ContainerLaunchException("could not start Tarn: " + e.getMessage(), e);
        } finally {
            lock.unlock();
        }
    }

    private static TestServer.Options options(JdbcDatabaseContainer<?> container) {
        if (container.getNetwork() != null) {
            throw new UnsupportedOperationException("Tarn cannot join a Docker network");
        }
        boolean trusts = "trust".equals(container.getEnvMap().get("POSTGRES_HOST_AUTH_METHOD"));
        if (!trusts && container.getPassword().isEmpty()) {
            throw new IllegalArgumentException("an empty password requires POSTGRES_HOST_AUTH_METHOD=trust");
        }
        return new TestServer.Options(
                fixedPort(container),
                container.getUsername(),
                trusts ? null : container.getPassword(),
                container.getDatabaseName(),
                arguments(container.getCommandParts()));
    }

    /** Returns the host port that is bound to PostgreSQL's, or 0. */
    private static int fixedPort(JdbcDatabaseContainer<?> container) {
        for (String text : container.getPortBindings()) {
            PortBinding binding = PortBinding.parse(text);
            String port = binding.getBinding().getHostPortSpec();
            if (binding.getExposedPort().getPort() == POSTGRESQL_PORT && port != null) {
                return Integer.parseInt(port);
            }
        }
        return 0;
    }

    /** Joins the options of the program {@code postgres}, and escapes the spaces in their values. */
    private static String arguments(String[] command) {
        StringJoiner arguments = new StringJoiner(" ");
        for (String part : command) {
            int value = part.contains("=") ? part.indexOf('=') : part.length();
            arguments.add(part.substring(0, value) + part.substring(value).replaceAll("[\\s\\\\]", "\\\\$0"));
        }
        return arguments
                .toString()
                .replaceFirst("^postgres\\b", "")
                .replaceFirst("(?<!\\S)-N ?", "-c max_connections=");
    }

    @SuppressWarnings("deprecation") // This map is the only record of withCopyFileToContainer.
    private InitScripts initScripts(JdbcDatabaseContainer<?> container) throws IOException {
        InitScripts scripts = new InitScripts();
        for (var bind : container.getBinds()) {
            scripts.add(
                    MountableFile.forHostPath(bind.getPath()), bind.getVolume().getPath());
        }
        for (var file : container.getCopyToFileContainerPathMap().entrySet()) {
            scripts.add(file.getKey(), file.getValue());
        }
        for (var file : files) {
            scripts.add(file.getKey(), file.getValue());
        }
        return scripts;
    }

    void stop() {
        lock.lock();
        try {
            Running stopped = running;
            running = null;
            if (stopped != null) {
                stopped.server.close();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns an ID that differs for each start, or null if the server is not running. */
    @Nullable
    String id() {
        Running current = running;
        return current == null ? null : current.id;
    }

    int mappedPort(int originalPort) {
        Running current = running;
        if (current == null) {
            throw new IllegalStateException("Mapped port can only be obtained after the container is started");
        }
        if (originalPort != POSTGRESQL_PORT) {
            throw new IllegalArgumentException("Requested port (" + originalPort + ") is not mapped");
        }
        return current.server.port();
    }

    String imageName() {
        return image.asCanonicalNameString();
    }
}
