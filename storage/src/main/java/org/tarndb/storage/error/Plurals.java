package org.tarndb.storage.error;

/** The formatting of counts in reports. */
public final class Plurals {
    private Plurals() {}

    /** Returns a phrase such as "1 row" or "2 entries". The noun must be singular and regular. */
    public static String count(long number, String noun) {
        return number + " " + (number == 1 ? noun : noun.replaceFirst("(?<![aeiou])y$", "ie") + "s");
    }
}
