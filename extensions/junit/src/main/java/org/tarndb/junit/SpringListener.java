package org.tarndb.junit;

import java.sql.SQLException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** The service that undoes the changes of each {@link TarnDatabase} test, and of each test class, in Spring. */
final class SpringListener extends AbstractTestExecutionListener {

    private static final String METHOD_STATE = SpringListener.class.getName() + ".method";

    static boolean isAutowired(ParameterContext parameter, ExtensionContext context) {
        return new SpringExtension().supportsParameter(parameter, context);
    }

    static OpenDatabase currentDatabase(ExtensionContext context) {
        return databaseOf(SpringExtension.getApplicationContext(context)).current();
    }

    private static SpringDatabase databaseOf(ApplicationContext context) {
        return context.getBeanProvider(SpringDatabase.class).getIfAvailable(() -> {
            throw new ExtensionConfigurationException("@TarnDatabase must be on the class of a Spring test");
        });
    }

    /** Returns a position after {@code @DirtiesContext} (3000), and before transactions (4000) and {@code @Sql}. */
    @Override
    public int getOrder() {
        return 3500;
    }

    @Override
    public void beforeTestClass(TestContext test) throws SQLException {
        enterClass(test.getTestClass(), test::getApplicationContext);
    }

    /** A constructor can run before {@link #beforeTestClass}, or in a context that has replaced the first one. */
    static void beforeConstructor(ExtensionContext context) throws SQLException {
        Class<?> testClass = context.getRequiredTestClass();
        TarnDatabase settings = classSettings(testClass);
        if (settings != null) {
            SpringDatabase database = start(SpringExtension.getApplicationContext(context));
            ExtensionContext owner = context;
            while (owner.getTestMethod().isPresent()) {
                owner = owner.getParent().orElseThrow();
            }
            ClassScope scope = new ClassScope(database, testClass);
            owner.getStore(ExtensionContext.Namespace.create(SpringListener.class))
                    .put(scope, scope);
            database.enterClass(testClass, settings);
        }
    }

    /** Undoes the changes of a class even if its construction fails, or if Spring has closed a child context. */
    private record ClassScope(SpringDatabase database, Class<?> testClass)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() throws SQLException {
            database.leaveClass(testClass);
        }
    }

    private static void enterClass(Class<?> testClass, Supplier<ApplicationContext> context) throws SQLException {
        TarnDatabase settings = classSettings(testClass);
        if (settings != null) {
            start(context.get()).enterClass(testClass, settings);
        }
    }

    @Override
    public void beforeTestMethod(TestContext test) throws SQLException {
        TarnDatabase inherited = classSettings(test.getTestClass());
        TarnDatabase own = AnnotatedElementUtils.findMergedAnnotation(test.getTestMethod(), TarnDatabase.class);
        if (own != null && inherited != null && own.driver() != inherited.driver()) {
            throw new ExtensionConfigurationException(
                    "a method of a Spring test must use the driver of its class, " + inherited.driver());
        }
        TarnDatabase settings = own == null ? inherited : own;
        if (settings != null) {
            SpringDatabase database = start(test.getApplicationContext());
            enterClass(test.getTestClass(), test::getApplicationContext);
            test.setAttribute(METHOD_STATE, database.save());
            database.select(settings);
        }
    }

    @Override
    public void afterTestMethod(TestContext test) throws SQLException {
        if (test.removeAttribute(METHOD_STATE) instanceof SpringDatabase.SavedState state) {
            state.restore();
        }
    }

    @Override
    public void afterTestClass(TestContext test) throws SQLException {
        if (classSettings(test.getTestClass()) != null && test.hasApplicationContext()) {
            databaseOf(test.getApplicationContext()).leaveClass(test.getTestClass());
        }
    }

    private static @Nullable TarnDatabase classSettings(Class<?> testClass) {
        return TestContextAnnotationUtils.findMergedAnnotation(testClass, TarnDatabase.class);
    }

    private static SpringDatabase start(ApplicationContext context) {
        SpringDatabase database = databaseOf(context);
        database.start(context);
        return database;
    }
}
