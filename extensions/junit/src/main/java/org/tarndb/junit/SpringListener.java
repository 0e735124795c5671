package org.tarndb.junit;

import java.sql.SQLException;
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
    private static final String CLASS_STATE = SpringListener.class.getName() + ".class";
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
        enter(test, CLASS_STATE, classSettings(test));
    }

    @Override
    public void beforeTestMethod(TestContext test) throws SQLException {
        TarnDatabase inherited = classSettings(test);
        TarnDatabase own = AnnotatedElementUtils.findMergedAnnotation(test.getTestMethod(), TarnDatabase.class);
        if (own != null && inherited != null && own.driver() != inherited.driver()) {
            throw new ExtensionConfigurationException(
                    "a method of a Spring test must use the driver of its class, " + inherited.driver());
        }
        enter(test, METHOD_STATE, own == null ? inherited : own);
    }

    @Override
    public void afterTestMethod(TestContext test) throws SQLException {
        leave(test, METHOD_STATE);
    }

    @Override
    public void afterTestClass(TestContext test) throws SQLException {
        leave(test, CLASS_STATE);
    }

    private static @Nullable TarnDatabase classSettings(TestContext test) {
        return TestContextAnnotationUtils.findMergedAnnotation(test.getTestClass(), TarnDatabase.class);
    }

    private static void enter(TestContext test, String key, @Nullable TarnDatabase settings) throws SQLException {
        if (settings != null) {
            SpringDatabase database = databaseOf(test.getApplicationContext());
            database.findPools(test.getApplicationContext());
            test.setAttribute(key, database.save());
            database.select(settings);
        }
    }

    private static void leave(TestContext test, String key) throws SQLException {
        if (test.removeAttribute(key) instanceof SpringDatabase.SavedState state) {
            state.restore();
        }
    }
}
