package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;

/** A visitor with one method for each kind of {@link Expression}. */
public interface ExpressionVisitor<R extends @Nullable Object> {
    R visitArrayComparison(ArrayComparison node);

    R visitArrayConstructor(ArrayConstructor node);

    R visitArraySubquery(ArraySubquery node);

    R visitBetween(Between node);

    R visitBinaryExpression(BinaryExpression node);

    R visitCaseExpression(CaseExpression node);

    R visitCast(Cast node);

    R visitCollate(Collate node);

    R visitColumnReference(ColumnReference node);

    R visitComparison(Comparison node);

    R visitCurrentOf(CurrentOf node);

    R visitDefaultValue(DefaultValue node);

    R visitExists(Exists node);

    R visitFieldSelection(FieldSelection node);

    R visitFunctionCall(FunctionCall node);

    R visitInList(InList node);

    R visitInQuery(InQuery node);

    R visitIsDistinctFrom(IsDistinctFrom node);

    R visitIsNull(IsNull node);

    R visitIsTruth(IsTruth node);

    R visitJsonExpression(JsonExpression node);

    R visitLike(Like node);

    R visitLiteral(Literal node);

    R visitLogicalExpression(LogicalExpression node);

    R visitNamedArgument(NamedArgument node);

    R visitNot(Not node);

    R visitParameter(Parameter node);

    R visitQuantifiedComparison(QuantifiedComparison node);

    R visitRowConstructor(RowConstructor node);

    R visitScalarSubquery(ScalarSubquery node);

    R visitSlice(Slice node);

    R visitSpecialValue(SpecialValue node);

    R visitSubscript(Subscript node);

    R visitUnaryExpression(UnaryExpression node);

    R visitWholeRow(WholeRow node);
}
