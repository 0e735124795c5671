package org.tarndb.replication;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.GroupListReply;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.IOUtils;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/** The client of other nodes' {@link PeerService}. Requests block for a few seconds at most. Thread-safe. */
final class PeerClient implements AutoCloseable {
    private final NodeConfig config;
    private final ClientId id = ClientId.randomId();
    private final Map<Member, RaftClientRpc> connections = new ConcurrentHashMap<>();

    PeerClient(NodeConfig config) {
        this.config = config;
    }

    /** Returns the ID of a node's cluster, nothing if it has none yet, or the two IDs of a {@link CopiedLog}. */
    List<UUID> groupsOf(Member peer) throws IOException {
        GroupListReply reply = (GroupListReply)
                send(peer, new GroupListRequest(id, peer.id(), RaftGroupId.emptyGroupId(), CallId.getAndIncrement()));
        return reply.getGroupIds().stream().map(RaftGroupId::getUuid).toList();
    }

    Report report(Member peer, UUID cluster) throws IOException {
        Report report = Report.read(call(peer, cluster, PeerService.Request.REPORT));
        requireName(peer, report.status().name());
        return report;
    }

    /** Checks that a node has copied the cluster's database. Unlike {@link #report}, this works before it is a member. */
    void requireJoined(Member peer, UUID cluster) throws IOException {
        GroupInfoReply reply = (GroupInfoReply)
                send(peer, new GroupInfoRequest(id, peer.id(), RaftGroupId.valueOf(cluster), CallId.getAndIncrement()));
        requireName(peer, reply.getRoleInfoProto().getSelf().getId().toStringUtf8());
    }

    private static void requireName(Member peer, String actual) throws IOException {
        if (!actual.equals(peer.name())) {
            throw new IOException("the node at " + peer.address() + " is named \"" + actual + "\"");
        }
    }

    /** Sends a request and returns its reply. A peer with another protocol version counts as unreachable. */
    ByteReader call(Member peer, UUID cluster, PeerService.Request request, long... arguments) throws IOException {
        ByteWriter body = new ByteWriter()
                .putByte(PeerService.VERSION)
                .putString(request.name())
                .putString(config.self.name());
        Arrays.stream(arguments).forEach(body::putLong);
        RaftClientReply reply = send(
                peer,
                RaftClientRequest.newBuilder()
                        .setClientId(id)
                        .setServerId(peer.id())
                        .setGroupId(RaftGroupId.valueOf(cluster))
                        .setCallId(CallId.getAndIncrement())
                        .setType(RaftClientRequest.staleReadRequestType(0))
                        .setMessage(Message.valueOf(ByteString.copyFrom(body.toBytes())))
                        .build());
        ByteReader reader = new ByteReader(reply.getMessage().getContent().toByteArray(), "reply of " + peer);
        int version = reader.getByte();
        if (version != PeerService.VERSION) {
            throw new IOException("incompatible Tarn release: the peer uses protocol version " + version
                    + ", but this node uses version " + PeerService.VERSION);
        }
        if (!reader.getBoolean()) {
            throw new IOException(reader.getString());
        }
        return reader;
    }

    private RaftClientReply send(Member peer, RaftClientRequest request) throws IOException {
        RaftClientRpc connection = connections.computeIfAbsent(peer, this::connect);
        try {
            return Calls.requireSuccess(connection.sendRequest(request));
        } catch (GroupMismatchException e) {
            throw new IOException(peer + " does not belong to this cluster");
        } catch (IOException | RuntimeException e) {
            // Reconnecting avoids the exponential backoff of gRPC.
            connection.handleException(peer.id(), e, true);
            throw new IOException(e);
        }
    }

    private RaftClientRpc connect(Member peer) {
        RaftClientRpc connection =
                new GrpcFactory(config.parameters()).newRaftClientRpc(id, config.transportProperties());
        connection.addRaftPeers(peer.toPeer());
        return connection;
    }

    @Override
    public void close() {
        connections.values().forEach(connection -> IOUtils.cleanup(null, connection));
    }
}
