package org.tarndb.txn.migration;

import org.tarndb.storage.version.TableVersion;

/** The stage of TRUNCATE, whose result depends on no input. */
final class TruncateStage extends Stage {
    private final long tableId;
    private final TableVersion result;

    TruncateStage(Inputs inputs, long tableId) {
        super(inputs);
        this.tableId = tableId;
        this.result = Round.empty(inputs.table(tableId));
    }

    @Override
    public long tableId() {
        return tableId;
    }

    @Override
    public TableVersion result() {
        return result;
    }

    @Override
    void advance(Round round) {}

    @Override
    long writtenRows() {
        return 0;
    }

    @Override
    boolean replacesRows() {
        return true;
    }
}
