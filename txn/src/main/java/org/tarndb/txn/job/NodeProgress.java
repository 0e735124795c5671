package org.tarndb.txn.job;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.txn.cluster.Peers;

/**
 * The progress of one node's copy of an index: a row of {@code information_schema.tarn_job_nodes}.
 *
 * @param node the node's name, which is empty if the database is not replicated
 * @param built whether the copy is complete, so that the node counts toward the quorum for activation
 * @param builtIndexId the last complete index of a job that builds several
 */
public record NodeProgress(
        String node, long indexId, JobPhase phase, long rowsDone, long rowsTotal, boolean built, long builtIndexId) {
    private static final int VERSION = 1;

    /** Encodes a node's report to its peers. */
    static byte[] encode(List<NodeProgress> jobs) {
        ByteWriter writer = new ByteWriter().putByte(VERSION).putVarint(jobs.size());
        for (NodeProgress job : jobs) {
            writer.putVarint(job.indexId).putString(job.phase.name());
            writer.putVarint(job.rowsDone)
                    .putVarint(job.rowsTotal)
                    .putBoolean(job.built)
                    .putVarint(job.builtIndexId);
        }
        return writer.toBytes();
    }

    /** Returns the latest progress of the jobs on the other reachable nodes. */
    static List<NodeProgress> of(Peers peers) {
        List<NodeProgress> jobs = new ArrayList<>();
        peers.reports().forEach((node, report) -> {
            if (report.length > 0) {
                ByteReader reader = new ByteReader(report, "job report of node \"" + node + "\"");
                reader.requireVersion(VERSION);
                for (int i = reader.getCount(); i > 0; i--) {
                    jobs.add(new NodeProgress(
                            node,
                            reader.getVarint(),
                            JobPhase.valueOf(reader.getString()),
                            reader.getVarint(),
                            reader.getVarint(),
                            reader.getBoolean(),
                            reader.getVarint()));
                }
            }
        });
        return jobs;
    }
}
