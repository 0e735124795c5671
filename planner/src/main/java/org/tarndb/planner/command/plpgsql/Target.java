package org.tarndb.planner.command.plpgsql;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.plpgsql.Sql;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.ColumnPart;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The destination of an assignment: a variable, a field of one, or a list of these. Not thread-safe. */
abstract class Target {
    /** The value of an assignment statement if it is an untyped literal, which takes the type of the destination. */
    private @Nullable Fragment literal;

    /** Declares the value of the assignment statement that this destination belongs to. */
    void setSource(Fragment value) {
        Converter type = type();
        value.assignedTo(type);
        literal = value.isString() ? value : null;
        if (literal != null && type != null) {
            literal.castTo(type.type());
        }
    }

    /** Converts a value to a type that is known only during execution. */
    @Nullable
    Object convert(Converter type, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain, Frame frame) {
        return literal == null
                ? type.convert(value, from, domain, frame)
                : literal.castTo(type.type()).evaluate(frame, type);
    }

    /** Converts and stores a value. */
    abstract void assign(Frame frame, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain);

    /** Stores the NULLs that stand for a missing row of a type. */
    void assignNoRow(Frame frame, SqlType type) {
        assign(frame, Arrays.asList(new @Nullable Object[type.fields().size()]), type, null);
    }

    /** Returns the declared type, or null if it is known only during execution. */
    @Nullable
    Converter type() {
        return null;
    }

    static Target of(Variable variable) {
        return new Target() {
            @Override
            void assign(Frame frame, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain) {
                variable.assign(frame, value, from, domain);
            }

            @Override
            @Nullable
            Converter type() {
                return variable.type();
            }
        };
    }

    /** Resolves a variable or a field. Throws ASSIGNMENT_TO_CONSTANT or SYNTAX_ERROR. */
    static Target of(QualifiedName name, BlockScope scope) {
        return of(name, List.of(), scope);
    }

    /** Resolves a variable or a part of one, like {@link #of(QualifiedName, BlockScope)}. */
    static Target of(QualifiedName name, List<PlStatement.Selector> selectors, BlockScope scope) {
        Fragment.Reference found = scope.require(name);
        requireAssignable(found.variable, name);
        List<PlStatement.Selector> path = new ArrayList<>();
        name.parts().stream()
                .skip(found.name.size())
                .forEach(field -> path.add(new PlStatement.Selector(field, null, null, false)));
        path.addAll(selectors);
        if (path.isEmpty()) {
            return of(found.variable);
        }
        return found.field != null && path.size() == 1
                ? new Field(found.variable, found.field, scope.unit().names())
                : new Part(found.variable, path, scope);
    }

    static void requireAssignable(Variable variable, Node node) {
        if (variable.constant()) {
            throw errorAt(
                    node,
                    ErrorCode.ASSIGNMENT_TO_CONSTANT,
                    "variable \"" + variable.name() + "\" is declared CONSTANT");
        }
    }

    /** Returns whether a name denotes a whole record or row variable. */
    static boolean isRow(QualifiedName name, BlockScope scope) {
        Fragment.Reference found = scope.require(name);
        return found.field == null && found.variable.isRow();
    }

    /** Resolves the names after INTO or FOR to the destination of a row. */
    static Target ofRow(List<QualifiedName> names, BlockScope scope) {
        if (isRow(names.get(0), scope) && names.size() == 1) {
            return of(names.get(0), scope);
        }
        for (QualifiedName name : names) {
            if (isRow(name, scope)) {
                throw errorAt(name, ErrorCode.SYNTAX_ERROR, "\"" + name + "\" is not a scalar variable");
            }
        }
        return ofList(names.stream().map(name -> of(name, scope)).toList());
    }

    /** Returns the destination that stores each field of a row in another. Those without a field receive NULL. */
    static Target ofList(List<Target> targets) {
        return new Target() {
            @Override
            void assignNoRow(Frame frame, SqlType type) {
                assign(frame, null, type, null); // Untyped NULLs are checked against the domains of the variables.
            }

            @Override
            void assign(Frame frame, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain) {
                if (from.kind() != TypeKind.ROW) {
                    throw new TarnException(
                            ErrorCode.DATATYPE_MISMATCH, "cannot assign non-composite value to a row variable");
                }
                for (int i = 0; i < targets.size(); i++) {
                    if (value != null && i < from.fields().size()) {
                        targets.get(i)
                                .assign(
                                        frame,
                                        SqlType.elements(value).get(i),
                                        from.fields().get(i).type(),
                                        from.fields().get(i).domain());
                    } else {
                        targets.get(i).assign(frame, null, SqlType.UNKNOWN, null);
                    }
                }
            }
        };
    }

