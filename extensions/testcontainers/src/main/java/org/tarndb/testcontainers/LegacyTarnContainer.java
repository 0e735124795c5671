package org.tarndb.testcontainers;

import com.github.dockerjava.api.DockerClient;
import org.jspecify.annotations.Nullable;
import org.tarndb.server.TestServer;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * The equivalent of {@code TarnContainer} for the generic {@link PostgreSQLContainer} of Testcontainers 1, which version
 * 2 has deprecated. It works with both versions.
 *
 * @param <SELF> the type that the configuration methods return
 */
@SuppressWarnings("deprecation")
public class LegacyTarnContainer<SELF extends PostgreSQLContainer<SELF>> extends PostgreSQLContainer<SELF> {
    private final ContainerServer server;

    /** Creates a container for the image {@code postgres}. */
    public LegacyTarnContainer() {
        this(IMAGE);
    }

    /** Creates a container. The image must be one that {@code PostgreSQLContainer} accepts; its tag has no effect. */
    public LegacyTarnContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /** Creates a container. The image must be one that {@code PostgreSQLContainer} accepts; its tag has no effect. */
    public LegacyTarnContainer(DockerImageName image) {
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
    public SELF withCopyToContainer(Transferable transferable, String containerPath) {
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
        return "LegacyTarnContainer(" + server.imageName() + ")";
    }
}
