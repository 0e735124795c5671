package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.StandardStreams;
import org.tarndb.jdbc.CopyStreams;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn dump} command. It writes the result of {@code SHOW CREATE DATABASE} and adds the rows. */
@Command(name = "dump", description = "Write a database as a SQL script that the shell can load.")
final class DumpCommand extends BaseCommand {
    /** The start of a statement that loads rows, positions a sequence or refreshes the materialized views. */
    private static final Pattern DATA_STATEMENT = Pattern.compile("COPY |SELECT |DO \\S*DECLARE");

    private static final String COPY_SUFFIX = " FROM stdin;";

    private final Writer standardOutput;

    @Parameters(paramLabel = "DATABASE", description = "The directory or JDBC URL of the database.")
    String database = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write to a file instead of standard output.")
    @Nullable
    Path file;

    @Option(
            names = {"-s", "--schema-only"},
            description = "Omit the rows and the sequence positions.")
    boolean schemaOnly;

    @Option(
            names = {"-t", "--table"},
            paramLabel = "TABLE",
            description = "Dump only this table or view, named as in SQL. Can be repeated.")
    List<String> tables = new ArrayList<>();

    DumpCommand() {
        this(StandardStreams.system().out());
    }

    DumpCommand(Writer standardOutput) {
        this.standardOutput = standardOutput;
    }

