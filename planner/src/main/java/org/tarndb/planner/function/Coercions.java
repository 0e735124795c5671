package org.tarndb.planner.function;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;

/**
 * The rules for when one type is converted to another, from chapter 10 of the PostgreSQL manual. {@link Casts} performs
 * the conversions.
 */
public final class Coercions {
    /** The contexts of a conversion. Each allows all conversions of the preceding ones. */
    public enum Context {
        IMPLICIT,
        ASSIGNMENT,
        EXPLICIT
    }

    /** In each list, a type converts implicitly to the later types, and on assignment to the earlier ones. */
    private static final List<List<TypeKind>> PROMOTIONS = List.of(
            List.of(
                    TypeKind.SMALLINT,
                    TypeKind.INTEGER,
                    TypeKind.BIGINT,
                    TypeKind.DECIMAL,
                    TypeKind.REAL,
                    TypeKind.DOUBLE_PRECISION),
            List.of(TypeKind.CIDR, TypeKind.INET),
            List.of(TypeKind.DATE, TypeKind.TIMESTAMP, TypeKind.TIMESTAMP_WITH_TIME_ZONE),
            List.of(TypeKind.TIME, TypeKind.TIME_WITH_TIME_ZONE),
            List.of(TypeKind.TIME, TypeKind.INTERVAL));

    private Coercions() {}

    /** Returns whether a conversion is allowed. It can still fail for individual values. */
    public static boolean isAllowed(SqlType from, SqlType to, Context context) {
        if (context == Context.EXPLICIT) {
            return Casts.exists(from, to);
        }
        return from.kind() == TypeKind.UNKNOWN || from.equals(to) || convertsWithoutCast(from, to, context);
    }

    private static boolean convertsWithoutCast(SqlType from, SqlType to, Context context) {
        if (to.kind() == TypeKind.OID_ALIAS) {
            return category(from) == TypeKind.TEXT
                    ? to.equals(OidAlias.REGCLASS.type()) && isGeneralString(from) && from.kind() != TypeKind.CHAR
                    : Casts.exists(from, to);
        }
        if (isByte(to) && !isByte(from)) {
            return context == Context.ASSIGNMENT && isGeneralString(from);
        }
        if (context == Context.IMPLICIT
                && category(from) == TypeKind.TEXT
                && to.kind().isCharacter()) {
            // Of the other strings, name and "char" become only text, and only the general ones become a name.
            if (isName(to)) {
                return isName(from) || isGeneralString(from);
            } else if (isName(from) || isByte(from)) {
                return isByte(to) || to.kind() == TypeKind.TEXT;
            }
        }
        if (Casts.isExcluded(from, to)) {
            return false;
        }
        if (Casts.isOid(from) && to.kind().isInteger()) {
            return context == Context.ASSIGNMENT || to.equals(SqlType.OID);
        }
        if (from.kind() == TypeKind.EXTENSION || to.kind() == TypeKind.EXTENSION) {
            DataType.CastContext declared = ExtensionType.castContext(from, to);
            if (declared != null || from.kind() == to.kind()) {
                return from.unconstrained().equals(to.unconstrained())
                        || (declared != null && Context.valueOf(declared.name()).compareTo(context) <= 0);
            }
        }
        if (SystemType.isSerialized(from) && to.equals(SqlType.TEXT)) {
            return true;
        }
        if (from.kind() != to.kind()) {
            return requiredContext(from.kind(), to.kind()).compareTo(context) <= 0;
        }
        return switch (from.kind()) {
            case ARRAY -> isAllowed(from.element(), to.element(), context);
            case SYSTEM, RANGE -> from.equals(to);
            case ENUM -> from.enumDef().id() == to.enumDef().id();
            case ROW -> isRowAllowed(from, to, context);
            default -> true;
        };
    }

    /** Returns whether a type is {@code text}, {@code varchar} or {@code char(n)}. */
    public static boolean isGeneralString(SqlType type) {
        return type.kind().isCharacter() && !isName(type) && !isByte(type);
    }

    private static boolean isName(SqlType type) {
        return type.kind() == TypeKind.TEXT && type.precision() == SqlType.NAME.precision();
    }

    private static boolean isByte(SqlType type) {
        return type.equals(SqlType.BYTE_CHAR);
    }

