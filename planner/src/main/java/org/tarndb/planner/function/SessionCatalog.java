package org.tarndb.planner.function;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.version.SequencePosition;

/** A session's access to catalog objects on behalf of SQL functions. Names are SQL text, such as {@code app."T"}. */
public interface SessionCatalog {
    /** Returns the newest catalog, including the changes of the session's transaction. */
    Catalog catalog();

    /** Returns the schema-qualified name of a table, view, sequence or index, or null if there is none. */
    @Nullable
    TableName find(String name);

    /** Returns the SQL text of a name, with its schema if {@code qualified} or if the search path requires it. */
    String print(TableName name, boolean qualified);

    long nextValue(String sequence, Cancellation cancellation);

    /**
     * Returns the value that this session last obtained from a sequence. A null name selects the most recently used
     * sequence.
     */
    long currentValue(@Nullable String sequence);

    SequencePosition position(String sequence);

    void setPosition(String sequence, SequencePosition position, Cancellation cancellation);
}