    @Override
    public Integer call() throws SQLException, IOException {
        requireOutputFile("--output", file);
        try (Connection connection = url().connect()) {
            resetRole(connection);
            if (file == null) {
                dump(connection, standardOutput);
            } else if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                try (Writer out = Files.newBufferedWriter(file)) {
                    dump(connection, out);
                }
            } else {
                replace(file, connection);
            }
        }
        return ExitCode.OK;
    }

    /** Undoes a default {@code role} of the database or the user. */
    private static void resetRole(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET ROLE NONE");
        }
    }

    private DatabaseUrl url() {
        return DatabaseUrl.of(database).existing();
    }

    /** Replaces a file atomically, so that a failure does not destroy the previous dump. */
    private void replace(Path target, Connection connection) throws SQLException, IOException {
        Path temporary = Files.createTempFile(target.toAbsolutePath().getParent(), "tarn-dump", ".tmp");
        try {
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                dump(connection, new BufferedWriter(Channels.newWriter(channel, UTF_8)));
                channel.force(true);
            }
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private void dump(Connection connection, Writer out) throws SQLException, IOException {
        if (tables.isEmpty() && !url().has(DatabaseUrl.DATABASE) && isMain(connection)) {
            dumpServer(connection, out);
        } else {
            dumpDatabase(connection, sql -> true, out);
        }
        out.write("-- Dump complete\n");
        out.flush();
    }

    /** Returns false if the directory of another database of a server was opened directly. */
    private static boolean isMain(Connection connection) throws SQLException {
        String directory = strings(connection, "SELECT directory FROM information_schema.tarn_database")
                .get(0);
        return directory == null
                || strings(connection, "SELECT oid FROM pg_catalog.pg_database").stream()
                        .noneMatch(oid -> DatabaseFiles.isOpenedDirectly(Path.of(directory), Long.parseLong(oid)));
    }

    private static List<String> strings(Connection connection, String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    /** Writes all databases. The settings and options of the others come last, because they can prevent loading. */
    private void dumpServer(Connection main, Writer out) throws SQLException, IOException {
        List<String> server = strings(main, "SHOW CREATE SERVER");
        Set<String> shared = Set.copyOf(server);
        Set<String> remaining = new LinkedHashSet<>(server);
        dumpDatabase(
                main,
                sql -> {
                    remaining.remove(sql);
                    return true;
                },
                out);
        for (String sql : server) {
            if (sql.startsWith("CREATE DATABASE ") && remaining.remove(sql)) {
                out.write(sql + "\n\n");
            }
        }
        // The initial databases have no files until their first connection.
        List<String> others = strings(
                main,
                "SELECT datname FROM pg_catalog.pg_database WHERE datname <> pg_catalog.current_database()"
                        + " AND (oid > 16384 OR pg_catalog.pg_database_size(oid) > 0) ORDER BY 1");
        for (String name : others) {
            writeConnect(name, out);
            try (Connection other = url().connectTo(name)) {
                resetRole(other);
                dumpDatabase(other, sql -> !shared.contains(sql), out);
            } catch (SQLException e) {
                throw new SQLException(
                        "could not dump database \"" + name + "\": " + e.getMessage(), e.getSQLState(), e);
            }
        }
        if (!others.isEmpty()) {
            writeConnect(Catalog.SQL_NAME, out);
        }
        for (String sql : remaining) {
            out.write(sql + "\n\n");
        }
    }

    private static void writeConnect(String name, Writer out) throws SQLException, IOException {
        if (name.codePoints().anyMatch(Character::isISOControl)) {
            throw new SQLException(
                    "cannot dump database \"" + name.replaceAll("\\p{Cc}", "?")
                            + "\": rename it to remove the control character",
                    "0A000");
        }
        out.write("\\connect \"" + name.replace("\"", "\"\"") + "\"\n\n");
        // The new session has the defaults that the script has given to its role.
        out.write("SET ROLE NONE;\nSET default_transaction_read_only = off;\nSET statement_timeout = 0;\n");
        out.write("SET search_path = \"$user\", public;\n\n");
    }

    private void dumpDatabase(Connection connection, Predicate<String> included, Writer out)
            throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            // The defaults of the database or role could round numbers, or swap days and months.
            statement.execute("SET TIME ZONE 'UTC'");
            statement.execute("SET datestyle = ISO; SET intervalstyle = postgres; SET extra_float_digits = 3");
            statement.execute("SET statement_timeout = 0; SET idle_in_transaction_session_timeout = 0");
            statement.execute("SET row_security = off"); // A dump must fail rather than omit rows.
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY");
            try (ResultSet script = statement.executeQuery(
                    "SHOW CREATE DATABASE" + (tables.isEmpty() ? "" : " FOR TABLE " + String.join(", ", tables)))) {
                out.write("-- Tarn " + connection.getMetaData().getDriverVersion() + " database dump\n\n");
                while (script.next()) {
                    if (included.test(script.getString(1))) {
                        writeStatement(connection, script.getString(1), out);
                    }
                }
                for (SQLWarning warning = statement.getWarnings();
                        warning != null;
                        warning = warning.getNextWarning()) {
                    commandLine().getErr().println("Warning: " + warning.getMessage());
                }
            }
        }
    }

    private void writeStatement(Connection connection, String sql, Writer out) throws SQLException, IOException {
        if (schemaOnly && DATA_STATEMENT.matcher(sql).lookingAt()) {
            return;
        }
        if (sql.equals(LargeObjectDump.MARKER)) {
            new LargeObjectDump(out).write(connection);
            return;
        }
        if (!sql.startsWith("COPY ")) {
            out.write(sql + "\n\n");
            return;
        }
        try (Statement statement = connection.createStatement()) {
            CopyBlocks blocks = new CopyBlocks(sql, out);
            statement.unwrap(CopyStreams.class).setCopyOutput(blocks);
            statement.execute(sql.substring(0, sql.length() - COPY_SUFFIX.length()) + " TO stdout");
            blocks.close(); // Only on success: an unterminated block makes an incomplete dump fail to load.
        }
    }

    /** A writer that divides rows into COPY blocks, so that a memory table can be loaded within the memory limit. */
    private static final class CopyBlocks extends Writer {
        private static final int BLOCK_CHARS = 1 << 20;

        private final String header;
        private final Writer out;
        private long blockChars;

        CopyBlocks(String header, Writer out) {
            this.header = header;
            this.out = out;
        }

        @Override
        public void write(char[] chars, int offset, int length) throws IOException {
            int start = offset;
            for (int i = offset; i < offset + length; i++) {
                if (blockChars++ == 0) {
                    out.write(header + "\n");
                }
                if (blockChars >= BLOCK_CHARS && chars[i] == '\n') {
                    out.write(chars, start, i + 1 - start);
                    start = i + 1;
                    close();
                }
            }
            out.write(chars, start, offset + length - start);
        }

        @Override
        public void flush() {}

        /** Ends the current block. */
        @Override
        public void close() throws IOException {
            if (blockChars > 0) {
                out.write("\\.\n\n");
                blockChars = 0;
            }
        }
    }
}
