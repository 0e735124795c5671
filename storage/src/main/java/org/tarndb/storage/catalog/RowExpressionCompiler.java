package org.tarndb.storage.catalog;

import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.SqlType;

/**
 * A {@link java.util.ServiceLoader} service that compiles index expressions and predicates.
 *
 * <p>Recovery, consistency checks and writes must evaluate these expressions, but this module cannot parse SQL. The
 * planner provides the implementation. Thread-safe.
 */
public interface RowExpressionCompiler {
    /**
     * Compiles an expression over the columns of a table.
     *
     * @param sql the expression text as stored in the catalog
     * @throws TarnException if the expression is invalid, which cannot happen once {@code CREATE INDEX} has accepted it
     */
    RowExpression compile(TableDef table, String sql);

    /**
     * Compiles an expression of a {@linkplain JobDef job}. Its result may depend only on the row and the environment.
     *
     * @param assignedTo the column whose type and domain the result is converted to, or null for a CHECK condition
     * @throws TarnException FEATURE_NOT_SUPPORTED if the expression is volatile, or is a condition that reads the clock
     */
    default RowExpression compile(
            TableDef table, String sql, @Nullable ColumnDef assignedTo, JobDef.Environment environment) {
        return compile(table, sql);
    }

    /**
     * Returns the operator class of a column of an inverted index.
     *
     * @throws TarnException UNDEFINED_OBJECT if the class is not on the class path
     */
    default OperatorClass operatorClass(IndexShape shape, int part, SqlType type) {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot load operator classes")
                .withHint("Add tarn-planner to the class path.");
    }

    /** A column default whose value differs for each row. Thread-safe. */
    @FunctionalInterface
    interface VolatileDefault {
        @Nullable
        Object evaluate(Env env, ToLongFunction<SequenceDef> nextValue);
    }

    /** Compiles the default of a column that a job fills. The environment contains the sequences that it uses. */
    default VolatileDefault compileDefault(TableDef table, int ordinal, String sql, JobDef.Environment environment) {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot compile default " + sql);
    }

    /** Returns the SQL text of an identifier. Only the parser knows the keywords that need quotes. */
    default String quote(String name) {
        return name;
    }

    /** Returns stored SQL without the comments that identify its routines, collations and added fields. */
    default String withoutMarks(String sql) {
        return sql;
    }

    /** Returns the string literals of SQL, or any longer parts of it that contain them. */
    default List<String> strings(String sql) {
        return List.of(sql);
    }
}
