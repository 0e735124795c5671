package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.Database;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.shared.RunningMigration;

/**
 * The entry of a session's transaction in the history of migrations. It spans the attempts of a statement, which can
 * each have a transaction of their own. Not thread-safe.
 */
final class MigrationRecorder {
    /** The length of an entry's statements, in characters. */
    private static final int MAX_LENGTH = 16_000;

    /** The length that each statement adds to that of its text. */
    private static final int STATEMENT_LENGTH = 16;

    private static final String OMITTED = "...";

    private final Database database;

    /** The client's statements, whose secrets are hidden only if they turn out to be a migration. */
    private final List<String> statements = new ArrayList<>(0);

    private long length;
    private @Nullable RunningMigration running;
    private MigrationEntry.@Nullable Origin origin;

    /** The error of the last statement. */
    private @Nullable TarnException error;

    /** The last result of {@link #withoutLiterals} at a start, by its argument. A loop of batches repeats both. */
    private Map.@Nullable Entry<MigrationEntry.Origin, MigrationEntry.Origin> lastStart;

    /** The ID of the migration that the transaction undoes, or 0. */
    private long undoneId;

    private boolean isInStatement;
    private boolean setsPassword;

    /** Whether a transaction has ended during the running statement. */
    private boolean hasEnded;

    MigrationRecorder(Database database) {
        this.database = database;
    }

    /** Describes a session and some statements, without their secrets. */
    static MigrationEntry.Origin originOf(SessionSettings settings, List<String> statements) {
        UserDef user = settings.identity().sessionUser();
        MigrationEntry.Origin origin = new MigrationEntry.Origin(
                user.id(), user.name(), abbreviate(settings.applicationName(), 256), List.of(), false);
        for (String sql : statements) {
            origin = with(origin, sql, false);
        }
        return origin;
    }

    private static MigrationEntry.Origin with(MigrationEntry.Origin origin, String sql, boolean setsPassword) {
        boolean hasSecrets = setsPassword || Passwords.mayHaveSecrets(sql);
        List<String> texts = new ArrayList<>(origin.statements());
        int room = MAX_LENGTH
                - texts.stream()
                        .mapToInt(text -> text.length() + STATEMENT_LENGTH)
                        .sum();
        if (room > 0) {
            texts.add(abbreviate(hasSecrets ? hide(sql) : sql.strip(), room));
        } else if (!texts.get(texts.size() - 1).endsWith(OMITTED)) {
            texts.add(OMITTED);
        }
        return new MigrationEntry.Origin(
                origin.userId(), origin.userName(), origin.applicationName(), texts, origin.hasSecrets() || hasSecrets);
    }

    private static String hide(String sql) {
        return Passwords.redact(Passwords.withoutLiterals(sql));
    }

    private static MigrationEntry.Origin withoutLiterals(MigrationEntry.Origin origin, boolean hasSecrets) {
        return new MigrationEntry.Origin(
                origin.userId(),
                origin.userName(),
                origin.applicationName(),
                origin.statements().stream().map(MigrationRecorder::hide).toList(),
                hasSecrets);
    }

    private static String abbreviate(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, length - (Character.isLowSurrogate(text.charAt(length)) ? 1 : 0)) + OMITTED;
    }

    /** Reports a statement of the client, with its text if the transaction may be or become a migration. */
    void beforeStatement(@Nullable String sql) {
        isInStatement = true;
        hasEnded = false;
        if (sql == null || (!statements.isEmpty() && sql.equals(statements.get(statements.size() - 1)))) {
            return;
        }
        if (running != null) {
            origin = with(Objects.requireNonNull(origin), sql, setsPassword);
            running.setOrigin(origin);
        }
        if (running != null || length > MAX_LENGTH) { // The latest statement is the one that may start the migration.
            statements.remove(statements.size() - 1);
        }
        statements.add(sql);
        length += sql.length() + STATEMENT_LENGTH;
    }

    /** Reports that the transaction sets a password, which a routine may have received from any earlier statement. */
    void onPassword() {
        setsPassword = true;
        if (running != null) {
            origin = withoutLiterals(Objects.requireNonNull(origin), true);
            running.setOrigin(origin);
        }
    }

    /** Reports that the transaction undoes a migration. Its own entry may start later. */
    void onUndo(long migrationId) {
        undoneId = undoneId == 0 ? migrationId : undoneId;
        if (running != null) {
            running.setUndoneId(undoneId);
        }
    }

    /** Starts the entry unless it exists, and makes the commit of the transaction, which may start later, complete it. */
    void start(
            @Nullable Transaction transaction,
            SessionSettings settings,
            Durability durability,
            Cancellation cancellation) {
        if (running == null) {
            if (statements.isEmpty()) { // A routine has set online_ddl.
                statements.add(
                        transaction == null
                                ? OMITTED
                                : transaction.state().owner().statement());
            }
            MigrationEntry.Origin described = originOf(settings, statements);
            // A literal may yet become a password, so only the end of the migration stores any.
            boolean hasSecrets = setsPassword || described.hasSecrets();
            MigrationEntry.Origin first =
                    !hasSecrets && lastStart != null && lastStart.getKey().equals(described)
                            ? lastStart.getValue()
                            : withoutLiterals(described, hasSecrets);
            lastStart = hasSecrets ? null : Map.entry(described, first);
            running = database.migrations().start(first, durability, cancellation);
            origin = setsPassword ? first : described;
            running.setOrigin(origin);
            running.setUndoneId(undoneId);
        }
        if (transaction != null) {
            attach(transaction);
        }
    }

    /** Reports the transaction of a statement, which may be that of another attempt. */
    void attach(Transaction transaction) {
        if (running != null && !transaction.isRecorded()) {
            transaction.setRecorded(running);
        }
    }

    void onError(TarnException cause) {
        if (running != null && cause.code() != ErrorCode.TRANSACTION_ABORTED) {
            error = cause;
            if (Passwords.mayHaveSecrets(cause.primaryMessage()) && cause.code() == ErrorCode.SYNTAX_ERROR) {
                onPassword(); // A routine has built an invalid CREATE USER or ALTER USER.
            }
        }
    }

    /**
     * Reports the end of the client's statement.
     *
     * @param isInBlock whether a transaction block is open, which may not have started a transaction yet
     * @param succeeded whether any earlier error has been overcome
     */
    void afterStatement(@Nullable Transaction open, boolean isInBlock, boolean succeeded) {
        isInStatement = false;
        if (open == null && (hasEnded || !isInBlock)) {
            onEnd();
        } else if (succeeded) {
            error = null;
        }
    }

    /** Reports a confirmed commit. The rest of a procedure may start another migration. */
    void onCommit() {
        running = null;
        error = null;
        undoneId = 0;
    }

    /** Reports the end of a transaction. A running statement may still try again in another. */
    void onEnd() {
        if (isInStatement) {
            hasEnded = true;
            return;
        }
        RunningMigration ended = running;
        TarnException cause = error;
        onCommit();
        statements.clear();
        length = 0;
        setsPassword = false;
        if (ended != null) {
            ended.abort(cause);
        }
    }
}
