package org.tarndb.planner.command;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.TokenClass;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A recursive-descent compiler for the part of PL/pgSQL that migration tools generate: blocks, exception handlers and
 * conditionals, without variables. The embedded SQL is planned when it runs.
 */
public final class DoBlockCompiler {
    private static final int MAX_NESTING = 100;
    private static final Set<String> SQL_COMMANDS = Set.of(
            "ALTER",
            "COMMENT",
            "CREATE",
            "DELETE",
            "DROP",
            "GRANT",
            "INSERT",
            "LOCK",
            "MERGE",
            "REVOKE",
            "TRUNCATE",
            "UPDATE",
            "WITH");
    private static final Set<String> TERMINATORS = Set.of("END", "EXCEPTION", "WHEN", "ELSE", "ELSIF");
    /** The errors whose names are also PostgreSQL's condition names. */
    private static final Set<ErrorCode> NAMED_CONDITIONS = EnumSet.of(
            ErrorCode.DUPLICATE_COLUMN,
            ErrorCode.DUPLICATE_OBJECT,
            ErrorCode.DUPLICATE_SCHEMA,
            ErrorCode.DUPLICATE_TABLE,
            ErrorCode.UNDEFINED_COLUMN,
            ErrorCode.UNDEFINED_OBJECT,
            ErrorCode.UNDEFINED_TABLE,
            ErrorCode.CHECK_VIOLATION,
            ErrorCode.FOREIGN_KEY_VIOLATION,
            ErrorCode.NOT_NULL_VIOLATION,
            ErrorCode.RESTRICT_VIOLATION,
            ErrorCode.UNIQUE_VIOLATION,
            ErrorCode.INSUFFICIENT_PRIVILEGE,
            ErrorCode.INVALID_TABLE_DEFINITION);
    /** Errors that end the session, transaction or statement, or that PostgreSQL would not have raised. */
    private static final Set<String> UNHANDLED_CLASSES = Set.of("08", "0A", "40", "57", "XX");

    private record Handler(List<String> statePrefixes, Consumer<NestedStatements> body) {
        boolean catches(String state) {
            return !UNHANDLED_CLASSES.contains(state.substring(0, 2))
                    && statePrefixes.stream().anyMatch(state::startsWith);
        }
    }

    private final String code;
    private final List<Highlighter.Span> tokens;
    private int position;

    private DoBlockCompiler(String code) {
        this.code = code;
        this.tokens = Highlighter.highlight(code).stream()
                .filter(token -> token.kind() != TokenClass.WHITESPACE && token.kind() != TokenClass.COMMENT)
                .toList();
    }

    /** Plans a DO statement. Throws FEATURE_NOT_SUPPORTED for any other PL/pgSQL. */
    public static CommandPlan compile(DoBlock node) {
        DoBlockCompiler compiler = new DoBlockCompiler(node.code());
        compiler.expect("BEGIN");
        Consumer<NestedStatements> block = compiler.block(0);
        compiler.accept(";");
        compiler.expect("");
        return Command.of(session -> block.accept(session.context().statements()));
    }

    private Consumer<NestedStatements> block(int depth) {
        Consumer<NestedStatements> body = statements(depth);
        List<Handler> handlers = new ArrayList<>();
        if (accept("EXCEPTION")) {
            while (accept("WHEN")) {
                handlers.add(new Handler(conditions(), statements(depth)));
            }
        }
        expect("END");
        return handlers.isEmpty()
                ? body
                : nested -> nested.atomically(
                        () -> body.accept(nested),
                        error -> handlers.stream()
                                .filter(handler -> handler.catches(error.code().sqlState()))
                                .findFirst()
                                .orElseThrow(() -> error)
                                .body
                                .accept(nested));
    }

