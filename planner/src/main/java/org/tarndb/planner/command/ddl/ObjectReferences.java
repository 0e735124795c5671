package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ResolvedNode;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.OidCasts;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SqlReference;
import org.tarndb.storage.catalog.SqlReference.Name;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The converter from one bound expression to {@link StoredSql}. It prints a placeholder for each name that can change, and
 * collects the references and the dependencies.
 */
class ObjectReferences extends SqlPrinter {
    private static final Set<String> SEQUENCE_FUNCTIONS = Set.of("nextval", "currval", "setval");
    private static final String OID_ALIASES = "reg(class|type|namespace|role|proc|procedure|oper|operator|collation)";
    final NameResolver names;
    final ResolvedTree tree;
    private final List<SqlReference> references = new ArrayList<>();
    private final Map<RowConstructor, Integer> constructors = new IdentityHashMap<>();
    final List<ObjectAddress> uses = new ArrayList<>();

    /** The table that contains the expression. It is not yet in the catalog during CREATE TABLE. */
    private @Nullable ObjectName container;

    ObjectReferences(BindContext bound) {
        this.names = bound.names();
        this.tree = bound.tree();
        tree.requirePrintable();
        uses.addAll(tree.uses());
    }

    /** Returns the default of a serial or identity column. */
    static StoredSql nextValue(SequenceDef sequence, BindContext context) {
        ObjectReferences references = new ObjectReferences(context);
        references.add("nextval('" + references.use(sequence, sequence.name().name(), true) + "')");
        return references.result();
    }

    /** Returns whether the stored form of an expression of a table has a whole row, and not only some of its fields. */
    static boolean hasWholeRow(StoredSql sql, TableDef table, ResolvedTree tree) {
        return tree.usesWholeRow()
                && find(Expression.class, new SqlParser().parseExpression(sql.text())).stream()
                        .anyMatch(node -> node instanceof WholeRow
                                || (node instanceof ColumnReference column
                                        && table.ordinalOf(column.name().last().text()) < 0));
    }

    /** Returns the stored form of an expression. Its columns lose their qualifiers, so that the table can be renamed. */
    static StoredSql inRowExpression(
            Expression expression, ObjectName table, @Nullable TableDef row, BindContext bound) {
        ObjectReferences references = new ObjectReferences(bound) {
            @Override
            protected SqlPrinter column(QualifiedName name) {
                return row != null && row.ordinalOf(name.last().text()) >= 0
                        ? columnOf(row, 0, name.last())
                        : name(Identifiers.of(name.last().text()));
            }
        };
        references.container = table;
        return references.store(expression);
    }

    /** Returns the stored form of an expression that reads the columns of a table, but belongs to another object. */
    static StoredSql overTable(Expression expression, TableDef table, BindContext bound) {
        return new ObjectReferences(bound) {
            @Override
            protected SqlPrinter column(QualifiedName name) {
                return table.ordinalOf(name.last().text()) >= 0
                        ? columnOf(table, table.id(), name.last())
                        : name(Identifiers.of(name.last().text()));
            }
        }.store(expression);
    }

    StoredSql store(Node root) {
        node(root);
        return result();
    }

    private StoredSql result() {
        return new StoredSql(toString(), uses, references).resolve(names.catalog());
    }

    /** Adds a reference. The caller must print the results in the order of the calls. */
    String placeholder(SqlReference reference) {
        references.add(reference);
        return StoredSql.PLACEHOLDER;
    }

    /** Records the use of an object, and returns its name. {@code member} selects a type or function of an extension. */
    String use(SchemaObject object, String member, boolean inLiteral) {
        uses.add(ObjectAddress.of(object));
        return qualified(ObjectAddress.of(object), new ObjectName(object.name().schema(), member), inLiteral);
    }

    private String qualified(ObjectAddress address, ObjectName name, boolean inLiteral) {
        return placeholder(new Name(address, true, inLiteral, name.schema())) + "."
                + (address.kind() == ObjectKind.EXTENSION
                        ? Identifiers.quote(name.name())
                        : placeholder(new Name(address, false, inLiteral, name.name())));
    }

    /** Appends a column of the relation that contains the expression, and records its use under the given ID. */
    SqlPrinter columnOf(SchemaObject relation, long id, Identifier name) {
        ObjectAddress column =
                ObjectAddress.of(ObjectKind.COLUMN, id, relation.columnNumber(relation.ordinalOf(name.text())));
        uses.add(column);
        return add(placeholder(new Name(column, false, false, name.text())));
    }

