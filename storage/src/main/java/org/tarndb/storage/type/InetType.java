package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The types INET and CIDR. A CIDR value has no bits set after its prefix. Input never resolves a host name. */
final class InetType extends SqlType {
    private static final String OCTET = "(?:0|[1-9]\\d{0,2})";
    private static final String GROUPS = "(?:\\p{XDigit}{1,4}:){0,7}";
    private static final Pattern IPV4 =
            Pattern.compile("(?:(\\d++(?:\\.\\d++){0,3})(\\.)?|0[xX](\\p{XDigit}{1,8}))(?:/0*(\\d{1,2}))?");
    /** The groups before and after {@code ::}, and the prefix length. The last groups may be an IPv4 address. */
    private static final Pattern IPV6 = Pattern.compile("(?:(" + GROUPS + "\\p{XDigit}{1,4})?(::))?(" + GROUPS
            + "(?:\\p{XDigit}{1,4}|" + OCTET + "(?:\\." + OCTET + "){1,3}))?(?:/(" + OCTET + "))?");

    // The address families of the binary format
    private static final byte FAMILY_IPV4 = 2;
    private static final byte FAMILY_IPV6 = 3;

    InetType(TypeKind kind) {
        super(kind);
    }

    private boolean isCidr() {
        return kind() == TypeKind.CIDR;
    }

    @Override
    Object input(String text, ZoneId zone) {
        Inet value = text.indexOf(':') < 0 ? parseIpv4(text) : parseIpv6(text);
        if (value == null || value.prefix() > value.bits()) {
            throw invalidInput(text);
        }
        if (isCidr() && !value.equals(value.network())) {
            throw new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "invalid cidr value: " + Casts.quote(text))
                    .withDetail("The value has bits set after the network prefix.");
        }
        return value;
    }

    private @Nullable Inet parseIpv4(String text) {
        Matcher parts = IPV4.matcher(text);
        if (!parts.matches() || parts.group(isCidr() ? 2 : 3) != null) {
            return null;
        }
        String hex = parts.group(3);
        byte[] given =
                hex == null ? octets(parts.group(1)) : HexFormat.of().parseHex(hex + "0".repeat(hex.length() % 2));
        if (given == null) {
            return null;
        }
        int prefix = parts.group(4) != null
                ? Integer.parseInt(parts.group(4))
                : isCidr() ? classfulPrefix(given) : Inet.IPV4_BITS;
        return isCidr() || prefix / Byte.SIZE <= given.length ? Inet.of(Arrays.copyOf(given, 4), prefix) : null;
    }

    /** Returns the prefix length of the address class, extended to cover all octets that were written. */
    private static int classfulPrefix(byte[] given) {
        int first = given[0] & 0xFF;
        int octets = first >= 240 ? 4 : first >= 224 ? 1 : first >= 192 ? 3 : first >= 128 ? 2 : 1;
        return first == 224 && given.length == 1 ? 4 : Byte.SIZE * Math.max(octets, given.length);
    }

    private static byte @Nullable [] octets(String dotted) {
        ByteBuffer octets = ByteBuffer.allocate(4);
        int octet = 0;
        for (int i = 0; i <= dotted.length() && octet <= 0xFF; i++) {
            if (i == dotted.length() || dotted.charAt(i) == '.') {
                octets.put((byte) octet);
                octet = 0;
            } else {
                octet = 10 * octet + dotted.charAt(i) - '0';
            }
        }
        return octet > 0xFF ? null : Arrays.copyOf(octets.array(), octets.position());
    }

    private static @Nullable Inet parseIpv6(String text) {
        Matcher parts = IPV6.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        byte[] head = groups(parts.group(1));
        byte[] tail = groups(parts.group(3));
        int size = Inet.IPV6_BITS / Byte.SIZE;
        if (head == null
                || tail == null
                || (parts.group(2) == null ? tail.length != size : head.length + tail.length >= size)) {
            return null;
        }
        return Inet.of(
                ByteBuffer.allocate(size)
                        .put(head)
                        .put(size - tail.length, tail)
                        .array(),
                parts.group(4) == null ? Inet.IPV6_BITS : Integer.parseInt(parts.group(4)));
    }

    private static byte @Nullable [] groups(@Nullable String text) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES * (Inet.GROUPS + 1));
        for (String group : text == null ? new String[0] : text.split(":", -1)) {
            if (group.indexOf('.') < 0) {
                bytes.putShort((short) Integer.parseInt(group, 16));
                continue;
            }
            byte[] octets = octets(group);
            if (octets == null) {
                return null;
            }
            bytes.put(Arrays.copyOf(octets, 4));
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    @Override
    public String format(Object value, ZoneId zone) {
        Inet inet = (Inet) value;
        return isCidr() || inet.prefix() < inet.bits() ? inet.toString() : inet.host();
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isNetwork();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return isCidr() ? ((Inet) value).network() : value;
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind() || other.kind() == TypeKind.CIDR;
    }

    @Override
    public int compare(Object a, Object b) {
        return ((Inet) a).compareTo((Inet) b);
    }

    @Override
    public long heapBytes(Object value) {
        return 4 * OBJECT_BYTES;
    }

    @Override
    public byte[] encode(Object value) {
        byte[] address = ((Inet) value).bytes();
        return ByteBuffer.allocate(1 + address.length)
                .put((byte) ((Inet) value).prefix())
                .put(address)
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return Inet.of(Arrays.copyOfRange(bytes, from + 1, to), bytes[from] & 0xFF);
    }

    @Override
    public byte[] encodeKey(Object value) {
        Inet inet = (Inet) value;
        byte[] row = encode(inet);
        return ByteBuffer.allocate(2 * row.length)
                .put((byte) inet.bits())
                .put(inet.network().bytes())
                .put(row)
                .array();
    }

    @Override
    public Object decodeKey(byte[] key) {
        return decode(key, key.length / 2, key.length);
    }

    @Override
    public byte[] send(Object value) {
        Inet inet = (Inet) value;
        byte[] address = inet.bytes();
        return ByteBuffer.allocate(4 + address.length)
                .put(inet.isIpv4() ? FAMILY_IPV4 : FAMILY_IPV6)
                .put((byte) inet.prefix())
                .put((byte) (isCidr() ? 1 : 0))
                .put((byte) address.length)
                .put(address)
                .array();
    }

    @Override
    public Object receive(ByteBuffer data) {
        byte family = data.get();
        int prefix = data.get() & 0xFF;
        data.get(); // The flag for CIDR, which the type overrides
        byte[] address = new byte[data.get() & 0xFF];
        Inet value = null;
        if (family == FAMILY_IPV4 ? address.length == 4 : family == FAMILY_IPV6 && address.length == 16) {
            data.get(address);
            value = Inet.of(address, prefix);
        }
        if (value == null || prefix > value.bits() || (isCidr() && !value.equals(value.network()))) {
            throw new TarnException(
                    ErrorCode.INVALID_BINARY_REPRESENTATION, "incorrect binary data format for type " + this);
        }
        return value;
    }
}
