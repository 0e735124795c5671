package org.tarndb.txn.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks all pairs of modes against Gray, Lorie, Putzolu and Traiger, "Granularity of Locks" (1976), table 1. */
class LockModeTest {
    @ParameterizedTest
    @CsvSource({
        "SHARED, SHARED, true",
        "SHARED, INTENTION_EXCLUSIVE, false",
        "SHARED, EXCLUSIVE, false",
        "INTENTION_EXCLUSIVE, SHARED, false",
        "INTENTION_EXCLUSIVE, INTENTION_EXCLUSIVE, true",
        "INTENTION_EXCLUSIVE, EXCLUSIVE, false",
        "EXCLUSIVE, SHARED, false",
        "EXCLUSIVE, INTENTION_EXCLUSIVE, false",
        "EXCLUSIVE, EXCLUSIVE, false",
    })
    void followsCompatibilityMatrix(LockMode held, LockMode requested, boolean compatible) {
        assertEquals(compatible, held.isCompatibleWith(requested));
    }

    @ParameterizedTest
    @CsvSource({
        "SHARED, SHARED, SHARED",
        "SHARED, INTENTION_EXCLUSIVE, EXCLUSIVE",
        "SHARED, EXCLUSIVE, EXCLUSIVE",
        "INTENTION_EXCLUSIVE, SHARED, EXCLUSIVE",
        "INTENTION_EXCLUSIVE, INTENTION_EXCLUSIVE, INTENTION_EXCLUSIVE",
        "INTENTION_EXCLUSIVE, EXCLUSIVE, EXCLUSIVE",
        "EXCLUSIVE, SHARED, EXCLUSIVE",
        "EXCLUSIVE, INTENTION_EXCLUSIVE, EXCLUSIVE",
        "EXCLUSIVE, EXCLUSIVE, EXCLUSIVE",
    })
    void combinesModes(LockMode first, LockMode second, LockMode combined) {
        assertEquals(combined, first.combine(second));
        assertEquals(combined == first, first.covers(second));
    }
}
