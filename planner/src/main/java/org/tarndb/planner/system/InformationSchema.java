package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.optional;
import static org.tarndb.planner.system.ViewBuilder.view;
import static org.tarndb.storage.type.SqlType.BIGINT;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.catalog.TypeFacet;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.collect.LruCache;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.Database;

/**
 * The views of {@code information_schema}: a subset of ISO/IEC 9075-11, plus Tarn's index and monitoring views. The
 * catalog views describe the catalog version that the statement reads.
 */
public final class InformationSchema {
    private static final int CACHED_CATALOGS = 4;
    private static final StoredSql NO_QUERY = new StoredSql("");
    private static volatile PgObjects.@Nullable BuiltIns builtIns;

    private record Listed(ObjectName name, String type) {}

    /** A privilege of a user, or of {@link #PUBLIC}. */
    record Grant(
            String grantor,
            String grantee,
            String privilege,
            boolean grantable,
            @Nullable String column) {
        static final String PUBLIC = "PUBLIC";

        /** Returns the privileges on a column, given those on its table and on all of the table's columns. */
        static Stream<Grant> onColumn(List<Grant> grants, String name) {
            return grants.stream()
                    .filter(grant -> grant.column == null
                            ? Privilege.ON_COLUMNS.contains(Privilege.valueOf(grant.privilege))
                            : grant.column.equals(name))
                    .map(grant -> new Grant(grant.grantor, grant.grantee, grant.privilege, grant.grantable, name))
                    .distinct();
        }
    }

    private record Privileged(SchemaObject table, Grant grant) {}

    /** @param sequence the sequence of an identity column, or null */
    private record TableColumn(
            SchemaObject table,
            int ordinal,
            ColumnDef column,
            @Nullable SequenceDef sequence) {}

    private record Index(TableDef table, String name, IndexShape shape, boolean primary, IndexState state) {}

    /** @param part the key part, or null for an included column */
    private record IndexPart(
            Index index,
            int position,
            int ordinal,
            @Nullable IndexColumn part) {}

    private final Map<String, VirtualTable> tables = new LinkedHashMap<>();
    private final LruCache<Catalog, PgObjects> descriptions = new LruCache<>(CACHED_CATALOGS, catalog -> 1);

    /**
     * Creates the views.
     *
     * @param database the source for the monitoring views, or null to leave them empty
     */
    public InformationSchema(@Nullable Database database) {
        Stream.of(
                        List.of(schemata(), tables(), columns(), views(), sequences()),
                        List.of(
                                privileges(
                                                "table_privileges",
                                                (table, grants) ->
                                                        grants.stream().filter(grant -> grant.column() == null))
                                        .yesNo(
                                                "with_hierarchy",
                                                p -> p.grant.privilege().equals("SELECT")),
                                privileges(
                                                "column_privileges",
                                                (table, grants) -> table.columns().stream()
                                                        .flatMap(column -> Grant.onColumn(grants, column.name())))
                                        .column("column_name", p -> p.grant.column())),
                        UsageViews.all(),
                        DomainViews.all(),
                        RoutineViews.inInformationSchema(),
                        List.of(userDefinedTypes(), attributes()),
                        ConstraintViews.all(),
                        TriggerViews.standard(),
                        List.of(indexes(), indexColumns()),
                        new MonitoringViews(database).all())
                .flatMap(List::stream)
                .map(ViewBuilder::build)
                .forEach(view -> tables.put(view.name(), view));
        SystemRelation.all().stream()
                .filter(relation -> !relation.name().startsWith("pg_"))
                .forEach(relation -> tables.computeIfAbsent(relation.name(), ViewBuilder::empty));
        tables.replaceAll((name, view) -> SystemRelation.isRestricted(name) ? view.forAdministrators() : view);
    }

