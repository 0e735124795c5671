package org.tarndb.planner.function.builtin;

import static org.tarndb.planner.function.builtin.ObjectFunctions.lookup;
import static org.tarndb.planner.function.builtin.ObjectFunctions.names;
import static org.tarndb.planner.function.builtin.ObjectFunctions.objects;
import static org.tarndb.planner.function.builtin.ObjectFunctions.relation;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.catalog.TypeFacet;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The helper functions of {@code information_schema}, and the functions on types, indexes and transaction numbers. */
final class InformationFunctions implements FunctionLibrary {
    private static final Pattern SIZE = Pattern.compile(
            "(?i)\\s*([-+]?(?:\\d{1,99}\\.?\\d{0,99}|\\.\\d{1,99})(?:e[-+]?\\d{1,3})?)\\s*(bytes|[kmgtp]?b)?\\s*");

    /** A quoted or unquoted part of a qualified name, and the period after it if there is one. */
    private static final Pattern NAME_PART =
            Pattern.compile("\\G\\s*+(?:\"((?:[^\"]++|\"\")++)\"|([a-zA-Z_\\P{ASCII}][\\w$\\P{ASCII}]*+))\\s*+(\\.?)");

    /** The methods that have each property in PostgreSQL. */
    private static final Map<String, String> METHOD_PROPERTIES = Map.of(
            "can_order",
            "btree",
            "can_unique",
            "btree",
            "can_multi_col",
            "btree|gist|gin|brin",
            "can_exclude",
            "btree|hash|gist|spgist",
            "can_include",
            "btree|gist|spgist");

    private static final Map<String, String> INDEX_PROPERTIES = Map.of(
            "clusterable",
            "btree|gist",
            "index_scan",
            "btree|hash|gist|spgist|hnsw|ivfflat",
            "bitmap_scan",
            "btree|hash|gist|spgist|gin|brin",
            "backward_scan",
            "btree|hash");

    @Override
    public void declare(Declarations d) {
        types(d);
        indexes(d);
        d.scalar("nameconcatoid(name, oid) -> name", "A routine's specific name.", a -> {
            String suffix = "_" + a.integer(1);
            return Identifier.truncate(a.text(0), Identifier.MAX_BYTES - suffix.length()) + suffix;
        });
        d.scalar("parse_ident(text) -> text[]", "Parts of a qualified name.", a -> parseName(a.text(0), true));
        d.scalar(
                "parse_ident(text, boolean) -> text[]",
                "Parts of a qualified name. With false, ignores the text after the name.",
                a -> parseName(a.text(0), a.bool(1)));
        d.scalar(
                "pg_column_size(any) -> integer",
                "Estimated bytes of a value, with PostgreSQL's header and before compression.",
                a -> {
                    int length = TypeOids.length(a.type(0));
                    return length > 0
                            ? (long) length
                            : (long) Integer.BYTES + a.type(0).encode(a.value(0)).length;
                });
        d.scalar("pg_size_bytes(text) -> bigint", "Converts a size with a unit to bytes.", a -> bytes(a.text(0)));
        lookup(
                d,
                "pg_relation_filenode(regclass) -> oid",
                "The `relfilenode` of a relation.",
                a -> relation(a, 0)
                        .filter(relation -> "vc".indexOf(relation.kind()) < 0)
                        .map(PgRelation::oid));
        lookup(
                d,
                "pg_sequence_last_value(regclass) -> bigint",
                "Last value of a sequence, or null if it is unused.",
                a -> relation(a, 0)
                        .filter(relation -> relation.kind() == 'S')
                        .map(PgRelation::object)
                        .map(sequence -> SystemFunctions.services(a).sequences().lastValue(sequence.id())));
        d.scalar(
                        "pg_export_snapshot() -> text",
                        "ID of the read snapshot, for `SET TRANSACTION SNAPSHOT`.",
                        a -> SystemFunctions.services(a).exportSnapshot())
                .volatileResult();
    }

