package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Objects;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;

/**
 * A CHECK constraint. A row satisfies it unless the condition is FALSE (ISO/IEC 9075-2, subclause 4.17).
 *
 * @param id the object ID, or 0 until the constraint is added
 * @param name the constraint name, unique within the table
 * @param validated false if rows that are older than the constraint may violate it
 * @param notNull whether this is a table's NOT NULL constraint, whose condition has a column but no text. Once the
 *     constraint is validated, the column is not {@linkplain ColumnDef#nullable nullable}, which enforces it.
 */
public record CheckDef(
        @Stored(4) long id,
        @Stored(1) String name,
        @Stored(2) StoredSql condition,
        @Stored(3) boolean validated,
        @Stored(5) boolean notNull) {
    /** Creates a validated constraint without an ID. */
    public CheckDef(String name, StoredSql condition) {
        this(0, name, condition, true, false);
    }

    public String sql() {
        return condition.text();
    }

    public CheckDef withId(long newId) {
        return new CheckDef(newId, name, condition, validated, notNull);
    }

    public CheckDef withName(String newName) {
        return new CheckDef(id, newName, condition, validated, notNull);
    }

    public CheckDef withValidated(boolean newValidated) {
        return new CheckDef(id, name, condition, newValidated, notNull);
    }

    /** Returns a validated NOT NULL constraint without an ID. */
    public static CheckDef notNull(String name, TableDef table, int ordinal) {
        ObjectAddress column = ObjectAddress.of(ObjectKind.COLUMN, 0, table.columnNumber(ordinal));
        return new CheckDef(0, name, new StoredSql("", List.of(column), List.of()), true, true);
    }

    /** Returns whether this is a validated NOT NULL constraint, which needs no check of its own. */
    public boolean isEnforcedByColumn() {
        return notNull && validated;
    }

    /** Returns the ordinal of the column of a NOT NULL constraint. */
    public int column(TableDef table) {
        return table.ordinalOfNumber(condition.uses().get(0).part());
    }

    /** Returns the error for a change that requires this NOT NULL constraint to be validated. */
    public TarnException notValidatedError(TableDef table) {
        return new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE,
                        "incompatible NOT VALID constraint \"" + name + "\" on " + table.describe())
                .withHint("Validate it with ALTER TABLE ... VALIDATE CONSTRAINT.");
    }

    public CheckDef withCondition(StoredSql sql) {
        return new CheckDef(id, name, sql, validated, notNull);
    }

    CheckDef resolve(NameSource names) {
        StoredSql resolved = condition.resolve(names);
        return Objects.equals(resolved, condition) ? this : withCondition(resolved);
    }
}
