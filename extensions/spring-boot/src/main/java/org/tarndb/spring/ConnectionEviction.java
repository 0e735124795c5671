package org.tarndb.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** A post-processor that keeps HikariCP from closing a connection after a library has tried an unsupported feature. */
final class ConnectionEviction implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool
                && DataSources.isTarn(pool.getJdbcUrl())
                && pool.getHikariPoolMXBean() == null
                && pool.getExceptionOverride() == null
                && pool.getExceptionOverrideClassName() == null) {
            pool.setExceptionOverride(new Policy());
        }
        return bean;
    }

    private static final class Policy implements SQLExceptionOverride {
        @java.lang.Override
        public Override adjudicate(SQLException error) {
            return error instanceof SQLFeatureNotSupportedException ? Override.DO_NOT_EVICT : Override.CONTINUE_EVICT;
        }
    }
}
