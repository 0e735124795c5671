package org.tarndb.planner.calcite;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.schema.Schema;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.AsOfVersion;
import org.tarndb.planner.calcite.schema.CatalogTable;
import org.tarndb.planner.calcite.schema.SnapshotRelation;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;

/** An adapter that exposes a catalog as a tree of Calcite schemas. Immutable. */
public final class CatalogSchema {
    /** The hidden schema that exposes tables as targets of UPDATE and DELETE. See {@link CatalogTable}. */
    private static final String TARGETS = "\u0000targets";
    /** The name prefix of the hidden schemas that expose historical versions. */
    private static final String AS_OF = "\u0000asof";

    /** The hidden schema that exposes the table snapshots of one statement, named by their list index. */
    private static final String SNAPSHOTS = "\u0000snapshots";

    private final Catalog catalog;
    private final CalciteSchema root;

    private final InformationSchema informationSchema;

    public CatalogSchema(Catalog catalog, InformationSchema informationSchema) {
        this(catalog, informationSchema, List.of(), List.of());
    }

    private CatalogSchema(
            Catalog catalog,
            InformationSchema informationSchema,
            List<AsOfVersion> versions,
            List<SnapshotRelation> snapshots) {
        this.catalog = catalog;
        this.informationSchema = informationSchema;
        Map<String, Schema> schemas = schemas(catalog, false, null);
        schemas.put(Catalog.INFORMATION_SCHEMA, new Tables(new LinkedHashMap<>(informationSchema.byName())));
        schemas.put(TARGETS, new Schemas(schemas(catalog, true, null)));
        for (int i = 0; i < versions.size(); i++) {
            schemas.put(AS_OF + i, historicalSchema(versions.get(i)));
        }
        Map<String, Table> published = new LinkedHashMap<>();
        for (int i = 0; i < snapshots.size(); i++) {
            published.put(Integer.toString(i), snapshots.get(i));
        }
        schemas.put(SNAPSHOTS, new Tables(published));
        this.root = CalciteSchema.createRootSchema(false, false, "", new Schemas(schemas));
    }

    private Schema historicalSchema(AsOfVersion version) {
        Map<String, Schema> schemas = schemas(version.view().catalog(), false, version);
        Map<String, Table> views = new LinkedHashMap<>();
        informationSchema.byName().forEach((name, table) -> views.put(name, table.asOf(version)));
        schemas.put(Catalog.INFORMATION_SCHEMA, new Tables(views));
        return new Schemas(schemas);
    }

    /**
     * Returns a schema that also contains historical versions under {@link #asOfPath} and table snapshots under
     * {@link #snapshotPath}.
     */
    public CatalogSchema with(List<AsOfVersion> versions, List<SnapshotRelation> snapshots) {
        return versions.isEmpty() && snapshots.isEmpty()
                ? this
                : new CatalogSchema(catalog, informationSchema, versions, snapshots);
    }

    /**
     * Returns the Calcite path of a table snapshot.
     *
     * @param index the snapshot's index in the list passed to {@link #with}
     */
    public static List<String> snapshotPath(int index) {
        return List.of(SNAPSHOTS, Integer.toString(index));
    }

    /** Returns whether a name is that of the hidden schema for table snapshots. */
    public static boolean isSnapshotSchema(String schema) {
        return schema.equals(SNAPSHOTS);
    }

    /**
     * Returns the Calcite path of a table in a historical version.
     *
     * @param index the version's index in the list passed to {@link #with}
     */
    public static List<String> asOfPath(int index, TableName table) {
        return List.of(AS_OF + index, table.schema(), table.name());
    }

    private static Map<String, Schema> schemas(Catalog catalog, boolean targets, @Nullable AsOfVersion asOf) {
        Map<String, Map<String, Table>> tables = new LinkedHashMap<>();
        catalog.schemas().forEach(schema -> tables.put(schema, new LinkedHashMap<>()));
        for (TableDef table : catalog.tables()) {
            tables.computeIfAbsent(table.name().schema(), schema -> new LinkedHashMap<>())
                    .put(table.name().name(), new CatalogTable(table, targets, asOf));
        }
        Map<String, Schema> schemas = new LinkedHashMap<>();
        tables.forEach((schema, content) -> schemas.put(schema, new Tables(content)));
        return schemas;
    }

    public Catalog catalog() {
        return catalog;
    }

    public CalciteSchema root() {
        return root;
    }

    /** Returns the Calcite path of a table as the target of UPDATE or DELETE. */
    public static List<String> targetPath(TableDef table) {
        return List.of(TARGETS, table.name().schema(), table.name().name());
    }

    private static final class Schemas extends AbstractSchema {
        private final Map<String, Schema> schemas;

        Schemas(Map<String, Schema> schemas) {
            this.schemas = schemas;
        }

        @Override
        protected Map<String, Schema> getSubSchemaMap() {
            return schemas;
        }
    }

    private static final class Tables extends AbstractSchema {
        private final Map<String, Table> tables;

        Tables(Map<String, Table> tables) {
            this.tables = tables;
        }

        @Override
        protected Map<String, Table> getTableMap() {
            return tables;
        }
    }
}
