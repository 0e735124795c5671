package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.JsonPath;
import org.tarndb.storage.type.JsonPath.Binary;
import org.tarndb.storage.type.JsonPath.Chain;
import org.tarndb.storage.type.JsonPath.Constant;
import org.tarndb.storage.type.JsonPath.Context;
import org.tarndb.storage.type.JsonPath.Node;
import org.tarndb.storage.type.JsonPath.Operator;
import org.tarndb.storage.type.JsonPath.Step;
import org.tarndb.storage.type.JsonPath.Unary;

/**
 * The keys that a document must have to match a {@code jsonpath}. Keys ignore arrays, so they are the same in lax and
 * strict mode. A location is the list of member names that lead to an item, or null if they are unknown.
 */
record JsonPathKeys(JsonbOperatorClass keys) {

    /** Returns the query for {@code @?}. A predicate always returns an item, so it matches every document. */
    KeyQuery exists(JsonPath path) {
        return items(path.root(), null, null);
    }

    /** Returns the query for {@code @@}. */
    KeyQuery matches(JsonPath path) {
        return path.root().isPredicate()
                ? predicate(path.root(), true, null)
                : items(path.root(), null, new Json.JsonBoolean(true));
    }

    /** Returns the keys that are required for a predicate to have the given result, with {@code @} at a location. */
    private KeyQuery predicate(Node node, boolean result, @Nullable List<String> current) {
        if (node instanceof Unary unary && unary.operator() == Operator.NOT) {
            return predicate(unary.operand(), !result, current);
        }
        if (node instanceof Binary binary && binary.isLogical()) {
            List<KeyQuery> operands = new ArrayList<>();
            for (Node operand : binary.operands()) {
                operands.add(predicate(operand, result, current));
            }
            return (binary.operator() == Operator.AND) == result ? KeyQuery.and(operands) : KeyQuery.or(operands);
        }
        if (result && node instanceof Binary comparison) {
            return KeyQuery.and(List.of(
                    items(comparison.left(), current, equalConstant(comparison, comparison.right())),
                    items(comparison.right(), current, equalConstant(comparison, comparison.left()))));
        }
        return result && node instanceof Unary unary && unary.operator() == Operator.EXISTS
                ? items(unary.operand(), current, null)
                : KeyQuery.ALL;
    }

    private static @Nullable Json equalConstant(Binary comparison, Node operand) {
        return comparison.operator() == Operator.EQUAL && operand instanceof Constant constant
                ? constant.value()
                : null;
    }

    /** Returns the keys that are required for an expression to return an item, which must equal any given scalar. */
    private KeyQuery items(Node node, @Nullable List<String> current, @Nullable Json scalar) {
        Node start = node instanceof Chain chain ? chain.start() : node;
        if (start != Context.ROOT && start != Context.CURRENT) {
            return KeyQuery.ALL;
        }
        List<String> location = start == Context.ROOT ? List.of() : current;
        List<KeyQuery> members = new ArrayList<>();
        List<KeyQuery> values = new ArrayList<>();
        boolean computed = false;
        for (Step step : node instanceof Chain chain ? chain.steps() : List.<Step>of()) {
            if (step instanceof JsonPath.MethodCall) {
                computed = true; // The following items are not parts of the document.
                break;
            } else if (step instanceof JsonPath.Member member) {
                members.add(keys.member(member.name()));
                location = append(location, member.name());
            } else if (step instanceof JsonPath.Filter filter) {
                values.add(predicate(filter.predicate(), true, location));
            } else if (step == JsonPath.Wildcard.MEMBERS || step instanceof JsonPath.Descendants) {
                location = null;
            }
        }
        if (scalar != null && !computed) {
            values.add(keys.scalar(location, scalar));
        }
        // Member names are much less selective than values.
        KeyQuery query = KeyQuery.and(values);
        return query.equals(KeyQuery.ALL) ? KeyQuery.and(members) : query;
    }

    private @Nullable List<String> append(@Nullable List<String> location, String name) {
        if (!keys.hashesPaths()) {
            return List.of(name);
        }
        if (location == null) {
            return null;
        }
        List<String> longer = new ArrayList<>(location);
        longer.add(name);
        return longer;
    }
}