    /** A text field of a record may have been an untyped literal, so it converts to any field of a named type. */
    private static boolean isRowAllowed(SqlType from, SqlType to, Context context) {
        boolean named = to.compositeDef() != null;
        if (named && from.compositeDef() != null) {
            return Casts.exists(from, to);
        }
        return from.fields().size() == to.fields().size()
                && IntStream.range(0, from.fields().size()).allMatch(i -> {
                    SqlType field = from.fields().get(i).type();
                    return (named && field.equals(SqlType.TEXT))
                            || isAllowed(field, to.fields().get(i).type(), context);
                });
    }

    private static Context requiredContext(TypeKind from, TypeKind to) {
        if ((from.isCharacter() && to.isCharacter())
                || (from.isBitString() && to.isBitString())
                || (from.isMacAddress() && to.isMacAddress())
                || (from.isInteger() && (to == TypeKind.REGCONFIG || to == TypeKind.REGDICTIONARY))) {
            return Context.IMPLICIT;
        }
        for (List<TypeKind> order : PROMOTIONS) {
            if (order.contains(from) && order.contains(to)) {
                return order.indexOf(from) < order.indexOf(to) ? Context.IMPLICIT : Context.ASSIGNMENT;
            }
        }
        boolean assignable = switch (to) {
            case CHAR, VARCHAR, TEXT -> true;
            case TIME -> from == TypeKind.TIMESTAMP || from == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
            case TIME_WITH_TIME_ZONE -> from == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
            case JSON, JSONB -> from == TypeKind.JSON || from == TypeKind.JSONB;
            case MONEY -> from == TypeKind.INTEGER || from == TypeKind.BIGINT || from == TypeKind.DECIMAL;
            case DECIMAL -> from == TypeKind.MONEY;
            default -> false;
        };
        return assignable ? Context.ASSIGNMENT : Context.EXPLICIT;
    }

    /**
     * Returns STABLE if a conversion uses the session time zone or the text of a user-defined type, otherwise
     * IMMUTABLE.
     */
    public static Volatility volatility(SqlType from, SqlType to) {
        boolean usesLabels =
                (from.baseType().kind() == TypeKind.ENUM) != (to.baseType().kind() == TypeKind.ENUM);
        boolean usesFields =
                (from.baseType().kind() == TypeKind.ROW) != (to.baseType().kind() == TypeKind.ROW);
        return usesLabels || usesFields || Casts.dependsOnZone(from, to) ? Volatility.STABLE : Volatility.IMMUTABLE;
    }

    /**
     * Returns the type to which all inputs of a construct such as UNION or CASE are converted. It keeps a length or
     * precision only if all inputs have it.
     *
     * @throws TarnException DATATYPE_MISMATCH or CANNOT_COERCE if there is no such type
     */
    public static SqlType commonType(String construct, List<SqlType> types) {
        SqlType common = commonCandidate(types);
        for (SqlType type : types) {
            if (!convertsWithinCategory(type, common)) {
                throw shareCategory(type, common)
                        ? new TarnException(
                                ErrorCode.CANNOT_COERCE,
                                construct + " could not convert type " + type + " to " + common)
                        : new TarnException(
                                ErrorCode.DATATYPE_MISMATCH,
                                construct + " types " + common + " and " + type + " cannot be matched");
            }
        }
        return common;
    }

    /** Returns the common type, or null if there is none. */
    public static @Nullable SqlType findCommonType(List<SqlType> types) {
        SqlType common = commonCandidate(types);
        int converted = 0;
        while (converted < types.size()
                && (repeats(types, converted) || convertsWithinCategory(types.get(converted), common))) {
            converted++;
        }
        if (converted == types.size()) {
            return common;
        }
        // Different OID alias types compare as OIDs.
        return types.stream().allMatch(type -> type.kind().isNamedOid()) ? SqlType.OID : null;
    }

