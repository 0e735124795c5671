package org.tarndb.spring;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * A post-processor that presents Tarn as PostgreSQL to Spring Batch, which rejects unknown product names. Spring Boot
 * has no property for the job repository's database type.
 */
final class BatchDatabaseType implements BeanPostProcessor {
    private static final String BATCH_CONFIGURATION =
            "org.springframework.boot.batch.jdbc.autoconfigure.BatchJdbcAutoConfiguration$SpringBootBatchJdbcConfiguration";

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (name.equals(BATCH_CONFIGURATION)) {
            DirectFieldAccessor fields = new DirectFieldAccessor(bean);
            if (fields.getPropertyValue("dataSource") instanceof DataSource dataSource
                    && DataSources.isTarn(DataSources.url(dataSource))) {
                fields.setPropertyValue("dataSource", new RenamingDataSource(dataSource));
            }
        }
        return bean;
    }

    /** A data source that reports PostgreSQL's product name, and joins the transactions of its target. */
    private static final class RenamingDataSource extends DelegatingDataSource implements InfrastructureProxy {
        RenamingDataSource(DataSource target) {
            super(target);
        }

        @Override
        public Object getWrappedObject() {
            return obtainTargetDataSource();
        }

        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            DatabaseMetaData metaData =
                    override(DatabaseMetaData.class, connection.getMetaData(), "getDatabaseProductName", "PostgreSQL");
            return override(Connection.class, connection, "getMetaData", metaData);
        }

        private static <T> T override(Class<T> type, T target, String method, Object result) {
            MethodInterceptor interceptor = call -> call.getMethod().getName().equals(method) ? result : call.proceed();
            ProxyFactory factory = new ProxyFactory(type, interceptor);
            factory.setTarget(target);
            return type.cast(factory.getProxy());
        }
    }
}
