package org.tarndb.cli.support;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.TarnDriver;

/** The JDBC URL of a database that is named on the command line. */
public record DatabaseUrl(String url) {
    /** The address of a new in-memory database. */
    public static final String IN_MEMORY = "mem:";

    private static final String PREFIX = "jdbc:tarn:";
    public static final String DATABASE = "database";
    public static final String KEY = "encryption_key";
    public static final String PREVIOUS_KEY = "previous_encryption_key";

    /** Converts a URL or a directory. */
    public static DatabaseUrl of(String argument) {
        String url = argument.startsWith("jdbc:") ? argument : PREFIX + argument;
        String anonymous = PREFIX + IN_MEMORY;
        if (url.equals(anonymous) || url.startsWith(anonymous + ";")) {
            // The shell's monitoring connection can reach only a database that has a name.
            url = anonymous + "shell-" + System.nanoTime() + url.substring(anonymous.length());
        }
        return new DatabaseUrl(url);
    }

    /** Returns a URL with {@code allowed_locations} set, unless the URL already has that property. */
    public DatabaseUrl allowing(String locations) {
        return withDefault("allowed_locations", locations);
    }

    /** Returns a URL that fails to connect if the database does not exist. */
    public DatabaseUrl existing() {
        return withDefault("create", "false");
    }

    /** Returns a URL with a property set, unless the value is null or the URL already has that property. */
    public DatabaseUrl withDefault(String property, @Nullable Object value) {
        return has(property) || value == null ? this : new DatabaseUrl(url + ";" + property + "=" + value);
    }

    public boolean has(String property) {
        return url.toLowerCase(Locale.ROOT).replace(" ", "").contains(";" + property + "=");
    }

    public boolean isInMemory() {
        return url.startsWith(PREFIX + IN_MEMORY);
    }

    /** Keys come from the environment, because other users can see a command line. */
    public static @Nullable String variable(String property) {
        return System.getenv("TARN_" + property.toUpperCase(Locale.ROOT));
    }

    /** Opens a connection. DriverManager would delay it by loading every driver on the class path. */
    public Connection connect() throws SQLException {
        return connect(new Properties());
    }

    /** Opens a connection to a database of the same server. */
    public Connection connectTo(String database) throws SQLException {
        Properties name = new Properties();
        name.setProperty(DATABASE, database);
        return new DatabaseUrl(url.replaceAll("(?i);\\s*" + DATABASE + "\\s*=[^;]*", "")).connect(name);
    }

    private Connection connect(Properties properties) throws SQLException {
        for (String property : List.of(KEY, PREVIOUS_KEY)) {
            String value = variable(property);
            if (value != null && !has(property)) {
                properties.setProperty(property, value);
            }
        }
        Connection connection = new TarnDriver().connect(url, properties);
        if (connection == null) {
            throw new SQLException("URL does not start with \"" + PREFIX + "\"", "08001");
        }
        return connection;
    }
}
