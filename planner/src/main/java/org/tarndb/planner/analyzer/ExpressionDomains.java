package org.tarndb.planner.analyzer;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.DomainDef.Use;
import org.tarndb.storage.type.TypeKind;

/** The domains of a statement's bound expressions, whose own types are always base types. Not thread-safe. */
public final class ExpressionDomains {
    private final Map<Expression, @Nullable Use> domains = new IdentityHashMap<>(2);

    /** Returns the domain of an expression that has been bound, or null. */
    public @Nullable Use of(Expression node) {
        return domains.get(node);
    }

    /** Records the domain of an expression and returns its bound form. */
    Expr set(Expression node, @Nullable Use domain, Expr bound) {
        set(node, domain);
        return bound;
    }

    void set(Expression node, @Nullable Use domain) {
        if (domain != null || domains.containsKey(node)) {
            domains.put(node, domain);
        }
    }

    /** Returns the domain of a construct such as CASE or UNION, which has one only if all its alternatives do. */
    public static @Nullable Use common(Stream<@Nullable Use> alternatives) {
        List<@Nullable Use> distinct = alternatives.distinct().toList();
        if (distinct.size() > 1
                && distinct.stream()
                        .allMatch(use -> use != null && use.chain().stream().anyMatch(Use::array))) {
            distinct = distinct.stream()
                    .<@Nullable Use>map(use -> element(use, true))
                    .distinct()
                    .toList();
        }
        return distinct.size() == 1 ? distinct.get(0) : null;
    }

    /** Returns the domain of a call's result. Only functions that return their arguments or elements have one. */
    public @Nullable Use ofCall(String function, List<Expression> arguments, TypeKind result) {
        Stream<Expression> all = arguments.stream();
        return switch (function) {
            case "coalesce", "greatest", "least", "any_value", "mode" -> common(all.map(this::of));
            case "first_value", "last_value", "nth_value", "json_populate_record", "jsonb_populate_record" ->
                common(all.limit(1).map(this::of));
            case "lag", "lead" ->
                common(Stream.concat(all.limit(1), arguments.stream().skip(2)).map(this::of));
            case "array", "array_agg", "array_append", "array_prepend", "array_cat", "array_remove", "array_replace" ->
                ofElements(all, true);
            case "||", "min", "max" -> result == TypeKind.ARRAY ? ofElements(all, true) : null;
            case "nullif" -> result == TypeKind.ARRAY ? ofElements(all.limit(1), true) : null;
            case "percentile_disc" ->
                result == TypeKind.ARRAY
                        ? ofElements(all.skip(1), true)
                        : common(all.skip(1).map(this::of));
            case "[:]", "array_fill", "array_reverse", "array_sample", "array_shuffle", "array_sort", "trim_array" ->
                ofElements(all.limit(1), true);
            case "[]", "unnest" -> ofElements(all.limit(1), false);
            default -> null;
        };
    }

    private @Nullable Use ofElements(Stream<Expression> arguments, boolean array) {
        return common(arguments.map(argument -> element(of(argument), array)));
    }

    /** Returns the domain of a scalar or of the elements of an array, in scalar or array form. */
    static @Nullable Use element(@Nullable Use domain, boolean array) {
        while (domain != null && domain.definition().value().type().kind() == TypeKind.ARRAY) {
            domain = domain.definition().value().domain();
        }
        return domain == null ? null : new Use(domain.definition(), array);
    }
}
