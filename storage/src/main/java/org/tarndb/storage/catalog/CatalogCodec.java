package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;

/** Serialization of a catalog for checkpoints, backups and replicas. See docs/internals/file-format.md. */
public final class CatalogCodec {
    private static final int VERSION = 8;

    record StoredCatalog(
            @Stored(1) long lastObjectId,
            @Stored(2) List<String> schemas,
            @Stored(3) List<SchemaObject> objects,
            @Stored(4) SortedMap<String, String> properties,
            @Stored(5) List<PublicationDef> publications,
            @Stored(6) Map<ObjectAddress, String> comments,
            @Stored(7) AccessControl access,
            @Stored(8) List<Long> schemaIds,
            @Stored(9) Map<Long, List<String>> arrayNames,
            @Stored(10) List<TableDef> shadows,
            @Stored(value = 102, nullable = true) @Nullable ChangeStreams streams,
            @Stored(104) long historyId,
            @Stored(105) List<RestorePoint.StoredPoint> restorePoints)
            implements Supplier<Catalog> {
        StoredCatalog(Catalog catalog) {
            this(
                    catalog.lastObjectId(),
                    List.copyOf(catalog.schemas()),
                    List.copyOf(catalog.objects()),
                    catalog.properties(),
                    List.copyOf(catalog.publications().values()),
                    catalog.comments(),
                    catalog.access(),
                    catalog.schemas().stream().map(catalog::schemaId).toList(),
                    catalog.irregularArrayNames(),
                    catalog.shadows(),
                    catalog.streams().equals(ChangeStreams.NONE) ? null : catalog.streams(),
                    catalog.historyId(),
                    RestorePoint.encode(catalog));
        }

        @Override
        public Catalog get() {
            TreeMap<String, Long> ids = new TreeMap<>();
            for (int i = 0; i < schemas.size(); i++) {
                ids.put(schemas.get(i), i < schemaIds.size() ? schemaIds.get(i) : 0);
            }
            SortedMap<String, PublicationDef> byName = new TreeMap<>();
            publications.forEach(publication -> byName.put(publication.name(), publication));
            ObjectGraph graph = ObjectGraph.of(objects, arrayNames);
            for (TableDef shadow : shadows) {
                graph = graph.withShadow(shadow);
            }
            Catalog catalog = new Catalog(
                    ids,
                    graph,
                    lastObjectId,
                    new TreeMap<>(properties),
                    byName,
                    AddressMap.of(comments),
                    access,
                    Objects.requireNonNullElse(streams, ChangeStreams.NONE));
            catalog.extensions().forEach(ExtensionDef::requireProvider);
            return catalog.withMigrations(historyId, RestorePoint.decode(restorePoints, catalog));
        }
    }

    private CatalogCodec() {}

    public static byte[] encode(Catalog catalog) {
        ByteWriter writer = new ByteWriter().putByte(VERSION);
        RecordCodec.write(writer, Catalog.class, catalog);
        return writer.toBytes();
    }

    /** Decodes a catalog. {@code source} describes the data in error messages. */
    public static Catalog decode(byte[] bytes, String source) {
        ByteReader reader = new ByteReader(bytes, source);
        reader.requireVersion(VERSION);
        Catalog catalog = RecordCodec.read(reader, Catalog.class);
        reader.requireEnd();
        return catalog;
    }
}
