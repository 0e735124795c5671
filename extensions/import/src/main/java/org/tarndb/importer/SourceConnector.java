package org.tarndb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** Opens a source for reading. Passwords move from the URL to properties, because drivers quote URLs in errors. */
final class SourceConnector implements AutoCloseable {
    private enum Kind {
        H2("org.h2.Driver", "com.h2database:h2"),
        SQLITE("org.sqlite.JDBC", "org.xerial:sqlite-jdbc"),
        POSTGRESQL("org.postgresql.Driver", "org.postgresql:postgresql");

        final String driverClass;
        final String artifact;

        Kind(String driverClass, String artifact) {
            this.driverClass = driverClass;
            this.artifact = artifact;
        }
    }

    private static final Set<Integer> H2_FORMAT_ERRORS = Set.of(50000, 90030, 90048);
    private static final int H2_SCHEMA_NOT_FOUND = 90079;
    private static final int SQLITE_NOTADB = 26;
    private static final Pattern POSTGRESQL_ADDRESS =
            Pattern.compile("(?:jdbc:)?postgres(?:ql)?://(?:([^:@/?]*)(?::((?:(?!\\?\\w+=).)*))?@)?([^/?]*)/?(.*)");

    private final Properties properties = new Properties();
    private final Kind kind;
    private final String url;
    private final @Nullable URLClassLoader jarLoader;

    SourceConnector(String source, Properties credentials, @Nullable Path jar) throws SQLException, IOException {
        properties.putAll(credentials);
        String address = source.matches("(?s)(jdbc:|\\w+://).*") ? source : urlOfFile(source);
        if (address.startsWith("jdbc:h2:")) {
            kind = Kind.H2;
            url = h2Url(address);
        } else if (address.startsWith("jdbc:sqlite:")) {
            kind = Kind.SQLITE;
            url = sqliteUrl(address);
        } else if (address.matches("(jdbc:postgresql:|postgres(ql)?://).*")) {
            kind = Kind.POSTGRESQL;
            url = postgresqlUrl(address);
        } else {
            throw SqlErrors.of(ErrorCode.INVALID_URL, "the source must be an H2, SQLite or PostgreSQL database");
        }
        if (jar != null && !Files.isRegularFile(jar)) {
            throw SqlErrors.of(ErrorCode.UNDEFINED_FILE, "driver \"" + jar + "\" does not exist");
        }
        jarLoader = jar == null ? null : new JarLoader(jar);
    }

    private static String urlOfFile(String source) throws SQLException {
        String name = source.split(";", 2)[0];
        for (String suffix : new String[] {"", ".mv.db", ".h2.db"}) {
            Path file = TarnImport.path(name + suffix).toAbsolutePath();
            if (!Files.isRegularFile(file)) {
                continue;
            }
            if (file.toString().matches(".*\\.(mv|h2)\\.db")) {
                return "jdbc:h2:" + file.toString().replaceFirst("\\.(mv|h2)\\.db$", "")
                        + source.substring(name.length());
            }
            // Reading the header would release the locks of any SQLite connection in this process.
            return "jdbc:sqlite:" + file;
        }
        throw SqlErrors.of(
                ErrorCode.UNDEFINED_FILE, "file \"" + name.replaceFirst("(?s)[?@].*", "") + "\" does not exist");
    }

    private String h2Url(String address) {
        String rest = Pattern.compile("(?i);(user|password)=([^;]*)")
                .matcher(address)
                .replaceAll(match -> {
                    properties.setProperty(match.group(1).toLowerCase(Locale.ROOT), match.group(2));
                    return "";
                });
        // An application's URL may have settings that write.
        rest = rest.replaceAll("(?i);(INIT|IFEXISTS|ACCESS_MODE_DATA|TRACE_LEVEL_FILE)=(\\\\.|[^;])*", "");
        return rest.matches("jdbc:h2:(mem|tcp|ssl):.*")
                ? rest + ";IFEXISTS=TRUE"
                : rest.replaceAll("(?i);AUTO_SERVER=[^;]*", "")
                        + ";IFEXISTS=TRUE;ACCESS_MODE_DATA=r;TRACE_LEVEL_FILE=0";
    }

