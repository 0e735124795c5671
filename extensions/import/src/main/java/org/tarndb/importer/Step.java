package org.tarndb.importer;

import org.jspecify.annotations.Nullable;

/**
 * The creation of one object. If it fails, the object is reported and the import continues.
 *
 * @param sql the statement, or null if the object has no counterpart in Tarn
 * @param view the names of a translated view, whose rows must then be compared
 */
record Step(String object, @Nullable String sql, @Nullable View view) {
    record View(String sourceName, String name) {}

    Step(String object, @Nullable String sql) {
        this(object, sql, null);
    }

    static Step unsupported(String object) {
        return new Step(object, null);
    }
}
