package org.tarndb.planner.analyzer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the "Did you mean" hints for misspelled names. */
class SpellingHintsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NAM  | NAME  | Did you mean "NAME"?
            name | NAME  | Did you mean "NAME"?
            a    | A     | Did you mean "A"?
            AB   | AC    | Did you mean "AC"?
            NAME | NAME  |
            A    | B     |
            NAME | OTHER |
            """)
    void suggestsOnlySimilarNames(String name, String existingName, String hint) {
        assertEquals(hint, SpellingHints.suggest(name, List.of(existingName)));
    }
}
