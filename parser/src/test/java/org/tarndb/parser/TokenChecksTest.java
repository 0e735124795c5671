package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.tarndb.parser.error.ParseException;

/** Tests that comments and strings do not affect the checks for certain words. */
class TokenChecksTest {
    @Test
    void recognizesConcurrentDropByTokens() {
        assertTrue(OnlineStatements.excludesTransaction("DROP INDEX /* old */ CONCURRENTLY i"));
        assertFalse(OnlineStatements.excludesTransaction("DROP INDEX i -- not DROP INDEX CONCURRENTLY"));
    }

    @Test
    void rejectsQuestionMarkInRoutineDespiteDollarInString() {
        assertThrows(ParseException.class, () -> new SqlParser().parseProgram("BEGIN PERFORM ?, '$1'; END", () -> {}));
    }
}
