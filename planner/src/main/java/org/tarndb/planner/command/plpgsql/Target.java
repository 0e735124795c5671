package org.tarndb.planner.command.plpgsql;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The destination of an assignment: a variable, a field of one, or a list of these. Not thread-safe. */
abstract class Target {
    /** Converts and stores a value. */
    abstract void assign(Frame frame, @Nullable Object value, SqlType from);

    /** Returns the declared type, or null if it is known only during execution. */
    @Nullable
    Converter type() {
        return null;
    }

    static Target of(Variable variable) {
        return new Target() {
            @Override
            void assign(Frame frame, @Nullable Object value, SqlType from) {
                variable.assign(frame, value, from);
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
        Fragment.Reference found = scope.require(name);
        requireAssignable(found.variable, name);
        List<String> fields =
                name.texts().subList(found.name.size(), name.parts().size());
        return fields.isEmpty()
                ? of(found.variable)
                : new Field(found.variable, fields, scope.unit().names());
    }

    static Target of(PlStatement.Assignment node, BlockScope scope) {
        throw StatementErrors.unsupported("assignment to a subscript", node);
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
            void assign(Frame frame, @Nullable Object value, SqlType from) {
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
                                        from.fields().get(i).type());
                    } else {
                        targets.get(i).assign(frame, null, SqlType.UNKNOWN);
                    }
                }
            }
        };
    }

    /** A field of a row variable, or a field of that field. */
    private static final class Field extends Target {
        private final Variable variable;
        private final List<String> path;
        private final NameResolver names;
        private final int[] indexes;
        private final int[] widths;
        private final List<Converter> converters = new ArrayList<>();
        private @Nullable SqlType rowType;

        Field(Variable variable, List<String> path, NameResolver names) {
            this.variable = variable;
            this.path = path;
            this.names = names;
            this.indexes = new int[path.size()];
            this.widths = new int[path.size()];
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // This avoids comparing the fields.
        void assign(Frame frame, @Nullable Object value, SqlType from) {
            SqlType type = frame.types[variable.slot()];
            if (type != rowType && !type.equals(rowType)) {
                resolve(type);
            }
            rowType = type;
            Object row = replace(frame.values[variable.slot()], 0, value, from, frame);
            Converter declared = variable.type();
            frame.set(variable.slot(), declared == null ? row : declared.convert(row, type, frame), type);
        }

        private void resolve(SqlType variableType) {
            if (variableType.kind() == TypeKind.UNKNOWN) {
                throw new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE, "record \"" + variable.name() + "\" is not assigned yet");
            }
            rowType = null;
            converters.clear();
            SqlType type = variableType;
            for (int i = 0; i < indexes.length; i++) {
                indexes[i] = Converter.fieldIndex(type, path.get(i));
                if (indexes[i] < 0) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_COLUMN,
                            "record \"" + (i == 0 ? variable.name() : path.get(i - 1)) + "\" has no field \""
                                    + path.get(i) + "\"");
                }
                widths[i] = type.fields().size();
                converters.add(new Converter(Converter.declare(type.fields().get(indexes[i])), names));
                type = converters.get(i).type();
            }
        }

        private Object replace(@Nullable Object row, int level, @Nullable Object value, SqlType from, Frame frame) {
            @Nullable
            Object[] fields = row == null
                    ? new @Nullable Object[widths[level]]
                    : SqlType.elements(row).toArray();
            Converter converter = converters.get(level);
            int index = indexes[level];
            fields[index] = level == indexes.length - 1
                    ? converter.convert(value, from, frame)
                    : converter.convert(replace(fields[index], level + 1, value, from, frame), converter.type(), frame);
            return Arrays.asList(fields);
        }
    }
}
