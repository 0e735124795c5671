package org.tarndb.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.replica.Replica;

/** The ways in which a node obtains the state that its log continues from. The Raft server must not be running. */
final class Bootstrap {
    /** The log index of a founder's state. */
    static final long INITIAL_INDEX = 1;

    private final NodeContext context;
    private final NodeConfig config;
    private final Replica replica;

    /** A reachable node that belongs to a cluster. */
    private record Contact(Member member, UUID cluster, Report report) {}

    /** The answers of the configured peers. Peers without a cluster are in neither list. */
    private record Survey(List<Contact> contacts, List<String> errors) {}

    Bootstrap(NodeContext context) {
        this.context = context;
        this.config = context.config();
        this.replica = context.replica();
    }

    /** Checks that the directory and the options fit the peers that can be reached now. Changes nothing. */
    void validate() {
        LogPosition position = replica.position();
        if (position != null) {
            Member owner = new LogDirectory(config, position.clusterId()).read().self();
            if (!owner.equals(config.self)) {
                throw mismatch("database belongs to " + owner + ", not " + config.self);
            }
        } else if (replica.csn() > 0 && !isFounder()) {
            throw mismatch("only the first node in peers can start a cluster from an existing database");
        }
        if (config.options.lostCluster().isEmpty()) {
            List<Contact> contacts = survey().contacts;
            // If this node's cluster has a leader, a mismatch means that the peer is misconfigured.
            if (position == null
                    || contacts.stream()
                            .noneMatch(contact ->
                                    contact.report.isLeader() && contact.cluster.equals(position.clusterId()))) {
                contacts.forEach(this::validate);
            }
        }
    }

    private void validate(Contact contact) {
        LogPosition position = replica.position();
        // Without a leader, it may be the peer that is in the wrong cluster.
        if (position == null
                ? replica.csn() > 0
                : !position.clusterId().equals(contact.cluster) && contact.report.isLeader()) {
            throw mismatch("database does not belong to cluster " + contact.cluster + " of " + contact.member);
        }
        for (Member member : contact.report.members()) {
            if (position == null
                    && contact.report.isLeader()
                    && member.name().equals(config.self.name())
                    && !member.equals(config.self)) {
                throw mismatch("duplicate node name: the cluster already has " + member)
                        .withHint("Choose another name, or remove that node first.");
            }
        }
    }

    private static TarnException mismatch(String message) {
        return new TarnException(ErrorCode.CLUSTER_MISMATCH, message)
                .withHint(
                        "Check the directory and the node and peers properties. A new node needs an empty directory.");
    }

    private boolean isFounder() {
        return config.peers.get(0).equals(config.self);
    }

    private Survey survey() {
        Survey survey = new Survey(new ArrayList<>(), new ArrayList<>());
        List<Member> queue = new ArrayList<>(config.peers);
        for (int i = 0; i < queue.size(); i++) {
            Member peer = queue.get(i);
            try {
                UUID cluster = peer.name().equals(config.self.name())
                        ? null
                        : context.client().clusterOf(peer);
                if (cluster != null) {
                    Report report = context.client().report(peer, cluster);
                    survey.contacts.add(new Contact(peer, cluster, report));
                    queue.addAll(report.members().stream()
                            .filter(member -> !queue.contains(member))
                            .toList());
                }
            } catch (IOException e) {
                survey.errors.add("could not reach " + peer + ": " + Calls.describe(e));
            }
        }
        return survey;
    }

    /**
     * Joins the cluster of the peers, or founds one if all peers confirm that none exists.
     *
     * @throws IOException if neither is possible yet
     */
    void joinOrFound() throws IOException {
        Survey survey = survey();
        survey.contacts.forEach(this::validate);
        // An unreachable peer may hold commits that this node acknowledged before it lost its disk.
        boolean initial =
                survey.errors.isEmpty() && survey.contacts.stream().allMatch(contact -> contact.report.initial());
        for (Contact contact : survey.contacts) {
            if (initial || contact.report.isLeader()) {
                copyFrom(contact.member, contact.cluster);
                return;
            }
        }
        if (!survey.errors.isEmpty()) {
            throw new IOException(String.join("; ", survey.errors));
        }
        if (!survey.contacts.isEmpty() || !isFounder()) {
            throw new IOException("waiting for a leader");
        }
        found(config.peers);
    }

    private void found(List<Member> members) {
        UUID cluster = UUID.randomUUID();
        new LogDirectory(config, cluster).write(new LogDirectory.Membership(config.self, members, INITIAL_INDEX));
        replica.found(cluster, INITIAL_INDEX);
    }

    /** Replaces the replica's state with that of another node. */
    void copyFrom(Member source, UUID cluster) throws IOException {
        List<Member> members = Member.parse(context.client()
                .call(source, cluster, PeerService.Request.BEGIN_TRANSFER)
                .getString());
        replica.install(
                () -> nextChunk(source, cluster),
                position -> new LogDirectory(config, cluster)
                        .write(new LogDirectory.Membership(config.self, members, position.index())));
    }

    private byte[] nextChunk(Member source, UUID cluster) {
        context.closing().throwIfCancelled();
        try {
            return context.client()
                    .call(source, cluster, PeerService.Request.NEXT_CHUNK)
                    .getBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Recovers from the loss of the majority if {@code recover_cluster} names this node's cluster. The node applies its
     * whole log and becomes the only member of a new cluster.
     */
    void recoverIfRequested() {
        String lost = config.options.lostCluster();
        LogPosition position = replica.position();
        if (position != null && position.clusterId().toString().equals(lost)) {
            if (survey().contacts.stream().anyMatch(contact -> contact.report.isLeader())) {
                throw mismatch("cannot recover cluster " + lost + " because a peer is the leader");
            }
            LogDirectory directory = new LogDirectory(config, position.clusterId());
            directory.reconcile(replica);
            // Any entry may have been committed and acknowledged without this node knowing.
            directory.forEachEntry(entry -> ReplicaStateMachine.apply(replica, entry));
            found(List.of(config.self));
        } else if (!lost.isEmpty()
                && !(lost.matches("[0-9a-f-]{36}") && Files.isDirectory(config.directory.resolve(lost)))) {
            throw mismatch("database has never belonged to cluster " + lost)
                    .withHint(position == null ? null : "Its cluster is " + position.clusterId() + ".");
        }
    }
}
