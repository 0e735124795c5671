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
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.StandardStreams;
import org.tarndb.jdbc.CopyStreams;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn dump} command. It writes the result of {@code SHOW CREATE DATABASE} and adds the rows. */
@Command(name = "dump", description = "Write a database as a SQL script that the shell can load.")
final class DumpCommand extends BaseCommand {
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
        try (Connection connection = DatabaseUrl.of(database).existing().connect()) {
            if (file == null) {
                dump(connection, standardOutput);
            } else if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                try (Writer out = Files.newBufferedWriter(file)) {
                    dump(connection, out);
                }
            } else {
                replace(file, connection);
            }
            if (tables.isEmpty()) {
                BackupCommand.warnAboutOtherDatabases(connection, commandLine().getErr());
            }
        }
        return ExitCode.OK;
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
                    writeStatement(connection, script.getString(1), out);
                }
                for (SQLWarning warning = statement.getWarnings();
                        warning != null;
                        warning = warning.getNextWarning()) {
                    commandLine().getErr().println("Warning: " + warning.getMessage());
                }
            }
        }
        out.write("-- Dump complete\n");
        out.flush();
    }

    private void writeStatement(Connection connection, String sql, Writer out) throws SQLException, IOException {
        if (schemaOnly && (sql.startsWith("COPY ") || sql.startsWith("SELECT ") || sql.startsWith("REFRESH "))) {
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
