package org.tarndb.cli.shell;

import java.io.IOException;
import java.io.Writer;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.output.Format;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.StandardStreams;
import org.tarndb.parser.script.LineSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn undo} command. The database writes the script, and the shell runs it like any other. */
@Command(
        name = "undo",
        description = "Print a migration that reverses an earlier one and keeps the later writes.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:Success", "1:There is no script, or one of its statements failed", "2:Usage error"})
public final class UndoCommand extends BaseCommand {
    private static final String HISTORY = """
            SELECT id, to_char(started, 'YYYY-MM-DD HH24:MI:SS') AS started, user_name AS "user", outcome,
                to_char(restore_point_until, 'YYYY-MM-DD HH24:MI') AS undo_until,
                coalesce('undo of ' || substring(array_to_string(statements, E'\\n'), '(?n)^SELECT tarn_undo_start\\((\\d+),'),
                    (SELECT left(regexp_replace(string_agg(sql, '; ' ORDER BY n), '\\s+', ' ', 'g'), 60)
                    FROM unnest(statements) WITH ORDINALITY s (text, n),
                        LATERAL (SELECT btrim(regexp_replace(text, '^\\s*--.*\\n', '', 'gn')) AS sql) plain
                    WHERE sql !~* '^(BEGIN|START|SET|RESET|SHOW|SELECT|COMMIT)\\M')) AS statements
            FROM information_schema.tarn_migrations ORDER BY id""";

    private final StandardStreams streams;

    @Parameters(index = "0", paramLabel = "DATABASE", description = "A directory, JDBC URL or postgresql:// address.")
    String database = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "The migration to reverse (default: the last committed one).")
    @Nullable
    Long id;

    @Option(names = "--list", description = "List the migrations and their IDs instead.")
    boolean list;

    @Option(names = "--apply", description = "Also run the script, while other connections keep writing.")
    boolean apply;

    public UndoCommand() {
        this(StandardStreams.system());
    }

    public UndoCommand(StandardStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws SQLException, IOException {
        require(!list || (!apply && id == null), "--list cannot be combined with --apply or an ID");
        // The results of the script's own queries would only clutter the printed script.
        StandardStreams results =
                list ? streams : new StandardStreams(streams.in(), Writer.nullWriter(), streams.err());
        try (Output output = new Output(results, null, Format.TABLE);
                Client client = new Client(ShellCommand.driver(database, DatabaseUrl::existing), output)) {
            if (list) {
                client.print(HISTORY, row -> true);
                return ExitCode.OK;
            }
            String script = client.strings("SELECT tarn_undo(" + (id == null ? "" : id) + ")")
                    .get(0);
            streams.out().append(script.stripTrailing()).append('\n').flush();
            if (!apply) {
                return ExitCode.OK;
            }
            Shell shell = new Shell(client, output, LineSource.of(""), false);
            ShellCommand.runCancelable(client, () -> shell.runSql(script, "script"));
            if (shell.exitCode() == ExitCode.OK) {
                output.notice("The undo is committed.");
            }
            return shell.exitCode();
        }
    }
}
