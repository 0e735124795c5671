package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes behind proxies that are slow, or keep a connection open but forward nothing more. */
@Tag("slow")
@Timeout(180)
class DeadConnectionTest {
    /** More than a handshake or any other message of the test. */
    private static final int LARGE_BYTES = 8192;

    private final TestCluster cluster;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> proxies = new ArrayList<>();
    private final AtomicBoolean dropped = new AtomicBoolean();
    private volatile long bytesPerSecond = Long.MAX_VALUE;

    DeadConnectionTest(@TempDir Path directory) {
        this.cluster = new TestCluster(directory, "2s");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
        for (ServerSocket proxy : proxies) {
            proxy.close();
        }
        threads.shutdownNow();
    }

    @Test
    void replacesConnectionThatDropsEntries() throws Exception {
        startBehindProxy("a", "ab");
        startBehindProxy("b", "ab");
        cluster.write("CREATE TABLE IF NOT EXISTS t (v text PRIMARY KEY)");
        cluster.tryRun(cluster.leader(), "INSERT INTO t SELECT md5(n::text) FROM generate_series(1, 1000) n");
        cluster.await(() -> cluster.tryRun(cluster.leader(), "INSERT INTO t VALUES (random())") != null);
        assertTrue(dropped.get());
    }

    @Test
    void copiesDatabaseOverSlowLink() throws Exception {
        dropped.set(true);
        bytesPerSecond = 250_000;
        startBehindProxy("a", "a");
        cluster.write("CREATE TABLE t AS SELECT sha512(n::text::bytea) AS v FROM generate_series(1, 20000) n");
        cluster.start("b", "ab", "");
        cluster.write("SELECT tarn_cluster_add('b', '" + cluster.address("b") + "')");
        cluster.assertReads("20000", "b", "SELECT count(v) FROM t");
    }

    private void startBehindProxy(String node, String peers) throws Exception {
        String bind = cluster.address("bind " + node);
        ServerSocket proxy = new ServerSocket(
                Member.parseAddress(cluster.address(node)).getPort(), 50, InetAddress.getLoopbackAddress());
        proxies.add(proxy);
        threads.execute(() -> accept(proxy, Member.parseAddress(bind).getPort()));
        cluster.start(node, peers, ";peer_bind=" + bind);
    }

    private void accept(ServerSocket proxy, int port) {
        try {
            while (true) {
                Socket client = proxy.accept();
                try {
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                    threads.execute(() -> forward(client, server));
                    threads.execute(() -> forward(server, client));
                } catch (IOException notListening) {
                    client.close();
                }
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    private void forward(Socket from, Socket to) {
        try (from;
                to) {
            byte[] buffer = new byte[1 << 16];
            boolean dead = false;
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                dead |= length > LARGE_BYTES && dropped.compareAndSet(false, true);
                if (!dead) {
                    LockSupport.parkNanos(length * 1_000_000_000L / bytesPerSecond);
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException e) {
            // A node has closed the connection.
        }
    }
}
