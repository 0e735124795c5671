package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;

/**
 * A rewriter that collects the objects that expressions refer to, and writes their names with the schema. Stored
 * SQL thus means the same under every search path.
 */
class ObjectReferences implements SqlRewriter {
    private static final Set<String> SEQUENCE_FUNCTIONS = Set.of("nextval", "currval", "setval");

    private final NameResolver names;
    private final @Nullable Coercer coercer;
    private final Set<Expression> withCast = Collections.newSetFromMap(new IdentityHashMap<>());
    final List<ObjectAddress> uses = new ArrayList<>();

    /** Creates a rewriter. {@code coercer} is the one that bound the SQL, or null to leave literals unchanged. */
    ObjectReferences(NameResolver names, @Nullable Coercer coercer) {
        this.names = names;
        this.coercer = coercer;
        if (coercer != null) {
            uses.addAll(coercer.references().rowTypeUses());
            uses.addAll(coercer.references().extensions());
        }
    }

    /** Returns a rewriter of stored SQL that renames one object of the catalog. */
    static SqlRewriter renaming(SchemaObject renamed, ObjectName newName, Catalog catalog) {
        return new ObjectReferences(new NameResolver(catalog, SearchPath.DEFAULT), null) {
            @Override
            ObjectName nameOf(SchemaObject object) {
                return object.id() == renamed.id() ? newName : object.name();
            }

            @Override
            public String operatorSchema(String schema, String symbol) {
                return renamed instanceof ExtensionDef extension
                                && schema.equals(extension.name().schema())
                                && (AvailableExtension.of(extension).declares(symbol)
                                        || (symbol.matches("=|<>|[<>]=?")
                                                && !extension.types().isEmpty()))
                        ? newName.schema()
                        : schema;
            }

            @Override
            public QualifiedName function(QualifiedName name) {
                String last = name.last().text();
                if (renamed instanceof ExtensionDef extension
                        && name.texts().equals(List.of(extension.name().schema(), last))
                        && AvailableExtension.of(extension).declares(last)
                        && catalog.routines(new ObjectName(extension.name().schema(), last))
                                .isEmpty()) {
                    return qualified(new ObjectName(newName.schema(), last));
                }
                return renamed.kind().isRoutine()
                                && name.texts().equals(qualified(renamed.name()).texts())
                        ? qualified(newName)
                        : name;
            }
        };
    }

    /** Returns the stored form of an expression. Its columns lose their qualifiers, so that the table can be renamed. */
    static StoredSql inRowExpression(
            Expression expression, @Nullable TableDef row, NameResolver names, Coercer coercer) {
        ObjectReferences references = new ObjectReferences(names, coercer) {
            @Override
            public QualifiedName column(QualifiedName name) {
                int ordinal = row == null ? -1 : row.ordinalOf(name.last().text());
                if (row != null && ordinal >= 0) {
                    uses.add(ObjectAddress.of(ObjectKind.COLUMN, 0, row.columnNumber(ordinal)));
                }
                return QualifiedName.of(Identifiers.of(name.last().text()));
            }
        };
        return new StoredSql(SqlPrinter.rewrite(expression, references), references.uses);
    }

    static QualifiedName qualified(ObjectName name) {
        return Identifiers.qualified(List.of(name.schema(), name.name()));
    }

    /** Returns the string literal that names a sequence. */
    static Expression literal(ObjectName name) {
        return new Literal.StringLiteral(NameResolver.print(name), Position.NONE);
    }

    /** Returns the name to print for an object. */
    ObjectName nameOf(SchemaObject object) {
        return object.name();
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
        if (coercer == null) {
            return text;
        }
        Stream.ofNullable(coercer.typeOf(text)).map(TypeDef::addressesOf).forEach(uses::addAll);
        return coercer.fixedText(text);
    }

    /** Removes the schema of a built-in function, and qualifies the name of any other. */
    @Override
    public QualifiedName function(QualifiedName name) {
        RoutineDef routine = coercer == null ? null : coercer.routineOf(name);
        if (routine != null) {
            uses.add(ObjectAddress.of(routine));
            return qualified(routine.name());
        }
        String last = name.last().text();
        ExtensionDef extension = coercer == null ? null : coercer.references().extensionOf(name);
        if (extension != null) {
            return qualified(new ObjectName(extension.name().schema(), last));
        }
        return name.texts().equals(List.of(Catalog.PG_CATALOG, last))
                ? QualifiedName.of(
                        new Identifier(last, name.last().quoted() || Identifiers.isKeyword(last), name.position()))
                : name;
    }

