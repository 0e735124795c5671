package org.tarndb.examples.shop;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.output.MigrateResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** A demonstration that applies the remaining migrations while a client keeps registering customers over HTTP. */
@Component
@ConditionalOnBooleanProperty(name = "shop.online-migration", matchIfMissing = true)
class OnlineMigration implements ApplicationRunner {
    private static final Logger LOG = LoggerFactory.getLogger(OnlineMigration.class);

    private final RestClient client = RestClient.create();
    private final Flyway flyway;
    private final Environment environment;

    OnlineMigration(Flyway flyway, Environment environment) {
        this.flyway = flyway;
        this.environment = environment;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        String url = "http://127.0.0.1:" + environment.getProperty("local.server.port") + "/customers";
        // The first request initializes Spring MVC.
        registerCustomer(url);
        Flyway remaining = Flyway.configure()
                .configuration(flyway.getConfiguration())
                .target("latest")
                .load();
        CompletableFuture<MigrateResult> migration = CompletableFuture.supplyAsync(remaining::migrate);
        int requests = 0;
        while (!migration.isDone()) {
            registerCustomer(url);
            requests++;
        }
        LOG.info(
                "Registered {} customers while applying {} migration(s)",
                requests,
                migration.join().migrationsExecuted);
        LOG.info("The unique index is active. Try this twice: curl -d email=ada@example.com {}", url);
    }

    private void registerCustomer(String url) {
        client.post()
                .uri(url + "?email={name}@example.com", UUID.randomUUID())
                .retrieve()
                .toBodilessEntity();
    }
}
