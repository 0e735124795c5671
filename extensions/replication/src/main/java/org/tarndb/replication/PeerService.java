package org.tarndb.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.txn.recovery.StateTransfer;
import org.tarndb.txn.replica.Replica;

/** The requests that nodes exchange outside the log. They travel as Ratis queries, and so share its TLS. Thread-safe. */
final class PeerService implements AutoCloseable {
    static final int VERSION = 4;

    /** The largest reply. A chunk ends with a whole value, however large, so the receiver asks for it in pieces. */
    static final int PIECE_BYTES = 2 << 20;

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    enum Request {
        REPORT,
        READ_INDEX,
        BEGIN_TRANSFER,
        NEXT_CHUNK,
        APPLIED_TERM
    }

    private record Transfer(StateTransfer chunks, Queue<ByteBuffer> unsent, Lock lock, TransferProgress progress) {}

    private final RaftNode node;
    private final Replica replica;

    /** The transfers by receiver. They outlive their last chunk, and keep the log for the receiver. */
    private final Map<String, Transfer> transfers = new ConcurrentHashMap<>();

    PeerService(RaftNode node, Replica replica) {
        this.node = node;
        this.replica = replica;
    }

    byte[] serve(byte[] request) {
        ByteWriter reply = new ByteWriter().putByte(VERSION).putBoolean(true);
        try {
            ByteReader reader = new ByteReader(request, "peer request");
            reader.requireVersion(VERSION);
            switch (Request.valueOf(reader.getString())) {
                case REPORT -> node.report().write(reply);
                case READ_INDEX ->
                    reply.putLong(Calls.await(node.followerReadIndex(), WAIT_NANOS, Cancellation.never()));
                case BEGIN_TRANSFER ->
                    reply.putString(Member.format(beginTransfer(reader.getString(), reader.getLong())));
                case NEXT_CHUNK -> writeNextPiece(reader.getString(), reader.getLong(), reply);
                case APPLIED_TERM -> {
                    reader.getString(); // The sender.
                    reply.putLong(node.appliedTermAt(reader.getLong()));
                }
            }
            return reply.toBytes();
        } catch (IOException | RuntimeException e) {
            return new ByteWriter()
                    .putByte(VERSION)
                    .putBoolean(false)
                    .putString(Calls.describe(e))
                    .toBytes();
        }
    }

    private List<Member> beginTransfer(String receiver, long requiredIndex) throws IOException {
        if (!node.isMemberOrInvited(receiver)) {
            throw new IOException("node \"" + receiver + "\" has not been added to the cluster");
        }
        node.awaitCopyable(requiredIndex, WAIT_NANOS);
        Transfer previous = transfers.put(
                receiver,
                new Transfer(
                        replica.export(),
                        new ArrayDeque<>(),
                        new ReentrantLock(),
                        new TransferProgress(System.nanoTime())));
        if (previous != null) {
            previous.chunks.close();
        }
        return node.appliedMembers();
    }

    /** Writes a piece of the current chunk, and whether more pieces of it follow. */
    private void writeNextPiece(String receiver, long maxBytes, ByteWriter reply) throws IOException {
        Transfer transfer = transfers.get(receiver);
        if (transfer == null) {
            throw new IOException("transfer has expired");
        }
        transfer.progress.onRequest(System.nanoTime());
        transfer.lock.lock();
        try {
            ByteBuffer chunk =
                    transfer.unsent.isEmpty() ? ByteBuffer.wrap(transfer.chunks.next()) : transfer.unsent.remove();
            byte[] piece = new byte[(int) Math.min(chunk.remaining(), maxBytes)];
            chunk.get(piece);
            reply.putBytes(piece).putBoolean(chunk.hasRemaining());
            if (chunk.hasRemaining()) {
                transfer.unsent.add(chunk);
            } else if (transfer.chunks.isComplete()) {
                transfer.progress.onCopied();
            }
        } finally {
            transfer.lock.unlock();
        }
    }

    boolean hasTransfers() {
        return !transfers.isEmpty();
    }

    boolean isTransferringTo(String receiver) {
        return transfers.containsKey(receiver);
    }

    /** Ends the transfers whose receivers have stalled, or have applied the log up to this node's checkpoint. */
    void endTransfers(PeerMonitor peers, long checkpointIndex) {
        long now = System.nanoTime();
        transfers.forEach((receiver, transfer) -> {
            long applied = peers.appliedIndexSince(receiver, transfer.progress.lastRequestNanos());
            if (applied >= 0) {
                transfer.progress.onReport(replica.appliedIndex() - applied, now);
            }
            boolean over = applied >= checkpointIndex || transfer.progress.hasStalled(now);
            if (over && transfers.remove(receiver, transfer)) {
                transfer.chunks.close();
            }
        });
    }

    @Override
    public void close() {
        transfers.values().forEach(transfer -> transfer.chunks.close());
    }
}
