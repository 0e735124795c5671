package org.tarndb.planner.analyzer;

import java.util.Arrays;
import java.util.function.Supplier;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.error.ParseException;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Factories for errors that point to a position in the statement text. */
public final class StatementErrors {
    private StatementErrors() {}

    /** Creates an error at the position of a syntax-tree node. */
    public static TarnException errorAt(Node node, ErrorCode code, String message) {
        return locate(node, new TarnException(code, message));
    }

    /** Creates the error for syntax that the parser accepts but the engine does not implement. */
    public static TarnException unsupported(String feature, Node node) {
        return errorAt(node, ErrorCode.FEATURE_NOT_SUPPORTED, feature + " is not supported");
    }

    /** Converts an error from the parser, without the tokens that it quotes if the text contains a password. */
    public static TarnException withoutPassword(ParseException cause, String sql) {
        TarnException error = from(cause);
        if (Passwords.redact(sql).equals(sql)) {
            return error;
        }
        return error.code() == ErrorCode.FEATURE_NOT_SUPPORTED
                ? new TarnException(error.code(), error.primaryMessage())
                : new TarnException(error.code(), "syntax error in a statement that contains a password")
                        .withHint("Write the password as a string: CREATE USER name PASSWORD 'text'.");
    }

    /** Converts an error from the parser. */
    public static TarnException from(ParseException error) {
        ErrorCode code = Arrays.stream(ErrorCode.values())
                .filter(candidate -> candidate.sqlState().equals(error.sqlState()))
                .findFirst()
                .orElse(ErrorCode.SYNTAX_ERROR);
        return new TarnException(code, error.primaryMessage(), error)
                .withDetail(error.detail())
                .withHint(error.hint())
                .withPosition(error.line(), error.column());
    }

    /** Adds a node's position to an error, unless the error already has a position or reports a cancellation. */
    public static TarnException locate(Node node, TarnException error) {
        return error.position() != null
                        || node.position().equals(Position.NONE)
                        || error.code().sqlState().equals(ErrorCode.QUERY_CANCELED.sqlState())
                ? error
                : error.withPosition(node.position().line(), node.position().column());
    }

    /** Runs a step and adds a node's position to any error that the step throws. */
    public static <T> T locate(Node node, Supplier<T> step) {
        try {
            return step.get();
        } catch (TarnException e) {
            throw locate(node, e);
        }
    }

    /** Throws an error at a node unless a condition holds. */
    public static void require(boolean condition, Node node, ErrorCode code, String message) {
        if (!condition) {
            throw errorAt(node, code, message);
        }
    }
}
