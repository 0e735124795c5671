package org.tarndb.planner.function.builtin;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.builtin.PgOperators.Operator;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The conversions of names and OIDs to the OID alias types. */
public record OidCasts(OidAlias alias, PgNames names) {

    private static final Pattern SIGNATURE = Pattern.compile("(?s)((?:[^(\"]++|\"[^\"]*+\")++)\\((.*)\\)");

    /** A stored routine, or a function of an extension or of the engine. */
    private record Candidate(long oid, ObjectName name, List<Long> inputs) {}

    /** Converts a name or an OID, and fails for an unknown name. */
    public NamedOid require(Object value) {
        return find(value).orElseThrow(() -> switch (alias) {
            case REGCLASS -> undefined(ErrorCode.UNDEFINED_TABLE, "relation", value);
            case REGTYPE -> undefined(ErrorCode.UNDEFINED_OBJECT, "type", value);
            case REGNAMESPACE -> undefined(ErrorCode.UNDEFINED_SCHEMA, "schema", value);
            case REGROLE -> undefined(ErrorCode.UNDEFINED_OBJECT, "role", value);
            case REGCOLLATION -> undefined(ErrorCode.UNDEFINED_OBJECT, "collation", value);
            case REGOPER, REGOPERATOR ->
                alias == OidAlias.REGOPER && operators((String) value).size() > 1
                        ? new TarnException(ErrorCode.AMBIGUOUS_FUNCTION, "more than one operator named " + value)
                        : new TarnException(ErrorCode.UNDEFINED_FUNCTION, "operator does not exist: " + value);
            case REGPROC, REGPROCEDURE ->
                alias == OidAlias.REGPROC && candidates((String) value).size() > 1
                        ? new TarnException(
                                ErrorCode.AMBIGUOUS_FUNCTION, "more than one function named \"" + value + "\"")
                        : undefined(ErrorCode.UNDEFINED_FUNCTION, "function", value);
        });
    }

    /** Converts a literal of stored SQL. The session's search path affects only the name of the result. */
    NamedOid requireStored(Object name) {
        OidCasts stored = new OidCasts(alias, names.forStoredSql());
        return require(
                stored.oidOf((String) name).orElseGet(() -> stored.require(name).oid()));
    }

    /** Converts the name of a relation, even if it looks like an OID. */
    NamedOid requireName(Object name) {
        PgRelation relation = names.findRelation((String) name);
        if (relation == null) {
            throw undefined(ErrorCode.UNDEFINED_TABLE, "relation", name);
        }
        return require(relation.oid());
    }

    /** Returns the text that denotes the same object under another search path. Fails for an unknown name. */
    public String translate(String text, PgNames reader) {
        return new OidCasts(alias, reader).require(require(text).oid()).name();
    }

    /** Returns a value of any type in which the OID aliases have the names that a reader sees. */
    public static @Nullable Object rename(@Nullable Object value, SqlType type, PgNames reader) {
        if (type.kind() == TypeKind.OID_ALIAS && value instanceof NamedOid named) {
            return new OidCasts(OidAlias.of(type), reader).require(named.oid());
        }
        boolean isArray = type.kind() == TypeKind.ARRAY;
        if (!(value instanceof List<?> parts)
                || !(isArray || (type.kind() == TypeKind.ROW && type.fields().size() == parts.size()))) {
            return value;
        }
        List<@Nullable Object> renamed = new ArrayList<>();
        for (Object part : parts) {
            renamed.add(rename(
                    part,
                    isArray ? type.element() : type.fields().get(renamed.size()).type(),
                    reader));
        }
        return isArray ? ArrayShape.of(parts).apply(renamed) : renamed;
    }

    /** Applies a function to each name in the text of an array. */
    public static String mapElements(String text, UnaryOperator<String> change) {
        SqlType texts = SqlType.array(SqlType.TEXT);
        List<?> array = (List<?>) texts.parse(text, ZoneOffset.UTC);
        List<@Nullable String> elements = new ArrayList<>();
        array.forEach(name -> elements.add(name == null ? null : change.apply((String) name)));
        return texts.format(ArrayShape.of(array).apply(elements), ZoneOffset.UTC);
    }

