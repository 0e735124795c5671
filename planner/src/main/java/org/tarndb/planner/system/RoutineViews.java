package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.statement.AggregateBody;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.RoutineMatch;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.function.builtin.PgFunctions;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.planner.system.ViewBuilder.Property;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Mode;
import org.tarndb.storage.catalog.RoutineDef.Parameter;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.TypeOids;

/** The system views that describe functions and procedures. */
final class RoutineViews {

    /** A row of {@code pg_proc}: a built-in or a stored function. */
    private record Proc(
            long oid,
            @Nullable FunctionInfo builtIn,
            @Nullable RoutineDef stored) {}

    private record Argument(RoutineDef routine, int position) {
        Parameter parameter() {
            return routine.parameters().get(position);
        }
    }

    private record Grant(RoutineDef routine, Acl.Entry entry) {}

    private RoutineViews() {}

    static List<ViewBuilder<?>> inPgCatalog() {
        return List.of(
                procs(),
                aggregates(),
                view("pg_language", scan -> PgObjects.LANGUAGES.keySet().stream())
                        .column("oid", (String name) -> PgObjects.LANGUAGES.get(name))
                        .column("lanname", name -> name)
                        .column("lanispl", name -> name.equals("plpgsql"))
                        // psql lists only the languages that have a handler.
                        .column("lanplcallfoid", name -> name.equals("plpgsql") ? PgObjects.PLPGSQL.oid() : 0L)
                        .column("lanpltrusted", name -> !name.equals("internal")));
    }

    static List<ViewBuilder<?>> inInformationSchema() {
        return List.of(routines(), parameters(), privileges());
    }

    private static Property<Proc> either(Property<RoutineDef> stored, Property<FunctionInfo> builtIn) {
        return proc -> proc.stored != null ? stored.of(proc.stored) : builtIn.of(Objects.requireNonNull(proc.builtIn));
    }

    private static Property<Proc> stored(Property<RoutineDef> property, @Nullable Object otherwise) {
        return either(property, function -> otherwise);
    }

