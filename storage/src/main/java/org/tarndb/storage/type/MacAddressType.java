package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The types MACADDR and MACADDR8. An address of six bytes is extended to eight by inserting FF FE in its middle. */
final class MacAddressType extends SqlType {
    private static final HexFormat TEXT_FORM = HexFormat.ofDelimiter(":");
    private static final Pattern SEPARATE_BYTES = hex("H{1,8}([-:])H{1,8}(?:\\1H{1,8}){4}");
    private static final Pattern SIX_BYTES = hex("H{6}[-:]?H{6}|H{4}([-.])H{4}\\1H{4}");
    private static final Pattern SIX_OR_EIGHT_BYTES = hex("(?=H*+([-:.]?))(?:HH\\1?){6}(?:(?:HH\\1?){2})?");
    private static final String FILLER = ":ff:fe";
    /** The length of the text of the manufacturer's three bytes. */
    private static final int MIDDLE = 8;

    MacAddressType(TypeKind kind) {
        super(kind);
    }

    private static Pattern hex(String pattern) {
        return Pattern.compile(pattern.replace("H", "\\p{XDigit}"));
    }

    @Override
    Object input(String text, ZoneId zone) {
        String digits = text.strip();
        boolean isShort = kind() == TypeKind.MACADDR;
        if ((isShort ? SIX_BYTES : SIX_OR_EIGHT_BYTES).matcher(digits).matches()) {
            return fit(HexFormat.of().parseHex(digits.replaceAll("[-:.]", "")));
        }
        if (!isShort || !SEPARATE_BYTES.matcher(digits).matches()) {
            throw invalidInput(text);
        }
        ByteBuffer bytes = ByteBuffer.allocate(width());
        for (String octet : digits.split("[-:]", -1)) {
            long value = Long.parseLong(octet, 16);
            if (value > 0xFF) {
                throw new TarnException(
                        ErrorCode.NUMERIC_OUT_OF_RANGE, "invalid octet in macaddr value: " + Casts.quote(text));
            }
            bytes.put((byte) value);
        }
        return fit(bytes.array());
    }

    /** Converts six or eight bytes to a value of this type. */
    private String fit(byte[] bytes) {
        String text = TEXT_FORM.formatHex(bytes);
        if (bytes.length <= width()) {
            return bytes.length == width() ? text : text.substring(0, MIDDLE) + FILLER + text.substring(MIDDLE);
        }
        if (!text.startsWith(FILLER, MIDDLE)) {
            throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "macaddr8 value is out of range for type macaddr")
                    .withHint("The fourth and fifth bytes must be FF and FE.");
        }
        return text.substring(0, MIDDLE) + text.substring(MIDDLE + FILLER.length());
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isMacAddress();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return fit(from.encode(value));
    }

    @Override
    public int compare(Object a, Object b) {
        return ((String) a).compareTo((String) b);
    }

    @Override
    public long heapBytes(Object value) {
        return 3 * OBJECT_BYTES;
    }

    @Override
    public int width() {
        return kind().length;
    }

    @Override
    public byte[] encode(Object value) {
        return TEXT_FORM.parseHex((String) value);
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return TEXT_FORM.formatHex(bytes, from, to);
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining() == TypeKind.MACADDR.length ? data.remaining() : width()];
        data.get(bytes);
        return fit(bytes);
    }
}
