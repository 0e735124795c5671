package org.tarndb.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.parser.OnlineStatements;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.parser.script.TokenClass;
import org.tarndb.storage.error.ErrorCode;

/**
 * The script of a migration, divided into transactions. As in Flyway, it is one transaction unless it contains
 * {@code BEGIN}, or its statements cannot run in one.
 *
 * @param implicit whether the console begins the transactions
 */
record MigrationScript(List<Step> steps, boolean implicit) {
    private static final Pattern COMMIT_OR_CALL = Pattern.compile("(?i)\\b(commit|call)\\b");

    /** Bounds the memory of the runs that the server keeps, and lets a run fit into the browser's storage. */
    private static final int MAX_STATEMENTS = 5_000;

    enum Kind {
        BEGIN,
        COMMIT,
        ROLLBACK,
        SAVEPOINT,
        SET,
        /** A statement that cannot run in a transaction block. */
        ONLINE,
        /** Such a statement that returns once its job has started. */
        NOWAIT,
        OTHER;

        boolean isWork() {
            return this == ONLINE || this == NOWAIT || this == OTHER;
        }
    }

    /** @param statement the syntax tree, or null if running the text will report a syntax error */
    private record Parsed(String text, int offset, @Nullable Statement statement, Kind kind) {}

    /**
     * A statement of the script.
     *
     * @param transaction the number of its transaction block, or its own number in auto-commit mode
     * @param fingerprint a hash of that transaction, or an empty string if it has nothing to apply
     * @param undone whether a later statement rolls it back
     * @param commitsItself whether its routine may commit, if it runs in auto-commit mode
     */
    record Step(
            String text,
            int offset,
            Kind kind,
            int transaction,
            String fingerprint,
            boolean undone,
            boolean commitsItself) {}

    /** @throws SQLException if the script is too long, or would leave a transaction open */
    static MigrationScript parse(String script) throws SQLException {
        List<Parsed> all = new ArrayList<>();
        for (ScriptStatement statement : ScriptSplitter.split(script)) {
            if (all.size() == MAX_STATEMENTS) {
                throw SqlErrors.of(ErrorCode.LIMIT_EXCEEDED, "script has more than " + MAX_STATEMENTS + " statements");
            }
            all.add(parse(statement.text(), statement.start().offset()));
        }
        boolean implicit = all.stream().noneMatch(step -> step.kind() == Kind.BEGIN)
                && !all.stream()
                        .allMatch(step ->
                                step.kind() == Kind.ONLINE || step.kind() == Kind.NOWAIT || isSessionSetting(step));
        if (implicit && !endsTransaction(all.get(all.size() - 1))) {
            all.add(parse("COMMIT", script.length()));
        }
        List<Step> steps = new ArrayList<>();
        boolean inBlock = false;
        for (int i = 0, transaction = 0; i < all.size(); i++) {
            Parsed step = all.get(i);
            boolean ends = endsTransaction(step);
            inBlock = ends ? chains(step) : inBlock || implicit || step.kind() == Kind.BEGIN;
            if (ends || !inBlock) {
                steps.addAll(describe(all.subList(steps.size(), i + 1), transaction++));
            }
        }
        if (steps.size() < all.size()) {
            throw SqlErrors.of(ErrorCode.ACTIVE_TRANSACTION, "script ends without COMMIT or ROLLBACK");
        }
        return new MigrationScript(steps, implicit);
    }

    private static Parsed parse(String text, int offset) {
        Statement statement;
        try {
            statement = new SqlParser().parse(text);
        } catch (ParseException e) {
            statement = null;
        }
        return new Parsed(text, offset, statement, kind(statement, text));
    }

    private static List<Step> describe(List<Parsed> transaction, int number) {
        BitSet undone = undone(transaction);
        String fingerprint = fingerprint(transaction, undone);
        List<Step> steps = new ArrayList<>();
        for (Parsed step : transaction) {
            boolean commitsItself = step.statement() instanceof CallProcedure
                    || (step.statement() instanceof DoBlock
                            && COMMIT_OR_CALL.matcher(step.text()).find());
            steps.add(new Step(
                    step.text(),
                    step.offset(),
                    step.kind(),
                    number,
                    fingerprint,
                    undone.get(steps.size()),
                    commitsItself));
        }
        return steps;
    }

