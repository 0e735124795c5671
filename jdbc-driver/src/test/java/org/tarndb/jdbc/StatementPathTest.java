package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the path of a write short enough to follow in a debugger. */
class StatementPathTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reachesTransactionInSixFrames(boolean autoCommit) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            connection.createStatement().execute("CREATE TABLE t (id int PRIMARY KEY)");
            connection.setAutoCommit(autoCommit);
            PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (1 / ?)");
            insert.setInt(1, 0);
            Throwable error =
                    assertThrows(SQLException.class, insert::executeUpdate).getCause();

            List<StackTraceElement> frames = Stream.of(error.getStackTrace())
                    .takeWhile(frame -> frame.getClassName().startsWith("org.tarndb."))
                    .dropWhile(frame -> !frame.toString().contains(".Transaction.execute("))
                    .skip(1)
                    .filter(frame -> !frame.getClassName().contains("$$Lambda"))
                    .toList();
            assertTrue(!frames.isEmpty() && frames.size() <= 6, frames::toString);
        }
    }

    /** HotSpot inlines hot methods of up to 325 bytes. The build pads them, unless they run once for each value. */
    @ParameterizedTest
    @CsvSource({
        "storage/tree/Tree, get, true",
        "txn/Transaction, recordReleasedLocks, true",
        "planner/optimizer/PhysicalPlanner, choose, true",
        "storage/codec/RowFormat, getObject, false",
        "planner/exec/sort/RowComparator, compareValues, false"
    })
    void buildLimitsInlining(String type, String method, boolean padded) {
        StringWriter listing = new StringWriter();
        PrintWriter out = new PrintWriter(listing, true);
        String url = String.valueOf(getClass().getResource("/org/tarndb/" + type + ".class"));
        ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-p", "-c", url);

        int lastOffset = Stream.of(listing.toString().split("\\R\\R", -1))
                .filter(member -> member.lines().anyMatch(line -> line.contains(" " + method + "(")))
                .flatMap(member ->
                        Pattern.compile("(?m)^ +(\\d+): [a-z]").matcher(member).results())
                .mapToInt(offset -> Integer.parseInt(offset.group(1)))
                .max()
                .orElseThrow();
        assertEquals(padded, lastOffset >= 325, "last offset: " + lastOffset);
    }
}
