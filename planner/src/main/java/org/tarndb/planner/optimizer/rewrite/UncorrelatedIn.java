package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.tools.RelBuilder;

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
final class UncorrelatedIn {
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
