package org.tarndb.planner.session;

import java.lang.reflect.Field;
import org.slf4j.LoggerFactory;

/**
 * The suppression of the warning that SLF4J prints if it has no provider. Only Calcite uses SLF4J, and Tarn does not
 * need its log, so an application should not have to add a provider for Tarn's sake.
 */
final class QuietLogging {
    private static final String VERBOSITY = "slf4j.internal.verbosity";

    private QuietLogging() {}

    /** Initializes SLF4J silently, unless the application has a provider or has configured SLF4J. */
    static void initialize() {
        ClassLoader loader = LoggerFactory.class.getClassLoader();
        if (loader != null
                && System.getProperty(VERBOSITY) == null
                && System.getProperty("slf4j.provider") == null
                && loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") == null
                // SLF4J's warning about an obsolete provider is useful.
                && loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") == null) {
            if (loader.getResource("org/slf4j/spi/SLF4JServiceProvider.class") == null) {
                selectFallbackOfVersion1();
            }
            System.setProperty(VERBOSITY, "ERROR");
            try {
                LoggerFactory.getILoggerFactory();
            } finally {
                System.clearProperty(VERBOSITY);
            }
        }
    }

    /** SLF4J 1 has no setting for the warning, so this sets the state in which its search for a provider would end. */
    private static void selectFallbackOfVersion1() {
        try {
            Field state = LoggerFactory.class.getDeclaredField("INITIALIZATION_STATE");
            Field fallback = LoggerFactory.class.getDeclaredField("NOP_FALLBACK_INITIALIZATION");
            state.setAccessible(true);
            fallback.setAccessible(true);
            synchronized (LoggerFactory.class) {
                if (state.getInt(null) == 0) {
                    state.setInt(null, fallback.getInt(null));
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            // SLF4J prints its warning, which is harmless.
        }
    }
}
