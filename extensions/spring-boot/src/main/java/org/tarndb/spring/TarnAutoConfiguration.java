package org.tarndb.spring;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.sql.SQLException;
import javax.sql.DataSource;
import liquibase.integration.spring.SpringLiquibase;
import org.apache.commons.logging.LogFactory;
import org.flywaydb.core.Flyway;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.tarndb.console.TarnConsole;
import org.tarndb.micrometer.TarnMetrics;

/** The auto-configuration that gives Tarn the defaults of Spring Boot's built-in embedded databases. */
@AutoConfiguration
public final class TarnAutoConfiguration {
    @Bean
    InMemoryDatabase tarnInMemoryDatabase() {
        return new InMemoryDatabase();
    }

    @Bean
    static PropertyDefaults tarnPropertyDefaults(ApplicationContext context) {
        return new PropertyDefaults(context);
    }

    @Bean
    static TestDatabaseReplacer tarnTestDatabaseReplacer(Environment environment) {
        return new TestDatabaseReplacer(environment);
    }

    @Bean
    static ExceptionTranslation tarnExceptionTranslation() {
        return new ExceptionTranslation();
    }

    @Bean
    @ConditionalOnClass(name = "com.zaxxer.hikari.HikariDataSource")
    static ConnectionEviction tarnConnectionEviction() {
        return new ConnectionEviction();
    }

    /** The declared type is not the console's, whose module may be absent. */
    @Bean
    @Lazy(false)
    @ConditionalOnProperty(name = "tarn.console.enabled", havingValue = "true")
    AutoCloseable tarnConsole(DataSource dataSource, ApplicationContext context) throws SQLException {
        if (!ClassUtils.isPresent("org.tarndb.console.TarnConsole", context.getClassLoader())) {
            throw new IllegalStateException("tarn.console.enabled requires the dependency org.tarndb:tarn-console");
        }
        Environment settings = context.getEnvironment();
        TarnConsole console = TarnConsole.start(
                DataSources.withoutPool(dataSource)::getConnection,
                settings.getProperty("tarn.console.port", Integer.class, 0),
                settings.getProperty("tarn.console.read-only", Boolean.class, false));
        LogFactory.getLog(TarnAutoConfiguration.class).info("Tarn console is at " + console.address());
        return console;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Flyway.class)
    @ConditionalOnProperty(MigrationDataSource.PROPERTY)
    static class FlywayConfiguration {
        @Bean
        static BeanPostProcessor tarnOnlineFlyway(Environment environment) {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessBeforeInitialization(Object bean, String name) {
                    if (!(bean instanceof Flyway flyway)) {
                        return bean;
                    }
                    var settings = flyway.getConfiguration();
                    return Flyway.configure(settings.getClassLoader())
                            .configuration(settings)
                            .dataSource(new MigrationDataSource(settings.getDataSource(), environment))
                            .load();
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(SpringLiquibase.class)
    @ConditionalOnProperty(MigrationDataSource.PROPERTY)
    static class LiquibaseConfiguration {
        @Bean
        static BeanPostProcessor tarnOnlineLiquibase(Environment environment) {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessBeforeInitialization(Object bean, String name) {
                    if (bean instanceof SpringLiquibase liquibase) {
                        liquibase.setDataSource(new MigrationDataSource(liquibase.getDataSource(), environment));
                    }
                    return bean;
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class MetricsConfiguration {
        /** Tags the meters of each database with the name of its data source. */
        @Bean
        MeterBinder tarnMetrics(ApplicationContext context) {
            return registry -> context.getBeansOfType(DataSource.class).forEach((name, dataSource) -> {
                String url = DataSources.databaseUrl(dataSource);
                if (DataSources.isTarn(url)) {
                    // Only the embedded driver has access to the metrics.
                    DataSource embedded =
                            url.equals(DataSources.url(dataSource)) ? dataSource : DataSources.withoutPool(dataSource);
                    new TarnMetrics(embedded, Tags.of("name", name)).bindTo(registry);
                }
            });
        }
    }
}