    /** Splits a qualified name. As in PostgreSQL, long parts are not truncated. */
    private static List<String> parseName(String text, boolean strict) {
        List<String> parts = new ArrayList<>();
        Matcher part = NAME_PART.matcher(text);
        while (part.find()) {
            parts.add(
                    part.group(1) == null
                            ? Identifier.fold(part.group(2))
                            : part.group(1).replace("\"\"", "\""));
            if (part.group(3).isEmpty()) {
                if (strict && part.end() < text.length()) {
                    break;
                }
                return parts;
            }
        }
        throw new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE, "string is not a valid identifier: \"" + text + "\"");
    }

    private static void types(Declarations d) {
        for (TypeFacet facet : TypeFacet.values()) {
            String column = facet.name().toLowerCase(Locale.ROOT);
            lookup(
                    d,
                    "_pg_" + column.replace("character", "char").replace("maximum", "max")
                            + "(type oid, modifier integer) -> "
                            + (facet == TypeFacet.INTERVAL_TYPE ? "text" : "integer"),
                    "The `" + column + "` of a type.",
                    a -> Optional.ofNullable(TypeOids.builtin((int) a.integer(0)))
                            .map(type -> facet.of(TypeOids.withModifier(type, (int) a.integer(1))))
                            .map(value -> value instanceof Integer number ? (Object) number.longValue() : value));
        }
        lookup(
                d,
                "_pg_truetypid(attribute any, type any) -> oid",
                "Type of a column, or the base type of its domain.",
                a -> underlying(a, "atttypid", "typbasetype"));
        lookup(
                d,
                "_pg_truetypmod(attribute any, type any) -> integer",
                "Modifier of that type.",
                a -> underlying(a, "atttypmod", "typtypmod"));
        lookup(
                d,
                "pg_basetype(regtype) -> regtype",
                "Base type of a domain, or else the type itself.",
                a -> Optional.ofNullable(objects(a).type(((NamedOid) a.value(0)).oid()))
                        .map(type -> new OidCasts(OidAlias.REGTYPE, names(a))
                                .require(type.domain() == null ? type.oid() : TypeOids.of(type.type()))));
        lookup(
                d,
                "to_regtypemod(text) -> integer",
                "Modifier in the name of a type.",
                a -> Optional.ofNullable(names(a).findType(a.text(0))).map(found -> {
                    SqlType type = BuiltinTypes.parse(a.text(0).strip());
                    return type == null ? -1L : TypeOids.modifier(type);
                }));
    }

    /** Reads a field of a row of {@code pg_attribute}, or of a row of {@code pg_type} if that is a domain. */
    private static Optional<Object> underlying(Arguments a, String ofColumn, String ofDomain) {
        return field(a, 1, "pg_type", "typtype").equals(Optional.of("d"))
                ? field(a, 1, "pg_type", ofDomain)
                : field(a, 0, "pg_attribute", ofColumn);
    }

    private static Optional<Object> field(Arguments a, int index, String view, String name) {
        List<SystemRelation.Column> columns =
                Objects.requireNonNull(SystemRelation.find(view)).columns();
        if (a.type(index).kind() != TypeKind.ROW
                || !a.type(index).fields().stream()
                        .map(SqlType.Field::type)
                        .toList()
                        .equals(columns.stream()
                                .map(SystemRelation.Column::type)
                                .toList())) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_FUNCTION, "argument " + (index + 1) + " must be a row of " + view);
        }
        return Optional.ofNullable(((List<?>) a.value(index))
                .get(columns.stream().map(SystemRelation.Column::name).toList().indexOf(name)));
    }

    private static void indexes(Declarations d) {
        lookup(
                d,
                "_pg_index_position(index oid, column_number smallint) -> integer",
                "Position of a column in an index.",
                a -> index(a).flatMap(index -> {
                    List<Integer> ordinals = PgRelation.ordinals(index.requireIndex());
                    return IntStream.range(0, ordinals.size())
                            .filter(i ->
                                    (ordinals.get(i) < 0 ? 0 : index.table().columnNumber(ordinals.get(i)))
                                            == a.integer(1))
                            .mapToObj(i -> i + 1L)
                            .findFirst();
                }));
        lookup(
                d,
                "pg_get_replica_identity_index(regclass) -> regclass",
                "Index of the primary key.",
                a -> relation(a, 0)
                        .filter(table -> table.kind() == 'r')
                        .flatMap(table -> objects(a)
                                .withOid(table.oid())
                                .relations('i')
                                .filter(PgRelation::isPrimaryKey)
                                .findAny())
                        .map(index -> new OidCasts(OidAlias.REGCLASS, names(a)).require(index.oid())));
        lookup(
                d,
                "pg_index_column_has_property(regclass, position integer, property text) -> boolean",
                "Whether a column of an index has a property, such as `desc`.",
                a -> index(a).filter(index -> a.integer(1) >= 1
                                && a.integer(1) <= index.columns().size())
                        .map(index -> hasProperty(
                                index.requireIndex().shape(), (int) a.integer(1) - 1, Collation.lower(a.text(2)))));
        lookup(
                d,
                "pg_index_has_property(regclass, property text) -> boolean",
                "Whether an index has a property, such as `backward_scan`.",
                a -> index(a).flatMap(index ->
                        hasProperty(index.requireIndex().shape().method(), a.text(1), INDEX_PROPERTIES)));
        lookup(
                d,
                "pg_indexam_has_property(oid, property text) -> boolean",
                "Whether an index method has a property, such as `can_order`.",
                a -> Stream.of(IndexMethod.values())
                        .filter(method -> method.oid() == a.integer(0))
                        .findAny()
                        .flatMap(method -> hasProperty(method, a.text(1), METHOD_PROPERTIES)));
    }

    private static Optional<Boolean> hasProperty(IndexMethod method, String name, Map<String, String> properties) {
        return Optional.ofNullable(properties.get(Collation.lower(name))).map(method.sqlName()::matches);
    }

    private static Optional<PgRelation> index(Arguments a) {
        return relation(a, 0).filter(relation -> relation.index() != null);
    }

    private static @Nullable Boolean hasProperty(IndexShape shape, int position, String property) {
        boolean ordered = shape.method() == IndexMethod.BTREE;
        IndexColumn key = position < shape.columns().size() ? shape.columns().get(position) : null;
        return switch (property) {
            case "asc", "desc" -> key == null ? null : ordered && key.descending() == property.equals("desc");
            case "nulls_first", "nulls_last" ->
                key == null ? null : ordered && key.nullsFirst() == property.equals("nulls_first");
            case "orderable" -> ordered && key != null;
            case "search_array", "search_nulls" -> key == null ? null : ordered;
            case "returnable" -> ordered;
            case "distance_orderable" -> false;
            default -> null;
        };
    }

    private static long bytes(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid size: \"" + text + "\"");
        }
        int power = size.group(2) == null
                ? 0
                : "bkmgtp".indexOf(Character.toLowerCase(size.group(2).charAt(0)));
        return (Long) Objects.requireNonNull(Casts.cast(
                new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1L << (10 * power))),
                SqlType.of(TypeKind.DECIMAL),
                SqlType.BIGINT));
    }
}
