package org.tarndb.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.CharSource;
import java.io.Console;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.CopyOut;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;
import org.tarndb.cli.shell.ShellDriver;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.planner.api.Notification;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The shell's access to a server. */
public final class RemoteDriver implements ShellDriver {
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:jdbc:)?postgres(?:ql)?://(?:(?<user>[^:@/]*)(?::(?<password>[^@/]*))?@)?(?<hosts>[^@/?]*)(?:/(?<database>[^?@]*))?(?:\\?(?<query>.*))?");
    private static final Pattern PROGRESS = Pattern.compile("(?s)(.*): (\\d+) of (\\d+) rows, (\\d+) rows/s");
    /** The SQLSTATE with which pgjdbc reports that it has no password. */
    private static final String CONNECTION_REJECTED = "08004";

    private static final int FETCH_ROWS = 1000;

    /** The registered service. */
    public static final class Factory implements ShellDriver.Provider {
        @Override
        public ShellDriver forAddress(String address) {
            return new RemoteDriver(address);
        }
    }

    private final String hosts;
    private final String url;
    private final Properties properties = new Properties();

    private RemoteDriver(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw invalidAddress();
        }
        hosts = Arrays.stream(part(parts, "hosts", "127.0.0.1").split(",", -1))
                .map(host -> host.matches(".*:[^\\]]*") ? host : host + ":5433")
                .collect(Collectors.joining(","));
        url = "jdbc:postgresql://" + hosts + "/" + part(parts, "database", "tarn");
        properties.setProperty("user", decode(part(parts, "user", "tarn")));
        properties.setProperty("ApplicationName", "tarn shell");
        properties.setProperty("targetServerType", hosts.contains(",") ? "preferPrimary" : "any");
        properties.setProperty("binaryTransfer", "false");
        properties.setProperty("options", "-c client_min_messages=debug1"); // Requests every progress update.
        Stream.of(decode(part(parts, "password", "")), System.getenv("PGPASSWORD"), System.getenv("TARN_PASSWORD"))
                .filter(password -> password != null && !password.isEmpty())
                .findFirst()
                .ifPresent(password -> properties.setProperty("password", password));
        properties.setProperty("requireAuth", "scram-sha-256"); // An impostor could ask for the password itself.
        for (String name : List.of("sslmode", "sslrootcert", "channel_binding", "require_auth")) {
            String value = System.getenv("PG" + name.replace("_", "").toUpperCase(Locale.ROOT));
            if (value != null && !value.isEmpty()) {
                setParameter(name, value);
            }
        }
        for (String parameter : Splitter.on('&').omitEmptyStrings().split(part(parts, "query", ""))) {
            String[] pair = parameter.split("=", 2);
            setParameter(pair[0], pair.length == 2 ? URLDecoder.decode(pair[1], UTF_8) : "");
        }
        if (Driver.parseURL(url, properties) == null) {
            throw invalidAddress();
        }
    }

    /** Accepts the name in pgjdbc or libpq. pgjdbc would ignore an unknown name, even one that asks for protection. */
    private void setParameter(String name, String value) {
        PGProperty property = Stream.of(PGProperty.values())
                .filter(known -> known.getName().equalsIgnoreCase(name.replace("_", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown connection parameter \"" + name + "\""));
        property.set(properties, value);
    }

    /** Does not quote the address, which may contain a password. */
    private static IllegalArgumentException invalidAddress() {
        return new IllegalArgumentException("invalid server address; use postgresql://user@host:port/tarn");
    }

    private static String part(Matcher parts, String name, String otherwise) {
        String value = parts.group(name);
        return value == null || value.isEmpty() ? otherwise : value;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    @Override
    public Connection connect() throws SQLException {
        return connect(url);
    }

    @Override
    public Connection connectTo(String database) throws SQLException {
        return connect("jdbc:postgresql://" + hosts + "/" + URLEncoder.encode(database, UTF_8));
    }

    @SuppressWarnings("SystemConsoleNull")
    private Connection connect(String address) throws SQLException {
        try {
            return Objects.requireNonNull(new Driver().connect(address, properties));
        } catch (SQLException e) {
            if (!CONNECTION_REJECTED.equals(e.getSQLState())
                    || properties.containsKey("password")
                    || !String.valueOf(e.getMessage()).contains("password")) {
                throw e;
            }
            Console console = System.console();
            char[] password = console == null ? null : console.readPassword("Password: ");
            if (password == null) {
                throw new SQLException(
                        "a password is required; set PGPASSWORD or use ~/.pgpass", CONNECTION_REJECTED, e);
            }
            properties.setProperty("password", new String(password));
            return connect(address);
        }
    }

    @Override
    public String describe(Connection connection) throws SQLException {
        return "Connected to " + hosts + " as " + connection.getMetaData().getUserName();
    }

    @Override
    public boolean isOpen(Connection connection) throws SQLException {
        return !connection.isClosed();
    }

    @Override
    public boolean inTransaction(Connection connection) throws SQLException {
        return connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE;
    }

    /** Wraps the query in a transaction, because pgjdbc fetches rows in batches only in manual-commit mode. */
    @Override
    public void stream(Statement statement, ShellDriver.Work query) throws SQLException, IOException {
        Connection connection = statement.getConnection();
        if (inTransaction(connection)) {
            query.run(statement);
            return;
        }
        statement.setFetchSize(FETCH_ROWS);
        connection.setAutoCommit(false);
        try {
            query.run(statement);
            connection.commit();
        } finally {
            if (isOpen(connection)) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    @Override
    public List<Notification> notifications(Connection connection) throws SQLException {
        return Stream.of(connection.unwrap(PGConnection.class).getNotifications())
                .map(received -> new Notification(received.getName(), received.getParameter(), received.getPID()))
                .toList();
    }

    @Override
    public long copyIn(Statement statement, String sql, Reader data) throws SQLException, IOException {
        // The overload for a Reader encodes each chunk separately, which would split surrogate pairs.
        CharSource source = new CharSource() {
            @Override
            public Reader openStream() {
                return data;
            }
        };
        return copyApi(statement).copyIn(sql, source.asByteSource(UTF_8).openStream());
    }

    @Override
    public void copyOut(Statement statement, String sql, Writer data) throws SQLException, IOException {
        CopyOut copy = copyApi(statement).copyOut(sql);
        try {
            for (byte[] row; (row = copy.readFromCopy()) != null; ) {
                data.write(new String(row, UTF_8));
            }
        } catch (IOException e) {
            cancel(statement);
            while (copy.readFromCopy() != null) {
                // The connection is usable only after the rest of the data.
            }
            throw e;
        }
    }

    private static CopyManager copyApi(Statement statement) throws SQLException {
        return statement.getConnection().unwrap(PGConnection.class).getCopyAPI();
    }

    @Override
    public Progress.Source watchJob(Statement statement) {
        return () -> {
            Progress.Status latest = null;
            for (SQLWarning notice = statement.getWarnings(); notice != null; notice = notice.getNextWarning()) {
                Matcher build = PROGRESS.matcher(String.valueOf(notice.getMessage()));
                if (build.matches()) {
                    latest = new Progress.Status(
                            build.group(1),
                            Long.parseLong(build.group(2)),
                            Long.parseLong(build.group(3)),
                            Long.parseLong(build.group(4)),
                            "rows");
                }
            }
            return latest;
        };
    }

    @Override
    public boolean isProgress(SQLWarning notice) {
        return PROGRESS.matcher(String.valueOf(notice.getMessage())).matches();
    }

    /** Cancels through the connection, which also reaches COPY and the fetching of rows. */
    @Override
    public void cancel(Statement statement) throws SQLException {
        statement.getConnection().unwrap(PGConnection.class).cancelQuery();
    }

    @Override
    public SQLException translate(SQLException error, String sql) {
        ServerErrorMessage fields = error instanceof PSQLException remote ? remote.getServerErrorMessage() : null;
        if (fields == null) {
            return error;
        }
        ErrorCode code = Arrays.stream(ErrorCode.values())
                .filter(candidate -> candidate.sqlState().equals(error.getSQLState()))
                .findFirst()
                .orElse(ErrorCode.INTERNAL_ERROR);
        TarnException cause = new TarnException(code, String.valueOf(fields.getMessage()))
                .withDetail(fields.getDetail())
                .withHint(fields.getHint());
        String context = fields.getWhere();
        if (context != null) {
            cause = cause.withContext(context);
        }
        if (fields.getPosition() > 0) {
            String before = sql.substring(
                    0,
                    sql.offsetByCodePoints(0, Math.min(fields.getPosition() - 1, sql.codePointCount(0, sql.length()))));
            cause = cause.withPosition(
                    before.split("\n", -1).length,
                    before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1);
        }
        return new SQLException(cause.getMessage(), error.getSQLState(), cause);
    }
}
