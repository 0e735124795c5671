package org.tarndb.planner.algebra;

import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.VirtualScan;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A system view, whose rows are computed on each scan. A view with keys can find the rows for a key's value without
 * computing the others.
 *
 * <p>The estimates are constants that suit a large schema. A cached plan therefore stays good as the schema grows.
 */
public final class VirtualTable implements ScanRel.Source {
    private static final double MANY_ROWS = 1000;
    private static final double FEW_ROWS = 10;
    /** The other columns are mostly flags, kinds and schemas, which exclude few rows. */
    private static final double OTHER_VALUES = 2;

    /** A view column. All view columns are nullable. */
    public record Column(String name, SqlType type, DomainDef.@Nullable Use domain) {}

    private final String name;
    private final List<Column> columns;
    private final List<Integer> keys;
    private final boolean large;
    private final VirtualScan.Source source;
    private final @Nullable AsOfVersion asOf;
    private final boolean restricted;

    /** Creates a view. It is {@code large} if it grows with the number of tables. */
    public VirtualTable(
            String name, List<Column> columns, List<Integer> keys, boolean large, VirtualScan.Source source) {
        this(name, columns, keys, large, source, null, false);
    }

    private VirtualTable(
            String name,
            List<Column> columns,
            List<Integer> keys,
            boolean large,
            VirtualScan.Source source,
            @Nullable AsOfVersion asOf,
            boolean restricted) {
        this.name = name;
        this.columns = List.copyOf(columns);
        this.keys = List.copyOf(keys);
        this.large = large;
        this.source = source;
        this.asOf = asOf;
        this.restricted = restricted;
    }

    /** Returns a copy of this view that describes the catalog of a historical version. */
    public VirtualTable asOf(AsOfVersion version) {
        return new VirtualTable(name, columns, keys, large, source, version, restricted);
    }

    /** Returns a copy of this view that only administrators can read. See {@link #readThrough}. */
    public VirtualTable forAdministrators() {
        return new VirtualTable(name, columns, keys, large, source, asOf, true);
    }

    /**
     * Returns this view with its privilege check, if it needs one.
     *
     * @param outer the view whose owner reads this one, or null if the current user does
     */
    public VirtualTable readThrough(@Nullable SchemaObject outer) {
        if (!restricted) {
            return this;
        }
        VirtualScan.Source checked = (context, fields, keyField, keyValue) -> {
            Authorizer user = context.session().services().authorizer();
            if (outer != null
                    && !user.isAdministrator()
                    && !outer.equals(user.catalog().object(outer.id()))) {
                // A later owner is responsible only for the later query.
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, outer.describe() + " was altered concurrently");
            }
            (outer == null ? user : user.asOwnerOf(outer)).requireAdministrator("read view " + name);
            return source.rows(context, fields, keyField, keyValue);
        };
        return new VirtualTable(name, columns, keys, large, checked, asOf, false);
    }

    public String name() {
        return name;
    }

    /** Returns the name with its schema, which is {@code pg_catalog} for the names that start with {@code pg_}. */
    public ObjectName qualifiedName() {
        return new ObjectName(name.startsWith("pg_") ? Catalog.PG_CATALOG : Catalog.INFORMATION_SCHEMA, name);
    }

    public List<Column> columns() {
        return columns;
    }

    public List<SqlType> columnTypes() {
        return columns.stream().map(Column::type).toList();
    }

    /** Returns the positions of the key columns, the best one to search first. */
    public List<Integer> keys() {
        return keys;
    }

    public double estimatedRows() {
        return large ? MANY_ROWS : FEW_ROWS;
    }

    public double distinctValues(int field) {
        return keys.isEmpty() || keys.contains(field) ? estimatedRows() : OTHER_VALUES;
    }

    /** Returns a scan of the given fields, in all rows or in those that a search finds. */
    public Plan scan(List<Integer> fields, VirtualScan.@Nullable Search search, double estimatedRows) {
        Plan scan = new VirtualScan(
                qualifiedName().schema() + "." + name,
                fields.stream().map(field -> columns.get(field).name()).toList(),
                fields.stream().map(field -> columns.get(field).type()).toList(),
                source,
                fields,
                search,
                estimatedRows);
        return asOf == null ? scan : asOf.wrap(scan);
    }

    @Override
    public RelDataType rowType() {
        return TypeMapping.rowType(columnTypes());
    }
}