    @Override
    public TypeName type(TypeName type) {
        SchemaObject object = BuiltinTypes.names().contains(type.builtinName()) ? null : find(type.name());
        if (object == null) {
            object = TypeNames.find(type, names);
        }
        if (object == null || !TypeNames.definesType(object)) {
            return type;
        }
        if (!SystemDomains.contains(object)) {
            uses.add(ObjectAddress.of(object));
        }
        return new TypeName(
                qualified(typeName(object, type.name())),
                type.modifiers(),
                type.interval(),
                type.array(),
                type.position());
    }

    private ObjectName typeName(SchemaObject object, QualifiedName written) {
        return object instanceof ExtensionDef
                ? new ObjectName(nameOf(object).schema(), written.last().text())
                : nameOf(object);
    }

    @Override
    public Expression expression(Expression expression) {
        // With its casts written out, a call in a dump keeps its meaning even if more overloads exist by then.
        SqlType converted = coercer == null ? null : coercer.argumentType(expression);
        if (converted != null && withCast.add(expression)) {
            expression = ColumnTypeDependents.cast(expression, converted);
        }
        // A field of a table's whole row is stored as a column, so that it follows a rename and prevents a drop.
        if (coercer != null
                && (expression instanceof FunctionCall
                        || (expression instanceof FieldSelection field && field.field() != null))
                && coercer.references().expand(expression) instanceof ColumnReference column) {
            return column;
        }
        if (expression instanceof Cast cast
                && !cast.type().array()
                && cast.type().builtinName().matches("regclass|regtype|regnamespace")
                && cast.operand() instanceof Literal.StringLiteral literal) {
            return new Cast(objectName(literal, cast.type()), cast.type(), cast.position());
        }
        return expression instanceof FunctionCall call ? call(call) : expression;
    }

    /** Qualifies a literal of an OID alias type if it names a user's object. */
    private Expression objectName(Literal.StringLiteral literal, TypeName type) {
        boolean isType = type.builtinName().equals("regtype");
        String suffix = isType && literal.value().endsWith("[]") ? "[]" : "";
        String text = literal.value().substring(0, literal.value().length() - suffix.length());
        QualifiedName name;
        SchemaObject object;
        try {
            name = NameResolver.parse(text);
            object = isType && BuiltinTypes.parse(text) != null ? null : find(name);
        } catch (TarnException e) {
            return literal; // An OID, or a type name such as "double precision".
        }
        if (type.builtinName().equals("regnamespace")) {
            String schema = name.last().text();
            return requireTrackable(
                    literal, !Catalog.isSystemSchema(schema) && !schema.equals(Catalog.DEFAULT_SCHEMA), type);
        }
        if (object == null || (isType != TypeNames.definesType(object) && !object.hasRowType())) {
            return requireTrackable(literal, !isType && names.catalog().isNameInUse(names.resolveIndex(name)), type);
        }
        uses.add(ObjectAddress.of(object));
        return new Literal.StringLiteral(NameResolver.print(typeName(object, name)) + suffix, Position.NONE);
    }

    /** Rejects the name of an index or schema, because the stored text would not follow a rename. */
    private Expression requireTrackable(Literal.StringLiteral literal, boolean canBeRenamed, TypeName type) {
        if (canBeRenamed && coercer != null) {
            throw StatementErrors.unsupported("storing this " + type.builtinName() + " literal", literal)
                    .withHint("Cast it to text first, so that the name is looked up each time.");
        }
        return literal;
    }

    private FunctionCall call(FunctionCall call) {
        if (!SEQUENCE_FUNCTIONS.contains(call.name().toString().replace(Catalog.PG_CATALOG + ".", ""))
                || (coercer != null && coercer.routineOf(call.name()) != null)
                || call.arguments().isEmpty()
                || !(withoutCast(call.arguments().get(0)) instanceof Literal.StringLiteral literal)) {
            return call;
        }
        QualifiedName name = NameResolver.parse(literal.value());
        SchemaObject sequence = find(name) instanceof SequenceDef found ? found : names.requireSequence(name);
        uses.add(ObjectAddress.of(sequence));
        List<Expression> arguments = new ArrayList<>(call.arguments());
        arguments.set(0, literal(nameOf(sequence)));
        return FunctionCall.of(call.name(), arguments);
    }

    private static Expression withoutCast(Expression argument) {
        return argument instanceof Cast cast && cast.type().builtinName().equals("regclass")
                ? cast.operand()
                : argument;
    }
}
