package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgTuning;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.builtin.PgFunctions;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The views of {@code pg_catalog} that describe types. */
final class PgTypeViews {

    private static final Set<String> PREFERRED =
            Set.of("bool", "text", "oid", "float8", "inet", "timestamptz", "interval", "varbit");

    private record Label(long typeOid, double order, String text, long key) {}

    private PgTypeViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(types(), enums(), ranges());
    }

    private static ViewBuilder<?> types() {
        return view("pg_type", scan -> scan.selected().types())
                .column("oid", PgType::oid)
                .column("typname", t -> t.name().name())
                .column("typnamespace", (t, scan) -> scan.schemaOid(t.name()))
                .column("typowner", (t, scan) -> scan.ownerOid(t.definition()))
                .column("typlen", PgType::length)
                .column("typbyval", t -> t.length() > 0 && (t.type().kind() == TypeKind.UNKNOWN || isByValue(t.type())))
                .column(
                        "typtype",
                        t -> t.domain() != null
                                ? 'd'
                                : isPseudo(t)
                                        ? 'p'
                                        : t.isComposite()
                                                ? 'c'
                                                : switch (t.type().kind().category()) {
                                                    case 'E' -> 'e';
                                                    case 'R' -> ((RangeType) t.type()).isMultirange() ? 'm' : 'r';
                                                    case 'P', 'X' -> 'p';
                                                    default -> 'b';
                                                })
                .column(
                        "typcategory",
                        t -> isPseudo(t)
                                ? 'P'
                                : t.isComposite() || t.type().compositeDef() != null
                                        ? 'C'
                                        : t.type().equals(SqlType.BYTE_CHAR) || SystemType.isSerialized(t.type())
                                                ? 'Z'
                                                : ExtensionType.isString(t.type())
                                                        ? 'S'
                                                        : t.type().kind().category())
                .column("typdelim", t -> ',')
                .column("typrelid", PgType::relationOid)
                .column("typelem", PgTypeViews::elementOid)
                .column("typarray", PgType::arrayOid)
                .column(
                        "typispreferred",
                        t -> t.definition() == null
                                && PREFERRED.contains(t.name().name()))
                .column("typsubscript", t -> PgFunctions.support(subscriptKind(t) + "_subscript_handler"))
                .column("typmodin", t -> modifierSupport(t, "typmodin"))
                .column("typmodout", t -> modifierSupport(t, "typmodout"))
                .column(
                        "typanalyze",
                        t -> PgFunctions.support(
                                (t.type().equals(SqlType.of(TypeKind.TSVECTOR)) ? "ts" : supportKind(t))
                                        + "_typanalyze"))
                .column("typinput", t -> support(t, "in"))
                .column("typoutput", t -> support(t, "out"))
                .column("typreceive", t -> support(t, "recv"))
                .column("typsend", t -> support(t, "send"))
                .column("typalign", t -> alignment(t))
                .column("typstorage", PgTypeViews::storage)
                .column("typnotnull", ofDomain(domain -> domain.notNull() != null, false))
                .column("typbasetype", ofDomain(domain -> domain.value().typeOid(), 0))
                .column(
                        "typtypmod",
                        ofDomain(
                                domain -> domain.value().domain() == null
                                        ? TypeOids.modifier(domain.value().type())
                                        : -1,
                                -1))
                .column("typndims", ofDomain(domain -> domain.value().dimensions(), 0))
                .column("typcollation", t -> collation(t.type()))
                .column(
                        "typdefaultbin",
                        ofDomain(domain -> PgExpressions.defaults(null, List.of(domain.value())), null))
                .column(
                        "typdefault",
                        (t, scan) -> t.domain() == null
                                ? null
                                : scan.definitions().defaultOf(t.domain().value(), null))
                .key(Key.OID, "oid")
                .key(Key.NAME, "typname");
    }

    private static ViewBuilder.Property<PgType> ofDomain(
            ViewBuilder.Property<DomainDef> property, @Nullable Object otherwise) {
        return type -> type.domain() == null ? otherwise : property.of(type.domain());
    }

    private static NamedOid support(PgType type, String action) {
        String kind = type.domain() != null && Set.of("in", "recv").contains(action) ? "domain" : supportKind(type);
        return (kind.equals("aclitem") || kind.equals("gtsvector"))
                        && Set.of("recv", "send").contains(action)
                ? NamedOid.NONE
                : PgFunctions.support(kind, action);
    }

    /** Returns the type or the class of types whose support functions a type uses. */
    private static String supportKind(PgType type) {
        return type.type() instanceof RangeType range
                ? (range.isMultirange() ? "multirange" : "range")
                : switch (type.type().kind()) {
                    case ARRAY -> type.type().isVector() ? type.type().shortName() : "array";
                    case ROW -> "record";
                    case ENUM -> "enum";
                    case REFCURSOR -> "text";
                    case UNKNOWN -> type.name().name();
                    case SYSTEM ->
                        type.domain() == null ? type.name().name() : type.type().shortName();
                    default -> type.type().shortName();
                };
    }

    /** Returns whether a type is {@code record[]}, {@code cstring}, or a pseudo-type that only signatures contain. */
    private static boolean isPseudo(PgType type) {
        return type.definition() == null
                && (Set.of("_record", "cstring").contains(type.name().name())
                        || (type.type().kind() == TypeKind.UNKNOWN
                                && !type.name().name().equals("unknown")));
    }

    private static NamedOid modifierSupport(PgType type, String action) {
        return type.definition() == null
                ? PgFunctions.support(type.type().baseType().shortName() + action)
                : NamedOid.NONE;
    }

    static boolean isByValue(SqlType type) {
        return Set.of(1, 2, 4, 8).contains(TypeOids.length(type)) && type.kind() != TypeKind.MACADDR8;
    }

    static char storage(PgType type) {
        boolean extended =
                isPseudo(type) ? type.length() == -1 : type.name().name().equals("gbtreekey_var");
        return extended ? 'x' : PgTuning.storage(type.type());
    }

    static char alignment(PgType type) {
        return isPseudo(type) ? (type.length() == 4 ? 'i' : type.length() == -2 ? 'c' : 'd') : alignment(type.type());
    }

    static char alignment(SqlType type) {
        if (type.kind() == TypeKind.ARRAY || type instanceof RangeType) {
            return alignment(type instanceof RangeType range ? range.subtype() : type.element()) == 'd' ? 'd' : 'i';
        }
        return switch (type.kind() == TypeKind.ROW ? "record" : type.shortName()) {
            case "bool", "char", "name", "uuid", "unknown" -> 'c';
            case "int2", "tid" -> 's';
            case "int8",
                    "float8",
                    "time",
                    "timetz",
                    "timestamp",
                    "timestamptz",
                    "interval",
                    "record",
                    "anyelement",
                    "aclitem",
                    "point",
                    "money",
                    "xid8",
                    "pg_snapshot",
                    "txid_snapshot",
                    "pg_lsn" -> 'd';
            default -> 'i';
        };
    }

    /** Returns the OID of a type's collation, or 0 if it has none. */
    static long collation(SqlType type) {
        return (type.baseType().kind().isCharacter() && !type.baseType().equals(SqlType.BYTE_CHAR))
                        || SystemType.isSerialized(type)
                        || ExtensionType.isString(type.baseType())
                ? Collation.of(type).oid()
                : 0;
    }

    private static long elementOid(PgType t) {
        if (t.element() != null) {
            return t.element().oid();
        } else if (t.type().isVector()) {
            return TypeOids.of(t.type().element());
        } else if (t.oid() == TypeOids.of(SqlType.NAME)) {
            return TypeOids.of(SqlType.BYTE_CHAR);
        }
        return t.domain() == null && t.type().kind() == TypeKind.POINT ? TypeOids.of(SqlType.DOUBLE) : 0;
    }

    private static String subscriptKind(PgType t) {
        return t.domain() != null
                ? ""
                : switch (t.type().kind()) {
                    case ARRAY -> "array";
                    case POINT -> "raw_array";
                    default ->
                        t.type().equals(SqlType.NAME) ? "raw_array" : t.type().shortName();
                };
    }

    private static ViewBuilder<?> ranges() {
        return view(
                        "pg_range",
                        scan -> Stream.concat(
                                RangeType.all().stream(),
                                scan.selected(RangeTypeDef.class)
                                        .map(RangeTypeDef::range)
                                        .filter(type -> !type.isMultirange())))
                .column("rngtypid", type -> TypeOids.of(type))
                .column("rngsubtype", type -> TypeOids.of(type.subtype()))
                .column("rngmultitypid", type -> TypeOids.of(type.multirangeType()))
                .column("rngcollation", type -> collation(type.subtype()))
                .column("rngsubopc", type -> OperatorViews.classOid(IndexMethod.BTREE, null, type.subtype()));
    }

    private static ViewBuilder<?> enums() {
        return view("pg_enum", scan -> scan.selected(TypeDef.class).flatMap(PgTypeViews::labels))
                .column("oid", PgTypeViews::oid)
                .column("enumtypid", Label::typeOid)
                .column("enumsortorder", Label::order)
                .column("enumlabel", Label::text)
                .key(Key.OID, "enumtypid")
                .small();
    }

    private static Stream<Label> labels(TypeDef type) {
        EnumDef definition = type.definition();
        // As in PostgreSQL, a new label gets a number between its neighbors until a float cannot distinguish them.
        List<Float> orders = definition.keys().stream()
                .map(key -> (float) (1 + (double) key / EnumDef.KEY_SPACING))
                .toList();
        boolean distinct = Set.copyOf(orders).size() == orders.size();
        return IntStream.range(0, definition.labels().size())
                .mapToObj(i -> new Label(
                        TypeOids.of(type.type()),
                        distinct ? orders.get(i) : i + 1,
                        definition.labels().get(i),
                        definition.keys().get(i)));
    }

    /** Returns an OID that never changes. As in PostgreSQL, those of appended labels ascend. */
    private static long oid(Label label) {
        return label.key % EnumDef.KEY_SPACING == 0
                ? PgObjects.hashedOid(label.typeOid, "") + label.key / EnumDef.KEY_SPACING
                : PgObjects.hashedOid(label.typeOid, Long.toString(label.key));
    }
}
