package org.tarndb.testcontainers;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.script.LineSource;
import org.tarndb.parser.script.ScriptEntry;
import org.tarndb.parser.script.ScriptReader;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.server.TestServer;

/**
 * One run of a script for psql, such as the output of pg_dump: SQL, the data of COPY, and {@code \connect}. It stops at
 * the first error. Not thread-safe.
 */
final class PsqlScript implements AutoCloseable {
    private static final Pattern CONNECT = Pattern.compile(
            "\\\\c(?:onnect)?\\s+(?<database>[\\w-]+|\"[^\"=]+\")(?:\\s+(?<user>[\\w-]+|\"[^\"]+\"))?\\s*;?");
    private static final Pattern IGNORED =
            Pattern.compile("\\\\(echo|restrict|unrestrict|timing|set\\s+ON_ERROR_STOP\\s+(on|1|true))\\b.*");

    private final TestServer server;
    private final String name;
    private final ScriptReader reader;
    private String user;
    private String database;
    private Session session;

    PsqlScript(TestServer server, String user, String database, String name, String text) {
        this.server = server;
        this.user = user;
        this.database = database;
        this.name = name;
        this.reader = new ScriptReader(LineSource.of(text.replaceFirst("^\uFEFF", "")), () -> null);
        this.session = server.openSession(user, database);
    }

    void run() {
        try {
            for (ScriptEntry entry; (entry = reader.next()) != null || (entry = reader.takeStatement()) != null; ) {
                if (entry.isCommand()) {
                    runCommand(entry.text());
                } else {
                    execute(entry);
                }
            }
        } catch (IOException | RuntimeException e) {
            throw new IllegalStateException(
                    "init script " + name + " failed at line " + reader.line() + ": " + e.getMessage(), e);
        }
    }

    private void runCommand(String command) {
        Matcher connect = CONNECT.matcher(command);
        if (connect.matches()) {
            database = argument(connect.group("database"), database);
            user = argument(connect.group("user"), user);
            session.close();
            session = server.openSession(user, database);
        } else if (!IGNORED.matcher(command).matches()) {
            throw new UnsupportedOperationException("psql command " + command + " is not supported");
        }
    }

    private static String argument(@Nullable String text, String previous) {
        return text == null || text.equals("-") ? previous : text.replace("\"", "");
    }

    private void execute(ScriptEntry statement) throws IOException {
        try (Reader data = statement.isCopyFromStdin() ? reader.copyData() : Reader.nullReader()) {
            session.setCopyInput(data);
            session.setCopyOutput(Writer.nullWriter());
            try (Rows rows = session.execute(session.prepare(statement.text()), new Parameters(0), 0)
                    .rows()) {
                while (rows != null && rows.next()) {
                    // A query such as SELECT setval(...) takes effect only when its rows are read.
                }
            }
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
