package org.tarndb.spring;

import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** A post-processor that supplies Tarn wherever {@code @AutoConfigureTestDatabase} has chosen an embedded database. */
final class TestDatabaseReplacer implements BeanFactoryPostProcessor {
    /** The class name in Spring Boot 4 and in Spring Boot 3. */
    private static final List<String> TEST_CONFIGURATIONS = List.of(
            "org.springframework.boot.jdbc.test.autoconfigure.TestDatabaseAutoConfiguration",
            "org.springframework.boot.test.autoconfigure.jdbc.TestDatabaseAutoConfiguration");

    private final Environment environment;

    TestDatabaseReplacer(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (TEST_CONFIGURATIONS.stream().noneMatch(beans::containsBeanDefinition)
                || !environment
                        .getProperty("spring.test.database.connection", "none")
                        .equalsIgnoreCase("none")) {
            return;
        }
        BeanDefinitionRegistry registry = (BeanDefinitionRegistry) beans;
        for (String name : beans.getBeanNamesForType(DataSource.class, true, false)) {
            if (beans.containsBeanDefinition(name) && isTestDatabase(beans.getBeanDefinition(name))) {
                BeanDefinition replacement = new RootBeanDefinition(
                        DataSource.class, () -> dataSource(beans.getBean(InMemoryDatabase.class)));
                replacement.setPrimary(beans.getBeanDefinition(name).isPrimary());
                replacement.setDependsOn(beans.getBeanNamesForType(InMemoryDatabase.class, true, false));
                registry.removeBeanDefinition(name);
                registry.registerBeanDefinition(name, replacement);
            }
        }
    }

    private DataSource dataSource(InMemoryDatabase database) {
        DriverChoice driver = DriverChoice.of(environment);
        return DataSourceBuilder.create()
                .type(SimpleDriverDataSource.class)
                .url(driver.url(database.open("")))
                .driverClassName(driver.className())
                .build();
    }

    private static boolean isTestDatabase(BeanDefinition definition) {
        return TEST_CONFIGURATIONS.stream()
                .anyMatch(name -> name.equals(definition.getFactoryBeanName())
                        || String.valueOf(definition.getBeanClassName()).startsWith(name));
    }
}
