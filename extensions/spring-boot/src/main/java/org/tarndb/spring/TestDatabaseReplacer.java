package org.tarndb.spring;

import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.tarndb.jdbc.TarnDriver;

/** A post-processor that supplies Tarn wherever {@code @AutoConfigureTestDatabase} has chosen an embedded database. */
final class TestDatabaseReplacer implements BeanFactoryPostProcessor {
    private static final String TEST_CONFIGURATION =
            "org.springframework.boot.jdbc.test.autoconfigure.TestDatabaseAutoConfiguration";

    private final Environment environment;

    TestDatabaseReplacer(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (!beans.containsBeanDefinition(TEST_CONFIGURATION)
                || !environment
                        .getProperty("spring.test.database.connection", "none")
                        .equalsIgnoreCase("none")) {
            return;
        }
        BeanDefinitionRegistry registry = (BeanDefinitionRegistry) beans;
        for (String name : beans.getBeanNamesForType(DataSource.class, true, false)) {
            if (beans.containsBeanDefinition(name) && isTestDatabase(beans.getBeanDefinition(name))) {
                BeanDefinition replacement = new RootBeanDefinition(
                        DataSource.class,
                        () -> new SimpleDriverDataSource(
                                new TarnDriver(),
                                beans.getBean(InMemoryDatabase.class).open()));
                replacement.setPrimary(beans.getBeanDefinition(name).isPrimary());
                replacement.setDependsOn(beans.getBeanNamesForType(InMemoryDatabase.class, true, false));
                registry.removeBeanDefinition(name);
                registry.registerBeanDefinition(name, replacement);
            }
        }
    }

    private static boolean isTestDatabase(BeanDefinition definition) {
        return TEST_CONFIGURATION.equals(definition.getFactoryBeanName())
                || String.valueOf(definition.getBeanClassName()).startsWith(TEST_CONFIGURATION);
    }
}
