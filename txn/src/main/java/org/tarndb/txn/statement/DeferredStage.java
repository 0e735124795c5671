package org.tarndb.txn.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.CatalogChange;

/** A step of a migration whose result stays private until the cut-over. */
public interface DeferredStage {
    /** Returns the ID of the table that the stage writes, or {@link CatalogChange#NO_TABLE} if it only checks rows. */
    long tableId();

    /** Returns that table after the stage, or null. It is current only while the migration holds its locks. */
    @Nullable
    TableVersion result();

    /** Returns whether an object existed at the stage's statement, so that a repair may use it. */
    boolean sees(long objectId);
}
