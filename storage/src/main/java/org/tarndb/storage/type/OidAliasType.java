package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Locale;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The types {@code regclass}, {@code regtype} and so on. */
final class OidAliasType extends SqlType {
    OidAliasType(OidAlias alias) {
        super(TypeKind.OID_ALIAS, UNSPECIFIED, alias.ordinal());
    }

    @Override
    public SqlType unconstrained() {
        return this;
    }

    @Override
    Object input(String text, ZoneId zone) {
        throw new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, "conversion to type " + this + " is not supported in this context");
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind().isInteger()
                || (from instanceof OidAliasType other && subject().equals(other.subject()));
    }

    /** Returns one name for the two aliases of routines, and one for those of operators. */
    private String subject() {
        return switch (shortName()) {
            case "regprocedure" -> "regproc";
            case "regoperator" -> "regoper";
            default -> shortName();
        };
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return equals(from) ? value : input(value.toString(), zone);
    }

    @Override
    public int compare(Object a, Object b) {
        return Long.compare(((NamedOid) a).oid(), ((NamedOid) b).oid());
    }

    @Override
    public Object hashKey(Object value) {
        return ((NamedOid) value).oid();
    }

    @Override
    public byte[] encode(Object value) {
        byte[] name = Utf8.encode(value.toString());
        return ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(((NamedOid) value).oid())
                .put(name)
                .array();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return new NamedOid(
                ByteBuffer.wrap(bytes).getLong(from), Utf8.decode(bytes, from + Long.BYTES, to - from - Long.BYTES));
    }

    @Override
    public String shortName() {
        return OidAlias.of(this).name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return shortName();
    }
}
