package org.tarndb.storage.type;

import java.util.Arrays;
import java.util.Set;

/** The source of ICU collations. {@code tarn-icu} registers it for {@link java.util.ServiceLoader}. Thread-safe. */
public interface CollationProvider {
    /** The conversions of the functions {@code lower}, {@code upper}, {@code initcap} and {@code casefold}. */
    enum Case {
        LOWER,
        UPPER,
        TITLE,
        FOLD
    }

    /** The rules of one locale. Its methods never wait, because keys are computed under the commit latch. */
    interface Collator {
        /** Returns a text that changes whenever the keys may. */
        String version();

        /** Compares the keys, which alone define the order. ICU's own comparison disagrees with them for some words. */
        default int compare(String a, String b) {
            return a.equals(b) ? 0 : Arrays.compareUnsigned(key(a), key(b));
        }

        /** Returns bytes whose unsigned order is that of the texts, and of which only the last is 0. */
        byte[] key(String text);

        String convert(String text, Case target);
    }

    /** Returns the language tags that have predefined collations. */
    Set<String> locales();

    /** Returns the language tag for a locale that a user has written. Throws INVALID_PARAMETER_VALUE. */
    String canonicalize(String locale);

    /** Returns the collator for a language tag and a tailoring, usually cached. Throws INVALID_PARAMETER_VALUE. */
    Collator open(String locale, String rules);
}
