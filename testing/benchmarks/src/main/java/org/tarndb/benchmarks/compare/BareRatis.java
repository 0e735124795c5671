package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.tarndb.cli.cluster.LocalCluster;

/** Three Ratis servers in this JVM with an empty state machine, and with the settings of Tarn that shorten an append. */
final class BareRatis implements AutoCloseable {
    private static final Message ENTRY = Message.valueOf("x".repeat(80));

    private final RaftGroup group = RaftGroup.valueOf(
            RaftGroupId.randomId(),
            Stream.of("a", "b", "c")
                    .map(name -> RaftPeer.newBuilder()
                            .setId(name)
                            .setAddress("127.0.0.1:" + LocalCluster.freePort())
                            .build())
                    .toList());
    private final ClientId client = ClientId.randomId();
    private final List<RaftServer.Division> nodes = new ArrayList<>();
    private long calls;

    BareRatis(Path directory) throws IOException {
        for (RaftPeer peer : group.getPeers()) {
            RaftProperties properties = new RaftProperties();
            GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
            GrpcConfigKeys.Server.setPort(
                    properties, URI.create("//" + peer.getAddress()).getPort());
            RaftServerConfigKeys.setStorageDir(
                    properties,
                    List.of(directory.resolve(peer.getId().toString()).toFile()));
            RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
            RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(3));
            RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
            RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
            RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
            RaftServer server = RaftServer.newBuilder()
                    .setServerId(peer.getId())
                    .setGroup(group)
                    .setStateMachine(new BaseStateMachine())
                    .setProperties(properties)
                    .build();
            server.start();
            nodes.add(server.getDivision(group.getGroupId()));
        }
    }

    Optional<RaftServer.Division> leader() {
        return nodes.stream().filter(node -> node.getInfo().isLeaderReady()).findFirst();
    }

    /** Submits an entry directly to the leader, and waits until it is applied. */
    void append() throws IOException {
        RaftServer leader = leader().orElseThrow(() -> new IOException("Ratis has lost its leader"))
                .getRaftServer();
        RaftClientReply reply = leader.submitClientRequest(RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(leader.getId())
                .setGroupId(group.getGroupId())
                .setCallId(++calls)
                .setType(RaftClientRequest.writeRequestType())
                .setMessage(ENTRY)
                .build());
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
    }

    @Override
    public void close() throws IOException {
        for (RaftServer.Division node : nodes) {
            node.getRaftServer().close();
        }
    }
}
