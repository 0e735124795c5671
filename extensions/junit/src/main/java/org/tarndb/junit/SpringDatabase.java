package org.tarndb.junit;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;

/**
 * The database of a Spring application context. Each fork takes over the name of its predecessor, so the application
 * keeps its own data source and pool settings. Not thread-safe; {@link SpringTests} serializes the callers.
 */
final class SpringDatabase implements DisposableBean {
    private static final boolean HAS_HIKARI = OpenDatabase.isPresent("com.zaxxer.hikari.HikariDataSource");

    /** Spring Boot sets this attribute on the beans that initialize a database. */
    private static final String INITIALIZER_ATTRIBUTE =
            "org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector";

    /** The template for each list of setup steps. The empty list maps to the state after the application's startup. */
    private final Map<List<Class<? extends DatabaseSetup>>, OpenDatabase> templates = new HashMap<>();

    private final Map<Class<?>, SavedState> classStates = new HashMap<>();
    private final List<DataSource> pools = new ArrayList<>();
    private OpenDatabase current = OpenDatabase.create();
    private List<Class<? extends DatabaseSetup>> currentSteps = List.of();
    private boolean destroyed;

    OpenDatabase current() {
        return current;
    }

    /** Completes the startup, and finds the data sources that connect to this database. Fails if there are none. */
    void start(ApplicationContext context) {
        if (!pools.isEmpty()) {
            return;
        }
        ExtensionConfigurationException failure = new ExtensionConfigurationException(
                "@TarnDatabase requires a DataSource bean that connects to spring.datasource.url");
        for (DataSource bean : BeanFactoryUtils.beansOfTypeIncludingAncestors(context, DataSource.class)
                .values()) {
            try (Connection connection = bean.getConnection()) {
                if (connection.getMetaData().getURL().contains(current.name())) {
                    pools.add(bean);
                }
            } catch (SQLException | RuntimeException e) {
                // The tests may not need the application's other databases.
                failure.addSuppressed(e);
            }
        }
        if (pools.isEmpty()) {
            throw failure;
        }
        // With lazy initialization, the migrations would run in the first test, and be undone after it.
        if (context.getAutowireCapableBeanFactory() instanceof ConfigurableListableBeanFactory beans) {
            for (String name : beans.getBeanDefinitionNames()) {
                if (beans.getBeanDefinition(name).hasAttribute(INITIALIZER_ATTRIBUTE)) {
                    beans.getBean(name);
                }
            }
        }
    }

    /** Saves the state before a test class and applies its settings, unless that has been done. */
    void enterClass(Class<?> testClass, TarnDatabase settings) throws SQLException {
        if (!classStates.containsKey(testClass)) {
            classStates.put(testClass, save());
            select(settings);
        }
    }

    void leaveClass(Class<?> testClass) throws SQLException {
        SavedState state = classStates.remove(testClass);
        if (state != null) {
            state.restore();
        }
    }

    SavedState save() {
        templates.computeIfAbsent(List.of(), steps -> current.fork());
        return new SavedState();
    }

    /** Switches to the template of the given steps, unless the database already derives from it. */
    void select(TarnDatabase settings) throws SQLException {
        List<Class<? extends DatabaseSetup>> steps = List.of(settings.value());
        if (steps.equals(currentSteps)) {
            return;
        }
        OpenDatabase template = templates.get(steps);
        if (template == null) {
            replaceWithForkOf(Objects.requireNonNull(templates.get(List.of())));
            current.setUp(steps, settings.driver());
            template = current.fork();
            templates.put(steps, template);
        }
        replaceWithForkOf(template);
        currentSteps = steps;
    }

    private void replaceWithForkOf(OpenDatabase template) throws SQLException {
        if (current.owner().isValid(0)) {
            advanceSequences(template.owner(), blockSequences(current.owner()));
        }
        current.close();
        current = template.forkAs(current.name());
        // Other pools validate a connection before they lend it.
        if (HAS_HIKARI) {
            for (DataSource pool : pools) {
                if (pool.isWrapperFor(HikariDataSource.class)) {
                    evictConnections(pool.unwrap(HikariDataSource.class));
                }
            }
        }
    }

    /** Repeats the eviction if the pool was just adding a connection to the previous database. */
    private static void evictConnections(HikariDataSource pool) throws SQLException {
        while (pool.isRunning()) {
            pool.getHikariPoolMXBean().softEvictConnections();
            try (Connection connection = pool.getConnection()) {
                if (connection.isValid(0)) {
                    return;
                }
                pool.evictConnection(connection);
            }
        }
    }

    /**
     * Returns the last value of each sequence that has allocated blocks. Hibernate keeps the rest of a block for later
     * tests, and would generate duplicates if the sequence returned that block again.
     */
    private static Map<String, Long> blockSequences(Connection connection) throws SQLException {
        Map<String, Long> values = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT pg_catalog.format('%I.%I', schemaname, sequencename), last_value"
                                + " FROM pg_catalog.pg_sequences WHERE increment_by > 1 AND last_value IS NOT NULL")) {
            while (rows.next()) {
                values.put(rows.getString(1), rows.getLong(2));
            }
        }
        return values;
    }

    /** Moves sequences only forward. {@code pg_sequences} has no position for one that has just been restarted. */
    static void advanceSequences(Connection connection, Map<String, Long> values) throws SQLException {
        for (Map.Entry<String, Long> sequence : values.entrySet()) {
            String name = sequence.getKey();
            try (PreparedStatement find = connection.prepareStatement(
                    "SELECT seqincrement FROM pg_catalog.pg_sequence WHERE seqrelid = pg_catalog.to_regclass(?)")) {
                find.setString(1, name);
                ResultSet found = find.executeQuery();
                if (found.next()) {
                    try (PreparedStatement advance = connection.prepareStatement("SELECT pg_catalog.setval(?, ?) FROM "
                            + name + " WHERE last_value - CASE WHEN is_called THEN 0 ELSE ? END < ?")) {
                        advance.setString(1, name);
                        advance.setLong(2, sequence.getValue());
                        advance.setLong(3, found.getLong(1));
                        advance.setLong(4, sequence.getValue());
                        advance.executeQuery().next();
                    }
                }
            }
        }
    }

    @Override
    public void destroy() throws SQLException {
        destroyed = true;
        for (SavedState state : classStates.values()) {
            state.restore();
        }
        current.close();
        for (OpenDatabase template : templates.values()) {
            template.close();
        }
    }

    /** The state of the database before a test or a test class. */
    final class SavedState {
        private final OpenDatabase fork = current.fork();
        private final List<Class<? extends DatabaseSetup>> steps = currentSteps;

        void restore() throws SQLException {
            boolean interrupted = Thread.interrupted(); // A pool lends no connection to an interrupted thread.
            try (fork) {
                if (!destroyed) {
                    replaceWithForkOf(fork);
                    currentSteps = steps;
                }
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
