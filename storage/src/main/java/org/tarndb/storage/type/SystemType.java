package org.tarndb.storage.type;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A type of PostgreSQL's system columns and catalogs. Each value is its text form. */
public final class SystemType extends TextType {
    private static final int OFFSET_BITS = 16;
    private static final String NO_INPUT = "(?!)";

    /** A row address. Tarn's contains the row key, and may therefore exceed PostgreSQL's 48 bits. */
    public static final SystemType TID = new SystemType(0, "tid", 27, 1010, 6, "\\( *-?\\d{1,40000}, *\\d{1,5}\\)");

    public static final SystemType XID = new SystemType(1, "xid", 28, 1011, 4, "");
    public static final SystemType CID = new SystemType(2, "cid", 29, 1012, 4, "");
    public static final SystemType ACLITEM = new SystemType(3, "aclitem", 1033, 1034, 16, ".*=[a-zA-Z*]*/.+");
    public static final SystemType NODE_TREE = new SystemType(4, "pg_node_tree", 194, 0, -1, NO_INPUT);
    public static final SystemType LSN =
            new SystemType(5, "pg_lsn", 3220, 3221, 8, "\\p{XDigit}{1,8}/\\p{XDigit}{1,8}");
    public static final SystemType CSTRING = new SystemType(6, "cstring", 2275, 1263, -2, "(?s).*");
    public static final SystemType GTSVECTOR = new SystemType(7, "gtsvector", 3642, 3644, -1, NO_INPUT);
    private static final SystemType NDISTINCT = new SystemType(8, "pg_ndistinct", 3361, 0, -1, NO_INPUT);
    private static final SystemType DEPENDENCIES = new SystemType(9, "pg_dependencies", 3402, 0, -1, NO_INPUT);
    private static final SystemType MCV_LIST = new SystemType(10, "pg_mcv_list", 5017, 0, -1, NO_INPUT);

    /** The type of a {@linkplain TypedElement#pack packed value}. SQL cannot name it. */
    public static final SystemType ANYELEMENT = new SystemType(11, "anyelement", 2283, 2277, -1, NO_INPUT);

    /** The type of a catalog column whose element type differs from row to row. */
    public static final SqlType ANYARRAY = array(ANYELEMENT);

    /** The types by their scale, which files store. */
    static final List<SystemType> ALL = List.of(
            TID, XID, CID, ACLITEM, NODE_TREE, LSN, CSTRING, GTSVECTOR, NDISTINCT, DEPENDENCIES, MCV_LIST, ANYELEMENT);

    /** The types that SQL can name. */
    static final List<SystemType> NAMED =
            ALL.stream().filter(type -> !type.equals(ANYELEMENT)).toList();

    private final String name;
    private final String syntax;
    final int oid;
    final int arrayOid;
    final int length;

    private SystemType(int code, String name, int oid, int arrayOid, int length, String syntax) {
        super(TypeKind.SYSTEM, code);
        this.name = name;
        this.oid = oid;
        this.arrayOid = arrayOid;
        this.length = length;
        this.syntax = syntax;
    }

    /** Returns whether a type holds an internal structure of PostgreSQL, which converts to text and has a collation. */
    public static boolean isSerialized(SqlType type) {
        return type instanceof SystemType
                && List.of(NODE_TREE, NDISTINCT, DEPENDENCIES, MCV_LIST).contains(type);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        if (!equals(ANYELEMENT)) {
            return (String) value;
        }
        TypedElement element = TypedElement.unpack(value);
        return element.type().format(element.value(), zone, style);
    }

    @Override
    public boolean dependsOnZone() {
        return equals(ANYELEMENT);
    }

    @Override
    public SqlType unconstrained() {
        return this;
    }

