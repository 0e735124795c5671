package org.tarndb.replication;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.IOUtils;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.cluster.NodeStatus;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.replica.Proposal;
import org.tarndb.txn.replica.Replica;

/** One run of a Raft server: its leadership, appends and read lease. Thread-safe. */
final class RaftNode implements AutoCloseable {
    /**
     * How long a new leader waits before it serves. A leader whose term a majority has confirmed within this time therefore
     * knows all commits (C. Gray and D. Cheriton, "Leases", SOSP 1989). It must be equal on all nodes.
     */
    private static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** The part of the lease that readers use, which allows for clocks that run at different rates. */
    private static final long USABLE_LEASE_NANOS = LEASE_NANOS * 9 / 10;

    private static final int MAX_STALLED_TICKS = 100;
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int ANNOUNCE_WAIT_MILLIS = 30;

    private final NodeContext context;
    private final Replica replica;
    private final Member self;
    private final List<Member> initialMembers;
    private final RaftGroupId group;
    private final ClientId clientId = ClientId.randomId();
    private final Conditions conditions = new Conditions();
    private final AtomicLong announcedIndex = new AtomicLong();
    private final Queue<String> invited = new ConcurrentLinkedQueue<>();
    private final LogDirectory directory;
    private final Watermark watermark;
    private final PeerMonitor peers;
    private final PeerService service;
    private final ReplicaStateMachine machine;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final DiskMonitor disk;
    private final AppendMonitor appends;

    /** The index of the checkpoint before the latest. Later entries are kept for followers that lag. */
    private long previousCheckpointIndex;

    /** The end of the log at the latest tick. Reading the log itself could block the monitoring view on a hung disk. */
    private volatile TermIndex lastEntry;

    private long purgedIndex;
    private CompletableFuture<Void> roleUpdate = CompletableFuture.completedFuture(null);

    private long observedIndex;
    private int stalledTicks;
    private int leaderlessTicks;

    RaftNode(NodeContext context, LogPosition checkpointed, LogDirectory directory, List<Member> members) {
        this.context = context;
        this.replica = context.replica();
        this.self = context.config().self;
        this.group = RaftGroupId.valueOf(checkpointed.clusterId());
        this.peers = new PeerMonitor(
                context.client(), group.getUuid(), context.executor(), Clock.system(), conditions::check);
        this.service = new PeerService(this, replica);
        this.directory = directory;
        this.watermark = new Watermark(directory);
        this.machine = new ReplicaStateMachine(context, checkpointed, directory, watermark, service, conditions::check);
        this.initialMembers = members;
        // A node that is not a member yet must start without a configuration.
        List<RaftPeer> voters =
                isAmong(members) ? members.stream().map(Member::toPeer).toList() : List.of();
        this.server =
                context.config().startServer(directory.path(), RaftGroup.valueOf(group, voters), machine, watermark);
        try {
            this.division = server.getDivision(group);
        } catch (IOException e) {
            IOUtils.cleanup(null, server);
            throw new UncheckedIOException(e);
        }
        this.disk = new DiskMonitor(context, division.getRaftLog(), watermark);
        this.appends = new AppendMonitor(context, server.getServerRpc());
        this.lastEntry = machine.getLatestSnapshot().getTermIndex();
    }

    /** Does the periodic work. Called by one thread. */
    void tick(LogPosition checkpointed) {
        lastEntry = Objects.requireNonNullElse(
                division.getRaftLog().getLastEntryTermIndex(),
                machine.getLatestSnapshot().getTermIndex());
        peers.poll(others());
        service.endTransfers(peers, checkpointed.index());
        truncate(checkpointed);
        machine.tick();
        appends.tick(
                division.getInfo().isLeader()
                        ? others().stream().map(peers::status).toList()
                        : List.of(),
                lastIndex());
        disk.tick(division.getInfo().isLeader(), !roleUpdate.isDone());
        boolean yielding = !disk.problem().isEmpty() && successor().isPresent();
        if (roleUpdate.isDone()) {
            roleUpdate.join(); // Throws the error of a failed update.
            // The update needs the commit latch, whose holder may be waiting for a hung disk.
            roleUpdate = CompletableFuture.runAsync(() -> updateRole(yielding), context.executor());
        }
        if (yielding) {
            resign();
        }
    }

    /** Ends any leadership without writing to the disk. A failed attempt is not reported. */
    private void resign() {
        try {
            handOver(context.closing());
        } catch (IOException handOverFailed) {
            try {
                transferLeadership(null, context.closing());
            } catch (IOException e) {
                // The node has lost the leadership already, or the caller tries again.
            }
        }
    }

