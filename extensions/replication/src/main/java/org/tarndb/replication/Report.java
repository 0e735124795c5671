package org.tarndb.replication;

import java.util.List;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.txn.cluster.NodeStatus;

/**
 * The status that a node sends to its peers.
 *
 * @param initial whether the node has applied no entry since the cluster was founded
 * @param progress the engine's report; see {@link org.tarndb.txn.cluster.Peers#share}
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is not used.
record Report(NodeStatus status, List<Member> members, boolean initial, byte[] progress) {
    boolean isLeader() {
        return status.role() == NodeStatus.Role.LEADER;
    }

    void write(ByteWriter writer) {
        writer.putString(status.name())
                .putString(status.address())
                .putString(status.clientAddress())
                .putString(status.role().name());
        writer.putLong(status.term())
                .putLong(status.logTerm())
                .putLong(status.logIndex())
                .putLong(status.appliedIndex())
                .putLong(status.csn())
                .putString(status.error());
        writer.putString(Member.format(members)).putBoolean(initial).putBytes(progress);
    }

    static Report read(ByteReader reader) {
        NodeStatus status = new NodeStatus(
                reader.getString(),
                reader.getString(),
                reader.getString(),
                NodeStatus.Role.valueOf(reader.getString()),
                reader.getLong(),
                reader.getLong(),
                reader.getLong(),
                reader.getLong(),
                reader.getLong(),
                reader.getString());
        return new Report(status, Member.parse(reader.getString()), reader.getBoolean(), reader.getBytes());
    }
}