    /** Looks up a view of either system schema. The views of {@code pg_catalog} are created on first use. */
    public @Nullable VirtualTable find(ObjectName name) {
        VirtualTable view = tables.get(name.name());
        if (view == null && name.schema().equals(Catalog.PG_CATALOG)) {
            view = PgCatalog.VIEWS.get(name.name());
        }
        return view != null && view.qualifiedName().equals(name) ? view : null;
    }

    /** Returns the objects of a catalog, together with the system views, as {@code pg_catalog} presents them. */
    public PgObjects describe(Catalog catalog) {
        PgObjects objects = descriptions.get(catalog);
        if (objects == null) {
            objects = describeUncached(catalog);
            descriptions.put(catalog, objects);
        }
        return objects;
    }

    /** Like {@link #describe}, but does not cache the result. */
    public static PgObjects describeUncached(Catalog catalog) {
        return new PgObjects(catalog, InformationSchema::builtIns);
    }

    /** Returns the type of a whole row of a system view. */
    public static SqlType rowType(ObjectName view) {
        return Objects.requireNonNull(describeUncached(Catalog.empty()).type(view))
                .type();
    }

    private static PgObjects.BuiltIns builtIns() {
        PgObjects.BuiltIns result = builtIns;
        if (result == null) {
            Map<ObjectName, List<ColumnDef>> views = new LinkedHashMap<>();
            Stream.concat(PgCatalog.VIEWS.values().stream(), new InformationSchema(null).tables.values().stream())
                    .forEach(view -> views.put(view.qualifiedName(), columnsOf(view)));
            result = new PgObjects.BuiltIns(views);
            builtIns = result;
        }
        return result;
    }

    private static List<ColumnDef> columnsOf(VirtualTable view) {
        SystemRelation declared = SystemRelation.find(view.name());
        List<ColumnDef> columns = new ArrayList<>();
        view.columns()
                .forEach(column -> columns.add(new ColumnDef(
                                column.name(),
                                column.type(),
                                declared == null
                                        || declared.columns()
                                                .get(columns.size())
                                                .nullable(),
                                null)
                        .withDomain(column.domain())));
        return columns;
    }

    private static ViewBuilder<?> schemata() {
        return view(
                        "schemata",
                        scan -> Stream.concat(
                                Stream.of(Catalog.INFORMATION_SCHEMA, Catalog.PG_CATALOG),
                                scan.catalog().schemas().stream()
                                        .filter(scan.context().session().searchPath()::canAccess)))
                .catalogName("catalog_name", schema -> true)
                .text("schema_name", schema -> schema)
                .column(
                        "schema_owner",
                        (schema, scan) -> scan.catalog()
                                .access()
                                .nameOf(scan.catalog()
                                        .access()
                                        .acl(ObjectAddress.schema(schema))
                                        .owner()));
    }

    private static ViewBuilder<?> tables() {
        return view("tables", InformationSchema::listTables)
                .name("table", Listed::name)
                .text("table_type", Listed::type)
                .column(
                        "is_insertable_into varchar",
                        (listed, scan) -> isUpdatable(scan.catalog().object(listed.name), scan))
                .key(Key.NAME, "table_name");
    }

    /** Returns whether an object is a relation that the standard knows, which a materialized view is not. */
    private static boolean isListed(SchemaObject object) {
        return object.kind().isRelation() && object.kind() != ObjectKind.MATERIALIZED_VIEW;
    }

    private static String isUpdatable(@Nullable SchemaObject relation, ViewBuilder.Scan scan) {
        return ViewDef.isUpdatable(relation, scan.catalog()) ? "YES" : "NO";
    }

    /** Returns the selected system relations. Tools look for these to find out which catalogs they can read. */
    private static Stream<PgRelation> systemRelations(ViewBuilder.Scan scan) {
        return scan.selected()
                .relations()
                .filter(relation -> relation.name().schema().equals(Catalog.PG_CATALOG)
                        || relation.name().schema().equals(Catalog.INFORMATION_SCHEMA));
    }

