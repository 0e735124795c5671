package org.tarndb.parser.error;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the "Did you mean" hints for misspelled names. */
class SuggestionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NAM  | NAME  | Did you mean "NAME"?
            name | NAME  | Did you mean "NAME"?
            a    | A     | Did you mean "A"?
            wrok | work  | Did you mean "work"?
            AB   | AC    | Did you mean "AC"?
            NAME | NAME  |
            A    | B     |
            NAME | OTHER |
            """)
    void suggestsOnlySimilarNames(String name, String existingName, String hint) {
        assertEquals(hint, Suggestions.didYouMean(name, List.of(existingName)));
    }
}
