package org.tarndb.planner.function;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.UUID;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.Values;

/**
 * The common type in which values of two SQL types are compared, hashed and grouped.
 *
 * <p>Numbers are compared exactly, or as doubles if either is approximate. If either string is a CHAR, the shorter one
 * is padded with spaces. A string compared with another type is parsed as that type.
 *
 * @param target the SQL type to which strings and datetimes are converted
 */
public record ComparisonType(Kind kind, SqlType target) {
    /** The comparison methods. */
    public enum Kind {
        BOOLEAN(Representation.BOOLEAN),
        LONG(Representation.LONG),
        DOUBLE(Representation.DOUBLE),
        DECIMAL(Representation.OBJECT),
        TEXT(Representation.OBJECT),
        PADDED_TEXT(Representation.OBJECT),
        BINARY(Representation.OBJECT),
        ZONED(Representation.OBJECT),
        UUID(Representation.OBJECT),
        /** At least one operand is an untyped NULL. */
        NULL(Representation.OBJECT);

        private final Representation representation;

        Kind(Representation representation) {
            this.representation = representation;
        }

        public Representation representation() {
            return representation;
        }
    }

    /**
     * Returns the comparison type for two SQL types.
     *
     * @throws TarnException DATATYPE_MISMATCH if the types are not comparable
     */
    public static ComparisonType of(SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        if (a == TypeKind.NULL || b == TypeKind.NULL) {
            return new ComparisonType(Kind.NULL, SqlType.NULL);
        }
        if (a.isCharacter() && b.isCharacter()) {
            boolean padded = a == TypeKind.CHAR || b == TypeKind.CHAR;
            return new ComparisonType(padded ? Kind.PADDED_TEXT : Kind.TEXT, SqlType.VARCHAR);
        }
        if (a.isCharacter()) {
            return of(parseType(right), right);
        }
        if (b.isCharacter()) {
            return of(left, parseType(left));
        }
        if (a.isNumeric() && b.isNumeric()) {
            return ofNumbers(a, b);
        }
        return ofSameFamily(left, right);
    }

    private static ComparisonType ofNumbers(TypeKind a, TypeKind b) {
        if (a.isApproximate() || b.isApproximate()) {
            return new ComparisonType(Kind.DOUBLE, SqlType.DOUBLE);
        }
        return a.isInteger() && b.isInteger()
                ? new ComparisonType(Kind.LONG, SqlType.BIGINT)
                : new ComparisonType(Kind.DECIMAL, SqlType.decimal(SqlType.MAX_DECIMAL_PRECISION, 50));
    }

    private static ComparisonType ofSameFamily(SqlType left, SqlType right) {
        TypeKind a = left.kind();
        TypeKind b = right.kind();
        if (isDateTime(a) && isDateTime(b)) {
            if (a == TypeKind.TIMESTAMP_WITH_TIME_ZONE || b == TypeKind.TIMESTAMP_WITH_TIME_ZONE) {
                return new ComparisonType(Kind.ZONED, SqlType.TIMESTAMP_TZ);
            }
            return new ComparisonType(Kind.LONG, a == b ? left : SqlType.TIMESTAMP);
        }
        if (a.isBinary() && b.isBinary()) {
            return new ComparisonType(Kind.BINARY, SqlType.VARBINARY);
        }
        if (a != b) {
            throw new TarnException(ErrorCode.DATATYPE_MISMATCH, "cannot compare types " + left + " and " + right)
                    .withHint("Add an explicit type cast.");
        }
        return switch (a) {
            case BOOLEAN -> new ComparisonType(Kind.BOOLEAN, left);
            case UUID -> new ComparisonType(Kind.UUID, left);
            default -> new ComparisonType(Kind.LONG, left);
        };
    }

    private static boolean isDateTime(TypeKind kind) {
        return kind == TypeKind.DATE || kind == TypeKind.TIMESTAMP || kind == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
    }

    /** Returns the type used to parse a string that is compared with {@code type}, widened to avoid rounding. */
    private static SqlType parseType(SqlType type) {
        return switch (type.kind()) {
            case TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL -> SqlType.decimal(SqlType.MAX_DECIMAL_PRECISION, 50);
            case REAL, DOUBLE_PRECISION -> SqlType.DOUBLE;
            case TIME -> new SqlType(TypeKind.TIME, SqlType.MAX_TIME_PRECISION, 0);
            case BINARY -> SqlType.VARBINARY;
            default -> type;
        };
    }

    public Representation representation() {
        return kind.representation();
    }

    /** Returns whether values of a SQL type can be compared without calling {@link #convert}. */
    public boolean acceptsUnchanged(SqlType from) {
        return switch (kind) {
            case LONG -> from.kind().isInteger() ? target.kind().isInteger() : from.kind() == target.kind();
            case DOUBLE -> from.kind().isApproximate();
            case DECIMAL -> from.kind() == TypeKind.DECIMAL;
            case TEXT, PADDED_TEXT -> from.kind().isCharacter();
            case BINARY -> from.kind().isBinary();
            case BOOLEAN, ZONED, UUID -> from.kind() == target.kind();
            case NULL -> true;
        };
    }

    /** Converts a value of type {@code from} to this comparison type. */
    public Object convert(Object value, SqlType from, ZoneId zone) {
        if (acceptsUnchanged(from)) {
            return value;
        }
        if (kind == Kind.DOUBLE && value instanceof Number number) {
            return number.doubleValue();
        }
        if (kind == Kind.DECIMAL && value instanceof Long number) {
            return BigDecimal.valueOf(number);
        }
        Object converted = Casts.cast(value, from, target, zone);
        if (converted == null) {
            throw TarnException.internal("cast from " + from + " to " + target + " returned null");
        }
        return converted;
    }

    /** Compares two converted values in SQL sort order. */
    public int compare(Object a, Object b) {
        return kind == Kind.PADDED_TEXT ? comparePadded((String) a, (String) b) : Values.compare(a, b);
    }

    /**
     * Returns a hash key for a converted value. Its {@code equals} and {@code hashCode} agree with {@link #compare}.
     */
    public Object hashKey(Object value) {
        return switch (kind) {
            case DOUBLE -> (Double) value == 0 ? (Object) 0.0 : value;
            case DECIMAL -> ((BigDecimal) value).stripTrailingZeros();
            case PADDED_TEXT -> stripBlanks((String) value);
            case BINARY -> ByteBuffer.wrap((byte[]) value);
            case ZONED -> ((OffsetDateTime) value).toInstant();
            default -> value;
        };
    }

    static int comparePadded(String a, String b) {
        int common = Math.min(a.length(), b.length());
        if (a.length() == b.length()) {
            return Values.compareCodePoints(a, b);
        }
        boolean aShorter = a.length() == common;
        String longer = aShorter ? b : a;
        if (!longer.regionMatches(0, aShorter ? a : b, 0, common)) {
            return Values.compareCodePoints(a, b);
        }
        for (int i = common; i < longer.length(); i++) {
            int order = Character.compare(' ', longer.charAt(i));
            if (order != 0) {
                return aShorter ? order : -order;
            }
        }
        return 0;
    }

    static String stripBlanks(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }
}
