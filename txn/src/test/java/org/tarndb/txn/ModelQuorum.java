package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.tarndb.txn.commit.LimboEntry;
import org.tarndb.txn.quorum.LocalQuorum;

/** The single-replica quorum of a {@link ModelRun}, which acknowledges records at random times. */
final class ModelQuorum {
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final LocalQuorum quorum = new LocalQuorum(1, 1);
    private long acknowledgedCsn;

    LocalQuorum quorum() {
        return quorum;
    }

    String event(Random random) {
        long open = quorum.appendedCsn() - acknowledgedCsn;
        if (open <= 0) {
            return "quorum has nothing to acknowledge";
        }
        acknowledge(acknowledgedCsn + 1 + random.nextInt((int) open));
        return "quorum acknowledges " + acknowledgedCsn;
    }

    void acknowledgeAll() {
        acknowledge(quorum.appendedCsn());
    }

    private void acknowledge(long csn) {
        acknowledgedCsn = Math.max(acknowledgedCsn, csn);
        quorum.acknowledge(0, csn);
    }

    boolean hasDecided(ModelVersions.Prepared prepared) {
        return !prepared.synchronous() || prepared.csn() <= acknowledgedCsn;
    }

    /**
     * Mirrors quorum-related rollbacks in the model, after checking that they were justified.
     *
     * @param undecidable whether decisions are impossible because the journal failed or the database is closing
     * @return whether any commit was rolled back
     */
    boolean mirrorRollbacks(TestDatabase db, ModelVersions model, boolean undecidable) {
        Set<Long> open = new HashSet<>();
        for (LimboEntry entry : db.database.limbo()) {
            open.add(entry.csn());
        }
        for (ModelVersions.Prepared prepared : model.limbo()) {
            if (!open.contains(prepared.csn())) {
                boolean due = db.scheduler.nanoTime() - prepared.preparedNanos() >= TIMEOUT.toNanos();
                assertTrue(
                        prepared.synchronous() && (undecidable || (due && !hasDecided(prepared))),
                        () -> "unexpected rollback of " + prepared);
                model.rollBackFrom(prepared.csn());
                return true;
            }
        }
        return false;
    }
}