    private static SqlType requireAssigned(Variable variable, Frame frame) {
        SqlType type = frame.typeOf(variable.slot());
        if (type.kind() == TypeKind.UNKNOWN) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE, "record \"" + variable.name() + "\" is not assigned yet");
        }
        return type;
    }

    /** A field of a row variable. */
    private static final class Field extends Target {
        private final Variable variable;
        private final String name;
        private final NameResolver names;
        private @Nullable SqlType rowType;
        private @Nullable Converter converter;
        private int index;

        Field(Variable variable, String name, NameResolver names) {
            this.variable = variable;
            this.name = name;
            this.names = names;
        }

        @Override
        void assign(Frame frame, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain) {
            SqlType type = requireAssigned(variable, frame);
            if (converter == null || !type.equals(rowType)) {
                int found = Converter.fieldIndex(type, name);
                if (found < 0) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_COLUMN,
                            "record \"" + variable.name() + "\" has no field \"" + name + "\"");
                }
                converter = new Converter(ColumnDef.of(type.fields().get(found)), names);
                index = found;
                rowType = type;
            }
            Object old = frame.values[variable.slot()];
            @Nullable
            Object[] fields = old == null
                    ? new @Nullable Object[type.fields().size()]
                    : SqlType.elements(old).toArray();
            if (acceptsAnyRow(converter.type(), from)) {
                List<SqlType.Field> types = new ArrayList<>(type.fields());
                SqlType row = SqlType.row(from.baseType().fields());
                types.set(index, new SqlType.Field(name, from.kind() == TypeKind.ROW ? row : SqlType.array(row)));
                type = SqlType.row(types);
                fields[index] = value;
            } else {
                fields[index] = convert(converter, value, from, domain, frame);
            }
            variable.assign(frame, Arrays.asList(fields), type, null);
        }

        /** Returns whether a field has the type {@code record} or {@code record[]}, and a value is of that kind. */
        private static boolean acceptsAnyRow(SqlType field, SqlType value) {
            return field.kind() == value.kind()
                    && value.baseType().kind() == TypeKind.ROW
                    && Coercer.isRecord(field.baseType());
        }
    }

    /** An element, a slice or a nested field. It is bound as {@code $1[$3].name[$4] = $2}. */
    private static final class Part extends Target {
        private final Variable variable;
        private final BlockScope scope;
        private final List<Expression> steps = new ArrayList<>();
        private final List<Fragment> subscripts = new ArrayList<>();
        private @Nullable Binding binding;

        private record Binding(
                Catalog catalog,
                List<SqlType> types,
                Converter value,
                CompiledExpr result,
                SqlType.@Nullable Domain domain) {}

        Part(Variable variable, List<PlStatement.Selector> path, BlockScope scope) {
            this.variable = variable;
            this.scope = scope;
            Expression node = new Parameter(0, Position.NONE);
            for (PlStatement.Selector selector : path) {
                Expression lower = subscript(selector.lower());
                Expression upper = subscript(selector.upper());
                node = selector.field() != null
                        ? new FieldSelection(node, selector.field(), Position.NONE)
                        : selector.slice()
                                ? new Slice(node, lower, upper, Position.NONE)
                                : new Subscript(node, Objects.requireNonNull(lower), Position.NONE);
                steps.add(node);
            }
        }

        private @Nullable Expression subscript(@Nullable Sql sql) {
            if (sql == null) {
                return null;
            }
            subscripts.add(scope.fragment(sql));
            return new Parameter(subscripts.size() + 1, Position.NONE);
        }

        @Override
        void assign(Frame frame, @Nullable Object value, SqlType from, SqlType.@Nullable Domain domain) {
            SqlType type = requireAssigned(variable, frame);
            Parameters arguments = new Parameters(subscripts.size() + 2);
            arguments.set(0, type, frame.values[variable.slot()]);
            List<SqlType> types = new ArrayList<>(List.of(type, SqlType.UNKNOWN));
            for (Fragment subscript : subscripts) {
                Object index = subscript.evaluate(frame);
                arguments.set(types.size(), frame.lastType, index);
                types.add(frame.lastType);
            }
            Catalog catalog = frame.statements().catalog();
            Binding bound = binding != null && binding.catalog == catalog && binding.types.equals(types)
                    ? binding
                    : bind(types, catalog);
            binding = bound;
            arguments.set(1, bound.value.type(), convert(bound.value, value, from, domain, frame));
            frame.arguments = arguments;
            variable.assign(frame, bound.result.value(frame), type, bound.domain);
        }

        private Binding bind(List<SqlType> types, Catalog catalog) {
            NameResolver names = new NameResolver(catalog, scope.unit().names().path());
            BindContext context = new BindContext(
                    names,
                    new ParameterTypes(ParameterTypes.declarations(new ArrayList<>(types))),
                    Cancellation.never());
            Converter declared = variable.type();
            ColumnDef assigned = declared == null
                    ? new ColumnDef(variable.name(), types.get(0), true, null)
                    : declared.declaration().withName(variable.name()).withType(types.get(0));
            // The value keeps the version of its row type, but gets the current constraints.
            ColumnDef column = assigned.refresh(catalog).withType(assigned.type());
            ExpressionBinder binder = new ExpressionBinder(context, new RowScope(), "assignment");
            ColumnPart part = new ColumnPart(column, steps, binder, context);
            Expr result = part.assign(
                    new ParameterRef(0, column.type()),
                    new ParameterRef(1, part.target().type()),
                    part.target().domain(),
                    expr -> expr);
            return new Binding(
                    catalog,
                    types,
                    new Converter(part.target(), names),
                    ExprCompiler.compile(result),
                    part.resultDomain());
        }
    }
}
