package org.tarndb.parser.ast.plpgsql;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** A statement of PL/pgSQL. Positions refer to the body of the routine. */
public sealed interface PlStatement extends Node {
    /** The variable through which the conditions of a CASE statement refer to its subject. */
    String CASE_SUBJECT = "case subject";

    /** Returns the name of the statement in the context of an error. */
    default String keyword() {
        if (this instanceof Loop loop) {
            return loop.header instanceof While ? "WHILE" : loop.header == null ? "LOOP" : forKeyword(loop.header);
        } else if (this instanceof Execute node) {
            return node.source.dynamic ? "EXECUTE" : node.perform ? "PERFORM" : isCall(node) ? "CALL" : "SQL statement";
        } else if (this instanceof Conditional node) {
            return node.isCase ? "CASE" : "IF";
        } else if (this instanceof Jump node) {
            return node.exit ? "EXIT" : "CONTINUE";
        } else if (this instanceof Return node) {
            return node.next ? "RETURN NEXT" : "RETURN";
        } else if (this instanceof Diagnostics node) {
            return node.stacked ? "GET STACKED DIAGNOSTICS" : "GET DIAGNOSTICS";
        } else if (this instanceof Fetch node) {
            return node.into.isEmpty() ? "MOVE" : "FETCH";
        } else if (this instanceof EndTransaction node) {
            return node.commit ? "COMMIT" : "ROLLBACK";
        } else if (this instanceof Assignment || this instanceof Block) {
            return this instanceof Block ? "statement block" : "assignment";
        }
        return this instanceof ReturnQuery
                ? "RETURN QUERY"
                : getClass().getSimpleName().toUpperCase(Locale.ROOT);
    }

    private static boolean isCall(Execute node) {
        return node.source.sql.text().regionMatches(true, 0, "CALL", 0, 4);
    }

    private static String forKeyword(Header header) {
        if (header instanceof ForQuery loop) {
            return loop.query.dynamic ? "FOR over EXECUTE statement" : "FOR over SELECT rows";
        }
        return header instanceof ForRange
                ? "FOR with integer loop variable"
                : header instanceof ForCursor ? "FOR over cursor" : "FOREACH over array";
    }

    /** {@code [DECLARE ...] BEGIN ... [EXCEPTION ...] END}. */
    record Block(
            @Nullable String label,
            List<Declaration> declarations,
            List<PlStatement> body,
            List<Handler> handlers,
            Position position)
            implements PlStatement {}

    /** An exception handler. A condition is a lower-case name or a SQLSTATE. */
    record Handler(List<Identifier> conditions, List<PlStatement> body) {}

    /** An assignment. The selectors are those from the first subscript on. */
    record Assignment(QualifiedName target, List<Selector> selectors, Sql value, Position position)
            implements PlStatement {}

    /** A field, a subscript or a slice in the target of an assignment. */
    record Selector(
            @Nullable Identifier field,
            @Nullable Sql lower,
            @Nullable Sql upper,
            boolean slice) {}

    /** IF or CASE. */
    record Conditional(
            boolean isCase,
            @Nullable Sql subject,
            List<Branch> branches,
            @Nullable List<PlStatement> otherwise,
            Position position)
            implements PlStatement {}

    /** A condition and its statements. */
    record Branch(Sql condition, List<PlStatement> body) {}

    /** A loop, which is endless if it has no header. */
    record Loop(@Nullable String label, @Nullable Header header, List<PlStatement> body, Position position)
            implements PlStatement {}

    /** The part of a loop that precedes LOOP. */
    sealed interface Header {}

    /** {@code WHILE condition}. */
    record While(Sql condition) implements Header {}

    /** {@code FOR name IN [REVERSE] first .. last [BY step]}. */
    record ForRange(
            String name,
            boolean reverse,
            Sql first,
            Sql last,
            @Nullable Sql step) implements Header {}

    /** {@code FOR targets IN query}. */
    record ForQuery(List<QualifiedName> targets, Source query) implements Header {}

    /** {@code FOR name IN cursor}. */
    record ForCursor(String name, Open cursor) implements Header {}

    /** {@code FOREACH targets [SLICE n] IN ARRAY array}. */
    record ForEach(List<QualifiedName> targets, int slice, Sql array) implements Header {}

    /** A statement or, if {@code dynamic}, the expression that computes its text for EXECUTE. */
    record Source(Sql sql, boolean dynamic, List<Sql> using) {}

    /** EXIT or CONTINUE. */
    record Jump(
            boolean exit,
            @Nullable Identifier label,
            @Nullable Sql condition,
            Position position) implements PlStatement {}

    /** RETURN or RETURN NEXT. */
    record Return(boolean next, @Nullable Sql value, Position position) implements PlStatement {}

    /** RETURN QUERY. */
    record ReturnQuery(Source query, Position position) implements PlStatement {}

    /** RAISE. Without any part, it throws the error that is being handled. */
    record Raise(
            @Nullable String level,
            @Nullable Identifier condition,
            @Nullable String format,
            List<Sql> arguments,
            List<Map.Entry<Identifier, Sql>> options,
            Position position)
            implements PlStatement {}

    /** ASSERT. */
    record Assert(Sql condition, @Nullable Sql message, Position position) implements PlStatement {}

    /** GET [STACKED] DIAGNOSTICS, with its targets and items. */
    record Diagnostics(boolean stacked, List<Map.Entry<QualifiedName, Identifier>> items, Position position)
            implements PlStatement {}

    /** An SQL statement, PERFORM or EXECUTE. */
    record Execute(Source source, boolean perform, List<QualifiedName> into, boolean strict, Position position)
            implements PlStatement {}

    /** OPEN. A bound cursor has arguments, and any other has a query. */
    record Open(
            Identifier cursor,
            List<Argument> arguments,
            boolean noScroll,
            @Nullable Source query,
            Position position) implements PlStatement {}

    /** An argument of a cursor. */
    record Argument(@Nullable Identifier name, Sql value) {}

    /** The origin and the unit of a cursor movement. FORWARD and BACKWARD pass several rows. */
    enum Direction {
        ABSOLUTE,
        RELATIVE,
        FORWARD,
        BACKWARD
    }

    /** FETCH, or MOVE if there are no targets. */
    record Fetch(Identifier cursor, Direction direction, Sql count, List<QualifiedName> into, Position position)
            implements PlStatement {}

    /** CLOSE. */
    record Close(Identifier cursor, Position position) implements PlStatement {}

    /** COMMIT or ROLLBACK. */
    record EndTransaction(boolean commit, boolean chain, Position position) implements PlStatement {}
}
