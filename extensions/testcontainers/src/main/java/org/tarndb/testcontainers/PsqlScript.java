package org.tarndb.testcontainers;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.script.Completeness;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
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

    /** Avoids scanning a long statement again for each of its lines that has a semicolon in a string. */
    private static final Pattern MAY_END_STATEMENT = Pattern.compile(";\\s*(--|/\\*|$)");

    private final TestServer server;
    private final String name;
    private final Iterator<String> lines;
    private int lineNumber;
    private String user;
    private String database;
    private Session session;

    PsqlScript(TestServer server, String user, String database, String name, String text) {
        this.server = server;
        this.user = user;
        this.database = database;
        this.name = name;
        // As in psql, a carriage return in a string is data.
        this.lines = List.of(text.replaceFirst("^\uFEFF", "").split("\n")).iterator();
        this.session = server.openSession(user, database);
    }

    void run() {
        StringBuilder pending = new StringBuilder();
        try {
            while (lines.hasNext()) {
                String line = nextLine();
                if (line.strip().startsWith("\\") && Completeness.of(pending.toString()) == Completeness.EMPTY) {
                    runCommand(line.strip());
                    continue;
                }
                pending.append(line).append('\n');
                if (MAY_END_STATEMENT.matcher(line).find()
                        && Completeness.of(pending.toString()) == Completeness.COMPLETE) {
                    execute(pending.toString());
                    pending.setLength(0);
                }
            }
            execute(pending.toString());
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "init script " + name + " failed at line " + lineNumber + ": " + e.getMessage(), e);
        }
    }

    private String nextLine() {
        lineNumber++;
        return lines.next();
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

    private void execute(String sql) {
        for (ScriptStatement statement : ScriptSplitter.split(sql)) {
            session.setCopyInput(new CopyData());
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

    /** The lines that follow a statement, up to the end-of-data marker. They are consumed only if COPY reads them. */
    private final class CopyData extends Reader {
        private @Nullable Reader data;

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            if (data == null) {
                StringBuilder text = new StringBuilder();
                for (String line; lines.hasNext() && !Set.of("\\.", "\\.\r").contains(line = nextLine()); ) {
                    text.append(line).append('\n');
                }
                data = new StringReader(text.toString());
            }
            return data.read(buffer, offset, length);
        }

        @Override
        public void close() {}
    }
}