    @Override
    Object input(String text, ZoneId zone) {
        if (syntax.equals(NO_INPUT)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot accept a value of type " + name);
        }
        if (equals(XID) || equals(CID)) {
            return Long.toString(IntegerType.parseUnsigned(text, this));
        }
        if (!Pattern.matches(syntax, text)) {
            throw invalidInput(text);
        }
        if (!equals(TID)) {
            return equals(LSN) ? formatLsn(parseLsn(text)) : text;
        }
        BigInteger block = part(text, 0);
        if (part(text, 1).bitLength() > OFFSET_BITS || (block.signum() < 0 && block.bitLength() >= Integer.SIZE)) {
            throw invalidInput(text);
        }
        return "(" + (block.signum() < 0 ? Integer.toUnsignedString(block.intValue()) : block) + "," + part(text, 1)
                + ")";
    }

    /** Returns the {@code pg_lsn} value of a position in a change stream. */
    public static String formatLsn(long position) {
        return String.format(Locale.ROOT, "%X/%X", position >>> Integer.SIZE, (int) position);
    }

    /** Returns the position that a valid {@code pg_lsn} value denotes. */
    public static long parseLsn(String text) {
        int slash = text.indexOf('/');
        return Long.parseLong(text, 0, slash, 16) << Integer.SIZE | Long.parseLong(text, slash + 1, text.length(), 16);
    }

    private static BigInteger part(String address, int index) {
        return new BigInteger(
                address.substring(1, address.length() - 1).split(",", -1)[index].strip());
    }

    @Override
    boolean canConvert(SqlType from) {
        return equals(from) || (equals(XID) && from.kind() == TypeKind.XID8);
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value instanceof Long full ? Integer.toUnsignedString(full.intValue()) : value;
    }

    @Override
    boolean includes(SqlType other) {
        return equals(other);
    }

    @Override
    public int compare(Object left, Object right) {
        String a = (String) left;
        String b = (String) right;
        if (!equals(TID)) {
            return equals(LSN) ? Long.compareUnsigned(parseLsn(a), parseLsn(b)) : super.compare(a, b);
        }
        int comma = a.indexOf(',');
        int order = Integer.compare(comma, b.indexOf(','));
        order = order != 0 ? order : a.substring(0, comma).compareTo(b.substring(0, comma));
        return order != 0
                ? order
                : Comparator.comparingInt(String::length)
                        .thenComparing(Comparator.naturalOrder())
                        .compare(a, b);
    }

    /** Prefixes each number of an address with its length. */
    @Override
    public byte[] encodeKey(Object value) {
        if (equals(LSN)) {
            return send(value);
        }
        String text = (String) value;
        return encode(
                equals(TID)
                        ? String.format(
                                Locale.ROOT, "%05d%s%05d", text.indexOf(','), text.split(",", -1)[0], part(text, 1))
                        : text);
    }

    @Override
    public Object decodeKey(byte[] key) {
        if (equals(LSN)) {
            return receive(ByteBuffer.wrap(key));
        }
        String text = (String) super.decodeKey(key);
        int end = text.length() - 5;
        return equals(TID) ? text.substring(5, end) + "," + Integer.parseInt(text.substring(end)) + ")" : text;
    }

    @Override
    public byte[] send(Object value) {
        if (equals(LSN)) {
            return ByteBuffer.allocate(length).putLong(parseLsn((String) value)).array();
        }
        if (equals(XID) || equals(CID)) {
            return ByteBuffer.allocate(length)
                    .putInt((int) Long.parseLong((String) value))
                    .array();
        }
        if (equals(TID)) {
            BigInteger block = part((String) value, 0);
            if (block.bitLength() > Integer.SIZE) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED, "row address is too long for the binary format")
                        .withHint("Cast it to text.");
            }
            return ByteBuffer.allocate(length)
                    .putInt(block.intValue())
                    .putShort(part((String) value, 1).shortValue())
                    .array();
        }
        return equals(NODE_TREE) ? encode(value) : super.send(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        if (equals(LSN)) {
            return formatLsn(data.getLong());
        }
        if (equals(XID) || equals(CID)) {
            return Integer.toUnsignedString(data.getInt());
        }
        return equals(TID)
                ? "(" + Integer.toUnsignedString(data.getInt()) + "," + (int) data.getChar() + ")"
                : super.receive(data);
    }

    @Override
    public String shortName() {
        return name;
    }

    @Override
    public String toString() {
        return name;
    }
}
