package org.tarndb.cli.cluster;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.tarndb.replication.RatisProvider;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.replica.Replica;
import org.tarndb.txn.replica.ReplicatedLog;

/** A planted bug: a replicated log whose leader confirms commits without waiting for a quorum. */
public final class EarlyConfirmation implements ReplicatedLog.Provider {
    private static final String SWITCH_PROPERTY = "earlyConfirmationFile";

    private @Nullable CommitPipeline pipeline;

    /** Registers this provider ahead of the real one on the nodes' class path. */
    static void plant(LocalCluster cluster, Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(ReplicatedLog.Provider.class.getName()), EarlyConfirmation.class.getName());
        cluster.nodes()
                .forEach(node -> node.addJvmOptions(
                        "-cp",
                        directory + File.pathSeparator + System.getProperty("java.class.path"),
                        "-D" + SWITCH_PROPERTY + "=" + switchFile(node)));
    }

    /**
     * Enables the bug on one node. Call this after loading the tables: confirming a large commit deletes its temporary
     * file, which stops the node if the record has not been sent yet.
     */
    static void enable(LocalNode node) throws IOException {
        Files.createFile(switchFile(node));
    }

    private static Path switchFile(LocalNode node) {
        return node.directory().resolveSibling(node.name() + ".early-confirmation");
    }

    @Override
    public ReplicatedLog create(Path directory, ClusterOptions options) {
        ReplicatedLog log = new RatisProvider().create(directory, options);
        ExecutorService confirmer = Executors.newSingleThreadExecutor();
        return (ReplicatedLog) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ReplicatedLog.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("start")) {
                        Field field = Replica.class.getDeclaredField("pipeline");
                        field.setAccessible(true);
                        pipeline = (CommitPipeline) field.get(arguments[0]);
                    } else if (method.getName().equals("onQueued")
                            && Files.exists(Path.of(System.getProperty(SWITCH_PROPERTY)))) {
                        CommitPipeline commits = Objects.requireNonNull(pipeline);
                        confirmer.execute(() -> commits.underLatch(
                                () -> commits.durable(commits.tip().csn())));
                    }
                    try {
                        return method.invoke(log, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
