package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.function.search.Configuration;
import org.tarndb.planner.function.search.Dictionary;
import org.tarndb.planner.function.search.TextParser;
import org.tarndb.planner.function.search.TokenType;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;

/** The views of {@code pg_catalog}. This class defines those that describe the database as a whole. */
final class PgCatalog {
    /** The views for features that Tarn lacks, which clients query unconditionally. They have no rows. */
    private static final String EMPTY_VIEWS = """
            pg_auth_members: oid oid, roleid oid, member oid, grantor oid, admin_option bool, inherit_option bool,
                set_option bool;
            pg_default_acl: oid oid, defaclrole oid, defaclnamespace oid, defaclobjtype text, defaclacl text[];
            pg_foreign_table: ftrelid oid, ftserver oid, ftoptions text[];
            pg_inherits: inhrelid oid, inhparent oid, inhseqno int4, inhdetachpending bool;
            pg_partitioned_table: partrelid oid, partstrat text, partnatts int2, partdefid oid, partattrs int2vector;
            pg_policy: oid oid, polname name, polrelid oid, polcmd text, polpermissive bool, polroles oid[],
                polqual text, polwithcheck text;
            pg_publication: oid oid, pubname name, pubowner oid, puballtables bool, pubinsert bool, pubupdate bool,
                pubdelete bool, pubtruncate bool, pubviaroot bool, pubgencols text;
            pg_publication_namespace: oid oid, pnpubid oid, pnnspid oid;
            pg_publication_rel: oid oid, prpubid oid, prrelid oid, prqual text, prattrs int2vector;
            pg_shdescription: objoid oid, classoid oid, description text;
            pg_statistic_ext: oid oid, stxrelid oid, stxname name, stxnamespace oid, stxowner oid, stxkeys int2vector,
                stxstattarget int2, stxkind text[]
            """;

    /** The views that would list built-in objects. Clients name them in branches that they never reach. */
    private static final String UNREADABLE_VIEWS = """
            pg_cast: oid oid, castsource oid, casttarget oid, castfunc oid;
            pg_opclass: oid oid, opcname name;
            pg_operator: oid oid, oprname name;
            pg_opfamily: oid oid, opfname name
            """;

    static final Map<String, VirtualTable> VIEWS = new TreeMap<>();

    static {
        Stream.of(
                        List.of(
                                namespaces(),
                                database(),
                                roles(),
                                users(),
                                settings(),
                                descriptions(),
                                TriggerViews.pgTrigger()),
                        fixedViews(),
                        textSearchViews(),
                        PgRelationViews.all(),
                        PgConstraintViews.all(),
                        RoutineViews.inPgCatalog(),
                        ExtensionViews.all(),
                        PgTypeViews.all())
                .flatMap(List::stream)
                .map(ViewBuilder::build)
                .forEach(view -> VIEWS.put(view.name(), view));
    }

    private PgCatalog() {}

    private static ViewBuilder<?> namespaces() {
        return view(
                        "pg_namespace",
                        scan -> scan.objects().schemas().keySet().stream().map(ObjectAddress::schema))
                .column("oid oid", (schema, scan) -> scan.objects().schemas().get(schema.name()))
                .column("nspname name", ObjectAddress::name)
                .column(
                        "nspowner oid",
                        (schema, scan) -> PgObjects.userOid(
                                scan.objects().catalog().access().acl(schema).owner()))
                .column("nspacl text[]", (schema, scan) -> scan.objects().aclItems(schema));
    }

    /** Includes {@code daticulocale}, the name of {@code datlocale} that psql 15 and 16 use. */
    private static ViewBuilder<?> database() {
        return view("pg_database", scan -> Stream.of(ObjectAddress.DATABASE))
                .column("oid oid", database -> PgObjects.DATABASE_OID)
                .column("datname name", ObjectAddress::name)
                .constants("datdba oid=10, encoding int4=6, datlocprovider text=b, datistemplate bool=f")
                .constants("datallowconn bool=t, datconnlimit int4=-1, dattablespace oid=1663, datcollate text=C")
                .constants("datctype text=C, datlocale text=C.UTF-8, daticulocale text, daticurules text")
                .column("datacl text[]", (database, scan) -> scan.objects().aclItems(database));
    }

    private static ViewBuilder<?> roles() {
        return view("pg_roles", scan -> scan.objects().catalog().access().users().stream())
                .column("rolname name", UserDef::name)
                .column("rolsuper bool", UserDef::administrator)
                .constants("rolinherit bool=t, rolcreaterole bool=f, rolcreatedb bool=f")
                .column("rolcanlogin bool", UserDef::canLogIn)
                .constants("rolreplication bool=f, rolconnlimit int4=-1, rolpassword text=********")
                .constants("rolvaliduntil timestamptz, rolbypassrls bool=f, rolconfig text[]")
                .column("oid oid", user -> PgObjects.userOid(user.id()));
    }

