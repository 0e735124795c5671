package org.tarndb.importer;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/**
 * Copies an H2, SQLite or PostgreSQL database to a new Tarn database.
 *
 * <pre>{@code
 * TarnImport.Result result = TarnImport.from("data/app.mv.db").into("data/app");
 * }</pre>
 *
 * <p>The import reads one consistent state and does not change the source. The new directory appears only when it is
 * complete, verified and durable. Only {@link #cancel} is thread-safe.
 */
public final class TarnImport {
    /**
     * The outcome of an import.
     *
     * @param rows the number of rows in each table, by its new name
     * @param differences the objects that were omitted or changed; empty if the copy is complete
     */
    public record Result(Map<String, Long> rows, List<Difference> differences) {}

    /**
     * An object that was omitted or changed.
     *
     * @param object the kind and name, such as {@code view totals}
     * @param description what happened, and why
     */
    public record Difference(String object, String description) {
        @Override
        public String toString() {
            return object + ": " + description;
        }
    }

    private final String source;
    private final Properties credentials = new Properties();
    private final Properties targetProperties = new Properties();
    private final Monitor monitor = new Monitor();
    private @Nullable Path driverJar;

    private TarnImport(String source) {
        this.source = source;
    }

    /** Starts to describe an import from an H2 or SQLite file, a JDBC URL or a {@code postgresql://} address. */
    public static TarnImport from(String source) {
        return new TarnImport(source);
    }

    /** Loads the source's JDBC driver from a jar instead of the class path. */
    public TarnImport driver(Path jar) {
        driverJar = jar;
        return this;
    }

    /** Sets the source's user, unless its URL has one. The default for H2 is {@code sa}, or else the empty name. */
    public TarnImport user(String user) {
        credentials.setProperty("user", user);
        return this;
    }

    /** Sets the source's password, unless its URL has one. */
    public TarnImport password(String password) {
        credentials.setProperty("password", password);
        return this;
    }

    /** Sets a connection property of the new database, such as {@code encryption_key}. */
    public TarnImport property(String name, String value) {
        targetProperties.setProperty(name, value);
        return this;
    }

    /** Sets the listener that receives progress messages on the importing thread. */
    public TarnImport progress(Consumer<String> listener) {
        monitor.setListener(listener);
        return this;
    }

    /** Makes the import fail with SQLSTATE 57014, as interrupting its thread does. */
    public void cancel() {
        monitor.cancel();
    }

    /**
     * Runs the import.
     *
     * @param database the directory or JDBC URL of the new database; the directory must be missing or empty
     * @throws SQLException if the import fails, which leaves no database; SQLSTATE 42P04 if the target exists
     */
    public Result into(String database) throws SQLException {
        String address = database.replaceFirst("^jdbc:tarn:", "");
        String directory = address.split(";", 2)[0];
        if (directory.isEmpty() || directory.startsWith("mem:") || directory.startsWith("jdbc:")) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_URL, "the target of an import must be the directory of a Tarn database");
        }
        try (StagingDirectory staging = StagingDirectory.create(path(directory))) {
            Result result;
            String url = "jdbc:tarn:" + staging.path() + address.substring(directory.length());
            try (SourceConnector connector = new SourceConnector(source, credentials, driverJar);
                    Connection from = connector.connect();
                    Target target = new Target(url, targetProperties, monitor)) {
                result = new Importer(connector.source(from), target, monitor).run();
            }
            monitor.check();
            staging.publish();
            return result;
        } catch (IOException e) {
            throw SqlErrors.of(ErrorCode.IO_ERROR, "could not import: " + e, e);
        }
    }

    static Path path(String name) {
        return name.startsWith("~/") ? Path.of(System.getProperty("user.home"), name.substring(2)) : Path.of(name);
    }
}
