package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.OidCasts;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SqlReference;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The converter from a bound expression to {@link StoredSql}. It prints a marker in place of each name that can change,
 * and collects the dependencies.
 */
class ObjectReferences implements SqlRewriter {
    private static final Set<String> SEQUENCE_FUNCTIONS = Set.of("nextval", "currval", "setval");
    private static final String OID_ALIASES = "reg(class|type|namespace|role|proc|procedure|oper|operator|collation)";
    /** Captures a marker and any keyword before it, which an alias prints itself. */
    private static final Pattern MARKER = Pattern.compile("( AS |)(\\x00\\d+\\x00)");

    final NameResolver names;
    final ResolvedTree tree;
    private final Map<String, SqlReference> markers = new HashMap<>();
    private final Set<Expression> resolved = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<RowConstructor, Integer> constructors = new IdentityHashMap<>();
    final List<ObjectAddress> uses = new ArrayList<>();

    /** The table that contains the expression. It is not yet in the catalog during CREATE TABLE. */
    private @Nullable ObjectName container;

    ObjectReferences(NameResolver names, ResolvedTree tree) {
        this.names = names;
        this.tree = tree;
        tree.requirePrintable();
        uses.addAll(tree.uses());
    }

    /** Returns the default of a serial or identity column. */
    static StoredSql nextValue(SequenceDef sequence, BindContext context) {
        ObjectReferences references = new ObjectReferences(context.names(), context.tree());
        return references.store(
                "nextval('" + references.use(sequence, sequence.name().name(), true) + "')");
    }

    /** Returns the stored form of an expression. Its columns lose their qualifiers, so that the table can be renamed. */
    static StoredSql inRowExpression(
            Expression expression, ObjectName table, @Nullable TableDef row, NameResolver names, ResolvedTree tree) {
        ObjectReferences references = new ObjectReferences(names, tree) {
            @Override
            public QualifiedName column(QualifiedName name) {
                int ordinal = row == null ? -1 : row.ordinalOf(name.last().text());
                if (row != null && ordinal >= 0) {
                    ObjectAddress column = ObjectAddress.of(ObjectKind.COLUMN, 0, row.columnNumber(ordinal));
                    uses.add(column);
                    return QualifiedName.of(name(column, name.last().text()));
                }
                return QualifiedName.of(Identifiers.of(name.last().text()));
            }
        };
        references.container = table;
        return references.store(expression);
    }

    StoredSql store(Expression expression) {
        rejectPlaceholder(SqlPrinter.print(expression));
        return store(SqlPrinter.rewrite(expression, this));
    }

    StoredSql store(Statement statement) {
        rejectPlaceholder(SqlPrinter.print(statement));
        return store(SqlPrinter.rewrite(statement, this));
    }

    private static void rejectPlaceholder(String sql) {
        if (sql.contains(StoredSql.PLACEHOLDER)) {
            throw new TarnException(
                    ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "a definition cannot contain the character U+0000");
        }
    }

    /** Converts text that has been printed with this rewriter. */
    private StoredSql store(String printed) {
        List<SqlReference> ordered = new ArrayList<>();
        String template = MARKER.matcher(printed).replaceAll(match -> {
            SqlReference reference = Objects.requireNonNull(markers.get(match.group(2)));
            ordered.add(reference);
            return (reference instanceof SqlReference.Alias ? "" : "$1") + StoredSql.PLACEHOLDER;
        });
        return new StoredSql(template, uses, ordered).resolve(names.catalog());
    }

    /** Returns the identifier to print in place of a reference. */
    Identifier marker(SqlReference reference) {
        String text = StoredSql.PLACEHOLDER + markers.size() + StoredSql.PLACEHOLDER;
        markers.put(text, reference);
        return new Identifier(text, false, Position.NONE);
    }

    /** Returns the reference that a printed name stands for, or null if the name cannot change. */
    SqlReference.@Nullable Name referenceOf(String printed) {
        return (SqlReference.Name) markers.get(printed);
    }

    Identifier name(ObjectAddress address, String name) {
        return marker(new SqlReference.Name(address, false, false, name));
    }

    /** Records the use of an object, and returns its name. {@code member} selects a type or function of an extension. */
    QualifiedName use(SchemaObject object, String member, boolean inLiteral) {
        uses.add(ObjectAddress.of(object));
        return qualified(ObjectAddress.of(object), new ObjectName(object.name().schema(), member), inLiteral);
    }