    private static Stream<Listed> listTables(ViewBuilder.Scan scan) {
        return Stream.of(
                        scan.visible(TableDef.class)
                                .filter(InformationSchema::isListed)
                                .map(TableDef::name)
                                .map(name -> new Listed(name, name.isTemporary() ? "LOCAL TEMPORARY" : "BASE TABLE")),
                        scan.visible(ViewDef.class)
                                .map(view -> new Listed(
                                        view.name(), view.name().isTemporary() ? "LOCAL TEMPORARY" : "VIEW")),
                        systemRelations(scan)
                                .map(relation -> new Listed(
                                        relation.name(),
                                        relation.oid() < SystemRelation.FIRST_VIEW_OID ? "BASE TABLE" : "VIEW")))
                .flatMap(Function.identity());
    }

    private static ViewBuilder<?> views() {
        return view(
                        "views",
                        scan -> Stream.concat(
                                scan.visible(ViewDef.class),
                                systemRelations(scan)
                                        .filter(relation -> relation.kind() == 'v')
                                        .map(InformationSchema::asView)))
                .name("table", ViewDef::name)
                .column("view_definition", InformationSchema::definitionOf)
                .text("check_option", view -> view.checkOption().name())
                .column("is_updatable varchar", InformationSchema::isUpdatable)
                .column("is_insertable_into varchar", InformationSchema::isUpdatable)
                .yesNo("is_trigger_updatable", view -> view.hasInsteadOf(TriggerDef.Event.UPDATE))
                .yesNo("is_trigger_deletable", view -> view.hasInsteadOf(TriggerDef.Event.DELETE))
                .yesNo("is_trigger_insertable_into", view -> view.hasInsteadOf(TriggerDef.Event.INSERT))
                .key(Key.NAME, "table_name");
    }

    private static ViewBuilder<Privileged> privileges(
            String name, BiFunction<SchemaObject, List<Grant>, Stream<Grant>> selection) {
        return view(name, scan -> listPrivileges(scan, selection))
                .text("grantor", p -> p.grant.grantor())
                .text("grantee", p -> p.grant.grantee())
                .name("table", p -> p.table.name())
                .text("privilege_type", p -> p.grant.privilege())
                .yesNo("is_grantable", p -> p.grant.grantable())
                .key(Key.NAME, "table_name");
    }

    private static Stream<Privileged> listPrivileges(
            ViewBuilder.Scan scan, BiFunction<SchemaObject, List<Grant>, Stream<Grant>> selection) {
        String user = scan.context().session().user();
        List<String> users = List.of(user, Grant.PUBLIC);
        boolean all = scan.services().authorizer().isAdministrator();
        return scan.visible(SchemaObject.class)
                .filter(InformationSchema::isListed)
                .flatMap(table -> selection
                        .apply(table, grants(scan.catalog(), table))
                        .filter(grant -> all || users.contains(grant.grantor()) || users.contains(grant.grantee()))
                        .map(grant -> new Privileged(table, grant)));
    }

    /** Returns the privileges on a table or view and its columns. Omits MAINTAIN, as PostgreSQL's views do. */
    private static List<Grant> grants(Catalog catalog, SchemaObject object) {
        AccessControl access = catalog.access();
        List<Grant> grants = new ArrayList<>();
        for (ObjectAddress address :
                Lists.concat(List.of(ObjectAddress.of(object)), access.columnsWithAcl(object.id()))) {
            Acl acl = access.acl(address);
            acl.entries().stream()
                    .filter(entry -> object.kind().hasRows() && entry.privilege() != Privilege.MAINTAIN)
                    .forEach(entry -> grants.add(new Grant(
                            access.nameOf(entry.grantor()),
                            entry.grantee() == UserDef.PUBLIC_ID ? Grant.PUBLIC : access.nameOf(entry.grantee()),
                            entry.privilege().name(),
                            entry.grantable() || entry.grantee() == acl.owner(),
                            address.kind().isPart() ? catalog.nameOf(address) : null)));
        }
        return grants;
    }

