package org.tarndb.testcontainers;

import com.github.dockerjava.api.DockerClient;
import org.jspecify.annotations.Nullable;
import org.tarndb.server.TestServer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * A {@link PostgreSQLContainer} of Testcontainers 2 that runs Tarn in this JVM, in memory and without Docker. Clients
 * connect to a loopback port.
 *
 * <p>It applies the database name, user, password, fixed port and command line options, and runs the init scripts and
 * the SQL files in {@code /docker-entrypoint-initdb.d}. Wait strategies, log consumers and reuse have no effect. Once
 * configured, a container is thread-safe.
 *
 * @see LegacyTarnContainer
 */
public class TarnContainer extends PostgreSQLContainer {
    private final ContainerServer server;

    /** Creates a container for the image {@code postgres}. */
    public TarnContainer() {
        this(IMAGE);
    }

    /** Creates a container. The image must be one that {@code PostgreSQLContainer} accepts; its tag has no effect. */
    public TarnContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /** Creates a container. The image must be one that {@code PostgreSQLContainer} accepts; its tag has no effect. */
    public TarnContainer(DockerImageName image) {
        super(image);
        server = new ContainerServer(image);
    }

    /** Starts a new in-memory server and runs the init scripts, unless the container is running. */
    @Override
    public void start() {
        server.start(this, this::configure, () -> containerIsStarted(null, false));
    }

    /** Terminates all connections and discards the data. */
    @Override
    public void stop() {
        server.stop();
    }

    @Override
    public PostgreSQLContainer withCopyToContainer(Transferable transferable, String containerPath) {
        server.addFile(transferable, containerPath);
        return self();
    }

    @Override
    public String getHost() {
        return TestServer.HOST;
    }

    @Override
    public Integer getMappedPort(int originalPort) {
        return server.mappedPort(originalPort);
    }

    @Override
    public @Nullable String getContainerId() {
        return server.id();
    }

    @Override
    public String getContainerName() {
        return "/tarn-" + server.id();
    }

    @Override
    public boolean isCreated() {
        return isRunning();
    }

    @Override
    public boolean isRunning() {
        return server.id() != null;
    }

    @Override
    public boolean isHealthy() {
        return isRunning();
    }

    @Override
    public String getDockerImageName() {
        return server.imageName();
    }

    /** Throws {@link UnsupportedOperationException}, as do the methods for logs, files and commands that call it. */
    @Override
    public DockerClient getDockerClient() {
        throw ContainerServer.requiresDocker();
    }

    @Override
    public String toString() {
        return "TarnContainer(" + server.imageName() + ")";
    }
}