    private QualifiedName qualified(ObjectAddress address, ObjectName name, boolean inLiteral) {
        return new QualifiedName(
                List.of(
                        marker(new SqlReference.Name(address, true, inLiteral, name.schema())),
                        address.kind() == ObjectKind.EXTENSION
                                ? Identifiers.of(name.name())
                                : marker(new SqlReference.Name(address, false, inLiteral, name.name()))),
                Position.NONE);
    }

    @Override
    public Identifier identifier(Identifier name) {
        ObjectAddress field = tree.of(name).address;
        return field == null ? name : name(field, name.text());
    }

    @Override
    public String operatorSchema(String schema, String symbol) {
        return names.catalog().extensions().stream()
                .filter(extension -> schema.equals(extension.name().schema())
                        && (AvailableExtension.of(extension).declares(symbol)
                                || (symbol.matches("=|<>|[<>]=?")
                                        && !extension.types().isEmpty())))
                .min(Comparator.comparing(extension -> !uses.contains(ObjectAddress.of(extension))))
                .map(extension -> marker(new SqlReference.Name(ObjectAddress.of(extension), true, false, schema))
                        .text())
                .orElse(Identifiers.alwaysQuote(schema));
    }

    /** Looks up a name. Stored SQL may name the temporary objects of any session. */
    private @Nullable SchemaObject find(QualifiedName name) {
        List<String> parts = name.texts();
        return parts.size() == 2 && SearchPath.isTemporary(parts.get(0))
                ? names.catalog().object(new ObjectName(parts.get(0), parts.get(1)))
                : names.find(name);
    }

    @Override
    public String string(String text) {
        ColumnDef field = tree.literal(text).target; // An untyped field of an argument is first read as text.
        SqlType type = field == null ? tree.literal(text).literalType : field.type();
        if (type == null) {
            return text;
        }
        uses.addAll(TypeDef.addressesOf(type));
        String fixed = Objects.requireNonNullElse(tree.literal(text).fixedText, text);
        return type.baseType().kind() != TypeKind.ENUM && type.baseType().compositeDef() == null
                ? fixed
                : marker(SqlReference.Constant.of(type, fixed)).text();
    }

    @Override
    public String delimiter(RowConstructor row, int index) {
        SqlType type = tree.of(row).literalType;
        CompositeDef fields = type == null ? null : type.compositeDef();
        if (type == null || fields == null) {
            return SqlRewriter.super.delimiter(row, index);
        } else if (row.values().stream()
                .anyMatch(value ->
                        value instanceof WholeRow || (value instanceof FieldSelection all && all.field() == null))) {
            uses.add(TypeDef.addressesOf(type).get(0).inColumnList());
            return SqlRewriter.super.delimiter(row, index);
        }
        boolean last = index == row.values().size();
        int number = fields.numberOf(index);
        if (!last && tree.of(row).hasNonScalarCall) {
            uses.add(ObjectAddress.of(ObjectKind.COLUMN, fields.id(), number).inColumnList());
        }
        int constructor = constructors.computeIfAbsent(row, unused -> constructors.size());
        Identifier delimiter = marker(
                new SqlReference.Delimiter(constructor, fields.id(), number, last, index == 0 || last ? "" : ", "));
        return (index == 0 ? "ROW(" : "") + delimiter.text() + (last ? ")" : "");
    }

    /** Removes the schema of a built-in function, and qualifies the name of any other. */
    @Override
    public QualifiedName function(QualifiedName name) {
        String last = name.last().text();
        ResolvedCall call = tree.of(name).call;
        String extension = call == null ? null : call.definition().extension();
        SchemaObject owner =
                extension == null ? tree.routineOf(name) : names.catalog().extension(extension);
        if (owner != null) {
            return use(owner, last, false);
        }
        return name.texts().equals(List.of(Catalog.PG_CATALOG, last))
                ? QualifiedName.of(
                        new Identifier(last, name.last().quoted() || Identifiers.isKeyword(last), name.position()))
                : new QualifiedName(name.parts(), name.position()); // The user cannot supply a routine ID.
    }

    @Override
    public TypeName type(TypeName written) {
        // Stored SQL has no names of array types.
        TypeName type = TypeNames.expandArrayName(written, names);
        SchemaObject object = BuiltinTypes.hasName(type.builtinName()) ? null : find(type.name());
        if (object == null) {
            object = TypeNames.find(type, names);
        }
        if (object == null || !TypeNames.definesType(object)) {
            return type;
        }
        String last = type.name().last().text();
        return new TypeName(
                SystemDomains.contains(object)
                        ? Identifiers.qualified(List.of(object.name().schema(), last))
                        : use(object, last, false),
                type.modifiers(),
                type.interval(),
                type.array(),
                type.position());
    }

