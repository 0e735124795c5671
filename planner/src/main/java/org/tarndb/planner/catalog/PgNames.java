package org.tarndb.planner.catalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * Conversions between objects and the names that denote them under a search path.
 *
 * @param quotesAll whether printed names are quoted even if that is unnecessary
 */
public record PgNames(PgObjects objects, SearchPath path, boolean quotesAll) {
    private static final LazyPattern ARRAY_BOUNDS =
            new LazyPattern("(?i)(?:\\sarray|\\[\\d*+])(?:\\s*+\\[\\d*+])*+\\s*+$");

    /** The names of built-in objects that have no quotes by default, and are not type keywords of the SQL standard. */
    private static final LazyPattern BARE_NAME = new LazyPattern(
            "(?!(boolean|smallint|integer|bigint|real|numeric|character|bit|interval|json)\\b)[a-z_]\\w*(?=(\\[])?$)");

    public PgNames(PgObjects objects, SearchPath path) {
        this(objects, path, false);
    }

    /** Returns the schemas to search, including the implicit ones. */
    public static List<String> lookupOrder(SearchPath path, Catalog catalog) {
        List<String> schemas = new ArrayList<>(path.lookupOrder(catalog));
        if (!schemas.contains(Catalog.PG_CATALOG)) {
            boolean isTemporaryImplicit =
                    path.temporarySchema() != null && !path.schemas().contains(SearchPath.TEMPORARY_ALIAS);
            schemas.add(isTemporaryImplicit ? 1 : 0, Catalog.PG_CATALOG);
        }
        return schemas;
    }

    public String quote(String name) {
        return Identifiers.quote(name, quotesAll);
    }

    /** Applies {@link #quotesAll} to the printed name of a built-in type or function. */
    public String quoteBuiltIn(String text) {
        Matcher name = quotesAll ? BARE_NAME.matcher(text) : null;
        return name != null && name.lookingAt() ? quote(name.group()) + text.substring(name.end()) : text;
    }

    public String qualified(ObjectName name) {
        return quote(name.schema()) + "." + quote(name.name());
    }

    /** Splits a name that has at most {@code maxParts} parts, or throws INVALID_NAME. */
    public static List<String> split(String text, int maxParts) {
        List<String> parts = Identifiers.split(text, '.');
        if (parts == null || parts.isEmpty() || parts.size() > maxParts) {
            throw new TarnException(ErrorCode.INVALID_NAME, "invalid name syntax: \"" + text + "\"");
        }
        return parts;
    }

    /** Returns names that search the same schemas, but need no privilege if they are qualified. */
    public PgNames unchecked() {
        return new PgNames(
                objects, new SearchPath(path.lookupOrder(objects.catalog()), path.temporarySchema()), quotesAll);
    }

    public PgNames forStoredSql() {
        return new PgNames(objects, path.forStoredSql(), quotesAll);
    }

