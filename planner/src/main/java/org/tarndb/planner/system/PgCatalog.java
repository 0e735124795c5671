package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.catalog.PgStatistics;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.function.SessionServices.SettingInfo;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.planner.function.builtin.PgFunctions;
import org.tarndb.planner.function.search.Configuration;
import org.tarndb.planner.function.search.Dictionary;
import org.tarndb.planner.function.search.TextParser;
import org.tarndb.planner.function.search.TokenType;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.Membership;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.StatisticsDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.Database;

/** The views of {@code pg_catalog}. This class defines those that describe the database as a whole. */
final class PgCatalog {
    private static final long PG_DATABASE_OID = 1262;

    static final Map<String, VirtualTable> VIEWS = new TreeMap<>();

    static {
        Stream.of(
                        List.of(
                                namespaces(),
                                database(),
                                collations(),
                                extendedStatistics(),
                                databaseSettings(),
                                memberships(),
                                roles("pg_roles"),
                                roles("pg_authid").column("rolpassword", UserDef::verifier),
                                timeZones(),
                                timeZoneAbbreviations(),
                                sharedDependencies(),
                                defaultPrivileges(),
                                accessMethods(),
                                settings(),
                                descriptions(),
                                sharedDescriptions(),
                                TriggerViews.pgTrigger(),
                                policies()),
                        OperatorViews.all(),
                        SessionViews.all(),
                        ReplicationViews.inPgCatalog(),
                        StatisticsViews.all(),
                        textSearchViews(),
                        PgRelationViews.all(),
                        PgConstraintViews.all(),
                        RoutineViews.inPgCatalog(),
                        ExtensionViews.all(),
                        PgTypeViews.all())
                .flatMap(List::stream)
                .map(ViewBuilder::build)
                .forEach(view -> VIEWS.put(view.name(), view));
        SystemRelation.all().stream()
                .filter(relation -> relation.name().startsWith("pg_")
                        && !relation.name().equals("pg_stat_activity")
                        && !relation.name().equals("pg_stat_progress_create_index"))
                .forEach(relation -> VIEWS.computeIfAbsent(relation.name(), ViewBuilder::empty));
        VIEWS.replaceAll((name, view) -> SystemRelation.isRestricted(name) ? view.forAdministrators() : view);
    }

    private PgCatalog() {}

    private static ViewBuilder<?> namespaces() {
        return view(
                        "pg_namespace",
                        scan -> scan.objects().schemas().keySet().stream().map(ObjectAddress::schema))
                .column("oid", (schema, scan) -> scan.objects().schemas().get(schema.name()))
                .column("nspname", ObjectAddress::name)
                .column(
                        "nspowner",
                        (schema, scan) -> PgObjects.userOid(
                                scan.objects().catalog().access().acl(schema).owner()))
                .column(
                        "nspacl",
                        (schema, scan) -> Catalog.isSystemSchema(schema.name())
                                ? scan.objects().systemAclItems("UC", "U")
                                : scan.objects().aclItems(schema));
    }

    private static ViewBuilder<?> defaultPrivileges() {
        return view("pg_default_acl", scan -> scan.catalog().access().defaultPrivileges().stream())
                .column(
                        "oid",
                        (scope, scan) -> Objects.requireNonNull(scan.objects().locate(scope.address()))
                                .oid())
                .column("defaclrole", scope -> PgObjects.userOid(scope.role()))
                .column(
                        "defaclnamespace",
                        (scope, scan) -> scan.objects().schemas().getOrDefault(scope.schema(), 0L))
                .column(
                        "defaclobjtype",
                        scope -> scope.kind().isRelation()
                                ? scope.kind().relkind()
                                : scope.kind().isRoutine() ? 'f' : 'n')
                .column("defaclacl", (scope, scan) -> scan.objects().aclItems(scope.address()));
    }

