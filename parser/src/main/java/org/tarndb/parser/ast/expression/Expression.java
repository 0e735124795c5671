package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;

/** A value expression or a predicate. */
public sealed interface Expression extends Node
        permits ArrayConstructor,
                AtTimeZone,
                Between,
                BinaryExpression,
                CaseExpression,
                Cast,
                ColumnReference,
                Comparison,
                DefaultValue,
                Exists,
                Extract,
                FunctionCall,
                InList,
                InQuery,
                IsDistinctFrom,
                IsNull,
                IsTruth,
                Like,
                Literal,
                LogicalExpression,
                NextValue,
                Parameter,
                QuantifiedComparison,
                RowConstructor,
                ScalarSubquery,
                SpecialValue,
                Trim,
                UnaryExpression {

    <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor);
}
