package org.tarndb.txn.matrix;

import java.util.List;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.TestDatabase;

/** A driver that applies journal events to both the database and the model. */
final class JournalDriver {
    private final Simulation simulation;
    private final TestDatabase db;
    private final ModelPipeline pipeline;

    JournalDriver(Simulation simulation) {
        this.simulation = simulation;
        this.db = simulation.db();
        this.pipeline = simulation.pipeline();
    }

    void logWritten(WriterDriver writer) {
        ModelVersion commit = writer.model.commit();
        if (commit != null && commit.kind == ModelVersion.Kind.TRANSACTION) {
            logUpTo(commit);
        }
    }

    void failJournal(WriterDriver writer) {
        ModelVersion commit = writer.model.commit();
        if (commit != null && commit.kind == ModelVersion.Kind.TRANSACTION) {
            reject(commit);
        }
    }

    /** Makes the journal durable up to the build's newest record. */
    void logBuild() {
        ModelVersion last = null;
        for (ModelVersion version : pipeline.limbo()) {
            if (version.journaled && !version.durable && version.isBuildCommit()) {
                last = version;
            }
        }
        if (last != null) {
            logUpTo(last);
        }
    }

    void logUpTo(ModelVersion commit) {
        if (commit.isPending() && !commit.durable) {
            db.journal.acknowledge(csnOf(commit));
            pipeline.markDurable(commit);
        }
    }

    void reject(ModelVersion commit) {
        if (commit.isPending() && !commit.durable) {
            db.journal.reject(csnOf(commit));
            pipeline.rollBackFrom(commit);
            notifyRollback(commit);
        }
    }

    private long csnOf(ModelVersion commit) {
        List<DatabaseVersion> versions = db.pipeline().openVersions();
        return versions.get(pipeline.openVersions().indexOf(commit)).csn();
    }

    private void notifyRollback(ModelVersion first) {
        simulation.writers().forEach(writer -> writer.model.onRollback(first));
    }

    void logAll() {
        db.journal.acknowledgeAll();
        pipeline.markAllDurable();
    }
}