    private static ViewBuilder<?> sequences() {
        return view("sequences", scan -> scan.visible(SequenceDef.class).filter(s -> !s.isIdentityIn(scan.catalog())))
                .name("sequence", SequenceDef::name)
                .text("data_type", s -> s.options().type().toString())
                .column(
                        "numeric_precision",
                        s -> TypeFacet.NUMERIC_PRECISION.of(s.options().type()))
                .text("start_value", s -> Long.toString(s.options().start()))
                .text("increment", s -> Long.toString(s.options().increment()))
                .text("maximum_value", s -> Long.toString(s.options().max()))
                .text("minimum_value", s -> Long.toString(s.options().min()))
                .yesNo("cycle_option", s -> s.options().cycle())
                .key(Key.NAME, "sequence_name");
    }

    private static ViewBuilder<?> columns() {
        ViewBuilder<TableColumn> view = view("columns", InformationSchema::listColumns)
                .name("table", c -> c.table.name())
                .text("column_name", c -> c.column.name())
                .column("ordinal_position int4", c -> c.table.columnNumber(c.ordinal))
                .column("dtd_identifier", c -> Integer.toString(c.table.columnNumber(c.ordinal)))
                .column(
                        "column_default",
                        (c, scan) -> c.column.isGenerated()
                                ? null
                                : scan.definitions().defaultOf(c.column, c.table))
                .yesNo("is_nullable", c -> c.column.isReportedNullable());
        addModifiers(view, TableColumn::column)
                .dataType((c, scan) -> dataType(c.column))
                .name("domain", c -> {
                    DomainDef domain = c.column.scalarDomain();
                    return domain == null ? null : domain.name();
                });
        return addUnderlyingType(view, "udt", TableColumn::column)
                .text("is_generated", c -> c.column.isGenerated() ? "ALWAYS" : "NEVER")
                .column(
                        "generation_expression",
                        (c, scan) -> c.column.isGenerated() ? scan.definitions().defaultOf(c.column, c.table) : null)
                .yesNo("is_identity", c -> c.column.isIdentity())
                .text("identity_generation", c -> switch (c.column.generation()) {
                    case IDENTITY_ALWAYS -> "ALWAYS";
                    case IDENTITY_BY_DEFAULT -> "BY DEFAULT";
                    default -> null;
                })
                .text("identity_start", identity(SequenceOptions::start))
                .text("identity_increment", identity(SequenceOptions::increment))
                .text("identity_maximum", identity(SequenceOptions::max))
                .text("identity_minimum", identity(SequenceOptions::min))
                .yesNo(
                        "identity_cycle",
                        c -> c.sequence != null && c.sequence.options().cycle())
                .column(
                        "is_updatable varchar",
                        (c, scan) -> ViewDef.tableColumn(c.table, c.ordinal, scan.catalog()) == null ? "NO" : "YES")
                .key(Key.NAME, "table_name");
    }

    /** Returns the selected system relations as read-only views, whose queries are never read. */
    static Stream<ViewDef> systemViews(ViewBuilder.Scan scan) {
        return systemRelations(scan).map(InformationSchema::asView);
    }

    private static @Nullable String definitionOf(ViewDef view, ViewBuilder.Scan scan) {
        if (!view.query().equals(NO_QUERY)) {
            return scan.owns(view) ? scan.definitions().query(view, false, 0) : null;
        }
        return scan.services().authorizer().isAdministrator()
                ? Objects.requireNonNull(scan.objects().relation(view.name())).query(scan.definitions(), false, 0)
                : null;
    }

    private static ViewDef asView(PgRelation relation) {
        return new ViewDef(0, relation.name(), relation.columns(), NO_QUERY);
    }

