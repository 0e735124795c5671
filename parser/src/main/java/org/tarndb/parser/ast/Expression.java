package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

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
