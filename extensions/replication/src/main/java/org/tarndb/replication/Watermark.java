package org.tarndb.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The hooks that make a running server's term and last index durable before another node can rely on them. After a
 * failed write, all later ones fail too. Thread-safe.
 */
final class Watermark implements StateMachine.DataApi, ServerInterceptor, AutoCloseable {
    /**
     * The content of the watermark file.
     *
     * @param term the highest term in which the node has voted or recognized a leader
     * @param index the last log entry that the node may have acknowledged
     */
    record Value(long term, long index) {}

    private final LogDirectory directory;

    /** The durable value. Written under the monitor. */
    private volatile Value value;

    /** The first removed index of each truncation that is queued behind earlier appends. */
    @GuardedBy("this")
    private final Queue<Long> truncations = new ArrayDeque<>();

    /** The open segment, if its name is known to be durable. Confined to the thread that writes the log. */
    private @Nullable Path syncedSegment;

    private volatile @Nullable TarnException failure;

    /**
     * Serializes appends. Ratis checks the term and changes the log in separate steps, so a new leader's append could
     * otherwise run between them.
     */
    private final Object appendLock = new Object();

    Watermark(LogDirectory directory) {
        this.directory = directory;
        this.value = directory.readWatermark();
    }

    @Nullable
    TarnException failure() {
        return failure;
    }

    synchronized void raiseTerm(long term) {
        if (term > value.term) {
            write(new Value(term, value.index));
        }
    }

    /** Writes the current value again, to test the disk. */
    synchronized void rewrite() {
        write(value);
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        return afterLogOperation(() -> {
            if (syncedSegment == null || !directory.exists(syncedSegment)) {
                syncedSegment = directory.syncSegmentNames();
            }
            synchronized (this) {
                write(new Value(value.term, truncations.stream().reduce(index + 1, Math::min) - 1));
            }
        });
    }

    @Override
    public synchronized CompletableFuture<Void> truncate(long firstIndex) {
        truncations.add(firstIndex);
        write(new Value(value.term, Math.min(value.index, firstIndex - 1)));
        return afterLogOperation(() -> {
            syncedSegment = directory.syncSegmentNames();
            synchronized (this) {
                truncations.remove();
            }
        });
    }

    /**
     * Returns a future whose {@code get} runs an action. Ratis has no callback between a log operation and its
     * acknowledgment, but that is when its writer thread waits for the future of the operation's hook.
     */
    private CompletableFuture<Void> afterLogOperation(Runnable action) {
        return new CompletableFuture<>() {
            @Override
            public Void get() throws InterruptedException, ExecutionException {
                try {
                    action.run();
                    complete(null);
                } catch (TarnException e) {
                    failure = e;
                    completeExceptionally(e);
                }
                return super.get();
            }
        };
    }

    /** Delays a vote until its term is durable, and makes each acknowledgment agree with the watermark. */
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        AtomicReference<AppendEntriesRequestProto> heartbeat =
                new AtomicReference<>(AppendEntriesRequestProto.getDefaultInstance());
        ServerCall<Q, R> replies = new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // The reply keeps its type.
            public void sendMessage(R message) {
                if (message instanceof RequestVoteReplyProto vote
                        && vote.getServerReply().getSuccess()) {
                    raiseTerm(vote.getTerm());
                }
                super.sendMessage(
                        message instanceof AppendEntriesReplyProto reply
                                ? (R) verify(withMatchIndex(reply, Objects.requireNonNull(heartbeat.get())))
                                : message);
            }
        };
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(next.startCall(replies, headers)) {
            @Override
            public void onMessage(Q message) {
                if (!(message instanceof AppendEntriesRequestProto request)) {
                    super.onMessage(message);
                } else if (request.getEntriesCount() == 0) {
                    heartbeat.set(request);
                    super.onMessage(message);
                } else {
                    synchronized (appendLock) {
                        super.onMessage(message);
                    }
                }
            }
        };
    }

    /**
     * Makes the reply to a heartbeat acknowledge the durable entries that match the leader's log (Raft paper, 5.3).
     * Ratis acknowledges only appends, so a lost reply would leave the last entry uncommitted forever.
     */
    private AppendEntriesReplyProto withMatchIndex(AppendEntriesReplyProto reply, AppendEntriesRequestProto heartbeat) {
        if (reply.getResult() != AppendResult.SUCCESS
                || !heartbeat.hasPreviousLog()
                || reply.getServerReply().getCallId()
                        != heartbeat.getServerRequest().getCallId()) {
            return reply;
        }
        return reply.toBuilder()
                .setMatchIndex(Math.min(heartbeat.getPreviousLog().getIndex(), value.index))
                .build();
    }

    /**
     * Replaces a premature acknowledgment with a request to send the entries again. Ratis acknowledges a repeated entry
     * without waiting for its sync, and does not check whether the node has voted in a later term during the append.
     */
    private AppendEntriesReplyProto verify(AppendEntriesReplyProto reply) {
        Value durable = value;
        if (reply.getResult() != AppendResult.SUCCESS
                || (reply.getMatchIndex() <= durable.index && reply.getTerm() >= durable.term)) {
            return reply;
        }
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                .setResult(AppendResult.INCONSISTENCY)
                .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                .setNextIndex(Math.min(reply.getNextIndex(), durable.index + 1))
                .build();
    }

    @GuardedBy("this")
    private void write(Value next) {
        TarnException earlier = failure;
        if (earlier != null) {
            throw earlier.wrap(earlier.code(), earlier.primaryMessage());
        }
        try {
            directory.overwriteWatermark(next);
            value = next;
        } catch (TarnException e) {
            failure = e;
            throw e;
        }
    }

    /** Waits for a write in progress and rejects later ones, which would interfere with the next server. */
    @Override
    public synchronized void close() {
        failure = new TarnException(ErrorCode.DATABASE_CLOSED, "log is closed");
    }
}
