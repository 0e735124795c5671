package org.tarndb.planner.analyzer.simple;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** An encoder for a lookup key that consists of constants and parameters. Immutable and thread-safe. */
final class KeyTemplate {
    private final KeyCodec codec;
    /** The parameter index of each key column, or -1 for a constant. */
    private final int[] parameters;

    private final @Nullable Object[] constants;

    private KeyTemplate(KeyCodec codec, int[] parameters, @Nullable Object[] constants) {
        this.codec = codec;
        this.parameters = parameters;
        this.constants = constants;
    }

    /** Creates a template. Returns null unless every value is a parameter or a constant that needs no conversion. */
    static @Nullable KeyTemplate of(KeyCodec codec, List<Expr> values) {
        int[] parameters = new int[values.size()];
        @Nullable Object[] constants = new @Nullable Object[values.size()];
        for (int i = 0; i < parameters.length; i++) {
            Expr value = values.get(i);
            if (value instanceof ParameterRef parameter) {
                parameters[i] = parameter.index();
            } else if (value instanceof Literal literal
                    && isExact(literal.value(), literal.type(), codec.part(i).type())) {
                parameters[i] = -1;
                constants[i] = literal.value();
            } else {
                return null;
            }
        }
        return new KeyTemplate(codec, parameters, constants);
    }

    /** Encodes the key. Returns null if a parameter is NULL, is out of range or needs conversion. */
    byte @Nullable [] encode(Parameters arguments) {
        @Nullable Object[] values = constants.clone();
        for (int i = 0; i < values.length; i++) {
            int parameter = parameters[i];
            if (parameter >= 0) {
                Object value = arguments.value(parameter);
                if (!isExact(value, arguments.type(parameter), codec.part(i).type())) {
                    return null;
                }
                values[i] = value;
            }
        }
        return codec.encode(values);
    }

    /** Returns whether SQL equality with the column is equivalent to equality of the encoded keys for this value. */
    private static boolean isExact(@Nullable Object value, @Nullable SqlType from, SqlType column) {
        if (value == null || from == null) {
            return false;
        }
        TypeKind kind = column.kind();
        return switch (kind) {
            case TINYINT -> from.kind().isInteger() && (byte) (long) (Long) value == (Long) value;
            case SMALLINT -> from.kind().isInteger() && (short) (long) (Long) value == (Long) value;
            case INTEGER -> from.kind().isInteger() && (int) (long) (Long) value == (Long) value;
            case BIGINT -> from.kind().isInteger();
            case BOOLEAN, VARCHAR, VARBINARY, DATE, UUID -> from.kind() == kind;
            default -> false;
        };
    }
}
