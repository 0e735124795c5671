package org.tarndb.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test its own in-memory database, through parameters of type {@link javax.sql.DataSource},
 * {@link org.tarndb.jdbc.TarnDataSource} or {@link java.sql.Connection}. The test method shares the database with its
 * constructor and its {@code BeforeEach} and {@code AfterEach} methods. Tests may commit and may run in parallel.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(TarnExtension.class)
public @interface TarnDatabase {
    /** Returns the steps that populate the template, in order. Tests with the same steps share one template. */
    Class<? extends DatabaseSetup>[] value() default {};
}
