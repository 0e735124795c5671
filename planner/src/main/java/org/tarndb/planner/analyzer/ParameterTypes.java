package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The parameter types that {@link SimpleBinder} infers for one statement. Not thread-safe. */
public final class ParameterTypes {
    private final List<@Nullable SqlType> declared;
    private final List<@Nullable SqlType> types = new ArrayList<>();

    /**
     * Starts from the declared types.
     *
     * @param declared the types supplied by the caller, by parameter index; null or missing entries are inferred
     */
    public ParameterTypes(List<@Nullable SqlType> declared) {
        this.declared = declared;
    }

    /** Records and returns a parameter's type: the declared type if there is one, otherwise {@code expected}. */
    SqlType resolve(int index, SqlType expected) {
        SqlType type = index < declared.size() ? declared.get(index) : null;
        type = type == null ? expected : type;
        set(index, type);
        return type;
    }

    private void set(int index, SqlType type) {
        while (types.size() <= index) {
            types.add(null);
        }
        types.set(index, type);
    }

    /**
     * Returns the type for a parameter used where {@code type} is expected. Length and range limits are removed so that
     * an oversized value is compared or rejected rather than silently truncated.
     */
    public static SqlType widen(SqlType type) {
        return switch (type.kind()) {
            case SMALLINT, INTEGER -> SqlType.BIGINT;
            case CHAR, VARCHAR, TEXT -> SqlType.VARCHAR;
            case BYTEA -> SqlType.BYTEA;
            case REAL -> SqlType.DOUBLE;
            case TIME -> SqlType.of(TypeKind.TIME, SqlType.MAX_TIME_PRECISION, 0);
            case TIMESTAMP -> SqlType.TIMESTAMP;
            case TIMESTAMP_WITH_TIME_ZONE -> SqlType.TIMESTAMP_TZ;
            default -> type;
        };
    }

    /** Returns the types by parameter index. A parameter without an inferred type is VARCHAR. */
    public List<SqlType> toList() {
        return types.stream().map(type -> type == null ? SqlType.VARCHAR : type).toList();
    }
}
