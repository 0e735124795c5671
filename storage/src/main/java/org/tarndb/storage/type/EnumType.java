package org.tarndb.storage.type;

import java.time.ZoneId;
import java.util.Collections;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** An enum type. Two versions of one definition are the same type. */
final class EnumType extends LongType {
    private final EnumDef definition;

    EnumType(EnumDef definition) {
        super(TypeKind.ENUM, UNSPECIFIED, Long.BYTES);
        this.definition = definition;
    }

    @Override
    public EnumDef enumDef() {
        return definition;
    }

    @Override
    Object identity() {
        return definition.id();
    }

    @Override
    Object input(String text, ZoneId zone) {
        int position = definition.labels().indexOf(text);
        if (position < 0) {
            throw new TarnException(
                    ErrorCode.INVALID_TEXT_REPRESENTATION,
                    "invalid input value for enum " + this + ": " + Casts.quote(text));
        }
        return definition.keys().get(position);
    }

    @Override
    public String format(Object value, ZoneId zone) {
        int position = Collections.binarySearch(definition.keys(), (Long) value);
        if (position < 0) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "enum " + this + " was altered concurrently")
                    .withHint("Retry the transaction.");
        }
        return definition.labels().get(position);
    }

    @Override
    boolean canConvert(SqlType from) {
        return equals(from);
    }

    @Override
    boolean includes(SqlType other) {
        return equals(other);
    }

    @Override
    public String shortName() {
        return definition.name();
    }

    @Override
    public String toString() {
        return printName(definition.schema(), definition.name());
    }

    @Override
    public Object version() {
        return definition;
    }
}
