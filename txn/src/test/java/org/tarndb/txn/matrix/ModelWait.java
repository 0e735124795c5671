package org.tarndb.txn.matrix;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;

/** The model of a statement's wait for the outcome of prepared commits. */
final class ModelWait {
    private final ModelWriter writer;
    private @Nullable ModelVersion last;

    ModelWait(ModelWriter writer) {
        this.writer = writer;
    }

    void setTarget(ModelVersion version) {
        last = version;
    }

    void clear() {
        last = null;
    }

    boolean isSet() {
        return last != null;
    }

    /** Returns if all awaited commits are confirmed or rolled back; otherwise throws to suspend the statement. */
    void await() {
        ModelVersion awaited = last;
        if (awaited == null) {
            return;
        }
        if (writer.pipeline.limbo().stream().anyMatch(version -> version.ordinal <= awaited.ordinal)) {
            if (writer.isAborted()) {
                throw new StatementSignal.Failure(ErrorCode.DEPENDENCY_ROLLED_BACK);
            }
            throw StatementSignal.Blocked.INSTANCE;
        }
        last = null;
    }
}
