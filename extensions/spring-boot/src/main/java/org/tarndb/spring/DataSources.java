package org.tarndb.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;

/** Tests of whether a data source connects to Tarn. */
final class DataSources {
    static final String IN_MEMORY_PREFIX = "jdbc:tarn:mem:";

    private DataSources() {}

    static boolean isTarn(@Nullable String url) {
        return url != null && url.startsWith("jdbc:tarn:");
    }

    /** Returns the JDBC URL, or an empty string if it is unknown. Connects only if the URL is not a property. */
    static String url(DataSource dataSource) {
        BeanWrapper properties = new BeanWrapperImpl(dataSource);
        if (properties.isReadableProperty("jdbcUrl") && properties.getPropertyValue("jdbcUrl") instanceof String url) {
            return url;
        }
        try (Connection connection = dataSource.getConnection()) {
            return Objects.toString(connection.getMetaData().getURL(), "");
        } catch (SQLException | RuntimeException e) {
            // The first component that needs this database reports the failure.
            return "";
        }
    }
}
