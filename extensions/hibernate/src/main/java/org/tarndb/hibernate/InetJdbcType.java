package org.tarndb.hibernate;

import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.VarcharJdbcType;

/** The mapping of {@code inet} as text. Hibernate's own mapping binds NULL as a {@code bytea}, which has no cast. */
final class InetJdbcType implements JdbcType {
    private static final long serialVersionUID = 1;

    @Override
    public int getJdbcTypeCode() {
        return SqlTypes.OTHER;
    }

    @Override
    public int getDefaultSqlTypeCode() {
        return SqlTypes.INET;
    }

    @Override
    public <X> ValueBinder<X> getBinder(JavaType<X> type) {
        return VarcharJdbcType.INSTANCE.getBinder(type);
    }

    @Override
    public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
        return VarcharJdbcType.INSTANCE.getExtractor(type);
    }
}
