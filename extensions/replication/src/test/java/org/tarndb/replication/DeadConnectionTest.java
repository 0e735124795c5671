package org.tarndb.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes behind proxies. The first connection that carries a marker stays open, but forwards nothing more. */
@Tag("slow")
@Timeout(180)
class DeadConnectionTest {
    private static final String MARKER = "lost in transit";

    private final TestCluster cluster;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> proxies = new ArrayList<>();
    private final AtomicBoolean dropped = new AtomicBoolean();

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
        for (String node : List.of("a", "b")) {
            String bind = cluster.address("bind " + node);
            ServerSocket proxy = new ServerSocket(
                    Member.parseAddress(cluster.address(node)).getPort(), 50, InetAddress.getLoopbackAddress());
            proxies.add(proxy);
            threads.execute(() -> accept(proxy, Member.parseAddress(bind).getPort()));
            cluster.start(node, "ab", ";peer_bind=" + bind);
        }
        cluster.write("CREATE TABLE IF NOT EXISTS t (v text PRIMARY KEY)");
        cluster.tryRun(cluster.leader(), "INSERT INTO t VALUES ('" + MARKER + "')");
        cluster.await(() -> cluster.tryRun(cluster.leader(), "INSERT INTO t VALUES (random())") != null);
        assertTrue(dropped.get());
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
                dead |= new String(buffer, 0, length, ISO_8859_1).contains(MARKER)
                        && dropped.compareAndSet(false, true);
                if (!dead) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException e) {
            // A node has closed the connection.
        }
    }
}
