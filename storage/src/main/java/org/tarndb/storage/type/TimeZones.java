package org.tarndb.storage.type;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The names and abbreviations of time zones. Names are case-insensitive. */
public final class TimeZones {
    /** The common abbreviations of PostgreSQL's default set. */
    private static final Map<String, ZoneId> ABBREVIATIONS = table("""
            -10 hst, -09 akst, -08 pst akdt, -07 mst pdt, -06 cst mdt, -05 est cdt, -04 ast edt, -03:30 nst,
            -03 adt brt, -02:30 ndt, +00 z zulu ut utc uct gmt wet, +01 cet met mez bst wat wetdst,
            +02 cest mest mesz eet ist sast, +03 eest msk eat idt, +05 pkt, +07 ict, +08 hkt awst pht, +09 jst kst,
            +09:30 acst, +10 aest, +10:30 acdt, +11 aedt, +12 nzst, +13 nzdt, Asia/Singapore sgt""");

    /** The meanings that take precedence if the session's zone is the named region. */
    private static final Map<String, Map<String, ZoneId>> REGIONAL_ABBREVIATIONS = Map.ofEntries(
            Map.entry("America/Adak", table("-11 bst nst")),
            Map.entry("America/Anchorage", table("-10 ast")),
            Map.entry("America/Havana", table("-05 cst, -04 cdt")),
            Map.entry("America/La_Paz", table("-03:32:36 bst")),
            Map.entry("America/Nome", table("-11 bst nst")),
            Map.entry("Asia/Kolkata", table("+05:30 ist")),
            Map.entry("Asia/Macau", table("+08 cst, +09 cdt")),
            Map.entry("Asia/Manila", table("+08 pst, +09 pdt")),
            Map.entry("Asia/Shanghai", table("+08 cst, +09 cdt")),
            Map.entry("Asia/Taipei", table("+08 cst, +09 cdt")),
            Map.entry("Atlantic/Bermuda", table("-03:19:18 bst")),
            Map.entry("Europe/Dublin", table("+01 ist")),
            Map.entry("Europe/Moscow", table("+03:31:19 mst")));

    /**
     * The abbreviations that had another meaning in a region, before 1970 or while its standard offset was different.
     */
    private static final Map<String, List<String>> REDEFINED_ABBREVIATIONS = Map.of(
            "Africa/Johannesburg", List.of("sast"),
            "America/St_Johns", List.of("nst", "ndt"),
            "Asia/Pyongyang", List.of("kst"),
            "Asia/Seoul", List.of("kst"),
            "Europe/Dublin", List.of("ist"),
            "Pacific/Auckland", List.of("nzst"),
            "Pacific/Honolulu", List.of("hst"));

    /** The abbreviations that the tz database uses today. It names all other offsets by their digits. */
    private static final Pattern TZ_ABBREVIATIONS = Pattern.compile(
            "(A[CEKW]?|NZ?|[CEHIMP])[SD]T|[CEW]ES?T|MES?T|[CEW]AT|(B|Ch|J|K|S|SA)ST|GMT|UTC|HKT|PKT|MS[DK]|WI(B|T|TA)");

    /** The zones that Java names differently from the tz database. */
    private static final Pattern MISNAMED_ZONES = Pattern.compile(
            ".*/(Adak|Aleutian|Atka|Casablanca|El_Aaiun|Johnston|Minsk|Pitcairn|Windhoek)|MET|(Antarctica|SystemV)/.*");

    /** The zones that were renamed between 1970 and 2000 without a change of their offset. */
    private static final Pattern RENAMED_ZONES =
            Pattern.compile(".*(Gaza|Guam|Hebron|Hong_Kong|Hongkong|Juba|Karachi|Khartoum|Saipan|Yakutat)");

