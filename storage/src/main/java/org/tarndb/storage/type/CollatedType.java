package org.tarndb.storage.type;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteSearch;

/**
 * A string type that does not sort by code point. Its key is the collator's. If the collation is deterministic, the
 * text follows and breaks ties.
 */
final class CollatedType extends TextType {
    /** The start of a value that stands for a key without text. No stored string has an unpaired surrogate. */
    private static final String OPAQUE = "\uDFFF";

    private static final int MAX_REMEMBERED_LENGTH = 256;

    /** The same type with code point order, which defines everything but the order. */
    private final TextType plain;

    /** Opened on first use, so that a table with an outdated collation can be dumped. A race only repeats the work. */
    private CollationProvider.@Nullable Collator collator;

    /** The value of the last key without text, which an error about that key can then show. */
    private String lastEncoded = "";

    CollatedType(TypeKind kind, int length, Collation collation) {
        super(kind, length, collation);
        this.plain = of(kind, length, Collation.DEFAULT);
    }

    private CollationProvider.Collator collator() {
        CollationProvider.Collator known = collator;
        if (known == null) {
            known = collation.collator();
            collator = known;
        }
        return known;
    }

    private String unpadded(Object value) {
        return (String) plain.hashKey(value);
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        return plain.constrain(value, truncate);
    }

    @Override
    boolean includes(SqlType other) {
        return plain.includes(other);
    }

    @Override
    public int compare(Object left, Object right) {
        int order = collator().compare(unpadded(left), unpadded(right));
        return order != 0 || collation.nondeterministic() ? order : plain.compare(left, right);
    }

    @Override
    public Object hashKey(Object value) {
        return collation.isDeterministic()
                ? unpadded(value)
                : new String(encodeKey(value), StandardCharsets.ISO_8859_1);
    }

    @Override
    public byte[] encodeKey(Object value) {
        String text = (String) value;
        if (text.startsWith(OPAQUE)) {
            return text.substring(1).getBytes(StandardCharsets.ISO_8859_1);
        }
        byte[] key = collator().key(unpadded(text));
        if (collation.nondeterministic()) {
            lastEncoded = text.length() > MAX_REMEMBERED_LENGTH ? "" : text;
            return key;
        }
        byte[] tail = plain.encodeKey(text);
        byte[] both = Arrays.copyOf(key, key.length + tail.length);
        System.arraycopy(tail, 0, both, key.length, tail.length);
        return both;
    }

    /** If the key has no text, the result may be valid only for {@link #encodeKey} and {@link #format}. */
    @Override
    public Object decodeKey(byte[] key) {
        if (collation.nondeterministic()) {
            String last = lastEncoded;
            return Arrays.equals(encodeKey(last), key) ? last : OPAQUE + new String(key, StandardCharsets.ISO_8859_1);
        }
        return plain.decodeKey(Arrays.copyOfRange(key, ByteSearch.indexOf(key, 0, key.length, 0) + 1, key.length));
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return ((String) value).startsWith(OPAQUE) ? "..." : (String) value;
    }

    @Override
    public boolean hasLosslessKey() {
        return collation.isDeterministic() && plain.hasLosslessKey();
    }

    @Override
    public String toString() {
        return plain.toString();
    }
}
