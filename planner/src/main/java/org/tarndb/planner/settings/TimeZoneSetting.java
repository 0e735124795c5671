package org.tarndb.planner.settings;

import static org.tarndb.planner.settings.SettingSyntax.invalidValue;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;

/**
 * A value of the parameter {@code TimeZone}.
 *
 * @param offsetName the name of a zone that was set as an offset, or null
 */
record TimeZoneSetting(ZoneId zone, @Nullable String offsetName) {
    private static final LazyPattern QUOTED_ZONE = new LazyPattern("<[+-][\\d:]+>([+-]?\\d\\d?(:\\d\\d){0,2})");

    private static final LazyPattern INTERVAL_ZONE = new LazyPattern("(?i)interval\\s*'([^']*)'");

    /** Parses a time zone, which is the JVM's default for {@code LOCAL}. Hours and intervals are east of UTC. */
    static TimeZoneSetting parse(String text) {
        Matcher quoted = QUOTED_ZONE.matcher(text);
        Matcher interval = INTERVAL_ZONE.matcher(text);
        if (text.matches("[+-]?(\\d{1,9}(\\.\\d*)?|\\.\\d+)")) {
            return ofOffset((long) (Double.parseDouble(text) * 3600));
        } else if (interval.matches()) {
            Interval offset = (Interval) SqlType.INTERVAL.parse(interval.group(1), ZoneOffset.UTC);
            if (offset.months() != 0 || offset.days() != 0) {
                throw invalidValue("TimeZone", text).withDetail("The interval must not contain months or days.");
            }
            return ofOffset(offset.micros() / DateTimes.MICROS_PER_SECOND);
        } else if (quoted.matches()) {
            long seconds = ((Interval) SqlType.INTERVAL.parse(quoted.group(1), ZoneOffset.UTC)).micros()
                    / DateTimes.MICROS_PER_SECOND;
            return new TimeZoneSetting(
                    ofOffset(quoted.group(1).contains(":") ? -seconds : -3600 * seconds).zone,
                    text.toUpperCase(Locale.ROOT));
        } else {
            return new TimeZoneSetting(
                    text.equalsIgnoreCase("LOCAL") ? ZoneId.systemDefault() : TimeZones.forSession(text),
                    text.matches("[^/]*\\d") ? text.toUpperCase(Locale.ROOT) : null);
        }
    }

    private static TimeZoneSetting ofOffset(long seconds) {
        if (Math.abs(seconds) > ZoneOffset.MAX.getTotalSeconds()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "time zone offsets of more than 18 hours are not supported");
        }

        String digits = LocalTime.ofSecondOfDay(Math.abs(seconds)).toString().replaceFirst("^(..):00$", "$1");
        return new TimeZoneSetting(
                ZoneOffset.ofTotalSeconds((int) seconds),
                seconds > 0 ? "<+" + digits + ">-" + digits : seconds < 0 ? "<-" + digits + ">+" + digits : "<+00>-00");
    }

    /** Returns text that denotes the same zone in SET, where offsets have POSIX signs. */
    String text() {
        if (offsetName != null) {
            return offsetName;
        }

        if (zone.equals(ZoneOffset.UTC)) {
            return "UTC";
        }
        return zone.getId().contains(":") && zone.normalized() instanceof ZoneOffset offset
                ? TimeZones.lettersOf(zone)
                        + ZoneOffset.ofTotalSeconds(-offset.getTotalSeconds()).getId()
                : zone.getId();
    }
}
