package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.tools.RelBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A builder that appends one column to a relation for each subquery. The subquery is reduced to exactly one row and
 * attached with a cross join, or with a correlated join if it refers to the outer row.
 */
final class SubqueryColumns {
    private final Set<CorrelationId> variables;
    private RelNode rel;

    SubqueryColumns(RelNode rel, Set<CorrelationId> variables) {
        this.rel = rel;
        this.variables = variables;
    }

    /** Returns the relation with the columns added so far. */
    RelNode rel() {
        return rel;
    }

    /** Replaces each subquery in an expression with a reference to a new column. */
    RexNode replace(RexNode expression) {
        return expression.accept(new RexShuttle() {
            @Override
            public RexNode visitSubQuery(RexSubQuery query) {
                RexSubQuery inner = (RexSubQuery) super.visitSubQuery(query);
                return column(Subquery.of(inner, variables), query.getType());
            }
        });
    }

    private RexNode column(Subquery query, RelDataType type) {
        RelBuilder builder = Rels.builder(rel.getCluster());
        CorrelationId variable = query.variable();
        SqlKind kind = query.query().getKind();
        if (kind == SqlKind.SCALAR_QUERY) {
            scalarValue(builder, query.rel());
        } else if (kind == SqlKind.EXISTS) {
            exists(builder, query.rel());
        } else if (variable == null
                && query.comparesForEquality()
                && query.query().getOperands().size() == 1) {
            return UncorrelatedIn.add(this, query, type);
        } else if (kind == SqlKind.IN || kind == SqlKind.SOME) {
            variable = variable == null ? rel.getCluster().createCorrel() : variable;
            anyMatches(builder, query, variable);
        } else {
            throw SubqueryRewriter.unsupported(query.query().getOperator().getName());
        }
        append(builder.build(), variable);
        return lastColumn(type);
    }

    private RexNode lastColumn(RelDataType type) {
        RexBuilder rex = rel.getCluster().getRexBuilder();
        RexNode lastColumn = rex.makeInputRef(rel, rel.getRowType().getFieldCount() - 1);
        return lastColumn.getType().getSqlTypeName() == type.getSqlTypeName()
                ? lastColumn
                : rex.makeAbstractCast(type, lastColumn, false);
    }

    /** Joins a single-row relation. {@code variable} is null if the relation is uncorrelated. */
    void append(RelNode oneRow, @Nullable CorrelationId variable) {
        rel = variable == null
                ? Rels.join(rel, oneRow, rel.getCluster().getRexBuilder().makeLiteral(true), JoinRelType.INNER)
                : Rels.correlate(rel, oneRow, variable, JoinRelType.INNER);
    }

    void replaceRel(RelNode wider) {
        rel = wider;
    }

    private static void scalarValue(RelBuilder builder, RelNode query) {
        builder.push(query);
        if (!hasOneRow(query)) {
            builder.aggregate(
                    builder.groupKey(), builder.aggregateCall(SqlStdOperatorTable.SINGLE_VALUE, builder.field(0)));
        }
    }

    static boolean hasOneRow(RelNode rel) {
        return rel instanceof Aggregate aggregate
                ? aggregate.getGroupSet().isEmpty() && aggregate.getGroupSets().size() == 1
                : rel instanceof Project project && hasOneRow(project.getInput());
    }

    private static void exists(RelBuilder builder, RelNode query) {
        builder.push(query)
                .limit(0, 1)
                .aggregate(builder.groupKey(), builder.countStar("n"))
                .project(builder.call(SqlStdOperatorTable.GREATER_THAN, builder.field(0), builder.literal(0)));
    }