    private static ViewBuilder<?> policies() {
        record Row(TableDef table, PolicyDef policy) {
            @Nullable
            String tree(@Nullable StoredSql sql, ViewBuilder.Scan scan) {
                return sql == null
                        ? null
                        : PgExpressions.policy(
                                table, sql.resolve(scan.catalog()).text());
            }
        }
        return view(
                        "pg_policy",
                        scan -> scan.selected(TableDef.class)
                                .flatMap(table -> RowSecurity.of(table).policies().stream()
                                        .map(policy -> new Row(table, policy))))
                .column("oid", row -> TypeOids.ofObject(row.policy.id()))
                .column("polname", row -> row.policy.name())
                .column("polrelid", row -> TypeOids.ofObject(row.table.id()))
                .column("polcmd", row -> "*rawd".charAt(row.policy.command().ordinal()))
                .column("polpermissive", row -> row.policy.permissive())
                .column(
                        "polroles",
                        row -> row.policy.roles().stream()
                                .map(role -> role == UserDef.PUBLIC_ID ? 0 : PgObjects.userOid(role))
                                .toList())
                .column("polqual", (row, scan) -> row.tree(row.policy.using(), scan))
                .column("polwithcheck", (row, scan) -> row.tree(row.policy.check(), scan))
                .key(Key.OID, "oid")
                .key(Key.REFERENCED_OID, "polrelid");
    }

    private static ViewBuilder<?> database() {
        return view("pg_database", PgCatalog::databases)
                .column("oid", DatabaseDef::oid)
                .column("datname", DatabaseDef::name)
                .column("datdba", database -> PgObjects.userOid(database.acl().owner()))
                .column("datistemplate", DatabaseDef::isTemplate)
                .column("datallowconn", DatabaseDef::allowsConnections)
                .column("datcollate", database -> database.locales().getOrDefault("lc_collate", "C"))
                .column("datctype", database -> database.locales().getOrDefault("lc_ctype", "C"))
                .column(
                        "datlocprovider",
                        (database, scan) -> collationOf(database, scan).isIcu() ? 'i' : 'b')
                .column(
                        "datlocale",
                        (database, scan) -> collationOf(database, scan).hasLocale()
                                ? collationOf(database, scan).locale()
                                : "C.UTF-8")
                .column(
                        "datcollversion",
                        (database, scan) -> collationOf(database, scan).reportedVersion())
                .column("datconnlimit", DatabaseDef::connectionLimit)
                .column("datacl", (database, scan) -> scan.objects().aclItems(database.address()));
    }

    private static Collation collationOf(DatabaseDef database, ViewBuilder.Scan scan) {
        Catalog catalog = catalogOf(database, scan);
        return catalog == null ? Collation.DEFAULT : catalog.collation();
    }

    private static @Nullable Catalog catalogOf(DatabaseDef database, ViewBuilder.Scan scan) {
        if (database.oid() == scan.catalog().access().database().oid()) {
            return scan.catalog();
        }
        Database open = scan.services().openDatabases().get(database.oid());
        return open == null ? null : open.confirmedVersion().catalog();
    }

    private static ViewBuilder<?> collations() {
        ViewBuilder.Property<Collation> libraryLocale = c -> c.provider().equals("c") ? c.locale() : null;
        return view("pg_collation", scan -> scan.objects().collations())
                .column("oid", Collation::oid)
                .column("collname", Collation::name)
                .column("collnamespace", (c, scan) -> scan.objects().schemas().get(c.schema()))
                .column("collowner", (c, scan) -> scan.ownerOid(c.isUserDefined() ? new CollationDef(c) : null))
                .column("collprovider", Collation::provider)
                .column("collisdeterministic", Collation::isDeterministic)
                .column(
                        "collencoding",
                        c -> c.isIcu()
                                        || c.isDefault()
                                        || (c.isAscii() && c.provider().equals("c"))
                                ? -1
                                : 6)
                .column("collcollate", libraryLocale)
                .column("collctype", libraryLocale)
                .column("colllocale", c -> c.isIcu() || c.provider().equals("b") ? c.locale() : null)
                .column("collicurules", c -> c.rules().isEmpty() ? null : c.rules())
                .column("collversion", Collation::reportedVersion);
    }