    private static final Pattern REDEFINABLE = Pattern.compile("(?i)(?<![a-z/])(utc|gmt)(?![-+\\w])");
    private static final Pattern POSIX = Pattern.compile("[a-z]*([+-]?)(1[0-7]|0?\\d)(?::([0-5]\\d))?");
    private static final Pattern POSIX_WITH_SUMMER = Pattern.compile("(?i)[a-z]+[+-]?\\d[\\d:]*[a-z]+[-+\\d:]*(,.+)?");

    /** The prefix that stands for the letters of a POSIX zone if they are absent, or neither UTC nor GMT. */
    private static final String OTHER_LETTERS = "UT";

    private static final Map<String, String> REGIONS = regions();
    private static final Map<ZoneId, Set<String>> REDEFINED_BY_ZONE = new ConcurrentHashMap<>();

    private TimeZones() {}

    /** Returns the release of the JDK's time zone rules, such as {@code 2026a}. */
    public static String rulesVersion() {
        return ZoneRulesProvider.getVersions("Etc/UTC").lastKey();
    }

    /** Returns whether a name that is used as a zone stands for a region, whose rules can change with the JDK. */
    public static boolean isRegion(String name) {
        ZoneId zone = find(name, ZoneOffset.UTC, 0);
        return zone != null && (!zone.getRules().isFixedOffset() || name.equalsIgnoreCase("msk"));
    }

    /** Returns the zone of each abbreviation, which is in lower case, in a session. */
    public static Map<String, ZoneId> abbreviations(ZoneId sessionZone) {
        Map<String, ZoneId> zones = new TreeMap<>(ABBREVIATIONS);
        REGIONAL_ABBREVIATIONS.forEach((region, meanings) -> {
            if (ZoneId.of(region).getRules().equals(sessionZone.getRules())) {
                zones.putAll(meanings);
            }
        });
        String letters = lettersOf(sessionZone);
        if (!letters.equals(OTHER_LETTERS)) {
            zones.replace(letters.toLowerCase(Locale.ROOT), sessionZone);
        }
        return zones;
    }

    /** Parses a list in which each entry is a zone followed by its abbreviations. */
    private static Map<String, ZoneId> table(String text) {
        Map<String, ZoneId> zones = new HashMap<>();
        for (String entry : text.split(",\\s", -1)) {
            List<String> words = List.of(entry.split(" ", -1));
            words.subList(1, words.size()).forEach(abbreviation -> zones.put(abbreviation, ZoneId.of(words.get(0))));
        }
        return zones;
    }

    private static Map<String, String> regions() {
        Map<String, String> ids = new HashMap<>();
        ZoneId.getAvailableZoneIds().forEach(id -> ids.put(id.toLowerCase(Locale.ROOT), id));
        ids.keySet().removeAll(List.of("utc", "uct", "zulu"));
        ids.putAll(Map.of("est", "America/Panama", "mst", "America/Phoenix", "hst", "Pacific/Honolulu"));
        return ids;
    }

    /**
     * Looks up the zone of a session. A region takes precedence over an abbreviation, so {@code CET} has summer time.
     * POSIX offsets, such as {@code UTC+3} or {@code +03:00}, count westward.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the zone is unknown
     */
    public static ZoneId forSession(String name) {
        String region = REGIONS.get(name.toLowerCase(Locale.ROOT));
        if (region != null) {
            return ZoneId.of(region);
        }
        ZoneId zone = forValue(name, ZoneOffset.UTC, 0);
        String letters = name.toUpperCase(Locale.ROOT).replaceFirst("[^A-Z].*", "");
        if (letters.length() == name.length() || !(zone instanceof ZoneOffset offset)) {
            return zone;
        }
        // The letters of a POSIX zone are its abbreviation, but a ZoneId can keep only these.
        if (letters.equals("UTC") || letters.equals("GMT")) {
            return ZoneId.ofOffset(letters, offset);
        }
        if (!ABBREVIATIONS.getOrDefault(letters.toLowerCase(Locale.ROOT), zone).equals(zone)) {
            throw redefined(letters);
        }
        return ZoneId.ofOffset(OTHER_LETTERS, offset);
    }

