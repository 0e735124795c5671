package org.tarndb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tarndb.console.TarnConsole;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Opens an application's web console in headless Chromium. */
@Tag("interop")
@Isolated("Applications that start concurrently race to configure Logback")
class ConsoleBrowserTest {
    @Test
    void dropsColumnAndUndoesThat() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        TarnAutoConfiguration.class, DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class))
                .withPropertyValues(
                        "tarn.console.enabled=true",
                        "tarn.migrations.online-ddl=require",
                        "spring.flyway.locations=classpath:online")
                .run(context -> {
                    ExternalPrograms.run(
                            "node",
                            "../console/src/test/node/browser.mjs",
                            ExternalPrograms.command("chromium").get(0),
                            "springBoot " + context.getBean(TarnConsole.class).address());
                    JdbcTemplate application = new JdbcTemplate(context.getBean(DataSource.class));
                    assertEquals("require", application.queryForObject("SELECT value FROM setting", String.class));
                });
    }
}