    private static ViewBuilder<?> procs() {
        return view(
                        "pg_proc",
                        scan -> Stream.concat(
                                Stream.concat(
                                                Stream.of(PgFunctions.byOid()),
                                                scan.catalog().extensions().stream()
                                                        .map(PgFunctions::of))
                                        .flatMap(functions -> functions.entrySet().stream())
                                        .map(entry -> new Proc(entry.getKey(), entry.getValue(), null)),
                                scan.selected(RoutineDef.class).map(routine -> new Proc(oid(routine), null, routine))))
                .column("oid", Proc::oid)
                .column("proname", either(routine -> routine.name().name(), FunctionInfo::name))
                .column(
                        "pronamespace",
                        (p, scan) -> p.stored == null
                                ? scan.objects()
                                        .schemas()
                                        .get(Objects.requireNonNull(p.builtIn).schema())
                                : scan.schemaOid(p.stored.name()))
                .column("proowner", (p, scan) -> scan.ownerOid(p.stored))
                .column(
                        "prolang",
                        stored(
                                routine -> PgObjects.LANGUAGES.get(language(routine)),
                                PgObjects.LANGUAGES.get("internal")))
                .column(
                        "procost",
                        stored(
                                routine -> routine.isAggregate()
                                        ? 1.0
                                        : Double.parseDouble(
                                                routine.attributes().cost()),
                                1.0))
                .column(
                        "prorows",
                        either(
                                routine -> Double.valueOf(routine.attributes().rows()),
                                f -> f.returnsRows() ? 1000.0 : 0.0))
                .column("provariadic", stored(RoutineViews::variadicOid, 0))
                .column(
                        "prokind",
                        either(
                                routine -> routine.procedure() ? 'p' : routine.isAggregate() ? 'a' : 'f',
                                f -> kind(f.name())))
                .column("prosecdef", stored(routine -> routine.attributes().securityDefiner(), false))
                .column("proleakproof", stored(routine -> routine.attributes().leakproof(), false))
                .column("proisstrict", either(routine -> routine.attributes().strict(), FunctionInfo::strict))
                .column("proretset", either(RoutineDef::returnsSet, FunctionInfo::returnsRows))
                .column("provolatile", either(r -> letter(volatility(r)), f -> letter(f.volatility())))
                .column(
                        "proparallel",
                        either(
                                routine -> routine.attributes().parallel().charAt(0),
                                f -> f.volatility() == Volatility.VOLATILE ? 'u' : 's'))
                .column(
                        "pronargs",
                        either(
                                routine -> routine.inputs().size(),
                                f -> f.parameters().size()))
                .column("pronargdefaults", stored(routine -> defaults(routine).size(), 0))
                .column("prorettype", either(routine -> routine.result().typeOid(), PgFunctions::resultOid))
                .column(
                        "proargtypes",
                        either(
                                RoutineDef::inputOids,
                                f -> f.parameters().stream()
                                        .map(PgFunctions::typeOid)
                                        .toList()))
                .column(
                        "proallargtypes",
                        ofParameters(
                                p -> p.mode() != Mode.IN,
                                Parameter::typeOid,
                                (value, input) -> PgFunctions.typeOid(value)))
                .column(
                        "proargmodes",
                        ofParameters(
                                p -> p.mode() != Mode.IN,
                                p -> p.mode() == Mode.INOUT
                                        ? "b"
                                        : p.mode().name().substring(0, 1).toLowerCase(Locale.ROOT),
                                (value, input) -> input ? "i" : "o"))
                .column(
                        "proargnames",
                        ofParameters(
                                p -> !p.name().isEmpty(),
                                Parameter::name,
                                (value, input) -> Objects.toString(value.name(), "")))
                .column("proargdefaults", stored(r -> PgExpressions.defaults(null, defaults(r)), null))
                .column("prosrc", either(RoutineViews::source, FunctionInfo::name))
                .column("prosqlbody", stored(PgRoutines::sqlBody, null))
                .column(
                        "proconfig",
                        stored(routine -> PgRoutines.config(routine.attributes().settings()), null))
                .column(
                        "proacl",
                        (p, scan) -> p.stored == null ? null : scan.objects().aclItems(ObjectAddress.of(p.stored)))
                .key(Key.OID, "oid")
                .key(Key.NAME, "proname");
    }

    private static ViewBuilder<?> aggregates() {
        record Aggregate(RoutineDef routine, AggregateBody body) {}
        return view(
                        "pg_aggregate",
                        scan -> scan.selected(RoutineDef.class)
                                .filter(RoutineDef::isAggregate)
                                .map(routine -> new Aggregate(
                                        routine,
                                        AggregateBody.of(new SqlParser()
                                                .parse(routine.body().text())))))
                .column(
                        "aggfnoid",
                        (a, scan) -> new NamedOid(oid(a.routine), scan.names().print(a.routine)))
                .column("aggtransfn", (a, scan) -> function(a.body.step(), scan))
                .column("aggfinalfn", (a, scan) -> function(a.body.finish(), scan))
                .column(
                        "aggtranstype",
                        (a, scan) -> Optional.ofNullable(new PgNames(scan.objects(), SearchPath.DEFAULT)
                                        .findType(SqlPrinter.print(
                                                a.body.initial().type())))
                                .map(PgType::oid)
                                .orElse(0L))
                .column("agginitval", a -> a.body.initialText());
    }

    private static NamedOid function(@Nullable FunctionCall call, ViewBuilder.Scan scan) {
        if (call == null) {
            return NamedOid.NONE;
        }
        String name = call.name().last().text();
        return call.name().signature() instanceof QualifiedName.RoutineId called
                        && scan.objects().catalog().object(called.id()) instanceof RoutineDef routine
                ? new NamedOid(oid(routine), scan.names().print(routine))
                : new NamedOid(PgFunctions.find(name).orElse(0L), name);
    }

