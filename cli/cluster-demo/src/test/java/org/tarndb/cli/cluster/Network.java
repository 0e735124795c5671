package org.tarndb.cli.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * A TCP proxy for each ordered pair of nodes. Every node resolves its peers' host name to a different loopback address,
 * which identifies the caller. A partition delays bytes until it heals, as retransmission does. Clients are not affected.
 */
final class Network implements AutoCloseable {
    /** One direction of the connections that {@code from} has opened, or, for replies, that {@code to} has opened. */
    record Link(LocalNode from, LocalNode to, boolean replies) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private Predicate<Link> blocked = link -> false;

    /** Routes a cluster that has not started yet. */
    Network(LocalCluster cluster) throws IOException {
        for (LocalNode from : cluster.nodes()) {
            String host = "127.0.0." + (2 + cluster.nodes().indexOf(from));
            from.addJvmOptions("-Djdk.net.hosts.file="
                    + Files.writeString(from.directory().resolveSibling(from + ".hosts"), host + " localhost\n"));
            for (LocalNode to : cluster.nodes()) {
                ServerSocket listener = new ServerSocket(to.peerPort(), 0, InetAddress.getAllByName(host)[0]);
                listeners.add(listener);
                threads.execute(() -> accept(listener, from, to));
            }
        }
    }

    synchronized void block(Predicate<Link> links) {
        blocked = links;
        notifyAll();
    }

    void isolate(LocalNode node) {
        block(link -> link.from == node || link.to == node);
    }

    void heal() {
        block(link -> false);
    }

    private synchronized void awaitOpen(Link link) throws InterruptedException {
        while (blocked.test(link)) {
            wait();
        }
    }

    private void accept(ServerSocket listener, LocalNode from, LocalNode to) {
        try {
            while (true) {
                Socket caller = listener.accept();
                threads.execute(() -> forward(caller, from, to));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void forward(Socket caller, LocalNode from, LocalNode to) {
        try (caller;
                Socket callee = new Socket(InetAddress.getLoopbackAddress(), to.peerPort())) {
            threads.execute(() -> copy(callee, caller, new Link(to, from, true)));
            copy(caller, callee, new Link(from, to, false));
        } catch (IOException down) {
            // The caller sees its connection close.
        }
    }

    private void copy(Socket source, Socket target, Link link) {
        byte[] buffer = new byte[32 * 1024];
        try (source;
                target) {
            target.setTcpNoDelay(true);
            for (int length; (length = source.getInputStream().read(buffer)) >= 0; ) {
                awaitOpen(link);
                target.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException | InterruptedException ended) {
            // Closing both sockets ends the other direction too.
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        threads.shutdownNow();
    }
}
