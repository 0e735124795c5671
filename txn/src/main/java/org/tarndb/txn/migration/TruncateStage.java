package org.tarndb.txn.migration;

import org.tarndb.txn.commit.ChangeApplier;

/** The stage of TRUNCATE, whose result depends on no input. */
final class TruncateStage extends Stage {
    TruncateStage(Inputs inputs, long tableId) {
        super(inputs, tableId);
        result = ChangeApplier.emptyTable(inputs.table(tableId));
    }

    @Override
    void advance(Round round) {}

    @Override
    boolean replacesRows() {
        return true;
    }
}
