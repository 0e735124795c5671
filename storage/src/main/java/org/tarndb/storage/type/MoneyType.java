package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.regex.Matcher;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;

/** The MONEY type, with the text form of the locale C. */
public final class MoneyType extends LongType {
    private static final int SCALE = 2;
    private static final int MAX_WHOLE_DIGITS = 17;
    /** Captures the sign, the whole part without leading zeros, the fraction and any trailing signs. */
    private static final LazyPattern AMOUNT =
            new LazyPattern("\\s*+\\$?+\\s*+([-+(]?+)\\s*+\\$?+\\s*+[0,]*+([\\d,]*+)\\.?+(\\d*+)([-+)$\\s]*+)");

    MoneyType() {
        super(TypeKind.MONEY, UNSPECIFIED, Long.BYTES);
    }

    /** Returns the amount that a value of this type stands for. */
    public static BigDecimal toDecimal(long cents) {
        return BigDecimal.valueOf(cents, SCALE);
    }

    public static TarnException overflow() {
        return new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "money out of range");
    }

    private static long toCents(BigDecimal amount) {
        BigInteger cents = amount.setScale(SCALE, RoundingMode.HALF_UP).unscaledValue();
        if (cents.bitLength() >= Long.SIZE) {
            throw overflow();
        }
        return cents.longValue();
    }

    @Override
    Object input(String text, ZoneId zone) {
        Matcher parts = AMOUNT.matcher(text);
        if (!parts.matches()) {
            throw invalidInput(text);
        }
        String whole = parts.group(2).replace(",", "");
        if (whole.length() > MAX_WHOLE_DIGITS) {
            throw Numbers.inputOutOfRange(text, this);
        }
        BigDecimal amount = new BigDecimal("0" + whole + "." + (parts.group(3) + "000").substring(0, SCALE + 1));
        boolean negative = parts.group(1).equals("-")
                || parts.group(1).equals("(")
                || parts.group(4).contains("-");
        return toCents(negative ? amount.negate() : amount);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        StringBuilder text = new StringBuilder(toDecimal((Long) value).abs().toPlainString());
        for (int i = text.indexOf(".") - 3; i > 0; i -= 3) {
            text.insert(i, ',');
        }
        return ((Long) value < 0 ? "-$" : "$") + text;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind() == TypeKind.DECIMAL || from.equals(INTEGER) || from.equals(BIGINT);
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (value instanceof NonFinite special) {
            throw special.cannotConvert(this);
        }
        return from.kind() == kind()
                ? value
                : toCents(value instanceof Long whole ? BigDecimal.valueOf(whole) : (BigDecimal) value);
    }

    @Override
    public byte[] send(Object value) {
        return ByteBuffer.allocate(Long.BYTES).putLong((Long) value).array();
    }

    @Override
    public Object receive(ByteBuffer data) {
        return data.getLong();
    }
}