    /** Compares two versions of a composite type, which meet if a query reads a table with AS OF. */
    private static boolean isLaterVersion(SqlType type, SqlType other) {
        CompositeDef row = type.baseType().compositeDef();
        CompositeDef otherRow = other.baseType().compositeDef();
        if (row == null || otherRow == null || row == otherRow || row.id() != otherRow.id()) {
            return false;
        }
        return fieldChanges(row) != fieldChanges(otherRow)
                ? fieldChanges(row) > fieldChanges(otherRow)
                : IntStream.range(
                                0,
                                Math.min(row.fields().size(), otherRow.fields().size()))
                        .anyMatch(i -> isLaterVersion(
                                row.fields().get(i).type(),
                                otherRow.fields().get(i).type()));
    }

    /** Returns how often a field has been added or dropped. */
    private static int fieldChanges(CompositeDef row) {
        return row.fields().size() + 2 * row.droppedNumbers().size();
    }

    private static SqlType commonCandidate(List<SqlType> types) {
        SqlType candidate = SqlType.UNKNOWN;
        for (int i = 0; i < types.size(); i++) {
            if (repeats(types, i)) {
                continue;
            }
            SqlType type = types.get(i);
            boolean addsName = type.baseType().compositeDef() != null && candidate.isPseudoType();
            if (convertsWithinCategory(candidate, type)
                    && (addsName || isLaterVersion(type, candidate) || !convertsWithinCategory(type, candidate))) {
                candidate = type;
            }
        }
        if (candidate.kind() == TypeKind.UNKNOWN) {
            return SqlType.TEXT;
        }
        int matching = Collections.frequency(types, candidate)
                + (candidate.equals(SqlType.NAME) || candidate.isVector()
                        ? Collections.frequency(types, SqlType.UNKNOWN)
                        : 0);
        if (matching == types.size()) {
            return candidate;
        }
        Collation collation = Collation.of(types);
        boolean sameModifiers = true;
        for (int i = 0; sameModifiers && i < types.size(); i++) {
            sameModifiers = collation.passTo(candidate).equals(collation.passTo(types.get(i)));
        }
        return collation.passTo(sameModifiers ? candidate : candidate.unconstrained());
    }

    /** Returns whether a type is the same as its predecessor, as most are in a long list. */
    @SuppressWarnings("ReferenceEquality") // The test only avoids work.
    private static boolean repeats(List<SqlType> types, int index) {
        return index > 0 && types.get(index) == types.get(index - 1);
    }

    private static boolean convertsWithinCategory(SqlType from, SqlType to) {
        return from.kind() == TypeKind.UNKNOWN || (shareCategory(from, to) && isAllowed(from, to, Context.IMPLICIT));
    }

    /** Returns whether two types can have a common type. {@code "char"} converts to text, but is not a string type. */
    private static boolean shareCategory(SqlType a, SqlType b) {
        return category(a) == category(b) && isByte(a) == isByte(b);
    }

    /** Returns the category of a type, represented by the preferred type of that category. */
    static TypeKind category(SqlType type) {
        TypeKind kind = type.kind();
        if (kind.isNumeric() || kind.isNamedOid()) {
            return TypeKind.DOUBLE_PRECISION;
        }
        if (kind.isDateTime() || kind.isTimeOfDay()) {
            return TypeKind.TIMESTAMP_WITH_TIME_ZONE;
        }
        if (kind.isNetwork()) {
            return TypeKind.INET;
        }
        return kind.isCharacter() || ExtensionType.isString(type)
                ? TypeKind.TEXT
                : kind.isBitString() ? TypeKind.VARBIT : kind;
    }

    /** Returns whether PostgreSQL's cast between two types calls a function, instead of relabeling or reading text. */
    public static boolean isConvertedByFunction(SqlType from, SqlType to) {
        if (Stream.of(from, to)
                        .allMatch(type ->
                                type.kind().isNamedOid() || type.equals(SqlType.OID) || type.equals(SqlType.INTEGER))
                || Stream.of(from, to).allMatch(type -> type.kind() == TypeKind.BIT || type.kind() == TypeKind.VARBIT)
                || (from.kind() == TypeKind.CIDR && to.kind() == TypeKind.INET)) {
            return false;
        }
        return (!from.kind().isCharacter() && !to.kind().isCharacter())
                || (to.kind().isCharacter()
                        && (from.kind() == TypeKind.CHAR
                                || from.kind() == TypeKind.BOOLEAN
                                || from.equals(SqlType.NAME)));
    }
}
