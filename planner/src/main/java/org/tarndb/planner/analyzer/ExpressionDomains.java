package org.tarndb.planner.analyzer;

import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef.Use;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The rules for the domains of expressions, whose own types are always base types. */
public final class ExpressionDomains {
    private static final Set<String> POLYMORPHIC =
            Set.of("ANYELEMENT", "ANYARRAY", "ANYCOMPATIBLE", "ANYCOMPATIBLEARRAY");

    private ExpressionDomains() {}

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

    /**
     * Returns the type that untyped values get beside some others, if that is an array of a domain. Otherwise returns
     * null, because they get a base type.
     */
    public static @Nullable ColumnDef commonArray(List<ColumnDef> types) {
        return types.stream().anyMatch(type -> type.type().kind() == TypeKind.ARRAY)
                ? commonElement(types.stream(), true)
                : null;
    }

    /** Returns the type of a built-in function's polymorphic parameter if the arguments give it a domain, or null. */
    public static @Nullable ColumnDef ofParameter(ResolvedCall call, int index, List<ColumnDef> arguments) {
        List<Integer> polymorphic = IntStream.range(0, arguments.size())
                .filter(i -> POLYMORPHIC.contains(call.definition().parameterType(i)))
                .boxed()
                .toList();
        IntPredicate isArray = i -> call.argumentTypes().get(i).kind() == TypeKind.ARRAY;
        if (!call.positions().isEmpty() || !polymorphic.contains(index)) {
            return null;
        }
        Stream<ColumnDef> types = polymorphic.stream().map(arguments::get);
        if (Set.of("lag", "lead").contains(call.definition().sqlName())) {
            return declare(common(typedDomains(types)));
        }
        // The other functions of scalars are polymorphic only in Tarn.
        return polymorphic.stream().anyMatch(isArray::test) ? commonElement(types, isArray.test(index)) : null;
    }

    private static @Nullable ColumnDef commonElement(Stream<ColumnDef> types, boolean array) {
        return declare(common(typedDomains(types).map(domain -> element(domain, array))));
    }

    private static Stream<@Nullable Use> typedDomains(Stream<ColumnDef> types) {
        return types.filter(type -> type.type().kind() != TypeKind.UNKNOWN).map(ColumnDef::domain);
    }

    private static @Nullable ColumnDef declare(@Nullable Use domain) {
        if (domain == null) {
            return null;
        }
        SqlType base = domain.definition().value().type();
        return ParameterTypes.declaration(domain.array() ? SqlType.array(base) : base)
                .withDomain(domain);
    }

    /** Returns the domain of a call's result. Only functions that return their arguments or elements have one. */
    public static @Nullable Use ofCall(
            String function, List<Expression> arguments, TypeKind result, ResolvedTree tree) {
        return Lists.allMatch(arguments, argument -> tree.domainOf(argument) == null)
                ? null
                : ofCallWithDomains(function, arguments, result, tree);
    }

    private static @Nullable Use ofCallWithDomains(
            String function, List<Expression> arguments, TypeKind result, ResolvedTree tree) {
        Stream<@Nullable Use> all = arguments.stream().map(tree::domainOf);
        return switch (function) {
            case "greatest", "least", "any_value", "mode" -> common(all);
            case "first_value",
                    "last_value",
                    "nth_value",
                    "json_populate_record",
                    "jsonb_populate_record",
                    "json_populate_recordset",
                    "jsonb_populate_recordset" -> common(all.limit(1));
            case "lag", "lead" ->
                common(Stream.concat(all.limit(1), arguments.stream().skip(2).map(tree::domainOf)));
            case "array_agg", "array_append", "array_prepend", "array_cat", "array_remove", "array_replace" ->
                ofElements(all, true);
            case "||", "min", "max" -> result == TypeKind.ARRAY ? ofElements(all, true) : null;
            case "nullif" -> result == TypeKind.ARRAY ? ofElements(all.limit(1), true) : null;
            case "percentile_disc" -> result == TypeKind.ARRAY ? ofElements(all.skip(1), true) : common(all.skip(1));
            case "[:]", "array_fill", "array_reverse", "array_sample", "array_shuffle", "array_sort", "trim_array" ->
                ofElements(all.limit(1), true);
            case "[]", "unnest" -> ofElements(all.limit(1), false);
            default -> null;
        };
    }

    private static @Nullable Use ofElements(Stream<@Nullable Use> arguments, boolean array) {
        return common(arguments.map(argument -> element(argument, array)));
    }

    /** Returns the domain of a scalar or of the elements of an array, in scalar or array form. */
    public static @Nullable Use element(@Nullable Use domain, boolean array) {
        while (domain != null && domain.definition().value().type().kind() == TypeKind.ARRAY) {
            domain = domain.definition().value().domain();
        }
        return domain == null ? null : new Use(domain.definition(), array);
    }
}
