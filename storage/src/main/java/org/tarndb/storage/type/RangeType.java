package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.Multirange.Cut;

/** The range and multirange types. Both use {@link Multirange} values and the same encodings. */
public final class RangeType extends SqlType {
    private static final String EMPTY = "empty";

    /** A user-defined range type and its multirange type. They cannot be renamed, so a copy is never outdated. */
    public record Definition(
            @Stored(1) SqlType subtype,
            @Stored(2) Name range,
            @Stored(3) Name multirange) {
        public RangeType type(boolean isMultirange) {
            return new RangeType(this, isMultirange);
        }
    }

    /** The object ID and the name of a user-defined type. */
    public record Name(
            @Stored(1) long id,
            @Stored(2) String schema,
            @Stored(3) String name) {}

    private final SqlType subtype;
    private final TypeKind range;
    private final TypeKind multirange;
    private final boolean isMultirange;
    private final @Nullable Definition definition;

    RangeType(TypeKind kind, TypeKind subtype, TypeKind range, TypeKind multirange) {
        super(kind);
        this.subtype = of(subtype);
        this.range = range;
        this.multirange = multirange;
        this.isMultirange = kind == multirange;
        this.definition = null;
    }

    private RangeType(Definition definition, boolean isMultirange) {
        super(TypeKind.RANGE);
        this.subtype = definition.subtype;
        this.range = TypeKind.RANGE;
        this.multirange = TypeKind.RANGE;
        this.isMultirange = isMultirange;
        this.definition = definition;
    }

    /** Returns the definition of a user-defined type. */
    public Definition definition() {
        return Objects.requireNonNull(definition);
    }

    /** Returns the name of a user-defined type. */
    public Name name() {
        return isMultirange ? definition().multirange : definition().range;
    }

    @Override
    @Nullable
    Object identity() {
        return definition == null ? null : List.of(name(), subtype); // Another database may use the same name and ID.
    }

    @Override
    public String shortName() {
        return definition == null ? super.shortName() : name().name;
    }

    @Override
    public String toString() {
        return definition == null ? super.toString() : printName(name().schema, name().name);
    }

    /** Returns the built-in range types, without the multirange types. */
    public static List<RangeType> all() {
        List<RangeType> types = new ArrayList<>();
        for (TypeKind kind : TypeKind.values()) {
            if (kind.category() == 'R'
                    && kind != TypeKind.RANGE
                    && of(kind) instanceof RangeType type
                    && !type.isMultirange()) {
                types.add(type);
            }
        }
        return types;
    }

    /** Returns the type of the bounds. */
    public SqlType subtype() {
        return subtype;
    }

    public boolean isMultirange() {
        return isMultirange;
    }

    /** Returns the range type with the same subtype. */
    public SqlType rangeType() {
        return definition == null ? of(range) : definition.type(false);
    }

    /** Returns the multirange type with the same subtype. */
    public SqlType multirangeType() {
        return definition == null ? of(multirange) : definition.type(true);
    }

    public Multirange empty() {
        return new Multirange(subtype, List.of());
    }

    /**
     * Returns a range in canonical form. A null bound is infinite.
     *
     * @throws TarnException a data exception if the bounds are reversed, or if the canonical form overflows
     */
    public Multirange range(
            @Nullable Object lower, boolean lowerInclusive, @Nullable Object upper, boolean upperInclusive) {
        if (lower != null && upper != null && subtype.compare(lower, upper) > 0) {
            throw new TarnException(
                    ErrorCode.DATA_EXCEPTION, "range lower bound must be less than or equal to range upper bound");
        }
        Cut start = new Cut(lower, lower != null && !lowerInclusive);
        Cut end = new Cut(upper, upper == null || upperInclusive);
        if (start.compare(end, subtype) < 0) {
            start = canonical(start);
            end = canonical(end);
        }
        return start.compare(end, subtype) < 0 ? new Multirange(subtype, List.of(start, end)) : empty();
    }

