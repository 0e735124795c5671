package org.tarndb.storage.catalog;

import org.tarndb.storage.format.Stored;

/**
 * A CHECK constraint. A row satisfies it unless the condition is FALSE (ISO/IEC 9075-2, subclause 4.17).
 *
 * @param name the constraint name, unique within the table
 * @param sql the condition as SQL text
 * @param validated false between ADD ... NOT VALID and VALIDATE CONSTRAINT; all rows satisfy the condition either way
 */
public record CheckDef(
        @Stored(1) String name,
        @Stored(2) String sql,
        @Stored(3) boolean validated) {
    /** Creates a validated constraint. */
    public CheckDef(String name, String sql) {
        this(name, sql, true);
    }
}
