package org.tarndb.storage.catalog;

import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.storage.format.Stored;

/**
 * A view.
 *
 * @param query the query, which is rewritten when an object that it uses is altered
 */
@Stored(2)
public record ViewDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) List<ColumnDef> columns,
        @Stored(4) StoredSql query) implements SchemaObject {
    public ViewDef {
        columns = List.copyOf(columns);
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.VIEW;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        outline.depend(ObjectAddress.of(this), Dependency.Type.NORMAL, query.uses());
    }

    @Override
    public ViewDef withTypes(UnaryOperator<ColumnDef> replacement) {
        List<ColumnDef> changed = ColumnDef.withTypes(columns, replacement);
        return changed == null ? this : withColumns(changed);
    }

    public String sql() {
        return query.text();
    }

    @Override
    public ViewDef withName(ObjectName newName) {
        return new ViewDef(id, newName, columns, query);
    }

    public ViewDef withColumns(List<ColumnDef> newColumns) {
        return new ViewDef(id, name, newColumns, query);
    }

    /** Returns a copy with other text for the same query. */
    public ViewDef withSql(String sql) {
        return new ViewDef(id, name, columns, new StoredSql(sql, query.uses()));
    }
}
