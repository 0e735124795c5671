package org.tarndb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lookup by ID from which {@link StoredSql} takes its names. A reference that is not found keeps its name. */
public interface NameSource {
    @Nullable
    SchemaObject object(long id);

    /** Returns the names of the schema with a {@link Catalog#schemaLiteral} address. There are two during a rename. */
    List<String> schemasAt(ObjectAddress literal);

    /** Returns the source for the SQL in a definition, which refers to its own object with the ID 0. */
    default NameSource within(SchemaObject owner) {
        NameSource others = this;
        return new NameSource() {
            @Override
            public @Nullable SchemaObject object(long id) {
                return id == 0 || id == owner.id() ? owner : others.object(id);
            }

            @Override
            public List<String> schemasAt(ObjectAddress literal) {
                return others.schemasAt(literal);
            }
        };
    }
}