    @Override
    public Expression expression(Expression expression) {
        // A literal that is read as another type than a string has no collation.
        if (expression instanceof Cast cast
                && cast.operand() instanceof Collate
                && Collate.strip(cast.operand()) instanceof Literal.StringLiteral literal
                && Stream.ofNullable(tree.literal(literal.value()).literalType)
                        .anyMatch(type -> !type.baseType().kind().isCharacter())) {
            expression = new Cast(literal, cast.type(), cast.position());
        }
        // After a rename, field(row) could denote a function.
        if (expression instanceof FunctionCall && expand(expression) instanceof FieldSelection selection) {
            return selection;
        }
        // A field of a table's whole row is stored as a column, so that it follows a rename and prevents a drop.
        if ((expression instanceof FunctionCall
                        || (expression instanceof FieldSelection field && field.field() != null))
                && expand(expression) instanceof ColumnReference column) {
            return column;
        }
        // A literal that names an object is stored with a cast, however it got its type.
        if (expression instanceof Literal.StringLiteral literal) {
            SqlType type = tree.literal(literal.value()).literalType;
            if (type != null && type.baseType().kind() == TypeKind.OID_ALIAS && !resolved.contains(literal)) {
                expression = ColumnTypeDependents.cast(literal, type);
            }
        }
        if (expression instanceof FunctionCall call
                && call.name().last().text().matches(OID_ALIASES)
                && tree.routineOf(call.name()) == null
                && call.arguments().get(0) instanceof Literal.StringLiteral literal) {
            expression = new Cast(literal, TypeName.of(call.name().last().text(), call.position()), call.position());
        }
        if (expression instanceof Cast cast
                && cast.type().builtinName().matches(OID_ALIASES)
                && cast.operand() instanceof Literal.StringLiteral literal) {
            Expression operand = new Literal.StringLiteral(objectNames(literal.value(), cast.type()), Position.NONE);
            resolved.add(operand);
            return new Cast(operand, cast.type(), cast.position());
        }
        return expression instanceof FunctionCall call ? call(call) : expression;
    }

    /** Returns an equivalent expression that names the columns that it takes from a FROM item. */
    Expression expand(Expression node) {
        return node instanceof RowConstructor row
                ? tree.share(row, new RowConstructor(tree.expand(row.values()), row.position()))
                : tree.expand(List.of(node)).get(0);
    }

    /** Qualifies the names of users' objects in a literal of an OID alias type, or of an array of one. */
    private String objectNames(String text, TypeName type) {
        OidAlias alias = OidAlias.valueOf(type.builtinName().toUpperCase(Locale.ROOT));
        UnaryOperator<String> store = name -> objectName(name, alias, type.array());
        return type.array() ? OidCasts.mapElements(text, store) : store.apply(text);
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
            return (existing == null
                            ? qualified(ObjectAddress.table(0), table, true)
                            : use(existing, table.name(), true))
                    .toString();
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

    // These methods record the use of an object, and return its marker. They return null if its name cannot change.

    private @Nullable String relationName(@Nullable PgRelation relation) {
        if (relation == null || relation.object() == null) {
            return null;
        } else if (relation.index() == null) {
            return use(relation.object(), relation.name().name(), true).toString();
        }
        // A dump creates the expressions of a table or domain before any index, and a failed build removes its index.
        requireTrackable(
                container == null && relation.index().isActive(),
                relation.name().name(),
                OidAlias.REGCLASS);
        uses.add(ObjectAddress.index(relation.index()));
        return qualified(ObjectAddress.index(relation.index()), relation.name(), true)
                .toString();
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
        String name = use(routine, routine.name().name(), true).toString();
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
        return marker(new SqlReference.Name(address, false, true, schema)).text();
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

    private FunctionCall call(FunctionCall call) {
        if (!SEQUENCE_FUNCTIONS.contains(call.name().toString().replace(Catalog.PG_CATALOG + ".", ""))
                || tree.routineOf(call.name()) != null
                || call.arguments().isEmpty()
                || !(withoutCast(call.arguments().get(0)) instanceof Literal.StringLiteral literal)) {
            return call;
        }
        QualifiedName name = NameResolver.parse(literal.value());
        SchemaObject sequence = find(name) instanceof SequenceDef found ? found : names.requireSequence(name);

        List<Expression> arguments = new ArrayList<>(call.arguments());
        arguments.set(
                0,
                new Literal.StringLiteral(
                        use(sequence, sequence.name().name(), true).toString(), Position.NONE));
        return FunctionCall.of(call.name(), arguments);
    }

    private static Expression withoutCast(Expression argument) {
        return argument instanceof Cast cast && cast.type().builtinName().equals("regclass")
                ? cast.operand()
                : argument;
    }
}
