package org.tarndb.planner.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.TarnException;

/** A session's access to catalog objects on behalf of SQL functions.  */
public interface SessionCatalog {
    /** Returns the newest catalog, including the changes of the session's transaction. */
    Catalog catalog();

    /**
     * Returns the catalog in which functions describe objects. A read-only transaction with a read snapshot uses that
     * snapshot, so that the definitions in a dump match its rows. Privileges always come from {@link #catalog}.
     */
    Catalog describedCatalog();

    /** Returns the objects of a catalog as {@code pg_catalog} presents them. */
    PgObjects describe(Catalog catalog);

    /** Returns a printer of stored SQL that uses some names. */
    Definitions definitions(PgNames names);

    /** Returns the script that reverses a migration, or the last committed one if the ID is null. */
    String undoScript(@Nullable Long migrationId, EvaluationContext context);

    /** Throws FEATURE_NOT_SUPPORTED unless the transaction has restored the definitions that a migration changed. */
    void verifyUndo(long migrationId, EvaluationContext context);

    /** Throws if some objects have been altered since a migration, or, until the commit, a later one writes its tables. */
    void startUndo(long migrationId, List<String> objects, EvaluationContext context);

    /** Throws, now or at the transaction's commit, if an undo cannot pair some rows of a table by their keys. */
    void checkUndoKeys(long migrationId, String table, String rows, EvaluationContext context);

    /** Returns the sorted keys that newer rows have taken since a migration, up to a stage's round or else now. */
    List<byte[]> reusedKeys(long migrationId, String table, EvaluationContext context);

    /** Returns the reason why text is not valid input for a type, or null if it is. Throws for an invalid type name. */
    @Nullable
    TarnException inputError(String text, String typeName, EvaluationContext context);
}
