package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;

/** A value expression or a predicate. */
public sealed interface Expression extends Node
        permits ArrayComparison,
                ArrayConstructor,
                ArraySubquery,
                Between,
                BinaryExpression,
                CaseExpression,
                Cast,
                Collate,
                ColumnReference,
                Comparison,
                CurrentOf,
                DefaultValue,
                Exists,
                FieldSelection,
                FunctionCall,
                InList,
                InQuery,
                IsDistinctFrom,
                IsNull,
                IsTruth,
                JsonExpression,
                Like,
                Literal,
                LogicalExpression,
                NamedArgument,
                Not,
                Parameter,
                QuantifiedComparison,
                RowConstructor,
                ScalarSubquery,
                Slice,
                SpecialValue,
                Subscript,
                UnaryExpression,
                WholeRow {

    <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor);
}
