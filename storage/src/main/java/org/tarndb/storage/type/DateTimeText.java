package org.tarndb.storage.type;

import static org.tarndb.storage.type.DateTimes.MICROS_PER_SECOND;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;

/** A builder of the ISO text of one date or time value. It creates no string for the fields. Not thread-safe. */
final class DateTimeText {
    /** Enough for a date, a time and an offset. */
    private static final int MAX_BYTES = 48;

    private final byte[] bytes = new byte[MAX_BYTES];
    private int length;

    @CanIgnoreReturnValue
    DateTimeText add(char ascii) {
        bytes[length++] = (byte) ascii;
        return this;
    }

    /** Adds a date without its era. */
    @CanIgnoreReturnValue
    DateTimeText date(LocalDate date) {
        return number(date.getYear() > 0 ? date.getYear() : 1 - date.getYear(), 4)
                .add('-')
                .twoDigits(date.getMonthValue())
                .add('-')
                .twoDigits(date.getDayOfMonth());
    }

    /** Adds the absolute value of a time or a duration. Its fraction has no trailing zeros. */
    @CanIgnoreReturnValue
    DateTimeText time(long micros) {
        long seconds = Math.abs(micros / MICROS_PER_SECOND);
        number(seconds / 3600, 2)
                .add(':')
                .twoDigits((int) (seconds / 60 % 60))
                .add(':')
                .twoDigits((int) (seconds % 60));
        long fraction = Math.abs(micros % MICROS_PER_SECOND);
        if (fraction != 0) {
            add('.').number(fraction, SqlType.MAX_TIME_PRECISION);
            while (bytes[length - 1] == '0') {
                length--;
            }
        }
        return this;
    }

    /** Adds an offset from UTC, without trailing fields that are zero. */
    @CanIgnoreReturnValue
    DateTimeText offset(long micros) {
        add(micros < 0 ? '-' : '+').time(micros);
        if (micros % (60 * MICROS_PER_SECOND) == 0) {
            length -= micros % (3600 * MICROS_PER_SECOND) == 0 ? ":00:00".length() : ":00".length();
        }
        return this;
    }

    @CanIgnoreReturnValue
    private DateTimeText twoDigits(int value) {
        return add((char) ('0' + value / 10)).add((char) ('0' + value % 10));
    }

    @CanIgnoreReturnValue
    private DateTimeText number(long value, int minDigits) {
        int digits = 1;
        for (long limit = 10; limit <= value; limit *= 10) {
            digits++;
        }
        int start = length;
        length += Math.max(digits, minDigits);
        long rest = value;
        for (int i = length - 1; i >= start; i--, rest /= 10) {
            bytes[i] = (byte) ('0' + rest % 10);
        }
        return this;
    }

    @Override
    public String toString() {
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }
}
