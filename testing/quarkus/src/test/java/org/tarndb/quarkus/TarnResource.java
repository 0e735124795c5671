package org.tarndb.quarkus;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;
import org.tarndb.testcontainers.NoDocker;
import org.tarndb.testcontainers.TarnContainer;

/** Supplies a port for the reactive client. */
public class TarnResource implements QuarkusTestResourceLifecycleManager {
    private final NoDocker noDocker = new NoDocker();
    private final TarnContainer postgres = new TarnContainer("postgres:18");

    public TarnResource() throws ReflectiveOperationException {}

    @Override
    public Map<String, String> start() {
        postgres.start();
        return Map.of(
                "quarkus.datasource.vertx.reactive.url",
                        "postgresql://" + postgres.getHost() + ":" + postgres.getFirstMappedPort() + "/test",
                "quarkus.datasource.vertx.username", postgres.getUsername(),
                "quarkus.datasource.vertx.password", postgres.getPassword());
    }

    @Override
    public void stop() {
        postgres.stop();
        noDocker.afterAll(null);
    }
}
