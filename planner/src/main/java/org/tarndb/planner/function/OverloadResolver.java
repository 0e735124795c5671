package org.tarndb.planner.function;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.DeclaredType.Concrete;
import org.tarndb.planner.function.DeclaredType.Pseudo;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;

/** The choice of an overload for one call, following sections 10.2 and 10.3 of the PostgreSQL manual. */
final class OverloadResolver {
    private final String name;
    private final List<SqlType> types;

    OverloadResolver(String name, List<SqlType> types) {
        this.name = name;
        this.types = types;
    }

    /** Returns whether an overload matches so well that no other needs to be considered. */
    boolean matchesExactly(FunctionDefinition definition) {
        Signature signature = definition.signature();
        if (!signature.acceptsCount(types.size())) {
            return false;
        }
        boolean infix = definition.isOperator() && types.size() == 2;
        for (int i = 0; i < types.size(); i++) {
            if (!isSame(signature.typeOf(i), types.get(infix && isUnknown(i) ? 1 - i : i))) {
                return definition.isComparison();
            }
        }
        return true;
    }

    boolean hasTwoNumbers() {
        return types.size() == 2
                && types.get(0).kind().isNumeric()
                && types.get(1).kind().isNumeric();
    }

    /** Returns the best overload, or null if none accepts the arguments. Throws if the choice is ambiguous. */
    @Nullable
    FunctionDefinition choose(List<FunctionDefinition> overloads) {
        return choose(overloads, FunctionDefinition::signature);
    }

    <T> @Nullable T choose(List<T> overloads, java.util.function.Function<T, Signature> signatures) {
        List<Signature> all = overloads.stream().map(signatures).toList();
        List<Signature> candidates = all.stream().filter(this::accepts).toList();
        candidates = best(candidates, signature -> count(i -> isSame(signature.typeOf(i), types.get(i))));
        candidates = best(
                candidates,
                signature -> count(i -> isSame(signature.typeOf(i), types.get(i))
                        || (isPreferred(signature.typeOf(i))
                                && category(signature.typeOf(i)) == Coercions.category(types.get(i)))));
        if (candidates.size() > 1) {
            candidates = assumeKnownType(preferCategories(candidates));
        }
        if (candidates.size() > 1) {
            throw ambiguous();
        }
        for (int i = 0; !candidates.isEmpty() && i < all.size(); i++) {
            if (all.get(i) == candidates.get(0)) {
                return overloads.get(i);
            }
        }
        return null;
    }

    TarnException ambiguous() {
        return error(ErrorCode.AMBIGUOUS_FUNCTION, "is not unique")
                .withHint("Could not choose a best candidate. You might need to add explicit type casts.");
    }

    boolean accepts(Signature signature) {
        if (!signature.acceptsCount(types.size())) {
            return false;
        }
        List<SqlType> identical = polymorphicInputs(signature, false);
        for (int i = 0; i < types.size(); i++) {
            DeclaredType declared = signature.typeOf(i);
            boolean accepted = declared instanceof Concrete concrete
                    ? converts(i, concrete.type())
                    : isUnknown(i)
                            ? declared != Pseudo.ANYENUM || !identical.isEmpty()
                            : ((Pseudo) declared).accepts(types.get(i));
            if (!accepted) {
                return false;
            }
        }
        SqlType common = Coercions.findCommonType(polymorphicInputs(signature, true));
        return Set.copyOf(identical).size() <= 1
                && (identical.size() < 2
                        || rangeInputs(signature, false).stream()
                                        .map(RangeType::rangeType)
                                        .distinct()
                                        .count()
                                <= 1)
                && common != null
                && !common.equals(SystemType.ANYELEMENT)
                && rangeInputs(signature, true).stream()
                        .allMatch(range -> range.subtype().equals(common));
    }

    /** Returns whether an argument converts implicitly. A {@code reg*} parameter can stand for an overload on text. */
    private boolean converts(int argument, SqlType type) {
        return Coercions.isAllowed(types.get(argument), type, Coercions.Context.IMPLICIT)
                || (type.kind() == TypeKind.OID_ALIAS
                        && SqlType.TEXT.equals(ResolvedCall.nameType(name, types.size(), argument))
                        && converts(argument, SqlType.TEXT));
    }

