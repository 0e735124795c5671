package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;

/** The model of the uniqueness checks that run at the end of a {@link ModelStatement}. */
final class ModelKeyChecks {
    private record KeyClaim(Object key, long a) {}

    private final ModelWriter writer;
    private final List<KeyClaim> claims = new ArrayList<>();
    private final ModelWait commitWait;
    private int checked;

    ModelKeyChecks(ModelWriter writer) {
        this.writer = writer;
        this.commitWait = new ModelWait(writer);
    }

    void add(Object key, long a) {
        claims.add(new KeyClaim(key, a));
    }

    void clear() {
        claims.clear();
        checked = 0;
        commitWait.clear();
    }

    /** Runs the remaining checks. */
    void run() {
        for (; checked < claims.size(); checked++) {
            check(claims.get(checked));
            commitWait.clear();
        }
    }

    private void check(KeyClaim claim) {
        Row row = writer.writeSet().get(claim.a);
        if (row == null || !claim.key.equals(writer.uniqueKey(row))) {
            return;
        }
        for (Row own : writer.writeSet().values()) {
            if (own != null && own.a != claim.a && claim.key.equals(writer.uniqueKey(own))) {
                throw new StatementSignal.Failure(ErrorCode.UNIQUE_VIOLATION);
            }
        }
        while (true) {
            if (commitWait.isSet()) {
                commitWait.await();
            }
            ModelVersion tip = writer.tip();
            Row holder = findHolder(tip, claim);
            if (holder == null) {
                ModelVersion confirmed = writer.pipeline.confirmed();
                if (confirmed.ordinal < tip.ordinal && findHolder(confirmed, claim) != null) {
                    writer.dependOn(tip);
                }
                return;
            }
            if (isConfirmed(holder)) {
                throw new StatementSignal.Failure(ErrorCode.UNIQUE_VIOLATION);
            }
            commitWait.setTarget(tip);
        }
    }

    private boolean isConfirmed(Row row) {
        return writer.pipeline.confirmed().rows.get(row.a) == row;
    }

    private @Nullable Row findHolder(ModelVersion version, KeyClaim claim) {
        for (Row other : version.rows.values()) {
            if (version.hasIndex()
                    && version.cursor.covers(other.a)
                    && other.a != claim.a
                    && !writer.writeSet().containsKey(other.a)
                    && claim.key.equals(writer.uniqueKey(other))) {
                return other;
            }
        }
        return writer.unindexedHolder(
                version, claim.key, claim.a, other -> !writer.writeSet().containsKey(other.a));
    }
}
