package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.StoredText;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The resolver of object names, which looks them up in a catalog along a search path. */
public record NameResolver(Catalog catalog, SearchPath path) {
    private static final Catalog EMPTY_CATALOG = Catalog.empty();

    /**
     * Returns a resolver that knows only the types of some columns, for expressions that are bound without a catalog.
     */
    public static NameResolver ofTypes(List<ColumnDef> columns, TableDef table, String sql) {
        List<SchemaObject> types = new ArrayList<>();
        for (StoredText.MarkedCollation marked : StoredText.collations(sql)) {
            types.add(StoredSql.collationOf(
                    marked.definition(), parse(marked.name()).texts()));
        }
        for (ColumnDef column : columns) {
            if (column.type().baseType().kind() != TypeKind.ROW
                    && column.embeddedTypeIds().isEmpty()
                    && column.domain() == null) {
                continue;
            }
            types.addAll(TypeDef.usedBy(List.of(column.type())));
            column.type().withNestedTypes().forEach(type -> {
                if (type.kind() == TypeKind.RANGE && type instanceof RangeType range) {
                    types.addAll(
                            List.of(new RangeTypeDef(range.rangeType()), new RangeTypeDef(range.multirangeType())));
                }
                Stream.ofNullable(type.compositeDef()).map(CompositeTypeDef::of).forEach(types::add);
            });
            DomainDef.Use element = ExpressionDomains.element(column.domain(), true);
            if (element != null && column.type().kind() == TypeKind.ARRAY) {
                types.add(element.definition());
            }
        }
        Catalog catalog = catalogOf(table, types);
        return new NameResolver(catalog, new SearchPath(List.copyOf(catalog.schemas()), null));
    }

    /** Returns a catalog that has only some objects, and the default collation of a table's database. */
    public static Catalog catalogOf(TableDef table, List<SchemaObject> objects) {
        Catalog catalog = table.icuLocale() == null
                ? EMPTY_CATALOG
                : EMPTY_CATALOG.withProperty(DatabaseProperty.ICU_LOCALE.name(), table.icuLocale());
        for (SchemaObject object : objects) {
            catalog = catalog.withSchema(object.name().schema()).withObject(object);
        }
        return catalog;
    }

    /** Returns the resolver for stored SQL, whose names need no USAGE on their schemas. */
    public NameResolver forStoredSql() {
        return new NameResolver(catalog, path.forStoredSql());
    }

    /** Parses a name that is given as a string, as in {@code nextval('app."Ids"')}. Throws INVALID_NAME. */
    public static QualifiedName parse(String text) {
        return Identifiers.qualified(PgNames.split(text, Integer.MAX_VALUE));
    }

    /** Returns the schema-qualified SQL text of a name. */
    public static String print(ObjectName name) {
        return Identifiers.quote(name.schema()) + "." + Identifiers.quote(name.name());
    }
    /** Returns the schema-qualified name of a table, view, sequence or type, whether or not the object exists. */
    public ObjectName resolve(QualifiedName name) {
        return resolve(name, candidate -> catalog.object(candidate) != null);
    }

    /** Returns the schema-qualified name of an index or constraint, whether or not it exists. */
    public ObjectName resolveIndex(QualifiedName name) {
        return resolve(
                name, candidate -> catalog.index(candidate) != null || catalog.tableOfConstraint(candidate) != null);
    }

    /** Qualifies a name with the first schema of the search path in which it exists. */
    public ObjectName resolve(QualifiedName name, Predicate<ObjectName> exists) {
        String last = name.last().text();
        if (!name.isSimple()) {
            return new ObjectName(schemaOf(name), last);
        }
        List<String> schemas = last.startsWith("pg_") ? PgNames.lookupOrder(path, catalog) : path.lookupOrder(catalog);
        for (int i = 0; i < schemas.size(); i++) {
            ObjectName candidate = new ObjectName(schemas.get(i), last);
            if (exists.test(candidate) || isSystemView(candidate)) {
                return candidate;
            }
        }
        if (last.startsWith("pg_")) {
            return new ObjectName(Catalog.PG_CATALOG, last);
        }
        return new ObjectName(
                schemas.contains(Catalog.INFORMATION_SCHEMA)
                        ? Catalog.INFORMATION_SCHEMA
                        : Objects.requireNonNullElse(path.currentSchema(catalog), Catalog.PG_CATALOG),
                last);
    }

