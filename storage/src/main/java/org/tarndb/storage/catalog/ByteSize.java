package org.tarndb.storage.catalog;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser for sizes in Tarn's own options and connection properties. PostgreSQL's settings have other rules. */
public final class ByteSize {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})\\s*([KMG]?B)");

    private ByteSize() {}

    /** Returns the bytes in a size such as {@code 64MB}, or -1 if it is invalid. The units are powers of 1024. */
    public static long parse(String text) {
        Matcher matcher = SIZE.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!matcher.matches()) {
            return -1;
        }
        int power = "BKMG".indexOf(matcher.group(2).charAt(0));
        return Long.parseLong(matcher.group(1)) << (10 * power);
    }
}
