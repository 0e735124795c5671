package org.tarndb.planner.function.builtin;

import java.util.Optional;
import org.tarndb.parser.Identifiers;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.OidAlias;

/** The conversions of names and OIDs to the OID alias types. */
record OidCasts(OidAlias alias, PgNames names) {
    /** Converts a name or an OID, and fails for an unknown name. */
    NamedOid require(Object value) {
        return find(value).orElseThrow(() -> switch (alias) {
            case REGCLASS -> undefined(ErrorCode.UNDEFINED_TABLE, "relation", value);
            case REGTYPE -> undefined(ErrorCode.UNDEFINED_OBJECT, "type", value);
            case REGNAMESPACE -> undefined(ErrorCode.UNDEFINED_SCHEMA, "schema", value);
            case REGROLE -> undefined(ErrorCode.UNDEFINED_OBJECT, "role", value);
            case REGPROC, REGPROCEDURE -> undefined(ErrorCode.UNDEFINED_FUNCTION, "function", value);
        });
    }

    static TarnException undefined(ErrorCode code, String kind, Object name) {
        return new TarnException(code, kind + " \"" + name + "\" does not exist");
    }

    Optional<NamedOid> find(Object value) {
        return (value instanceof Long number ? Optional.of(number) : oidOf((String) value))
                .map(oid -> new NamedOid(oid, nameOf(oid).orElse(oid == 0 ? "-" : oid.toString())));
    }

    private Optional<Long> oidOf(String text) {
        if (text.matches("-|\\d{1,10}")) {
            return Optional.of(text.equals("-") ? 0 : Long.parseLong(text));
        }
        return switch (alias) {
            case REGCLASS -> Optional.ofNullable(names.findRelation(text)).map(PgRelation::oid);
            case REGTYPE -> Optional.ofNullable(names.findType(text)).map(PgType::oid);
            case REGNAMESPACE -> Optional.ofNullable(names.objects().schemas().get(simpleName(text)));
            case REGROLE ->
                Optional.ofNullable(names.objects().catalog().access().user(simpleName(text)))
                        .map(user -> PgObjects.userOid(user.id()));
            case REGPROC -> PgFunctions.find(simpleName(text.replaceFirst("^pg_catalog\\.", "")));
            case REGPROCEDURE -> throw unsupportedSignature();
        };
    }

    private static String simpleName(String text) {
        return PgNames.split(text, 1).get(0);
    }

    private Optional<String> nameOf(long oid) {
        PgObjects objects = names.objects();
        return switch (alias) {
            case REGCLASS ->
                Optional.ofNullable(objects.relation(oid)).map(PgRelation::name).map(names::printRelation);
            case REGTYPE -> Optional.ofNullable(objects.type(oid)).map(type -> names.printType(type, null));
            case REGNAMESPACE -> Optional.ofNullable(objects.schema(oid)).map(Identifiers::quote);
            case REGROLE ->
                Optional.ofNullable(objects.user(oid)).map(UserDef::name).map(Identifiers::quote);
            case REGPROC -> PgFunctions.nameOf(oid);
            case REGPROCEDURE -> PgFunctions.nameOf(oid).map(name -> { throw unsupportedSignature(); });
        };
    }

    private static TarnException unsupportedSignature() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "the signatures of built-in functions are not supported");
    }
}
