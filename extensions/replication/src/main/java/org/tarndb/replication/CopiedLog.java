package org.tarndb.replication;

import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * The end of the log of a node whose files were copied. The node may not take part in Raft yet, and a server without a
 * group can only list its groups. That list therefore has the cluster, followed by the term and index as a second ID.
 *
 * @param term the term of the last entry, or -1 if the files are also damaged
 */
record CopiedLog(UUID cluster, long term, long index) implements ServerInterceptor {
    /** Returns the log that a peer's list of groups describes, or null if the peer is empty or runs a Raft server. */
    static @Nullable CopiedLog parse(List<UUID> groups) {
        return groups.size() < 2
                ? null
                : new CopiedLog(
                        groups.get(0),
                        groups.get(1).getMostSignificantBits(),
                        groups.get(1).getLeastSignificantBits());
    }

    /** Compares the logs as an election does (Raft paper, 5.4.1). */
    int compareWith(CopiedLog other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall<Q, R> replies = new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // The reply keeps its type.
            public void sendMessage(R message) {
                super.sendMessage(
                        message instanceof GroupListReplyProto reply
                                ? (R) reply.toBuilder()
                                        .addGroupId(group(cluster))
                                        .addGroupId(group(new UUID(term, index)))
                                        .build()
                                : message);
            }
        };
        return next.startCall(replies, headers);
    }

    private static RaftGroupIdProto.Builder group(UUID id) {
        return RaftGroupIdProto.newBuilder().setId(RaftGroupId.valueOf(id).toByteString());
    }
}
