package org.tarndb.planner.session;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;

/** Rows that take their values from other rows. Subclasses decide how to advance and close them. */
abstract class ForwardingRows implements Rows {
    Rows source;

    ForwardingRows(Rows source) {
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
