package org.tarndb.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;
import org.jspecify.annotations.Nullable;

/** The service that selects {@link TarnDialect} for connections to Tarn. */
public final class TarnDialectResolver implements DialectResolver {
    @Override
    public @Nullable Dialect resolveDialect(DialectResolutionInfo info) {
        return "Tarn JDBC driver".equals(info.getDriverName()) ? new TarnDialect(info) : null;
    }
}