    /** System views are not in the catalog, but must hide the objects of later schemas, which any user may own. */
    private static boolean isSystemView(ObjectName name) {
        return name.schema().equals(name.name().startsWith("pg_") ? Catalog.PG_CATALOG : Catalog.INFORMATION_SCHEMA)
                && SystemRelation.find(name.name()) != null;
    }

    private String schemaOf(QualifiedName name) {
        List<String> parts = name.texts();
        if (parts.size() > 3) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "improper qualified name (too many dotted names): " + name);
        }
        if (parts.size() == 3
                && !parts.get(0).equals(catalog.access().database().name())) {
            throw errorAt(
                    name, ErrorCode.FEATURE_NOT_SUPPORTED, "cross-database references are not implemented: " + name);
        }
        String schema = path.expand(parts.get(parts.size() - 2));
        if (!path.canAccess(schema)) {
            throw errorAt(name, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot access temporary tables of other sessions");
        }
        return schema;
    }

    /** Returns the name for a new object. Throws UNDEFINED_SCHEMA if there is no schema to create it in. */
    public ObjectName nameForCreate(QualifiedName name) {
        String schema = name.isSimple() ? path.currentSchema(catalog) : schemaOf(name);
        if (schema == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_SCHEMA, "no schema has been selected to create in");
        }
        requireSchema(schema);
        return new ObjectName(schema, name.last().text());
    }

    public @Nullable SchemaObject find(QualifiedName name) {
        return catalog.object(resolve(name));
    }

    /** Looks up a collation. The result has the version on the class path, which a new column or index records. */
    public @Nullable Collation findCollation(QualifiedName name) {
        Collation builtIn = name.isSimple() || schemaOf(name).equals(Catalog.PG_CATALOG)
                ? Collation.builtIn(name.last().text())
                : null;
        if (builtIn != null) {
            return builtIn.isDefault() ? catalog.collation() : builtIn;
        }
        return find(Namespace.COLLATION, name) instanceof CollationDef found
                ? found.definition().current()
                : null;
    }

    /** Looks up an object in a namespace whose names are unique in each schema. */
    public @Nullable SchemaObject find(Namespace namespace, QualifiedName name) {
        List<ObjectAddress> found = catalog.find(
                namespace,
                resolve(name, candidate -> !catalog.find(namespace, candidate).isEmpty()));
        return found.isEmpty() ? null : catalog.containerOf(found.get(0));
    }

    public Collation requireCollation(QualifiedName name) {
        Collation found = findCollation(name);
        if (found == null && name.last().text().matches("[a-z]{2,3}_[A-Z]{2}(\\.utf8)?|pg_unicode_fast")) {
            throw StatementErrors.unsupported("collation \"" + name + "\"", name)
                    .withHint(
                            "Use an ICU collation such as \"en-US-x-icu\", whose order differs slightly from that of the C library.");
        } else if (found == null) {
            throw errorAt(
                    name,
                    ErrorCode.UNDEFINED_OBJECT,
                    "collation \"" + name + "\" for encoding \"UTF8\" does not exist");
        } else if (found.isUserDefined()) {
            path.requireUsage(List.of(found.schema(), found.name()), catalog);
        }
        return found;
    }

    /** Looks up an object of one kind. Throws UNDEFINED_TABLE, UNDEFINED_OBJECT or WRONG_OBJECT_TYPE. */
    public SchemaObject require(QualifiedName name, ObjectKind kind) {
        SchemaObject object = find(name);
        if (object == null
                && !resolve(name).schema().equals(Catalog.INFORMATION_SCHEMA)
                && !catalog.isNameInUse(resolve(name))) {
            throw undefined(name, kind);
        }
        if (object == null || object.kind() != kind) {
            throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + name + "\" is not a " + kind.label());
        }
        return object;
    }

    public TableDef requireTable(QualifiedName name) {
        return (TableDef) require(name, ObjectKind.TABLE);
    }

    /** Looks up a table or a materialized view. */
    public TableDef requireStored(QualifiedName name) {
        return find(name) instanceof TableDef table ? table : requireTable(name);
    }

    public IndexDef requireIndex(QualifiedName name) {
        IndexDef index = catalog.index(resolveIndex(name));
        if (index == null) {
            throw undefinedIndex(name);
        }
        return index;
    }

    public SequenceDef requireSequence(QualifiedName name) {
        return (SequenceDef) require(name, ObjectKind.SEQUENCE);
    }

    /** Looks up a name in a FROM clause and returns a {@link TableDef} or a {@link ViewDef}. */
    public SchemaObject requireRelation(QualifiedName name) {
        SchemaObject object = find(name);
        if (object != null && object.kind().hasRows()) {
            return object;
        }
        if (object instanceof SequenceDef sequence) {
            return asView(sequence);
        }
        if (object instanceof CompositeTypeDef) {
            throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + name + "\" is a composite type");
        }
        throw undefined(name, ObjectKind.TABLE);
    }

    /** Returns the one-row view that reading a sequence yields. */
    private static ViewDef asView(SequenceDef sequence) {
        return new ViewDef(
                sequence.id(),
                sequence.name(),
                List.of(
                        new ColumnDef("last_value", SqlType.BIGINT, true, null),
                        new ColumnDef("log_cnt", SqlType.BIGINT, true, null),
                        new ColumnDef("is_called", SqlType.BOOLEAN, true, null)),
                new StoredSql("SELECT last_value, 0::bigint, is_called FROM _pg_read_sequence("
                        + SqlType.TEXT.literal(print(sequence.name())) + ")"));
    }

    /** Creates the error for an object that does not exist, with a hint if the name looks misspelled. */
    public TarnException undefined(QualifiedName name, ObjectKind kind) {
        ObjectName resolved = resolve(name);
        if (resolved.schema().equals(Catalog.PG_CATALOG)
                && resolved.name().startsWith("pg_")
                && SystemRelation.find(resolved.name()) != null
                && kind.isRelation()) {
            return StatementErrors.unsupported("this operation on system catalog \"" + name + "\"", name)
                    .withHint("The relations of pg_catalog can only be queried.");
        }
        List<String> candidates = catalog.objects().stream()
                .map(SchemaObject::name)
                .filter(other -> other.schema().equals(resolved.schema()))
                .map(ObjectName::name)
                .toList();
        return errorAt(
                        name,
                        kind.isRelation() ? ErrorCode.UNDEFINED_TABLE : ErrorCode.UNDEFINED_OBJECT,
                        (kind.isRelation() ? "relation" : kind.label()) + " \"" + name + "\" does not exist")
                .withHint(Suggestions.didYouMean(resolved.name(), candidates));
    }

    /** Creates the error for a name that does not refer to a secondary index. */
    public TarnException undefinedIndex(QualifiedName name) {
        ObjectName qualified = resolveIndex(name);
        TableDef table = catalog.tableOfConstraint(qualified);
        if (qualified.schema().equals(Catalog.INFORMATION_SCHEMA) || find(name) != null) {
            return errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + qualified + "\" is not an index");
        }
        if (table != null && table.hasPrimaryKey() && table.primaryKeyName().equals(qualified.name())) {
            return errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + qualified + "\" is not a secondary index")
                    .withDetail("It is the primary key of table \"" + table.name()
                            + "\", whose rows are stored in key order.");
        }
        if (!name.isSimple() && !Catalog.isSystemSchema(qualified.schema()) && !qualified.isTemporary()) {
            requireSchema(qualified.schema());
        }
        return undefined(name, ObjectKind.TABLE);
    }

    /** Throws UNDEFINED_SCHEMA if the schema does not exist. */
    public void requireSchema(String schema) {
        if (!catalog.hasSchema(schema)) {
            throw new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + schema + "\" does not exist")
                    .withHint("Available schemas: " + String.join(", ", catalog.schemas()) + ".");
        }
    }

    /** Returns the zero-based ordinal of a column. Throws UNDEFINED_COLUMN. */
    public static int requireColumn(SchemaObject relation, Identifier column) {
        int ordinal = relation.ordinalOf(column.text());
        if (ordinal < 0) {
            throw errorAt(
                    column,
                    ErrorCode.UNDEFINED_COLUMN,
                    "column \"" + column + "\" of " + relation.describeRelation() + " does not exist");
        }
        return ordinal;
    }
}