    private static Stream<TableColumn> listColumns(ViewBuilder.Scan scan) {
        Authorizer user = scan.services().authorizer();
        return listColumns(
                        Stream.concat(
                                scan.visible(SchemaObject.class).filter(InformationSchema::isListed),
                                systemViews(scan)),
                        scan)
                .filter(c -> c.table.id() == 0
                        || user.canSee(ObjectAddress.of(c.table))
                        || user.canSeeColumn(ObjectAddress.column(c.table, c.ordinal)));
    }

    /** Returns the composite types, which every user may use. */
    private static Stream<CompositeTypeDef> compositeTypes(ViewBuilder.Scan scan) {
        return scan.selected(CompositeTypeDef.class)
                .filter(type -> scan.context()
                        .session()
                        .searchPath()
                        .canAccess(type.name().schema()));
    }

    private static ViewBuilder<?> userDefinedTypes() {
        return view("user_defined_types", InformationSchema::compositeTypes)
                .name("user_defined_type", CompositeTypeDef::name)
                .key(Key.NAME, "user_defined_type_name");
    }

    private static ViewBuilder<?> attributes() {
        ViewBuilder<TableColumn> view = view("attributes", scan -> listColumns(compositeTypes(scan), scan))
                .name("udt", c -> c.table.name())
                .text("attribute_name", c -> c.column.name())
                .column("dtd_identifier", c -> Integer.toString(c.table.columnNumber(c.ordinal)))
                .column("ordinal_position int4", c -> c.table.columnNumber(c.ordinal))
                .yesNo("is_nullable", c -> c.column.isReportedNullable());
        // Unlike a column, an attribute has the type name of its domain rather than that of the base type.
        Function<TableColumn, ColumnDef> declared = c -> c.column.scalarDomain() == null
                ? c.column
                : c.column.withDomain(new DomainDef.Use(new DomainDef(0, c.table.name(), c.column, List.of()), false));
        addUnderlyingType(view, "attribute_udt", declared);
        return addModifiers(view, TableColumn::column)
                .dataType((c, scan) -> dataType(declared.apply(c)))
                .key(Key.NAME, "udt_name");
    }

    private static Stream<TableColumn> listColumns(Stream<? extends SchemaObject> objects, ViewBuilder.Scan scan) {
        return objects.flatMap(table -> {
            List<ColumnDef> columns = table.declaredColumns();
            return IntStream.range(0, columns.size()).mapToObj(i -> {
                ColumnDef column = columns.get(i);
                return new TableColumn(
                        table,
                        i,
                        column,
                        column.isIdentity() && scan.catalog().parentOf(table) == null
                                ? scan.catalog().sequenceOf(table, column.name())
                                : null);
            });
        });
    }

    private static ViewBuilder.Property<TableColumn> identity(ToLongFunction<SequenceOptions> option) {
        return c -> c.sequence == null ? null : Long.toString(option.applyAsLong(c.sequence.options()));
    }

    /** Adds the modifiers and the collation of a data type. */
    static <T> ViewBuilder<T> addModifiers(ViewBuilder<T> view, Function<T, ColumnDef> column) {
        Function<T, SqlType> type = column.andThen(found -> {
            DomainDef.Use domain = underlyingDomain(found);
            return domain == null || domain.array() ? found.type() : SqlType.UNKNOWN;
        });
        for (TypeFacet facet : TypeFacet.values()) {
            view.column(facet.name().toLowerCase(Locale.ROOT), optional(type, facet::of));
        }
        return view.name("collation", item -> {
            Collation collation = Collation.of(column.apply(item).type());
            return collation.isDefault() ? null : new ObjectName(collation.schema(), collation.name());
        });
    }

    static String dataType(ColumnDef column) {
        DomainDef.Use underlying = underlyingDomain(column);
        return (underlying != null && !underlying.array()) || column.type().compositeDef() != null
                ? "USER-DEFINED"
                : dataType(column.type());
    }

    static String dataType(SqlType type) {
        return switch (type.kind()) {
            case ARRAY ->
                type.equals(SystemType.ANYARRAY) ? type.toString() : type.kind().sqlName();
            case TEXT, BIGINT, SYSTEM, OID_ALIAS -> type.unconstrained().toString();
            default -> type.kind().sqlName();
        };
    }