    /**
     * Returns an array with an element for each parameter, which is NULL unless some parameter needs it. A built-in
     * function needs it for several result columns, and {@code builtIn} learns whether a value is an input.
     */
    private static Property<Proc> ofParameters(
            Predicate<Parameter> needs,
            Function<Parameter, Object> element,
            BiFunction<FunctionInfo.Value, Boolean, Object> builtIn) {
        return either(
                routine -> routine.parameters().stream().anyMatch(needs)
                        ? routine.parameters().stream().map(element).toList()
                        : null,
                f -> f.results().size() > 1
                        ? Stream.concat(
                                        f.parameters().stream().map(value -> builtIn.apply(value, true)),
                                        f.results().stream().map(value -> builtIn.apply(value, false)))
                                .toList()
                        : null);
    }

    private static long oid(RoutineDef routine) {
        return TypeOids.ofObject(routine.id());
    }

    private static String language(RoutineDef routine) {
        return routine.isAggregate() ? "internal" : routine.language();
    }

    private static Volatility volatility(RoutineDef routine) {
        return routine.isAggregate() ? Volatility.IMMUTABLE : routine.volatility();
    }

    private static char letter(Volatility volatility) {
        return Character.toLowerCase(volatility.name().charAt(0));
    }

    private static String source(RoutineDef routine) {
        return routine.isAggregate()
                ? "aggregate_dummy"
                : routine.form() == RoutineDef.Form.STRING ? routine.body().text() : "";
    }

    private static List<ColumnDef> defaults(RoutineDef routine) {
        return routine.parameters().stream()
                .map(Parameter::value)
                .filter(value -> value.defaultSql() != null)
                .toList();
    }

    private static long variadicOid(RoutineDef routine) {
        for (Parameter parameter : routine.parameters()) {
            PseudoType pseudo = parameter.pseudo();
            if (parameter.mode() == Mode.VARIADIC) {
                return pseudo == null
                        ? RoutineMatch.elementOf(parameter.value()).typeOid()
                        : (pseudo.isCompatible() ? PseudoType.ANYCOMPATIBLE : PseudoType.ANYELEMENT).oid();
            }
        }
        return 0;
    }

    private static char kind(String function) {
        if (BuiltinFunctions.REGISTRY.hasKind(function, FunctionDefinition.Kind.WINDOW)) {
            return 'w';
        }
        return BuiltinFunctions.REGISTRY.hasKind(function, FunctionDefinition.Kind.AGGREGATE)
                        || BuiltinFunctions.REGISTRY.hasKind(function, FunctionDefinition.Kind.ORDERED_SET_AGGREGATE)
                ? 'a'
                : 'f';
    }

    static ObjectName specificName(RoutineDef routine) {
        return new ObjectName(routine.name().schema(), routine.name().name() + "_" + oid(routine));
    }

    private static ViewBuilder<?> routines() {
        ViewBuilder<RoutineDef> view = view("routines", scan -> scan.visible(RoutineDef.class))
                .name("specific", RoutineViews::specificName)
                .name("routine", RoutineDef::name)
                .text(
                        "routine_type",
                        routine -> routine.isAggregate() ? null : routine.kind().name());
        return addType(view, "type_udt", routine -> routine.procedure() ? null : routine.result())
                .column("dtd_identifier", routine -> routine.procedure() ? null : "0")
                .text("routine_body", routine -> language(routine).equals(RoutineDef.SQL) ? "SQL" : "EXTERNAL")
                .column("routine_definition", (routine, scan) -> owns(routine, scan) ? source(routine) : null)
                .text("external_language", routine -> language(routine).toUpperCase(Locale.ROOT))
                .yesNo("is_deterministic", routine -> volatility(routine) == Volatility.IMMUTABLE)
                .text(
                        "is_null_call",
                        routine -> routine.procedure()
                                ? null
                                : routine.attributes().strict() ? "YES" : "NO")
                .text("security_type", routine -> routine.attributes().securityDefiner() ? "DEFINER" : "INVOKER")
                .key(Key.NAME, "routine_name");
    }

