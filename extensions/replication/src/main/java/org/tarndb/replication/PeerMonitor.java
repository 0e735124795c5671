package org.tarndb.replication;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Clock;
import org.tarndb.txn.cluster.NodeStatus;

/** The latest reports of the other members. Thread-safe. */
final class PeerMonitor {
    /** How far the wall clock may gain on the monotonic one. It is less than the unused part of the lease. */
    private static final long MAX_GAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The result of a poll, with the time at which its request was sent on both clocks. */
    private record Answer(@Nullable Report report, String error, long askedNanos, Instant asked) {}

    private final PeerClient client;
    private final UUID cluster;
    private final Executor executor;
    private final Clock clock;
    private final Runnable onAnswer;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Set<Member> polling = ConcurrentHashMap.newKeySet();

    PeerMonitor(PeerClient client, UUID cluster, Executor executor, Clock clock, Runnable onAnswer) {
        this.client = client;
        this.cluster = cluster;
        this.executor = executor;
        this.clock = clock;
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
        long now = clock.nanoTime();
        Instant asked = clock.now();
        try {
            answers.put(peer.name(), new Answer(client.report(peer, cluster), "", now, asked));
        } catch (IOException | RuntimeException e) {
            answers.put(peer.name(), new Answer(null, Calls.describe(e), now, asked));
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
        return answer != null && answer.report != null && answer.askedNanos - nanos > 0 && !predatesSuspend(answer)
                ? answer.report.status()
                : null;
    }

    /** Returns whether an answer is older than the monotonic clock says, which stands still during a suspend. */
    private boolean predatesSuspend(Answer answer) {
        return clock.now().isAfter(answer.asked.plusNanos(clock.nanoTime() - answer.askedNanos + MAX_GAIN_NANOS));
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
