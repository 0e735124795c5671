package org.tarndb.storage.catalog;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;

/** A user-defined range type, or the multirange type that is created and dropped with it. */
@Stored(120)
public record RangeTypeDef(@Stored(1) SqlType type) implements SchemaObject {
    public RangeType range() {
        return (RangeType) type;
    }

    @Override
    public long id() {
        return range().name().id();
    }

    @Override
    public ObjectName name() {
        return new ObjectName(range().name().schema(), range().name().name());
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.TYPE;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        if (range().isMultirange()) {
            outline.depend(ObjectAddress.of(this), Dependency.Type.INTERNAL, TypeDef.addressesOf(range().rangeType()));
        }
    }

    @Override
    public RangeTypeDef withName(ObjectName newName) {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot rename or move range type " + type);
    }
}
