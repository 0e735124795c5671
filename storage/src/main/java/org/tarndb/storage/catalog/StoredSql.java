package org.tarndb.storage.catalog;

import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.storage.format.Stored;

/**
 * The SQL text of an expression or query in the catalog, with schema-qualified object names.
 *
 * @param uses the objects and columns that the text refers to. A column of the table that contains the text has the
 *     ID 0, because CREATE TABLE binds expressions before the table has an ID.
 */
public record StoredSql(@Stored(1) String text, @Stored(2) List<ObjectAddress> uses) {
    public StoredSql {
        uses = uses.stream().distinct().toList();
    }

    /** Creates SQL that uses no object. */
    public StoredSql(String text) {
        this(text, List.of());
    }

    public boolean callsRoutines() {
        return uses.stream().anyMatch(used -> used.kind().isRoutine());
    }

    /** Returns a copy with rewritten text that refers to the same objects, for use after a rename. */
    public StoredSql rewrite(UnaryOperator<String> rewriter) {
        return new StoredSql(rewriter.apply(text), uses);
    }
}
