package org.tarndb.storage.type;

/** The CHAR type. Values are padded with spaces, which comparisons ignore. */
final class CharType extends TextType {
    CharType(int length, Collation collation) {
        super(TypeKind.CHAR, length, collation);
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        String text = (String) super.constrain(value, truncate);
        int missing = precision() - text.codePointCount(0, text.length());
        return missing > 0 ? text + " ".repeat(ResultSize.check(missing)) : text;
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind() && precision() == UNSPECIFIED;
    }

    @Override
    public int compare(Object left, Object right) {
        return super.compare(hashKey(left), hashKey(right));
    }

    @Override
    public Object hashKey(Object value) {
        return stripPadding((String) value);
    }

    @Override
    public byte[] encodeKey(Object value) {
        return encode(hashKey(value));
    }

    @Override
    public Object decodeKey(byte[] key) {
        return constrain(super.decodeKey(key), true);
    }

    @Override
    public boolean hasLosslessKey() {
        return precision() != UNSPECIFIED;
    }

    @Override
    public String toString() {
        return precision() == UNSPECIFIED ? shortName() : super.toString();
    }
}
