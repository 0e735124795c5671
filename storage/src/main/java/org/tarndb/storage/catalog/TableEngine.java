package org.tarndb.storage.catalog;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The storage engine of a table and its indexes. */
public enum TableEngine {
    /** Keeps recent changes on the heap and the remaining data in files. */
    LSM,
    /** Keeps all data on the heap. */
    MEMORY;

    /** Returns the engine with a name, ignoring case, or null if there is none. */
    public static @Nullable TableEngine find(@Nullable String name) {
        return LSM.name().equalsIgnoreCase(name) ? LSM : MEMORY.name().equalsIgnoreCase(name) ? MEMORY : null;
    }

    /** Returns the name used in SQL. */
    public String sqlName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