    /** Returns the reference for an identifier or the name of a function or type, or null if the name cannot change. */
    @Nullable
    Name referenceTo(@Nullable Node name) {
        SchemaObject owner = name instanceof QualifiedName function
                ? ownerOf(function)
                : name instanceof TypeName type ? ownerOf(TypeNames.expandArrayName(type, names)) : null;
        if (owner != null) {
            return owner.kind() == ObjectKind.EXTENSION || SystemDomains.contains(owner) ? null : referenceTo(owner);
        }
        ObjectAddress field = name instanceof Identifier ? tree.of(name).address : null;
        return field == null ? null : new Name(field, false, false, ColumnLabels.text(name));
    }

    static Name referenceTo(SchemaObject object) {
        return new Name(ObjectAddress.of(object), false, false, object.name().name());
    }

    @Override
    public SqlPrinter name(Identifier name) {
        Name field = referenceTo(name);
        return field == null ? super.name(name) : add(placeholder(field));
    }

    @Override
    protected SqlPrinter operatorSchema(String schema, String symbol) {
        return add(names.catalog().extensions().stream()
                .filter(extension -> schema.equals(extension.name().schema())
                        && (AvailableExtension.of(extension).declares(symbol)
                                || (Precedence.isComparison(symbol)
                                        && !extension.types().isEmpty())))
                .min(Comparator.comparing(extension -> !uses.contains(ObjectAddress.of(extension))))
                .map(extension -> placeholder(new Name(ObjectAddress.of(extension), true, false, schema)))
                .orElse(Identifiers.alwaysQuote(schema)));
    }

    @Override
    protected SqlPrinter collation(@Nullable QualifiedName name) {
        Collation collation = name == null ? null : names.requireCollation(name);
        return collation == null
                ? this
                : add(" COLLATE "
                        + (collation.isUserDefined()
                                ? (container == null ? "" : StoredSql.mark(collation))
                                        + use(new CollationDef(collation), collation.name(), false)
                                : Identifiers.quote(collation.name())));
    }

    /** Looks up a name. Stored SQL may name the temporary objects of any session. */
    private @Nullable SchemaObject find(QualifiedName name) {
        List<String> parts = name.texts();
        return parts.size() == 2 && SearchPath.isTemporary(parts.get(0))
                ? names.catalog().object(new ObjectName(parts.get(0), parts.get(1)))
                : names.find(name);
    }

    @Override
    protected SqlPrinter literal(String value) {
        ResolvedNode node = tree.literal(value);
        // An untyped field of an argument is first read as text.
        SqlType type = node.target == null ? node.literalType : node.target.type();
        if (type == null) {
            return super.literal(value);
        }
        uses.addAll(TypeDef.addressesOf(type));
        String fixed = Objects.requireNonNullElse(node.fixedText, value);
        boolean changes =
                type.baseType().kind() == TypeKind.ENUM || type.baseType().compositeDef() != null;
        return super.literal(changes ? placeholder(SqlReference.Constant.of(type, fixed)) : fixed);
    }

    @Override
    protected SqlPrinter delimiter(RowConstructor row, int index) {
        SqlType type = tree.of(row).literalType;
        CompositeDef fields = type == null ? null : type.compositeDef();
        if (type == null || fields == null) {
            return super.delimiter(row, index);
        }
        boolean last = index == row.values().size();
        int number = fields.numberOf(index);
        if (!last && tree.of(row.values().get(index)).hasNonScalarCall) {
            uses.add(ObjectAddress.of(ObjectKind.COLUMN, fields.id(), number).inColumnList());
        }
        int constructor = constructors.computeIfAbsent(row, unused -> constructors.size());
        return addIf(index == 0, "ROW(")
                .add(placeholder(new SqlReference.Delimiter(
                        constructor, fields.id(), number, last, index == 0 || last ? "" : ", ")))
                .addIf(last, ")");
    }

    /** Returns the routine or the extension of a function, or null for a built-in one. */
    private @Nullable SchemaObject ownerOf(QualifiedName function) {
        ResolvedCall call = tree.of(function).call;
        String extension = call == null ? null : call.definition().extension();
        return extension == null ? tree.routineOf(function) : names.catalog().extension(extension);
    }

    /** Qualifies the name of a function, unless it is built in. */
    @Override
    protected SqlPrinter function(QualifiedName name) {
        String last = name.last().text();
        SchemaObject owner = ownerOf(name);
        if (owner != null) {
            return add(use(owner, last, false));
        } else if (name.texts().equals(List.of(Catalog.PG_CATALOG, last))) {
            return builtIn(new Identifier(last, name.last().quoted() || Identifiers.isKeyword(last), name.position()));
        }
        // The user cannot supply a routine ID.
        return name.isSimple() ? builtIn(name.last()) : name(new QualifiedName(name.parts(), name.position()));
    }

