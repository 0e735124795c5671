package org.tarndb.junit;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.tarndb.jdbc.TarnDataSource;
import org.tarndb.junit.TarnDatabase.Driver;

/** The implementation of {@link TarnDatabase}. JUnit's stores create each database once and close it. Thread-safe. */
@SuppressWarnings("deprecation") // JUnit 5 lacks the replacement of getOrComputeIfAbsent.
final class TarnExtension implements ParameterResolver, TestInstancePreConstructCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(TarnExtension.class);
    private static final Set<Class<?>> TYPES = Set.of(DataSource.class, TarnDataSource.class, Connection.class);

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext instance, ExtensionContext context)
            throws SQLException {
        if (isSpringTest(context)) {
            SpringListener.beforeConstructor(context);
        } else if (instance.getOuterInstance()
                .filter(outer -> SpringTests.includes(outer.getClass()))
                .isPresent()) {
            throw new ExtensionConfigurationException(
                    "the class that declares " + instance.getTestClass().getName()
                            + " needs @TarnDatabase and the Spring annotations of its subclass");
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return TYPES.contains(parameter.getParameter().getType())
                && !(isSpringTest(context) && SpringListener.isAutowired(parameter, context));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException(
                    "a database belongs to one test; create shared data in a DatabaseSetup");
        }
        TarnDatabase settings = settingsOf(context);
        OpenDatabase fork = isSpringTest(context)
                ? SpringListener.currentDatabase(context)
                : stored(context, context.getUniqueId(), template(settings, context)::fork);
        Class<?> type = parameter.getParameter().getType();
        DataSource dataSource = fork.dataSource(type == TarnDataSource.class ? Driver.EMBEDDED : settings.driver());
        if (type != Connection.class) {
            return dataSource;
        }
        Connection connection = OpenDatabase.connect(dataSource);
        context.getStore(NAMESPACE).put(connection, new OpenConnection(connection));
        return connection;
    }

    private static boolean isSpringTest(ExtensionContext context) {
        return SpringTests.includes(context.getRequiredTestClass());
    }

    private static TarnDatabase settingsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), TarnDatabase.class)
                .orElseGet(() -> settingsOf(context.getParent().orElseThrow()));
    }

    private static OpenDatabase stored(ExtensionContext context, Object key, Supplier<OpenDatabase> factory) {
        return Objects.requireNonNull(
                context.getStore(NAMESPACE).getOrComputeIfAbsent(key, absent -> factory.get(), OpenDatabase.class));
    }

    private static OpenDatabase template(TarnDatabase settings, ExtensionContext context) {
        return stored(context.getRoot(), settings, () -> {
            // Keeping only a fork ends any connections that the steps leave open, whether they succeed or fail.
            try (OpenDatabase scratch = OpenDatabase.create()) {
                scratch.setUp(List.of(settings.value()), settings.driver());
                return scratch.fork();
            } catch (SQLException e) {
                throw new ParameterResolutionException("could not close the template database", e);
            }
        });
    }

    private record OpenConnection(Connection connection)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }
}
