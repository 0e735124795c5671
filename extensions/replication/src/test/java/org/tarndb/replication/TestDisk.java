package org.tarndb.replication;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.replica.Replica;
import org.tarndb.txn.replica.ReplicatedLog;

/** The provider that tests load. Its nodes run a hook before they overwrite a file, such as their watermark. */
public final class TestDisk implements ReplicatedLog.Provider {
    /** The hooks by database directory. */
    static final Map<Path, Runnable> BEFORE_WRITE = new ConcurrentHashMap<>();

    /** The hooks that run under a leader's commit latch when it queues a record, by database directory. */
    static final Map<Path, Runnable> ON_QUEUED = new ConcurrentHashMap<>();

    /** The replicas of the running nodes, by database directory. */
    static final Map<Path, Replica> REPLICAS = new ConcurrentHashMap<>();

    /** A disk whose writes block until it is closed. */
    record Hang(Path database, CompletableFuture<Void> reached, CompletableFuture<Boolean> succeeds)
            implements AutoCloseable {
        void failWrites() {
            succeeds.complete(false);
        }

        @Override
        public void close() {
            BEFORE_WRITE.remove(database);
            succeeds.complete(true);
        }
    }

    static Hang hang(Path database) {
        return hang(database, () -> true);
    }

    /** Blocks the writes that start while a condition holds. */
    static Hang hang(Path database, BooleanSupplier condition) {
        Hang hang = new Hang(database, new CompletableFuture<>(), new CompletableFuture<>());
        BEFORE_WRITE.put(database, () -> {
            if (!condition.getAsBoolean()) {
                return;
            }
            hang.reached.complete(null);
            if (!hang.succeeds.join()) {
                throw new TarnException(ErrorCode.IO_ERROR, "injected failure");
            }
        });
        return hang;
    }

    @Override
    public ReplicatedLog create(Path database, ClusterOptions options) {
        new RatisProvider(); // Silences gRPC.
        FileSystem files = intercept(FileSystem.class, FileSystem.local(), (method, arguments) -> {
            if (method.equals("open") && arguments[1] == FileSystem.OpenMode.READ_WRITE) {
                BEFORE_WRITE.getOrDefault(database, () -> {}).run();
            }
        });
        return intercept(
                ReplicatedLog.class, new RatisLog(new NodeConfig(files, database, options)), (method, arguments) -> {
                    switch (method) {
                        case "onQueued" ->
                            ON_QUEUED.getOrDefault(database, () -> {}).run();
                        case "start" -> REPLICAS.put(database, (Replica) arguments[0]);
                        case "close" -> REPLICAS.remove(database);
                        default -> {}
                    }
                });
    }

    private static <T> T intercept(Class<T> type, T target, BiConsumer<String, Object[]> beforeCall) {
        return type.cast(Proxy.newProxyInstance(
                TestDisk.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    beforeCall.accept(method.getName(), arguments);
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }
}
