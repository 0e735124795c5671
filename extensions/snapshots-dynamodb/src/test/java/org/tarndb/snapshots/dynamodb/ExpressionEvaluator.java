package org.tarndb.snapshots.dynamodb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the subset of DynamoDB condition and update expressions that the store sends. The grammar is from the
 * DynamoDB developer guide.
 */
final class ExpressionEvaluator {
    private static final Pattern TOKEN = Pattern.compile("\\s*(#\\w+|:\\w+|>=|=|\\(|\\)|\\w+)");

    private final String text;
    private final JsonNode names;
    private final JsonNode values;
    private final List<String> tokens = new ArrayList<>();
    private final Set<String> used = new HashSet<>();
    private int next;

    /** Tokenizes an expression. {@code owner} is the request object that defines its aliases. */
    ExpressionEvaluator(String text, JsonNode owner) throws FakeDynamoDbException {
        this.text = text;
        this.names = owner.path("ExpressionAttributeNames");
        this.values = owner.path("ExpressionAttributeValues");
        Matcher token = TOKEN.matcher(text);
        int end = 0;
        while (token.find() && token.start() == end) {
            tokens.add(token.group(1));
            end = token.end();
        }
        if (end != text.length()) {
            throw FakeDynamoDbException.unsupported("expression " + text);
        }
    }

    /** Evaluates the condition for an item, which is null if it does not exist. */
    boolean matches(@Nullable JsonNode item) throws FakeDynamoDbException {
        boolean holds = term(item);
        while (next < tokens.size()) {
            expect("AND");
            holds &= term(item);
        }
        return holds;
    }

    /** Applies "ADD #name :value". A missing attribute counts as zero. */
    void update(ObjectNode item) throws FakeDynamoDbException {
        expect("ADD");
        String name = name(take());
        BigDecimal sum = number(value(take()));
        JsonNode before = item.get(name);
        if (before != null) {
            sum = sum.add(number(before));
        }
        if (next < tokens.size()) {
            throw FakeDynamoDbException.unsupported("update " + text);
        }
        item.putObject(name).put("N", sum.toPlainString());
    }

    /** Returns the aliases that the expression used. DynamoDB rejects requests with unused aliases. */
    Set<String> used() {
        return used;
    }

    private boolean term(@Nullable JsonNode item) throws FakeDynamoDbException {
        String first = take();
        if (first.equals("attribute_exists") || first.equals("attribute_not_exists")) {
            expect("(");
            boolean exists = attribute(item, take()) != null;
            expect(")");
            return exists == first.equals("attribute_exists");
        }
        JsonNode attribute = attribute(item, first);
        String operator = take();
        JsonNode value = value(take());
        switch (operator) {
            case "=":
                return attribute != null && same(attribute, value);
            case ">=":
                return attribute != null && number(attribute).compareTo(number(value)) >= 0;
            case "BETWEEN":
                expect("AND");
                JsonNode high = value(take());
                return attribute != null
                        && number(attribute).compareTo(number(value)) >= 0
                        && number(attribute).compareTo(number(high)) <= 0;
            default:
                throw FakeDynamoDbException.unsupported("operator in " + text);
        }
    }

    private static boolean same(JsonNode a, JsonNode b) throws FakeDynamoDbException {
        return a.has("N") && b.has("N") ? number(a).compareTo(number(b)) == 0 : a.equals(b);
    }

    static BigDecimal number(JsonNode value) throws FakeDynamoDbException {
        if (!value.path("N").isTextual()) {
            throw FakeDynamoDbException.unsupported("number " + value);
        }
        return new BigDecimal(value.get("N").textValue());
    }

    private @Nullable JsonNode attribute(@Nullable JsonNode item, String alias) throws FakeDynamoDbException {
        String name = name(alias);
        return item == null ? null : item.get(name);
    }

    private String name(String alias) throws FakeDynamoDbException {
        return lookUp(names, alias).textValue();
    }

    private JsonNode value(String alias) throws FakeDynamoDbException {
        return lookUp(values, alias);
    }

    private JsonNode lookUp(JsonNode aliases, String alias) throws FakeDynamoDbException {
        JsonNode found = aliases.get(alias);
        if (found == null) {
            throw FakeDynamoDbException.unsupported("alias " + alias + " in " + text);
        }
        used.add(alias);
        return found;
    }

    private String take() throws FakeDynamoDbException {
        if (next == tokens.size()) {
            throw FakeDynamoDbException.unsupported("end of " + text);
        }
        return tokens.get(next++);
    }

    private void expect(String token) throws FakeDynamoDbException {
        if (!Objects.equals(take(), token)) {
            throw FakeDynamoDbException.unsupported("expression " + text + ": expected " + token);
        }
    }
}
