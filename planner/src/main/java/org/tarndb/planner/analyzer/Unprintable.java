package org.tarndb.planner.analyzer;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A construct that can run but cannot be stored, because the text that PostgreSQL prints for it would not restore. */
public enum Unprintable {
    ROW_AS_VALUE("a comparison of a row constructor as one value", "Compare the fields, without nested rows or casts."),
    VECTOR_LIST("an IN list of int2vector or oidvector values", "Combine single comparisons with OR."),
    AGGREGATED_JOIN(
            "an aggregate of the whole row or a computed USING column of an aliased join",
            "Remove the alias of the join, or write the join as a subquery.");

    private final String description;
    private final String hint;

    Unprintable(String description, String hint) {
        this.description = description;
        this.hint = hint;
    }

    TarnException error() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "storing " + description + " is not supported")
                .withHint(hint);
    }
}
