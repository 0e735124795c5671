package org.tarndb.txn;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.schema.SchemaEditor;

/** Drops objects as the planner does, for tests that have no planner. */
public final class Drops {
    private Drops() {}

    public static void tables(SchemaEditor schema, List<TableDef> tables, boolean cascade) {
        tables.forEach(schema::lock);
        schema.drop(tables.stream().map(ObjectAddress::of).toList(), cascade);
    }

    public static void table(SchemaEditor schema, TableDef table) {
        tables(schema, List.of(table), false);
    }

    public static void schema(SchemaEditor schema, String name) {
        schema.drop(List.of(ObjectAddress.schema(name)), false);
    }

    public static void index(SchemaEditor schema, ObjectName name) {
        schema.drop(List.of(ObjectAddress.index(schema.indexes().lockToDrop(name, true))), false);
    }

    public static void constraint(SchemaEditor schema, TableDef table, String name, boolean cascade) {
        schema.lock(table);
        schema.drop(
                List.of(requireNonNull(schema.latestCatalog().findPart(table.id(), Namespace.CONSTRAINT, name))),
                cascade);
    }
}