    /** Computes ANY: TRUE if a comparison is TRUE, otherwise NULL if a comparison is NULL, otherwise FALSE. */
    private void anyMatches(RelBuilder builder, Subquery query, CorrelationId variable) {
        RexNode match = query.match(rel, 0, variable);
        builder.push(query.rel()).project(List.of(match), List.of("matches"), true);
        builder.aggregate(
                builder.groupKey(),
                builder.countStar("yes").filter(builder.call(SqlStdOperatorTable.IS_TRUE, builder.field(0))),
                builder.countStar("unknown").filter(builder.call(SqlStdOperatorTable.IS_NULL, builder.field(0))));
        RexBuilder rex = rel.getCluster().getRexBuilder();
        RelDataType bool = rel.getCluster().getTypeFactory().createSqlType(SqlTypeName.BOOLEAN);
        builder.project(builder.call(
                SqlStdOperatorTable.CASE,
                builder.call(SqlStdOperatorTable.GREATER_THAN, builder.field(0), builder.literal(0)),
                rex.makeLiteral(true),
                builder.call(SqlStdOperatorTable.GREATER_THAN, builder.field(1), builder.literal(0)),
                rex.makeNullLiteral(bool),
                rex.makeLiteral(false)));
    }

    /**
     * The rewrite of an uncorrelated {@code x IN (query)} to a column. A left join with the distinct values finds matches,
     * and two counts distinguish FALSE from NULL:
     *
     * <pre>
     * Project  CASE WHEN hit THEN TRUE WHEN n = 0 THEN FALSE WHEN x IS NULL OR non_null &lt; n THEN NULL ELSE FALSE END
     *   Join LEFT  x = value
     *     Join INNER
     *       rel
     *       Aggregate  COUNT(*) AS n, COUNT(value) AS non_null
     *         query
     *     Project  value, TRUE AS hit
     *       Aggregate  GROUP BY value
     *         query
     * </pre>
     */
    private static final class UncorrelatedIn {
        private UncorrelatedIn() {}

        static RexNode add(SubqueryColumns columns, Subquery query, RelDataType type) {
            RelNode input = columns.rel();
            RexBuilder rex = input.getCluster().getRexBuilder();
            int fields = input.getRowType().getFieldCount();
            columns.append(counts(query.rel()), null);
            RelNode values = values(query.rel());
            RexNode operand = query.query().getOperands().get(0);
            RexNode match = rex.makeCall(
                    SqlStdOperatorTable.EQUALS,
                    operand,
                    rex.makeInputRef(values.getRowType().getFieldList().get(0).getType(), fields + 2));
            RelNode joined = Rels.join(columns.rel(), values, match, JoinRelType.LEFT);
            RelBuilder builder = Rels.builder(input.getCluster()).push(joined);
            List<RexNode> outputs = new ArrayList<>(Rels.fields(joined, 0, fields));
            outputs.add(resultExpression(builder, rex, operand, fields, type));
            columns.replaceRel(builder.project(outputs).build());
            return rex.makeInputRef(columns.rel(), fields);
        }

        private static RelNode counts(RelNode query) {
            RelBuilder builder = Rels.builder(query.getCluster()).push(query);
            return builder.aggregate(
                            builder.groupKey(),
                            builder.countStar("n"),
                            builder.count(builder.field(0)).as("non_null"))
                    .build();
        }

        private static RelNode values(RelNode query) {
            RelBuilder builder = Rels.builder(query.getCluster()).push(query);
            builder.aggregate(builder.groupKey(0));
            return builder.project(builder.field(0), builder.literal(true)).build();
        }

        private static RexNode resultExpression(
                RelBuilder builder, RexBuilder rex, RexNode operand, int fields, RelDataType type) {
            RexNode n = builder.field(fields);
            RexNode nonNull = builder.field(fields + 1);
            RexNode hit = builder.field(fields + 3);
            RelDataType bool = builder.getTypeFactory().createTypeWithNullability(type, true);
            return builder.call(
                    SqlStdOperatorTable.CASE,
                    builder.call(SqlStdOperatorTable.IS_TRUE, hit),
                    rex.makeLiteral(true),
                    builder.call(SqlStdOperatorTable.EQUALS, n, builder.literal(0)),
                    rex.makeLiteral(false),
                    builder.call(
                            SqlStdOperatorTable.OR,
                            builder.call(SqlStdOperatorTable.IS_NULL, operand),
                            builder.call(SqlStdOperatorTable.LESS_THAN, nonNull, n)),
                    rex.makeNullLiteral(bool),
                    rex.makeLiteral(false));
        }
    }
}