    static <T> ViewBuilder<T> addUnderlyingType(ViewBuilder<T> view, String prefix, Function<T, ColumnDef> column) {
        return view.catalogName(prefix + "_catalog", item -> true)
                .column(
                        prefix + "_schema",
                        (item, scan) -> underlyingType(column.apply(item), scan).schema())
                .column(
                        prefix + "_name",
                        (item, scan) -> underlyingType(column.apply(item), scan).name());
    }

    /** The underlying type is the immediate base of a domain, which may be another domain. */
    private static DomainDef.@Nullable Use underlyingDomain(ColumnDef column) {
        DomainDef domain = column.scalarDomain();
        return domain == null ? column.domain() : domain.value().domain();
    }

    static ObjectName underlyingType(ColumnDef column, ViewBuilder.Scan scan) {
        DomainDef.Use domain = underlyingDomain(column);
        return Objects.requireNonNull(scan.objects().type(domain != null ? domain.oid() : TypeOids.of(column.type())))
                .name();
    }

    private static ViewBuilder<?> indexes() {
        return view("indexes", InformationSchema::listIndexes)
                .name("table", index -> index.table.name())
                .text("index_name", Index::name)
                .yesNo("is_unique", index -> index.shape.isKey())
                .yesNo("is_primary", Index::primary)
                .text("state", index -> index.state.name())
                .text(
                        "nulls_distinct",
                        index -> !index.shape.isKey() ? null : index.shape.nullsDistinct() ? "YES" : "NO")
                .text("filter_condition", index -> StoredSql.display(index.shape.predicate()))
                .key(Key.NAME, "table_name");
    }

    /** Returns the primary keys and the indexes, excluding the unnamed replacements that REINDEX ONLINE is building. */
    private static Stream<Index> listIndexes(ViewBuilder.Scan scan) {
        return scan.visible(TableDef.class).flatMap(table -> {
            List<IndexColumn> key = table.primaryKey().stream()
                    .map(ordinal -> new IndexColumn(ordinal, false, false))
                    .toList();
            return Stream.concat(
                    key.isEmpty()
                            ? Stream.empty()
                            : Stream.of(new Index(
                                    table, table.primaryKeyName(), new IndexShape(key, true), true, IndexState.ACTIVE)),
                    table.indexes().stream()
                            .filter(index -> !index.isReplacement())
                            .map(index -> new Index(
                                    table,
                                    index.name(),
                                    index.shape(),
                                    index.shape().primary(),
                                    index.state())));
        });
    }

    private static ViewBuilder<?> indexColumns() {
        return view("index_columns", scan -> listIndexes(scan).flatMap(InformationSchema::listParts))
                .name("table", p -> p.index.table.name())
                .text("index_name", p -> p.index.name)
                .text(
                        "column_name",
                        p -> p.ordinal == IndexColumn.EXPRESSION
                                ? null
                                : p.index.table.columns().get(p.ordinal).name())
                .column("ordinal_position int4", IndexPart::position)
                .text("ordering", optional(IndexPart::part, part -> part.descending() ? "DESC" : "ASC"))
                .text("null_ordering", optional(IndexPart::part, part -> part.nullsFirst() ? "FIRST" : "LAST"))
                .text("expression", optional(IndexPart::part, part -> StoredSql.display(part.expression())))
                .yesNo("is_included", p -> p.part == null)
                .key(Key.NAME, "table_name");
    }

    private static Stream<IndexPart> listParts(Index index) {
        List<IndexPart> parts = new ArrayList<>();
        index.shape
                .declaredColumns()
                .forEach(part -> parts.add(new IndexPart(index, parts.size() + 1, part.ordinal(), part)));
        index.shape.included().forEach(ordinal -> parts.add(new IndexPart(index, parts.size() + 1, ordinal, null)));
        return parts.stream();
    }
}
