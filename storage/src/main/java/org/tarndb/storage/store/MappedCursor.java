package org.tarndb.storage.store;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;

/** A cursor that passes a value through a function when it is first requested. */
final class MappedCursor implements Cursor<byte[]> {
    private final Cursor<byte[]> input;
    private final UnaryOperator<byte[]> mapper;
    private byte @Nullable [] value;

    MappedCursor(Cursor<byte[]> input, UnaryOperator<byte[]> mapper) {
        this.input = input;
        this.mapper = mapper;
    }

    @Override
    public boolean next() {
        value = null;
        return input.next();
    }

    @Override
    public byte[] key() {
        return input.key();
    }

    @Override
    public byte[] keyBytes() {
        return input.keyBytes();
    }

    @Override
    public int keyStart() {
        return input.keyStart();
    }

    @Override
    public int keyEnd() {
        return input.keyEnd();
    }

    @Override
    public byte[] value() {
        if (value == null) {
            value = mapper.apply(input.value());
        }
        return value;
    }

    @Override
    public void seek(byte[] target) {
        input.seek(target);
    }

    /** The differences between two stores, each of which may be mapped. */
    record Diff(DiffCursor<byte[]> input, SortedStore older, SortedStore newer) implements DiffCursor<byte[]> {
        @Override
        public boolean next() {
            return input.next();
        }

        @Override
        public byte[] key() {
            return input.key();
        }

        @Override
        public byte @Nullable [] before() {
            return older.map(input.before());
        }

        @Override
        public byte @Nullable [] after() {
            return newer.map(input.after());
        }
    }
}
