package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.stream.Stream;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The views of {@code information_schema} that describe domains. */
final class DomainViews {
    private record Usage(SchemaObject table, ColumnDef column, DomainDef domain) {}

    private DomainViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(domains(), constraints(), columnUsage());
    }

    /** Returns the visible domains. Every user may use a domain. */
    static Stream<DomainDef> visible(ViewBuilder.Scan scan) {
        return Stream.concat(SystemDomains.ALL.stream(), scan.selected(DomainDef.class))
                .filter(domain -> scan.context()
                        .session()
                        .searchPath()
                        .canAccess(domain.name().schema()));
    }

    private static ViewBuilder<?> domains() {
        ViewBuilder<DomainDef> view = view("domains", DomainViews::visible).name("domain", DomainDef::name);
        InformationSchema.addModifiers(view, DomainViews::column).dataType(DomainViews::dataType);
        return InformationSchema.addUnderlyingType(view, "udt", DomainViews::column)
                .column("domain_default", (domain, scan) -> scan.definitions().defaultOf(domain.value(), null))
                .key(Key.NAME, "domain_name");
    }

    /** Unlike a column, a domain over an array is not described as ARRAY. */
    private static String dataType(DomainDef domain, ViewBuilder.Scan scan) {
        SqlType type = domain.value().type();
        if (type.kind() != TypeKind.ARRAY) {
            return InformationSchema.dataType(column(domain));
        }
        return InformationSchema.underlyingType(column(domain), scan).schema().equals(Catalog.PG_CATALOG)
                ? InformationSchema.dataType(type.baseType()) + "[]"
                : "USER-DEFINED";
    }

    /** Returns a column of the domain, which the standard describes by the domain's immediate base type. */
    private static ColumnDef column(DomainDef domain) {
        return domain.value().withDomain(new DomainDef.Use(domain, false));
    }

    private static ViewBuilder<?> constraints() {
        return view("domain_constraints", scan -> scan.selected().constraints().filter(PgConstraint::onDomain))
                .name("constraint", c -> new ObjectName(c.table().name().schema(), c.name()))
                .name("domain", c -> c.table().name())
                .key(Key.NAME, "domain_name", "constraint_name");
    }

    private static ViewBuilder<?> columnUsage() {
        return view(
                        "column_domain_usage",
                        scan -> Stream.concat(
                                        scan.visible(SchemaObject.class)
                                                .filter(object -> object.kind().isRelation()),
                                        InformationSchema.systemViews(scan))
                                .flatMap(table -> table.columns().stream()
                                        .flatMap(column -> Stream.ofNullable(column.scalarDomain())
                                                .map(domain -> new Usage(table, column, domain)))))
                .name("domain", usage -> usage.domain.name())
                .name("table", usage -> usage.table.name())
                .text("column_name", usage -> usage.column.name())
                .key(Key.NAME, "table_name");
    }
}
