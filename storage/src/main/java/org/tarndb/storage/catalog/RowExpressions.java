package org.tarndb.storage.catalog;

import java.util.ServiceLoader;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Finds the compiler of row expressions. */
final class RowExpressions {
    private RowExpressions() {}

    static RowExpression compile(TableDef table, String sql) {
        return Holder.COMPILER.compile(table, sql);
    }

    /** Loaded when the first expression is met: most databases have none. */
    private static final class Holder {
        static final RowExpressionCompiler COMPILER = ServiceLoader.load(
                        RowExpressionCompiler.class, RowExpressionCompiler.class.getClassLoader())
                .findFirst()
                .orElse(Holder::missing);

        private static RowExpression missing(TableDef table, String sql) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot compile index expression " + sql + " of table \"" + table.name() + "\"")
                    .withHint("Add tarn-planner to the class path.");
        }
    }
}
