package org.tarndb.storage.type;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The time zone names that date and time input accepts. */
final class TimeZones {
    /** The common abbreviations of PostgreSQL's default set, grouped by offset. */
    private static final String ABBREVIATIONS = """
            -10 hst, -09 akst, -08 pst akdt, -07 mst pdt, -06 cst mdt, -05 est cdt, -04 ast edt, -03:30 nst,
            -03 adt brt, -02:30 ndt, +00 z zulu ut utc uct gmt wet, +01 cet met mez bst wat wetdst,
            +02 cest mest mesz eet ist sast, +03 eest msk eat idt, +05 pkt, +07 ict, +08 hkt sgt awst pht, +09 jst kst,
            +09:30 acst, +10 aest, +10:30 acdt, +11 aedt, +12 nzst, +13 nzdt""";

    private static final Pattern POSIX = Pattern.compile("[a-z]*([+-]?)(1[0-7]|0?\\d)(?::([0-5]\\d))?");
    private static final Map<String, String> IDS = ids();

    private TimeZones() {}

    private static Map<String, String> ids() {
        Map<String, String> ids = new HashMap<>();
        ZoneId.getAvailableZoneIds().forEach(id -> ids.put(id.toLowerCase(Locale.ROOT), id));
        for (String group : ABBREVIATIONS.split(",\\s", -1)) {
            String[] words = group.split(" ", -1);
            Arrays.stream(words).skip(1).forEach(abbreviation -> ids.put(abbreviation, words[0]));
        }
        return ids;
    }

    static @Nullable ZoneId find(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        String id = IDS.get(lowerCase);
        if (id != null) {
            return ZoneId.of(id);
        }
        Matcher posix = POSIX.matcher(lowerCase);
        if (!posix.matches()) {
            return null;
        }
        int sign = posix.group(1).equals("-") ? 1 : -1;
        int minutes = posix.group(3) == null ? 0 : Integer.parseInt(posix.group(3));
        return ZoneOffset.ofHoursMinutes(sign * Integer.parseInt(posix.group(2)), sign * minutes);
    }
}
