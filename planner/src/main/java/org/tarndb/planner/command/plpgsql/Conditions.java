package org.tarndb.planner.command.plpgsql;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The names of error conditions, which are those of appendix A of the PostgreSQL manual. */
final class Conditions {
    /** The SQLSTATEs of each name. A few names have two. */
    private static final Map<String, List<String>> STATES = new HashMap<>();

    /** The classes of errors after which the statement, the transaction or the session cannot continue. */
    private static final Set<String> FATAL_CLASSES = Set.of("08", "40", "57", "XX");

    static {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(Conditions.class.getResourceAsStream("conditions.txt")),
                StandardCharsets.UTF_8))) {
            lines.lines()
                    .map(line -> line.split(" ", 2))
                    .forEach(entry -> STATES.computeIfAbsent(entry[1], name -> new ArrayList<>())
                            .add(entry[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Conditions() {}

    /** Returns the SQLSTATEs of a condition name, or a SQLSTATE itself. Throws UNDEFINED_OBJECT. */
    static List<String> states(String condition) {
        List<String> states = condition.matches("[0-9A-Z]{5}") ? List.of(condition) : STATES.get(condition);
        if (states == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT, "unrecognized exception condition \"" + condition + "\"");
        }
        return states;
    }

    /** Returns the test of whether a handler catches an error. */
    static Predicate<TarnException> matcher(List<Identifier> conditions) {
        List<String> prefixes = conditions.stream()
                .filter(condition -> !condition.text().equals("others"))
                .flatMap(condition -> StatementErrors.locate(condition, () -> states(condition.text())).stream())
                .map(state -> state.endsWith("000") ? state.substring(0, 2) : state)
                .toList();
        boolean others =
                conditions.stream().anyMatch(condition -> condition.text().equals("others"));
        return error -> !FATAL_CLASSES.contains(error.code().sqlState().substring(0, 2))
                && !error.isDeferred()
                && ((others && isOther(error)) || prefixes.stream().anyMatch(error.sqlState()::startsWith));
    }

    /** Excludes features that Tarn lacks, because a routine would silently continue differently than on PostgreSQL. */
    private static boolean isOther(TarnException error) {
        return error.code() != ErrorCode.FEATURE_NOT_SUPPORTED
                && !error.sqlState().equals(ErrorCode.QUERY_CANCELED.sqlState())
                && !error.sqlState().equals(ErrorCode.ASSERT_FAILURE.sqlState());
    }
}