    /** Returns the known types at the range parameters of one family. Ranges are never converted to a common type. */
    private List<RangeType> rangeInputs(Signature signature, boolean compatible) {
        List<RangeType> inputs = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            if (types.get(i) instanceof RangeType range
                    && signature.typeOf(i) instanceof Pseudo pseudo
                    && pseudo.isRange()
                    && pseudo.isCompatible() == compatible) {
                inputs.add(range);
            }
        }
        return inputs;
    }

    /** Returns the known element types at the parameters of the anycompatible family or of the anyelement family. */
    private List<SqlType> polymorphicInputs(Signature signature, boolean compatible) {
        List<SqlType> inputs = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            if (signature.typeOf(i) instanceof Pseudo pseudo
                    && pseudo != Pseudo.ANY
                    && pseudo.isCompatible() == compatible
                    && !isUnknown(i)) {
                SqlType type = types.get(i).unconstrained();
                if (pseudo.isRange() && type instanceof RangeType range) {
                    inputs.add(range.subtype());
                } else {
                    inputs.add(pseudo.isArray() && type.kind() == TypeKind.ARRAY ? type.element() : type);
                }
            }
        }
        return inputs;
    }

    /** Chooses a category for each unknown argument, favoring strings, and keeps the candidates that take it. */
    private List<Signature> preferCategories(List<Signature> candidates) {
        List<Signature> kept = new ArrayList<>(candidates);
        for (int i : IntStream.range(0, types.size()).filter(this::isUnknown).toArray()) {
            List<TypeKind> categories = candidates.stream()
                    .map(candidate -> category(candidate.typeOf(i)))
                    .distinct()
                    .toList();
            if (categories.size() > 1 && !categories.contains(TypeKind.TEXT)) {
                return candidates;
            }
            TypeKind chosen = categories.size() > 1 ? TypeKind.TEXT : categories.get(0);
            kept.retainAll(best(
                    candidates,
                    signature ->
                            category(signature.typeOf(i)) != chosen ? 0 : isPreferred(signature.typeOf(i)) ? 2 : 1));
        }
        return kept.isEmpty() ? candidates : kept;
    }

    /** If all known arguments have one type, keeps the candidates that would accept it for the unknown ones too. */
    private List<Signature> assumeKnownType(List<Signature> candidates) {
        List<SqlType> known = types.stream()
                .filter(type -> type.kind() != TypeKind.UNKNOWN)
                .map(SqlType::unconstrained)
                .distinct()
                .toList();
        if (known.size() != 1) {
            return candidates;
        }
        OverloadResolver assumed = new OverloadResolver(name, Collections.nCopies(types.size(), known.get(0)));
        return best(candidates, signature -> assumed.accepts(signature) ? 1 : 0);
    }

    private static List<Signature> best(List<Signature> candidates, ToIntFunction<Signature> score) {
        if (candidates.size() <= 1) {
            return candidates;
        }
        int highest = candidates.stream().mapToInt(score).max().orElseThrow();
        return candidates.stream()
                .filter(candidate -> score.applyAsInt(candidate) == highest)
                .toList();
    }

    private int count(IntPredicate test) {
        int count = 0;
        for (int i = 0; i < types.size(); i++) {
            count += test.test(i) ? 1 : 0;
        }
        return count;
    }

    private boolean isUnknown(int argument) {
        return types.get(argument).kind() == TypeKind.UNKNOWN;
    }

    private static boolean isSame(DeclaredType declared, SqlType type) {
        return declared instanceof Concrete concrete
                && concrete.domainOid() == 0
                && concrete.type().equals(type.unconstrained());
    }

    private static TypeKind category(DeclaredType declared) {
        // "char" is not in the string category of PostgreSQL.
        return declared instanceof Concrete concrete && !concrete.type().equals(SqlType.BYTE_CHAR)
                ? Coercions.category(concrete.type())
                : TypeKind.UNKNOWN;
    }

    private static boolean isPreferred(DeclaredType declared) {
        return declared instanceof Concrete concrete
                && concrete.domainOid() == 0
                && !concrete.type().equals(SqlType.NAME)
                && concrete.type().kind() == category(declared);
    }

    /** Determines the argument and result types for an overload that accepts the arguments. */
    ResolvedCall bind(FunctionDefinition definition) {
        Signature signature = definition.signature();
        List<ResolvedCall.Column> columns = new ArrayList<>();
        for (Signature.Parameter result : signature.results()) {
            columns.add(new ResolvedCall.Column(
                    Objects.requireNonNullElse(result.name(), name),
                    Collation.of(types).passTo(instantiate(result.type(), signature))));
        }
        List<ResolvedCall.Default> defaults = new ArrayList<>();
        for (int i = types.size(); i < signature.parameters().size(); i++) {
            String text = signature.parameters().get(i).defaultText();
            if (text == null) {
                break;
            }
            SqlType type = instantiate(signature.typeOf(i), signature);
            defaults.add(new ResolvedCall.Default(type, type.parse(text, ZoneOffset.UTC)));
        }
        return new ResolvedCall(
                definition,
                definition.isComparison() ? comparedTypes() : argumentTypes(signature),
                columns,
                defaults,
                List.of());
    }

    private List<SqlType> argumentTypes(Signature signature) {
        List<SqlType> targets = new ArrayList<>();
        SqlType target = SqlType.UNKNOWN;
        for (int i = 0; i < types.size(); i++) {
            DeclaredType declared = signature.typeOf(i);
            if (i < signature.parameters().size()) {
                target = instantiate(declared, signature);
            }
            SqlType type = types.get(i);
            boolean unchanged = declared == Pseudo.ANY
                    ? !isUnknown(i)
                    : type.unconstrained().equals(target)
                            || ((type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.TEXT)
                                    && target.equals(SqlType.TEXT));
            SqlType converted = unchanged ? type : Collation.of(type).passTo(target);
            // A polymorphic function compares values as the type of any of its arguments does.
            Collation shared = declared instanceof Pseudo && declared != Pseudo.ANY
                    ? Collation.of(types)
                    : Collation.of(converted);
            targets.add(shared.hasOrderOf(Collation.of(converted)) ? converted : shared.applyTo(converted));
        }
        return targets;
    }

    /**
     * Returns the operand types of a comparison. Scalars are not cast, because a cast would prevent the use of an
     * index.
     */
    private List<SqlType> comparedTypes() {
        SqlType common = Coercions.findCommonType(types);
        SqlType left = types.get(0);
        SqlType right = types.get(1);
        if (ExtensionType.isString(left) != ExtensionType.isString(right)
                && left.kind().isCharacter() != right.kind().isCharacter()) {
            common = SqlType.TEXT;
        }
        if (common == null && count(i -> converts(i, SqlType.TEXT)) == 2) {
            return List.of(SqlType.TEXT, SqlType.TEXT);
        }
        if (left.kind() == TypeKind.ARRAY
                && count(i -> types.get(i).kind() == TypeKind.ARRAY
                                && types.get(i).element().kind() != TypeKind.ROW)
                        == 2
                && !types.get(0).unconstrained().equals(types.get(1).unconstrained())) {
            throw undefined();
        }
        if (common == null
                && count(i -> Coercions.isAllowed(types.get(i), SqlType.INTERVAL, Coercions.Context.IMPLICIT)) == 2) {
            return List.of(SqlType.INTERVAL, SqlType.INTERVAL);
        }
        if (common == null && count(i -> types.get(i).kind() == TypeKind.ROW) == 2) {
            // Rows of different named types are compared as records.
            common = Coercions.findCommonType(
                    types.stream().map(type -> SqlType.row(type.fields())).toList());
            if (common == null) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "cannot compare dissimilar row types " + types.get(0) + " and " + types.get(1));
            }
        }
        if (types.get(0).equals(SystemType.XID)
                && List.of(SqlType.INTEGER, SqlType.SMALLINT).contains(types.get(1))
                && Set.of("=", "<>").contains(name)) {
            return List.of(SystemType.XID, SystemType.XID);
        }
        boolean unordered = types.contains(SystemType.XID) || types.contains(SystemType.CID);
        if (common == null
                || !common.isComparable()
                || (unordered && Set.of("<", "<=", ">", ">=").contains(name))) {
            throw undefined();
        }
        if ((left.kind().isNamedOid() || right.kind().isNamedOid())
                && !left.equals(right)
                && count(this::isUnknown) == 0) {
            return List.of(SqlType.BIGINT, SqlType.BIGINT);
        }
        if (left.kind() == TypeKind.EXTENSION || right.kind() == TypeKind.EXTENSION) {
            SqlType target = Collation.of(types).applyTo(common.unconstrained());
            return List.of(target, target); // A string type has its own order.
        }
        boolean nested = common.kind() == TypeKind.ARRAY || common.kind() == TypeKind.ROW;
        List<SqlType> targets = new ArrayList<>();
        for (SqlType type : types) {
            boolean converted = type.kind() == TypeKind.UNKNOWN
                    || (nested && !type.unconstrained().equals(common.unconstrained()));
            targets.add(converted ? common : type);
        }
        return targets;
    }

    SqlType instantiate(DeclaredType declared, Signature signature) {
        if (!(declared instanceof Pseudo pseudo)) {
            return ((Concrete) declared).type();
        }
        // Concatenation casts its operand, which also makes a dependency on the time zone visible.
        if (pseudo == Pseudo.ANY || (pseudo == Pseudo.ANYNONARRAY && name.equals("||"))) {
            return SqlType.TEXT;
        }
        List<SqlType> inputs = polymorphicInputs(signature, pseudo.isCompatible());
        if (inputs.isEmpty() && pseudo == Pseudo.RECORD) {
            return ResolvedCall.UNDEFINED_RECORD;
        }
        List<RangeType> ranges = rangeInputs(signature, pseudo.isCompatible());
        if (pseudo.isRange() ? ranges.isEmpty() : inputs.isEmpty() && !pseudo.isCompatible()) {
            throw new TarnException(
                    ErrorCode.DATATYPE_MISMATCH, "could not determine polymorphic type because input has type unknown");
        }
        if (pseudo.isRange()) {
            return pseudo.isMultirange()
                    ? ranges.get(0).multirangeType()
                    : ranges.get(0).rangeType();
        }
        SqlType shared = types.stream().noneMatch(SqlType::isVector)
                ? null
                : Coercions.findCommonType(IntStream.range(0, types.size())
                        .filter(i -> signature.typeOf(i) == pseudo)
                        .mapToObj(types::get)
                        .toList());
        if (shared != null && shared.isVector() && pseudo != Pseudo.ANYCOMPATIBLEARRAY && !name.equals("[:]")) {
            return shared;
        }
        SqlType element = Coercions.commonType(name, inputs);
        if (element.equals(SystemType.ANYELEMENT) && !pseudo.isArray()) {
            throw new TarnException(
                    ErrorCode.DATATYPE_MISMATCH, "cannot determine element type of \"anyarray\" argument");
        }
        if (pseudo.isArray() && element.kind() == TypeKind.ARRAY) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "could not find array type for data type " + element);
        }
        return pseudo.isArray() ? SqlType.array(element) : element;
    }

    TarnException undefined() {
        if (name.equals("greatest") || name.equals("least")) {
            // These are constructs in PostgreSQL, so they report a mismatch in the same way as CASE.
            Coercions.commonType(name.toUpperCase(Locale.ROOT), types);
        }
        if (types.stream().anyMatch(type -> type.kind() == TypeKind.POINT)
                && Set.of("-", "+", "*", "/", "<>", "<<", "<<|", ">>", "|>>", "<^", ">^", "?-", "?|", "point")
                        .contains(name)) {
            return error(ErrorCode.FEATURE_NOT_SUPPORTED, "is not supported");
        }
        return error(ErrorCode.UNDEFINED_FUNCTION, "does not exist")
                .withHint("You might need to add explicit type casts.");
    }

    private TarnException error(ErrorCode code, String problem) {
        List<String> words = new ArrayList<>();
        types.forEach(type -> words.add(type.unconstrained().toString()));
        if (!Signature.isOperator(name) || words.isEmpty()) {
            return new TarnException(code, "function " + name + "(" + String.join(", ", words) + ") " + problem);
        }
        words.add(words.size() - 1, name);
        return new TarnException(code, "operator " + problem + ": " + String.join(" ", words));
    }
}
