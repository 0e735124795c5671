package org.tarndb.replication;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.cluster.NodeStatus;

/** The latest reports of the other members. Thread-safe. */
final class PeerMonitor {
    /** The result of a poll, with the time at which its request was sent. */
    private record Answer(@Nullable Report report, String error, long askedNanos) {}

    private final PeerClient client;
    private final UUID cluster;
    private final Executor executor;
    private final Runnable onAnswer;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Set<Member> polling = ConcurrentHashMap.newKeySet();

    PeerMonitor(PeerClient client, UUID cluster, Executor executor, Runnable onAnswer) {
        this.client = client;
        this.cluster = cluster;
        this.executor = executor;
        this.onAnswer = onAnswer;
    }

    /** Asks each peer for a report, unless the previous request is still open. Does not wait. */
    void poll(List<Member> peers) {
        answers.keySet().retainAll(peers.stream().map(Member::name).toList());
        for (Member peer : peers) {
            if (polling.add(peer)) {
                executor.execute(() -> ask(peer));
            }
        }
    }

    private void ask(Member peer) {
        long now = System.nanoTime();
        try {
            answers.put(peer.name(), new Answer(client.report(peer, cluster), "", now));
        } catch (IOException | RuntimeException e) {
            answers.put(peer.name(), new Answer(null, Calls.describe(e), now));
        } finally {
            polling.remove(peer);
        }
        onAnswer.run();
    }

    /** Returns the index that a peer had applied at some moment after the given time, or -1. */
    long appliedIndexSince(String peer, long nanos) {
        NodeStatus status = statusSince(peer, nanos);
        return status == null ? -1 : status.appliedIndex();
    }

    /** Returns the term that a peer had at some moment after the given time, or -1. */
    long termSince(String peer, long nanos) {
        NodeStatus status = statusSince(peer, nanos);
        return status == null ? -1 : status.term();
    }

    private @Nullable NodeStatus statusSince(String peer, long nanos) {
        Answer answer = answers.get(peer);
        return answer != null && answer.report != null && answer.askedNanos - nanos > 0 ? answer.report.status() : null;
    }

    /** Returns whether a peer is the leader and does not count a node among the members. */
    boolean leaderExcludes(Member node) {
        return answers.values().stream()
                .anyMatch(answer -> answer.report != null
                        && answer.report.isLeader()
                        && answer.report.members().stream()
                                .noneMatch(member -> member.name().equals(node.name())));
    }

    NodeStatus status(Member peer) {
        Answer answer = answers.get(peer.name());
        return answer != null && answer.report != null
                ? answer.report.status()
                : unreachable(peer, answer == null ? "" : answer.error);
    }

    private static NodeStatus unreachable(Member peer, String error) {
        return new NodeStatus(peer.name(), peer.address(), "", NodeStatus.Role.UNREACHABLE, -1, -1, -1, -1, -1, error);
    }

    Map<String, byte[]> progress() {
        Map<String, byte[]> reports = new TreeMap<>();
        answers.forEach((name, answer) -> {
            if (answer.report != null && answer.report.progress().length > 0) {
                reports.put(name, answer.report.progress());
            }
        });
        return reports;
    }
}
