package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsVector;
import org.tarndb.storage.type.TypeKind;

/** The operator class {@code tsvector_ops}, whose keys are the lexemes without positions or weights. */
final class TsVectorOperatorClass implements OperatorClass {
    @Override
    public String name() {
        return "tsvector_ops";
    }

    @Override
    public Set<IndexMethod> methods() {
        return Set.of(IndexMethod.GIN, IndexMethod.GIST);
    }

    @Override
    public boolean isDefault() {
        return true;
    }

    @Override
    public boolean accepts(SqlType type) {
        return type.kind() == TypeKind.TSVECTOR;
    }

    @Override
    public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
        TsVector vector = (TsVector) value;
        for (int i = 0; i < vector.size(); i++) {
            keys.accept(vector.lexeme(i));
        }
    }

    @Override
    public boolean supports(Operator operator) {
        return (operator.is("@@", "@@") || operator.is("@@@", "@@@"))
                && operator.types().get(operator.other()).kind() == TypeKind.TSQUERY;
    }

    @Override
    public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
        TsQuery query = (TsQuery) Objects.requireNonNull(arguments.get(operator.other()));
        return isExact(query) ? keys(query).exact() : keys(query);
    }

    private static KeyQuery keys(TsQuery query) {
        return switch (query.kind()) {
            case EMPTY -> KeyQuery.NONE;
            case NOT -> KeyQuery.ALL;
            case LEXEME -> query.isPrefix() ? KeyQuery.prefix(query.lexeme()) : KeyQuery.key(query.lexeme());
            case AND, OR, PHRASE -> {
                List<KeyQuery> operands = new ArrayList<>();
                for (TsQuery operand : query.operands()) {
                    operands.add(keys(operand));
                }
                yield query.kind() == TsQuery.Kind.OR ? KeyQuery.or(operands) : KeyQuery.and(operands);
            }
        };
    }

    private static boolean isExact(TsQuery query) {
        return query.nodes().stream().allMatch(node -> switch (node.kind()) {
            case NOT, PHRASE -> false;
            default -> node.weights() == 0;
        });
    }
}
