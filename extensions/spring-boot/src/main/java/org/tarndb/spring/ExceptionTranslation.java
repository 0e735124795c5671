package org.tarndb.spring;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

/**
 * A post-processor that makes {@link JdbcTemplate} recognize lock timeouts, which have no standard SQLSTATE. A
 * translator bean would also replace Hibernate's translation, and lose its constraint names.
 */
final class ExceptionTranslation implements BeanPostProcessor {
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof JdbcTemplate template
                && template.getExceptionTranslator() instanceof SQLExceptionSubclassTranslator translator
                && translator.getCustomTranslator() == null) {
            translator.setCustomTranslator(ExceptionTranslation::translate);
        }
        return bean;
    }

    private static @Nullable DataAccessException translate(String task, @Nullable String sql, SQLException error) {
        return LOCK_NOT_AVAILABLE.equals(error.getSQLState())
                ? new CannotAcquireLockException(task + "; " + error.getMessage(), error)
                : null;
    }
}