    /** Returns the letters of a zone such as {@code GMT+08:00}, or an empty string for a region or a plain offset. */
    public static String lettersOf(ZoneId zone) {
        String id = zone.getId();
        return id.contains(":") || id.equals(OTHER_LETTERS) ? id.replaceFirst("[+-].*", "") : "";
    }

    /** Throws FEATURE_NOT_SUPPORTED if a POSIX session zone, such as {@code UTC-2}, redefines an abbreviation. */
    public static void requireUsualMeaning(String abbreviation, ZoneId sessionZone) {
        String letters = lettersOf(sessionZone);
        if (!letters.equals(OTHER_LETTERS) && letters.equalsIgnoreCase(abbreviation)) {
            throw redefined(letters);
        }
    }

    /** Returns the abbreviations, in lower case, that can have another meaning in a session than they have in UTC. */
    public static Set<String> redefinedBy(ZoneId sessionZone) {
        return REDEFINED_BY_ZONE.computeIfAbsent(sessionZone, zone -> {
            Map<String, ZoneId> meanings = abbreviations(zone);
            meanings.entrySet().removeAll(ABBREVIATIONS.entrySet());
            Set<String> names = new HashSet<>(meanings.keySet());
            REDEFINED_ABBREVIATIONS.forEach((region, historical) -> {
                if (ZoneId.of(region).getRules().equals(zone.getRules())) {
                    names.addAll(historical);
                }
            });
            return Set.copyOf(names);
        });
    }

    /** Returns the abbreviations in a literal that a POSIX session zone can redefine. */
    public static Stream<String> redefinableAbbreviations(String text) {
        return REDEFINABLE.matcher(text).results().map(word -> word.group().toUpperCase(Locale.ROOT));
    }