    SqlPrinter builtIn(Identifier function) {
        return name(function);
    }

    /** Returns the object that defines a type, or null for a built-in one. */
    private @Nullable SchemaObject ownerOf(TypeName type) {
        SchemaObject object = BuiltinTypes.hasName(type.builtinName()) ? null : find(type.name());
        object = object == null ? TypeNames.find(type, names) : object;
        return object != null && TypeNames.definesType(object) ? object : null;
    }

    /** Avoids the names of array types, which change with those of other objects. */
    @Override
    public SqlPrinter type(TypeName type) {
        return super.type(TypeNames.expandArrayName(type, names));
    }

    @Override
    protected SqlPrinter typeName(TypeName type) {
        SchemaObject owner = ownerOf(type);
        String last = type.name().last().text();
        if (owner == null) {
            return super.typeName(type);
        }
        return SystemDomains.contains(owner)
                ? name(Identifiers.qualified(List.of(owner.name().schema(), last)))
                : add(use(owner, last, false));
    }

    @Override
    public SqlPrinter expression(Expression written) {
        Expression node = equivalent(written);
        // A literal that is read as another type than a string has no collation.
        if (node instanceof Cast cast
                && cast.operand() instanceof Collate
                && Collate.strip(cast.operand()) instanceof StringLiteral literal
                && Stream.ofNullable(tree.literal(literal.value()).literalType)
                        .anyMatch(type -> !type.baseType().kind().isCharacter())) {
            node = new Cast(literal, cast.type(), cast.position());
        }
        // A literal that names an object is stored with a cast, however it got its type.
        if (node instanceof StringLiteral literal) {
            SqlType type = tree.literal(literal.value()).literalType;
            if (type != null && type.baseType().kind() == TypeKind.OID_ALIAS) {
                return objectLiteral(literal.value(), type.baseType().shortName(), type.kind() == TypeKind.ARRAY);
            }
        } else if (node instanceof Cast cast
                && cast.type().builtinName().matches(OID_ALIASES)
                && cast.operand() instanceof StringLiteral literal) {
            return objectLiteral(
                    literal.value(), cast.type().builtinName(), cast.type().array());
        } else if (node instanceof FunctionCall call
                && tree.routineOf(call.name()) == null
                && !call.arguments().isEmpty()) {
            String function = call.name().last().text();
            Expression first = call.arguments().get(0);
            if (function.matches(OID_ALIASES) && first instanceof StringLiteral literal) {
                return objectLiteral(literal.value(), function, false);
            } else if (SEQUENCE_FUNCTIONS.contains(function) && withoutCast(first) instanceof StringLiteral literal) {
                return sequenceCall(call, NameResolver.parse(literal.value()));
            }
        }
        return super.expression(node);
    }

    /**
     * Returns the form in which an expression is stored. A row constructor lists its values, and a field of a whole row
     * becomes a column. Calls and fields use their own notation, because the other could change its meaning.
     */
    Expression equivalent(Expression node) {
        return node instanceof RowConstructor row
                ? tree.share(row, new RowConstructor(tree.expand(row.values()), row.position()))
                : Objects.requireNonNullElse(
                        tree.of(node).operatorCall, tree.expand(List.of(node)).get(0));
    }

    /** Appends a literal of an OID alias type, or of an array of one, and qualifies the names of users' objects. */
    private SqlPrinter objectLiteral(String value, String type, boolean array) {
        OidAlias alias = OidAlias.valueOf(type.toUpperCase(Locale.ROOT));
        UnaryOperator<String> store = name -> objectName(name, alias, array);
        String stored = array ? OidCasts.mapElements(value, store) : store.apply(value);
        return add("CAST(" + quoteLiteral(stored) + " AS " + type + (array ? "[])" : ")"));
    }

