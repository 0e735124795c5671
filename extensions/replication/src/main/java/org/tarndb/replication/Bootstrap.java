package org.tarndb.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.replica.Replica;

/** The ways in which a node obtains the state that its log continues from. The Raft server must not be running. */
final class Bootstrap {
    /** The log index of a founder's state. */
    static final long INITIAL_INDEX = 1;

    private static final int MIN_PIECE_BYTES = 16 << 10;

    /** The time in which a piece should arrive, which leaves a margin to the request timeout. */
    private static final long PIECE_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    private final NodeContext context;
    private final NodeConfig config;
    private final Replica replica;

    /** Whether the replica's state was replaced after its latest checkpoint. */
    private boolean unsaved;

    /** Whether the files name this node as the only member, although another one leads the cluster. */
    private boolean outgrown;

    /** The size of the next piece of a copy, which follows the speed of the link. */
    private int pieceBytes;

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
            Member owner = membership().map(LogDirectory.Membership::self).orElse(config.self);
            if (!owner.equals(config.self)) {
                throw mismatch("database belongs to " + owner + ", not " + config.self);
            }
        } else if (replica.csn() > 0 && !isFounder()) {
            throw mismatch("only the first node in peers can start a cluster from an existing database");
        }
        if (config.options.lostCluster().isEmpty()) {
            List<Contact> contacts = survey().contacts;
            boolean hasLeader = position != null
                    && contacts.stream()
                            .anyMatch(contact ->
                                    contact.report.isLeader() && contact.cluster.equals(position.clusterId()));
            outgrown = hasLeader && isAlone();
            // If this node's cluster has a leader, a mismatch means that the peer is misconfigured.
            if (!hasLeader) {
                contacts.forEach(this::validate);
            }
        }
    }

    private Optional<LogDirectory.Membership> membership() {
        return Optional.ofNullable(replica.position())
                .flatMap(position ->
                        LogDirectory.ifIntact(new LogDirectory(config, position.clusterId())::readMembership));
    }

    private List<Member> members() {
        return membership().map(LogDirectory.Membership::members).orElse(config.peers);
    }

    /** Returns whether the node has no other member to copy from. */
    boolean isAlone() {
        return !outgrown && members().equals(List.of(config.self));
    }

    /**
     * Returns whether this node must start from its copied files, as after the whole cluster was moved. All members must
     * answer, and too few may run to elect a leader. The copies then start one by one, the longest log first, until just
     * a majority runs. The leader needs each of these votes, so no member has a longer log.
     */
    boolean mustKeep(CopiedLog own) {
        List<Member> members = members();
        if (own.term() < 0 || outgrown) {
            return false;
        }
        int running = 0;
        for (Member member : members) {
            List<UUID> groups;
            try {
                groups = member.equals(config.self)
                        ? List.of()
                        : context.client().groupsOf(member);
            } catch (IOException e) {
                return false;
            }
            if (groups.indexOf(own.cluster()) == 0) {
                CopiedLog other = CopiedLog.parse(groups);
                int order = other == null ? -1 : other.compareWith(own);
                if (order > 0 || (order == 0 && member.name().compareTo(config.self.name()) < 0)) {
                    return false;
                }
                running += other == null ? 1 : 0;
            }
        }
        return running <= members.size() / 2;
    }

    private void validate(Contact contact) {
        LogPosition position = replica.position();
        // Without a leader, it may be the peer that is in the wrong cluster.
        if ((position == null && replica.csn() > 0) || (isForeign(contact) && contact.report.isLeader())) {
            throw mismatch("database does not belong to cluster " + contact.cluster + " of " + contact.member)
                    .withHint("Check the directory and the peers property. If this node has recovered the cluster, stop"
                            + " the old nodes. Otherwise, it can join only with an empty directory.");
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

    /** Returns whether this node has belonged to a cluster, and a peer belongs to another one. */
    private boolean isForeign(Contact contact) {
        LogPosition position = replica.position();
        return position != null
                ? !position.clusterId().equals(contact.cluster)
                : !LogDirectory.used(config).isEmpty() && !new LogDirectory(config, contact.cluster).isUsed();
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
        membership()
                .ifPresent(stored -> queue.addAll(stored.members().stream()
                        .filter(member -> !queue.contains(member))
                        .toList()));
        for (int i = 0; i < queue.size(); i++) {
            Member peer = queue.get(i);
            try {
                List<UUID> groups = peer.name().equals(config.self.name())
                        ? List.of()
                        : context.client().groupsOf(peer);
                if (CopiedLog.parse(groups) != null) {
                    survey.errors.add(peer + " has restored or copied files");
                } else if (!groups.isEmpty()) {
                    UUID cluster = groups.get(0);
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
     * Copies the database from a node that has everything that this node may have acknowledged. An empty node founds a
     * cluster instead if all peers confirm that none exists.
     *
     * @param logIntact whether only the database is damaged
     * @throws IOException if neither is possible yet
     */
    void acquire(boolean logIntact) throws IOException {
        Survey survey = survey();
        boolean empty = replica.position() == null && LogDirectory.used(config).isEmpty();
        if (replica.position() == null) {
            survey.contacts.forEach(this::validate);
        }
        // An unreachable peer may hold commits that this node acknowledged before it lost its disk.
        boolean initial = empty
                && survey.errors.isEmpty()
                && survey.contacts.stream().allMatch(contact -> contact.report.initial());
        Optional<Contact> source = survey.contacts.stream()
                .filter(contact -> !isForeign(contact))
                .filter(contact -> initial
                        || contact.report.isLeader()
                        || contact.report.status().appliedIndex() >= requiredIndex(contact.cluster, logIntact))
                .max(Comparator.comparing(contact -> contact.report.isLeader()));
        if (source.isPresent()) {
            Contact contact = source.get();
            if (contact.report.members().size() > 3 && requiredIndex(contact.cluster, logIntact) == Long.MAX_VALUE) {
                // An unreachable candidate may still count on a vote that this node has forgotten.
                Calls.pause(config.options.electionTimeout().toMillis(), context.closing());
            }
            long term = survey.contacts.stream()
                    .filter(other -> other.cluster.equals(contact.cluster))
                    .mapToLong(other -> other.report.status().term())
                    .max()
                    .orElseThrow();
            copy(contact.member, contact.cluster, logIntact, term);
        } else if (!survey.errors.isEmpty()) {
            throw new IOException(String.join("; ", survey.errors));
        } else if (empty && survey.contacts.isEmpty() && isFounder()) {
            found(config.peers);
        } else {
            throw new IOException("waiting for a leader");
        }
    }

    /** Returns the log index that a copy must include, or the maximum if this node cannot know it. */
    private long requiredIndex(UUID cluster, boolean logIntact) {
        LogDirectory directory = new LogDirectory(config, cluster);
        return logIntact
                ? replica.appliedIndex()
                : LogDirectory.ifIntact(directory::readWatermark)
                        .filter(watermark -> !directory.isCopy())
                        .map(watermark -> Math.max(watermark.index(), replica.appliedIndex()))
                        .orElse(Long.MAX_VALUE);
    }

    private void found(List<Member> members) {
        UUID cluster = UUID.randomUUID();
        new LogDirectory(config, cluster).reset(members, 0, INITIAL_INDEX);
        replica.found(cluster, INITIAL_INDEX);
        unsaved = true;
    }

    /** Copies the database for a node that is too far behind or has a damaged run, but has an intact log. */
    void catchUp(Member leader, UUID cluster) throws IOException {
        copy(leader, cluster, true, 0);
    }

    /** Replaces the replica's state. A node without an intact log casts no vote up to the given term. */
    private void copy(Member source, UUID cluster, boolean logIntact, long term) throws IOException {
        requireSameHistory(source, cluster);
        LogDirectory directory = new LogDirectory(config, cluster);
        List<Member> members = Member.parse(context.client()
                .call(source, cluster, PeerService.Request.BEGIN_TRANSFER, requiredIndex(cluster, logIntact))
                .getString());
        pieceBytes = MIN_PIECE_BYTES;
        replica.install(() -> nextChunk(source, cluster), position -> {
            if (logIntact) {
                directory.writeMembers(members);
            } else {
                directory.reset(members, Math.max(term, position.term()), position.index());
            }
            unsaved = true;
            outgrown = false;
        });
    }

    /** Keeps a copy from replacing commits that the cluster has lost, because a node has returned to a snapshot. */
    private void requireSameHistory(Member source, UUID cluster) {
        LogPosition position = replica.position();
        if (position == null) {
            return;
        }
        long term;
        try {
            term = context.client()
                    .call(source, cluster, PeerService.Request.APPLIED_TERM, position.index())
                    .getLong();
        } catch (IOException e) {
            return; // An earlier release rejects the request. Any other failure ends the copy too.
        }
        if (term >= 0 && term != position.term()) {
            throw mismatch("the cluster has lost commits that this node has applied")
                    .withDetail("Another node has probably returned to a snapshot of its volume.")
                    .withHint("Read the lost rows with tarn salvage. Then restart with an empty directory.");
        }
    }

    /** Writes a checkpoint if the replica's state has been replaced. */
    void save() {
        if (unsaved) {
            replica.checkpoint();
            unsaved = false;
        }
    }

    private byte[] nextChunk(Member source, UUID cluster) {
        try {
            ByteWriter chunk = new ByteWriter();
            ByteReader reply;
            do {
                context.closing().throwIfCancelled();
                long start = System.nanoTime();
                reply = context.client().call(source, cluster, PeerService.Request.NEXT_CHUNK, pieceBytes);
                byte[] piece = reply.getBytes();
                chunk.putRaw(piece);
                if (System.nanoTime() - start > PIECE_NANOS) {
                    pieceBytes = Math.max(pieceBytes / 2, MIN_PIECE_BYTES);
                } else if (piece.length == pieceBytes) {
                    pieceBytes = Math.min(pieceBytes * 2, PeerService.PIECE_BYTES);
                }
            } while (reply.getBoolean());
            return chunk.toBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Recovers from the loss of the majority if {@code recover_cluster} names this node's cluster. The node applies its
     * log, up to any damage, and becomes the only member of a new cluster.
     */
    void recoverIfRequested() {
        String lost = config.options.lostCluster();
        LogPosition position = replica.position();
        if (position != null && position.clusterId().toString().equals(lost)) {
            if (survey().contacts.stream().anyMatch(contact -> contact.report.isLeader())) {
                throw mismatch("cannot recover cluster " + lost + " because a peer is the leader");
            }
            // Any entry may have been committed and acknowledged without this node knowing.
            LogDirectory directory = new LogDirectory(config, position.clusterId());
            directory.readLog(position).forEachEntry(entry -> ReplicaStateMachine.apply(replica, entry));
            found(List.of(config.self));
            if (directory.isCopy()) {
                replica.markCopied(0);
            }
        } else if (!lost.isEmpty()
                && !(lost.matches("[0-9a-f-]{36}") && Files.isDirectory(config.directory.resolve(lost)))) {
            throw mismatch("database has never belonged to cluster " + lost)
                    .withHint(position == null ? null : "Its cluster is " + position.clusterId() + ".");
        }
    }
}