    /** Replaces the position after an integer or a finite date by the position before its successor. */
    private Cut canonical(Cut cut) {
        if (definition != null || !cut.after() || !(cut.value() instanceof Long value)) {
            return cut;
        }
        if (subtype.kind() == TypeKind.DATE && DateTimes.isFiniteDate(value)) {
            return new Cut(DateTimes.checkDay(value + 1), false);
        }
        if (!subtype.kind().isInteger()) {
            return cut;
        }
        if (value == Numbers.max(subtype.kind())) {
            throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, subtype + " out of range");
        }
        return new Cut(value + 1, false);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return input(text, zone, TextStyle.DEFAULT);
    }

    @Override
    Object input(String text, ZoneId zone, TextStyle style) {
        TextScanner in = new TextScanner(
                text,
                ErrorCode.INVALID_TEXT_REPRESENTATION,
                isMultirange() ? "malformed multirange literal" : "malformed range literal");
        if (!isMultirange()) {
            return readRange(in, zone, style);
        }
        in.require(in.acceptToken("{"), "Missing left brace.");
        Multirange.Union union = new Multirange.Union(subtype);
        if (!in.acceptToken("}")) {
            do {
                union.add(readRange(in, zone, style));
            } while (in.acceptToken(","));
            in.require(in.acceptToken("}"), "Expected comma or end of multirange.");
        }
        in.requireEnd();
        return union.result();
    }

    private Multirange readRange(TextScanner in, ZoneId zone, TextStyle style) {
        boolean isEmpty = in.acceptToken(EMPTY);
        boolean lowerInclusive = !isEmpty && in.accept('[');
        in.require(isEmpty || lowerInclusive || in.accept('('), "Missing left parenthesis or bracket.");
        String lower = isEmpty ? null : in.field(",)]");
        in.require(isEmpty || in.accept(','), "Missing comma after lower bound.");
        String upper = isEmpty ? null : in.field(",)]");
        boolean upperInclusive = !isEmpty && in.accept(']');
        in.require(isEmpty || upperInclusive || in.accept(')'), "Too many commas.");
        if (!isMultirange()) {
            in.requireEnd(); // As in PostgreSQL, this error precedes those of the bounds.
        }
        return isEmpty
                ? empty()
                : range(bound(lower, zone, style), lowerInclusive, bound(upper, zone, style), upperInclusive);
    }

    private @Nullable Object bound(@Nullable String text, ZoneId zone, TextStyle style) {
        return text == null ? null : subtype.parse(text, zone, style);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        List<Cut> cuts = ((Multirange) value).cuts();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < cuts.size(); i++) {
            Cut cut = cuts.get(i);
            String bound = cut.value() == null ? "" : quote(subtype.format(cut.value(), zone, style));
            text.append(i == 0 ? "" : ",");
            text.append(i % 2 == 1 ? "" : cut.value() == null || cut.after() ? "(" : "[");
            ResultSize.append(text, bound);
            text.append(i % 2 == 0 ? "" : cut.value() != null && cut.after() ? "]" : ")");
        }
        return isMultirange() ? "{" + text + "}" : cuts.isEmpty() ? EMPTY : text.toString();
    }

    private static String quote(String bound) {
        boolean isPlain = !bound.isEmpty() && bound.chars().allMatch(c -> "\"\\()[], \t\n\r\f\013".indexOf(c) < 0);
        return isPlain ? bound : '"' + bound.replace("\\", "\\\\").replace("\"", "\"\"") + '"';
    }

    @Override
    public boolean dependsOnZone() {
        return subtype.dependsOnZone();
    }

    @Override
    boolean canConvert(SqlType from) {
        return equals(from) || rangeType().equals(from);
    }

    @Override
    boolean includes(SqlType other) {
        return equals(other);
    }

    @Override
    public int compare(Object a, Object b) {
        return ((Multirange) a).compareTo((Multirange) b);
    }

    @Override
    public Object hashKey(Object value) {
        List<Cut> keys = new ArrayList<>();
        for (Cut cut : ((Multirange) value).cuts()) {
            keys.add(cut.value() == null ? cut : new Cut(subtype.hashKey(cut.value()), cut.after()));
        }
        return keys;
    }

    @Override
    public long heapBytes(Object value) {
        return ((Multirange) value).heapBytes();
    }

    @Override
    public byte[] encode(Object value) {
        return write(value, false);
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return read(ByteBuffer.wrap(bytes, from, to - from), false);
    }

    @Override
    public byte[] encodeKey(Object value) {
        return write(value, true);
    }

    @Override
    public Object decodeKey(byte[] key) {
        return read(ByteBuffer.wrap(key), true);
    }

    @Override
    public boolean hasLosslessKey() {
        return subtype.hasLosslessKey();
    }

    private byte[] write(Object value, boolean asKey) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Cut cut : ((Multirange) value).cuts()) {
            out.write(2 + cut.infinity());
            if (cut.value() != null) {
                Encodings.writeElement(out, subtype, cut.value(), asKey);
                out.write(cut.after() ? 2 : 1);
            }
        }
        return out.toByteArray();
    }

    private Multirange read(ByteBuffer in, boolean asKey) {
        List<Cut> cuts = new ArrayList<>(2);
        while (in.hasRemaining()) {
            int infinity = in.get() - 2;
            cuts.add(
                    infinity != 0
                            ? new Cut(null, infinity > 0)
                            : new Cut(Encodings.readElement(in, subtype, asKey), in.get() == 2));
        }
        return new Multirange(subtype, cuts);
    }
}
