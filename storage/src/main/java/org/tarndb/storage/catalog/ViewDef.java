package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.tarndb.storage.format.Stored;

/**
 * A view.
 *
 * @param sql the query, with schema-qualified object names; rewritten when an object that it uses is altered
 * @param dependencies the objects and columns that the query uses directly
 */
@Stored(2)
public record ViewDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) List<ColumnDef> columns,
        @Stored(4) String sql,
        @Stored(5) Set<ObjectAddress> dependencies)
        implements SchemaObject {
    public ViewDef {
        columns = List.copyOf(columns);
        dependencies = Collections.unmodifiableSet(new LinkedHashSet<>(dependencies));
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.VIEW;
    }

    public ViewDef withName(ObjectName newName) {
        return new ViewDef(id, newName, columns, sql, dependencies);
    }

    public ViewDef withColumns(List<ColumnDef> newColumns) {
        return new ViewDef(id, name, newColumns, sql, dependencies);
    }

    public ViewDef withQuery(String newSql, Set<ObjectAddress> newDependencies) {
        return new ViewDef(id, name, columns, newSql, newDependencies);
    }
}
