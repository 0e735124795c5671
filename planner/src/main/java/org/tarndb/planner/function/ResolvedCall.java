package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;

/**
 * The overload that was chosen for a call, with its pseudo-types replaced by SQL types.
 *
 * @param argumentTypes the type to which each argument must be converted
 * @param columns the columns of a set-returning function, or else the single result
 * @param defaults the values of omitted arguments
 * @param positions the parameter index of each argument and default, or empty if they are in order
 */
public record ResolvedCall(
        FunctionDefinition definition,
        List<SqlType> argumentTypes,
        List<Column> columns,
        List<Default> defaults,
        List<Integer> positions) {
    /** The result type of a function whose fields come from a column definition list. */
    public static final SqlType UNDEFINED_RECORD = SqlType.row(List.of());

    public ResolvedCall {
        argumentTypes = List.copyOf(argumentTypes);
        columns = List.copyOf(columns);
        defaults = List.copyOf(defaults);
    }

    /** A result column. */
    public record Column(String name, SqlType type) {}

    /** The default value of a parameter. */
    public record Default(SqlType type, Object value) {}

    /** Creates the call of a stored function. It has one result column, which may be a row. */
    public static ResolvedCall of(Routine routine, List<SqlType> argumentTypes) {
        ColumnDef result = routine.result();
        String name = result.name().isEmpty() ? routine.definition().name().name() : result.name();
        return new ResolvedCall(
                FunctionDefinition.of(routine),
                argumentTypes,
                List.of(new Column(name, result.type())),
                List.of(),
                List.of());
    }

    /** Creates the call of an immutable, strict set-returning function that the analyzer defines for one query. */
    public static ResolvedCall ofRows(
            String name, List<SqlType> argumentTypes, List<Column> columns, SetReturningFunction rows) {
        FunctionDefinition definition = new FunctionDefinition(
                new Signature(name, List.of(), 0, false, List.of()),
                new Declarations.Declaration(FunctionDefinition.Kind.SET_RETURNING, "", "", rows).mayReturnNull());
        return new ResolvedCall(definition, argumentTypes, columns, List.of(), List.of());
    }

    /** Returns the type of the result, which is a row type if there are several columns. */
    public SqlType resultType() {
        return columns.size() == 1
                ? columns.get(0).type()
                : SqlType.row(columns.stream()
                        .map(column -> new SqlType.Field(column.name(), column.type()))
                        .toList());
    }

    /** Returns PostgreSQL's type for an argument that names an object, an encoding or a weight, and otherwise null. */
    public @Nullable SqlType nameType(int position) {
        return nameType(definition.sqlName(), argumentTypes.size(), position);
    }

    static @Nullable SqlType nameType(String function, int count, int position) {
        if (function.startsWith("has_") && function.endsWith("_privilege")) {
            int object = count - (function.equals("has_column_privilege") ? 3 : 2);
            return position < object ? SqlType.NAME : position == object ? SqlType.TEXT : null;
        }
        return switch (function) {
            case "nextval", "currval", "setval" -> position == 0 ? OidAlias.REGCLASS.type() : null;
            case "pg_get_viewdef", "pg_get_serial_sequence", "row_security_active" ->
                position == 0 ? SqlType.TEXT : null;
            case "pg_database_size", "pg_tablespace_size" -> SqlType.NAME;
            case "pg_has_role" -> position < count - 1 ? SqlType.NAME : null;
            case "obj_description", "shobj_description", "convert", "convert_from", "convert_to", "length" ->
                position > 0 ? SqlType.NAME : null;
            case "setweight" -> position == 1 ? SqlType.BYTE_CHAR : null;
            case "ts_filter" -> position == 1 ? SqlType.array(SqlType.BYTE_CHAR) : null;
            default -> null;
        };
    }

    /** Returns the declared type of an argument, or {@code unknown} if the parameter takes the given type as it is. */
    public SqlType parameterType(int position, SqlType given) {
        DeclaredType declared = definition.signature().typeOf(positions.isEmpty() ? position : positions.get(position));
        if (declared instanceof DeclaredType.Concrete concrete) {
            return given.isVector() && given.unconstrained().equals(concrete.type()) ? given : concrete.type();
        }
        SqlType actual = argumentTypes.get(position);
        return switch ((DeclaredType.Pseudo) declared) {
            case ANY -> SqlType.UNKNOWN;
            case ANYELEMENT, ANYNONARRAY, ANYENUM -> given.equals(SqlType.UNKNOWN) ? actual : SqlType.UNKNOWN;
            case ANYCOMPATIBLEARRAY -> actual.unconstrained();
            default -> actual;
        };
    }

    /** Returns the position from which PostgreSQL collects the arguments in an array, or -1. */
    public int variadicStart() {
        Signature signature = definition.signature();
        int last = signature.parameters().size() - 1;
        return signature.variadic()
                        && argumentTypes.size() > 1
                        && signature.typeOf(last) instanceof DeclaredType.Concrete
                ? last
                : -1;
    }

    /** Returns the intrinsic that implements the overload, or else its definition. */
    public Function function() {
        return definition.implementation(Object.class) instanceof Intrinsic intrinsic ? intrinsic : definition;
    }

    /** Returns this call with an array in place of its last argument, or null if the function is not variadic there. */
    public @Nullable ResolvedCall withSpreadArray() {
        FunctionDefinition spread = definition.withSpreadArray();
        if (spread == null
                || argumentTypes.size() != definition.signature().parameters().size()) {
            return null;
        }
        List<SqlType> types = new ArrayList<>(argumentTypes);
        types.add(SqlType.array(types.remove(types.size() - 1)));
        return new ResolvedCall(spread, types, columns, defaults, positions);
    }

    /** Returns this call with a collation for the strings that have no stronger one. */
    public ResolvedCall withCollation(Collation collation) {
        return new ResolvedCall(
                definition,
                argumentTypes.stream().map(collation::passTo).toList(),
                columns.stream()
                        .map(column -> new Column(column.name, collation.passTo(column.type)))
                        .toList(),
                defaults,
                positions);
    }

    /** Returns this call with a single result column of another type. */
    public ResolvedCall withResultType(SqlType type) {
        Routine routine = definition.routine();
        if (routine != null) {
            return of(routine.withResultType(type), argumentTypes);
        }
        return new ResolvedCall(
                definition, argumentTypes, List.of(new Column(definition.sqlName(), type)), defaults, positions);
    }
}
