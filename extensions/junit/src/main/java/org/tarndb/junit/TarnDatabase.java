package org.tarndb.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Gives each test its own in-memory database, through parameters of type {@link javax.sql.DataSource},
 * {@link org.tarndb.jdbc.TarnDataSource} or {@link java.sql.Connection}. The test method shares the database with its
 * constructor and its {@code BeforeEach} and {@code AfterEach} methods. Tests may commit and may run in parallel.
 *
 * <p>On a Spring test class, the annotation also sets {@code spring.datasource.url}. Each test then starts with the
 * database as the application's startup and the setup steps left it. These tests run one at a time.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(TarnExtension.class)
@ResourceLock(providers = SpringTests.class)
public @interface TarnDatabase {
    /** Returns the steps that populate the template, in order. Tests with the same steps and driver share a template. */
    Class<? extends DatabaseSetup>[] value() default {};

    /** Returns the driver of the test's connections and of the steps' connections. */
    Driver driver() default Driver.EMBEDDED;

    /** A JDBC driver for an embedded database. */
    enum Driver {
        /** Tarn's own driver. */
        EMBEDDED,
        /** The PostgreSQL driver, in process. It requires {@code tarn-server} and {@code org.postgresql:postgresql}. */
        POSTGRESQL
    }
}