    private static ViewBuilder<?> extendedStatistics() {
        return view("pg_statistic_ext", scan -> scan.catalog().objects(StatisticsDef.class).stream())
                .column("oid", s -> TypeOids.ofObject(s.id()))
                .column("stxrelid", s -> TypeOids.ofObject(s.tableId()))
                .column("stxname", s -> s.name().name())
                .column("stxnamespace", (s, scan) -> scan.schemaOid(s.name()))
                .column("stxowner", (s, scan) -> scan.ownerOid(s))
                .column(
                        "stxkeys",
                        s -> s.columnNumbers().stream().map(Integer::longValue).toList())
                .column("stxkind", (s, scan) -> new PgStatistics(s, scan.catalog()).kindCodes())
                .column(
                        "stxexprs",
                        (s, scan) -> PgExpressions.tree(s.table(scan.catalog()), s.expressionTexts(scan.catalog())));
    }

    static Stream<DatabaseDef> databases(ViewBuilder.Scan scan) {
        return scan.objects().catalog().access().shared().databases().values().stream();
    }

    private static ViewBuilder<?> databaseSettings() {
        record Row(long database, long role, Map<String, String> settings) {}
        return view(
                        "pg_db_role_setting",
                        scan -> Stream.concat(
                                        databases(scan)
                                                .map(database -> new Row(database.oid(), 0, database.settings())),
                                        users(scan)
                                                .filter(user -> !user.settings().isEmpty())
                                                .flatMap(user -> Stream.concat(
                                                                Stream.of(0L),
                                                                databases(scan).map(DatabaseDef::oid))
                                                        .map(oid -> new Row(
                                                                oid,
                                                                PgObjects.userOid(user.id()),
                                                                user.settingsIn(oid)))))
                                .filter(row -> !row.settings.isEmpty()))
                .column("setdatabase", Row::database)
                .column("setrole", Row::role)
                .column("setconfig", row -> PgRoutines.config(row.settings));
    }

    private static Stream<UserDef> users(ViewBuilder.Scan scan) {
        return scan.objects().catalog().access().users().stream();
    }

    private static ViewBuilder<?> sharedDescriptions() {
        return view("pg_shdescription", scan -> scan.objects().sharedDescriptions())
                .column("objoid", d -> d.location().oid())
                .column("classoid", d -> d.location().classOid())
                .column("description", PgObjects.Description::text);
    }

    private static ViewBuilder<?> memberships() {
        return view(
                        "pg_auth_members",
                        scan -> Stream.concat(
                                PredefinedRole.MEMBERSHIPS.stream(),
                                scan.objects().catalog().access().shared().memberships().stream()))
                .column(
                        "oid",
                        grant -> Integer.toUnsignedLong(
                                List.of(grant.role() << 20, grant.member() << 10, grant.grantor())
                                        .hashCode()))
                .column("roleid", grant -> PgObjects.userOid(grant.role()))
                .column("member", grant -> PgObjects.userOid(grant.member()))
                .column("grantor", grant -> PgObjects.userOid(grant.grantor()))
                .column("admin_option", Membership::admin)
                .column("inherit_option", Membership::inherit)
                .column("set_option", Membership::set);
    }

    private static ViewBuilder<UserDef> roles(String name) {
        return view(name, scan -> scan.objects().roles())
                .column("rolname", UserDef::name)
                .column("rolsuper", UserDef::administrator)
                .column("rolinherit", user -> !user.noInherit())
                .column("rolcreaterole", UserDef::createsRoles)
                .column("rolcreatedb", UserDef::createsDatabases)
                .column("rolcanlogin", UserDef::canLogIn)
                .column("rolreplication", user -> user.replicates() || user.isBuiltIn())
                .column("rolbypassrls", user -> user.bypassesRowSecurity() || user.isBuiltIn())
                .column("rolconfig", user -> PgRoutines.config(user.settingsIn(0)))
                .column("oid", user -> PgObjects.userOid(user.id()));
    }

