package org.tarndb.planner.portal;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.view.ReadView;

/** A cursor of the session, as a routine uses it during the statement that {@code cancellation} belongs to. */
public record PortalCursor(
        Portals portals, String name, DefaultPortal portal, Cancellation cancellation, Runnable beforeChange)
        implements NestedStatements.Cursor {
    @Override
    public List<ResultColumn> columns() {
        return portal.statement().columns();
    }

    @Override
    public Catalog catalog(Catalog current) {
        return portal.catalog(current);
    }

    @Override
    public boolean isSelect() {
        return portal.statement().query() != null;
    }

    @Override
    public long position() {
        return portal.position();
    }

    @Override
    public @Nullable Rows moveTo(long row) {
        if (!portals.isOpen(name, portal)) {
            throw new TarnException(
                    ErrorCode.INVALID_CURSOR_STATE, "cursor \"" + name + "\" was closed during its loop");
        }
        portal.statement().requireFetchable();
        beforeChange.run();
        try (Cancellation.Registration link = portal.cancellation().follow(cancellation)) {
            return portal.moveTo(row);
        }
    }

    @Override
    public byte @Nullable [] currentKey(TableDef table, ReadView view) {
        return portal.currentKey(name, table, view);
    }

    @Override
    public Rows remainingRows() {
        return portal.remainingRows(() -> moveTo(position() + 1));
    }

    @Override
    public void hold() {
        if (!portal.isBuffered()) {
            try (Cancellation.Registration link = portal.cancellation().follow(cancellation)) {
                portals.buffer(portal);
            }
        }
        portal.setLifetime(DefaultPortal.Lifetime.UNTIL_CLOSED);
    }

    @Override
    public void close() {
        if (portals.isOpen(name, portal)) {
            beforeChange.run();
            portals.closeCursor(name);
        }
    }
}
