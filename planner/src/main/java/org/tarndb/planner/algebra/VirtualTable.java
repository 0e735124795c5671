package org.tarndb.planner.algebra;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.VirtualScan;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.type.SqlType;

/** A system view, whose rows are computed on each scan. */
public final class VirtualTable {
    /** A view column. All view columns are nullable. */
    public record Column(String name, SqlType type) {}

    private final String name;
    private final List<Column> columns;
    private final VirtualScan.Source source;
    private final @Nullable AsOfVersion asOf;

    public VirtualTable(String name, List<Column> columns, VirtualScan.Source source) {
        this(name, columns, source, null);
    }

    private VirtualTable(String name, List<Column> columns, VirtualScan.Source source, @Nullable AsOfVersion asOf) {
        this.name = name;
        this.columns = List.copyOf(columns);
        this.source = source;
        this.asOf = asOf;
    }

    /** Returns a copy of this view that describes the catalog of a historical version. */
    public VirtualTable asOf(AsOfVersion version) {
        return new VirtualTable(name, columns, source, version);
    }

    /** Returns a copy of this view that only administrators can read. */
    public VirtualTable forAdministrators() {
        return new VirtualTable(name, columns, context -> {
            context.session().services().authorizer().requireAdministrator("read view " + name);
            return source.rows(context);
        });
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

    /** Returns a scan of all columns. */
    public Plan scan(double estimatedRows) {
        Plan scan = new VirtualScan(
                qualifiedName().schema() + "." + name,
                columns.stream().map(Column::type).toList(),
                source,
                estimatedRows);
        return asOf == null ? scan : asOf.wrap(scan);
    }
}
