package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The types REGCONFIG and REGDICTIONARY. Their values are the built-in text search configurations and dictionaries, so
 * unlike an {@link OidAlias} they need no catalog and can be stored.
 */
public final class RegconfigType extends SqlType {
    /** The configurations. Files store their OIDs, so a new language goes at the end. */
    public static final List<NamedOid> CONFIGURATIONS = configurations("""
            arabic armenian basque catalan danish dutch english estonian finnish french german greek hindi hungarian \
            indonesian irish italian lithuanian nepali norwegian portuguese romanian russian serbian spanish swedish \
            tamil turkish yiddish""");

    /** The dictionary that removes diacritics. It is found in any schema, because that of its extension can vary. */
    public static final NamedOid UNACCENT = new NamedOid(13268, "unaccent");

    private static final List<NamedOid> DICTIONARIES = Stream.concat(
                    CONFIGURATIONS.stream().map(RegconfigType::dictionaryOf), Stream.of(UNACCENT))
            .toList();

    private static final Pattern NAME =
            Pattern.compile("(?:(\"[^\"]+\"|[^\\s.\"]+)\\s*\\.\\s*)?(\"[^\"]+\"|[^\\s.\"]+)");

    private final List<NamedOid> values;

    RegconfigType(TypeKind kind) {
        super(kind);
        values = kind == TypeKind.REGCONFIG ? CONFIGURATIONS : DICTIONARIES;
    }

    /** Returns the dictionary that has the language of a configuration. */
    public static NamedOid dictionaryOf(NamedOid configuration) {
        return configuration.name().equals("simple")
                ? new NamedOid(3765, "simple")
                : new NamedOid(configuration.oid() - 1, configuration.name() + "_stem");
    }

    private static List<NamedOid> configurations(String languages) {
        List<NamedOid> all = new ArrayList<>(List.of(new NamedOid(3748, "simple")));
        for (String language : languages.split(" ", -1)) {
            all.add(new NamedOid(13269 + 2L * all.size(), language));
        }
        return List.copyOf(all);
    }

    /** Returns the configuration with a name in SQL syntax. Throws UNDEFINED_OBJECT if there is none. */
    public static NamedOid named(String text) {
        return find(CONFIGURATIONS, "configuration", text);
    }

    private static NamedOid find(List<NamedOid> values, String description, String text) {
        String name = builtInName(text);
        Matcher parts = NAME.matcher(text.strip());
        String anySchema = parts.matches() ? unquote(parts.group(2)) : name;
        for (NamedOid value : values) {
            if (value.name().equals(value.equals(UNACCENT) ? anySchema : name)) {
                return value;
            }
        }
        throw new TarnException(
                ErrorCode.UNDEFINED_OBJECT, "text search " + description + " " + Casts.quote(text) + " does not exist");
    }

    /** Returns a name without quotes, and without its schema if that is {@code pg_catalog}. */
    public static String builtInName(String text) {
        Matcher name = NAME.matcher(text.strip());
        if (!name.matches()) {
            throw new TarnException(ErrorCode.INVALID_NAME, "invalid name syntax");
        }
        return name.group(1) == null || unquote(name.group(1)).equals("pg_catalog") ? unquote(name.group(2)) : text;
    }

    private static String unquote(String name) {
        return name.startsWith("\"") ? name.replace("\"", "") : name.toLowerCase(Locale.ROOT);
    }

    private NamedOid withOid(long oid) {
        for (NamedOid value : values) {
            if (value.oid() == oid) {
                return value;
            }
        }
        return new NamedOid(oid, oid == 0 ? "-" : Long.toString(oid));
    }

    @Override
    Object input(String text, ZoneId zone) {
        if (text.equals("-")) {
            return withOid(0);
        }
        boolean isNumber = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return isNumber
                ? withOid((Long) OID.parse(text, zone))
                : find(values, kind() == TypeKind.REGCONFIG ? "configuration" : "dictionary", text);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        return style.quotesAll() && values.contains(value) ? "\"" + value + "\"" : format(value, zone);
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind().isInteger();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value instanceof Long ? withOid((Long) OID.constrain(OID.convert(value, from, zone), false)) : value;
    }

    @Override
    public int compare(Object a, Object b) {
        return Long.compare(((NamedOid) a).oid(), ((NamedOid) b).oid());
    }

    @Override
    public int width() {
        return Integer.BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        return ByteBuffer.allocate(width())
                .putInt((int) ((NamedOid) value).oid())
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return receive(ByteBuffer.wrap(bytes, from, width()));
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        return withOid(Integer.toUnsignedLong(data.getInt()));
    }
}
