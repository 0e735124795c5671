package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The rows of {@code pg_operator}. Tarn has one polymorphic function for each comparison, which is listed for the same
 * pairs of types as in PostgreSQL. Thread-safe.
 */
public final class PgOperators {
    private static final long FIRST_OID = 10000;
    private static final long BIGINT = TypeOids.of(SqlType.BIGINT);

    /** The OIDs of the types that comparisons take. Any two types of a group can be compared without a cast. */
    private static final List<List<Integer>> FAMILIES = Stream.concat(
                    Stream.of(List.of(21, 23, 20), List.of(700, 701), List.of(19, 25), List.of(1082, 1114, 1184)),
                    Stream.of(
                                    16, 17, 18, 26, 27, 30, 774, 790, 829, 869, 1042, 1083, 1186, 1266, 1560, 1562,
                                    1700, 2249, 2277, 2950, 3500, 3614, 3615, 3802, 3831, 4537, 5069)
                            .map(List::of))
            .toList();

    private static final Map<String, String> COMMUTATORS =
            Map.of("=", "=", "<>", "<>", "<", ">", ">", "<", "<=", ">=", ">=", "<=", "+", "+", "*", "*");
    private static final Map<String, String> NEGATORS =
            Map.of("=", "<>", "<>", "=", "<", ">=", ">=", "<", ">", "<=", "<=", ">");

    /** @param left the OID of the left operand's type, or 0 for a prefix operator */
    public record Operator(long oid, String name, long left, long right, long result) {}

    public static final List<Operator> ALL = list();

    private PgOperators() {}

    private static List<Operator> list() {
        List<Operator> all = new ArrayList<>();
        for (FunctionInfo function : BuiltinFunctions.REGISTRY.describe(true)) {
            List<Long> types =
                    function.parameters().stream().map(PgFunctions::typeOid).toList();
            long left = types.size() == 1 ? 0 : types.get(0);
            long result = PgFunctions.resultOid(function);
            if (left == PseudoType.ANYCOMPATIBLE.oid() && Precedence.isComparison(function.name())) {
                FAMILIES.forEach(family -> family.forEach(a -> family.forEach(
                        b -> all.add(new Operator(FIRST_OID + all.size(), function.name(), a, b, result)))));
            } else if (types.equals(List.of(BIGINT, BIGINT))
                    && Set.of("-", "+", "*", "/").contains(function.name())) {
                // Tarn widens the smaller integer, whereas PostgreSQL has an operator for each pair.
                List<Integer> integers = FAMILIES.get(0);
                integers.forEach(a -> integers.stream()
                        .filter(b -> !a.equals(b) || a == BIGINT)
                        .forEach(b -> all.add(new Operator(
                                FIRST_OID + all.size(),
                                function.name(),
                                a,
                                b,
                                integers.indexOf(a) > integers.indexOf(b) ? a : b))));
            } else if (!function.name().startsWith("[")) {
                all.add(new Operator(
                        FIRST_OID + all.size(), function.name(), left, types.get(types.size() - 1), result));
            }
        }
        return List.copyOf(all);
    }

    static Optional<Operator> withOid(long oid) {
        return oid >= FIRST_OID && oid < FIRST_OID + ALL.size()
                ? Optional.of(ALL.get((int) (oid - FIRST_OID)))
                : Optional.empty();
    }

    static Stream<Operator> named(String name) {
        return ALL.stream().filter(operator -> operator.name.equals(name));
    }

    /** Returns the OID of the comparison, sum or product that gives the same result for swapped operands, or 0. */
    public static long commutator(Operator operator) {
        return oidOf(COMMUTATORS.get(operator.name), operator.right, operator.left);
    }

    /** Returns the OID of the comparison with the opposite result, or 0. */
    public static long negator(Operator operator) {
        return oidOf(NEGATORS.get(operator.name), operator.left, operator.right);
    }

    private static long oidOf(@Nullable String name, long left, long right) {
        return ALL.stream()
                .filter(operator -> operator.left == left && operator.right == right && operator.name.equals(name))
                .mapToLong(Operator::oid)
                .findFirst()
                .orElse(0);
    }

    /** Returns the equality operator that takes two types without a conversion. */
    public static Optional<Operator> equality(SqlType left, SqlType right) {
        return find("=", left, right);
    }

    public static Optional<Operator> find(String name, SqlType left, SqlType right) {
        return named(name)
                .filter(operator -> operator.left == operandOid(left) && operator.right == operandOid(right))
                .findFirst();
    }

    private static long operandOid(SqlType type) {
        if (type instanceof RangeType range) {
            return (range.isMultirange() ? PseudoType.ANYMULTIRANGE : PseudoType.ANYRANGE).oid();
        }
        return switch (type.kind()) {
            case ARRAY -> PseudoType.ANYARRAY.oid();
            case ENUM -> PseudoType.ANYENUM.oid();
            case ROW -> PseudoType.RECORD.oid();
            case VARCHAR -> TypeOids.of(SqlType.TEXT);
            case CIDR -> TypeOids.of(SqlType.of(TypeKind.INET));
            default -> TypeOids.of(type);
        };
    }
}
