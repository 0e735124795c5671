package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.recovery.StateTransfer;
import org.tarndb.txn.replica.Proposal;
import org.tarndb.txn.replica.Replica;
import org.tarndb.txn.replica.ReplicatedLog;
import org.tarndb.txn.status.TransactionId;

/** Three databases with table T on a replicated log that the test advances by hand. Node 0 leads first. */
final class SimulatedCluster implements AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent")
    record Entry(long term, byte @Nullable [] content) {}

    /** The leader's log. An entry's index is its position plus one. */
    final List<Entry> log = new ArrayList<>();

    final List<Node> nodes = new ArrayList<>();
    private final DatabaseOptions options;
    private final JobOptions buildOptions;
    private int commitIndex;
    private long term;
    private int leader;

    SimulatedCluster(JobOptions buildOptions) {
        this(DatabaseOptions.defaults(), buildOptions);
    }

    SimulatedCluster(DatabaseOptions options, JobOptions buildOptions) {
        this(options, buildOptions, false);
    }

    SimulatedCluster(DatabaseOptions options, JobOptions buildOptions, boolean encrypted) {
        this.options = TestDatabase.withLargeValues(options);
        this.buildOptions = buildOptions;
        UUID id = UUID.randomUUID();
        for (int i = 0; i < 3; i++) {
            Node node = new Node("n" + i, new SimulatedFileSystem().encrypted(encrypted));
            nodes.add(node);
            if (encrypted) {
                node.encryption().importKey(nodes.get(0).encryption().exportKey());
            }
            node.replica().found(id, 0);
            node.run(node.replica()::checkpoint);
        }
        elect(0);
        write((db, transaction) -> transaction.execute(
                "CREATE TABLE",
                Cancellation.never(),
                scope -> scope.schema().createTable(TestDatabase.WITH_LARGE_VALUES)));
    }

    Node leader() {
        return nodes.get(leader);
    }

    /** Commits a transaction on the leader and applies it everywhere. */
    void write(BiConsumer<TestDatabase, Transaction> body) {
        Commit commit = leader().prepare(body);
        replicate();
        commit.call.result();
    }

    /** Appends the leader's next entry without committing it. Returns false if there is none. */
    boolean append() {
        Proposal proposal = leader().replica().nextEntry();
        return proposal != null && proposal.beginAppend() && log.add(new Entry(term, proposal.bytes()));
    }

    /** Commits the whole log without telling any node. */
    void commit() {
        commitIndex = log.size();
    }

    /** Discards the uncommitted entries. An election must follow. */
    void truncate() {
        log.subList(commitIndex, log.size()).clear();
    }

    /** Starts a new term, which commits the log. The previous leader is not told. */
    void elect(int winner) {
        leader = winner;
        log.add(new Entry(++term, null));
        commit();
        leader().catchUp();
        leader().run(() -> leader().replica().promote(term));
        assertTrue(leader().db.database.isLeader());
    }

    /** Appends, commits and applies entries until there are no more. */
    void replicate() {
        do {
            commit();
            nodes.forEach(Node::catchUp);
        } while (append());
    }

    /** Replicates while a few seconds pass, so that background work finishes. */
    void settle() {
        for (int i = 0; i < 10; i++) {
            nodes.forEach(node -> node.db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(300)));
            replicate();
        }
    }

    /** Cuts a node's power and restarts it as a follower. */
    Node crash(int index, long seed) {
        Node old = nodes.get(index);
        SimulatedFileSystem image = old.files.crash(seed);
        old.db.close();
        nodes.set(index, new Node(old.name, image));
        return nodes.get(index);
    }

    /** Replicates, and checks that all nodes are consistent and have the expected rows. */
    void assertRows(Map<Long, ?> expected) {
        replicate();
        for (Node node : nodes) {
            assertEquals(expected, node.db.rows(), node.name);
            assertEquals(leader().replica().csn(), node.replica().csn(), node.name);
            node.db.checkInvariants();
        }
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.db.close());
    }

    /** A transaction and the call that commits it. */
    record Commit(TransactionId id, Call<?> call) {
        ErrorCode error() {
            return call.failure(TarnException.class).code();
        }
    }

    /** A database and its end of the log. */
    final class Node implements ReplicatedLog {
        final String name;
        final SimulatedFileSystem files;
        final TestDatabase db;

        /** Runs under the commit latch, once a record is in the send queue. */
        Runnable afterQueued = () -> {};

        private final Actor applier;
        private Supplier<byte[]> report = () -> new byte[0];
        private @Nullable Replica replica;
        private int clients;

        private Node(String name, SimulatedFileSystem files) {
            this.name = name;
            this.files = files;
            this.db = new TestDatabase(files, options, buildOptions, this);
            this.applier = db.scheduler.actor("log");
        }

        private Encryption encryption() {
            return Objects.requireNonNull(db.database.env().files().encryption());
        }

        Replica replica() {
            return Objects.requireNonNull(replica);
        }

        /** Runs an action to completion, along with the work that it causes. */
        void run(Runnable action) {
            Call<?> call = applier.submit(action::run);
            db.scheduler.runUntilIdle();
            call.result();
        }

        /** Runs an action on a new thread until it blocks or ends. */
        Call<?> client(Runnable action) {
            return db.scheduler.actor("client " + ++clients).call(action::run);
        }

        /** Runs a transaction until it waits for its outcome. */
        Commit prepare(BiConsumer<TestDatabase, Transaction> body) {
            Transaction transaction = db.begin();
            return new Commit(transaction.id(), client(() -> {
                try {
                    body.accept(db, transaction);
                    transaction.commit();
                } finally {
                    transaction.rollback();
                }
            }));
        }

        Commit insert(long a, long b) {
            return prepare((target, transaction) -> target.insert(transaction, a, b));
        }

        void catchUp() {
            run(() -> {
                for (int i = (int) replica().appliedIndex(); i < commitIndex; i++) {
                    replica().apply(log.get(i).term, i + 1L, log.get(i).content);
                }
            });
        }

        void stepDown() {
            run(() -> replica().stepDown(term));
        }

        /** Installs another node's state, passing each chunk through a filter. */
        void copyFrom(Node source, UnaryOperator<byte[]> network) {
            try (StateTransfer transfer = source.replica().export()) {
                replica().install(() -> network.apply(transfer.next()), position -> {});
            }
        }

        @Override
        public void start(Replica started) {
            replica = started;
        }

        @Override
        public String localNode() {
            return name;
        }

        @Override
        public int majority() {
            return 2;
        }

        @Override
        public void share(Supplier<byte[]> source) {
            report = source;
        }

        @Override
        public Map<String, byte[]> reports() {
            return nodes.stream()
                    .filter(node -> node != this)
                    .collect(Collectors.toMap(node -> node.name, node -> node.report.get()));
        }

        @Override
        public void onQueued() {
            afterQueued.run();
        }

        @Override
        public void onCheckpoint(LogPosition position) {}

        @Override
        public void awaitCurrent(long timeoutNanos, Cancellation cancellation) {}

        @Override
        public Cluster cluster() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
