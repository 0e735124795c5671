package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A named row type, or the anonymous type {@code record}. Two versions of a named type are different types. */
final class RowType extends NestedType {
    /** The last byte of an encoded value. It sorts after every field number, so that NULL fields sort last. */
    private static final byte END = -1;

    private final List<Field> fields;
    private final @Nullable CompositeDef definition;

    /** The name and the type OID of a system view, whose rows otherwise behave as records. */
    record SystemName(String name, int oid) {}

    final @Nullable SystemName systemName;

    RowType(List<Field> fields, @Nullable CompositeDef definition, @Nullable SystemName systemName) {
        super(TypeKind.ROW);
        this.systemName = systemName;
        this.fields = List.copyOf(fields);
        this.definition = definition;
    }

    @Override
    public List<Field> fields() {
        return fields;
    }

    @Override
    public @Nullable CompositeDef compositeDef() {
        return definition;
    }

    @Override
    SqlType typeAt(int position) {
        return fields.get(position).type();
    }

    @Override
    Stream<SqlType> children() {
        return fields.stream().map(Field::type);
    }

    @Override
    Object identity() {
        return definition != null ? definition : systemName != null ? systemName : fields;
    }

    @Override
    public SqlType unconstrained() {
        return definition != null || systemName != null
                ? this
                : row(fields.stream()
                        .map(field -> new Field(field.name(), field.type().orderType()))
                        .toList());
    }

    @Override
    Object input(String text, ZoneId zone) {
        return input(text, zone, TextStyle.DEFAULT);
    }

    @Override
    Object input(String text, ZoneId zone, TextStyle style) {
        if (definition == null) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "input of anonymous composite types is not supported");
        }
        TextScanner in = new TextScanner(text, ErrorCode.INVALID_TEXT_REPRESENTATION, "malformed record literal");
        in.require(in.acceptToken("("), "Missing left parenthesis.");
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : fields) {
            in.require(values.isEmpty() || in.accept(','), "Too few columns.");
            String content = in.field(",)");
            values.add(content == null ? null : field.type().parse(content, zone, style));
        }
        in.require(in.accept(')'), "Too many columns.");
        in.requireEnd();
        return constrainFields(values, false);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return format(value, zone, TextStyle.DEFAULT);
    }

    @Override
    public String format(Object value, ZoneId zone, TextStyle style) {
        StringBuilder text = new StringBuilder("(");
        for (int i = 0; i < fields.size(); i++) {
            Object field = elements(value).get(i);
            text.append(i == 0 ? "" : ",");
            // Each level of nesting doubles the quotes.
            ResultSize.append(text, field == null ? "" : quote(typeAt(i).format(field, zone, style)));
        }
        return text.append(')').toString();
    }

    private static String quote(String text) {
        return needsQuotes(text, "(),\"\\") ? '"' + text.replace("\\", "\\\\").replace("\"", "\"\"") + '"' : text;
    }

    @Override
    boolean canConvert(SqlType from) {
        CompositeDef source = from.compositeDef();
        return definition != null && source != null
                ? source.id() == definition.id()
                : matchesFields(from, Casts::exists);
    }

    /** Matches the fields by number between two versions of a named type, and otherwise by position. */
    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        CompositeDef source = from.compositeDef();
        if (definition == null) {
            return super.convert(value, from, zone);
        } else if (source == null) {
            return constrainFields(super.convert(value, from, zone), false);
        }
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            int old = source.positionOf(definition.numberOf(i));
            Object field = old < 0 ? null : elements(value).get(old);
            if (field != null) {
                requireSameValue(field, from.fields().get(old), fields.get(i));
                field = Casts.cast(field, from.fields().get(old).type(), typeAt(i), zone);
            }
            values.add(field);
        }
        return values;
    }

    /** Throws SCHEMA_CHANGED if a change of a field's type may have converted or rejected its value. */
    private void requireSameValue(Object value, Field old, Field current) {
        Domain domain = current.domain();
        boolean keepsDomain =
                domain == null || (old.domain() != null && old.domain().oid() == domain.oid());
        boolean keepsType = Casts.isIdentity(old.type(), current.type())
                || old.type().isVersionOf(current.type())
                || (old.type().kind().isInteger() && current.type().kind().isInteger())
                || (old.type().kind().isCharacter()
                        && current.type().kind() == TypeKind.VARCHAR
                        && value.equals(Casts.cast(value, old.type(), current.type())));
        if (!keepsDomain || !keepsType) {
            throw new TarnException(
                    ErrorCode.SCHEMA_CHANGED,
                    "type of field \"" + current.name() + "\" changed while a value of type " + this + " was in use");
        }
    }

    /** The modifiers of the fields are part of a named type, so each of its values already satisfies them. */
    @Override
    Object constrain(Object value, boolean truncate) {
        return definition == null ? constrainFields(value, truncate) : value;
    }

    private Object constrainFields(Object value, boolean truncate) {
        return super.constrain(value, truncate);
    }

    @Override
    boolean includes(SqlType other) {
        return (definition == null || other.compositeDef() == null) && matchesFields(other, Casts::isIdentity);
    }

    private boolean matchesFields(SqlType other, BiPredicate<SqlType, SqlType> test) {
        return other instanceof RowType row
                && row.fields.size() == fields.size()
                && IntStream.range(0, fields.size()).allMatch(i -> test.test(row.typeAt(i), typeAt(i)));
    }

    /** Writes the number and the delimited value of each field that is not NULL. */
    @Override
    byte[] write(Object value, boolean asKey) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < fields.size(); i++) {
            Object field = elements(value).get(i);
            if (field != null) {
                out.writeBytes(Encodings.encodeLong(definition == null ? i : definition.numberOf(i), Short.BYTES));
                Encodings.writeDelimited(
                        out, asKey ? typeAt(i).encodeKey(field) : typeAt(i).encode(field));
            }
        }
        out.write(END);
        return out.toByteArray();
    }

    @Override
    List<@Nullable Object> read(ByteBuffer in, boolean asKey) {
        @Nullable Object[] values = new @Nullable Object[fields.size()];
        while (in.get(in.position()) != END) {
            int i = definition == null ? in.getChar() : definition.positionOf(in.getChar());
            byte[] bytes = Encodings.readDelimited(in);
            if (i >= 0) {
                values[i] = asKey ? typeAt(i).decodeKey(bytes) : typeAt(i).decode(bytes, 0, bytes.length);
            }
        }
        return Arrays.asList(values);
    }

    @Override
    public String shortName() {
        return definition != null ? definition.name() : systemName != null ? systemName.name : super.shortName();
    }

    @Override
    public String toString() {
        return definition == null ? shortName() : printName(definition.schema(), definition.name());
    }
}