    private String sqliteUrl(String address) {
        String name = address.substring("jdbc:sqlite:".length());
        boolean plain = !name.startsWith("file:") && !name.startsWith(":") && !name.contains("?");
        // A read-only connection to a database in WAL mode leaves a log behind. A writable one removes it, but would
        // also merge an existing log into the file. Neither mode creates a database.
        boolean writable = plain && !Files.exists(Path.of(name + "-wal")) && !Files.exists(Path.of(name + "-journal"));
        properties.setProperty("open_mode", writable ? "66" : "65"); // SQLITE_OPEN_URI with READWRITE or READONLY
        return plain ? "jdbc:sqlite:" + Path.of(name).toUri() : address;
    }

    private String postgresqlUrl(String address) throws SQLException {
        try {
            Matcher parts = POSTGRESQL_ADDRESS.matcher(address);
            String rest = address;
            if (parts.matches()) {
                setDecoded("user", parts.group(1));
                setDecoded("password", parts.group(2));
                rest = "jdbc:postgresql://" + parts.group(3) + "/" + parts.group(4);
            }
            return Pattern.compile("(?<=[?&])(\\w*password)=([^&]*)&?")
                    .matcher(rest)
                    .replaceAll(match -> {
                        properties.setProperty(match.group(1), URLDecoder.decode(match.group(2), UTF_8));
                        return "";
                    });
        } catch (IllegalArgumentException e) {
            throw SqlErrors.of(ErrorCode.INVALID_URL, "invalid percent-encoding in the user name or password");
        }
    }

    private void setDecoded(String property, @Nullable String value) {
        if (value != null) {
            properties.setProperty(property, URLDecoder.decode(value.replace("+", "%2B"), UTF_8));
        }
    }

    Connection connect() throws SQLException {
        Driver driver = loadDriver();
        try {
            if (kind == Kind.H2 && !properties.containsKey("user")) {
                try {
                    properties.setProperty("user", "sa");
                    return open(driver);
                } catch (SQLException e) {
                    if (!"28000".equals(e.getSQLState())) {
                        throw e;
                    }
                    properties.setProperty("user", "");
                }
            }
            return open(driver);
        } catch (SQLException e) {
            throw openFailure(e);
        }
    }

    private SQLException openFailure(SQLException error) {
        String hint = "";
        if (kind == Kind.H2 && H2_FORMAT_ERRORS.contains(error.getErrorCode())) {
            hint = "\nHint: Supply the version of H2 that wrote the file, with --driver JAR or TarnImport.driver.";
        } else if (kind == Kind.H2 && error.getErrorCode() == H2_SCHEMA_NOT_FOUND) {
            hint = "\nHint: Append the settings with which the file was written, such as ;DATABASE_TO_LOWER=TRUE.";
        } else if (kind == Kind.SQLITE && error.getErrorCode() == SQLITE_NOTADB) {
            hint = "\nHint: Unless its name ends in .mv.db or .h2.db, the file must be an unencrypted SQLite database.";
        }
        String state = Objects.requireNonNullElse(error.getSQLState(), "08001");
        return new SQLException("could not open the source: " + error.getMessage() + hint, state, error);
    }

    private Connection open(Driver driver) throws SQLException {
        Properties copy = new Properties();
        copy.putAll(properties);
        Connection connection = driver.connect(url, copy);
        if (connection == null) {
            throw SqlErrors.of(ErrorCode.INVALID_URL, "invalid URL");
        }
        return connection;
    }

    private Driver loadDriver() throws SQLException {
        try {
            return Class.forName(
                            kind.driverClass,
                            true,
                            jarLoader == null ? getClass().getClassLoader() : jarLoader)
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw SqlErrors.of(
                    ErrorCode.CANNOT_CONNECT,
                    "could not load " + kind.artifact + " from "
                            + (jarLoader == null ? "the class path" : "the driver's jar"),
                    e);
        }
    }

    /** Starts the transaction that reads the source. */
    Source source(Connection connection) throws SQLException {
        try {
            return switch (kind) {
                case H2 -> new H2Source(connection);
                case SQLITE -> new SqliteSource(connection);
                case POSTGRESQL -> new PostgresSource(connection);
            };
        } catch (SQLException e) {
            throw openFailure(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (jarLoader != null) {
            jarLoader.close();
        }
    }

    /** A loader that hides other versions of the driver. It shares only SLF4J, which some SQLite drivers require. */
    private static final class JarLoader extends URLClassLoader {
        JarLoader(Path jar) throws IOException {
            super(new URL[] {jar.toUri().toURL()}, getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("org.slf4j.") ? Class.forName(name) : super.findClass(name);
        }
    }
}
