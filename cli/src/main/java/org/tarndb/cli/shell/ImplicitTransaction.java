package org.tarndb.cli.shell;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.tarndb.parser.OnlineStatements;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.ScriptEntry;

/**
 * The transaction around the statements of one {@code -c} option. As in a query message of PostgreSQL, BEGIN takes it
 * over, and COMMIT and ROLLBACK end it. A statement that cannot run in a transaction commits it first.
 */
final class ImplicitTransaction {
    private static final String INVALID_TRANSACTION_TERMINATION = "2D000";

    private final Client client;
    private boolean open;

    ImplicitTransaction(Client client) {
        this.client = client;
    }

    /** Runs the action that executes a statement, inside the transaction if the statement allows that. */
    void run(ScriptEntry entry, Shell.Action action) throws SQLException, IOException {
        if (open && Set.of("BEGIN", "START").contains(entry.verb())) {
            String modes = Highlighter.tokens(entry.text())
                    .skip(1)
                    .filter(token -> !Set.of("WORK", "TRANSACTION", ";").contains(token.toUpperCase(Locale.ROOT)))
                    .collect(Collectors.joining(" "));
            if (!modes.isEmpty()) {
                client.control("SET TRANSACTION " + modes);
            }
            open = false;
        } else if (Set.of("BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT")
                .contains(entry.verb())) {
            action.run();
            open = open && client.inTransaction();
        } else if (OnlineStatements.needsEarlierCommit(entry.text())) {
            end(true);
            action.run();
        } else {
            begin();
            if (open && Set.of("CALL", "DO").contains(entry.verb())) {
                call(action);
            } else {
                action.run();
            }
        }
    }

    /** Runs a routine, and repeats it outside the transaction if it turns out to commit. */
    private void call(Shell.Action action) throws SQLException, IOException {
        client.control("SAVEPOINT tarn_call");
        try {
            action.run();
        } catch (SQLException e) {
            if (!INVALID_TRANSACTION_TERMINATION.equals(e.getSQLState())) {
                throw e;
            }
            client.control("ROLLBACK TO tarn_call");
            end(true);
            action.run();
            return;
        }
        client.control("RELEASE tarn_call");
    }

    /** Starts the transaction, unless one is open. */
    void begin() throws SQLException, IOException {
        if (!client.inTransaction()) {
            client.control("BEGIN");
            open = true;
        }
    }

    /** Commits or rolls back, unless the script's own BEGIN has opened the transaction. */
    void end(boolean commit) throws SQLException, IOException {
        boolean ends = open && client.inTransaction();
        open = false;
        if (ends) {
            client.control(commit ? "COMMIT" : "ROLLBACK");
        }
    }
}
