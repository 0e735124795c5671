package org.tarndb.spring;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.tarndb.jdbc.TarnDriver;

/** Tests of whether a data source connects to Tarn. */
final class DataSources {
    static final String PREFIX = "jdbc:tarn:";
    static final String IN_MEMORY_PREFIX = PREFIX + "mem:";
    static final String SOCKET_FACTORY = "org.tarndb.server.InProcessSocketFactory";

    private static final Pattern SOCKET_FACTORY_ARGUMENT = Pattern.compile("[?&]socketFactoryArg=([^&]*)");

    private DataSources() {}

    static boolean isTarn(@Nullable String url) {
        return url != null && url.startsWith(PREFIX);
    }

    /** Returns the embedded driver's URL if the data source uses pgjdbc in process, and otherwise its own URL. */
    static String databaseUrl(DataSource dataSource) {
        String url = url(dataSource);
        Matcher database = SOCKET_FACTORY_ARGUMENT.matcher(url);
        return url.contains("socketFactory=" + SOCKET_FACTORY) && database.find()
                ? PREFIX + URLDecoder.decode(database.group(1), StandardCharsets.UTF_8)
                : url;
    }

    /** Returns a source of embedded connections that do not come from the pool, if the pool's settings are known. */
    static DataSource withoutPool(DataSource dataSource) {
        BeanWrapper pool = new BeanWrapperImpl(dataSource);
        String url = databaseUrl(dataSource);
        if (isTarn(url)
                && pool.isReadableProperty("dataSourceProperties")
                && pool.getPropertyValue("dataSourceProperties") instanceof Properties properties) {
            return new SimpleDriverDataSource(new TarnDriver(), url, properties);
        }
        return url.equals(url(dataSource)) ? dataSource : new SimpleDriverDataSource(new TarnDriver(), url);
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