    /** Lists the owners and grantees of the databases and of their objects, except for built-in roles. */
    private static ViewBuilder<?> sharedDependencies() {
        return view(
                        "pg_shdepend",
                        scan -> scan.catalog().access().shared().databases().values().stream()
                                .flatMap(database -> roleUses(database, scan)))
                .column("dbid", RoleUse::database)
                .column("classid", use -> use.location.classOid())
                .column("objid", use -> use.location.oid())
                .column("objsubid", use -> use.location.column())
                .column("refobjid", use -> PgObjects.userOid(use.user))
                .column("deptype", RoleUse::type);
    }

    private record RoleUse(long database, PgObjects.Location location, long user, char type) {}

    /** Returns the uses of roles in one database. The current database also supplies those of the shared objects. */
    private static Stream<RoleUse> roleUses(DatabaseDef database, ViewBuilder.Scan scan) {
        boolean current = database.oid() == scan.catalog().access().database().oid();
        Catalog catalog = catalogOf(database, scan);
        if (catalog == null) {
            return Stream.empty();
        }
        AccessControl access = catalog.access();
        PgObjects objects = InformationSchema.describeUncached(catalog);
        Stream.Builder<RoleUse> uses = Stream.builder();
        for (UserDef user : scan.catalog().access().users()) {
            for (ObjectAddress object : user.isBuiltIn() ? List.<ObjectAddress>of() : access.dependentsOf(user.id())) {
                boolean shared = object.kind() == ObjectKind.DATABASE;
                PgObjects.Location location = shared && current
                        ? new PgObjects.Location(
                                PG_DATABASE_OID,
                                Objects.requireNonNull(access.database(object)).oid(),
                                0)
                        : objects.locate(object);
                boolean owns = access.acl(object).owner() == user.id();
                if (location != null && !(owns && object.kind().isPart())) {
                    uses.add(new RoleUse(
                            shared ? 0 : database.oid(),
                            location,
                            user.id(),
                            owns ? 'o' : object.kind() == ObjectKind.POLICY ? 'r' : 'a'));
                }
            }
        }
        return uses.build();
    }

    private static ViewBuilder<?> timeZoneAbbreviations() {
        return view(
                        "pg_timezone_abbrevs",
                        scan -> TimeZones.abbreviations(scan.context().session().zone()).entrySet().stream())
                .column("abbrev", entry -> entry.getKey().toUpperCase(Locale.ROOT))
                .column(
                        "utc_offset",
                        (entry, scan) -> offset(scan.context().statementTime().atZone(entry.getValue())))
                .column("is_dst", entry -> entry.getKey().matches(".*dt|bst|[cem]es[tz]|wetdst"));
    }

    private static Interval offset(ZonedDateTime time) {
        return new Interval(0, 0, TimeUnit.SECONDS.toMicros(time.getOffset().getTotalSeconds()));
    }

    private static ViewBuilder<?> timeZones() {
        return view(
                        "pg_timezone_names",
                        scan -> ZoneId.getAvailableZoneIds().stream()
                                .sorted()
                                .map(name -> scan.context().statementTime().atZone(ZoneId.of(name))))
                .column("name", time -> time.getZone().getId())
                .column("abbrev", PgCatalog::abbreviation)
                .column("utc_offset", PgCatalog::offset)
                .column("is_dst", PgCatalog::isSummer);
    }

    private static boolean isSummer(ZonedDateTime time) {
        return time.getZone().getRules().isDaylightSavings(time.toInstant());
    }