    /** Requires the object that a literal names to exist, and returns the text to print for it. */
    private String objectName(String literal, OidAlias alias, boolean inArray) {
        PgObjects objects = InformationSchema.describeUncached(names.catalog());
        OidCasts casts = new OidCasts(alias, new PgNames(objects, names.path()).unchecked());
        boolean namesContainer =
                (alias == OidAlias.REGCLASS || (alias == OidAlias.REGTYPE && BuiltinTypes.parse(literal) == null))
                        && namesContainer(literal.replace("[]", ""));
        // In PostgreSQL, an array creates no dependencies, and keeps the OID of a dropped object.
        if (inArray && (namesContainer || casts.require(literal).oid() >= TypeOids.FIRST_USER_OID)) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "storing an array literal that names the user-defined object \"" + literal
                                    + "\" is not supported")
                    .withHint("Use an ARRAY constructor.");
        }
        if (namesContainer) {
            ObjectName table = Objects.requireNonNull(container);
            SchemaObject existing = names.catalog().object(table);
            requireTrackable(!literal.endsWith("[]"), literal, alias);
            return existing == null
                    ? qualified(ObjectAddress.table(0), table, true)
                    : use(existing, table.name(), true);
        }
        long oid = casts.require(literal).oid();
        // A name alone does not identify one of several overloads.
        if ((alias == OidAlias.REGPROC || alias == OidAlias.REGOPER) && literal.matches("\\d+")) {
            return literal;
        }
        requireTrackable(alias != OidAlias.REGROLE || objects.user(oid) == null, literal, alias);
        PgNames qualifier = new PgNames(objects, SearchPath.of());
        String tracked = switch (alias) {
            case REGCLASS -> relationName(objects.relation(oid));
            case REGTYPE -> typeName(objects.type(oid));
            case REGPROC, REGPROCEDURE -> routineName(objects.routine(oid), alias == OidAlias.REGPROCEDURE, qualifier);
            case REGNAMESPACE -> schemaName(objects.schema(oid));
            default -> null;
        };
        return tracked != null ? tracked : casts.translate(literal, qualifier);
    }

    private boolean namesContainer(String literal) {
        List<String> words = Identifiers.split(literal, '.');
        return words != null
                && !words.isEmpty()
                && names.resolve(
                                Identifiers.qualified(words),
                                candidate -> candidate.equals(container)
                                        || names.catalog().isNameInUse(candidate))
                        .equals(container);
    }

    // These methods record the use of an object, and return its placeholders. They return null if its name cannot
    // change.

    private @Nullable String relationName(@Nullable PgRelation relation) {
        if (relation == null || relation.object() == null) {
            return null;
        } else if (relation.index() == null) {
            return use(relation.object(), relation.name().name(), true);
        }
        // A dump creates the expressions of a table or domain before any index, and a failed build removes its index.
        requireTrackable(
                container == null && relation.index().isActive(),
                relation.name().name(),
                OidAlias.REGCLASS);
        uses.add(ObjectAddress.index(relation.index()));
        return qualified(ObjectAddress.index(relation.index()), relation.name(), true);
    }

    private @Nullable String typeName(@Nullable PgType type) {
        if (type == null || type.definition() == null || SystemDomains.contains(type.definition())) {
            return null;
        }
        PgType element = Objects.requireNonNullElse(type.element(), type);
        return use(type.definition(), element.name().name(), true) + (type.element() == null ? "" : "[]");
    }

    private @Nullable String routineName(@Nullable RoutineDef routine, boolean withInputs, PgNames qualifier) {
        if (routine == null) {
            return null;
        }
        String name = use(routine, routine.name().name(), true);
        return !withInputs
                ? name
                : routine.inputOids().stream()
                        .map(oid -> Objects.requireNonNull(qualifier.objects().type(oid)))
                        .map(type -> Objects.requireNonNullElse(typeName(type), qualifier.printType(type, null)))
                        .collect(Collectors.joining(",", name + "(", ")"));
    }

    private @Nullable String schemaName(@Nullable String schema) {
        if (schema == null || Catalog.isSystemSchema(schema)) {
            return null;
        }
        requireTrackable(!SearchPath.isTemporary(schema), schema, OidAlias.REGNAMESPACE);
        ObjectAddress address = names.catalog().schemaLiteral(schema);
        uses.add(address);
        return placeholder(new Name(address, false, true, schema));
    }

    /** Rejects a literal whose stored text would not follow its object. */
    private static void requireTrackable(boolean trackable, String literal, OidAlias alias) {
        if (!trackable) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "storing the " + alias.type() + " literal \"" + literal + "\" is not supported")
                    .withHint("Cast it to text first, so that the name is looked up each time.");
        }
    }

    private SqlPrinter sequenceCall(FunctionCall call, QualifiedName name) {
        SchemaObject sequence = find(name) instanceof SequenceDef found ? found : names.requireSequence(name);
        return function(call.name())
                .add("('" + use(sequence, sequence.name().name(), true) + "'")
                .clause(", ", call.arguments().subList(1, call.arguments().size()), this::expression)
                .add(")");
    }

    private static Expression withoutCast(Expression argument) {
        return argument instanceof Cast cast && cast.type().builtinName().equals("regclass")
                ? cast.operand()
                : argument;
    }
}