    /** Returns the hash by which a repetition is recognized. */
    private static String fingerprint(List<Parsed> transaction, BitSet undone) {
        if (transaction.stream().noneMatch(step -> step.kind().isWork())) {
            return "";
        }
        String work = IntStream.range(0, transaction.size())
                .filter(i -> transaction.get(i).kind().isWork() && !undone.get(i))
                .mapToObj(i -> normalize(transaction.get(i).text()))
                .collect(Collectors.joining(";"));
        return HexFormat.of()
                .toHexDigits(UUID.nameUUIDFromBytes(work.getBytes(UTF_8)).getLeastSignificantBits());
    }

    /** Removes the layout and the case. Also removes secrets, because every user can read the hash in the history. */
    private static String normalize(String statement) {
        String text = Passwords.redact(statement);
        boolean hasSecrets = Passwords.mayHaveSecrets(text);
        return Highlighter.scan(text)
                .filter(span -> span.kind() != TokenClass.WHITESPACE && span.kind() != TokenClass.COMMENT)
                .map(span -> {
                    String token = text.substring(span.start(), span.end());
                    if (span.kind() == TokenClass.STRING) {
                        return hasSecrets ? "?" : token;
                    }
                    return token.contains("\"") ? token : token.toLowerCase(Locale.ROOT);
                })
                .collect(Collectors.joining(" "));
    }

    /** Returns the positions of the statements that a rollback undoes. */
    private static BitSet undone(List<Parsed> transaction) {
        BitSet undone = new BitSet();
        List<String> savepoints = new ArrayList<>(); // The name that each statement has set, if it is still valid.
        for (Parsed step : transaction) {
            int end = savepoints.size();
            if (step.statement() instanceof Rollback rollback) {
                Identifier name = rollback.savepoint();
                int start = name == null ? 0 : savepoints.lastIndexOf(name.text()) + 1;
                undone.set(start, name == null ? end + 1 : end);
                Collections.fill(savepoints.subList(start, end), "");
            } else if (step.statement() instanceof ReleaseSavepoint release) {
                Collections.fill(
                        savepoints.subList(
                                Math.max(
                                        0, savepoints.lastIndexOf(release.name().text())),
                                end),
                        "");
            }
            savepoints.add(
                    step.statement() instanceof Savepoint savepoint
                            ? savepoint.name().text()
                            : "");
        }
        return undone;
    }

    private static Kind kind(@Nullable Statement statement, String text) {
        if (statement instanceof StartTransaction) {
            return Kind.BEGIN;
        } else if (statement instanceof Commit) {
            return Kind.COMMIT;
        } else if (statement instanceof Rollback rollback) {
            return rollback.savepoint() == null ? Kind.ROLLBACK : Kind.SAVEPOINT;
        } else if (statement instanceof Savepoint || statement instanceof ReleaseSavepoint) {
            return Kind.SAVEPOINT;
        } else if (statement instanceof SetVariable || statement instanceof SetTransaction) {
            return Kind.SET;
        }
        if (isNowait(statement)) {
            return Kind.NOWAIT;
        }
        return OnlineStatements.excludesTransaction(text) ? Kind.ONLINE : Kind.OTHER;
    }

    private static boolean isNowait(@Nullable Statement statement) {
        OnlineClause online = null;
        if (statement instanceof AlterTable alter) {
            online = alter.online();
        } else if (statement instanceof OnlineDml dml) {
            online = dml.online();
        } else if (statement instanceof Reindex reindex) {
            online = reindex.online();
        } else if (statement instanceof Refresh refresh) {
            online = refresh.online();
        }
        return (online != null && online.nowait()) || (statement instanceof CreateIndex index && index.nowait());
    }

    private static boolean isSessionSetting(Parsed step) {
        return step.kind() == Kind.SET && !(step.statement() instanceof SetVariable set && set.local());
    }

    private static boolean endsTransaction(Parsed step) {
        return step.kind() == Kind.COMMIT || step.kind() == Kind.ROLLBACK;
    }

    private static boolean chains(Parsed step) {
        return (step.statement() instanceof Commit commit && commit.chain())
                || (step.statement() instanceof Rollback rollback && rollback.chain());
    }

    void write(JsonGenerator json) throws IOException {
        json.writeBooleanField("implicit", implicit);
        json.writeArrayFieldStart("steps");
        for (Step step : steps) {
            json.writeStartObject();
            json.writeStringField("text", step.text());
            json.writeNumberField("offset", step.offset());
            json.writeStringField("kind", step.kind().name().toLowerCase(Locale.ROOT));
            json.writeNumberField("transaction", step.transaction());
            json.writeStringField("fingerprint", step.fingerprint());
            json.writeBooleanField("undone", step.undone());
            json.writeBooleanField("commitsItself", step.commitsItself());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
