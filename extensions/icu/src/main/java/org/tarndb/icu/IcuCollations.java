package org.tarndb.icu;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.text.RawCollationKey;
import com.ibm.icu.text.RuleBasedCollator;
import com.ibm.icu.util.ULocale;
import com.ibm.icu.util.VersionInfo;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.CollationProvider;

/** The collations of ICU4J, which sort and convert case like PostgreSQL's provider {@code icu}. Thread-safe. */
public final class IcuCollations implements CollationProvider {
    private static final int MAX_CACHED = 256;

    /** The release whose versions have no suffix. Stored data depends on it, so it must not follow an upgrade. */
    private static final String BASELINE_RELEASE = "78-53f21d5d";

    private final Map<List<String>, Collator> collators = new ConcurrentHashMap<>();

    private static final class LocalesHolder {
        static final Set<String> TAGS = Stream.concat(
                        Stream.of("und"),
                        Stream.of(ULocale.getAvailableLocales()).map(ULocale::toLanguageTag))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static final class ReleaseHolder {
        static final String SUFFIX = releaseSuffix(VersionInfo.ICU_VERSION.getMajor(), create(ULocale.ROOT, ""));
    }

    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public IcuCollations() {}

    @Override
    public Set<String> locales() {
        return LocalesHolder.TAGS;
    }

    @Override
    public String canonicalize(String locale) {
        // ICU4C ignores the encoding in a name such as en_US.utf8, and ICU4J knows no locale "root" in a tag.
        String tag = new ULocale(locale.replaceFirst("^([^.@]*)\\.[^@]*", "$1")).toLanguageTag();
        return tag.replaceFirst("^root\\b", "und");
    }

    @Override
    public Collator open(String locale, String rules) {
        List<String> key = List.of(locale, rules);
        Collator collator = collators.get(key);
        if (collator == null) {
            ULocale parsed = ULocale.forLanguageTag(locale);
            collator = new IcuCollator(create(parsed, rules), parsed);
            if (collators.size() >= MAX_CACHED) {
                collators.clear();
            }
            collators.put(key, collator);
        }
        return collator;
    }

    /**
     * Returns the part of a version that identifies a release: its major version, and a checksum of its keys for the
     * common scripts and a sample of the others. A collator's own version is not enough. ICU 72.1 and 73.2 report the
     * same one for different keys, and it does not cover case conversion.
     */
    static String releaseSuffix(int major, RuleBasedCollator root) {
        StringBuilder sample = new StringBuilder();
        for (int c = 1; c < 0x20000; c += c < 0x3000 ? 1 : 61) {
            sample.appendCodePoint(c);
        }
        RawCollationKey key = root.getRawCollationKey(sample.toString(), null);
        CRC32 checksum = new CRC32();
        checksum.update(key.bytes, 0, key.size);
        String release = major + "-" + Long.toHexString(checksum.getValue());
        return release.equals(BASELINE_RELEASE) ? "" : "-icu" + release;
    }

    static RuleBasedCollator create(ULocale locale, String rules) {
        try {
            RuleBasedCollator standard = (RuleBasedCollator) com.ibm.icu.text.Collator.getInstance(locale);
            return rules.isEmpty() ? standard : new RuleBasedCollator(standard.getRules() + rules);
        } catch (Exception e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "could not open collator for locale \"" + locale.toLanguageTag() + "\": " + e.getMessage(),
                    e);
        }
    }

    /** Works on copies of a collator, which are cheap. A frozen one would make all its users share one lock. */
    private record IcuCollator(RuleBasedCollator template, ULocale locale, String version) implements Collator {
        IcuCollator(RuleBasedCollator template, ULocale locale) {
            this(
                    template,
                    locale,
                    template.getVersion().toString().replaceFirst("(\\.0){1,2}$", "") + ReleaseHolder.SUFFIX);
        }

        @Override
        public byte[] key(String text) {
            RawCollationKey key = template.cloneAsThawed().getRawCollationKey(text, null);
            return Arrays.copyOf(key.bytes, key.size);
        }

        @Override
        public String convert(String text, Case target) {
            return switch (target) {
                case LOWER -> UCharacter.toLowerCase(locale, text);
                case UPPER -> UCharacter.toUpperCase(locale, text);
                case TITLE -> UCharacter.toTitleCase(locale, text, null);
                case FOLD -> UCharacter.foldCase(text, !Set.of("tr", "az").contains(locale.getLanguage()));
            };
        }
    }
}