    private static ViewBuilder<?> users() {
        return view(
                        "pg_user",
                        scan -> scan.objects().catalog().access().users().stream()
                                .filter(UserDef::canLogIn))
                .column("usename name", UserDef::name)
                .column("usesysid oid", user -> PgObjects.userOid(user.id()))
                .constants("usecreatedb bool=f")
                .column("usesuper bool", UserDef::administrator)
                .constants("userepl bool=f, usebypassrls bool=f, passwd text=********")
                .constants("valuntil timestamptz, useconfig text[]");
    }

    private static ViewBuilder<?> settings() {
        return view("pg_settings", scan -> scan.services().settingNames().stream())
                .column("name text", name -> name)
                .column("setting text", (name, scan) -> scan.services().setting(name))
                .constants("unit text, category text, short_desc text, context text, vartype text=string")
                .constants("source text, boot_val text, reset_val text, pending_restart bool=f");
    }

    private static ViewBuilder<?> descriptions() {
        return view("pg_description", scan -> scan.selected().descriptions())
                .column("objoid oid", d -> d.location().oid())
                .column("classoid oid", d -> d.location().classOid())
                .column("objsubid int4", d -> d.location().column())
                .column("description text", PgObjects.Description::text)
                .key(Key.OID, "objoid");
    }

    private static List<ViewBuilder<?>> fixedViews() {
        List<ViewBuilder<?>> views = new ArrayList<>();
        views.add(named(
                        "pg_am",
                        "amname",
                        Stream.concat(
                                        Stream.of(PgRelationViews.HEAP),
                                        Stream.of(IndexMethod.values())
                                                .map(method -> new NamedOid(method.oid(), method.sqlName())))
                                .toArray(NamedOid[]::new))
                .column("amtype text", method -> method.equals(PgRelationViews.HEAP) ? 't' : 'i'));
        views.add(named("pg_collation", "collname", PgTypeViews.DEFAULT_COLLATION, PgTypeViews.C_COLLATION)
                .constants("collnamespace oid=11, collowner oid=10, collprovider text=d, collisdeterministic bool=t"));
        views.add(named("pg_tablespace", "spcname", new NamedOid(1663, "pg_default"))
                .constants("spcowner oid=10, spcacl text[], spcoptions text[]"));
        for (String definition : (EMPTY_VIEWS + ";" + UNREADABLE_VIEWS).split(";", -1)) {
            String[] parts = definition.strip().split(":", 2);
            views.add(view(parts[0], scan -> {
                        if (UNREADABLE_VIEWS.contains(definition)) {
                            throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED, "reading " + parts[0] + " is not supported");
                        }
                        return Stream.empty();
                    })
                    .constants(parts[1]));
        }
        return views;
    }

    private static List<ViewBuilder<?>> textSearchViews() {
        record Mapping(
                NamedOid configuration,
                TokenType type,
                @Nullable Dictionary dictionary) {}
        return List.of(
                named("pg_ts_config", "cfgname", RegconfigType.CONFIGURATIONS.toArray(NamedOid[]::new))
                        .constants("cfgnamespace oid=11, cfgowner oid=10, cfgparser oid=" + TextParser.NAME.oid()),
                named("pg_ts_parser", "prsname", TextParser.NAME).constants("prsnamespace oid=11"),
                view("pg_ts_dict", scan -> Dictionary.all().stream())
                        .column("oid oid", Dictionary::oid)
                        .column("dictname name", Dictionary::name)
                        .constants("dictnamespace oid=11, dictowner oid=10"),
                view(
                                "pg_ts_config_map",
                                scan -> RegconfigType.CONFIGURATIONS.stream()
                                        .flatMap(name -> Stream.of(TokenType.values())
                                                .map(type -> new Mapping(
                                                        name,
                                                        type,
                                                        Configuration.of(name).dictionary(type))))
                                        .filter(mapping -> mapping.dictionary != null))
                        .column("mapcfg oid", mapping -> mapping.configuration.oid())
                        .column("maptokentype int4", mapping -> mapping.type.id())
                        .constants("mapseqno int4=1")
                        .column(
                                "mapdict oid",
                                mapping -> Objects.requireNonNull(mapping.dictionary)
                                        .oid()));
    }

    private static ViewBuilder<NamedOid> named(String view, String nameColumn, NamedOid... rows) {
        return view(view, scan -> Stream.of(rows))
                .column("oid oid", NamedOid::oid)
                .column(nameColumn + " name", NamedOid::name);
    }
}
