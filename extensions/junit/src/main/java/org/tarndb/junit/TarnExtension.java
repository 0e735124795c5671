package org.tarndb.junit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.tarndb.jdbc.TarnDataSource;

/** The implementation of {@link TarnDatabase}. JUnit's stores create each database once and close it. Thread-safe. */
@SuppressWarnings("deprecation") // JUnit 5 lacks the replacement of getOrComputeIfAbsent.
final class TarnExtension implements ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(TarnExtension.class);
    private static final Set<Class<?>> TYPES = Set.of(DataSource.class, TarnDataSource.class, Connection.class);

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return TYPES.contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException(
                    "a database belongs to one test; create shared data in a DatabaseSetup");
        }
        List<Class<? extends DatabaseSetup>> steps = stepsOf(context);
        OpenDatabase template = stored(context.getRoot(), steps, () -> createTemplate(steps));
        OpenDatabase fork =
                stored(context, context.getUniqueId(), () -> OpenDatabase.create(";template=" + template.name));
        if (parameter.getParameter().getType() != Connection.class) {
            return fork.dataSource();
        }
        Connection connection = connect(fork.dataSource());
        context.getStore(NAMESPACE).put(connection, connection);
        return connection;
    }

    private static List<Class<? extends DatabaseSetup>> stepsOf(ExtensionContext context) {
        Optional<TarnDatabase> annotation = AnnotationSupport.findAnnotation(context.getElement(), TarnDatabase.class);
        return annotation.isPresent()
                ? List.of(annotation.get().value())
                : stepsOf(context.getParent().orElseThrow());
    }

    private static OpenDatabase stored(ExtensionContext context, Object key, Supplier<OpenDatabase> factory) {
        return Objects.requireNonNull(
                context.getStore(NAMESPACE).getOrComputeIfAbsent(key, absent -> factory.get(), OpenDatabase.class));
    }

    private static OpenDatabase createTemplate(List<Class<? extends DatabaseSetup>> steps) {
        // Keeping only a fork ends any connections that the steps leave open, whether they succeed or fail.
        try (OpenDatabase scratch = OpenDatabase.create("")) {
            for (Class<? extends DatabaseSetup> step : steps) {
                ReflectionSupport.newInstance(step).setUp(scratch.dataSource());
            }
            return OpenDatabase.create(";template=" + scratch.name);
        } catch (Exception e) {
            throw new ParameterResolutionException("could not set up the template database: " + e.getMessage(), e);
        }
    }

    private static Connection connect(DataSource dataSource) {
        try {
            return dataSource.getConnection();
        } catch (SQLException e) {
            throw new ParameterResolutionException("could not connect to the test database", e);
        }
    }

    /** A named in-memory database and the connection that shuts it down. */
    private record OpenDatabase(String name, Connection owner) implements AutoCloseable {
        private static final String URL_PREFIX = "jdbc:tarn:mem:";

        static OpenDatabase create(String properties) {
            String name = "test-" + UUID.randomUUID();
            return new OpenDatabase(name, connect(new TarnDataSource(URL_PREFIX + name + properties)));
        }

        /** Returns a data source that cannot recreate the database after the test. */
        TarnDataSource dataSource() {
            return new TarnDataSource(URL_PREFIX + name + ";create=false");
        }

        @Override
        public void close() throws SQLException {
            try (owner;
                    Statement statement = owner.createStatement()) {
                if (owner.isValid(0)) {
                    statement.execute("SHUTDOWN");
                }
            }
        }
    }
}
