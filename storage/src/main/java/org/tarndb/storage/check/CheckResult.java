package org.tarndb.storage.check;

/**
 * The result of checking a table's rows, an index or a foreign key.
 *
 * @param status {@link #OK}, or a description of the first problem
 * @param object the name of the checked object
 * @param entries the number of rows, index entries or references
 * @param detail the kind of object, followed by the number of problems if there are any
 */
public record CheckResult(String status, String object, long entries, String detail) {
    public static final String OK = "OK";

    public boolean isOk() {
        return status.equals(OK);
    }
}
