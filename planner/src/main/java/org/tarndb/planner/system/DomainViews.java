package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;

/** The views of {@code information_schema} that describe domains. */
final class DomainViews {
    private record Usage(SchemaObject table, ColumnDef column, DomainDef domain) {}

    private DomainViews() {}

    static List<VirtualTable> all() {
        return List.of(domains().build(), constraints().build(), columnUsage().build());
    }

    /** Returns the visible domains. Every user may use a domain. */
    static Stream<DomainDef> visible(ExecutionContext context) {
        return context.view().catalog().objects(DomainDef.class).stream()
                .filter(domain ->
                        context.session().searchPath().canAccess(domain.name().schema()));
    }

    /** Adds the catalog, schema and name of an object as three columns with a common prefix. */
    private static <T> ViewBuilder<T> withName(ViewBuilder<T> view, String prefix, Function<T, ObjectName> name) {
        return view.column(
                        prefix + "_catalog name",
                        (item, scan) -> scan.context().session().catalog())
                .column(prefix + "_schema name", item -> name.apply(item).schema())
                .column(prefix + "_name name", item -> name.apply(item).name());
    }

    private static ViewBuilder<?> domains() {
        ViewBuilder<DomainDef> view =
                withName(view("domains", scan -> visible(scan.context())), "domain", DomainDef::name);
        for (String column : List.of(
                "data_type text",
                "character_maximum_length int4",
                "numeric_precision int4",
                "numeric_precision_radix int4",
                "numeric_scale int4",
                "datetime_precision int4",
                "udt_schema name",
                "udt_name name")) {
            view.column(
                    column,
                    (domain, scan) -> InformationSchema.describeColumn(
                            scan.context(), domain.asTable(), column.split(" ", 2)[0]));
        }
        return view.column("domain_default text", domain -> PgExpressions.defaultOf(domain.value()));
    }

    private static ViewBuilder<?> constraints() {
        ViewBuilder<PgConstraint> view =
                view("domain_constraints", scan -> scan.objects().constraints().filter(PgConstraint::onDomain));
        withName(
                view,
                "constraint",
                constraint -> new ObjectName(constraint.table().name().schema(), constraint.name()));
        return withName(view, "domain", constraint -> constraint.table().name())
                .constants("is_deferrable text=NO, initially_deferred text=NO");
    }

    private static ViewBuilder<?> columnUsage() {
        ViewBuilder<Usage> view = view(
                "column_domain_usage",
                scan -> InformationSchema.objects(scan.context(), SchemaObject.class).stream()
                        .flatMap(table -> table.columns().stream()
                                .flatMap(column -> Stream.ofNullable(column.scalarDomain())
                                        .map(domain -> new Usage(table, column, domain)))));
        withName(view, "domain", usage -> usage.domain.name());
        return withName(view, "table", usage -> usage.table.name())
                .column("column_name name", usage -> usage.column.name());
    }
}
