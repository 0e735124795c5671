package org.tarndb.storage.catalog;

import java.util.function.UnaryOperator;
import org.tarndb.storage.format.Stored;

/**
 * A CHECK constraint. A row satisfies it unless the condition is FALSE (ISO/IEC 9075-2, subclause 4.17).
 *
 * @param id the object ID, or 0 until the constraint is added
 * @param name the constraint name, unique within the table
 * @param validated false between ADD ... NOT VALID and VALIDATE CONSTRAINT; all rows satisfy the condition either way
 */
public record CheckDef(@Stored(4) long id, @Stored(1) String name, @Stored(2) StoredSql condition, @Stored(3) boolean validated) {
    /** Creates a validated constraint without an ID. */
    public CheckDef(String name, StoredSql condition) {
        this(0, name, condition, true);
    }

    public String sql() {
        return condition.text();
    }

    public CheckDef withId(long newId) {
        return new CheckDef(newId, name, condition, validated);
    }

    public CheckDef withName(String newName) {
        return new CheckDef(id, newName, condition, validated);
    }

    public CheckDef withValidated(boolean newValidated) {
        return new CheckDef(id, name, condition, newValidated);
    }

    public CheckDef rewrite(UnaryOperator<String> rewriter) {
        return new CheckDef(id, name, condition.rewrite(rewriter), validated);
    }
}
