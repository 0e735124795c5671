package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Extension;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.type.TypeOids;

/** The views of {@code pg_catalog} that describe extensions. */
final class ExtensionViews {

    private ExtensionViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(
                view("pg_extension", scan -> installed(scan.catalog()))
                        .column(
                                "oid",
                                extension -> isRelocatable(extension.name().name())
                                        ? TypeOids.ofObject(extension.id())
                                        : PgObjects.PLPGSQL_EXTENSION.oid())
                        .column("extname", extension -> extension.name().name())
                        .column("extowner", (extension, scan) -> scan.ownerOid(extension))
                        .column("extnamespace", (extension, scan) -> scan.schemaOid(extension.name()))
                        .column(
                                "extrelocatable",
                                extension -> isRelocatable(extension.name().name()))
                        .column("extversion", ExtensionDef::version),
                available("pg_available_extensions")
                        .column("default_version", Extension::version)
                        .column("installed_version", ExtensionViews::installedVersion)
                        .column("comment", Extension::description),
                available("pg_available_extension_versions")
                        .column("version", Extension::version)
                        .column("installed", (e, scan) -> e.version().equals(installedVersion(e, scan)))
                        .column("trusted", Extension::isTrusted)
                        .column("relocatable", extension -> isRelocatable(extension.name()))
                        .column("schema", extension -> isRelocatable(extension.name()) ? null : Catalog.PG_CATALOG)
                        .column("requires", e -> e.requires().isEmpty() ? null : e.requires())
                        .column("comment", Extension::description));
    }

    private static boolean isRelocatable(String name) {
        return !name.equals(AvailableExtension.PLPGSQL);
    }

    private static Stream<ExtensionDef> installed(Catalog catalog) {
        ObjectName plpgsql = new ObjectName(Catalog.PG_CATALOG, AvailableExtension.PLPGSQL);
        return Stream.concat(
                Stream.of(new ExtensionDef(plpgsql, "1.0", List.of(), List.of())), catalog.extensions().stream());
    }

    private static ViewBuilder<Extension> available(String name) {
        return view(name, scan -> AvailableExtension.all().stream().map(AvailableExtension::provider))
                .column("name", Extension::name);
    }

    private static @Nullable String installedVersion(Extension extension, ViewBuilder.Scan scan) {
        return installed(scan.catalog())
                .filter(found -> found.name().name().equals(extension.name()))
                .map(ExtensionDef::version)
                .findFirst()
                .orElse(null);
    }
}