    private static boolean owns(RoutineDef routine, ViewBuilder.Scan scan) {
        return scan.services().authorizer().owns(ObjectAddress.of(routine));
    }

    private static <T> ViewBuilder<T> addType(
            ViewBuilder<T> view, String prefix, Function<T, @Nullable Parameter> parameter) {
        return view.dataType((item, scan) ->
                        ViewBuilder.optional(parameter, RoutineViews::dataType).of(item))
                .catalogName(prefix + "_catalog", item -> parameter.apply(item) != null)
                .column(prefix + "_schema", (item, scan) -> typeName(parameter.apply(item), scan, ObjectName::schema))
                .column(prefix + "_name", (item, scan) -> typeName(parameter.apply(item), scan, ObjectName::name));
    }

    private static String dataType(Parameter parameter) {
        ColumnDef value = parameter.value();
        if (parameter.pseudo() != null) {
            return parameter.typeName();
        }
        return value.scalarDomain() != null || value.type().compositeDef() != null
                ? "USER-DEFINED"
                : InformationSchema.dataType(value.type());
    }

    private static @Nullable String typeName(
            @Nullable Parameter parameter, ViewBuilder.Scan scan, Function<ObjectName, String> part) {
        PgType type = parameter == null ? null : scan.objects().type(parameter.typeOid());
        return type == null ? null : part.apply(type.name());
    }

    private static ViewBuilder<?> parameters() {
        ViewBuilder<Argument> view = view(
                        "parameters",
                        scan -> scan.visible(RoutineDef.class)
                                .flatMap(routine -> IntStream.range(
                                                0, routine.parameters().size())
                                        .mapToObj(position -> new Argument(routine, position))))
                .name("specific", argument -> specificName(argument.routine))
                .column("ordinal_position", argument -> argument.position + 1)
                .column("dtd_identifier", argument -> Integer.toString(argument.position + 1))
                .text("parameter_mode", argument -> {
                    Mode mode = argument.parameter().mode();
                    return (mode.isInput() ? "IN" : "") + (mode.isOutput() ? "OUT" : "");
                })
                .text(
                        "parameter_name",
                        a -> a.parameter().name().isEmpty()
                                ? null
                                : a.parameter().name());
        return addType(view, "udt", Argument::parameter)
                .column(
                        "parameter_default",
                        (a, scan) -> owns(a.routine, scan)
                                ? scan.definitions().defaultOf(a.parameter().value(), null)
                                : null);
    }

    private static ViewBuilder<?> privileges() {
        return view(
                        "routine_privileges",
                        scan -> scan.visible(RoutineDef.class).flatMap(routine -> grants(routine, scan)))
                .column("grantor", (grant, scan) -> userName(grant.entry.grantor(), scan))
                .column("grantee", (grant, scan) -> userName(grant.entry.grantee(), scan))
                .name("specific", grant -> specificName(grant.routine))
                .name("routine", grant -> grant.routine.name())
                .column(
                        "is_grantable",
                        (grant, scan) -> grant.entry.grantable()
                                        || grant.entry.grantee()
                                                == scan.objects().ownerOf(grant.routine)
                                ? "YES"
                                : "NO")
                .key(Key.NAME, "routine_name");
    }

    private static Stream<Grant> grants(RoutineDef routine, ViewBuilder.Scan scan) {
        Authorizer user = scan.services().authorizer();
        return scan.catalog().access().acl(ObjectAddress.of(routine)).entries().stream()
                .filter(entry -> user.isAdministrator()
                        || entry.grantee() == UserDef.PUBLIC_ID
                        || user.inherits(entry.grantee())
                        || user.inherits(entry.grantor()))
                .map(entry -> new Grant(routine, entry));
    }

    private static String userName(long id, ViewBuilder.Scan scan) {
        return id == UserDef.PUBLIC_ID
                ? InformationSchema.Grant.PUBLIC
                : scan.catalog().access().nameOf(id);
    }
}