    private List<String> localName(String text) {
        List<String> parts = split(text, 3);
        if (parts.size() == 3
                && !parts.get(0).equals(objects.catalog().access().database().name())) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "cross-database references are not implemented: " + text);
        }
        path.requireUsage(parts, objects.catalog());
        return parts;
    }

    private <T> @Nullable T find(List<String> parts, Function<ObjectName, @Nullable T> lookup) {
        int last = parts.size() - 1;
        for (String schema :
                last == 0 ? lookupOrder(path, objects.catalog()) : List.of(path.expand(parts.get(last - 1)))) {
            T found = lookup.apply(new ObjectName(schema, parts.get(last)));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    public @Nullable PgRelation findRelation(String text) {
        return find(localName(text), objects::relation);
    }

    /** Returns a user-defined collation, or null. */
    public @Nullable Collation findCollation(String text) {
        Catalog catalog = objects.catalog();
        return find(
                localName(text),
                name -> catalog.find(Namespace.COLLATION, name).stream()
                        .map(address -> ((CollationDef) catalog.containerOf(address)).definition())
                        .findAny()
                        .orElse(null));
    }

    public @Nullable PgType findType(String text) {
        Matcher bounds = ARRAY_BOUNDS.matcher(text);
        if (bounds.find()) {
            PgType element = findType(text.substring(0, bounds.start()));
            return element == null ? null : objects.type(element.arrayOid());
        }
        // Without quotes, "char" is the SQL type and not PostgreSQL's one-byte type.
        List<String> parts = text.equalsIgnoreCase("char") ? null : Identifiers.split(text, '.');
        PgType named = parts == null || parts.isEmpty() ? null : find(localName(text), objects::type);
        SqlType builtin = named == null ? BuiltinTypes.parse(text.strip()) : null;
        return builtin == null ? named : objects.type(TypeOids.of(builtin));
    }

    /** Returns whether a relation can be named without its schema. */
    public boolean isVisible(ObjectName relation) {
        PgRelation found = find(List.of(relation.name()), objects::relation);
        return found != null && found.name().equals(relation);
    }

    public boolean isVisible(PgType type) {
        return type.equals(find(List.of(type.name().name()), objects::type));
    }

    /** Returns the qualifier of an extension's function or operator, which is empty if the schema is searched. */
    public String prefix(String schema) {
        return lookupOrder(path, objects.catalog()).contains(schema) ? "" : quote(schema) + ".";
    }

    /** Returns whether the search path has one schema before another. Both must be in the path. */
    public boolean precedes(String schema, String other) {
        List<String> order = lookupOrder(path, objects.catalog());
        return order.indexOf(schema) < order.indexOf(other);
    }

    public String printRelation(ObjectName name) {
        return isVisible(name) ? quote(name.name()) : qualified(name);
    }

    /** Returns the name of a relation or function, with its schema unless the search path finds it. */
    public String print(SchemaObject object) {
        ObjectName found = find(
                List.of(object.name().name()),
                name -> objects.catalog().find(object.namespace(), name).isEmpty() ? null : name);
        return object.name().equals(found) ? quote(object.name().name()) : qualified(object.name());
    }

    public String print(Collation collation) {
        return collation.isUserDefined() ? print(new CollationDef(collation)) : quote(collation.name());
    }

    /** Returns the SQL name of a type with a modifier, or without one if it is null. */
    public String printType(PgType type, @Nullable Long modifier) {
        if (type.element() != null) {
            return printType(type.element(), modifier) + "[]";
        }
        String name = type.name().name();
        if (type.definition() != null || type.isComposite() || type.oid() == PgObjects.ANY_OID) {
            boolean modified = modifier != null && modifier >= 0 && type.definition() instanceof ExtensionDef;
            return (isVisible(type) ? quote(name) : qualified(type.name())) + (modified ? "(" + modifier + ")" : "");
        }
        if (!name.equals(type.type().shortName())) {
            return quoteBuiltIn(name);
        }
        if (type.type().kind() == TypeKind.BIT && modifier != null && modifier < 0) {
            return "\"bit\""; // BIT means BIT(1).
        }
        return quoteBuiltIn(
                modifier == null
                        ? type.type().toString().replace("bpchar", "character")
                        : TypeOids.withModifier(type.type(), modifier.intValue())
                                .toString());
    }

    /** Returns the name of the type of a parameter. */
    public String printType(ColumnDef value) {
        return printType(Objects.requireNonNull(objects.type(value.typeOid())), null);
    }

    /** Returns the visible routines with a name, except for temporary ones unless it is qualified. */
    public List<RoutineDef> findRoutines(String text) {
        return PgRoutines.visible(localName(text), path, objects.catalog());
    }

    public boolean isVisible(RoutineDef routine) {
        return findRoutines(quote(routine.name().name())).contains(routine);
    }

    /** Returns the name of a routine and its input types, as {@code regprocedure} shows them. */
    public String printSignature(RoutineDef routine) {
        return (isVisible(routine) ? quote(routine.name().name()) : qualified(routine.name()))
                + routine.inputOids().stream()
                        .map(oid -> printType(Objects.requireNonNull(objects.type(oid)), null))
                        .collect(Collectors.joining(",", "(", ")"));
    }

    /** Returns the kind, schema, name and qualified identity of an object, as {@code pg_identify_object} does. */
    public @Nullable Object[] identify(PgObjects.Location location) {
        if (location.classOid() == PgObjects.PG_REWRITE_OID) {
            PgRelation view = objects.relation(location.oid() - 1);
            return new @Nullable Object[] {
                "rule", null, null, view == null ? null : "\"_RETURN\" on " + qualified(view.name())
            };
        }
        PgType type = location.classOid() == PgObjects.PG_TYPE_OID ? objects.type(location.oid()) : null;
        if (type != null && type.definition() != null) {
            String identity = type.element() == null
                    ? qualified(type.name())
                    : qualified(type.element().name()) + "[]";
            return new Object[] {
                "type", quote(type.name().schema()), quote(type.name().name()), identity
            };
        }
        PgConstraint constraint =
                location.classOid() == PgObjects.PG_CONSTRAINT_OID ? objects.constraint(location.oid()) : null;
        if (constraint != null) {
            ObjectName owner = constraint.table().name();
            return new @Nullable Object[] {
                (constraint.onDomain() ? "domain" : "table") + " constraint",
                quote(owner.schema()),
                null,
                quote(constraint.name()) + " on " + qualified(owner)
            };
        }
        PgTrigger trigger = location.classOid() == PgObjects.PG_TRIGGER_OID ? objects.trigger(location.oid()) : null;
        if (trigger != null) {
            return new @Nullable Object[] {
                "trigger",
                null,
                null,
                quote(trigger.trigger().name()) + " on "
                        + qualified(trigger.relation().name())
            };
        }
        if (location.equals(PgObjects.PLPGSQL)) {
            return new @Nullable Object[] {"language", null, "plpgsql", "plpgsql"};
        }
        ObjectAddress address = objects.addressAt(location);
        if (address == null) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "only user-defined objects can be identified");
        }
        String name = quote(Objects.requireNonNull(objects.catalog().nameOf(address)));

        if (address.kind() == ObjectKind.SCHEMA || address.kind() == ObjectKind.EXTENSION) {
            return new @Nullable Object[] {address.kind().label(), null, name, name};
        }
        SchemaObject object = objects.catalog().containerOf(address);
        String schema = quote(object.name().schema());
        String kind = object.kind().label();
        return switch (address.kind()) {
            case COLUMN ->
                new Object[] {
                    kind + " column", schema, quote(object.name().name()), qualified(object.name()) + "." + name
                };
            case FUNCTION, PROCEDURE ->
                new @Nullable Object[] {
                    kind,
                    schema,
                    null,
                    new PgNames(objects, SearchPath.of(), quotesAll).printSignature((RoutineDef) object)
                };
            case DEFAULT ->
                new @Nullable Object[] {"default value", null, null, "for " + qualified(object.name()) + "." + name};
            default -> new Object[] {address.kind().label(), schema, name, schema + "." + name};
        };
    }

    /**
     * Implements {@code pg_describe_object} for objects other than functions and operator classes. Returns null if the
     * object does not exist.
     */
    public @Nullable String describe(PgObjects.Location location) {
        long catalog = location.classOid();
        long oid = location.oid();
        if (catalog == PgObjects.PG_REWRITE_OID) {
            PgRelation view = objects.relation(oid - 1);
            return view == null || view.object() == null || view.object().query() == null
                    ? null
                    : "rule _RETURN on " + describe(view);
        }
        if (catalog == PgObjects.PG_CLASS_OID) {
            PgRelation relation = objects.relation(oid);
            return relation == null
                    ? null
                    : location.column() == 0 ? describe(relation) : describeColumn(relation, location.column());
        }
        if (catalog == PgObjects.PG_TYPE_OID) {
            PgType type = objects.type(oid);
            return type == null ? null : "type " + printType(type, null);
        }
        if (catalog == PgObjects.PG_CONSTRAINT_OID) {
            PgConstraint constraint = objects.constraint(oid);
            return constraint == null
                    ? null
                    : "constraint " + constraint.name()
                            + (constraint.onDomain() ? "" : " on " + describe(PgRelation.of(constraint.table())));
        }
        if (catalog == PgObjects.PG_TRIGGER_OID) {
            PgTrigger trigger = objects.trigger(oid);
            return trigger == null
                    ? null
                    : "trigger " + trigger.trigger().name() + " on " + describe(PgRelation.of(trigger.relation()));
        }
        if (location.equals(PgObjects.PLPGSQL)) {
            return "language plpgsql";
        }
        ObjectAddress address = objects.addressAt(location);
        if (address != null && (address.kind() == ObjectKind.SCHEMA || address.kind() == ObjectKind.EXTENSION)) {
            return address.kind().label() + " " + objects.catalog().nameOf(address);
        }
        if (address != null && address.kind() == ObjectKind.COLLATION) {
            return "collation " + print(objects.catalog().containerOf(address));
        }
        if (address != null && address.kind() == ObjectKind.STATISTICS) {
            return "statistics object " + print(objects.catalog().containerOf(address));
        }
        if (address == null || address.kind() != ObjectKind.DEFAULT) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "describing this object is not supported");
        }
        return "default value for column " + objects.catalog().nameOf(address) + " of "
                + describe(PgRelation.of(objects.catalog().containerOf(address)));
    }

    private @Nullable String describeColumn(PgRelation relation, long number) {
        if (number < 0) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "describing a system column is not supported");
        }
        return IntStream.range(0, relation.columns().size())
                .filter(i -> relation.columnNumber(i) == number)
                .mapToObj(i -> "column " + relation.columns().get(i).name() + " of " + describe(relation))
                .findAny()
                .orElse(null);
    }

    private String describe(PgRelation relation) {
        return switch (relation.kind()) {
                    case 'i' -> "index ";
                    case 'S' -> "sequence ";
                    case 'v' -> "view ";
                    case 'm' -> "materialized view ";
                    case 'c' -> "composite type ";
                    default -> "table ";
                }
                + printRelation(relation.name());
    }

    /** Joins the parts of a generated name, shortening the longer of the first two until the name fits. */
    public static String compose(String table, String columns, String suffix) {
        String separator = columns.isEmpty() ? "" : "_";
        int tableBytes = table.getBytes(StandardCharsets.UTF_8).length;
        int columnsBytes = columns.getBytes(StandardCharsets.UTF_8).length;
        while (tableBytes + separator.length() + columnsBytes + 1 + suffix.length() > Identifier.MAX_BYTES) {
            if (tableBytes > columnsBytes) {
                tableBytes--;
            } else {
                columnsBytes--;
            }
        }
        return Identifier.truncate(table, tableBytes) + separator + Identifier.truncate(columns, columnsBytes) + "_"
                + suffix;
    }
}
