package org.tarndb.storage.error;

import java.util.List;

/** The kind of an error's cause, for code that decides whether to skip, retry or translate the error. */
public enum ErrorCategory {
    /** A value that cannot be parsed, converted or computed. */
    DATA,
    /** A violated constraint. */
    CONSTRAINT,
    /** An invalid statement, a missing object or a missing privilege. */
    STATEMENT,
    /** A feature that is not supported. */
    UNSUPPORTED,
    /** A value or statement that exceeds a fixed limit. */
    LIMIT,
    /** An object that is in use or not in the required state. */
    OBJECT_STATE,
    /** A conflict, a lack of resources, a cancellation or a system failure, which no value or definition has caused. */
    ENVIRONMENT,
    OTHER;

    /** Classifies an error by its code. A SQLSTATE that a routine has chosen does not count. */
    public static ErrorCategory of(TarnException error) {
        return of(error.code().sqlState());
    }

    public static ErrorCategory of(String sqlState) {
        return switch (sqlState.substring(0, 2)) {
            case "22" -> DATA;
            case "23" -> CONSTRAINT;
            case "42" -> STATEMENT;
            case "0A" -> UNSUPPORTED;
            case "54" -> LIMIT;
            case "55" -> sqlState.equals("55P03") ? ENVIRONMENT : OBJECT_STATE;
            case "08", "40", "53", "57", "58", "XX" -> ENVIRONMENT;
            default -> OTHER;
        };
    }

    public boolean isOneOf(ErrorCategory... categories) {
        return List.of(categories).contains(this);
    }
}
