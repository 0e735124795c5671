package org.tarndb.storage.type;

import java.time.ZoneId;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The anonymous type of a row constructor or a whole-row reference. */
final class RowType extends NestedType {
    private final List<Field> fields;

    RowType(List<Field> fields) {
        super(TypeKind.ROW);
        this.fields = List.copyOf(fields);
    }

    @Override
    public List<Field> fields() {
        return fields;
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
        return fields;
    }

    @Override
    public SqlType unconstrained() {
        return row(fields.stream()
                .map(field -> new Field(field.name(), field.type().unconstrained()))
                .toList());
    }

    @Override
    Object input(String text, ZoneId zone) {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "input of anonymous composite types is not supported");
    }

    @Override
    public String format(Object value, ZoneId zone) {
        StringJoiner text = new StringJoiner(",", "(", ")");
        for (int i = 0; i < fields.size(); i++) {
            Object field = elements(value).get(i);
            text.add(field == null ? "" : quote(typeAt(i).format(field, zone)));
        }
        return text.toString();
    }

    private static String quote(String text) {
        return needsQuotes(text, "(),\"\\") ? '"' + text.replace("\\", "\\\\").replace("\"", "\"\"") + '"' : text;
    }

    @Override
    boolean canConvert(SqlType from) {
        return matchesFields(from, Casts::exists);
    }

    @Override
    boolean includes(SqlType other) {
        return matchesFields(other, Casts::isIdentity);
    }

    private boolean matchesFields(SqlType other, BiPredicate<SqlType, SqlType> test) {
        return other instanceof RowType row
                && row.fields.size() == fields.size()
                && IntStream.range(0, fields.size()).allMatch(i -> test.test(row.typeAt(i), typeAt(i)));
    }
}
