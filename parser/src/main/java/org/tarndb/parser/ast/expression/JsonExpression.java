package org.tarndb.parser.ast.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.type.TypeName;

/** An expression in the SQL/JSON syntax. */
public sealed interface JsonExpression extends Expression {
    @Override
    default <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitJsonExpression(this);
    }

    /** The clause {@code FORMAT JSON [ENCODING UTF8]}. */
    enum Format {
        UNSPECIFIED,
        JSON,
        JSON_UTF8
    }

    /** An argument. With a format, it is JSON text instead of a string. */
    record Input(Expression value, Format format) {}

    /** The RETURNING clause, or the type of a column of JSON_TABLE. */
    record Output(TypeName type, Format format) {}

    /** An item of the PASSING clause. */
    record Variable(Input input, Identifier name) {}

    /** The functions that evaluate a path. */
    enum QueryFunction {
        JSON_EXISTS,
        JSON_QUERY,
        JSON_VALUE
    }

    enum Wrapper {
        UNSPECIFIED,
        WITHOUT,
        CONDITIONAL,
        UNCONDITIONAL
    }

    enum Quotes {
        UNSPECIFIED,
        KEEP,
        OMIT
    }

    /** The choices of ON EMPTY and ON ERROR. */
    enum Action {
        UNSPECIFIED,
        ERROR,
        NULL,
        TRUE,
        FALSE,
        UNKNOWN,
        EMPTY_ARRAY,
        EMPTY_OBJECT,
        DEFAULT
    }

    /** An ON EMPTY or ON ERROR clause. Only DEFAULT has a value. */
    record Behavior(Action action, @Nullable Expression value) {
        public static final Behavior UNSPECIFIED = new Behavior(Action.UNSPECIFIED, null);
    }

    /** The clauses that turn the items of a path into a result. */
    record Handling(Wrapper wrapper, Quotes quotes, Behavior onEmpty, Behavior onError) {}

    /** A call of JSON_EXISTS, JSON_QUERY or JSON_VALUE. */
    record PathQuery(
            QueryFunction function,
            Input document,
            Expression path,
            List<Variable> passing,
            @Nullable Output returning,
            Handling handling,
            Position position)
            implements JsonExpression {
        public PathQuery {
            passing = List.copyOf(passing);
        }
    }

    /** The functions that build or serialize a value. JSON_ARRAY_QUERY is JSON_ARRAY of a query. */
    enum ConstructorFunction {
        JSON,
        JSON_SERIALIZE,
        JSON_ARRAY,
        JSON_ARRAY_QUERY,
        JSON_ARRAYAGG,
        JSON_OBJECT,
        JSON_OBJECTAGG;

        public boolean buildsObject() {
            return this == JSON_OBJECT || this == JSON_OBJECTAGG;
        }

        public boolean isAggregate() {
            return this == JSON_ARRAYAGG || this == JSON_OBJECTAGG;
        }
    }

    /**
     * A call of a constructor function.
     *
     * @param arguments the alternating keys and values of an object, or the {@link ArraySubquery} of JSON_ARRAY_QUERY
     * @param call the name, and the clauses of an aggregate; it has no arguments
     */
    record Constructor(
            ConstructorFunction function,
            List<Input> arguments,
            boolean absentOnNull,
            boolean uniqueKeys,
            @Nullable Output returning,
            FunctionCall call,
            Position position)
            implements JsonExpression {
        public Constructor {
            arguments = List.copyOf(arguments);
        }
    }

    /** The kinds of JSON value that IS JSON can require. */
    enum ItemType {
        VALUE,
        SCALAR,
        ARRAY,
        OBJECT
    }

    /** The predicate {@code operand IS [NOT] JSON [type] [WITH UNIQUE KEYS]}. */
    record IsJson(Expression operand, ItemType type, boolean uniqueKeys, boolean negated, Position position)
            implements JsonExpression {}
}
