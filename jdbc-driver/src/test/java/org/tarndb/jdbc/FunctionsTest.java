package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;

class FunctionsTest {
    /** The application functions that {@code functions/tarn-functions.sql} calls. */
    public static final class Library implements FunctionLibrary {
        @Override
        public void declare(Declarations d) {
            d.scalar(
                    "slug(title text, separator text = '-') -> text",
                    "Converts a title for use in a URL.",
                    a -> a.text(0).toLowerCase(Locale.ROOT).replace(" ", a.text(1)));
            d.scalar("parse_short(text) -> smallint", "Can throw or overflow.", a -> Integer.parseInt(a.text(0)));
            d.scalar(
                    "wrong_class(T) -> T for text, integer, uuid, date",
                    "Returns an invalid value.",
                    a -> new Object());
            d.scalar("invert_null(integer) -> integer", "Accepts and returns null.", a -> a.isNull(0) ? 0 : null)
                    .acceptsNulls()
                    .volatileResult();
            d.scalar("upper(varchar) -> text", "Must not hide the built-in function.", a -> "hidden");
        }
    }

    @ParameterizedTest
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(
            strings = {
                "repeat('a', 5000000) ~ '((.*a){200}){10}b'",
                "regexp_replace(repeat('a', 1000000), 'a|a*b', '', 'g')",
                "repeat('a', 5000000) SIMILAR TO '((%a){200}){10}b'",
                "repeat('a', 5000000) LIKE '%' || repeat('a', 1000000) || 'b'",
                "strpos(repeat('a', 5000000), repeat('a', 1000000) || 'b')",
                "replace(repeat('a', 5000000), repeat('a', 1000000) || 'b', '')",
                "string_to_array(repeat('a', 5000000), repeat('a', 1000000) || 'b')",
                "pg_sleep(1000)"
            })
    void timeoutStopsExpensiveCall(String expression) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("SET statement_timeout = 200");
            SQLException error = assertThrows(
                    SQLException.class,
                    () -> statement.executeQuery("SELECT " + expression).next());
            assertEquals("57014", error.getSQLState(), error.getMessage());
        }
    }

    @ParameterizedTest
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(
            strings = {
                "ltrim(repeat('a', 5000000), repeat('b', 1000000) || 'a') = ''",
                "rtrim(repeat('a', 5000000), repeat('b', 1000000) || 'a') = ''",
                "round(ln(2e-16000), 6) = -36840.668341"
            })
    @Tag("slow")
    void finishesWithExtremeArguments(String condition) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            assertTrue(statement.executeQuery("SELECT 1 WHERE " + condition).next());
        }
    }
}
