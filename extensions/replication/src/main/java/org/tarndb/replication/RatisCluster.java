package org.tarndb.replication;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.cluster.NodeStatus;

/** The status and administration of a cluster. */
record RatisCluster(RatisLog log, NodeContext context) implements Cluster {
    /** The time that a new node has to start its JVM and contact the leader. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(30);

    @Override
    public @Nullable UUID id() {
        return log.id();
    }

    @Override
    public List<NodeStatus> nodes() {
        return log.nodes();
    }

    @Override
    public void add(String name, String address, Cancellation cancellation) {
        Member member = new Member(name, address);
        context.config().requireSecure(address);
        administer("add " + member, leader -> {
            List<Member> members = leader.members();
            member.requireDistinct(members);
            try (Closeable invitation = leader.invite(member)) {
                awaitJoined(leader, member, cancellation);
                // Ratis lets a new node vote only once it has received the change, so no election may depend on that
                // node.
                if (members.size() > 1 && countReachable(members) <= (members.size() + 1) / 2) {
                    throw new IOException("too few members are reachable; start or remove the unreachable ones first");
                }
                leader.changeMembers(
                        members,
                        Stream.concat(members.stream(), Stream.of(member)).toList(),
                        cancellation);
            }
        });
    }

    /** Asks the members directly, because the periodic polls may not have reached a new one yet. */
    private int countReachable(List<Member> members) {
        int count = 0;
        for (Member member : members) {
            try {
                if (!member.equals(context.config().self)) {
                    context.client().report(member, Objects.requireNonNull(id()));
                }
                count++;
            } catch (IOException e) {
                // The member is unreachable.
            }
        }
        return count;
    }

    /** Waits until a node has started and copied the database. The copy has no time limit. */
    private void awaitJoined(RaftNode leader, Member member, Cancellation cancellation) throws IOException {
        long deadline = System.nanoTime() + START_NANOS;
        while (true) {
            context.replica().requireLeader();
            try {
                context.client().requireJoined(member, Objects.requireNonNull(id()));
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline >= 0 && !leader.isTransferringTo(member)) {
                    throw e;
                }
                Calls.pause(RatisLog.TICK_MILLIS, cancellation);
            }
        }
    }

    @Override
    public void remove(String name, Cancellation cancellation) {
        administer("remove node \"" + name + "\"", leader -> {
            List<Member> members = leader.members();
            Member removed = Member.find(members, name);
            if (removed.equals(context.config().self)) {
                throw new IOException("it is the leader; transfer the leadership first");
            }
            List<Member> remaining =
                    members.stream().filter(member -> !member.equals(removed)).toList();
            if (countReachable(remaining) <= remaining.size() / 2) {
                throw new IOException("the remaining nodes would have no quorum");
            }
            leader.changeMembers(members, remaining, cancellation);
        });
    }

    @Override
    public void transferLeadership(String name, Cancellation cancellation) {
        administer("transfer the leadership to node \"" + name + "\"", leader -> {
            context.client().report(Member.find(leader.members(), name), Objects.requireNonNull(id()));
            leader.transferLeadership(name, cancellation);
        });
    }

    @FunctionalInterface
    private interface Operation {
        void run(RaftNode leader) throws IOException;
    }

    private void administer(String description, Operation operation) {
        context.replica().requireLeader();
        try {
            operation.run(log.running());
        } catch (IOException e) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE, "could not " + description + ": " + Calls.describe(e), e)
                    .withHint("Check information_schema.tarn_cluster.");
        }
    }
}
