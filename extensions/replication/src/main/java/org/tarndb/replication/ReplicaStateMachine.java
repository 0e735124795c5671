package org.tarndb.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.replica.Proposal;
import org.tarndb.txn.replica.Replica;

/** The adapter that passes the events of Ratis to a replica. */
final class ReplicaStateMachine extends BaseStateMachine {
    /** A write request that carries its proposal to {@link #preAppendTransaction}. */
    record ProposalMessage(Proposal proposal) implements Message {
        @Override
        public ByteString getContent() {
            return UnsafeByteOperations.unsafeWrap(proposal.bytes());
        }
    }

    /** A term that this node has won, and the time at which its first entry was applied. */
    record Victory(long term, long nanos) {}

    private final Replica replica;
    private final LogDirectory directory;
    private final Watermark watermark;
    private final PeerService service;
    private final Runnable onApplied;
    private final Executor executor;

    private volatile SnapshotInfo checkpoint;
    private volatile long configurationTerm;
    private volatile @Nullable Victory victory;
    private volatile @Nullable Throwable logFailure;
    private volatile @Nullable LogCache cache;
    private volatile boolean behind;
    private volatile boolean closed;

    ReplicaStateMachine(
            NodeContext context,
            LogPosition checkpointed,
            LogDirectory directory,
            Watermark watermark,
            PeerService service,
            Runnable onApplied) {
        this.replica = context.replica();
        this.directory = directory;
        this.watermark = watermark;
        this.service = service;
        this.executor = context.executor();
        this.onApplied = onApplied;
        this.checkpoint = snapshotAt(checkpointed);
        setLastAppliedTermIndex(checkpoint.getTermIndex());
    }

    private static SnapshotInfo snapshotAt(LogPosition position) {
        // Ratis takes term 0 for an empty log, and would disregard the votes of a new cluster.
        return new FileListSnapshotInfo(List.of(), Math.max(1, position.term()), position.index());
    }

    static void apply(Replica replica, LogEntryProto entry) {
        replica.apply(
                entry.getTerm(),
                entry.getIndex(),
                entry.hasStateMachineLogEntry()
                        ? entry.getStateMachineLogEntry().getLogData().toByteArray()
                        : null);
    }

    void tick() {
        LogCache current = cache;
        if (current != null) {
            current.tick(executor);
        }
    }

    void setCheckpoint(LogPosition position) {
        checkpoint = snapshotAt(position);
    }

    @Nullable
    Victory victory() {
        return victory;
    }

    @Nullable
    Throwable logFailure() {
        return logFailure != null ? logFailure : watermark.failure();
    }

    /** Returns whether the leader no longer has the entries that this node needs. */
    boolean isBehind() {
        return behind;
    }

    /** Returns whether Ratis has stopped applying entries. */
    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
    }

    /** Ends the leadership that the last victory granted. */
    void stepDown() {
        Victory last = victory;
        if (last != null) {
            replica.stepDown(last.term);
        }
    }

    @Override
    public DataApi data() {
        return watermark;
    }

    /** Records the term and limits the cache. Ratis calls this before it sends or accepts the leader's first entry. */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        try {
            RaftServer.Division division = getServer().join().getDivision(member.getGroupId());
            if (cache == null) {
                cache = new LogCache(division);
            }
            watermark.raiseTerm(division.getInfo().getCurrentTerm());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public SnapshotInfo getLatestSnapshot() {
        return checkpoint;
    }

    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        Objects.requireNonNull(cache).trim(entry);
        return super.startTransaction(entry, role);
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws IOException {
        if (transaction.getClientRequest().getMessage() instanceof ProposalMessage message
                && message.proposal.beginAppend()) {
            return transaction;
        }
        throw new StateMachineException("entry was not proposed by the current leader", false);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        Objects.requireNonNull(cache).trim(transaction.getLogEntry());
        LogEntryProto entry = transaction.getLogEntry();
        apply(replica, entry);
        afterApply(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        replica.apply(term, index, null);
        afterApply(term, index);
    }

    private void afterApply(long term, long index) {
        updateLastAppliedTermIndex(term, index);
        onApplied.run();
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        configurationTerm = term;
        if (index > replica.appliedIndex() && configuration.getOldPeersCount() == 0) {
            List<Member> members = Member.of(ProtoUtils.toRaftPeers(configuration.getPeersList()));
            try {
                if (!members.equals(directory.readMembership().members())) {
                    directory.writeMembers(members);
                }
            } catch (TarnException e) {
                logFailure = e;
                throw e;
            }
        }
    }

    /** Records a victory. Ratis calls this right after it applies the configuration entry that begins the term. */
    @Override
    public void notifyLeaderReady() {
        victory = new Victory(configurationTerm, System.nanoTime());
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        stepDown();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        logFailure = cause;
        stepDown();
    }

    /** Never completes, because {@link RatisLog} stops this server, replaces the database and starts a new server. */
    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex firstInLog) {
        behind = true;
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        if (request.size() == 0) {
            return CompletableFuture.completedFuture(request);
        }
        return CompletableFuture.supplyAsync(
                () -> Message.valueOf(UnsafeByteOperations.unsafeWrap(
                        service.serve(request.getContent().toByteArray()))),
                executor);
    }
}
