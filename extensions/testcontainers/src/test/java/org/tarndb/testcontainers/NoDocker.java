package org.tarndb.testcontainers;

import com.github.dockerjava.api.DockerClient;
import java.lang.reflect.Field;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/** Replaces the search for a Docker daemon with a stub, and fails a test class that has used the stub. */
public final class NoDocker extends DockerClientProviderStrategy implements AfterAllCallback {
    private volatile AssertionError use;

    public NoDocker() throws ReflectiveOperationException {
        Field strategy = DockerClientFactory.class.getDeclaredField("strategy");
        strategy.setAccessible(true);
        strategy.set(DockerClientFactory.instance(), this);
    }

    private AssertionError used() {
        use = new AssertionError("Testcontainers asked for Docker");
        return use;
    }

    @Override
    public String getDescription() {
        return "no Docker";
    }

    @Override
    public TransportConfig getTransportConfig() {
        throw used();
    }

    @Override
    public DockerClient getDockerClient() {
        throw used();
    }

    @Override
    public String getDockerHostIpAddress() {
        throw used();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (use != null) {
            throw use;
        }
    }
}
