package org.tarndb.examples.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** Tests of the example through HTTP. */
class ShopApplicationTest {
    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void enforcesIndexAfterMigrationAndRestart() {
        try (ConfigurableApplicationContext shop = start()) {
            assertEquals(201, register(shop, "ada@example.com"));
            assertEquals(409, register(shop, "Customer7@example.com"));
        }
        try (ConfigurableApplicationContext shop = start()) {
            assertEquals(409, register(shop, "ADA@example.com"));
            assertEquals(10, shop.getBean(CustomerController.class).newest().size());
        }
    }

    private ConfigurableApplicationContext start() {
        return SpringApplication.run(
                ShopApplication.class,
                "--server.port=0",
                "--logging.level.root=error",
                "--spring.main.banner-mode=off",
                "--spring.flyway.placeholders.customers=5000",
                "--spring.datasource.url=jdbc:tarn:" + directory);
    }

    private static int register(ConfigurableApplicationContext shop, String email) {
        String port = shop.getEnvironment().getRequiredProperty("local.server.port");
        return RestClient.create()
                .post()
                .uri("http://127.0.0.1:" + port + "/customers?email={email}", email)
                .exchangeForRequiredValue(
                        (request, response) -> response.getStatusCode().value());
    }
}
