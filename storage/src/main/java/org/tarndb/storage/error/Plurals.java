package org.tarndb.storage.error;

import java.util.Locale;

/** The formatting of counts in reports. */
public final class Plurals {
    private Plurals() {}

    /** Returns a phrase such as "1 row" or "2,000 entries". The noun must be singular and regular. */
    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d ", number)
                + (number == 1 ? noun : noun.replaceFirst("(?<![aeiou])y$", "ie") + "s");
    }
}
