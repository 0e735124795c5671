package org.tarndb.planner.function.builtin;

import static org.tarndb.planner.function.builtin.ObjectFunctions.latestObjects;
import static org.tarndb.planner.function.builtin.ObjectFunctions.lookup;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;

/** The functions that test privileges. Their arguments are an optional user, an object and a list of privileges. */
final class PrivilegeFunctions implements FunctionLibrary {
    private static final String GRANT_OPTION = " with grant option";
    private static final Pattern ACL_ITEM = Pattern.compile("((?:\"[^\"]*+\")*+\\w*+)=([a-zA-Z*]*+)/(.+)");
    /** The initial privileges of everyone and of the owner, by the letter of the kind of object. */
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("c", "/"),
            Map.entry("r", "/arwdDxtm"),
            Map.entry("s", "/rwU"),
            Map.entry("d", "Tc/CTc"),
            Map.entry("f", "X/X"),
            Map.entry("l", "U/U"),
            Map.entry("L", "/rw"),
            Map.entry("n", "/UC"),
            Map.entry("p", "/sA"),
            Map.entry("t", "/C"),
            Map.entry("F", "/U"),
            Map.entry("S", "/U"),
            Map.entry("T", "U/U"));

    @Override
    public void declare(Declarations d) {
        lookup(
                d,
                signatures("has_table_privilege", "regclass"),
                "Whether a user has one of the listed privileges on a table or view.",
                a -> onRelation(a, ObjectKind.TABLE));
        lookup(
                d,
                signatures("has_any_column_privilege", "regclass"),
                "The same for a table or view, or for any of its columns.",
                a -> ObjectFunctions.relation(latestObjects(a), a, a.count() - 2)
                        .map(relation -> has(a, user(a), Privilege.ON_COLUMNS, relation, column -> true)));
        d.scalar(
                        "row_security_active(regclass) -> boolean",
                        "Whether the policies of a table apply to the current user.",
                        a -> ObjectFunctions.relation(latestObjects(a), a, 0)
                                .filter(relation -> relation.isStored()
                                        && SystemFunctions.services(a)
                                                        .authorizer()
                                                        .policiesOf(relation.table())
                                                != null)
                                .isPresent())
                .stable();
        lookup(
                d,
                signatures("has_sequence_privilege", "regclass"),
                "The same for a sequence.",
                a -> onRelation(a, ObjectKind.SEQUENCE));
        lookup(
                d,
                signatures("has_schema_privilege", "text, oid"),
                "The same for a schema.",
                a -> schema(a).map(name -> has(a, ObjectKind.SCHEMA, ObjectAddress.schema(name))));
        lookup(
                d,
                signatures("has_database_privilege", "text, oid"),
                "The same for a database.",
                a -> ObjectFunctions.database(a, object(a))
                        .map(database -> has(a, ObjectKind.DATABASE, database.address())));
        lookup(
                d,
                signatures("has_function_privilege", "text, oid"),
                "The same for a function. Every user may call the built-in ones.",
                PrivilegeFunctions::onRoutine);
        lookup(
                d,
                signatures("has_column_privilege", "text, smallint").replace("T, ", "relation regclass, T, "),
                "The same for a column, which also has the privileges of its table.",
                PrivilegeFunctions::onColumn);
        lookup(
                d,
                signatures("has_largeobject_privilege", "oid"),
                "The same for a large object.",
                PrivilegeFunctions::onLargeObject);
        d.scalar(
                        "acldefault(kind \"char\", owner oid) -> aclitem[]",
                        "The privileges of a new object.",
                        PrivilegeFunctions::defaults)
                .stable();
        d.setReturning(
                        "aclexplode(aclitem[]) -> table(grantor oid, grantee oid, privilege_type text, is_grantable boolean)",
                        "One row for each privilege in a list.",
                        a -> SqlType.elements(a.value(0)).stream()
                                .flatMap(item -> explode(a, String.valueOf(item)))
                                .iterator())
                .stable();
        lookup(d, signatures("has_type_privilege", "text, oid"), "True: every user may use types.", a -> {
            OidCasts types = new OidCasts(OidAlias.REGTYPE, ObjectFunctions.latestNames(a));
            boolean exists = types.nameOf(types.require(object(a)).oid()).isPresent();
            return user(a).isAdministrator() || exists ? Optional.of(true) : Optional.empty();
        });
        lookup(d, signatures("has_language_privilege", "text, oid"), "True: every user may use languages.", a -> {
            boolean isAdministrator = user(a).isAdministrator();
            if (object(a) instanceof String name && !PgObjects.LANGUAGES.containsKey(name)) {
                throw OidCasts.undefined(ErrorCode.UNDEFINED_OBJECT, "language", name);
            }
            boolean exists = object(a) instanceof String || PgObjects.LANGUAGES.containsValue(object(a));
            return isAdministrator || exists ? Optional.of(true) : Optional.empty();
        });
        lookup(
                d,
                signatures("has_server_privilege has_foreign_data_wrapper_privilege", "text, oid"),
                "Null for an OID, because there are no such objects.",
                a -> {
                    if (object(a) instanceof String) {
                        throw OidCasts.undefined(ErrorCode.UNDEFINED_OBJECT, "foreign server or wrapper", object(a));
                    }
                    return Optional.empty();
                });
        d.scalar(signatures("has_tablespace_privilege", "text, oid"), "True for an administrator.", a -> {
                    if (object(a) instanceof String name
                            && !Set.of("pg_default", "pg_global").contains(name)) {
                        throw OidCasts.undefined(ErrorCode.UNDEFINED_OBJECT, "tablespace", name);
                    }
                    return user(a).isAdministrator();
                })
                .stable();
        d.scalar(
                        "makeaclitem(grantee oid, grantor oid, privileges text, is_grantable boolean) -> aclitem",
                        "An entry of a list of privileges.",
                        PrivilegeFunctions::makeItem)
                .stable();
        d.scalar(
                        signatures("pg_has_role", "text, oid"),
                        "Whether a user has MEMBER, USAGE, SET or the ADMIN option of a role.",
                        PrivilegeFunctions::hasRole)
                .stable();
    }

    private static List<String> defaults(Arguments a) {
        String[] letters =
                DEFAULTS.get(a.text(0)) == null ? null : DEFAULTS.get(a.text(0)).split("/", -1);
        if (letters == null) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized object type abbreviation: " + a.text(0));
        }
        String owner = aclName(a, 1);
        return Stream.of("=" + letters[0], owner + "=" + letters[1])
                .filter(item -> !item.endsWith("="))
                .map(item -> item + "/" + owner)
                .toList();
    }

    private static String aclName(Arguments a, int index) {
        UserDef user = latestObjects(a).user(a.integer(index));
        return user == null ? Long.toString(a.integer(index)) : latestObjects(a).aclName(user.id());
    }

    private static String makeItem(Arguments a) {
        Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
        for (String item : Collation.lower(a.text(2)).split(",", -1)) {
            privileges.add(Optional.ofNullable(Privilege.find(item.strip())).orElseThrow(() -> unrecognized(item)));
        }
        return privileges.stream()
                .map(privilege -> privilege.letter() + (a.bool(3) ? "*" : ""))
                .collect(Collectors.joining("", (a.integer(0) == 0 ? "" : aclName(a, 0)) + "=", "/" + aclName(a, 1)));
    }

    private static TarnException unrecognized(String privilege) {
        return new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized privilege type: \"" + privilege.strip() + "\"");
    }

    private static Stream<@Nullable Object[]> explode(Arguments a, String item) {
        Matcher parts = ACL_ITEM.matcher(item);
        if (!parts.matches()) {
            throw new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "invalid privilege: " + item);
        }
        String letters = parts.group(2);
        return Stream.of(Privilege.values())
                .filter(privilege -> letters.indexOf(privilege.letter()) >= 0)
                .map(privilege -> new Object[] {
                    roleOid(a, parts.group(3)),
                    roleOid(a, parts.group(1)),
                    privilege.name(),
                    letters.contains(privilege.letter() + "*")
                });
    }

    private static long roleOid(Arguments a, String name) {
        return name.isEmpty()
                ? 0
                : new OidCasts(OidAlias.REGROLE, ObjectFunctions.latestNames(a))
                        .require(name.matches("\\d+|\".*") ? name : '"' + name + '"')
                        .oid();
    }

    private static Optional<Boolean> onColumn(Arguments a) {
        Object column = object(a);
        return ObjectFunctions.relation(latestObjects(a), a, a.count() - 3)
                .filter(relation -> {
                    boolean exists = IntStream.range(0, relation.columns().size())
                            .anyMatch(
                                    i -> column.equals(relation.columns().get(i).name())
                                            || column.equals((long) relation.columnNumber(i)));
                    if (!exists && column instanceof String) {
                        throw OidCasts.undefined(ErrorCode.UNDEFINED_COLUMN, "column", column);
                    }
                    return exists || (Long) column < 0;
                })
                .map(relation -> has(
                        a,
                        a.count() == 3 ? SystemFunctions.services(a).authorizer() : user(a),
                        Privilege.ON_COLUMNS,
                        relation,
                        own -> column.equals(own.part())
                                || column.equals(latestObjects(a).catalog().nameOf(own))));
    }

    private static String signatures(String names, String objectTypes) {
        return Stream.of("", "user text, ", "user oid, ")
                .map(user -> names + "(" + user + "T, privileges text) -> boolean for " + objectTypes)
                .collect(Collectors.joining("; "));
    }

    private static Object object(Arguments a) {
        return a.value(a.count() - 2);
    }

    private static Authorizer user(Arguments a) {
        if (a.count() == 2) {
            return SystemFunctions.services(a).authorizer();
        }
        Long id = userId(a, a.value(0));
        if (id == null && a.value(0) instanceof String) {
            throw OidCasts.undefined(ErrorCode.UNDEFINED_OBJECT, "role", a.value(0));
        }
        return new Authorizer(latestObjects(a).catalog(), id == null ? UserDef.PUBLIC_ID : id);
    }

    private static @Nullable Long userId(Arguments a, Object nameOrOid) {
        if (nameOrOid.equals("public")) {
            return UserDef.PUBLIC_ID;
        }
        UserDef user = nameOrOid instanceof Long oid
                ? latestObjects(a).user(oid)
                : latestObjects(a).catalog().access().user((String) nameOrOid);
        return user == null ? null : user.id();
    }

    private static boolean hasRole(Arguments a) {
        for (int i = 0; i < a.count() - 1; i++) {
            if (a.value(i) instanceof String name
                    && latestObjects(a).catalog().access().user(name) == null) {
                throw OidCasts.undefined(ErrorCode.UNDEFINED_OBJECT, "role", name);
            }
        }
        Authorizer user = user(a);
        Long found = userId(a, object(a));
        long role = found == null ? UserDef.PUBLIC_ID : found;
        boolean result = false;
        for (String item : Collation.lower(a.text(a.count() - 1)).split(",", -1)) {
            result |= switch (item.strip().replaceFirst("^(member|usage|set) with (admin|grant) option$", "*")) {
                case "member" ->
                    user.isAdministrator()
                            || user.catalog()
                                    .access()
                                    .rolesOf(user.userId(), grant -> true)
                                    .contains(role);
                case "usage" -> user.inherits(role);
                case "set" -> user.canSet(role);
                case "*" -> user.administers(role);
                default -> throw unrecognized(item);
            };
        }
        return result;
    }

    private static Optional<String> schema(Arguments a) {
        if (object(a) instanceof Long oid) {
            return Optional.ofNullable(latestObjects(a).schema(oid));
        }
        String name = (String) object(a);
        if (!latestObjects(a).schemas().containsKey(name)) {
            throw OidCasts.undefined(ErrorCode.UNDEFINED_SCHEMA, "schema", name);
        }
        return Optional.of(name);
    }

    private static Optional<Boolean> onLargeObject(Arguments a) {
        Authorizer user = user(a);
        return Optional.ofNullable(SystemFunctions.services(a).largeObjects().acl((Long) object(a)))
                .map(acl -> hasAny(
                        a,
                        LargeObjectTables.PRIVILEGES,
                        (privilege, grantOption) -> grantOption
                                ? user.isAdministrator()
                                        || user.inheritedRoles().stream()
                                                .anyMatch(role -> acl.canGrant(role, privilege))
                                : user.has(acl, privilege)));
    }

    private static Optional<Boolean> onRoutine(Arguments a) {
        PgNames names = ObjectFunctions.latestNames(a);
        long oid = object(a) instanceof Long number
                ? number
                : new OidCasts(OidAlias.REGPROCEDURE, names).require(object(a)).oid();
        RoutineDef routine = latestObjects(a).routine(oid);
        return routine == null
                ? new OidCasts(OidAlias.REGPROC, names).nameOf(oid).map(name -> true)
                : Optional.of(has(a, routine.kind(), ObjectAddress.of(routine)));
    }

    private static Optional<Boolean> onRelation(Arguments a, ObjectKind kind) {
        return ObjectFunctions.relation(latestObjects(a), a, a.count() - 2).map(relation -> {
            if (kind == ObjectKind.SEQUENCE && relation.kind() != 'S') {
                throw new TarnException(
                        ErrorCode.WRONG_OBJECT_TYPE, "\"" + relation.name().name() + "\" is not a sequence");
            }
            return has(a, user(a), kind.privileges(), relation, column -> false);
        });
    }

    /** Tests the privileges on a relation, and on those of its columns that pass a test. */
    private static boolean has(
            Arguments a,
            Authorizer user,
            List<Privilege> valid,
            PgRelation relation,
            Predicate<ObjectAddress> columns) {
        SchemaObject object = relation.object();
        return hasAny(
                a,
                valid,
                (privilege, grantOption) -> object != null
                        ? Stream.concat(
                                        Stream.of(ObjectAddress.of(object)),
                                        user.catalog().access().columnsWithAcl(object.id()).stream()
                                                .filter(columns))
                                .anyMatch(address -> has(user, address, privilege, grantOption))
                        : user.isAdministrator()
                                || (privilege == Privilege.SELECT
                                        && !grantOption
                                        && !SystemRelation.isRestricted(
                                                relation.name().name())));
    }

    private static boolean has(Arguments a, ObjectKind kind, ObjectAddress object) {
        Authorizer user = user(a);
        return hasAny(a, kind.privileges(), (privilege, grantOption) -> has(user, object, privilege, grantOption));
    }

    /** Tests each listed privilege, and whether it is requested with the grant option. */
    private static boolean hasAny(Arguments a, List<Privilege> valid, BiPredicate<Privilege, Boolean> test) {
        boolean result = false;
        for (String item : Collation.lower(a.text(a.count() - 1)).split(",", -1)) {
            Privilege privilege = Privilege.find(item.replace(GRANT_OPTION, "").strip());
            if (privilege == null || !valid.contains(privilege)) {
                throw unrecognized(item);
            }
            result |= test.test(privilege, item.contains(GRANT_OPTION));
        }
        return result;
    }

    private static boolean has(Authorizer user, ObjectAddress object, Privilege privilege, boolean grantOption) {
        if (grantOption) {
            return user.isAdministrator()
                    || user.inheritedRoles().stream()
                            .anyMatch(
                                    role -> user.catalog().access().acl(object).canGrant(role, privilege));
        }
        return object.kind() == ObjectKind.SCHEMA
                ? user.hasOnSchema(object.name(), privilege)
                : user.has(object, privilege);
    }
}
