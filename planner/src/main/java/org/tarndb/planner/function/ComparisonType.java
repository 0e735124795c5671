package org.tarndb.planner.function;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;

/**
 * The common type in which values of two SQL types are compared, hashed and grouped.
 *
 * <p>Numbers are compared exactly, or as doubles if either is approximate. A string that is compared with another type
 * is parsed as that type.
 *
 * @param target the unconstrained type to which both operands are converted
 */
public record ComparisonType(SqlType target) {
    /**
     * Returns the comparison type for two SQL types.
     *
     * @throws TarnException UNDEFINED_FUNCTION if the types are not comparable
     */
    public static ComparisonType of(SqlType left, SqlType right) {
        SqlType target = common(left, right);
        if (!target.isComparable()) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_FUNCTION, "could not identify a comparison operator for type " + target);
        }
        return new ComparisonType(target);
    }

    private static SqlType common(SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        if (a.isNumeric() && b.isNumeric()) {
            if (a.isApproximate() || b.isApproximate()) {
                return SqlType.DOUBLE;
            }
            return a.isInteger() && b.isInteger() ? SqlType.BIGINT : SqlType.NUMERIC;
        }
        return commonNonNumeric(left, right);
    }

    private static SqlType commonNonNumeric(SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        if ((a.isNamedOid() && b.isInteger()) || (b.isNamedOid() && a.isInteger())) {
            return SqlType.BIGINT;
        }
        if (a.isCharacter() && b.isCharacter()) {
            boolean padded = (a == TypeKind.CHAR || b == TypeKind.CHAR) && a != TypeKind.TEXT && b != TypeKind.TEXT;
            return collated(padded ? SqlType.BPCHAR : SqlType.TEXT, left, right);
        }
        if (a.isNetwork() && b.isNetwork()) {
            return SqlType.of(TypeKind.INET);
        }
        if ((a.isCharacter() && ExtensionType.isString(right)) || (b.isCharacter() && ExtensionType.isString(left))) {
            return collated(SqlType.TEXT, left, right);
        }
        if (a.isBitString() && b.isBitString()) {
            return SqlType.of(TypeKind.VARBIT);
        }
        if (b == TypeKind.UNKNOWN || left.unconstrained().equals(right.unconstrained())) {
            return collated(left.unconstrained(), left, right);
        }
        if (a == TypeKind.UNKNOWN || a.isCharacter()) {
            return right.unconstrained();
        }
        if (b.isCharacter()) {
            return left.unconstrained();
        }
        if (a.isDateTime() && b.isDateTime()) {
            return left.dependsOnZone() || right.dependsOnZone() ? SqlType.TIMESTAMP_TZ : SqlType.TIMESTAMP;
        }
        return a.isTimeOfDay() && b.isTimeOfDay() ? SqlType.TIME_TZ : commonNested(left, right);
    }

    private static SqlType collated(SqlType type, SqlType left, SqlType right) {
        Collation collation = Collation.of(left).combine(Collation.of(right));
        return collation.sortsByCodePoint() ? type : collation.applyTo(type).orderType();
    }

    /** Returns a type that has the same equality, and a cheaper order if that order would need a collator. */
    public ComparisonType forEquality() {
        return Collation.of(target).isIcu() && Collation.of(target).isDeterministic()
                ? new ComparisonType(target.unconstrained())
                : this;
    }

    /**
     * Returns the operand types of PostgreSQL's comparison operator for two types. Some operators take two types of one
     * family. A plan needs none of these conversions.
     */
    public static List<SqlType> operandTypes(SqlType left, SqlType right) {
        SqlType a = left.kind() == TypeKind.UNKNOWN ? right : left;
        SqlType b = right.kind() == TypeKind.UNKNOWN ? left : right;
        return a.equals(SystemType.XID)
                ? List.of(a, b.equals(SqlType.SMALLINT) ? SqlType.INTEGER : b)
                : List.of(operandType(a, a, b), operandType(b, a, b));
    }

    private static SqlType operandType(SqlType own, SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        if ((a.isDateTime() && b.isDateTime()) || (left.isVector() && left.equals(right)) || a == TypeKind.ROW) {
            return own;
        } else if (a == TypeKind.UNKNOWN) {
            return SqlType.TEXT;
        } else if (a.isNamedOid() || b.isNamedOid()) {
            return SqlType.OID;
        } else if (a.isNumeric() && b.isNumeric() && !left.equals(SqlType.OID) && !right.equals(SqlType.OID)) {
            return own.kind().isApproximate() || (a.isInteger() && b.isInteger()) ? own : common(left, right);
        } else if (Stream.of(left, right).allMatch(type -> type.kind().isCharacter() || ExtensionType.isString(type))) {
            SqlType common = common(left, right).unconstrained();
            return common.equals(SqlType.TEXT)
                            && (own.equals(SqlType.NAME) || (own.equals(SqlType.BYTE_CHAR) && left.equals(right)))
                    ? own
                    : common;
        } else if (a.isNetwork() || a == TypeKind.VARBIT || b == TypeKind.VARBIT) {
            return SqlType.of(a.isNetwork() ? TypeKind.INET : TypeKind.VARBIT);
        }
        return a == TypeKind.INTERVAL || b == TypeKind.INTERVAL
                ? SqlType.INTERVAL
                : Objects.requireNonNullElse(Coercions.findCommonType(List.of(left, right)), own);
    }

    private static SqlType commonNested(SqlType left, SqlType right) {
        if (left.kind() == TypeKind.ARRAY && right.kind() == TypeKind.ARRAY) {
            return SqlType.array(common(left.element(), right.element()));
        }
        if (left.kind() != TypeKind.ROW
                || right.kind() != TypeKind.ROW
                || left.fields().size() != right.fields().size()) {
            throw new TarnException(ErrorCode.UNDEFINED_FUNCTION, "cannot compare types " + left + " and " + right)
                    .withHint("Add an explicit type cast.");
        }
        List<SqlType.Field> fields = new ArrayList<>();
        for (SqlType.Field field : left.fields()) {
            fields.add(new SqlType.Field(
                    field.name(),
                    common(field.type(), right.fields().get(fields.size()).type())));
        }
        return SqlType.row(fields);
    }

    public Representation representation() {
        return target.representation();
    }

    /** Returns whether {@link #convert} may need the session time zone. */
    public boolean dependsOnZone() {
        return target.dependsOnZone();
    }

    /** Returns whether values of a SQL type can be compared without calling {@link #convert}. */
    public boolean acceptsUnchanged(SqlType from) {
        return Casts.isIdentity(from, target);
    }

    /** Converts a value of type {@code from} to this comparison type. */
    public Object convert(Object value, SqlType from, ZoneId zone) {
        return acceptsUnchanged(from) ? value : Objects.requireNonNull(Casts.cast(value, from, target, zone));
    }

    /** Compares two converted values in SQL sort order. */
    public int compare(Object a, Object b) {
        return target.compare(a, b);
    }

    /** Returns a hash key for a converted value. Its {@code equals} and {@code hashCode} agree with {@link #compare}. */
    public Object hashKey(Object value) {
        return target.hashKey(value);
    }
}
