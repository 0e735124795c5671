package org.tarndb.storage.pattern;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A Java regular expression that is compiled on first use, so that a constant does not slow startup. Thread-safe. */
public final class LazyPattern {
    private final String regex;
    private volatile @Nullable Pattern compiled;

    public LazyPattern(String regex) {
        this.regex = regex;
    }

    public Matcher matcher(CharSequence input) {
        Pattern pattern = compiled;
        if (pattern == null) {
            pattern = Pattern.compile(regex);
            compiled = pattern;
        }
        return pattern.matcher(input);
    }
}