    private void updateRole(boolean yielding) {
        ReplicaStateMachine.Victory victory = machine.victory();
        DivisionInfo info = division.getInfo();
        if (victory != null
                && !yielding
                && replica.leaderTerm() < 0
                && System.nanoTime() - victory.nanos() >= LEASE_NANOS
                && info.isLeader()
                && info.getCurrentTerm() == victory.term()) {
            replica.promote(victory.term());
        }
        replica.setLeader(describeLeader());
    }

    private @Nullable String describeLeader() {
        Member leader = leader();
        if (leader == null || leader.equals(self)) {
            return null;
        }
        String address = peers.status(leader).clientAddress();
        return "node \"" + leader.name() + "\" at " + (address.isEmpty() ? leader.address() : address);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed purge is reported as a log failure.
    private void truncate(LogPosition checkpointed) {
        long previous = machine.getLatestSnapshot().getIndex();
        if (previous < checkpointed.index()
                && checkpointed.index() <= machine.getLastAppliedTermIndex().getIndex()) {
            machine.setCheckpoint(checkpointed);
            previousCheckpointIndex = previous;
        }
        long appliedByAll =
                statuses().stream().mapToLong(NodeStatus::appliedIndex).min().orElseThrow();
        // The entry before a follower's next one is still needed to match the logs.
        long index = Math.max(
                previousCheckpointIndex, Math.min(machine.getLatestSnapshot().getIndex(), appliedByAll - 1));
        if (index > purgedIndex && !service.hasTransfers()) {
            division.getRaftLog().purge(index);
            purgedIndex = index;
        }
    }

    /** Returns why the server must be restarted, or null if it is healthy. */
    @Nullable
    String failure() {
        Throwable cause = machine.logFailure();
        if (cause != null) {
            return "could not write the log: " + Calls.describe(cause);
        }
        if (division.getInfo().isAlive()) {
            return null;
        }
        return problem().isEmpty() ? "the node was removed from the cluster, or its log failed" : problem();
    }

    private String problem() {
        TarnException damage = replica.damage();
        // Corruption is reported without waiting for a tick, so that no peer chooses this node as its source.
        return damage != null && damage.code() == ErrorCode.FILE_CORRUPTED ? damage.primaryMessage() : disk.problem();
    }

    /**
     * Returns whether this node must copy the database. Ratis does not always say so: it stalls if the leader has
     * purged exactly the entries that this node's checkpoint covers. Called once per tick.
     */
    boolean isBehind() {
        Member leader = leader();
        long last = lastIndex();
        if (leader == null
                || !isAmong(members())
                || last != observedIndex
                || peers.status(leader).appliedIndex() <= last) {
            observedIndex = last;
            stalledTicks = 0;
        }
        return machine.isBehind() || ++stalledTicks > MAX_STALLED_TICKS;
    }

    /**
     * Returns whether this node was the only member, and has had no leader since the failed addition of a second one.
     * Ratis lets that node vote only once it has the final configuration. Called once per tick.
     */
    boolean isBlockedByAddition() {
        leaderlessTicks = leader() == null ? leaderlessTicks + 1 : 0;
        return leaderlessTicks > 3 * context.config().ticksPerElectionTimeout()
                && others().size() == 1
                && appliedMembers().equals(List.of(self));
    }

    /** Returns whether this node has a damaged run, and another node leads and reports no error. */
    boolean isRepairable() {
        return disk.isDamaged()
                && others().stream()
                        .filter(member -> member.equals(leader()))
                        .map(peers::status)
                        .anyMatch(node -> node.role() == NodeStatus.Role.LEADER
                                && node.error().isEmpty());
    }

    /** Lets a node that is being added copy the database, until the result is closed. */
    Closeable invite(Member node) {
        invited.add(node.name());
        return () -> invited.remove(node.name());
    }

    boolean isMemberOrInvited(String name) {
        return invited.contains(name)
                || members().stream().anyMatch(member -> member.name().equals(name));
    }

    boolean isTransferringTo(Member node) {
        return service.isTransferringTo(node.name());
    }

    @Nullable
    Member leader() {
        RaftPeerId id = division.getInfo().getLeaderId();
        return members().stream()
                .filter(member -> member.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    List<Member> members() {
        Collection<RaftPeer> known = division.getRaftConf().getAllPeers();
        return known.isEmpty() ? initialMembers : Member.of(known);
    }

    private boolean isAmong(List<Member> members) {
        return members.stream().anyMatch(member -> member.name().equals(self.name()));
    }

    private List<Member> others() {
        return members().stream()
                .filter(member -> !member.name().equals(self.name()))
                .toList();
    }

    List<NodeStatus> statuses() {
        return Stream.concat(Stream.of(status()), others().stream().map(peers::status))
                .toList();
    }

    Map<String, byte[]> progress() {
        return peers.progress();
    }

    private NodeStatus status() {
        TermIndex last = lastEntry;
        return context.status(role(), division.getInfo().getCurrentTerm(), last.getTerm(), last.getIndex(), problem());
    }

    private NodeStatus.Role role() {
        if (replica.leaderTerm() >= 0) {
            return NodeStatus.Role.LEADER;
        }
        // A removed node does not always receive the entry that removes it.
        if (!isAmong(members()) || peers.leaderExcludes(self)) {
            return NodeStatus.Role.JOINING;
        }
        return division.getInfo().isFollower() ? NodeStatus.Role.FOLLOWER : NodeStatus.Role.CANDIDATE;
    }

    Report report() {
        return new Report(status(), members(), isInitial(), context.progress().get());
    }

    private boolean isInitial() {
        return lastIndex() == Bootstrap.INITIAL_INDEX;
    }

    private long lastIndex() {
        return division.getRaftLog().getNextIndex() - 1;
    }

    /** Appends an entry and waits until it is applied. After an exception, the entry may or may not be in the log. */
    void append(Proposal proposal) throws IOException {
        await(
                submit(RaftClientRequest.writeRequestType(), new ReplicaStateMachine.ProposalMessage(proposal)),
                context.closing());
    }

    private CompletableFuture<RaftClientReply> submit(RaftClientRequest.Type type, Message message) throws IOException {
        return server.submitClientRequestAsync(RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(self.id())
                .setGroupId(group)
                .setCallId(CallId.getAndIncrement())
                .setType(type)
                .setMessage(message)
                .build());
    }

    /** Sends a new commit index to the followers before the next heartbeat is due, as a side effect of a Ratis read. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void announceCommit(long index) {
        try {
            // Ratis announces each index only once, and not to a follower whose append is still in flight.
            for (int waited = 0; waited < ANNOUNCE_WAIT_MILLIS && !isOnReachableFollowers(index); waited++) {
                Calls.pause(1, context.closing());
            }
            submit(RaftClientRequest.readRequestType(), Message.EMPTY);
        } catch (IOException | RuntimeException e) {
            // The node is stopping. The next leader's heartbeat has the same effect.
        }
    }

    private boolean isOnReachableFollowers(long index) {
        long[] matched = division.getInfo().getFollowerMatchIndices();
        return matched == null
                || Arrays.stream(matched).filter(match -> match >= index).count()
                        >= others().stream()
                                .filter(peer -> peers.status(peer).role() == NodeStatus.Role.FOLLOWER)
                                .count();
    }

    /** Returns the read index for a follower, and helps the follower to reach it. */
    CompletableFuture<Long> followerReadIndex() {
        return leaderReadIndex().thenApply(index -> {
            if (announcedIndex.getAndAccumulate(index, Math::max) < index) {
                context.executor().execute(() -> announceCommit(index));
            }
            return index;
        });
    }

    /** Returns a future that completes when the replica has every entry committed so far (Raft dissertation, 6.4). */
    CompletableFuture<Boolean> whenCurrent() {
        CompletableFuture<Long> index = replica.leaderTerm() >= 0
                ? leaderReadIndex()
                : CompletableFuture.supplyAsync(this::fetchReadIndex, context.executor());
        return index.thenCompose(target -> conditions.when(() -> replica.appliedIndex() >= target));
    }

    private long fetchReadIndex() {
        try {
            if (disk.isDamaged()) {
                throw new IOException(problem());
            }
            Member leader = leader();
            if (leader == null) {
                throw new IOException("no leader is known");
            }
            return context.client()
                    .call(leader, group.getUuid(), PeerService.Request.READ_INDEX)
                    .getLong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the commit index, once it is certain that no other leader had served before this call. */
    CompletableFuture<Long> leaderReadIndex() {
        long term = replica.leaderTerm();
        if (term < 0) {
            return CompletableFuture.failedFuture(new IOException(self + " is not the leader"));
        }
        long since = System.nanoTime() - USABLE_LEASE_NANOS;
        long index = division.getRaftLog().getLastCommittedIndex();
        return conditions.when(() -> isConfirmed(term, since)).thenApply(confirmed -> index);
    }

    private boolean isConfirmed(long term, long sinceNanos) {
        RaftConfiguration configuration = division.getRaftConf();
        return isConfirmed(configuration.getCurrentPeers(), term, sinceNanos)
                && isConfirmed(configuration.getPreviousPeers(), term, sinceNanos)
                && replica.leaderTerm() == term;
    }

    private boolean isConfirmed(Collection<RaftPeer> voters, long term, long sinceNanos) {
        int count = 0;
        for (RaftPeer voter : voters) {
            String name = voter.getId().toString();
            if (name.equals(self.name()) || peers.termSince(name, sinceNanos) == term) {
                count++;
            }
        }
        return voters.isEmpty() || count > voters.size() / 2;
    }

    /**
     * Waits until the replica's state can replace the log of another node. It must include the required index or,
     * failing that, every entry that a current leader can count the node for.
     */
    void awaitCopyable(long requiredIndex, long timeoutNanos) throws IOException {
        if (!isInitial() && positionIndex() < requiredIndex) {
            long term = replica.leaderTerm();
            if (term < 0) {
                throw new IOException(self + " is not the leader");
            }
            // The lease is not enough, because it may rest on a report that the receiver has forgotten.
            long since = System.nanoTime();
            long last = lastIndex();
            Calls.await(
                    conditions.when(() -> isConfirmed(term, since) && positionIndex() >= last),
                    timeoutNanos,
                    context.closing());
        }
    }

    /** Returns the term of an entry that this node has applied and still has in its log, or -1. */
    long appliedTermAt(long index) {
        TermIndex entry = index <= positionIndex() ? division.getRaftLog().getTermIndex(index) : null;
        return entry == null ? -1 : entry.getTerm();
    }

    private long positionIndex() {
        return Objects.requireNonNull(replica.position()).index();
    }

    /** Returns the members of the last applied configuration. */
    List<Member> appliedMembers() {
        return directory.readMembership().members();
    }

    void changeMembers(List<Member> from, List<Member> to, Cancellation cancellation) throws IOException {
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(from.stream().map(Member::toPeer).toList())
                .setServersInNewConf(to.stream().map(Member::toPeer).toList())
                .build();
        await(
                server.setConfigurationAsync(
                        new SetConfigurationRequest(clientId, self.id(), group, CallId.getAndIncrement(), arguments)),
                cancellation);
    }

    /** Makes another node the leader. Without a successor, this node only steps down. */
    void transferLeadership(@Nullable String successor, Cancellation cancellation) throws IOException {
        long timeoutMillis = 3 * context.config().options.electionTimeout().toMillis();
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                clientId,
                self.id(),
                group,
                CallId.getAndIncrement(),
                successor == null ? null : RaftPeerId.valueOf(successor),
                timeoutMillis);
        await(
                server.transferLeadershipAsync(request).copy().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS),
                cancellation);
    }

    /** Returns the most advanced follower that reports no error. */
    private Optional<NodeStatus> successor() {
        return others().stream()
                .map(peers::status)
                .filter(node ->
                        node.role() == NodeStatus.Role.FOLLOWER && node.error().isEmpty())
                .max(Comparator.comparingLong(NodeStatus::appliedIndex));
    }

    /** Passes any leadership to a follower, which saves the cluster an election timeout. */
    void handOver(Cancellation cancellation) throws IOException {
        Optional<NodeStatus> successor = successor();
        if (division.getInfo().isLeader() && successor.isPresent()) {
            String name = successor.get().name();
            // The last report may predate the successor's own shutdown.
            context.client().report(Member.find(members(), name), group.getUuid());
            transferLeadership(name, cancellation);
        }
    }

    private static void await(CompletableFuture<RaftClientReply> reply, Cancellation cancellation) throws IOException {
        try {
            Calls.requireSuccess(Calls.await(reply, Long.MAX_VALUE, cancellation));
        } catch (TarnException e) {
            throw e.asUnknownOutcome("change to the cluster may still take effect");
        }
    }

    @Override
    public void close() {
        machine.stepDown();
        replica.setLeader(null);
        closeServer();
        watermark.close();
        service.close();
        if (replica.damage() != null && !others().isEmpty()) {
            directory.setDamageMarker(true);
        }
    }

    /**
     * Works around a deadlock in Ratis 3.3: closing the log joins the cache eviction thread while holding a lock that this
     * thread may be waiting for. An interrupt ends the join, and is safe once no entry is being applied.
     */
    private void closeServer() {
        Signal closed = new Signal();
        Thread closer = new Thread(
                () -> {
                    try {
                        IOUtils.cleanup(null, division);
                    } finally {
                        closed.set();
                    }
                },
                "tarn-replication-shutdown");
        closer.start();
        Waits waits = Waits.parking(Clock.system());
        boolean idle = false;
        while (!waits.awaitUninterruptibly(closed, Clock.system().deadlineAfter(CLOSE_NANOS))) {
            if (idle) {
                closer.interrupt();
            }
            idle = machine.isClosed();
        }
        IOUtils.cleanup(null, server);
    }
}
