package org.tarndb.cli;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import org.tarndb.cli.support.Commands;

/**
 * The logging configuration of the commands, which prints Tarn's records on standard error. The JDK creates it when it
 * first needs a logger, so it does not delay the start.
 */
public final class CommandLog {
    /** The engine reports the failures that it retries at the level DEBUG, so that applications print nothing. */
    private static final String CONFIGURATION = """
            org.tarndb.level=FINE
            org.tarndb.handlers=java.util.logging.ConsoleHandler
            java.util.logging.ConsoleHandler.level=ALL
            java.util.logging.ConsoleHandler.formatter=org.tarndb.cli.CommandLog$Lines
            """;

    public CommandLog() throws IOException {
        LogManager.getLogManager()
                .readConfiguration(new ByteArrayInputStream(CONFIGURATION.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** The format of a record: the time, the severity, the message and its cause. Only bugs get a stack trace. */
    public static final class Lines extends Formatter {
        @Override
        public String format(LogRecord record) {
            boolean severe = record.getLevel().equals(Level.SEVERE);
            String severity = severe ? "ERROR" : record.getLevel().equals(Level.WARNING) ? "WARNING" : "LOG";
            Throwable cause = record.getThrown();
            StringWriter text = new StringWriter();
            PrintWriter out = new PrintWriter(text);
            out.println(record.getInstant().truncatedTo(ChronoUnit.MILLIS) + " " + severity + ": "
                    + formatMessage(record) + (cause == null ? "" : ": " + Commands.describe(cause)));
            if (severe && cause != null) {
                cause.printStackTrace(out);
            }
            return text.toString();
        }
    }
}
