package org.tarndb.planner.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows that take their values from other rows. Subclasses decide how to advance and close them. */
public abstract class ForwardingRows implements Rows {
    public Rows source;

    protected ForwardingRows(Rows source) {
        this.source = source;
    }

    @Override
    public List<ResultColumn> columns() {
        return source.columns();
    }

    @Override
    public boolean isStreaming() {
        return source.isStreaming();
    }

    @Override
    public long bufferedCount() {
        return source.bufferedCount();
    }

    @Override
    public boolean isNull(int column) {
        return source.isNull(column);
    }

    @Override
    public boolean getBoolean(int column) {
        return source.getBoolean(column);
    }

    @Override
    public long getLong(int column) {
        return source.getLong(column);
    }

    @Override
    public double getDouble(int column) {
        return source.getDouble(column);
    }

    @Override
    public Object getObject(int column) {
        return source.getObject(column);
    }

    @Override
    public @Nullable Object get(int column) {
        return source.get(column);
    }
}
