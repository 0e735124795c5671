package org.tarndb.planner.calcite.operator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.storage.type.SqlType;

/** The registry of all operators and functions that Calcite's validator accepts. */
public final class Operators {
    /** An internal function name for special syntax. The three names here are not valid unquoted identifiers. */
    public static final String EXTRACT = "EXTRACT(FIELD)";

    public static final String EXTRACT_SECONDS = "EXTRACT(SECOND)";
    public static final String AT_TIME_ZONE = "AT TIME ZONE";

    private static final SqlOperatorTable TABLE = new OperatorTable(all());

    private Operators() {}

    public static SqlOperatorTable table() {
        return TABLE;
    }

    private static List<SqlOperator> all() {
        List<SqlOperator> operators = new ArrayList<>(standard());
        operators.addAll(aggregates());
        operators.add(CoalesceOperator.INSTANCE);
        operators.add(InListOperator.INSTANCE);
        return operators;
    }

    /** Returns the names of the callable functions, for spelling hints. */
    public static List<String> functionNames() {
        return all().stream()
                .map(operator -> operator.getName().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty()
                        && Character.isLetter(name.charAt(0))
                        && name.indexOf('(') < 0
                        && name.indexOf(' ') < 0)
                .toList();
    }

    /**
     * Returns Calcite's non-function operators. Those missing from Tarn's grammar are harmless, as they never occur.
     */
    private static List<SqlOperator> standard() {
        List<SqlOperator> operators = new ArrayList<>();
        for (SqlOperator operator : SqlStdOperatorTable.instance().getOperatorList()) {
            if (!(operator instanceof SqlFunction) && operator != SqlStdOperatorTable.MINUS) {
                operators.add(operator);
            }
        }
        operators.addAll(List.of(
                MinusOperator.INSTANCE,
                SqlStdOperatorTable.MOD,
                SqlStdOperatorTable.CAST,
                SqlLibraryOperators.ILIKE,
                SqlLibraryOperators.NOT_ILIKE));
        return operators;
    }

    private static List<SqlOperator> aggregates() {
        return List.of(
                SqlStdOperatorTable.COUNT,
                SqlStdOperatorTable.SUM,
                SqlStdOperatorTable.AVG,
                SqlStdOperatorTable.MIN,
                SqlStdOperatorTable.MAX,
                SqlStdOperatorTable.STDDEV,
                SqlStdOperatorTable.STDDEV_POP,
                SqlStdOperatorTable.STDDEV_SAMP,
                SqlStdOperatorTable.VARIANCE,
                SqlStdOperatorTable.VAR_POP,
                SqlStdOperatorTable.VAR_SAMP,
                SqlStdOperatorTable.EVERY,
                SqlStdOperatorTable.SOME,
                SqlLibraryOperators.BOOL_AND,
                SqlLibraryOperators.BOOL_OR,
                SqlStdOperatorTable.ANY_VALUE,
                SqlStdOperatorTable.LISTAGG,
                SqlLibraryOperators.STRING_AGG,
                SqlStdOperatorTable.GROUPING,
                SqlStdOperatorTable.ROW_NUMBER,
                SqlStdOperatorTable.RANK,
                SqlStdOperatorTable.DENSE_RANK,
                SqlStdOperatorTable.PERCENT_RANK,
                SqlStdOperatorTable.CUME_DIST,
                SqlStdOperatorTable.NTILE,
                SqlStdOperatorTable.LAG,
                SqlStdOperatorTable.LEAD,
                SqlStdOperatorTable.FIRST_VALUE,
                SqlStdOperatorTable.LAST_VALUE,
                SqlStdOperatorTable.NTH_VALUE);
    }

    /** Infers the type of AT TIME ZONE, which adds or removes the zone (ISO/IEC 9075-2, subclause 6.43). */
    static RelDataType atTimeZone(SqlOperatorBinding binding) {
        boolean zoned = binding.getOperandType(0).getSqlTypeName() == SqlTypeName.TIMESTAMP_TZ;
        return TypeMapping.toCalcite(binding.getTypeFactory(), zoned ? SqlType.TIMESTAMP : SqlType.TIMESTAMP_TZ, false);
    }

    /** A lookup of operators by name. A function call also finds functions with special syntax, such as COUNT. */
    private static final class OperatorTable implements SqlOperatorTable {
        private final List<SqlOperator> operators;
        private final Map<String, List<SqlOperator>> byName = new HashMap<>();

        OperatorTable(List<SqlOperator> operators) {
            this.operators = List.copyOf(operators);
            for (SqlOperator operator : operators) {
                byName.computeIfAbsent(operator.getName().toUpperCase(Locale.ROOT), name -> new ArrayList<>())
                        .add(operator);
            }
        }

        @Override
        public void lookupOperatorOverloads(
                SqlIdentifier name,
                @Nullable SqlFunctionCategory category,
                SqlSyntax syntax,
                List<SqlOperator> found,
                SqlNameMatcher matcher) {
            if (!name.isSimple()) {
                return;
            }
            // SQL identifiers fold to lower case, but Calcite names its operators in upper case.
            for (SqlOperator operator : byName.getOrDefault(name.getSimple().toUpperCase(Locale.ROOT), List.of())) {
                boolean functionCall = syntax.family == SqlSyntax.FUNCTION && operator instanceof SqlFunction;
                if (functionCall || operator.getSyntax().family == syntax.family) {
                    found.add(operator);
                }
            }
        }

        @Override
        public List<SqlOperator> getOperatorList() {
            return operators;
        }
    }
}
