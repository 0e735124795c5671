package org.tarndb.spring;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.SchemaManagementProvider;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.tarndb.jdbc.TarnDriver;

/**
 * A post-processor that fills in the properties that Spring Boot derives from its fixed list of databases.
 *
 * <p>Properties are accessed by name, because most of their modules are optional, and Spring Boot 4 moved their
 * classes. The decisions depend on the actual data sources, which a test or a service connection may have replaced. All
 * of them must be Tarn databases, because some initialization scripts drop tables.
 */
final class PropertyDefaults implements BeanPostProcessor {
    private static final String DRIVER = TarnDriver.class.getName();
    private static final String VENDOR = "{vendor}";

    private final ApplicationContext context;
    private final DriverChoice driver;

    PropertyDefaults(ApplicationContext context) {
        this.context = context;
        this.driver = DriverChoice.of(context.getEnvironment());
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        ConfigurationProperties annotation =
                AnnotationUtils.getAnnotation(bean.getClass(), ConfigurationProperties.class);
        if (annotation != null && bean.getClass().getName().startsWith("org.springframework.boot.")) {
            applyDefaults(annotation.prefix(), new BeanWrapperImpl(bean));
        }
        return bean;
    }

    private void applyDefaults(String prefix, BeanWrapper properties) {
        switch (prefix) {
            case "spring.datasource" -> {
                if (needsUrl(properties)) {
                    properties.setPropertyValue(
                            "url", context.getBean(InMemoryDatabase.class).open(""));
                } else if (properties.getPropertyValue("url") instanceof String url
                        && (url + ";").startsWith(DataSources.IN_MEMORY_PREFIX + ";")) {
                    // Each connection of the pool would otherwise have its own database.
                    properties.setPropertyValue(
                            "url",
                            context.getBean(InMemoryDatabase.class)
                                    .open(url.substring(DataSources.IN_MEMORY_PREFIX.length())));
                }
                setDriver(properties, "username");
            }
            case "spring.flyway" -> {
                setVendor(properties, "locations");
                setVendor(properties, "callbackLocations");
                setDriver(properties, "user");
            }
            case "spring.liquibase" -> setDriver(properties, "user");
            case "spring.sql.init" -> setInitializationMode(properties, "mode");
            case "spring.batch.jdbc", "spring.integration.jdbc", "spring.session.jdbc" ->
                setPlatform(properties, "postgresql");
            case "spring.quartz.jdbc" -> setPlatform(properties, "postgres");
            case "spring.jooq" -> setDefault(properties, "sqlDialect", "POSTGRES", this::usesTarn);
            case "spring.jpa.hibernate" ->
                setDefault(properties, "ddlAuto", "create-drop", () -> isInMemory() && !isSchemaManaged());
            case "spring.jpa" -> setJsonMapper(properties);
            default -> {}
        }
    }

    private boolean needsUrl(BeanWrapper properties) {
        Object driverClass = properties.getPropertyValue("driverClassName");
        return !StringUtils.hasText((String) properties.getPropertyValue("url"))
                && properties.getPropertyValue("jndiName") == null
                && properties.getPropertyValue("embeddedDatabaseConnection") == null
                && (driverClass == null
                        || DRIVER.equals(driverClass)
                        || driver.className().equals(driverClass));
    }

    private void setDriver(BeanWrapper properties, String userProperty) {
        if (properties.getPropertyValue("url") instanceof String url && DataSources.isTarn(url)) {
            // pgjdbc would send the name of the operating system's user.
            if (driver == DriverChoice.POSTGRESQL
                    && !StringUtils.hasText((String) properties.getPropertyValue(userProperty))) {
                properties.setPropertyValue(
                        userProperty,
                        Binder.get(context.getEnvironment())
                                .bind("spring.datasource.hikari.data-source-properties.user", String.class)
                                .orElse("tarn"));
            }
            properties.setPropertyValue("url", driver.url(url));
            Object driverClass = properties.getPropertyValue("driverClassName");
            if (driverClass == null || DRIVER.equals(driverClass)) {
                properties.setPropertyValue("driverClassName", driver.className());
            }
        }
    }

    /** Replaces the placeholder that Spring Boot resolves only for the URLs that it knows. */
    private void setVendor(BeanWrapper flyway, String name) {
        if (flyway.isReadableProperty(name)
                && flyway.getPropertyValue(name) instanceof List<?> locations
                && locations.toString().contains(VENDOR)
                && (flyway.getPropertyValue("url") instanceof String url ? DataSources.isTarn(url) : usesTarn())) {
            flyway.setPropertyValue(
                    name,
                    locations.stream()
                            .map(location -> location.toString().replace(VENDOR, "postgresql"))
                            .toList());
        }
    }

    /** Keeps Hibernate from preferring Iceberg's Jackson 2, which cannot write {@code java.time} values on its own. */
    private void setJsonMapper(BeanWrapper properties) {
        setDefault(
                properties,
                "properties[hibernate.type.json_format_mapper]",
                "jackson3",
                () -> isPresent("tools.jackson.databind.ObjectMapper")
                        && isPresent("org.hibernate.type.format.jackson.Jackson3JsonFormatMapper")
                        && !isPresent("com.fasterxml.jackson.datatype.jsr310.JavaTimeModule"));
    }

    private boolean isPresent(String className) {
        return ClassUtils.isPresent(className, context.getClassLoader());
    }

    private void setPlatform(BeanWrapper properties, String platform) {
        setDefault(properties, "platform", platform, this::usesTarn);
        setInitializationMode(properties, "initializeSchema");
    }

    private void setInitializationMode(BeanWrapper properties, String name) {
        if (properties.getPropertyValue(name) == DatabaseInitializationMode.EMBEDDED && isInMemory()) {
            properties.setPropertyValue(name, DatabaseInitializationMode.ALWAYS);
        }
    }

    private static void setDefault(BeanWrapper properties, String name, String value, BooleanSupplier condition) {
        if (properties.getPropertyValue(name) == null && condition.getAsBoolean()) {
            properties.setPropertyValue(name, value);
        }
    }

    private boolean usesTarn() {
        return dataSources().map(DataSources::databaseUrl).allMatch(DataSources::isTarn);
    }

    private boolean isInMemory() {
        return dataSources().findAny().isPresent()
                && dataSources()
                        .map(DataSources::databaseUrl)
                        .allMatch(url -> url.startsWith(DataSources.IN_MEMORY_PREFIX));
    }

    private boolean isSchemaManaged() {
        // An enabled migration tool with its own URL or user does not report the application's data source as managed.
        return context.getEnvironment()
                        .containsProperty("spring.jpa.properties.jakarta.persistence.schema-generation.database.action")
                || context.getBeanNamesForType(SchemaManagementProvider.class, true, false).length > 0;
    }

    private Stream<DataSource> dataSources() {
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(context, DataSource.class).values().stream();
    }
}