    static TarnException undefined(ErrorCode code, String kind, Object name) {
        return new TarnException(code, kind + " \"" + name + "\" does not exist");
    }

    Optional<NamedOid> find(Object value) {
        return (value instanceof Long number ? Optional.of(number) : oidOf((String) value))
                .map(oid -> new NamedOid(oid, nameOf(oid).orElse(oid == 0 && !namesOperator() ? "-" : oid.toString())));
    }

    /** Like {@link #find}, but also returns nothing for a malformed name, or a signature with an unknown type. */
    public Optional<NamedOid> tryFind(Object value) {
        try {
            return find(value);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.UNDEFINED_OBJECT
                    && e.code() != ErrorCode.INVALID_NAME
                    && e.code() != ErrorCode.INVALID_TEXT_REPRESENTATION) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private boolean namesOperator() {
        return alias == OidAlias.REGOPER || alias == OidAlias.REGOPERATOR;
    }

    private Optional<Long> oidOf(String text) {
        if (text.matches("\\d+") || (text.equals("-") && !namesOperator())) {
            return Optional.of(text.equals("-") ? 0 : (Long) SqlType.OID.parse(text, ZoneOffset.UTC));
        }
        return switch (alias) {
            case REGCLASS -> Optional.ofNullable(names.findRelation(text)).map(PgRelation::oid);
            case REGTYPE -> Optional.ofNullable(names.findType(text)).map(PgType::oid);
            case REGNAMESPACE -> Optional.ofNullable(names.objects().schemas().get(simpleName(text)));
            case REGROLE ->
                Optional.ofNullable(names.objects().catalog().access().user(simpleName(text)))
                        .map(user -> PgObjects.userOid(user.id()));
            case REGPROC ->
                Optional.of(candidates(text)).filter(found -> found.size() == 1).map(found -> found.get(0).oid);
            case REGPROCEDURE -> routineOf(text);
            case REGOPER ->
                Optional.of(operators(text))
                        .filter(found -> found.size() == 1)
                        .map(found -> found.get(0).oid());
            case REGOPERATOR -> operatorOf(text);
            case REGCOLLATION ->
                builtInName(text)
                        .map(Collation::builtIn)
                        .or(() -> Optional.ofNullable(names.findCollation(text)))
                        .map(Collation::oid);
        };
    }

    /** Returns the last part of a name that can denote an object of {@code pg_catalog}. */
    private static Optional<String> builtInName(String text) {
        List<String> parts = PgNames.split(text, 3);
        return Optional.of(parts.get(parts.size() - 1))
                .filter(name -> parts.size() == 1 || parts.get(parts.size() - 2).equals(Catalog.PG_CATALOG));
    }

    private static List<Operator> operators(String name) {
        return builtInName(name).stream().flatMap(PgOperators::named).toList();
    }

    private Optional<Long> operatorOf(String text) {
        Matcher signature = parseSignature(text);
        List<Long> types = parseTypes(signature.group(2));
        if (types.size() != 2) {
            throw types.size() == 1
                    ? new TarnException(ErrorCode.UNDEFINED_PARAMETER, "missing argument")
                            .withHint("Use NONE to denote the missing argument of a unary operator.")
                    : new TarnException(ErrorCode.TOO_MANY_ARGUMENTS, "too many arguments");
        }
        return operators(signature.group(1)).stream()
                .filter(operator -> List.of(operator.left(), operator.right()).equals(types))
                .map(Operator::oid)
                .findFirst();
    }

    private String print(Operator operator) {
        return alias == OidAlias.REGOPERATOR
                ? operator.name()
                        + printTypes(List.of(operator.left(), operator.right())).replace("(-,", "(NONE,")
                : (operators(operator.name()).size() > 1 ? Catalog.PG_CATALOG + "." : "") + operator.name();
    }

    /** Returns the visible functions and routines that have a name. */
    private List<Candidate> candidates(String text) {
        List<String> parts = PgNames.split(text, 3);
        List<String> schemas = parts.size() > 1
                ? List.of(parts.get(parts.size() - 2))
                : PgNames.lookupOrder(names.path(), names.objects().catalog());
        String name = parts.get(parts.size() - 1);
        List<Candidate> found = Stream.concat(
                        names.findRoutines(text).stream().map(OidCasts::candidate),
                        extensionFunctions()
                                .filter(function ->
                                        function.name.name().equals(name) && schemas.contains(function.name.schema())))
                .toList();
        // The built-in functions hide those with the same parameters.
        Map<List<Long>, Candidate> visible = new LinkedHashMap<>();
        Stream.concat(builtIn(text), found.stream())
                .forEach(function -> visible.putIfAbsent(function.inputs, function));
        return List.copyOf(visible.values());
    }

    private static Candidate candidate(RoutineDef routine) {
        return new Candidate(TypeOids.ofObject(routine.id()), routine.name(), routine.inputOids());
    }

    private Stream<Candidate> extensionFunctions() {
        return names.objects().catalog().extensions().stream()
                .flatMap(extension -> PgFunctions.of(extension).entrySet().stream())
                .map(OidCasts::candidate);
    }

    private static Candidate candidate(Map.Entry<Long, FunctionInfo> entry) {
        return new Candidate(
                entry.getKey(),
                new ObjectName(entry.getValue().schema(), entry.getValue().name()),
                entry.getValue().parameters().stream()
                        .filter(FunctionInfo.Value::input)
                        .map(PgFunctions::typeOid)
                        .toList());
    }

    private String print(Candidate function) {
        String name = names.quote(function.name.name());
        List<Candidate> visible = candidates(name);
        if (alias == OidAlias.REGPROC) {
            return visible.equals(List.of(function)) ? name : names.qualified(function.name);
        }
        return (visible.contains(function) ? name : names.qualified(function.name)) + printTypes(function.inputs);
    }

    private String printTypes(List<Long> types) {
        return types.stream()
                .map(oid -> new OidCasts(OidAlias.REGTYPE, names).require(oid).name())
                .collect(Collectors.joining(",", "(", ")"));
    }

    private static Stream<Candidate> builtIn(String name) {
        return builtInName(name).stream().flatMap(PgFunctions::overloads).map(OidCasts::candidate);
    }

    private static Matcher parseSignature(String text) {
        Matcher signature = SIGNATURE.matcher(text.strip());
        if (!signature.matches()) {
            throw new TarnException(
                    ErrorCode.INVALID_TEXT_REPRESENTATION, "expected a name and a list of types: \"" + text + "\"");
        }
        return signature;
    }

    private List<Long> parseTypes(String list) {
        return Stream.of(list.isBlank() ? new String[0] : list.split(",(?![^(]*\\))", -1))
                .map(String::strip)
                .map(type -> namesOperator() && type.equalsIgnoreCase("none")
                        ? 0
                        : new OidCasts(OidAlias.REGTYPE, names).require(type).oid())
                .toList();
    }

    private Optional<Long> routineOf(String text) {
        Matcher signature = parseSignature(text);
        List<Long> types = parseTypes(signature.group(2));
        return candidates(signature.group(1)).stream()
                .filter(function -> function.inputs.equals(types))
                .map(Candidate::oid)
                .findFirst();
    }

    private static String simpleName(String text) {
        return PgNames.split(text, 1).get(0);
    }

    Optional<String> nameOf(long oid) {
        PgObjects objects = names.objects();
        return switch (alias) {
            case REGCLASS ->
                Optional.ofNullable(objects.relation(oid)).map(PgRelation::name).map(names::printRelation);
            case REGTYPE ->
                Optional.ofNullable(objects.type(oid))
                        .map(type -> names.printType(type, null))
                        .or(() -> BuiltinTypes.unsupportedName(oid));
            case REGOPER, REGOPERATOR -> PgOperators.withOid(oid).map(this::print);
            case REGCOLLATION -> objects.collation(oid).map(names::print);
            case REGNAMESPACE -> Optional.ofNullable(objects.schema(oid)).map(names::quote);
            case REGROLE ->
                Optional.ofNullable(objects.user(oid)).map(UserDef::name).map(names::quote);
            case REGPROC, REGPROCEDURE ->
                Optional.ofNullable(objects.routine(oid))
                        .map(OidCasts::candidate)
                        .or(() -> extensionFunctions()
                                .filter(known -> known.oid == oid)
                                .findFirst())
                        .or(() -> PgFunctions.find(oid).map(function -> candidate(Map.entry(oid, function))))
                        .map(this::print);
        };
    }
}
