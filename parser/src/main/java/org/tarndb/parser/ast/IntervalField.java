package org.tarndb.parser.ast;

/** The fields of an interval, from most to least significant. */
public enum IntervalField {
    YEAR,
    MONTH,
    DAY,
    HOUR,
    MINUTE,
    SECOND
}
