package org.tarndb.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.junit.TarnDatabase.Driver;

/** The service that points the application context of a {@link TarnDatabase} class at a {@link SpringDatabase}. */
final class SpringCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        TarnDatabase settings = TestContextAnnotationUtils.findMergedAnnotation(testClass, TarnDatabase.class);
        return settings == null ? null : new Customizer(settings.driver());
    }

    /** Part of the key of Spring's context cache. Classes that differ only in their setup steps share a context. */
    private record Customizer(Driver driver) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            // A post-processor runs after the other customizers, whose properties must not take precedence.
            context.addBeanFactoryPostProcessor(
                    (BeanDefinitionRegistryPostProcessor) registry -> install(context, registry));
        }

        private void install(ConfigurableApplicationContext context, BeanDefinitionRegistry registry) {
            String name = SpringDatabase.class.getName();
            // The contexts of a hierarchy share the database of their root.
            if (!context.getBeanFactory().containsBean(name)) {
                SpringDatabase database = new SpringDatabase();
                DefaultSingletonBeanRegistry singletons = (DefaultSingletonBeanRegistry) registry;
                singletons.registerSingleton(name, database);
                // The first disposable bean is destroyed last.
                singletons.registerDisposableBean(name, database);
            }
            String url = context.getBeanFactory()
                    .getBean(name, SpringDatabase.class)
                    .current()
                    .url(driver);
            ConfigurableEnvironment environment = context.getEnvironment();
            environment.getPropertySources().addFirst(new MapPropertySource(name, properties(url, environment)));
        }

        private Map<String, Object> properties(String url, ConfigurableEnvironment environment) {
            String driverClass = driver == Driver.EMBEDDED ? TarnDriver.class.getName() : "org.postgresql.Driver";
            Map<String, Object> properties = new HashMap<>(Map.of(
                    "spring.test.database.replace", "none",
                    "spring.datasource.url", url,
                    "spring.datasource.driver-class-name", driverClass,
                    "spring.datasource.username", "tarn",
                    "spring.datasource.password", ""));
            for (String key :
                    List.of("spring.datasource.hikari.jdbc-url", "spring.flyway.url", "spring.liquibase.url")) {
                if (environment.containsProperty(key)) {
                    properties.put(key, url);
                    properties.put(key.substring(0, key.lastIndexOf('.')) + ".driver-class-name", driverClass);
                }
            }
            return properties;
        }
    }
}