    private static TarnException redefined(String abbreviation) {
        return new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "redefining the abbreviation " + Casts.quote(abbreviation)
                                + " with the session's time zone is not supported")
                .withHint("Set the time zone to a region, such as Asia/Shanghai or Etc/GMT-8.");
    }

    /**
     * Looks up a zone that a literal or a function argument names. An abbreviation takes precedence over a region.
     *
     * @param epochMicros the approximate time at which the abbreviation is used
     * @throws TarnException INVALID_PARAMETER_VALUE if the zone is unknown
     */
    public static ZoneId forValue(String name, ZoneId sessionZone, long epochMicros) {
        ZoneId zone = find(name, sessionZone, epochMicros);
        if (zone == null && POSIX_WITH_SUMMER.matcher(name).matches()) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED, "POSIX time zones with summer time are not supported")
                    .withHint("Use the name of a region, such as America/Chicago.");
        }
        if (zone == null) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "time zone " + Casts.quote(name) + " not recognized");
        }
        return zone;
    }

    static @Nullable ZoneId find(String name, ZoneId sessionZone, long epochMicros) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        if (ABBREVIATIONS.containsKey(lowerCase)) {
            return abbreviated(lowerCase, sessionZone, epochMicros);
        }
        String region = REGIONS.get(lowerCase);
        if (region != null) {
            return ZoneId.of(region);
        }
        Matcher posix = POSIX.matcher(lowerCase);
        if (!posix.matches()) {
            return null;
        }
        int sign = posix.group(1).equals("-") ? 1 : -1;
        int minutes = posix.group(3) == null ? 0 : Integer.parseInt(posix.group(3));
        return ZoneOffset.ofHoursMinutes(sign * Integer.parseInt(posix.group(2)), sign * minutes);
    }

    private static @Nullable ZoneId abbreviated(String abbreviation, ZoneId sessionZone, long epochMicros) {
        requireUsualMeaning(abbreviation, sessionZone);
        ZoneRules rules = sessionZone.getRules();
        Instant time = Instant.ofEpochSecond(epochMicros / DateTimes.MICROS_PER_SECOND);
        REDEFINED_ABBREVIATIONS.forEach((region, abbreviations) -> {
            if (abbreviations.contains(abbreviation)
                    && ZoneId.of(region).getRules().equals(rules)
                    && (epochMicros < 0
                            || !rules.getStandardOffset(time).equals(rules.getStandardOffset(Instant.MAX)))) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "the historical meaning of time zone abbreviation " + Casts.quote(abbreviation)
                                        + " is not supported")
                        .withHint("Use the zone's name or a numeric offset.");
            }
        });
        for (Map.Entry<String, Map<String, ZoneId>> region : REGIONAL_ABBREVIATIONS.entrySet()) {
            // Comparing the rules also recognizes the other names of a region.
            if (region.getValue().containsKey(abbreviation)
                    && ZoneId.of(region.getKey()).getRules().equals(rules)) {
                return region.getValue().get(abbreviation);
            }
        }
        if (abbreviation.equals("msk")) {
            // MSK meant +04 from 2011 to 2014, including the hour that was skipped when it began.
            int year = time.atOffset(ZoneOffset.UTC).getYear();
            if (year >= 2011 && year <= 2014) {
                return year == 2014 || time.isBefore(Instant.parse("2011-03-27T02:00:00Z"))
                        ? ZoneId.of("Europe/Moscow")
                        : ZoneOffset.ofHours(4);
            }
        }
        return ABBREVIATIONS.get(abbreviation);
    }

    /** Returns whether a literal contains an abbreviation whose meaning depends on the session's region. */
    public static boolean hasRegionalAbbreviation(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("[^a-z]+", -1))
                .anyMatch(word -> REGIONAL_ABBREVIATIONS.values().stream().anyMatch(table -> table.containsKey(word))
                        || REDEFINED_ABBREVIATIONS.values().stream().anyMatch(names -> names.contains(word)));
    }

    /**
     * Returns the abbreviation of a time, which is Java's unless the tz database uses digits.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if Java may not know the name that the zone had at that time
     */
    public static String abbreviation(ZonedDateTime time) {
        ZoneRules rules = time.getZone().getRules();
        List<ZoneOffsetTransition> transitions = rules.getTransitions();
        String id = time.getZone().getId();
        String letters = lettersOf(time.getZone());
        if (!letters.isEmpty() && !letters.equals(OTHER_LETTERS)) {
            return letters;
        }
        boolean misnamed = !letters.isEmpty() || MISNAMED_ZONES.matcher(id).matches();
        if (!misnamed
                && !transitions.isEmpty()
                && time.toInstant().isBefore(transitions.get(0).getInstant())) {
            return "LMT";
        }
        int firstYear = RENAMED_ZONES.matcher(id).matches() ? 2001 : 1970;
        if (misnamed
                || (!transitions.isEmpty() && time.getYear() < firstYear)
                || !rules.getStandardOffset(time.toInstant()).equals(rules.getStandardOffset(Instant.MAX))) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "the abbreviation of time zone " + id + " at this time is not supported")
                    .withHint("Use the pattern OF instead of TZ.");
        }
        if (time.getZone() instanceof ZoneOffset offset && offset.getTotalSeconds() % 3600 != 0) {
            return offset.getId();
        }
        String name = time.getZone().equals(ZoneOffset.UTC)
                ? "UTC"
                : DateTimeFormatter.ofPattern("z", Locale.US).format(time);
        // Java also uses some of these abbreviations for other zones, such as AST for Arabia.
        ZoneId meaning = find(name, time.getZone(), time.toEpochSecond() * DateTimes.MICROS_PER_SECOND);
        // JDK 25 calls the summer time of the Azores GMT.
        return TZ_ABBREVIATIONS.matcher(name).matches()
                        && !(name.equals("GMT") && rules.isDaylightSavings(time.toInstant()))
                        && (meaning == null
                                || meaning.getRules()
                                        .getOffset(time.toInstant())
                                        .equals(time.getOffset()))
                ? name
                : DateTimeFormatter.ofPattern("x", Locale.US).format(time);
    }
}
