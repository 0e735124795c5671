package org.tarndb.planner.function;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.SequencePosition;

/** A session's access to catalog objects on behalf of SQL functions. Names are SQL text, such as {@code app."T"}. */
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

    /** Returns the reason why text is not valid input for a type, or null if it is. Throws for an invalid type name. */
    @Nullable
    TarnException inputError(String text, String typeName, EvaluationContext context);

    long nextValue(String sequence, Cancellation cancellation);

    /** Advances the sequence of an identity column, which needs no privilege. */
    long nextIdentity(String sequence, Cancellation cancellation);

    /**
     * Returns the value that this session last obtained from a sequence. A null name selects the most recently used
     * sequence.
     */
    long currentValue(@Nullable String sequence);

    /** Returns the last value of a sequence, or null if it is unused, has been dropped, or the user may not read it. */
    default @Nullable Long lastValue(long sequenceId) {
        SequencePosition position = readablePosition(sequenceId, Privilege.SELECT, Privilege.USAGE);
        return position != null && position.called() ? position.value() : null;
    }

    /** Returns the position of a sequence, or null unless it exists and the user has one of some privileges on it. */
    @Nullable
    SequencePosition readablePosition(long sequenceId, Privilege... alternatives);

    SequencePosition position(String sequence);

    void setPosition(String sequence, SequencePosition position, Cancellation cancellation);
}