    /** Returns the offset if the abbreviation is unknown, so that one zone does not make the whole view fail. */
    private static String abbreviation(ZonedDateTime time) {
        try {
            return TimeZones.abbreviation(time);
        } catch (TarnException e) {
            return DateTimeFormatter.ofPattern("x", Locale.ROOT).format(time);
        }
    }

    private static ViewBuilder<?> settings() {
        return view("pg_settings", scan -> scan.services().settings().stream())
                .column("name", SettingInfo::name)
                .column("setting", SettingInfo::value)
                .column("unit", SettingInfo::unit)
                .column("category", SettingInfo::category)
                .column("short_desc", SettingInfo::description)
                .column("extra_desc", SettingInfo::remark)
                .column("context", SettingInfo::context)
                .column("vartype", SettingInfo::type)
                .column("source", SettingInfo::source)
                .column("min_val", SettingInfo::min)
                .column("max_val", SettingInfo::max)
                .column("enumvals", SettingInfo::choices)
                .column("boot_val", SettingInfo::bootValue)
                .column("reset_val", SettingInfo::resetValue);
    }

    private static ViewBuilder<?> descriptions() {
        return view("pg_description", scan -> Stream.concat(scan.selected().descriptions(), largeObjectComments(scan)))
                .column("objoid", d -> d.location().oid())
                .column("classoid", d -> d.location().classOid())
                .column("objsubid", d -> d.location().column())
                .column("description", PgObjects.Description::text)
                .key(Key.OID, "objoid");
    }

    private static Stream<PgObjects.Description> largeObjectComments(ViewBuilder.Scan scan) {
        return LargeObjectTables.existIn(scan.catalog())
                ? scan
                        .services()
                        .largeObjects()
                        .comments(scan.context().view(), scan.selected().oid())
                        .stream()
                : Stream.empty();
    }

    private static ViewBuilder<?> accessMethods() {
        return view(
                        "pg_am",
                        scan -> Stream.concat(
                                Stream.of(PgRelationViews.HEAP),
                                OperatorClasses.methods(scan.catalog())
                                        .map(method -> new NamedOid(method.oid(), method.sqlName()))))
                .column("oid", NamedOid::oid)
                .column("amname", NamedOid::name)
                .column("amtype", method -> method.equals(PgRelationViews.HEAP) ? 't' : 'i')
                .column(
                        "amhandler",
                        method -> PgFunctions.support(method.name()
                                        .replace("heap", "heap_tableam_")
                                        .replace("btree", "bt")
                                        .replace("spgist", "spg")
                                + "handler"));
    }

    private static List<ViewBuilder<?>> textSearchViews() {
        record Mapping(
                NamedOid configuration,
                TokenType type,
                @Nullable Dictionary dictionary) {}
        return List.of(
                named("pg_ts_config", "cfgname", RegconfigType.CONFIGURATIONS.toArray(NamedOid[]::new)),
                named("pg_ts_parser", "prsname", TextParser.NAME),
                view("pg_ts_dict", scan -> Dictionary.all().stream())
                        .column("oid", Dictionary::oid)
                        .column("dictname", Dictionary::name),
                view(
                                "pg_ts_config_map",
                                scan -> RegconfigType.CONFIGURATIONS.stream()
                                        .flatMap(name -> Stream.of(TokenType.values())
                                                .map(type -> new Mapping(
                                                        name,
                                                        type,
                                                        Configuration.of(name).dictionary(type))))
                                        .filter(mapping -> mapping.dictionary != null))
                        .column("mapcfg", mapping -> mapping.configuration.oid())
                        .column("maptokentype", mapping -> mapping.type.id())
                        .column(
                                "mapdict",
                                mapping -> Objects.requireNonNull(mapping.dictionary)
                                        .oid()));
    }

    private static ViewBuilder<NamedOid> named(String view, String nameColumn, NamedOid... rows) {
        return view(view, scan -> Stream.of(rows)).column("oid", NamedOid::oid).column(nameColumn, NamedOid::name);
    }
}
