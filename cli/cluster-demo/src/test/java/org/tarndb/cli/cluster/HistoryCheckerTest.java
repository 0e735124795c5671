package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks histories with known anomalies, named as in A. Adya, "Weak Consistency" (1999). {@code x+1} appends and
 * {@code x=12} reads the list [1, 2]. Commas separate concurrent transactions, and semicolons consecutive ones.
 */
class HistoryCheckerTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            serial                  | x+1 x=1; x=1 x+2 y+3; x=12 y=3   | x=12 y=3  | []
            concurrent old read     | x+1, x=                          | x=1       | []
            unknown outcomes        | UNKNOWN x+1, UNKNOWN x+2; x=     | x=2       | []
            rejected                | REJECTED x+1 x=1; x=             | x=        | []
            lost commit             | x+1; x+2                         | x=2       | [LOST_COMMIT]
            rejected but applied    | REJECTED x+1                     | x=1       | [REJECTED_COMMIT_VISIBLE]
            half a transaction      | UNKNOWN x+1 y+2                  | x=1       | [PARTIAL_COMMIT]
            applied twice           | x+1                              | x=11      | [UNEXPECTED_VALUE]
            wrong list              | x+1                              | x=1 y=1   | [UNEXPECTED_VALUE]
            split brain             | x+1, x+2, x=2                    | x=12      | [INCOMPATIBLE_READ]
            own write missing       | x+1 x=                           | x=1       | [WRONG_OWN_WRITES]
            own write too early     | x=1 x+1                          | x=1       | [WRONG_OWN_WRITES]
            stale after a commit    | x+1; x=                          | x=1       | [STALE_READ]
            stale after a read      | UNKNOWN x+1, x=1; x=             | x=1       | [STALE_READ]
            G0 write cycle          | x+1 y+2, x+3 y+4                 | x=13 y=42 | [DEPENDENCY_CYCLE]
            G1a aborted read        | REJECTED x+1, x=1                | x=        | [INCOMPATIBLE_READ]
            G1b intermediate read   | x+1 x+2, x=1                     | x=12      | [DEPENDENCY_CYCLE]
            G1c circular flow       | x+1 y=2, y+2 x=1                 | x=1 y=2   | [DEPENDENCY_CYCLE]
            G-single read skew      | x+1 y+2, x= y=2                  | x=1 y=2   | [DEPENDENCY_CYCLE]
            lost update             | x= x+1, x= x+2                   | x=12      | [DEPENDENCY_CYCLE]
            G2 write skew           | z+3; x= y+1, UNKNOWN z=3 y= x+2  | x=2 y=1 z=3 | [DEPENDENCY_CYCLE]
            long fork               | x+1, y+2, x=1 y=, x= y=2         | x=1 y=2   | [DEPENDENCY_CYCLE]
            """)
    void classifiesHistory(String name, String transactions, String finalLists, String expected) {
        List<Attempt> history = new ArrayList<>();
        for (String concurrent : transactions.split("; ", -1)) {
            long time = 2L * history.size();
            Stream.of(concurrent.split(", ", -1)).forEach(text -> history.add(parse(text, time)));
        }
        Map<Integer, List<Long>> lists = parse(finalLists, 0).steps(Attempt.Read.class).stream()
                .collect(Collectors.toMap(Attempt.Read::key, Attempt.Read::values));
        assertEquals(expected, HistoryChecker.check(history, lists).keySet().toString(), name);
    }

    private static Attempt parse(String text, long time) {
        Attempt.Outcome outcome = Attempt.Outcome.COMMITTED;
        List<Attempt.Step> steps = new ArrayList<>();
        for (String word : text.split(" ", -1)) {
            List<Long> values =
                    word.chars().skip(2).mapToObj(digit -> (long) digit - '0').toList();
            switch (word.charAt(1)) {
                case '+' -> steps.add(new Attempt.Append(word.charAt(0), values.get(0)));
                case '=' -> steps.add(new Attempt.Read(word.charAt(0), values));
                default -> outcome = Attempt.Outcome.valueOf(word);
            }
        }
        return new Attempt(text, time, time + 1, outcome, steps);
    }
}
