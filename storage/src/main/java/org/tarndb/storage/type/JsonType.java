package org.tarndb.storage.type;

import java.time.ZoneId;

/** The JSON type, which validates text and otherwise keeps it unchanged. */
final class JsonType extends TextType {
    JsonType() {
        super(TypeKind.JSON, 0);
    }

    @Override
    Object input(String text, ZoneId zone) {
        JsonText.validate(text);
        return text;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() || from.kind() == TypeKind.JSONB;
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind();
    }

    @Override
    public boolean isComparable() {
        return false;
    }
}
