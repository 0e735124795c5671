package org.tarndb.planner.analyzer;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A construct that can run but cannot be stored, because its stored or printed text would not keep its meaning. */
public enum Unprintable {
    ROW_AS_VALUE("a comparison of a row constructor as one value", "Compare the fields, without nested rows or casts."),
    VECTOR_LIST("an IN list of int2vector or oidvector values", "Combine single comparisons with OR."),

    EMPTY_VALUES("a VALUES list without columns", "Use SELECT with an empty select list."),
    SHARED_LABEL(
            "a literal that is read both as an enum label and as another type", "Write each comparison separately."),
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
