package org.tarndb.txn.statement;

import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.ddl.BlockingRequiredException;

/** The check that a stage can repair the updates that it makes to its target. */
public final class SandboxUpdateCheck {
    private SandboxUpdateCheck() {}

    /**
     * Throws {@link BlockingRequiredException} if an update cannot run online.
     *
     * @param isInPlace whether the row keeps its key and partition, where a repair looks for it
     */
    public static void check(
            RunningStatement statement, TableDef table, byte[] oldRow, byte[] newRow, boolean isInPlace) {
        if (!isInPlace) {
            throw new BlockingRequiredException("It changes the primary key or the partition of a row.");
        }
        for (ForeignKeyReference reference : statement.catalog().referencesTo(table.id())) {
            // Later stages would accept a key that has moved to another row.
            if (reference.key().onUpdate() == ReferentialAction.RESTRICT
                    && table.referencedColumns(reference.key()).stream()
                            .anyMatch(ordinal -> statement.values().get(table, oldRow, ordinal) != null
                                    && !table.layout().sameValueAcrossSchemas(oldRow, newRow, ordinal))) {
                throw new BlockingRequiredException("It changes a key that is referenced with ON UPDATE RESTRICT.");
            }
        }
    }
}