    private List<String> conditions() {
        List<String> prefixes = new ArrayList<>();
        do {
            if (accept("SQLSTATE") && peek().matches("'\\w{5}'")) {
                prefixes.add(peek().substring(1, peek().endsWith("000'") ? 3 : 6));
            } else if (peek().equals("OTHERS")) {
                prefixes.add("");
            } else {
                prefixes.add(NAMED_CONDITIONS.stream()
                        .filter(error -> error.name().equals(peek()))
                        .findFirst()
                        .orElseThrow(this::unexpected)
                        .sqlState());
            }
            position++;
        } while (accept("OR"));
        expect("THEN");
        return prefixes;
    }

    private Consumer<NestedStatements> statements(int depth) {
        if (depth > MAX_NESTING) {
            throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "DO block is nested too deeply");
        }
        List<Consumer<NestedStatements>> steps = new ArrayList<>();
        while (!TERMINATORS.contains(peek())) {
            steps.add(statement(depth + 1));
            expect(";");
        }
        return nested -> steps.forEach(step -> step.accept(nested));
    }

    private Consumer<NestedStatements> statement(int depth) {
        if (accept("NULL")) {
            return nested -> {};
        }
        if (accept("BEGIN")) {
            return block(depth);
        }
        if (accept("IF")) {
            Consumer<NestedStatements> conditional = conditional(depth);
            expect("END");
            expect("IF");
            return conditional;
        }
        if (accept("PERFORM")) {
            String query = "SELECT " + textUntil(";");
            return nested -> hasRows(nested, query);
        }
        if (!SQL_COMMANDS.contains(peek())) {
            throw unexpected();
        }
        String sql = textUntil(";");
        return nested -> {
            try (Rows rows = nested.execute(sql, new Parameters(0)).rows()) {
                if (rows != null) {
                    throw new TarnException(ErrorCode.SYNTAX_ERROR, "query has no destination for result data");
                }
            }
        };
    }

    private Consumer<NestedStatements> conditional(int depth) {
        String query = "SELECT 1 WHERE (SELECT " + textUntil("THEN") + ")";
        expect("THEN");
        Consumer<NestedStatements> then = statements(depth);
        Consumer<NestedStatements> otherwise =
                accept("ELSIF") ? conditional(depth + 1) : accept("ELSE") ? statements(depth) : nested -> {};
        return nested -> (hasRows(nested, query) ? then : otherwise).accept(nested);
    }

    /** Reads all rows, so that the query has all of its side effects. */
    private static boolean hasRows(NestedStatements nested, String query) {
        boolean found = false;
        try (Rows rows = nested.execute(query, new Parameters(0)).rows()) {
            while (rows != null && rows.next()) {
                found = true;
            }
        }
        return found;
    }

    /** Returns the SQL text up to a token outside parentheses. */
    private String textUntil(String terminator) {
        int first = position;
        for (int open = 0; open > 0 || position == first || !peek().equals(terminator); position++) {
            switch (peek()) {
                case "(" -> open++;
                case ")" -> open--;
                case "", ";", "FOUND", "SQLERRM", "SQLSTATE" -> throw unexpected();
                default -> {}
            }
        }
        return code.substring(
                tokens.get(first).start(), tokens.get(position - 1).end());
    }

    /** Returns the next token in upper case, or an empty string at the end. */
    private String peek() {
        return position == tokens.size()
                ? ""
                : code.substring(
                                tokens.get(position).start(),
                                tokens.get(position).end())
                        .toUpperCase(Locale.ROOT);
    }

    private boolean accept(String token) {
        boolean matches = peek().equals(token);
        position += matches ? 1 : 0;
        return matches;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw unexpected();
        }
    }

    private TarnException unexpected() {
        return peek().isEmpty()
                ? new TarnException(ErrorCode.SYNTAX_ERROR, "syntax error at end of DO block")
                : new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED, "unsupported PL/pgSQL at or near \"" + peek() + "\"")
                        .withHint("A DO block can contain DDL, DML, PERFORM, IF and EXCEPTION, but no variables.");
    }
}
