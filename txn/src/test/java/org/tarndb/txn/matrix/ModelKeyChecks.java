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
    private @Nullable Row awaitedHolder;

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

    /** Runs the remaining checks. {@code indexVersion} is where the statement last read the index state. */
    void run(@Nullable ModelVersion indexVersion) {
        for (; checked < claims.size(); checked++) {
            check(claims.get(checked), writer.wasBuilding(indexVersion));
            commitWait.clear();
        }
    }

    private void check(KeyClaim claim, boolean wasBuilding) {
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
                failIfStillHeld(awaitedHolder);
            }
            ModelVersion tip = writer.tip();
            Row holder = findIndexedHolder(tip, claim);
            if (holder == null && wasBuilding) {
                holder = writer.preparedHolder(tip, claim.key, claim.a);
            }
            if (holder == null) {
                ModelVersion confirmed = writer.pipeline.confirmed();
                if (confirmed.ordinal < tip.ordinal && findIndexedHolder(confirmed, claim) != null) {
                    writer.dependOn(tip);
                }
                return;
            }
            if (isConfirmed(holder)) {
                throw new StatementSignal.Failure(ErrorCode.UNIQUE_VIOLATION);
            }
            awaitedHolder = holder;
            commitWait.setTarget(tip);
        }
    }

    /** Fails if the awaited row is now confirmed and still holds the key. */
    private void failIfStillHeld(@Nullable Row holder) {
        Row now = holder == null ? null : writer.tip().rows.get(holder.a);
        if (now != null && now == holder && isConfirmed(now)) {
            throw new StatementSignal.Failure(ErrorCode.UNIQUE_VIOLATION);
        }
    }

    private boolean isConfirmed(Row row) {
        return writer.pipeline.confirmed().rows.get(row.a) == row;
    }

    private @Nullable Row findIndexedHolder(ModelVersion version, KeyClaim claim) {
        for (Row other : version.rows.values()) {
            if (version.hasIndex()
                    && version.cursor.covers(other.a)
                    && other.a != claim.a
                    && !writer.writeSet().containsKey(other.a)
                    && claim.key.equals(writer.uniqueKey(other))) {
                return other;
            }
        }
        return null;
    }
}
