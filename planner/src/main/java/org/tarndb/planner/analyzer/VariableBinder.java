package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The binder for references to the variables of a routine, which become parameters of the statement. */
record VariableBinder(Variables variables, BindContext context) {
    /** The value of a record that has no row type yet. It is untyped, so that it takes the type of another operand. */
    private static final Literal UNASSIGNED_RECORD = new Literal(SqlType.UNKNOWN, null);

    /** Returns the types of a function's arguments. If the only one is an unassigned record, its type is record. */
    @SuppressWarnings("ReferenceEquality") // A written NULL is equal, but is not a record.
    static List<SqlType> typesOf(List<Expr> arguments) {
        return arguments.size() == 1 && arguments.get(0) == UNASSIGNED_RECORD
                ? List.of(ResolvedCall.UNDEFINED_RECORD)
                : Exprs.types(arguments);
    }

    Expr parameter(Parameter node) {
        String name = "$" + (node.index() + 1);
        OutputColumn variable = find(List.of(name));
        if (variable == null) {
            throw errorAt(node, ErrorCode.UNDEFINED_PARAMETER, "there is no parameter " + name);
        }
        return context.tree().setDomain(node, variable.domain(), variable.expr());
    }

    /** Returns the variable or field that a name denotes, or null if the name must be looked up in the scope. */
    @Nullable
    OutputColumn column(QualifiedName name, Scope scope) {
        OutputColumn variable = find(name.texts());
        QualifiedName qualifier = name.qualifier();
        OutputColumn record = variable != null || qualifier == null ? null : find(qualifier.texts());
        if (record != null && record.expr().type().kind() == TypeKind.ROW) {
            variable = RowScope.find(OutputColumn.fieldsOf(record.expr()), name.last());
            if (variable != null) {
                context.tree().addField(record.expr().type(), name.last());
            }
        }
        if (variable == null) {
            if (record != null && qualifier != null && scope.columns(qualifier) == null && fields(qualifier) != null) {
                RowScope.rejectSystemColumn(name);
                throw errorAt(
                        name,
                        ErrorCode.UNDEFINED_COLUMN,
                        "record \"" + record.label() + "\" has no field \"" + name.last() + "\"");
            }
            return null;
        }
        return variables.conflict() == Variables.Conflict.USE_VARIABLE || !isColumn(name, scope)
                ? variable
                : yieldTo(name);
    }

    private static boolean isColumn(QualifiedName name, Scope scope) {
        try {
            return scope.column(name) != null || scope.columns(name) != null;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.UNDEFINED_COLUMN) {
                throw e;
            }
            return false;
        }
    }

    /** Returns the row variable that {@code name.*} denotes, or null if the name must be looked up in the scope. */
    @Nullable
    OutputColumn row(QualifiedName name, Scope scope) {
        return fields(name) == null
                ? null
                : variables.conflict() == Variables.Conflict.USE_VARIABLE || scope.columns(name) == null
                        ? find(name.texts())
                        : yieldTo(name);
    }

    private @Nullable OutputColumn yieldTo(Node column) {
        if (variables.conflict() == Variables.Conflict.ERROR) {
            throw errorAt(column, ErrorCode.AMBIGUOUS_COLUMN, "column reference \"" + column + "\" is ambiguous")
                    .withDetail("The name denotes both a variable and a column.");
        }
        return null;
    }

    private @Nullable List<SqlType.Field> fields(QualifiedName name) {
        Integer index = variables.names().get(name.texts());
        SqlType type = index == null
                ? SqlType.TEXT
                : variables.declarations().get(index).type();
        if (type.kind() == TypeKind.UNKNOWN) {
            throw errorAt(name, ErrorCode.OBJECT_NOT_IN_STATE, "record \"" + name.last() + "\" is not assigned yet");
        }
        return type.kind() == TypeKind.ROW ? type.fields() : null;
    }

    @Nullable
    OutputColumn find(List<String> name) {
        Integer index = variables.names().get(name);
        if (index == null) {
            return null;
        }
        context.parameters().recordUse(index);
        // The versions of a user-defined type are equal, so the plan cache may have kept an old one.
        ColumnDef declared =
                variables.declarations().get(index).refresh(context.names().catalog());
        Expr value = declared.type().kind() == TypeKind.UNKNOWN
                ? UNASSIGNED_RECORD
                : withAddedColumns(
                        new ParameterRef(index, declared.type()),
                        variables.declarations().get(index).type());
        return OutputColumn.of(name.get(name.size() - 1), value).withDomain(declared.domain());
    }

    /**
     * Fills in the columns that were added to a table after a variable was assigned one of its rows. DDL does not wait
     * for a routine that has only read the table. Throws SCHEMA_CHANGED if the values are unknown or the row is in an array.
     */
    private Expr withAddedColumns(Expr row, SqlType assigned) {
        CompositeDef old = assigned.baseType().compositeDef();
        CompositeDef current = row.type().baseType().compositeDef();
        TableDef table = old == null || old.equals(current)
                ? null
                : context.names().catalog().table(old.id());
        if (old == null || current == null || table == null) {
            return row;
        }
        boolean isArray = assigned.kind() == TypeKind.ARRAY;
        List<Expr> fields = new ArrayList<>(isArray ? List.of() : RowField.all(row));
        for (int i = 0; i < current.fields().size(); i++) {
            ColumnDef column = table.columns().get(i);
            Object missing = table.missingValue(i);
            boolean added = current.numberOf(i)
                    > old.fields().size() + old.droppedNumbers().size();
            if (added && missing != null && !isArray) {
                fields.set(i, new Literal(column.type(), missing));
            } else if (added && (missing != null || column.effectiveDefault() != null)) {
                throw new TarnException(
                        ErrorCode.SCHEMA_CHANGED,
                        "column \"" + column.name() + "\" was added while a value of type " + assigned + " was in use");
            }
        }
        if (isArray) {
            return row;
        }
        Expr exists =
                context.call("=", List.of(context.call("num_nulls", List.of(row)), new Literal(SqlType.INTEGER, 0L)));
        return new Case(List.of(new Case.When(exists, new RowValue(fields, row.type()))), row, row.type());
    }
}
